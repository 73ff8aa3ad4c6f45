// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Fields.h"

#include <cstdint>
#include <string_view>
#include <type_traits>
#include <variant>

// Fixed 64-bit hashes, the same on every platform and compiler; never std::hash, never size_t.

namespace raft {

/// Spreads every bit of `x` over the whole word (the finalizer of SplitMix64).
constexpr std::uint64_t mixBits(std::uint64_t x) {
    x ^= x >> 30;
    x *= 0xbf58476d1ce4e5b9ULL;
    x ^= x >> 27;
    x *= 0x94d049bb133111ebULL;
    x ^= x >> 31;
    return x;
}

/// Combines values, in order, into one 64-bit hash.
class Hasher {
public:
    /// Adds a value of any kind: a number, a string, a type with its own hash, a variant, an optional or pointer, a
    /// list, a map, or a struct with all of its fields.
    template <typename T>
    constexpr Hasher& add(const T& value) {
        if constexpr (std::is_arithmetic_v<T> || std::is_enum_v<T>) {
            addWord(static_cast<std::uint64_t>(value));
        } else if constexpr (std::is_convertible_v<const T&, std::string_view>) {
            addText(value);
        } else if constexpr (requires { value.hash(); }) {
            addWord(value.hash());
        } else if constexpr (requires { value.valueless_by_exception(); }) {
            addWord(value.index());
            std::visit([this](const auto& held) { this->add(held); }, value);
        } else if constexpr (requires { *value; }) {
            addWord(value ? 1 : 0);
            if (value)
                add(*value);
        } else if constexpr (requires { value.forEach([](const auto&, const auto&) {}); }) {
            addWord(value.size());
            value.forEach([this](const auto& key, const auto& each) { this->add(key).add(each); });
        } else if constexpr (requires { value.begin(); }) {
            addWord(value.size());
            for (const auto& each : value)
                add(each);
        } else {
            addFields(value);
        }
        return *this;
    }
    /// Adds all fields of a struct, even if it has its own hash.
    ///
    /// Saved runs contain hashes, which must not change when a struct gets another field. Such a field comes last, and
    /// the struct says as `kEarlyFields` how many there were before it: the later ones count only where they differ
    /// from their defaults.
    template <typename T>
    constexpr Hasher& addFields(const T& value) {
        withFields(value, [this](const auto&... fields) {
            if constexpr (requires { T::kEarlyFields; }) {
                const T usual{};
                withFields(usual, [&](const auto&... defaults) {
                    std::size_t place = 0;
                    (this->addField(place++, T::kEarlyFields, fields, defaults), ...);
                });
            } else {
                (this->add(fields), ...);
            }
        });
        return *this;
    }
    /// The hash of everything added.
    [[nodiscard]] constexpr std::uint64_t value() const { return state_; }

private:
    constexpr void addWord(std::uint64_t value) {
        state_ = mixBits(state_ + 0x9e3779b97f4a7c15ULL + mixBits(value + 0x632be59bd9b4e019ULL));
    }
    template <typename T>
    constexpr void addField(std::size_t place, std::size_t early, const T& field, const T& usual) {
        if (place < early)
            add(field);
        else if (!(field == usual))
            add(place).add(field);
    }
    /// Adds the text's bytes and its length.
    constexpr void addText(std::string_view text) {
        std::uint64_t word = 0xcbf29ce484222325ULL;
        for (const char c : text)
            word = (word ^ static_cast<unsigned char>(c)) * 0x100000001b3ULL;
        addWord(word);
        addWord(text.size());
    }

    std::uint64_t state_ = 0x5261667461726975ULL;
};

constexpr std::uint64_t hashOf(const auto& value) { return Hasher().add(value).value(); }

} // namespace raft
