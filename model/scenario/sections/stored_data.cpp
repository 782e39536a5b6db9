#include "model/scenario/sections/stored_data.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/client_config.h"
#include "model/base/config/server_config.h"
#include "model/base/protocol/internal_topics.h"
#include "model/scenario/decoder.h"
#include "model/scenario/extensions.h"
#include "model/scenario/named_subject.h"
#include "sim/wide.h"

namespace odradek::kafka {

namespace {

constexpr sim::Duration default_stored_age{86'400'000'000'000};
constexpr std::int64_t default_stored_record_bytes = 1000;
constexpr std::int64_t max_stored_segments = 300'000;  // Of all replicas; about 1 GB of memory.

sim::Ref<TopicConfig> initial_topic_config(Scenario const& scenario, Topic const& topic,
                                           std::int32_t broker)
{
    return resolve_topic_config(
        scenario.run.kafka, topic.config,
        resolve_broker_config(scenario.run.kafka, scenario.cluster.config_of_broker(broker)));
}

// The traffic that the scenario's producers declare for one topic.
struct DeclaredTraffic {
    sim::Wide records_per_day{0};
    sim::Wide bytes_per_day{0};
    bool is_exact{true};  // False if a writer's rate or its size in the log is not declared.
};

DeclaredTraffic declared_traffic(Scenario const& scenario, Topic const& topic)
{
    constexpr std::int64_t record_overhead = 10;  // Lengths, deltas and attributes.
    DeclaredTraffic traffic;
    for (Workload const& workload : scenario.workloads) {
        if (std::ranges::count(declared_outputs(workload), topic.name) == 0)
            continue;
        auto const* const producer = std::get_if<ProducerWorkload>(&workload.is);
        if (producer == nullptr || !producer->rate || producer->rate->per.ns <= 0 ||
            producer->record_template) {
            traffic.is_exact = false;
            continue;
        }
        SizeSpec const& size = producer->value.size;
        std::int64_t const value = size.kind == SizeSpec::Kind::constant ? size.value
                                   : size.kind == SizeSpec::Kind::lognormal
                                       ? size.median
                                       : (size.min.value_or(0) + size.max.value_or(0)) / 2;
        KeySpec const& key = producer->key;
        std::int64_t const key_bytes =
            key.gen == KeySpec::Gen::none ? 0
            : key.int32                   ? 4
                        : std::ssize(key.prefix + std::to_string(key.cardinality - 1));
        sim::Wide const records = sim::Wide{producer->rate->events} * workload.count *
                                  default_stored_age.ns / producer->rate->per.ns /
                                  std::ssize(producer->topics);
        traffic.records_per_day += records;
        traffic.bytes_per_day += records * (value + key_bytes + record_overhead);
        traffic.is_exact =
            traffic.is_exact && size.kind != SizeSpec::Kind::lognormal &&
            resolve_producer_config(scenario.run.kafka, producer->config).compression ==
                Codec::none;
    }
    return traffic;
}

Node const& stored_node(Decoder const& decoder, Topic const& topic)
{
    Node const* const node = value_at(decoder.root(), topic.source.pointer + "/stored");
    return node != nullptr ? *node : decoder.root();
}

template <class Visit>
void for_each_action(Scenario const& scenario, Visit const& visit)
{
    for (Step const& step : scenario.timeline)
        visit(step.action);
    if (scenario.chaos)
        for (Fault const& fault : scenario.chaos->faults)
            visit(fault.action);
}

class StoredDataResolver {
public:
    StoredDataResolver(Decoder& decoder, Topic& topic)
        : decoder_(decoder),
          scenario_(decoder.scenario()),
          topic_(topic),
          config_(initial_topic_config(scenario_, topic, scenario_.cluster.brokers.first_id))
    {
    }

    // Returns the number of segments on all replicas.
    std::int64_t resolve()
    {
        refuse_features();
        for_each_action(scenario_, [&](Action const& action) { refuse_action(action); });
        if (!derive_fields())
            return 0;
        std::int64_t segments = 0;
        for (StoredLayout const& layout : stored_layouts(scenario_, topic_))
            segments += std::min(layout.segments(), max_stored_segments + 1);
        return segments * topic_.replication_factor;
    }

private:
    Node const& place() const { return stored_node(decoder_, topic_); }

    void refuse(std::string_view feature, std::string_view remedy)
    {
        if (!std::exchange(is_refused_, true))
            decoder_.not_simulated(place(),
                                   fmt::format("stored data is not simulated with {}", feature),
                                   fmt::format("remove \"stored\", or {}", remedy));
    }

    bool has_bit_rot() const
    {
        Storage const& storage = scenario_.storage;
        auto const rots = [](DiskSettings const& disk) {
            return disk.bit_rot && disk.bit_rot->ppb != 0;
        };
        return rots(storage.by_default) ||
               std::ranges::any_of(storage.brokers,
                                   [&](auto const& disk) { return rots(disk.second); }) ||
               std::ranges::any_of(storage.directories, rots, &DirectoryDisk::is);
    }

    void refuse_features()
    {
        bool compacts = config_->cleanup_policy.compacts;
        for (auto const& [id, overrides] : scenario_.cluster.broker_config)
            compacts |= initial_topic_config(scenario_, topic_, id)->cleanup_policy.compacts;
        if (is_system_topic(topic_.name))
            refuse("an internal topic", "rename the topic");
        if (compacts)
            refuse("compaction", "set cleanup.policy to delete");
        if (uses_tiered_storage(scenario_))
            refuse("tiered storage", "turn off remote.log.storage.system.enable");
        if (uses_share_groups(scenario_))
            refuse("share groups", "use a consumer group");
        if (scenario_.has_external_workload())
            refuse("real clients, as in `serve` and `test`", "use simulated workloads with `run`");
        if (scenario_.storage.backend != "memory")
            refuse("a storage backend that writes files", "use the memory backend");
        if (has_bit_rot())
            refuse("bitRot", "remove bitRot");
        for (Workload const& workload : scenario_.workloads)
            if (std::holds_alternative<TransformWorkload>(workload.is) &&
                std::ranges::count(declared_inputs(workload), topic_.name) != 0)
                refuse("a transform that reads it", "use a consumer group");
    }

    void refuse_action(Action const& action)
    {
        if (action.verb == Verb::disk_corrupt)
            refuse("disk-corrupt", "remove that fault");
        if (auto const* const deletion = std::get_if<DeleteTopicDetails>(&action.with);
            deletion != nullptr && deletion->topic == topic_.name)
            refuse("delete-topic", "use delete-records");
        auto const* const change = std::get_if<ConfigDetails>(&action.with);
        if (change == nullptr || (!change->topic.empty() && change->topic != topic_.name))
            return;
        std::string const key = change->topic.empty() ? "log.cleanup.policy" : "cleanup.policy";
        if (change->set.contains(key) || change->append.contains(key) ||
            std::ranges::count(change->remove, key) != 0)
            refuse("a change of " + key, "remove that step");
    }

    bool derive_fields()
    {
        StoredSpec& stored = *topic_.stored;
        DeclaredTraffic const traffic = declared_traffic(scenario_, topic_);
        if (!stored.sizes.empty() && std::ssize(stored.sizes) != topic_.partitions) {
            decoder_.error(place(),
                           fmt::format("\"sizes\" has {} entries, but the partition count is {}",
                                       stored.sizes.size(), topic_.partitions),
                           "list one size for each partition, or use \"size\"");
            return false;
        }
        if (!stored.record_bytes)
            stored.record_bytes =
                traffic.records_per_day == 0
                    ? default_stored_record_bytes
                    : static_cast<std::int64_t>(traffic.bytes_per_day / traffic.records_per_day);
        if (!stored.size && stored.sizes.empty()) {
            if (!traffic.is_exact || traffic.bytes_per_day == 0 || config_->compression_type) {
                decoder_.error(
                    place(), "the size does not follow from the age",
                    "add \"size\"; an age alone needs producers with a rate, constant or uniform "
                    "value sizes, and no compression");
                return false;
            }
            stored.size = static_cast<std::int64_t>(
                std::min<sim::Wide>(traffic.bytes_per_day / topic_.partitions * stored.age->ms() /
                                        default_stored_age.ms(),
                                    StoredSpec::max_bytes));
        }
        if (!stored.age)
            stored.age = age_of_size(traffic);
        return true;
    }

    // The time that the producers need to write the data, as far as retention keeps it.
    sim::Duration age_of_size(DeclaredTraffic const& traffic) const
    {
        sim::Wide bytes = 0;
        for (std::int32_t partition = 0; partition < topic_.partitions; ++partition)
            bytes += topic_.stored->size_of(partition);
        sim::Wide const ms = traffic.bytes_per_day == 0
                                 ? default_stored_age.ms()
                                 : bytes * default_stored_age.ms() / traffic.bytes_per_day;
        std::int64_t const longest_ms = std::min(config_->retention, StoredSpec::max_age).ms();
        return sim::Duration{1'000'000} *
               std::max<std::int64_t>(
                   static_cast<std::int64_t>(std::min<sim::Wide>(ms, longest_ms)), 1);
    }

    Decoder& decoder_;
    Scenario const& scenario_;
    Topic& topic_;
    sim::Ref<TopicConfig> config_;
    bool is_refused_{false};
};

}  // namespace

std::vector<StoredLayout> stored_layouts(Scenario const& scenario, Topic const& topic)
{
    StoredSpec const& stored = topic.stored.value();
    sim::Ref<TopicConfig> const config =
        initial_topic_config(scenario, topic, scenario.cluster.brokers.first_id);
    std::int64_t const record_bytes = stored.record_bytes.value();
    std::vector<StoredLayout> layouts;
    for (std::int32_t partition = 0; partition < topic.partitions; ++partition) {
        std::int64_t const records = (stored.size_of(partition) + record_bytes - 1) / record_bytes;
        sim::Wide const by_time = sim::Wide{records} * config->segment.ns / stored.age.value().ns;
        auto const by_size =
            std::min<std::int64_t>(config->segment_bytes, INT32_MAX) / record_bytes;
        layouts.push_back(
            {records, std::max<std::int64_t>(
                          static_cast<std::int64_t>(std::min<sim::Wide>(by_time, by_size)), 1)});
    }
    return layouts;
}

bool has_stored_data(Scenario const& scenario)
{
    return std::ranges::any_of(scenario.topics,
                               [](Topic const& topic) { return topic.stored.has_value(); });
}

void resolve_stored_data(Decoder& decoder)
{
    auto const refuse_creation = [&](Action const& action) {
        if (auto const* const creation = std::get_if<CreateTopicDetails>(&action.with);
            creation != nullptr && creation->topic.stored)
            decoder.error(stored_node(decoder, creation->topic),
                          "a topic that a step creates cannot have stored data",
                          "define the topic in \"topics\"");
    };
    for_each_action(decoder.scenario(), refuse_creation);
    std::int64_t segments = 0;
    for (Topic& topic : decoder.scenario().topics) {
        if (!topic.stored)
            continue;
        segments += StoredDataResolver(decoder, topic).resolve();
        if (segments > max_stored_segments)
            return decoder.error(
                stored_node(decoder, topic),
                fmt::format("the stored data needs more than {} segments on all replicas",
                            max_stored_segments),
                "store less, or raise segment.bytes and segment.ms");
    }
}

}  // namespace odradek::kafka
