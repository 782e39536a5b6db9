#include "model/analysis/shrink/situation.h"

#include <algorithm>
#include <memory>
#include <ranges>

#include "model/analysis/explain/likelihood.h"
#include "model/cluster/cluster.h"
#include "model/scenario/conditions/event_table.h"

namespace odradek::kafka::shrink {

namespace {

std::vector<Sometimes> reactions(std::optional<Spot> const& spot)
{
    std::vector<Sometimes> all;
    for (EventRow const& row : event_rows()) {
        if (!row.has(EventRow::of_reaction))
            continue;
        EventCondition event{.event = std::string{row.name}};
        EventField const* const topic = row.field("topic");
        if (spot && topic != nullptr && topic->domain == Domain::topic)
            event.where["topic"] = spot->topic;
        all.push_back({.name = std::string{row.doc.substr(0, row.doc.find_first_of(",;"))},
                       .when = {std::move(event)}});
    }
    return all;
}

// Without a time, it counts until the end of the run.
std::vector<std::int64_t> count_events(Scenario const& scenario, std::uint64_t seed,
                                       std::optional<sim::Instant> until,
                                       std::vector<Sometimes> const& entries)
{
    Cluster cluster(std::make_shared<Scenario const>(scenario), seed);
    cluster.skip_backlog_trials();
    std::vector<std::size_t> watches;
    watches.reserve(entries.size());
    for (Sometimes const& entry : entries)
        watches.push_back(cluster.watch(entry.when));
    if (until)
        cluster.run_until(*until);
    else
        cluster.run();
    std::vector<std::int64_t> counts;
    counts.reserve(watches.size());
    for (std::size_t const watch : watches)
        counts.push_back(static_cast<std::int64_t>(cluster.seen(watch)));
    return counts;
}

}  // namespace

std::vector<Sometimes> situation_of(Scenario const& scenario, std::optional<Spot> const& spot,
                                    std::vector<FailedSeed> const& failures)
{
    std::vector<Sometimes> entries = reactions(spot);
    std::vector<std::int64_t> fewest(entries.size(), INT64_MAX);
    Scenario const without_steps = explain::with_only(scenario, {});
    for (FailedSeed const& failure : failures)
        for (auto const [entry, least, failed, undisturbed] : std::views::zip(
                 entries, fewest, count_events(scenario, failure.seed, failure.decided, entries),
                 count_events(without_steps, failure.seed, {}, entries))) {
            least = std::min(least, failed);
            entry.min = std::max(entry.min, undisturbed + 1);
        }
    std::vector<Sometimes> reached;
    for (auto const [entry, least] : std::views::zip(entries, fewest))
        if (least >= entry.min)
            reached.push_back(entry);
    return reached;
}

}  // namespace odradek::kafka::shrink
