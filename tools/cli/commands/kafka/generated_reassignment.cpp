#include "tools/cli/commands/kafka/generated_reassignment.h"

#include <algorithm>
#include <cstdint>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/values.h"
#include "model/kafka/controller/placement.h"
#include "sim/random/words.h"
#include "tools/cli/commands/kafka/words.h"
#include "tools/cli/host/user_error.h"

namespace odradek::cli {

namespace {

using kafka::BrokerId;
using kafka::Cluster;

UserError refused_proposal(std::string message)
{
    return {ExitCode::violated, {}, std::move(message), {}};
}

// The duplicate entries, such as "[1, 3]", or an empty string.
template <class Entry>
std::string duplicates_text(std::vector<Entry> list)
{
    std::sort(list.begin(), list.end());
    std::vector<Entry> duplicates;
    for (std::size_t i = 1; i < list.size(); ++i)
        if (list[i] == list[i - 1] && (duplicates.empty() || duplicates.back() != list[i]))
            duplicates.push_back(list[i]);
    return duplicates.empty() ? std::string{} : fmt::format("[{}]", fmt::join(duplicates, ", "));
}

std::vector<std::int32_t> broker_ids_in(std::string const& text)
{
    std::vector<std::int32_t> ids;
    for (std::string_view const word : kafka::split(text, ',')) {
        auto const id = kafka::to_number(word);
        if (!id || *id < 0 || *id > 2'147'483'647)
            throw refused_proposal(fmt::format("For input string: \"{}\"", word));
        ids.push_back(static_cast<std::int32_t>(*id));
    }
    if (std::string const duplicates = duplicates_text(ids); !duplicates.empty())
        throw refused_proposal("Broker list contains duplicate entries: " + duplicates);
    return ids;
}

// The live brokers among `named`.
std::vector<kafka::UsableBroker>
usable_brokers(Cluster const& cluster, std::vector<std::int32_t> const& named, bool is_rack_aware)
{
    std::vector<kafka::UsableBroker> brokers;
    std::size_t without_rack = 0;
    for (std::int32_t const id : named) {
        if (!is_live(cluster, BrokerId{id}))
            continue;
        std::string const rack =
            is_rack_aware ? cluster.scenario().cluster.rack_of_broker(id) : std::string{};
        without_rack += rack.empty() ? 1 : 0;
        brokers.push_back({BrokerId{id}, rack, false});
    }
    if (is_rack_aware && without_rack != 0 && without_rack != brokers.size())
        throw refused_proposal(
            "Not all brokers have rack information. Add --disable-rack-aware in command "
            "line to make replica assignment without rack information.");
    return brokers;
}

ReassignedPartition placed_partition(std::string const& topic, std::int32_t number,
                                     std::vector<BrokerId> replicas)
{
    std::vector<std::string> directories(replicas.size(), "any");
    return {topic, number, std::move(replicas), std::move(directories)};
}

}  // namespace

GeneratedReassignment generate_reassignment(SavedCluster const& saved, std::string const& topics,
                                            std::string const& brokers, bool is_rack_aware)
{
    Cluster const& cluster = *saved.cluster;
    std::vector<std::int32_t> const ids = broker_ids_in(brokers);
    std::vector<std::string> const names = parse_topics(topics);
    if (std::string const duplicates = duplicates_text(names); !duplicates.empty())
        throw refused_proposal("List of topics to reassign contains duplicate entries: " +
                               duplicates);
    std::uint64_t drawn = saved.seed();
    auto const draw = [&drawn](std::uint64_t n) {
        drawn = sim::mix64(drawn + 1);
        return drawn % n;
    };
    GeneratedReassignment result;
    std::vector<kafka::UsableBroker> const usable = usable_brokers(cluster, ids, is_rack_aware);
    for (std::string const& name : names) {
        auto const topic = cluster.image().topic(std::string_view(name));
        if (!topic)
            throw refused_proposal(
                fmt::format("org.apache.kafka.common.errors.UnknownTopicOrPartition"
                            "Exception: Topic {} not found.",
                            name));
        for (std::int32_t i = 0; i < topic->partition_count(); ++i)
            result.current.push_back(placed_partition(name, i, topic->partition(i).replicas));
        kafka::Placement const placed = kafka::place_replicas(
            usable, topic->partition_count(),
            static_cast<std::int32_t>(topic->partition(0).replicas.size()), draw);
        if (!placed.problem.empty())
            throw refused_proposal(placed.problem);
        for (std::size_t i = 0; i < placed.replicas.size(); ++i)
            result.proposed.push_back(
                placed_partition(name, static_cast<std::int32_t>(i), placed.replicas[i]));
    }
    return result;
}

}  // namespace odradek::cli
