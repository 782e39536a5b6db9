#include "model/cluster/making/stored_topics.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "model/base/protocol/murmur2.h"
#include "model/base/record/stored_records.h"
#include "model/cluster/outcome/amount_text.h"
#include "model/cluster/process.h"
#include "model/kafka/controller/placement.h"
#include "model/kafka/log/stored_log.h"
#include "model/scenario/sections/stored_data.h"
#include "sim/random/words.h"
#include "sim/wide.h"

namespace odradek::kafka {

namespace {

std::uint32_t first_stored_client_of(Topic const& topic, Scenario const& scenario)
{
    std::uint32_t client = first_stored_client;
    for (auto other = scenario.topics.begin(); other->name != topic.name; ++other)
        client += other->stored ? static_cast<std::uint32_t>(other->partitions) : 0;
    return client;
}

// One batch for each segment. The newest record is from the start of the run.
std::vector<BatchRef> stored_segments(StoredSpec const& stored, StoredLayout layout,
                                      std::uint32_t client, sim::Instant start_date)
{
    auto const time_of = [&](std::int64_t offset) {
        return start_date.ms() -
               static_cast<std::int64_t>(sim::Wide{stored.age->ms()} *
                                         (layout.records - 1 - offset) / layout.records);
    };
    std::vector<BatchRef> segments;
    for (std::int64_t from = 0; from < layout.records; from += layout.segment_records) {
        std::int64_t const to = std::min(from + layout.segment_records, layout.records);
        segments.push_back(stored_batch({client, Offset{from}, Offset{to},
                                         static_cast<std::uint32_t>(*stored.record_bytes),
                                         time_of(from), time_of(to - 1)}));
    }
    return segments;
}

LogDirs log_directories_of(Engine const& engine, NodeId node)
{
    Broker const& broker = *engine.process(node).as<Broker>();
    return {broker.id(), broker.config().broker->log_dirs, {}};
}

}  // namespace

Topic with_stored_placement(Topic topic, Scenario const& scenario)
{
    if (!topic.stored || !topic.assignment.empty())
        return topic;
    ClusterSpec::Brokers const& all = scenario.cluster.brokers;
    std::vector<UsableBroker> brokers;
    for (std::int32_t id = all.first_id; id < all.first_id + all.count; ++id)
        if (!all.is_spare(id))
            brokers.push_back({BrokerId{id}, scenario.cluster.rack_of_broker(id)});
    auto state = static_cast<std::uint64_t>(murmur2(topic.name));
    Placement const placement =
        place_replicas(brokers, topic.partitions, topic.replication_factor,
                       [&](std::uint64_t n) { return sim::mix64(++state) % n; });
    for (std::int32_t partition = 0; auto const& replicas : placement.replicas) {
        for (BrokerId const broker : replicas)
            topic.assignment[partition].push_back(broker.value);
        ++partition;
    }
    return topic;
}

void write_stored_topics(Engine& engine, Scenario const& scenario, Roster const& roster,
                         sim::Storage const* storage)
{
    if (!has_stored_data(scenario))
        return;
    if (storage != nullptr || scenario.external)
        throw sim::StorageError({},
                                storage != nullptr
                                    ? "stored data is not simulated with a storage backend that "
                                      "writes files"
                                    : "stored data is not simulated with real clients",
                                "remove \"stored\" from the topics");
    std::map<NodeId, std::uint32_t> replicas;  // A broker fills its directories in turn.
    for (Topic const& declared : scenario.topics) {
        if (!declared.stored)
            continue;
        Topic const topic = with_stored_placement(declared, scenario);
        std::vector<StoredLayout> const layouts = stored_layouts(scenario, topic);
        std::uint32_t const first_client = first_stored_client_of(topic, scenario);
        for (auto const& [partition, brokers] : topic.assignment) {
            auto const index = static_cast<std::uint32_t>(partition);
            std::string const name = fmt::format("{}-{}", topic.name, partition);
            std::vector<BatchRef> const segments = stored_segments(
                *topic.stored, layouts.at(index), first_client + index, scenario.start_date());
            for (std::int32_t const broker :
                 segments.empty() ? std::vector<std::int32_t>{} : brokers) {
                NodeId const node = roster.broker_node(BrokerId{broker}).value();
                LogDirs const all = log_directories_of(engine, node);
                LogDirectory const& directory = all.all()[replicas[node]++ % all.all().size()];
                sim::Disk& disk = engine.disk(engine.host_of(node));
                if (!write_stored_log(disk, engine.chance(), directory, name, segments))
                    throw sim::StorageError(
                        topic.source.file,
                        fmt::format("the stored data of {} does not fit on the disk of broker-{}, "
                                    "whose capacity is {}",
                                    name, broker,
                                    byte_text(static_cast<std::int64_t>(
                                        disk.device_state(directory.path_of(name)).capacity))),
                        "store less, or raise the capacity in \"storage\"");
            }
        }
    }
    for (auto const& [node, count] : replicas)
        engine.disk(engine.host_of(node)).unmount({});
}

std::string announce_stored_topic(TopicCreated const& created, Situation const& cluster,
                                  check::Judges& checkers)
{
    Scenario const& scenario = cluster.scenario;
    auto const declared = std::ranges::find(scenario.topics, created.name, &Topic::name);
    if (declared == scenario.topics.end() || !declared->stored)
        return {};
    Topic const topic = with_stored_placement(*declared, scenario);
    std::vector<StoredLayout> const layouts = stored_layouts(scenario, topic);
    std::uint32_t const first_client = first_stored_client_of(topic, scenario);
    for (auto const& [partition, brokers] : topic.assignment) {
        auto const index = static_cast<std::uint32_t>(partition);
        if (layouts.at(index).records == 0)
            continue;
        // A new partition has all its replicas in the ISR, even one that has lost its records.
        for (std::int32_t const broker : brokers)
            if (NodeId const node = cluster.roster.broker_node(BrokerId{broker}).value();
                !has_stored_log(cluster.engine.disk(cluster.engine.host_of(node)),
                                log_directories_of(cluster.engine, node),
                                fmt::format("{}-{}", topic.name, partition)))
                return fmt::format("broker-{} lost its stored data before topic {} was created at "
                                   "{}; begin the faults later",
                                   broker, topic.name, to_string(cluster.now()));
        checkers.add_stored_records({created.topic, partition}, first_client + index,
                                    Offset{layouts[index].records});
    }
    return {};
}

}  // namespace odradek::kafka
