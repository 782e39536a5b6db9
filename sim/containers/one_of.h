// A value of one type of a family: a message, an observation. std::variant would do, if it did not
// make every file that sees one know all the others: with a hundred types, each file costs seconds
// more and is compiled again whenever any of them changes. Here only the file that lists the family
// knows it whole; all others include the types they use.
//
//     struct Message : sim::OneOf<Message, 200> {
//         using OneOf::OneOf;
//         static sim::Kind const& kind(std::uint32_t id);  // defined beside the list
//     };
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <new>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>

#include "sim/ensure.h"

namespace odradek::sim {

// What can be done with a value whose type is known where the family is listed.
struct Kind {
    std::uint32_t id{0};
    std::uint32_t index{0};  // Its place in the list.
    void (*copy)(void* to, void const* from){nullptr};
    void (*move)(void* to, void* from){nullptr};
    void (*destroy)(void* at){nullptr};
    void (*relocate)(void* to, void* from){nullptr};  // Both at once.
};

// The same number for a type in every file: its name, hashed (FNV-1a). Kinds<...> makes sure that
// no two of a family share one.
template <class T>
inline constexpr std::uint32_t kind_id = [] {
    std::uint32_t hash = 2166136261U;
    for (char const c : std::string_view(describe_name(static_cast<T const*>(nullptr))))
        hash = (hash ^ static_cast<unsigned char>(c)) * 16777619U;
    return hash;
}();

template <class T>
concept Kindred = requires
{
    describe_name(static_cast<T const*>(nullptr));
};

// Empty until it is given a value. What was moved from keeps its kind.
template <class Family, std::size_t capacity>
class OneOf {
public:
    OneOf() = default;
    template <Kindred T>
    OneOf(T const& value) : OneOf(T(value))
    {
    }
    template <class T>
    requires(!std::is_reference_v<T> && Kindred<T>) OneOf(T&& value)
        : kind_(&kind_of<std::remove_const_t<T>>()), id_(kind_id<std::remove_const_t<T>>)
    {
        static_assert(sizeof(T) <= capacity,
                      "the type is too large: increase the family's capacity");
        static_assert(alignof(T) <= alignof(std::uint64_t));
        ::new (static_cast<void*>(bytes_.data())) std::remove_const_t<T>(std::forward<T>(value));
    }
    OneOf(OneOf const& other) : kind_(other.kind_), id_(other.id_)
    {
        if (kind_ != nullptr)
            kind_->copy(bytes_.data(), other.bytes_.data());
    }
    OneOf(OneOf&& other) noexcept : kind_(other.kind_), id_(other.id_)
    {
        if (kind_ != nullptr)
            kind_->move(bytes_.data(), other.bytes_.data());
    }
    OneOf& operator=(OneOf const& other)
    {
        if (this != &other)
            *this = OneOf(other);
        return *this;
    }
    OneOf& operator=(OneOf&& other) noexcept
    {
        if (this != &other) {
            reset();
            if (other.kind_ != nullptr)
                other.kind_->move(bytes_.data(), other.bytes_.data());
            kind_ = other.kind_;
            id_ = other.id_;
        }
        return *this;
    }
    ~OneOf() { reset(); }
    // The value of another one, which is empty then.
    void take(OneOf& other)
    {
        reset();
        kind_ = std::exchange(other.kind_, nullptr);
        id_ = std::exchange(other.id_, 0);
        if (kind_ != nullptr)
            kind_->relocate(bytes_.data(), other.bytes_.data());
    }

    std::uint32_t index() const { return kind_->index; }
    void const* value() const { return bytes_.data(); }

    template <class T>
    friend bool holds_alternative(OneOf const& one)
    {
        return one.id_ == kind_id<T>;
    }
    // The value if it is a T, else nothing.
    template <class T>
    friend T const* get_if(OneOf const* one)
    {
        return holds_alternative<T>(*one) ? std::launder(static_cast<T const*>(one->value()))
                                          : nullptr;
    }
    template <class T>
    friend T* get_if(OneOf* one)
    {
        return const_cast<T*>(get_if<T>(static_cast<OneOf const*>(one)));
    }
    template <class T>
    friend T const& get(OneOf const& one)
    {
        T const* const value = get_if<T>(&one);
        ENSURE(value != nullptr, "the value must have the requested type");
        return *value;
    }
    template <class T>
    friend T& get(OneOf& one)
    {
        return const_cast<T&>(get<T>(static_cast<OneOf const&>(one)));
    }
    template <class T>
    friend T&& get(OneOf&& one)
    {
        return std::move(const_cast<T&>(get<T>(static_cast<OneOf const&>(one))));
    }

    // Empty again.
    void reset()
    {
        if (kind_ != nullptr && kind_->destroy != nullptr)
            kind_->destroy(bytes_.data());
        kind_ = nullptr;
        id_ = 0;
    }

private:
    template <class T>
    static Kind const& kind_of()
    {
        static Kind const& found = Family::kind(kind_id<T>);
        return found;
    }

    Kind const* kind_{nullptr};
    std::uint32_t id_{0};  // Its kind's, at hand: a fact is asked dozens of times what it is.
    alignas(std::uint64_t) std::array<std::byte, capacity> bytes_;
};

// The list of a family, for the file that defines its kind() and for visits.
template <class... Ts>
struct Kinds {
    // By id: a table that is half empty, looked at from the id's place on.
    static Kind const& find(std::uint32_t id)
    {
        std::size_t at = id % places;
        while (table[at].id != id) {
            ENSURE(table[at].id != 0, "the type must be a member of the family");
            at = (at + 1) % places;
        }
        return table[at];
    }

    // Calls `f` with the value as what it is.
    template <class F, class One>
    static decltype(auto) visit(F&& f, One const& one)
    {
        using First = std::tuple_element_t<0, std::tuple<Ts...>>;
        using Result = std::invoke_result_t<F&, First const&>;
        static constexpr std::array<Result (*)(F&, void const*), sizeof...(Ts)> calls{
            [](F& call, void const* value) -> Result {
                return call(*std::launder(static_cast<Ts const*>(value)));
            }...};
        return calls[one.index()](f, one.value());
    }

private:
    static constexpr std::size_t places = 2 * sizeof...(Ts) + 1;

    template <class T>
    static constexpr Kind make(std::uint32_t index)
    {
        Kind kind{kind_id<T>, index};
        kind.copy = [](void* to, void const* from) { ::new (to) T(*static_cast<T const*>(from)); };
        kind.move = [](void* to, void* from) { ::new (to) T(std::move(*static_cast<T*>(from))); };
        kind.relocate = [](void* to, void* from) {
            ::new (to) T(std::move(*static_cast<T*>(from)));
            static_cast<T*>(from)->~T();
        };
        if constexpr (!std::is_trivially_destructible_v<T>)
            kind.destroy = [](void* at) { static_cast<T*>(at)->~T(); };
        return kind;
    }
    static constexpr std::array<Kind, places> table = [] {
        std::array<Kind, places> made{};
        std::uint32_t index = 0;
        for (Kind const& kind : {make<Ts>(index++)...}) {
            if (kind.id == 0)
                throw "type id 0 is reserved: rename the type";
            std::size_t at = kind.id % places;
            while (made[at].id != 0) {
                if (made[at].id == kind.id)
                    throw "two types in the family have the same id: rename one of them";
                at = (at + 1) % places;
            }
            made[at] = kind;
        }
        return made;
    }();
};

}  // namespace odradek::sim
