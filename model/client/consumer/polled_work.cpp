#include "model/client/consumer/polled_work.h"

#include <algorithm>
#include <utility>

#include "model/base/observations/groups.h"

namespace odradek::kafka {

// The offset after the first record at or after `from`, or no_offset if there is no such record.
static Offset offset_after_next_record(std::vector<BatchRef> const& batches, Offset from)
{
    for (BatchRef const& batch : batches) {
        // In a batch without gaps, the index follows from the offset.
        std::int32_t index =
            batch->kept
                ? 0
                : static_cast<std::int32_t>(std::max<std::int64_t>(from - batch->base_offset, 0));
        while (index < batch->record_count && batch->offset(index) < from)
            ++index;
        if (index < batch->record_count)
            return batch->offset(index) + 1;
    }
    return no_offset;
}

PolledWork::PolledWork(std::uint32_t client, ReaderWorkload const& workload)
    : client_(client), group_(workload.group ? workload.group->group : std::string{})
{
    set_processing(workload.processing, workload.per_record);
}

void PolledWork::set_processing(std::optional<DurationSpec> const& processing, bool per_record)
{
    processing_ = processing ? processing->distribution().at_least(0) : sim::Distribution{};
    per_record_ = per_record;
}

Duration PolledWork::takes(Env const& env) const
{
    return env.chance->sample(processing_site, env.self.value, processing_);
}

void PolledWork::forget()
{
    polled_.clear();
    worker_queue_.clear();
}

void PolledWork::tell_done(std::vector<GivenOut> const& ranges, Out& out) const
{
    for (GivenOut const& range : ranges)
        out.observe(RecordsProcessed{client_, group_, range.partition, range.from, range.to});
}

// Completes one record. Returns true if it was the last.
bool PolledWork::complete_record(std::vector<GivenOut> const& ranges, Progress& progress,
                                 Out& out) const
{
    while (progress.range < ranges.size()) {
        GivenOut const& range = ranges[progress.range];
        Offset const from = progress.next == no_offset ? range.from : progress.next;
        Offset to = offset_after_next_record(range.batches, from);
        // Skipped offsets after the last record complete together with it.
        bool const ends_range = to == no_offset || to >= range.behind_record;
        if (ends_range)
            to = range.to;
        out.observe(RecordsProcessed{client_, group_, range.partition, from, to});
        progress.next = to;
        if (!ends_range)
            return false;
        progress = {progress.range + 1, no_offset};
        if (range.behind_record == no_offset)
            continue;  // The range had no records.
        if (std::any_of(ranges.begin() + static_cast<std::ptrdiff_t>(progress.range), ranges.end(),
                        [](GivenOut const& later) { return later.behind_record != no_offset; }))
            return false;
    }
    return true;
}

bool PolledWork::step(Out& out)
{
    if (per_record_ && !polled_.empty())
        return complete_record(polled_, progress_, out);
    tell_done(polled_, out);
    progress_ = {polled_.size(), no_offset};
    return true;
}

std::vector<GivenOut> PolledWork::take_processed()
{
    std::vector<GivenOut> ranges;
    while (taken_.range < progress_.range || taken_.next != progress_.next) {
        GivenOut& range = ranges.emplace_back(polled_[taken_.range]);
        if (taken_.next != no_offset)
            range.from = taken_.next;
        if (taken_.range < progress_.range) {
            taken_ = {taken_.range + 1, no_offset};
        } else {
            range.to = range.behind_record = progress_.next;
            taken_ = progress_;
        }
    }
    return ranges;
}

// -- Worker thread ------------------------------------------------------------------------------
void PolledWork::hand_over(Env const& env, Duration takes)
{
    Instant const done = worker_queue_.empty() ? env.now + takes
                         : per_record_         ? Instant::never()
                                               : worker_queue_.back().done + takes;
    worker_queue_.push_back({std::exchange(polled_, {}), done});
}

std::optional<std::vector<GivenOut>> PolledWork::take_done(Env const& env, Out& out)
{
    while (!worker_queue_.empty() && worker_queue_.front().done <= env.now) {
        WorkerPoll& front = worker_queue_.front();
        if (per_record_ && !front.ranges.empty() &&
            !complete_record(front.ranges, front.progress, out)) {
            front.done = env.now + takes(env);
            continue;
        }
        std::vector<GivenOut> ranges = std::move(front.ranges);
        worker_queue_.pop_front();
        if (per_record_ && !worker_queue_.empty())
            worker_queue_.front().done = env.now + takes(env);
        if (!per_record_)
            tell_done(ranges, out);
        return ranges;
    }
    return std::nullopt;
}

void PolledWork::keep_only(Positions const& positions)
{
    for (WorkerPoll& queued : worker_queue_)
        for (std::size_t i = queued.ranges.size(); i-- > 0;) {
            if (positions.find(queued.ranges[i].partition) != nullptr)
                continue;
            queued.ranges.erase(queued.ranges.begin() + static_cast<std::ptrdiff_t>(i));
            if (i < queued.progress.range)
                --queued.progress.range;
            else if (i == queued.progress.range)
                queued.progress.next = no_offset;
        }
}

}  // namespace odradek::kafka
