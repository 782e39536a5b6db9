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
        std::int32_t at =
            batch->kept
                ? 0
                : static_cast<std::int32_t>(std::max<std::int64_t>(from - batch->base_offset, 0));
        while (at < batch->record_count && batch->offset(at) < from)
            ++at;
        if (at < batch->record_count)
            return batch->offset(at) + 1;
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
    given_.clear();
    handed_.clear();
}

void PolledWork::tell_done(std::vector<GivenOut> const& given, Out& out) const
{
    for (GivenOut const& one : given)
        out.observe(RecordsProcessed{client_, group_, one.partition, one.from, one.to});
}

// Completes one record. Returns true if it was the last.
bool PolledWork::record_done(std::vector<GivenOut> const& given, Place& place, Out& out) const
{
    while (place.given < given.size()) {
        GivenOut const& one = given[place.given];
        Offset const from = place.next == no_offset ? one.from : place.next;
        Offset to = offset_after_next_record(one.batches, from);
        // Skipped offsets after the last record complete together with it.
        bool const last_of_it = to == no_offset || to >= one.behind_record;
        if (last_of_it)
            to = one.to;
        out.observe(RecordsProcessed{client_, group_, one.partition, from, to});
        place.next = to;
        if (!last_of_it)
            return false;
        place = {place.given + 1, no_offset};
        if (one.behind_record == no_offset)
            continue;  // The range had no records.
        if (std::any_of(given.begin() + static_cast<std::ptrdiff_t>(place.given), given.end(),
                        [](GivenOut const& later) { return later.behind_record != no_offset; }))
            return false;
    }
    return true;
}

bool PolledWork::step(Out& out)
{
    if (per_record_ && !given_.empty())
        return record_done(given_, place_, out);
    tell_done(given_, out);
    place_ = {given_.size(), no_offset};
    return true;
}

std::vector<GivenOut> PolledWork::take_processed()
{
    std::vector<GivenOut> ranges;
    while (taken_.given < place_.given || taken_.next != place_.next) {
        GivenOut& range = ranges.emplace_back(given_[taken_.given]);
        if (taken_.next != no_offset)
            range.from = taken_.next;
        if (taken_.given < place_.given) {
            taken_ = {taken_.given + 1, no_offset};
        } else {
            range.to = range.behind_record = place_.next;
            taken_ = place_;
        }
    }
    return ranges;
}

// -- Worker thread ------------------------------------------------------------------------------
void PolledWork::hand_over(Env const& env, Duration takes)
{
    Instant const done = handed_.empty() ? env.now + takes
                         : per_record_   ? Instant::never()
                                         : handed_.back().done + takes;
    handed_.push_back({std::exchange(given_, {}), done});
}

std::optional<std::vector<GivenOut>> PolledWork::take_done(Env const& env, Out& out)
{
    while (!handed_.empty() && handed_.front().done <= env.now) {
        Handed& front = handed_.front();
        if (per_record_ && !front.given.empty() && !record_done(front.given, front.place, out)) {
            front.done = env.now + takes(env);
            continue;
        }
        std::vector<GivenOut> given = std::move(front.given);
        handed_.pop_front();
        if (per_record_ && !handed_.empty())
            handed_.front().done = env.now + takes(env);
        if (!per_record_)
            tell_done(given, out);
        return given;
    }
    return std::nullopt;
}

void PolledWork::keep_only(Positions const& positions)
{
    for (Handed& handed : handed_)
        for (std::size_t i = handed.given.size(); i-- > 0;) {
            if (positions.find(handed.given[i].partition) != nullptr)
                continue;
            handed.given.erase(handed.given.begin() + static_cast<std::ptrdiff_t>(i));
            if (i < handed.place.given)
                --handed.place.given;
            else if (i == handed.place.given)
                handed.place.next = no_offset;
        }
}

}  // namespace odradek::kafka
