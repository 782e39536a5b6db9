#include "tools/cli/host/cpu_time.h"

#include <sys/resource.h>

namespace odradek::cli {

std::int64_t thread_and_children_cpu_us()
{
    rusage children{};
    getrusage(RUSAGE_CHILDREN, &children);
    return thread_cpu_us() +
           std::int64_t{children.ru_utime.tv_sec + children.ru_stime.tv_sec} * 1'000'000 +
           children.ru_utime.tv_usec + children.ru_stime.tv_usec;
}

}  // namespace odradek::cli
