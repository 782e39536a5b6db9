// A vector for objects that every event looks up by index. An invalid index stops the run, as with
// std::vector, but the size is cached so that the bounds check is a single comparison.
#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "sim/ensure.h"

namespace odradek::sim {

[[noreturn, gnu::cold, gnu::noinline]] inline void fail_index_check()
{
    break_law(__FILE__, __LINE__, "only what is there is looked up by its number");
}

// Returns `number` after checking that it is less than `count`.
[[gnu::always_inline]] inline std::size_t numbered(std::size_t number, std::size_t count)
{
    if (__builtin_expect(number >= count, 0))
        fail_index_check();
    return number;
}

template <class T>
class Numbered {
public:
    Numbered() = default;
    Numbered(Numbered const&) = default;
    Numbered(Numbered&& other) noexcept
        : size_(std::exchange(other.size_, 0)), items_(std::move(other.items_))
    {
    }
    Numbered& operator=(Numbered other) noexcept
    {
        std::swap(size_, other.size_);
        items_.swap(other.items_);
        return *this;
    }
    ~Numbered() = default;

    [[gnu::always_inline]] T& operator[](std::size_t number) { return *(data() + checked(number)); }
    [[gnu::always_inline]] T const& operator[](std::size_t number) const
    {
        return *(data() + checked(number));
    }
    std::size_t size() const { return size_; }
    [[gnu::always_inline]] T* data() { return items_.data(); }
    [[gnu::always_inline]] T const* data() const { return items_.data(); }
    auto begin() { return items_.begin(); }
    auto end() { return items_.end(); }
    auto begin() const { return items_.begin(); }
    auto end() const { return items_.end(); }

    // Appends an item. Invalidates references.
    template <class... Args>
    T& add(Args&&... args)
    {
        T& added = items_.emplace_back(std::forward<Args>(args)...);
        ++size_;
        return added;
    }
    // Moves the last item into the freed position.
    void remove(std::size_t number)
    {
        if (checked(number) != size_ - 1)
            items_[number] = std::move(items_.back());
        items_.pop_back();
        --size_;
    }

private:
    [[gnu::always_inline]] std::size_t checked(std::size_t number) const
    {
        return numbered(number, size_);
    }

    std::size_t size_{0};
    std::vector<T> items_;
};

}  // namespace odradek::sim
