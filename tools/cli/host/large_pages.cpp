// Part of the program where mimalloc allocates for it: asks the system for pages of 2 MiB. A run
// touches tens of megabytes all over. Where the system has none (transparent_hugepage is "never")
// nothing changes.
//
// And says what it is when memory runs out: mimalloc, being C, throws no std::bad_alloc but aborts.
#include <cerrno>

#include <mimalloc.h>

#include "tools/cli/host/signals.h"

namespace {

[[maybe_unused]] bool const asked = [] {
    mi_option_enable(mi_option_large_os_pages);
    mi_register_error(
        [](int error, void*) {
            if (error == ENOMEM)
                odradek::cli::end_for_want_of_memory();
        },
        nullptr);
    return true;
}();

}  // namespace
