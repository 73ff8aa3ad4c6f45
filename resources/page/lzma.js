// SPDX-License-Identifier: GPL-3.0-or-later
// Unpacks the whole program and its library, by the small one of widgets/page/web/unpacker.

/** @param {ArrayBuffer} unpacker
 * @param {ArrayBuffer} packed */
// eslint-disable-next-line
async function unpackedLzma(unpacker, packed) {
// In slices, since browsers switch to a faster translation of a function only between its calls.
const slice = 16384, pageBytes = 65536;
const { memory, begin, unpack } = /** @type {any} */ ((await WebAssembly.instantiate(unpacker)).instance.exports);
const reserve = bytes => bytes > memory.buffer.byteLength && memory.grow(Math.ceil((bytes - memory.buffer.byteLength) / pageBytes));
const input = memory.buffer.byteLength, output = input + packed.byteLength + 1;
reserve(output + 4 * packed.byteLength);
new Uint8Array(memory.buffer).set(new Uint8Array(packed), input);
begin(input, output - 1, output);
for (let end = output; ;) {
  const until = end + slice;
  reserve(until + slice);
  end = unpack(until);
  if (!end) throw new Error("the page is cut short");
  if (end < until) return new Uint8Array(memory.buffer, output, end - output);
}
}
