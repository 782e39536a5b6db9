// A list of large things that only grows. It takes its room a few at a time and moves nothing that
// is there: a std::vector leaves up to half of its room empty, and there is such a list for each
// of a thousand hosts.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include "sim/ensure.h"

namespace odradek::sim {

// A reference lasts until the next one is added.
template <class T>
class Chunks {
public:
    std::size_t size() const { return size_; }
    T& operator[](std::size_t i) { return const_cast<T&>(std::as_const(*this)[i]); }
    T const& operator[](std::size_t i) const
    {
        ENSURE(i < size_, "only what is in a list is looked at");  // For both steps.
        return *((chunks_.data() + i / chunk_size)->data() + i % chunk_size);
    }

    template <class... Arguments>
    void emplace_back(Arguments&&... arguments)
    {
        if (size_ % chunk_size == 0)
            chunks_.emplace_back();
        chunks_.back().reserve(chunk_size);  // Of a copy, too.
        chunks_.back().emplace_back(std::forward<Arguments>(arguments)...);
        ++size_;
    }

private:
    static constexpr std::size_t chunk_size = 16;

    std::vector<std::vector<T>> chunks_;  // All are full but the last.
    std::size_t size_{0};
};

}  // namespace odradek::sim
