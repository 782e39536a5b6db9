// Where long lists (long_list.h) put their older parts, and from what length on. Like the allocator
// it is the program's choice, made before the first run, and no run can tell what it was.
#pragma once

#include <cstddef>
#include <string>

#include "sim/containers/ref.h"

namespace odradek::sim {

// Bytes that were put away; their room is free when the last reference is gone.
class ShelvedBytes : public Shared {
public:
    virtual std::string bytes() const = 0;
};

struct Shelving {
    std::size_t long_list{2048};  // A shorter one puts nothing away; at least two packs.
    unsigned pack_bits{9};        // 512 items are packed together.
    // May be called by several runs at once. Null, or an empty answer: they stay in memory.
    Ref<ShelvedBytes> (*put)(std::string const& bytes){nullptr};

    std::size_t pack_size() const { return std::size_t{1} << pack_bits; }
};
inline Shelving shelving;

Ref<ShelvedBytes> shelve(std::string const& bytes);

}  // namespace odradek::sim
