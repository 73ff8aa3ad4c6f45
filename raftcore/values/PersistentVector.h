// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Assert.h"
#include "raftcore/values/Shared.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <iterator>
#include <new>
#include <utility>

// A sequence whose copies share their common parts: a tree of 32-wide nodes and a tail.

namespace raft {

/// A sequence that is copied in constant time. Appending, truncating and replacing an element copy a few nodes at most,
/// and only those shared with other sequences. The counts are atomic, so copies can live in several threads.
template <typename T>
class PersistentVector {
public:
    PersistentVector() = default;
    PersistentVector(const PersistentVector&) = default;
    PersistentVector(PersistentVector&& other) noexcept { swap(other); }
    PersistentVector& operator=(PersistentVector other) noexcept {
        swap(other);
        return *this;
    }
    ~PersistentVector() = default;

    [[nodiscard]] std::size_t size() const { return size_; }
    [[nodiscard]] bool empty() const { return size_ == 0; }
    /// The element at `position`, counted from 0; it must exist.
    const T& operator[](std::size_t position) const {
        RAFT_ASSERT(position < size_);
        return leafOf(position)->at(position % kWidth);
    }
    /// The last element; there must be one.
    [[nodiscard]] const T& back() const { return (*this)[size_ - 1]; }

    /// The first element; there must be one.
    [[nodiscard]] const T& front() const { return (*this)[0]; }

    /// Iterates over the elements in order; valid until the sequence changes or is destroyed.
    class Iterator {
    public:
        using iterator_category = std::random_access_iterator_tag;
        using value_type = T;
        using difference_type = std::ptrdiff_t;
        using pointer = const T*;
        using reference = const T&;

        Iterator() = default;
        Iterator(const PersistentVector& sequence, std::size_t position) : sequence_(&sequence), position_(position) {}

        reference operator*() const { return (*sequence_)[position_]; }
        pointer operator->() const { return &**this; }
        Iterator& operator++() { return *this += 1; }
        Iterator& operator--() { return *this += -1; }
        Iterator operator++(int) { return std::exchange(*this, *this + 1); }
        Iterator operator--(int) { return std::exchange(*this, *this - 1); }
        Iterator& operator+=(difference_type by) {
            position_ += static_cast<std::size_t>(by);
            return *this;
        }
        Iterator operator+(difference_type by) const { return Iterator(*this) += by; }
        Iterator operator-(difference_type by) const { return Iterator(*this) += -by; }
        difference_type operator-(const Iterator& other) const {
            return static_cast<difference_type>(position_) - static_cast<difference_type>(other.position_);
        }
        bool operator==(const Iterator& other) const { return position_ == other.position_; }
        bool operator<(const Iterator& other) const { return position_ < other.position_; }

    private:
        const PersistentVector* sequence_ = nullptr;
        std::size_t position_ = 0;
    };
    [[nodiscard]] Iterator begin() const { return {*this, 0}; }
    [[nodiscard]] Iterator end() const { return {*this, size_}; }

    void push_back(T value) {
        if (tail_ && tail_->count == kWidth)
            pushTail();
        if (!tail_)
            tail_ = Shared<Leaf>(Leaf());
        tail_.own().append(std::move(value));
        ++size_;
    }

    /// Replaces the element at `position`, which must exist.
    void set(std::size_t position, T value) {
        RAFT_ASSERT(position < size_);
        Shared<Leaf>& leaf = position >= tailStart() ? tail_ : ownPathTo(position);
        leaf.own().at(position % kWidth) = std::move(value);
    }

    /// Keeps the first `length` elements and drops the rest; `length` is at most size().
    void truncate(std::size_t length) {
        RAFT_ASSERT(length <= size_);
        if (length == size_)
            return;
        if (length == 0) {
            *this = PersistentVector();
            return;
        }
        const std::size_t leaves = (length - 1) / kWidth;
        if (length <= tailStart()) {
            tail_ = leafOf(length - 1);
            trimTree(leaves);
        }
        if (const std::size_t rest = length - leaves * kWidth; tail_->count > rest)
            tail_.own().truncate(rest);
        size_ = length;
    }

    /// True when both hold equal elements: trees of equal size have equal shapes. Shared parts are not compared.
    bool operator==(const PersistentVector&) const = default;

private:
    static constexpr std::size_t kBits = 5;
    static constexpr std::size_t kWidth = 1U << kBits;

    struct Leaf {
        std::size_t count = 0;
        alignas(T) unsigned char room[kWidth * sizeof(T)];

        Leaf() = default;
        Leaf(const Leaf& other) {
            for (std::size_t i = 0; i < other.count; ++i)
                append(other.at(i));
        }
        Leaf& operator=(const Leaf&) = delete;
        ~Leaf() { truncate(0); }
        T& at(std::size_t i) { return reinterpret_cast<T*>(room)[i]; }
        const T& at(std::size_t i) const { return reinterpret_cast<const T*>(room)[i]; }
        void append(T value) { new (room + sizeof(T) * count++) T(std::move(value)); }
        void truncate(std::size_t length) {
            while (count > length)
                at(--count).~T();
        }
        bool operator==(const Leaf& other) const { return std::equal(&at(0), &at(0) + count, &other.at(0)); }
    };
    /// On level 1 a node has only leaves, and above it only inner nodes.
    struct Inner {
        std::array<Shared<Inner>, kWidth> inners;
        std::array<Shared<Leaf>, kWidth> leaves;
        bool operator==(const Inner&) const = default;
    };

    void swap(PersistentVector& other) noexcept {
        std::swap(size_, other.size_);
        std::swap(height_, other.height_);
        std::swap(tail_, other.tail_);
        std::swap(root_, other.root_);
    }

    static std::size_t childAt(std::size_t position, unsigned level) {
        return (position >> (kBits * level)) & (kWidth - 1);
    }
    /// How many elements fit below a node on this level.
    static std::size_t capacity(unsigned level) { return kWidth << (kBits * level); }
    [[nodiscard]] std::size_t tailStart() const { return size_ == 0 ? 0 : (size_ - 1) / kWidth * kWidth; }

    [[nodiscard]] const Shared<Leaf>& leafOf(std::size_t position) const {
        if (position >= tailStart())
            return tail_;
        const Inner* inner = &*root_;
        for (unsigned level = height_; level > 1; --level)
            inner = &*inner->inners[childAt(position, level)];
        return inner->leaves[childAt(position, 1)];
    }

    /// The place of a leaf in the tree. The nodes on the way are copied if they are shared, and made if they are
    /// missing.
    Shared<Leaf>& ownPathTo(std::size_t position) {
        Inner* inner = &root_.own();
        for (unsigned level = height_; level > 1; --level) {
            Shared<Inner>& child = inner->inners[childAt(position, level)];
            if (!child)
                child = Shared<Inner>(Inner());
            inner = &child.own();
        }
        return inner->leaves[childAt(position, 1)];
    }

    /// Moves the full tail into the tree, as its last leaf.
    void pushTail() {
        const std::size_t position = tailStart();
        if (!root_ || position == capacity(height_)) {
            root_ = Shared<Inner>(Inner{{std::move(root_)}, {}});
            ++height_;
        }
        ownPathTo(position) = std::move(tail_);
    }

    /// Keeps the first `leaves` leaves of the tree.
    void trimTree(std::size_t leaves) {
        if (leaves == 0) {
            root_ = {};
            height_ = 0;
            return;
        }
        const std::size_t last = (leaves - 1) * kWidth;
        for (; height_ > 1 && last < capacity(height_ - 1); --height_)
            root_ = root_->inners[0];
        Shared<Inner>* node = &root_;
        for (unsigned level = height_; level > 0; --level) {
            Inner& inner = node->own();
            const std::size_t kept = childAt(last, level);
            for (std::size_t i = kept + 1; i < kWidth; ++i) {
                inner.inners[i] = {};
                inner.leaves[i] = {};
            }
            node = &inner.inners[kept];
        }
    }

    std::size_t size_ = 0;
    /// The level of the root; 0 if all elements are in the tail.
    unsigned height_ = 0;
    Shared<Leaf> tail_;
    Shared<Inner> root_;
};

} // namespace raft
