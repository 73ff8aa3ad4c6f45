// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Hash.h"
#include "raftcore/values/Shared.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

// An ordered map whose copies share their common parts: a treap whose shape depends only on its keys.

namespace raft {

/// An ordered map from strings or numbers to values, copied in constant time. A key's priority is its hash, so two maps
/// with equal contents have equal shapes, whatever the order of insertion.
template <typename Key, typename Value>
class PersistentMap {
public:
    [[nodiscard]] std::size_t size() const { return size_; }
    [[nodiscard]] bool empty() const { return size_ == 0; }

    /// The value of `key`, or null if it has none. Valid until the map changes.
    [[nodiscard]] const Value* find(const Key& key) const {
        const Tree* tree = &root_;
        while (*tree) {
            const int order = compare(key, (*tree)->key);
            if (order == 0)
                return &(*tree)->value;
            tree = order < 0 ? &(*tree)->left : &(*tree)->right;
        }
        return nullptr;
    }

    /// Sets the value of `key`, whether it had one or not.
    void set(const Key& key, Value value) { size_ += insert(root_, key, std::move(value)) ? 1 : 0; }

    /// Removes `key`; false if it had no value.
    bool erase(const Key& key) {
        if (!find(key))
            return false;
        remove(root_, key);
        --size_;
        return true;
    }

    /// Calls `visit(key, value)` for each key in ascending order.
    void forEach(const auto& visit) const { walk(root_, visit); }

    bool operator==(const PersistentMap& other) const { return size_ == other.size_ && root_ == other.root_; }

private:
    struct Node;
    using Tree = Shared<Node>;
    struct Node {
        Key key;
        Value value;
        Tree left;
        Tree right;
        bool operator==(const Node&) const = default;
    };

    static std::uint64_t priority(const Key& key) { return hashOf(key); }
    /// Negative, 0 or positive, if `a` comes before, equals or comes after `b`.
    static int compare(const std::string& a, const std::string& b) { return a.compare(b); }
    static int compare(std::uint64_t a, std::uint64_t b) { return a == b ? 0 : a < b ? -1 : 1; }

    static bool insert(Tree& tree, const Key& key, Value value) {
        if (!tree) {
            tree = Tree(Node{key, std::move(value), {}, {}});
            return true;
        }
        Node& node = tree.own();
        const int order = compare(key, node.key);
        if (order == 0) {
            node.value = std::move(value);
            return false;
        }
        Tree Node::*const side = order < 0 ? &Node::left : &Node::right;
        const bool added = insert(node.*side, key, std::move(value));
        // Only a newly added node can be too low in the treap.
        if (added && priority((node.*side)->key) > priority(node.key))
            rotate(tree, side, order < 0 ? &Node::right : &Node::left);
        return added;
    }

    /// Tree rotation: the child on `side` replaces its parent, which becomes its child on the other side.
    static void rotate(Tree& tree, Tree Node::*side, Tree Node::*other) {
        Tree top = std::move(tree.own().*side);
        tree.own().*side = std::move(top.own().*other);
        top.own().*other = std::move(tree);
        tree = std::move(top);
    }

    static void remove(Tree& tree, const Key& key) {
        Node& node = tree.own();
        const int order = compare(key, node.key);
        if (order == 0)
            tree = merge(node.left, node.right);
        else
            remove(order < 0 ? node.left : node.right, key);
    }
    static Tree merge(Tree left, Tree right) {
        if (!left)
            return right;
        if (!right)
            return left;
        if (priority(left->key) > priority(right->key)) {
            left.own().right = merge(left->right, std::move(right));
            return left;
        }
        right.own().left = merge(std::move(left), right->left);
        return right;
    }

    static void walk(const Tree& tree, const auto& visit) {
        if (!tree)
            return;
        walk(tree->left, visit);
        visit(tree->key, tree->value);
        walk(tree->right, visit);
    }

    Tree root_;
    std::size_t size_ = 0;
};

} // namespace raft
