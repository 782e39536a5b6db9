// A value of its owner that is kept elsewhere. It is copied and moved with its owner; but who
// only includes the owner need not know it, nor be compiled again when it changes. The owner
// declares its own copying, moving and destruction, and defines them where T is known.
#pragma once

#include <memory>
#include <utility>

namespace odradek::sim {

template <class T>
class Boxed {
public:
    template <class... Arguments>
    explicit Boxed(std::in_place_t, Arguments&&... arguments)
        : value_(std::make_unique<T>(std::forward<Arguments>(arguments)...))
    {
    }
    Boxed(Boxed const& other) : value_(std::make_unique<T>(*other.value_)) {}
    Boxed(Boxed&& other) noexcept = default;
    Boxed& operator=(Boxed other) noexcept
    {
        value_.swap(other.value_);
        return *this;
    }
    ~Boxed() = default;

    T& operator*() { return *value_; }
    T const& operator*() const { return *value_; }
    T* operator->() { return value_.get(); }
    T const* operator->() const { return value_.get(); }

private:
    std::unique_ptr<T> value_;
};

}  // namespace odradek::sim
