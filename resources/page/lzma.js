// SPDX-License-Identifier: GPL-3.0-or-later
// The whole program is packed with LZMA, which makes it a sixth smaller than any packing that browsers know.

/** Unpacks what `xz --format=lzma` has packed; that ends with a mark instead of naming its size.
 * @param {ArrayBuffer} buffer */
// eslint-disable-next-line
function unpackedLzma(buffer) {
const input = new Uint8Array(buffer);
// The build asks for no contexts by position, so the first byte is how many bits of a letter predict the next one.
const contextBits = input[0];
let output = new Uint8Array(4 * input.length), size = 0;

// ---- Bits. Each is coded with odds, in 2048ths, that learn from the bits before it.

// The range and the code within it. In variables, browsers would allocate each of their 32-bit values.
const coder = new Uint32Array([0xffffffff, new DataView(buffer).getUint32(14)]);
let at = 18;
const odds = count => new Uint16Array(count).fill(1024);

function refill() {
  if (at >= input.length) throw new Error("the program is cut short");
  coder[0] <<= 8;
  coder[1] = coder[1] << 8 | input[at++];
}

function bit(table, place) {
  const chance = table[place], bound = Math.imul(coder[0] >>> 11, chance) >>> 0, value = coder[1] < bound ? 0 : 1;
  if (value) {
    coder[0] -= bound;
    coder[1] -= bound;
    table[place] = chance - (chance >> 5);
  } else {
    coder[0] = bound;
    table[place] = chance + (2048 - chance >> 5);
  }
  if (coder[0] >>> 24 === 0) refill();
  return value;
}

/** A bit that is as likely 0 as 1. */
function evenBit() {
  coder[0] >>>= 1;
  const value = coder[1] < coder[0] ? 0 : 1;
  if (value) coder[1] -= coder[0];
  if (coder[0] >>> 24 === 0) refill();
  return value;
}

/** A number from its highest bit on; the bits so far choose the odds of the next. */
function highFirst(table, start, bits) {
  let node = 1;
  for (let i = 0; i < bits; ++i) node = node << 1 | bit(table, start + node);
  return node - (1 << bits);
}

function lowFirst(table, start, bits) {
  let number = 0;
  for (let i = 0, node = 1; i < bits; ++i) {
    node = node << 1 | bit(table, start + node);
    number |= (node & 1) << i;
  }
  return number;
}

// ---- Letters, and copies of earlier ones.

const letters = odds(768 << contextBits), newLengths = odds(288), oldLengths = odds(288);
const slots = odds(256), nearBits = odds(128), lastBits = odds(16);

/** After a copy, the letter that would have continued it predicts this one, until a bit differs. */
function letter(expected) {
  const start = 768 * (size ? output[size - 1] >> 8 - contextBits : 0);
  let node = 1;
  for (let place = 7, isSame = expected >= 0; place >= 0; --place) {
    const hint = expected >> place & 1, next = bit(letters, start + (isSame ? 256 << hint : 0) + node);
    node = node << 1 | next;
    isSame = isSame && next === hint;
  }
  return node & 255;
}

const lengthIn = table => !bit(table, 0) ? 2 + highFirst(table, 8, 3) : !bit(table, 1) ? 10 + highFirst(table, 16, 3) : 18 + highFirst(table, 32, 8);

/** How far back a copy begins, less one; -1 at the end. */
function distanceFor(length) {
  const slot = highFirst(slots, 64 * Math.min(length - 2, 3), 6);
  if (slot < 4) return slot;
  const bits = (slot >> 1) - 1, high = (2 | slot & 1) << bits;
  if (slot < 14) return high + lowFirst(nearBits, high - slot, bits);
  let middle = 0;
  for (let i = 4; i < bits; ++i) middle = middle << 1 | evenBit();
  return high | middle << 4 | lowFirst(lastBits, 0, 4);
}

// The state, 0 to 11, stands for the last few kinds of pieces; from 7 on, the last one was a copy.
const kinds = odds(72), recent = [0, 0, 0, 0];
for (let state = 0; ;) {
  // The longest copy has 273 letters.
  if (size + 273 > output.length) {
    const larger = new Uint8Array(2 * output.length + 273);
    larger.set(output);
    output = larger;
  }
  if (!bit(kinds, state)) {
    output[size] = letter(state < 7 ? -1 : output[size - recent[0] - 1]);
    ++size;
    state = state < 4 ? 0 : state - (state < 10 ? 3 : 6);
    continue;
  }
  const isNew = !bit(kinds, 12 + state);
  const age = isNew ? 3 : !bit(kinds, 24 + state) ? 0 : !bit(kinds, 36 + state) ? 1 : 2 + bit(kinds, 48 + state);
  const isSingle = age === 0 && !bit(kinds, 60 + state);
  const length = isSingle ? 1 : lengthIn(isNew ? newLengths : oldLengths);
  const distance = isNew ? distanceFor(length) : recent[age];
  if (distance === -1) return output.subarray(0, size);
  for (let i = age; i > 0; --i) recent[i] = recent[i - 1];
  recent[0] = distance;
  state = state < 7 ? (isNew ? 7 : isSingle ? 9 : 8) : (isNew ? 10 : 11);
  for (const end = size + length; size < end; ++size) output[size] = output[size - distance - 1];
}
}
