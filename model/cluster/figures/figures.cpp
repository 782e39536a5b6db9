#include "model/cluster/figures/figures.h"

#include <algorithm>
#include <array>

#include "model/base/observations/clients.h"
#include "model/base/observations/controller.h"
#include "model/base/observations/quorum.h"
#include "model/base/observations/replicas.h"
#include "model/kafka/log/log.h"
#include "model/scenario/conditions/event_table.h"

namespace odradek::kafka {

void count_event(Observation const& event, RunResult& result)
{
    struct Count {
        EventRow const* event;
        std::uint64_t RunResult::* sum;
    };
    static std::array const counts{
        Count{find_event("LeaderElected"), &RunResult::elections},
        Count{find_event("UncleanLeaderElected"), &RunResult::unclean_elections},
        Count{find_event("IsrShrunk"), &RunResult::isr_shrinks},
        Count{find_event("IsrExpanded"), &RunResult::isr_expansions},
        Count{find_event("LogTruncated"), &RunResult::truncations}};
    for (Count const& count : counts)
        result.*count.sum += count.event->occurs_in(event) ? 1 : 0;
}

void Figures::see(sim::Instant now, Observation const& observation)
{
    // Fast path: these observations are by far the most frequent, and no metric uses them.
    if (holds_alternative<FetchSessionUsed>(observation) ||
        holds_alternative<MetadataAppended>(observation) ||
        holds_alternative<MetadataHighWatermarkAdvanced>(observation))
        return;
    outages_.observe(now, observation);
    if (auto const* const append =
            limits_.counts_writes ? get_if<RecordsAppended>(&observation) : nullptr)
        limits_.observe_append(now, *append);
    if (!holds_alternative<HighWatermarkAdvanced>(observation) &&
        !holds_alternative<RecordsAppended>(observation) &&
        !holds_alternative<RecordsSent>(observation) &&
        !holds_alternative<RecordsAcknowledged>(observation))
        observe_infrequent(now, observation);
    else if (auto const* const written = get_if<RecordsAcknowledged>(&observation))
        groups_.acknowledged(now, *written);
}

void Figures::observe_infrequent(sim::Instant now, Observation const& observation)
{
    groups_.see(now, observation);
    failures_.observe(observation);
    limits_.observe(now, observation);
    transactions_.see(now, observation);
    throttled_.observe(observation);
    if (reading_)
        if (auto const* consumed = get_if<RecordsConsumed>(&observation))
            reading_->observe(now, *consumed);
}

bool Figures::observe_external(sim::Instant now, Observation const& observation, Names const& names)
{
    if (!external_.observe(now, observation, names))
        return false;
    failures_.observe(observation);
    limits_.observe(now, observation);
    return true;
}

void Figures::begin_open_ended_looks()
{
    open_ended_ = true;
    begin_looks({});
}

void Figures::begin_looks(sim::Duration length)
{
    // About 60 samples, a whole number of seconds apart.
    interval_ =
        sim::Duration{1'000'000'000} * std::max<std::int64_t>(length.ns / 60'000'000'000, 1);
    next_sample_ = sim::Instant{} + interval_;
}

void Figures::sample(sim::Instant time, Situation const& cluster)
{
    groups_.look_at_lag(time, [&](TopicPartition id) -> std::optional<std::int64_t> {
        PartitionRegistration const* const partition = cluster.image().partition(id);
        Log const* const leader =
            partition != nullptr ? cluster.log(partition->leader, id) : nullptr;
        return leader != nullptr ? std::optional(leader->high_watermark().value) : std::nullopt;
    });
    constexpr std::int64_t max_samples = 120;
    if (open_ended_ && time.ns >= interval_.ns * max_samples) {
        interval_ = interval_ * 2;
        groups_.thin_lag_samples(interval_);
    }
    next_sample_ = time + interval_;
}

}  // namespace odradek::kafka
