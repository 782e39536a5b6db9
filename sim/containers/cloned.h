// An optional polymorphic object with value semantics: a copy calls T::clone().
#pragma once

#include <memory>
#include <utility>

namespace odradek::sim {

template <class T>
class Cloned {
public:
    Cloned() = default;
    Cloned(std::unique_ptr<T> object) : object_(std::move(object)) {}
    Cloned(Cloned const& other) : object_(other ? other->clone() : nullptr) {}
    Cloned(Cloned&& other) noexcept = default;
    Cloned& operator=(Cloned other) noexcept
    {
        object_.swap(other.object_);
        return *this;
    }
    ~Cloned() = default;

    explicit operator bool() const { return object_ != nullptr; }
    T* get() { return object_.get(); }
    T const* get() const { return object_.get(); }
    T* operator->() { return object_.get(); }
    T const* operator->() const { return object_.get(); }

private:
    std::unique_ptr<T> object_;
};

}  // namespace odradek::sim
