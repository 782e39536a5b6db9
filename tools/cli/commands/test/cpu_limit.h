// Enforces --run-limit on this process and its descendants together. RLIMIT_CPU does not fit:
// programs would inherit it, and each restart would reset their count.
#pragma once

#include <atomic>
#include <chrono>
#include <future>
#include <optional>
#include <thread>

namespace odradek::cli {

class CpuLimit {
public:
    // Counts from now. Where /proc is missing, it counts wall-clock time instead.
    explicit CpuLimit(std::optional<std::chrono::seconds> limit);
    ~CpuLimit();
    CpuLimit(CpuLimit const&) = delete;
    CpuLimit& operator=(CpuLimit const&) = delete;

    std::atomic<bool> const& exceeded() const { return exceeded_; }

private:
    std::atomic<bool> exceeded_{false};
    std::promise<void> stop_;
    std::thread monitor_;
};

}  // namespace odradek::cli
