// Makes lists spill at eight items while it exists, so that small tests exercise spilling.
#pragma once

#include <utility>

#include "sim/containers/shelf.h"

namespace odradek::test {

class ShortPacks {
public:
    ShortPacks() : before_(std::exchange(sim::shelving, {.long_list = 8, .pack_bits = 2})) {}
    ShortPacks(ShortPacks const&) = delete;
    ShortPacks& operator=(ShortPacks const&) = delete;
    ~ShortPacks() { sim::shelving = before_; }

private:
    sim::Shelving before_;
};

}  // namespace odradek::test
