#include "tools/real/host/local_host.h"

#include <algorithm>
#include <cerrno>
#include <ctime>
#include <utility>

#include <unistd.h>

#include "sim/random/words.h"
#include "tools/real/host/child.h"
#include "tools/real/host/free_port.h"
#include "tools/real/host/real_clock.h"

namespace odradek::cli {

namespace {

class LocalProcess final : public HostedProcess {
public:
    explicit LocalProcess(Child child) : child_(std::move(child)) {}

    bool is_running() override { return child_.is_running(); }
    void signal(int number) override { child_.signal(number); }
    void kill() override { child_.kill(); }
    void write(std::string_view bytes) override
    {
        while (!bytes.empty()) {
            ssize_t const written = ::write(child_.in(), bytes.data(), bytes.size());
            if (written < 0 && errno != EINTR)
                return;
            bytes.remove_prefix(static_cast<std::size_t>(std::max<ssize_t>(written, 0)));
        }
    }
    void close_input() override { child_.close_in(); }

private:
    Child child_;
};

}  // namespace

std::unique_ptr<HostedProcess> LocalHost::start(Launch const& launch)
{
    Child child({.command = launch.command,
                 .log = launch.log,
                 .piped = launch.has_input,
                 .folder = launch.folder});
    if (launch.reports_lines)
        output_.add(child.out());
    return std::make_unique<LocalProcess>(std::move(child));
}

sim::Instant LocalHost::now() const { return {RealClock{}.zero_ns()}; }

sim::Duration LocalHost::wall_clock_offset() const
{
    timespec date{};
    clock_gettime(CLOCK_REALTIME, &date);
    return sim::Instant{std::int64_t{date.tv_sec} * 1'000'000'000 + date.tv_nsec} - now();
}

void LocalHost::wait(sim::Duration timeout)
{
    output_.read(timeout, [this](std::string_view line) { lines_.emplace_back(line); });
}

std::vector<std::string> LocalHost::take_lines() { return std::exchange(lines_, {}); }

std::uint16_t LocalHost::free_port() { return cli::free_port(); }

// It differs each time, so that the leftovers of a dead run cannot join this cluster.
std::uint64_t LocalHost::cluster_number() const
{
    return sim::Words::at(static_cast<std::uint64_t>(now().ns),
                          static_cast<std::uint64_t>(::getpid()));
}

}  // namespace odradek::cli
