#include "model/kafka/machine/collector.h"

#include <algorithm>
#include <array>

namespace odradek::kafka {

namespace {

// The CPU time of a G1 young collection in microseconds, as 16 equally likely values.
constexpr std::array<std::int64_t, 16> collection_cpu{
    9'100,  13'100, 16'200, 18'900, 21'700, 24'400, 27'300, 30'400,
    33'700, 37'500, 42'000, 47'300, 54'000, 63'300, 78'000, 112'000};
constexpr std::int64_t serial_collection_us = 2'000;
constexpr std::int64_t max_gc_threads = 8;
constexpr Duration zgc_pause{20'000};
// The CPU time of a full collection, in nanoseconds per KB of live data.
constexpr std::int64_t full_cpu = 2'600;

std::uint64_t splitmix(std::uint64_t value)
{
    value = (value ^ value >> 30) * 0xbf58476d1ce4e5b9;
    value = (value ^ value >> 27) * 0x94d049bb133111eb;
    return value ^ value >> 31;
}

std::int64_t pause_us(std::int64_t cpu, std::int64_t threads, std::int64_t speed)
{
    return (serial_collection_us + cpu / threads) * 1'000 / speed;
}

// For G1, 5 to 60 % of the heap, depending on how far a typical pause is below the target.
std::int64_t young_space(MachineSpec const& machine, std::int64_t threads)
{
    constexpr std::int64_t lower = 5;
    constexpr std::int64_t upper = 60;
    if (machine.collector != Collector::g1)
        return machine.heap_bytes / 2;
    std::int64_t const usual = pause_us(collection_cpu[14], threads, machine.speed_thousandths);
    std::int64_t const room = machine.max_pause.us() - usual;
    return machine.heap_bytes / 100 *
           std::clamp(lower + room * (upper - lower) / usual, lower, upper);
}

}  // namespace

GarbageCollector::GarbageCollector(MachineSpec const& machine, std::uint64_t seed)
    : seed_(splitmix(seed + 0x9e3779b97f4a7c15)),
      kind_(machine.collector),
      threads_(std::min<std::int64_t>(machine.cores, max_gc_threads)),
      speed_(machine.speed_thousandths),
      heap_bytes_(machine.heap_bytes),
      young_bytes_(young_space(machine, threads_))
{
    if (!machine.pauses)
        return;
    // Stagger the pauses of identically configured processes.
    every_ = machine.pauses->every;
    from_ = Instant{static_cast<std::int64_t>(seed_ % static_cast<std::uint64_t>(every_.ns))};
    until_ = from_ + machine.pauses->length;
}

Duration GarbageCollector::next_pause()
{
    if (kind_ == Collector::zgc)
        return zgc_pause;
    std::uint64_t const draw = splitmix(seed_ + static_cast<std::uint64_t>(count_));
    return Duration{pause_us(collection_cpu[draw % collection_cpu.size()], threads_, speed_) *
                    1'000};
}

void GarbageCollector::add_pause(Instant now, Duration length)
{
    if (now > until_)
        from_ = now;  // Otherwise the current pause is extended.
    until_ = std::max(now, until_) + length;
    ++count_;
    total_ += length;
}

Duration GarbageCollector::collect_fully(Instant now, std::int64_t live)
{
    if (kind_ != Collector::g1 || every_ != Duration{})
        return {};
    young_used_ = 0;
    Duration const length{live / 1'000 * full_cpu / threads_ * 1'000 / speed_};
    add_pause(now, length);
    return length;
}

Duration GarbageCollector::allocate(Instant now, std::int64_t bytes, std::int64_t live)
{
    if (kind_ == Collector::none || every_ != Duration{})
        return {};
    young_used_ += bytes;
    std::int64_t const lower = heap_bytes_ / 100;
    std::int64_t const room = std::max((heap_bytes_ - live) / 100 * 60, lower);
    if (young_used_ < std::min(young_bytes_, room))
        return {};
    young_used_ = 0;
    Duration const length = next_pause();
    add_pause(now, length);
    return length;
}

Instant GarbageCollector::resumes_at(Instant time) const
{
    if (time < from_)
        return time;
    if (every_ == Duration{})
        return std::max(time, until_);
    Duration const into = (time - from_) % every_;
    return into < until_ - from_ ? time + (until_ - from_ - into) : time;
}

Instant GarbageCollector::finishes_at(Instant time, Duration work) const
{
    Instant const begins = resumes_at(time);
    if (every_ == Duration{})
        return begins + work;
    Duration const length = until_ - from_;
    Duration const before_next =
        begins < from_ ? from_ - begins : every_ - (begins - from_) % every_;
    if (work <= before_next)
        return begins + work;
    std::int64_t const pauses = 1 + (work - before_next - Duration{1}) / (every_ - length);
    return begins + work + length * pauses;
}

std::int64_t GarbageCollector::collections(Instant until) const
{
    if (every_ == Duration{})
        return count_;
    return until < from_ ? 0 : 1 + (until - from_) / every_;
}

Duration GarbageCollector::paused(Instant until) const
{
    return every_ == Duration{} ? total_ : (until_ - from_) * collections(until);
}

}  // namespace odradek::kafka
