#include "model/kafka/machine/processor.h"

#include <algorithm>

#include "model/kafka/machine/costs.h"

namespace odradek::kafka {

namespace {

// A newly started JVM is up to four times slower, until it has done two seconds of work or a minute
// has passed. A compiler thread runs at the beginning of that period.
constexpr Duration max_warm_up{60'000'000'000};
constexpr Duration warm_up_work{2'000'000'000};
constexpr std::int64_t cold_penalty = 3'000;  // The initial extra cost, in thousandths.
constexpr Duration compile_time{15'000'000'000};

}  // namespace

Processor::Processor(MachineSpec const& machine, std::uint64_t seed)
    : collector_(machine, seed),
      cores_(machine.cores),
      speed_(machine.speed_thousandths),
      is_cold_(!machine.warm)
{
}

void Processor::restart(Instant now)
{
    collector_.reset();
    if (is_cold_) {
        warm_at_ = now + max_warm_up;
        compiled_at_ = now + compile_time;
        warm_up_work_done_ = {};
    }
    is_cold_ = true;
}

Instant Processor::run_work(Instant time, Duration cost, std::size_t others)
{
    std::int64_t work = cost.ns * 1'000 / speed_;
    if (time < warm_at_) {
        std::int64_t const cold_thousandths =
            std::min((warm_at_ - time).ms() * 1'000 / max_warm_up.ms(),
                     1'000 - warm_up_work_done_.ms() * 1'000 / warm_up_work.ms());
        work += work * (cold_penalty * cold_thousandths / 1'000) / 1'000;
        warm_up_work_done_ += Duration{work};
        if (warm_up_work_done_ >= warm_up_work)
            warm_at_ = time;
    }
    std::int64_t const busy =
        static_cast<std::int64_t>(others + compiler_threads(time)) + competing_threads_ + 1;
    if (busy > cores_)
        work = work * busy / cores_;
    Instant const done = collector_.finishes_at(time, Duration{work});
    ran_until_ = std::max(ran_until_, done);
    return done;
}

Duration Processor::chunking_delay(std::uint64_t bytes, std::int64_t buffer) const
{
    return buffer <= 0 ? Duration{} : costs::wake_up * (static_cast<std::int64_t>(bytes) / buffer);
}

Instant Processor::work_start_time(Threads const& threads, std::size_t thread, Instant arrival,
                                   std::size_t others) const
{
    Instant const free = threads.free_at(thread);
    if (free >= arrival)
        return collector_.resumes_at(free);
    if (static_cast<std::int64_t>(others + compiler_threads(arrival)) + competing_threads_ >=
        cores_)
        return collector_.resumes_at(arrival + costs::wake_up_contended);
    bool const from_deep_sleep = arrival - ran_until_ > costs::deep_sleep;
    return collector_.resumes_at(
        arrival + (from_deep_sleep ? costs::wake_up_from_deep_sleep : costs::wake_up));
}

}  // namespace odradek::kafka
