// System call names and the seccomp filter, from libseccomp.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <linux/filter.h>

namespace odradek::supervisor {

std::string syscall_name(long number);
// `names` is separated by spaces.
std::vector<int> syscall_numbers(std::string_view names);

// Stops a thread at every system call except the given ones.
std::vector<sock_filter> compile_syscall_filter(std::vector<int> const& untraced);

}  // namespace odradek::supervisor
