#include "model/cluster/delays/delay_totals.h"

#include <algorithm>
#include <bit>

#include "model/cluster/delays/reasons/inspector.h"
#include "model/cluster/process.h"
#include "model/scenario/conditions/needs.h"

namespace odradek::kafka::delays {
namespace {

void merge_wait(std::vector<DelayPart>& parts, Reason const& reason, sim::Duration time)
{
    constexpr sim::Duration saturated{INT64_MAX / 64};
    for (DelayPart& part : parts)
        if (part.reason.kind == reason.kind && part.reason.limit == reason.limit) {
            part.time = std::min(part.time + time, saturated);
            return;
        }
    parts.push_back({reason, time});
}

std::vector<DelayPart> largest_first(std::vector<DelayPart> parts)
{
    std::ranges::stable_sort(parts, std::greater{}, &DelayPart::time);
    return parts;
}

}  // namespace

DelayTotals::Totals& DelayTotals::totals_of(ClientRole role, std::uint32_t client,
                                            Situation const& cluster)
{
    auto const [entry, is_new] = indexes_.try_emplace({role, client});
    if (!is_new)
        return workloads_[entry->second];
    Workload const& workload = workload_of(client, cluster);
    bool const external = cluster.names.is_external(client);
    std::string const name = external ? cluster.names.client(client) : workload.name;
    auto const known = std::ranges::find_if(workloads_, [&](Totals const& totals) {
        return totals.identity.role == role && totals.identity.name == name &&
               totals.identity.external == external;
    });
    entry->second = static_cast<std::size_t>(known - workloads_.begin());
    if (known == workloads_.end())
        workloads_.push_back(
            {{role, name, role == ClientRole::consumer ? group_id_of(workload) : "", external}});
    return workloads_[entry->second];
}

std::optional<DelayTotals::Example>& DelayTotals::timeline_slot(Totals& totals, sim::Instant time)
{
    constexpr std::int64_t max_intervals = 128;
    while (time.ns / totals.interval.ns >= max_intervals) {
        std::vector<std::optional<Example>> merged((totals.timeline.size() + 1) / 2);
        for (std::size_t i = 0; i < totals.timeline.size(); ++i)
            if (auto& example = totals.timeline[i];
                example &&
                (!merged[i / 2] || example->record.total() > merged[i / 2]->record.total()))
                merged[i / 2] = std::move(example);
        totals.timeline = std::move(merged);
        totals.interval = totals.interval * 2;
    }
    auto const index =
        static_cast<std::size_t>(std::max<std::int64_t>(time.ns, 0) / totals.interval.ns);
    totals.timeline.resize(std::max(totals.timeline.size(), index + 1));
    return totals.timeline[index];
}

void DelayTotals::add(ClientRole role, std::uint32_t client, FollowedRecord const& record,
                      Ending ending, Situation const& cluster)
{
    static_assert(stage_resolution * ShortStages::capacity < notable_delay);
    Totals& totals = totals_of(role, client, cluster);
    auto const keep_if_longer = [&](std::optional<Example>& example) {
        if (!example || record.total() > example->record.total())
            example.emplace(Example{record, ending, cluster.engine.last().event.seq})
                .record.expand_stages();
    };
    keep_if_longer(timeline_slot(totals, record.start));
    if (record.total() >= notable_delay)
        for (auto const& wait : record.waits) {
            merge_wait(totals.notable, *wait.reason, wait.time);
            if (int& least = totals.identity.least_explained_percent;
                wait.reason->kind == WaitKind::unknown)
                least = std::min(least, static_cast<int>((record.total() - wait.time).ms() * 100 /
                                                         record.total().ms()));
        }
    if (ending != Ending::completed)
        return keep_if_longer(totals.unfinished);
    keep_if_longer(totals.longest);
    totals.histogram.record(record.total(), {}, record.weight);
    if (std::ranges::any_of(
            record.waits, [](auto const& wait) { return wait.reason->kind == WaitKind::startup; }))
        return;
    keep_if_longer(totals.after_start);
    if (record.total() >= notable_delay)
        keep_if_longer(totals.topics[record.partition.topic]);
    Magnitude& magnitude = totals.magnitudes[static_cast<int>(
        std::bit_width(static_cast<std::uint64_t>(record.total().ms())))];
    magnitude.records += record.weight;
    // In microseconds, so that the sum over all records fits.
    auto const add_part = [&](Reason const& reason, sim::Duration time) {
        merge_wait(magnitude.parts, reason,
                   sim::Duration{time.us()} * static_cast<std::int64_t>(record.weight));
    };
    for (std::size_t i = 0; i < record.stages.count; ++i)
        add_part(*record.stages.reasons[i], {record.stages.ns[i]});
    for (auto const& wait : record.waits)
        add_part(*wait.reason, wait.time);
}

// Includes whole magnitudes until they have three quarters of the records.
std::vector<DelayPart> DelayTotals::usual_parts(Totals const& totals)
{
    std::uint64_t all = 0;
    for (auto const& [bits, magnitude] : totals.magnitudes)
        all += magnitude.records;
    std::vector<DelayPart> parts;
    std::uint64_t included = 0;
    for (auto at = totals.magnitudes.begin(); included * 4 < all * 3; ++at) {
        included += at->second.records;
        for (DelayPart const& part : at->second.parts)
            merge_wait(parts, part.reason, part.time);
    }
    for (DelayPart& part : parts)
        part.time = part.time / static_cast<std::int64_t>(included) * 1000;
    return largest_first(std::move(parts));
}

std::vector<WorkloadDelays> DelayTotals::results(Names const& names) const
{
    auto const described =
        [&](std::optional<Example> const& example) -> std::optional<RecordDelay> {
        if (!example)
            return std::nullopt;
        FollowedRecord const& record = example->record;
        RecordDelay delay{names.record(record.id),
                          record.partition.partition < 0 ? "" : names.partition(record.partition),
                          record.start,
                          record.charged_until,
                          example->event,
                          example->ending,
                          record.predates_consumer};
        for (auto const& wait : record.waits)
            delay.parts.push_back({*wait.reason, wait.time});
        return delay;
    };
    std::vector<WorkloadDelays> results;
    for (Totals const& totals : workloads_) {
        WorkloadDelays& result = results.emplace_back(totals.identity);
        result.longest = described(totals.longest);
        result.after_start = described(totals.after_start);
        result.unfinished = described(totals.unfinished);
        result.p99 = sim::Duration{
            static_cast<std::int64_t>(totals.histogram.percentile_us({99, 100})) * 1000};
        result.usual = usual_parts(totals);
        result.notable = largest_first(totals.notable);
        result.interval = totals.interval;
        for (std::optional<Example> const& example : totals.timeline)
            if (example)
                result.timeline.push_back(*described(example));
        constexpr std::size_t max_topics = 3;
        for (auto const& [topic, example] : totals.topics)
            result.slowest_topics.push_back(*described(example));
        std::ranges::stable_sort(result.slowest_topics, std::greater{}, &RecordDelay::total);
        result.slowest_topics.resize(std::min(result.slowest_topics.size(), max_topics));
    }
    return results;
}

}  // namespace odradek::kafka::delays
