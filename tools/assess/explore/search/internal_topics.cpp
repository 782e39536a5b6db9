#include "tools/assess/explore/search/internal_topics.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/cluster/outcome/results.h"
#include "model/kafka/coordinator/internal_topic.h"
#include "tools/assess/explore/space/features.h"
#include "tools/cli/output/counted.h"

namespace odradek::cli::explore {

namespace {

// The number of faults that always leave a copy of a committed record. One cut shrinks the ISR to
// its minimum, and a rack counts as one fault.
std::size_t faults_tolerated(Replicas const& replicas, std::int32_t min_isr,
                             kafka::ClusterSpec const& cluster)
{
    std::set<std::string> places;
    for (std::int32_t const broker : replicas) {
        std::string const rack = cluster.rack_of_broker(broker);
        places.insert(rack.empty() ? fmt::format("broker:{}", broker) : rack);
    }
    return std::min(places.size() - 1, static_cast<std::size_t>(min_isr));
}

// The key by which the workload's coordinator is chosen; empty if it does not use the topic.
std::string coordinator_key(kafka::Workload const& workload, std::string const& topic)
{
    if (topic == "__transaction_state")
        return first_transactional_id(workload);
    auto const* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is);
    bool const commits = reader == nullptr ||
                         (reader->group && reader->group->commit != kafka::GroupSpec::Commit::none);
    return topic == "__consumer_offsets" && commits ? kafka::group_of(workload) : "";
}

// The partitions of the searched clients' coordinators, one for each placement.
std::map<std::string, Subject> coordinator_partitions(Exploration const& all,
                                                      std::string const& topic)
{
    std::vector<Replicas> const& partitions = all.placement.internal.at(topic).partitions;
    std::map<std::string, Subject> subjects;
    for (PartitionClass const& group : all.classes)
        for (kafka::Workload const& workload : group.reduced.scenario.workloads) {
            std::string const key = coordinator_key(workload, topic);
            if (key.empty() || group.is_internal())
                continue;
            std::int32_t const index =
                kafka::internal_partition_of(key, static_cast<std::int32_t>(partitions.size()));
            Replicas const& replicas = partitions[static_cast<std::size_t>(index)];
            Subject const& full = group.full;
            subjects.emplace(placement_key(replicas, all.context.space),
                             Subject{full.scenario, topic, index, replicas, full.start, full.topic,
                                     full.replicas});
        }
    return subjects;
}

bool accepts_weakness(kafka::Expect const& expect, std::string const& topic)
{
    return std::ranges::any_of(expect.allow_causes, [&](kafka::Allow const& entry) {
        return internal_topic_of_cause(entry.cause) == topic;
    });
}

// Beyond two faults, only a topic that is weaker than the user's own adds information.
std::size_t needed_tolerance(Exploration const& all)
{
    std::size_t needed = 2;
    for (PartitionClass const& group : all.classes)
        if (!group.is_internal())
            needed = std::max(needed, faults_tolerated(group.full.replicas,
                                                       durability_of(group.reduced).min_isr,
                                                       all.baseline.scenario.cluster));
    return std::min<std::size_t>(needed, all.context.max_faults);
}

}  // namespace

bool is_weak_internal_topic(Subject const& reduced, Exploration const& all)
{
    return faults_tolerated(reduced.replicas, durability_of(reduced).min_isr,
                            reduced.scenario.cluster) < needed_tolerance(all);
}

void add_internal_topics(Exploration& all)
{
    kafka::ClusterSpec const& cluster = all.baseline.scenario.cluster;
    std::size_t const needed = needed_tolerance(all);
    for (auto const& [topic, internal] : all.placement.internal) {
        std::size_t tolerated = SIZE_MAX;
        for (Replicas const& replicas : internal.partitions)
            tolerated = std::min(tolerated, faults_tolerated(replicas, internal.min_isr, cluster));
        if (tolerated >= needed)
            continue;
        std::map<std::string, Subject> const subjects = coordinator_partitions(all, topic);
        for (auto const& [placement, full] : subjects) {
            Subject const reduced = reduce(full);
            all.classes.push_back({class_settings(reduced), {topic}, 1, full, reduced});
        }
        if (accepts_weakness(all.baseline.scenario.expect, topic))
            continue;
        std::size_t const copies = internal.partitions.front().size();
        std::size_t const advised = std::max<std::size_t>(needed + 1, 3);
        if (copies <= needed)
            all.gaps.push_back(fmt::format(
                "{} has only {}; {}", topic, counted(copies, "replica"),
                std::cmp_less(copies, cluster.brokers.count)
                    ? fmt::format("give it {}", std::min(advised, static_cast<std::size_t>(
                                                                      cluster.brokers.count)))
                    : "more replicas need more brokers"));
        // A search rarely notices lost transaction state, so that topic gets a gap even if
        // searched.
        else if (subjects.empty() || topic == "__transaction_state")
            all.gaps.push_back(
                fmt::format("{} may lose data with {}; {}", topic, counted(tolerated + 1, "fault"),
                            std::cmp_less(internal.min_isr, needed)
                                ? fmt::format("raise its min.insync.replicas to {}", needed)
                                : "spread it over more racks"));
    }
}

}  // namespace odradek::cli::explore
