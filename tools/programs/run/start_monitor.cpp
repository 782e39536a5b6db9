#include "tools/programs/run/start_monitor.h"

#include <algorithm>

namespace odradek::cli {

bool StartMonitor::try_start(Instance& instance, sim::Instant now)
{
    // Our choices: the time by which the other programs are usually up, and the time for which a
    // program must outlast its earlier failure to count as up.
    constexpr sim::Instant second_start{15'000'000'000};
    constexpr sim::Duration start_time{4'000'000'000};
    auto const has_come_up = [&](auto const& other) {
        return instance.started < other.second.up_since && other.second.up_since <= now;
    };
    instance.is_held = instance.failures == 1
                           ? now < second_start
                           : instance.failures > 1 && std::ranges::none_of(instances_, has_come_up);
    if (!instance.is_held) {
        instance.started = now;
        instance.up_since = now + instance.failed_after + start_time;
    }
    return !instance.is_held;
}

bool StartMonitor::holds_start(std::uint32_t client, sim::Instant now)
{
    return !try_start(instances_[client], now);
}

std::vector<std::uint32_t> StartMonitor::release(sim::Instant now)
{
    std::vector<std::uint32_t> released;
    for (auto& [client, instance] : instances_)
        if (instance.is_held && try_start(instance, now))
            released.push_back(client);
    return released;
}

bool StartMonitor::on_stop(std::uint32_t client)
{
    instances_[client].is_stopped = true;
    return std::exchange(instances_[client].is_held, false);
}

void StartMonitor::on_line(std::uint32_t client, std::string const& line)
{
    constexpr std::ptrdiff_t kept = 1000;
    std::vector<std::string>& lines = instances_[client].lines;
    if (std::ssize(lines) == 2 * kept)
        lines.erase(lines.begin(), lines.begin() + kept);
    lines.push_back(line);
}

void StartMonitor::on_listening(std::uint32_t client, sim::Instant now)
{
    if (Instance& instance = instances_[client]; instance.failures == 0)
        instance.up_since = std::max(instance.up_since, now);
}

void StartMonitor::on_exit(std::uint32_t client, std::string const& workload, int status,
                           sim::Instant now)
{
    Instance& instance = instances_[client];
    if (instance.is_stopped)
        return;
    instance.is_held = false;
    instance.up_since = status == 0 ? now : sim::Instant::never();
    if (status == 0)
        return;
    instance.failed_after = now - instance.started;
    if (instance.failures++ == 0)
        listener_(workload, status, instance.lines);
}

bool StartMonitor::is_up(std::uint32_t client) const
{
    return instances_.contains(client) && instances_.at(client).up_since != sim::Instant::never();
}

}  // namespace odradek::cli
