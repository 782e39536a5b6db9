// A lock between processes, so that only one of several concurrent runs fills a shared cache.
#pragma once

#include <string>

#include "sim/storage/posix_directory.h"

namespace odradek::cli {

class FileLock {
public:
    // Waits for its turn; the file is made where there is none. UserError if it cannot be, or if
    // Ctrl-C comes first.
    explicit FileLock(std::string const& path);

private:
    sim::Descriptor held_;  // The lock ends with it.
};

}  // namespace odradek::cli
