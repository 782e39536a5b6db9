#include "tools/real/relay/relay_watch.h"

#include <array>
#include <ctime>

#ifdef __linux__
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/timerfd.h>
#include <unistd.h>
#endif

#include "tools/text/user_error.h"

namespace odradek::cli {

sim::Instant RelayWatch::now()
{
    timespec time{};
    clock_gettime(CLOCK_MONOTONIC, &time);
    return {std::int64_t{time.tv_sec} * 1'000'000'000 + time.tv_nsec};
}

#ifdef __linux__

namespace {

constexpr std::uint64_t of_timer = ~std::uint64_t{0};
constexpr std::uint64_t of_bell = of_timer - 1;

}  // namespace

RelayWatch::RelayWatch()
    : events_(epoll_create1(EPOLL_CLOEXEC)),
      timer_(timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC)),
      bell_(eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC))
{
    if (!events_.is_open() || !timer_.is_open() || !bell_.is_open())
        throw io_error("127.0.0.1", "no room for a relay");
    add(timer_, of_timer);
    add(bell_, of_bell);
}

void RelayWatch::control(int how, int file, std::uint64_t name, For what)
{
    epoll_event event{};
    event.data.u64 = name;
    event.events = (what == For::reading || what == For::both ? EPOLLIN : 0U) |
                   (what == For::writing || what == For::both ? EPOLLOUT : 0U);
    epoll_ctl(events_.file(), how, file, &event);
}

void RelayWatch::add(RelaySocket const& socket, std::uint64_t name, For what)
{
    control(EPOLL_CTL_ADD, socket.file(), name, what);
}

void RelayWatch::change(RelaySocket const& socket, std::uint64_t name, For what)
{
    control(EPOLL_CTL_MOD, socket.file(), name, what);
}

std::vector<RelayWatch::Ready> const& RelayWatch::wait(sim::Instant until)
{
    if (until != timer_is_at_) {
        timer_is_at_ = until;
        itimerspec alarm{};  // All zero: none.
        if (until != sim::Instant::never()) {
            std::int64_t const at = until.ns > 0 ? until.ns : 1;
            alarm.it_value.tv_sec = at / 1'000'000'000;
            alarm.it_value.tv_nsec = at % 1'000'000'000;
        }
        timerfd_settime(timer_.file(), TFD_TIMER_ABSTIME, &alarm, nullptr);
    }
    std::array<epoll_event, 64> events{};
    int const count = epoll_wait(events_.file(), events.data(), events.size(), -1);
    ready_.clear();
    for (int i = 0; i < count; ++i) {
        epoll_event const& event = events[static_cast<std::size_t>(i)];
        if (event.data.u64 == of_timer || event.data.u64 == of_bell) {
            std::uint64_t rings{0};
            bool const is_bell = event.data.u64 == of_bell;
            [[maybe_unused]] ssize_t const read_rings =
                read((is_bell ? bell_ : timer_).file(), &rings, sizeof rings);
            if (!is_bell)
                timer_is_at_ = sim::Instant::never();
            continue;
        }
        if ((event.events & ~EPOLLOUT) != 0)
            ready_.push_back({event.data.u64, false});
        if ((event.events & EPOLLOUT) != 0)
            ready_.push_back({event.data.u64, true});
    }
    return ready_;
}

void RelayWatch::wake()
{
    std::uint64_t const once{1};
    [[maybe_unused]] ssize_t const written = write(bell_.file(), &once, sizeof once);
}

#else

RelayWatch::RelayWatch()
{
    throw usage_error("a real cluster needs Linux", "run it there, or in a container");
}
void RelayWatch::control(int, int, std::uint64_t, For) {}
void RelayWatch::add(RelaySocket const&, std::uint64_t, For) {}
void RelayWatch::change(RelaySocket const&, std::uint64_t, For) {}
std::vector<RelayWatch::Ready> const& RelayWatch::wait(sim::Instant) { return ready_; }
void RelayWatch::wake() {}

#endif

}  // namespace odradek::cli
