// SPDX-License-Identifier: GPL-3.0-or-later
#include <cstdint>

// A small program of its own that unpacks the whole one. LZMA makes that a sixth smaller than any packing that browsers
// know, and the same code in JavaScript would take most of the time in which a phone starts the page. It reads what
// `xz --format=lzma` writes with lc=4, lp=0 and pb=0, and uses no library: resources/page/lzma.js provides its memory.

namespace {

using Byte = std::uint8_t;
/// The odds of a bit being 0, in 2048ths. They learn from the bits before it.
using Odds = std::uint16_t;

/// How many bits of a letter predict the next one.
constexpr unsigned kContextBits = 4;
constexpr unsigned kHeaderBytes = 14;
constexpr std::uint32_t kEnd = ~std::uint32_t{0};

// Where the tables begin among the odds.
constexpr unsigned kKinds = 0;
constexpr unsigned kNewLengths = kKinds + 72;
constexpr unsigned kOldLengths = kNewLengths + 288;
constexpr unsigned kSlots = kOldLengths + 288;
constexpr unsigned kNearBits = kSlots + 256;
constexpr unsigned kLastBits = kNearBits + 128;
constexpr unsigned kLetters = kLastBits + 16;
constexpr unsigned kAllOdds = kLetters + (768U << kContextBits);

Odds* odds() {
    static Odds all[kAllOdds];
    return all;
}

/// Reads bits, and numbers made of them.
struct Bits {
    const Byte* input = nullptr;
    std::uint32_t range = 0;
    std::uint32_t code = 0;

    [[gnu::always_inline]] void refill() {
        if (range >> 24 == 0) {
            range <<= 8;
            code = code << 8 | *input++;
        }
    }
    /// Without a branch on the bit, which a processor could not predict.
    [[gnu::always_inline]] unsigned bit(unsigned place) {
        const std::uint32_t chance = odds()[place];
        const std::uint32_t bound = (range >> 11) * chance;
        const std::uint32_t value = code >= bound ? 1 : 0;
        const std::uint32_t isOne = 0 - value;
        range = bound + ((range - bound - bound) & isOne);
        code -= bound & isOne;
        odds()[place] = static_cast<Odds>(chance + (((2048 - chance) >> 5) & ~isOne) - ((chance >> 5) & isOne));
        refill();
        return value;
    }
    /// A bit that is as likely 0 as 1.
    [[gnu::always_inline]] unsigned evenBit() {
        range >>= 1;
        const std::uint32_t value = code >= range ? 1 : 0;
        code -= range & (0 - value);
        refill();
        return value;
    }
    /// A number from its highest bit on; the bits so far choose the odds of the next.
    [[gnu::always_inline]] unsigned highFirst(unsigned start, unsigned bits) {
        unsigned node = 1;
        while (node >> bits == 0)
            node = node << 1 | bit(start + node);
        return node - (1U << bits);
    }
    [[gnu::always_inline]] unsigned lowFirst(unsigned start, unsigned bits) {
        unsigned number = 0;
        for (unsigned i = 0, node = 1; i < bits; ++i) {
            node = node << 1 | bit(start + node);
            number |= (node & 1) << i;
        }
        return number;
    }
    /// After a copy, the letter that would have continued it predicts this one, until a bit differs.
    [[gnu::always_inline]] Byte letter(unsigned before, bool followsCopy, unsigned expected) {
        const unsigned start = kLetters + 768 * (before >> (8 - kContextBits));
        unsigned node = 1;
        for (unsigned isSame = followsCopy ? 256 : 0; node < 256;) {
            expected <<= 1;
            const unsigned hint = expected & isSame;
            const unsigned next = bit(start + isSame + hint + node);
            node = node << 1 | next;
            isSame &= hint ^ (next - 1);
        }
        return static_cast<Byte>(node);
    }
    [[gnu::always_inline]] unsigned length(unsigned start) {
        if (bit(start) == 0)
            return 2 + highFirst(start + 8, 3);
        return bit(start + 1) == 0 ? 10 + highFirst(start + 16, 3) : 18 + highFirst(start + 32, 8);
    }
    /// How far back a copy begins, less one; kEnd at the end.
    [[gnu::always_inline]] std::uint32_t distance(unsigned letters) {
        const unsigned slot = highFirst(kSlots + 64 * (letters < 5 ? letters - 2 : 3), 6);
        if (slot < 4)
            return slot;
        const unsigned bits = (slot >> 1) - 1;
        const std::uint32_t high = (2 | (slot & 1)) << bits;
        if (slot < 14)
            return high + lowFirst(kNearBits + high - slot, bits);
        std::uint32_t middle = 0;
        for (unsigned i = 4; i < bits; ++i)
            middle = middle << 1 | evenBit();
        return high | middle << 4 | lowFirst(kLastBits, 4);
    }
};

/// What lasts from one call to the next.
struct Progress {
    Bits bits;
    const Byte* inputEnd = nullptr;
    Byte* output = nullptr;
    /// From 0 to 11, it stands for the last few kinds of pieces; from 7 on, the last one was a copy.
    unsigned state = 0;
    /// The distances of the last copies.
    std::uint32_t recent[4]{};
};

Progress& progress() {
    static Progress one;
    return one;
}

/// Reads a copy of earlier letters, and returns its length. Its distance becomes the most recent one.
[[gnu::always_inline]] inline unsigned readCopy(Bits& bits, unsigned& state, std::uint32_t* recent) {
    const bool isNew = bits.bit(kKinds + 12 + state) == 0;
    unsigned age = 3;
    if (!isNew && bits.bit(kKinds + 24 + state) == 0)
        age = 0;
    else if (!isNew)
        age = bits.bit(kKinds + 36 + state) == 0 ? 1 : 2 + bits.bit(kKinds + 48 + state);
    const bool isSingle = age == 0 && bits.bit(kKinds + 60 + state) == 0;
    const unsigned length = isSingle ? 1 : bits.length(isNew ? kNewLengths : kOldLengths);
    const std::uint32_t distance = isNew ? bits.distance(length) : recent[age];
    for (unsigned i = age; i > 0; --i)
        recent[i] = recent[i - 1];
    recent[0] = distance;
    const unsigned afterLetter = isSingle ? 9 : 8;
    state = state < 7 ? (isNew ? 7 : afterLetter) : (isNew ? 10 : 11);
    return length;
}

} // namespace

extern "C" {

/// The byte before `output` must be 0.
__attribute__((export_name("begin"))) void begin(const Byte* input, const Byte* inputEnd, Byte* output) {
    for (unsigned i = 0; i < kAllOdds; ++i)
        odds()[i] = 1024;
    Progress& now = progress();
    now.bits = {input + kHeaderBytes, kEnd, 0};
    for (int i = 0; i < 4; ++i)
        now.bits.code = now.bits.code << 8 | *now.bits.input++;
    now.inputEnd = inputEnd;
    now.output = output;
}

/// Unpacks up to `until`, and at most 273 bytes beyond it. Returns where the output ends now: before `until` if that is
/// all; null if the input is cut short.
__attribute__((export_name("unpack"))) Byte* unpack(const Byte* until) {
    Progress& now = progress();
    // Copies, so that they stay in registers.
    Bits bits = now.bits;
    unsigned state = now.state;
    Byte* output = now.output;
    while (output < until && bits.input <= now.inputEnd) {
        if (bits.bit(kKinds + state) == 0) {
            *output = bits.letter(output[-1], state >= 7, *(output - now.recent[0] - 1));
            ++output;
            state = state < 4 ? 0 : state - (state < 10 ? 3 : 6);
            continue;
        }
        const Byte* const end = output + readCopy(bits, state, now.recent);
        if (now.recent[0] == kEnd)
            break;
        for (const Byte* from = output - now.recent[0] - 1; output < end;)
            *output++ = *from++;
    }
    now.bits = bits;
    now.state = state;
    now.output = output;
    return bits.input <= now.inputEnd ? output : nullptr;
}
}
