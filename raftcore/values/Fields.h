// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <utility>

// Visits the fields of a plain struct without a list of them, so that none can be forgotten.

namespace raft {

/// Converts to any type; used only to count fields.
struct AnyField {
    template <typename T>
    operator T() const;
};

template <typename T, std::size_t... places>
constexpr bool takesFields(std::index_sequence<places...>) {
    return requires { T{(void(places), AnyField())...}; };
}

/// How many fields a struct has: `T::kFields` if it defines that, because it has constructors; else the most values
/// that can initialise it.
template <typename T, std::size_t most = 29>
constexpr std::size_t fieldCount() {
    if constexpr (requires { T::kFields; })
        return T::kFields;
    else if constexpr (most == 0 || takesFields<T>(std::make_index_sequence<most>()))
        return most;
    else
        return fieldCount<T, most - 1>();
}

/// Calls `visit(field, …)` once, with all fields of a struct in order.
template <typename T, typename Visit>
constexpr void withFields(const T& value, const Visit& visit) {
    constexpr std::size_t count = fieldCount<T>();
    // clang-format off
    if constexpr (count == 0) { visit(); }
#define RAFT_FIELDS(fields, ...) \
    else if constexpr (count == (fields)) { const auto& [__VA_ARGS__] = value; visit(__VA_ARGS__); }
    RAFT_FIELDS(1, a)
    RAFT_FIELDS(2, a, b)
    RAFT_FIELDS(3, a, b, c)
    RAFT_FIELDS(4, a, b, c, d)
    RAFT_FIELDS(5, a, b, c, d, e)
    RAFT_FIELDS(6, a, b, c, d, e, f)
    RAFT_FIELDS(7, a, b, c, d, e, f, g)
    RAFT_FIELDS(8, a, b, c, d, e, f, g, h)
    RAFT_FIELDS(9, a, b, c, d, e, f, g, h, i)
    RAFT_FIELDS(10, a, b, c, d, e, f, g, h, i, j)
    RAFT_FIELDS(11, a, b, c, d, e, f, g, h, i, j, k)
    RAFT_FIELDS(12, a, b, c, d, e, f, g, h, i, j, k, l)
    RAFT_FIELDS(13, a, b, c, d, e, f, g, h, i, j, k, l, m)
    RAFT_FIELDS(14, a, b, c, d, e, f, g, h, i, j, k, l, m, n)
    RAFT_FIELDS(15, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o)
    RAFT_FIELDS(16, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p)
    RAFT_FIELDS(17, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q)
    RAFT_FIELDS(18, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r)
    RAFT_FIELDS(19, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s)
    RAFT_FIELDS(20, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t)
    RAFT_FIELDS(21, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u)
    RAFT_FIELDS(22, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v)
    RAFT_FIELDS(23, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w)
    RAFT_FIELDS(24, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x)
    RAFT_FIELDS(25, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y)
    RAFT_FIELDS(26, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z)
    RAFT_FIELDS(27, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, a2)
    RAFT_FIELDS(28, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, a2, b2)
    RAFT_FIELDS(29, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, a2, b2, c2)
#undef RAFT_FIELDS
    // clang-format on
}

} // namespace raft
