// A rule about the state of a simulated cluster, and whether a copy of it has a state of its own.
#pragma once

#include <array>
#include <bit>
#include <concepts>
#include <cstddef>
#include <functional>
#include <memory>
#include <span>
#include <type_traits>
#include <utility>

#include <odradek/view.h>

namespace odradek {

namespace detail {

using PropertyFunction = std::function<bool(View const&)>;

// A constant expression cannot make a pointer or a reference from bytes.
template <class Type>
concept has_only_values = requires {
    typename std::bool_constant<(
        static_cast<void>(std::bit_cast<Type>(std::array<std::byte, sizeof(Type)>{})), true)>;
};

// Out of line, because a compiler may omit the stores that precede a constructor.
void fill_with_zeros(std::span<std::byte> bytes);
// Whether both have, at the same position, the same address of writable memory.
bool have_common_pointer(std::span<std::byte const> one, std::span<std::byte const> other);

// C++ cannot list the captures of a lambda. But a copy of a container has new addresses, whereas a
// copy of a reference, a pointer or a shared_ptr has the same ones.
template <class Function>
bool shares_state_with_copy(PropertyFunction const& function)
{
    if constexpr (std::derived_from<Function, PropertyFunction>) {
        return true;  // It hides its captures.
    } else if constexpr (has_only_values<Function>) {
        return false;
    } else {
        Function const& original = *function.target<Function>();
        alignas(Function) std::array<std::byte, sizeof(Function)> bytes;
        fill_with_zeros(bytes);
        auto* const copy = std::construct_at(reinterpret_cast<Function*>(bytes.data()), original);
        bool const shares = have_common_pointer(std::as_bytes(std::span{&original, 1}), bytes);
        std::destroy_at(copy);
        return shares;
    }
}

}  // namespace detail

// Any copyable function of the view that returns a boolean.
class Property {
public:
    Property() = default;
    template <class Function>
        requires(!std::same_as<Function, Property> &&
                 std::constructible_from<detail::PropertyFunction, Function>)
    Property(Function function)  // NOLINT(*-explicit-*)
        : function_(std::move(function))
    {
        if constexpr (std::is_class_v<Function>)
            shares_state_ = &detail::shares_state_with_copy<Function>;
    }

    bool operator()(View const& view) const { return function_(view); }
    explicit operator bool() const { return static_cast<bool>(function_); }

    // False if a copy could reach the same variables. Simulation::copy() then refuses it.
    bool is_independent() const { return shares_state_ == nullptr || !shares_state_(function_); }

private:
    friend Property independent(Property property);

    detail::PropertyFunction function_;
    bool (*shares_state_)(detail::PropertyFunction const&){nullptr};
};

// Declares that the property changes no variable that its copies can also reach.
Property independent(Property property);

}  // namespace odradek
