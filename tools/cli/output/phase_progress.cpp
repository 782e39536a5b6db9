#include "tools/cli/output/phase_progress.h"

#include <chrono>
#include <system_error>
#include <utility>

#include <fmt/format.h>

namespace odradek::cli {

PhaseProgress::PhaseProgress(bool enabled, std::string phase)
    : phase_(std::move(phase)), line_(enabled)
{
    report_virtual_time({});
    try {
        if (enabled)
            thread_ = std::thread([this] { print_until_ended(); });
    } catch (std::system_error const&) {
        has_ended_ = true;  // Threads or memory are limited, so continue without progress.
    }
}

PhaseProgress::~PhaseProgress()
{
    {
        std::scoped_lock const lock(mutex_);
        has_ended_ = true;
    }
    ended_.notify_one();
    if (thread_.joinable())
        thread_.join();
}

void PhaseProgress::set_phase(std::string phase)
{
    std::scoped_lock const lock(mutex_);
    phase_ = std::move(phase);
    report_virtual_time({});
    line_.clear();
}

void PhaseProgress::print_until_ended()
{
    std::unique_lock lock(mutex_);
    while (!ended_.wait_for(lock, std::chrono::milliseconds(200), [this] { return has_ended_; }))
        if (!phase_.empty())
            line_.say(fmt::format("{}{} ({} s elapsed)", phase_, virtual_time_text(),
                                  clock_.milliseconds() / 1000));
}

}  // namespace odradek::cli
