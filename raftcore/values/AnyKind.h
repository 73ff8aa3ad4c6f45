// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <memory>
#include <type_traits>
#include <utility>
#include <vector>

// A type-erased variant; saves recompiling.

namespace raft {

/// A value of any kind of a family, like a std::variant whose list of kinds is defined elsewhere. Code that only
/// stores, copies or compares values need not be recompiled when a kind is added. `Family::includes<Kind>` says what
/// belongs to the family, and each kind has a `kName`.
template <class Family>
class AnyKind {
public:
    template <class Kind>
    requires(Family::template includes<Kind>) AnyKind(Kind value)
        : held_(std::make_unique<Holding<Kind>>(std::move(value))) {}
    AnyKind(const AnyKind& other) : held_(other.held_->copy()) {}
    AnyKind(AnyKind&&) noexcept = default;
    AnyKind& operator=(AnyKind other) noexcept {
        std::swap(held_, other.held_);
        return *this;
    }
    ~AnyKind() = default;

    /// The value if it is of this kind, or null.
    template <class Kind>
    [[nodiscard]] const Kind* as() const {
        return held_->name == &Kind::kName ? &static_cast<const Holding<Kind>&>(*held_).value : nullptr;
    }
    template <class Kind>
    [[nodiscard]] Kind* as() {
        return const_cast<Kind*>(std::as_const(*this).template as<Kind>());
    }
    /// True if the value is of one of these kinds.
    template <class... Kinds>
    [[nodiscard]] bool is() const {
        return ((held_->name == &Kinds::kName) || ...);
    }
    /// The name of its kind in files.
    [[nodiscard]] const char* name() const { return *held_->name; }

    bool operator==(const AnyKind& other) const {
        return held_->name == other.held_->name && held_->equals(*other.held_);
    }

private:
    struct Held {
        /// The address of the kind's name, which identifies the kind.
        const char* const* name;

        explicit Held(const char* const& kindName) : name(&kindName) {}
        Held(const Held&) = delete;
        Held& operator=(const Held&) = delete;
        virtual ~Held() = default;
        [[nodiscard]] virtual std::unique_ptr<Held> copy() const = 0;
        [[nodiscard]] virtual bool equals(const Held& same) const = 0;
    };
    template <class Kind>
    struct Holding final : Held {
        Kind value;

        explicit Holding(Kind taken) : Held(Kind::kName), value(std::move(taken)) {}
        [[nodiscard]] std::unique_ptr<Held> copy() const override { return std::make_unique<Holding>(value); }
        [[nodiscard]] bool equals(const Held& same) const override {
            return value == static_cast<const Holding&>(same).value;
        }
    };

    std::unique_ptr<Held> held_;
};

template <class... Kinds>
struct KindList {};

/// The kinds of a family, in the order used in files and on screen: a KindList, specialized where they are all defined.
template <class Family>
struct KindsOf;

/// Calls `visitor` with the value, as std::visit does.
template <class Visitor, class Any, class Kind, class... Others>
decltype(auto) visitOneOf(Visitor& visitor, Any& any, KindList<Kind, Others...> /*kinds*/) {
    if constexpr (sizeof...(Others) > 0) {
        if (!any.template is<Kind>())
            return visitOneOf(visitor, any, KindList<Others...>());
    }
    return visitor(*any.template as<Kind>());
}
template <class Visitor, class Family>
decltype(auto) visit(Visitor&& visitor, const AnyKind<Family>& any) {
    return visitOneOf(visitor, any, typename KindsOf<Family>::List());
}
template <class Visitor, class Family>
decltype(auto) visit(Visitor&& visitor, AnyKind<Family>& any) {
    return visitOneOf(visitor, any, typename KindsOf<Family>::List());
}

/// A new value of each kind, in order.
template <class Family>
std::vector<AnyKind<Family>> oneOfEach() {
    return []<class... Kinds>(KindList<Kinds...>) {
        return std::vector<AnyKind<Family>>{Kinds()...};
    }(typename KindsOf<Family>::List());
}

} // namespace raft
