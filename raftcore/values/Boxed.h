// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <memory>
#include <utility>

// A rarely present value that takes only a pointer's space.

namespace raft {

/// A value or nothing, like std::optional, but when empty it takes only a pointer's space. For large parts of a state
/// that are mostly absent: they then neither spread out the fields in constant use nor slow down copies.
template <typename T>
class Boxed {
public:
    Boxed() = default;
    Boxed(T value) : value_(std::make_unique<T>(std::move(value))) {}
    Boxed(const Boxed& other) : value_(other.value_ ? std::make_unique<T>(*other.value_) : nullptr) {}
    Boxed(Boxed&&) noexcept = default;
    Boxed& operator=(Boxed other) noexcept {
        std::swap(value_, other.value_);
        return *this;
    }
    ~Boxed() = default;

    [[nodiscard]] bool has_value() const { return value_ != nullptr; }
    explicit operator bool() const { return has_value(); }
    /// The value; there must be one.
    T& operator*() { return *value_; }
    /// The value; there must be one.
    const T& operator*() const { return *value_; }
    /// The value's members; there must be one.
    T* operator->() { return value_.get(); }
    /// The value's members; there must be one.
    const T* operator->() const { return value_.get(); }
    void reset() { value_.reset(); }

    bool operator==(const Boxed& other) const {
        return value_ && other.value_ ? *value_ == *other.value_ : has_value() == other.has_value();
    }

private:
    std::unique_ptr<T> value_;
};

} // namespace raft
