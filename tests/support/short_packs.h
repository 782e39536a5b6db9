// While it lives, a list is long at eight items: a small test then puts away as much as a long run.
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
