#include "model/cluster/figures/backlog_figures.h"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "model/client/share_consumer.h"
#include "model/cluster/delays/delay_account.h"
#include "model/cluster/delays/reasons/inspector.h"
#include "model/cluster/figures/figures.h"
#include "model/cluster/process.h"
#include "model/kafka/log/log.h"
#include "model/scenario/extensions.h"
#include "model/scenario/named_subject.h"

namespace odradek::kafka {

namespace {

constexpr std::int64_t backlog_samples = 192;
// If a backlog only fluctuates, n samples exceed n others with a chance of 1 in (2n choose n).
// That is 1 in 12,870 for eight, so a period with fewer samples in a quarter decides nothing.
constexpr std::size_t min_samples_per_quarter = 8;

// Whether the workload is the client itself, or can write to a topic that the client reads.
bool affects_load(Workload const& workload, GrowingBacklog const& client, Scenario const& scenario)
{
    auto const is_own = [&](Workload const& other) {
        return other.name == client.workload ||
               (!client.group.empty() && delays::any_group_of(other) == client.group);
    };
    auto const feeds = [&](Workload const& reader) {
        auto const inputs = declared_inputs(reader);  // Empty for a pattern.
        return is_own(reader) &&
               std::ranges::any_of(declared_outputs(workload), [&](std::string const& topic) {
                   return inputs.empty() || std::ranges::count(inputs, topic) != 0;
               });
    };
    return is_own(workload) ||
           (!client.is_producer && std::ranges::any_of(scenario.workloads, feeds));
}

// The times at which such a workload starts or stops, or a step changes it.
std::set<sim::Instant> load_changes(GrowingBacklog const& client, Scenario const& scenario,
                                    std::vector<Deed> const& steps)
{
    std::set<sim::Instant> times{sim::Instant::never()};
    for (Workload const& workload : scenario.workloads) {
        if (!affects_load(workload, client, scenario))
            continue;
        times.insert({sim::Instant{} + workload.start,
                      sim::Instant{} + workload.stop.value_or(workload.start)});
        for (Deed const& step : steps)
            if (auto const* const change = std::get_if<SetWorkloadDetails>(&step.action.with);
                change != nullptr && change->workload == workload.name)
                times.insert({step.at, step.undone.value_or(step.at)});
    }
    return times;
}

// The first quarter is the warm-up. A quarter's floor is the backlog that remains between bursts.
template <class Sample>
bool keeps_growing(std::span<Sample const> period)
{
    std::size_t const size = period.size() / 4;
    if (size < min_samples_per_quarter)
        return false;
    auto const floor_of = [](std::span<Sample const> part) {
        return std::ranges::min(part, {}, &Sample::backlog).backlog;
    };
    std::int64_t const first = floor_of(period.first(size));
    std::int64_t const second = floor_of(period.subspan(size, size));
    std::int64_t const third = floor_of(period.subspan(2 * size, period.size() - 3 * size));
    std::int64_t const last = floor_of(period.last(size));
    bool const is_notable =
        (last - first) * (period.back().time - period.front().time).ms() >=
        (period.back().arrived() - period.front().arrived()) * notable_delay.ms();
    // Growth beyond the fluctuation counts, unless it is one small rise of the latency.
    if (last > std::ranges::max(period.subspan(size, size), {}, &Sample::backlog).backlog)
        return is_notable || (second < third && third < last);
    // Bursts, as under a quota, can be as large as the growth.
    return is_notable && first <= second && second < std::min(third, last);
}

// Five standard deviations of a Poisson count.
bool is_within_chance(std::int64_t excess, std::int64_t count)
{
    return excess <= 0 || excess <= 25 * count / excess;
}

}  // namespace

bool GrowingBacklog::may_be_chance() const
{
    return !has_ended && is_within_chance(arrived - done, arrived);
}

void BacklogFigures::begin(Situation const& cluster)
{
    for (Roster::Client const& client : cluster.roster.plans()) {
        Workload const& workload = cluster.workload(client);
        GrowingBacklog identity{delays::any_group_of(workload), workload.name,
                                delays::any_group_of(workload),
                                std::holds_alternative<ProducerWorkload>(workload.is)};
        if (identity.group.empty())
            identity.account = identity.is_producer ? workload.name : cluster.name(client.node);
        auto known = std::ranges::find_if(series_, [&](Series const& series) {
            return series.identity.account == identity.account &&
                   series.identity.is_producer == identity.is_producer;
        });
        if (known == series_.end())
            known = series_.insert(known, {identity, share_spec_of(workload) != nullptr});
        if (auto const* const reader = cluster.engine.process(client.node).as<Reader>())
            known->reads_committed |=
                reader->config().isolation_level == IsolationLevel::read_committed;
        known->clients.push_back(client.node);
        series_of_client_.push_back(static_cast<std::size_t>(known - series_.begin()));
    }
    interval_ = cluster.scenario.run.duration / backlog_samples;
    if (!series_.empty() && interval_ > sim::Duration{})
        next_sample_ = sim::Instant{} + interval_;
}

// A reader outside a group reports only its polls.
void BacklogFigures::observe(Observation const& observation)
{
    if (!next_sample_)
        return;
    // A partition counts from its first position, even if its records never get their turn.
    auto const add_start = [&](std::uint32_t client, TopicPartition id, Offset position) {
        if (client < series_of_client_.size())
            series_[series_of_client_[client]].processed_to.get(id, position);
    };
    if (auto const* const work = get_if<RecordsProcessed>(&observation))
        add_progress(work->client, work->partition, work->from, work->to);
    else if (auto const* const poll = get_if<RecordsConsumed>(&observation);
             poll != nullptr && poll->client < series_of_client_.size() &&
             series_[series_of_client_[poll->client]].identity.group.empty())
        add_progress(poll->client, poll->partition, poll->from, poll->to);
    else if (auto const* const reset = get_if<OffsetReset>(&observation))
        add_start(reset->client, reset->partition, reset->to);
    else if (auto const* const resumed = get_if<PositionFromCommitted>(&observation))
        add_start(resumed->client, resumed->partition, resumed->offset);
}

// Repeated work is no progress.
void BacklogFigures::add_progress(std::uint32_t client, TopicPartition id, Offset from, Offset to)
{
    Series& series = series_.at(series_of_client_.at(client));
    Offset& end = series.processed_to.get(id, from);
    series.processed += std::max<std::int64_t>(to - std::max(end, from), 0);
    series.skipped += std::max<std::int64_t>(from - end, 0);
    end = std::max(end, to);
}

// Nothing if no producer with a rate is sending.
auto BacklogFigures::sample_producers(Series const& series, Situation const& cluster,
                                      sim::Instant time) -> std::optional<Sample>
{
    Sample sample;
    bool is_sending = false;
    for (NodeId const node : series.clients) {
        Producer const& producer = *cluster.engine.process(node).as<Producer>();
        ProducerStatistics const& counts = producer.statistics();
        sample.done += static_cast<std::int64_t>(counts.records_acknowledged);
        sample.dropped += static_cast<std::int64_t>(counts.records_failed + counts.records_unknown);
        if (!cluster.engine.running(node) || !producer.has_arrival_rate())
            continue;
        is_sending = true;
        sample.backlog += static_cast<std::int64_t>(
            counts.records_without_callback() - counts.records_abandoned + producer.overdue(time));
    }
    return is_sending ? std::optional{sample} : std::nullopt;
}

// Nothing if no consumer is at work.
auto BacklogFigures::sample_consumers(Series const& series, Situation const& cluster)
    -> std::optional<Sample>
{
    if (std::ranges::none_of(series.clients, [&](NodeId node) {
            auto const* const reader = cluster.engine.process(node).as<Reader>();
            return reader != nullptr && cluster.engine.running(node) && !reader->finished() &&
                   !reader->paused();
        }))
        return std::nullopt;
    Sample sample{.done = series.processed, .dropped = series.skipped};
    MetadataImage const& image = cluster.image();
    for (auto const& [id, processed_to] : series.processed_to) {
        PartitionRegistration const* const state = image.partition(id);
        Log const* const leader = state != nullptr ? cluster.log(state->leader, id) : nullptr;
        if (leader == nullptr)
            continue;
        Offset const end =
            series.reads_committed ? leader->last_stable_offset() : leader->high_watermark();
        std::int64_t const backlog = std::max<std::int64_t>(end - processed_to, 0);
        sample.backlog += backlog;
        if (backlog > sample.largest) {
            sample.largest = backlog;
            sample.busiest = id;
        }
    }
    return sample;
}

auto BacklogFigures::sample_share_group(Series const& series, Situation const& cluster,
                                        Figures const& figures) -> std::optional<Sample>
{
    if (std::ranges::none_of(series.clients,
                             [&](NodeId node) { return cluster.engine.running(node); }))
        return std::nullopt;
    Labels const labels{{"group", series.identity.group}};
    for (auto const& monitor : figures.monitors())
        if (monitor->has_metric("share.lag"))
            if (auto const lag = monitor->metric("share.lag", labels, cluster))
                return Sample{
                    .done = monitor->metric("share.records.accepted", labels, cluster).value_or(0),
                    .backlog = *lag};
    return std::nullopt;
}

void BacklogFigures::sample(Situation const& cluster, Figures const& figures)
{
    sim::Instant const time = *next_sample_;
    for (Series& series : series_) {
        std::optional<Sample> sample;
        if (series.identity.is_producer)
            sample = sample_producers(series, cluster, time);
        else if (series.is_share_group)
            sample = sample_share_group(series, cluster, figures);
        else if (!series.processed_to.empty())
            sample = sample_consumers(series, cluster);
        if (sample) {
            sample->time = time;
            series.samples.push_back(*sample);
        }
    }
    // Evenly spaced samples could follow the phase of periodic batches. The golden ratio does not.
    constexpr std::int64_t golden_thousandths = 618;
    ++samples_;
    next_sample_ = sim::Instant{} + interval_ * (samples_ + 1) +
                   interval_ / 1000 * (samples_ * golden_thousandths % 1000);
    if (samples_ + 1 >= backlog_samples)
        next_sample_.reset();
}

std::string BacklogFigures::remedy_for(Series const& series, Sample const& last,
                                       Situation const& cluster)
{
    if (series.identity.is_producer)
        return "";
    if (series.identity.group.empty())
        return "use a group";
    auto const members = std::ranges::count_if(
        series.clients, [&](NodeId node) { return cluster.engine.running(node); });
    auto const partitions = std::ssize(series.processed_to);
    if (series.is_share_group)
        return "add members";
    // One consumer drains its partitions in turn, so its backlog can be in any one of them.
    if (members > 1 && partitions > 1 && 2 * last.largest > last.backlog) {
        bool const is_alone = std::ranges::any_of(series.clients, [&](NodeId node) {
            auto const* const reader = cluster.engine.process(node).as<Reader>();
            return reader != nullptr && reader->group() != nullptr &&
                   reader->group()->assigned() == std::vector{last.busiest};
        });
        return fmt::format("most of the backlog is in {}, and {}",
                           cluster.names.partition(last.busiest),
                           is_alone ? "more members do not help a hot partition"
                                    : "assignors balance the number of partitions, not their load "
                                      "(partition.assignment.strategy)");
    }
    return members >= partitions ? "add partitions and members" : "add members";
}

std::vector<GrowingBacklog> BacklogFigures::results(Situation const& cluster,
                                                    std::vector<Deed> const& steps) const
{
    std::vector<GrowingBacklog> results;
    for (Series const& series : series_) {
        if (series.samples.empty())
            continue;
        std::optional<GrowingBacklog> found;
        auto begin = series.samples.begin();
        for (sim::Instant const change : load_changes(series.identity, cluster.scenario, steps)) {
            auto const end = std::ranges::lower_bound(series.samples, change, {}, &Sample::time);
            std::span<Sample const> const period{std::exchange(begin, end), end};
            if (!keeps_growing(period))
                continue;
            auto const second = period.subspan(period.size() / 4, period.size() / 4);
            Sample const& last = period.back();
            // Measured from the top of a burst, the rates would contradict the finding.
            Sample const& first = second.front().backlog < last.backlog
                                      ? second.front()
                                      : *std::ranges::min_element(second, {}, &Sample::backlog);
            found = series.identity;
            found->from = first.time;
            found->to = last.time;
            found->done = last.done - first.done;
            found->arrived = last.arrived() - first.arrived();
            found->records = last.backlog;
            // A lower rate makes a producer give up its overdue records, which is no catching up.
            found->has_ended = std::any_of(end, series.samples.end(), [&](Sample const& later) {
                return later.backlog <= first.backlog && later.done - last.done >= last.backlog;
            });
            found->remedy = remedy_for(series, last, cluster);
        }
        if (found)
            results.push_back(*std::move(found));
    }
    return results;
}

std::optional<bool> BacklogFigures::has_caught_up(GrowingBacklog const& earlier, sim::Instant since,
                                                  std::int64_t records) const
{
    auto const& samples = std::ranges::find_if(series_, [&](Series const& series) {
                              return series.identity.account == earlier.account &&
                                     series.identity.is_producer == earlier.is_producer;
                          })->samples;
    std::span<Sample const> const end{std::ranges::lower_bound(samples, since, {}, &Sample::time),
                                      samples.end()};
    if (end.size() < min_samples_per_quarter)
        return std::nullopt;
    auto const start = std::ranges::lower_bound(samples, earlier.from, {}, &Sample::time);
    std::int64_t const floor = std::ranges::min(end, {}, &Sample::backlog).backlog;
    if (end.back().dropped != start->dropped ||
        !is_within_chance(floor - earlier.records, end.back().arrived() - start->arrived()))
        return false;
    std::int64_t const arrived = (end.back().arrived() - end.front().arrived()) *
                                 (earlier.to - earlier.from).ms() /
                                 (end.back().time - end.front().time).ms();
    if (floor <= records && is_within_chance(earlier.arrived - arrived, earlier.arrived))
        return true;
    return std::nullopt;
}

}  // namespace odradek::kafka
