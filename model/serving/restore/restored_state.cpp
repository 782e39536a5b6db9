#include "model/serving/restore/restored_state.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/process/names.h"
#include "model/base/protocol/internal_topics.h"
#include "model/base/protocol/list_of_brokers.h"
#include "model/cluster/process.h"
#include "model/cluster/roster.h"
#include "model/serving/restore/batch_decoder.h"

namespace odradek::kafka::restore {

namespace {

// Recovery rebuilds the indexes, the leader epochs and the producer state from these files. Returns
// false if the disk is too small.
bool write_log_directory(Engine& engine, sim::Disk& disk, LogDirectory const& directory,
                         std::vector<RestoredLog const*> const& logs)
{
    bool fits = true;
    auto const open = [&](std::string const& path) { return disk.open(directory.path_of(path)); };
    auto const append = [&](sim::FileId file, sim::Ref<sim::Blob> blob) {
        fits &= disk.append(engine.now(), engine.chance(), file, std::move(blob)).error ==
                sim::DiskError::none;
    };
    std::vector<OffsetCheckpoint::Entry> starts;
    std::vector<OffsetCheckpoint::Entry> ends;
    for (RestoredLog const* const log : logs) {
        auto const name = sim::share<PartitionName>(log->name);
        starts.push_back({log->id, log->start, name});
        ends.push_back({log->id, log->end, name});
        append(open(log->name + "/partition.metadata"), sim::share<PartitionMetadataFile>(log->id));
        auto batch = log->batches.begin();
        for (std::size_t i = 0; i < log->segments.size(); ++i) {
            sim::FileId const file = open(LogSegment::path(*name, log->segments[i], ".log"));
            Offset const end = i + 1 < log->segments.size() ? log->segments[i + 1] : log->end;
            for (; batch != log->batches.end() && (*batch)->base_offset < end; ++batch)
                append(file, *batch);
        }
    }
    append(open("log-start-offset-checkpoint"), sim::share<OffsetCheckpoint>(std::move(starts)));
    append(open("replication-offset-checkpoint"), sim::share<OffsetCheckpoint>(std::move(ends)));
    return fits;
}

bool write_broker_disk(Engine& engine, NodeId node, std::vector<RestoredLog> const& logs)
{
    Broker const& broker = *engine.process(node).as<Broker>();
    LogDirs const directories(broker.id(), broker.config().broker->log_dirs, {});
    std::vector<std::vector<RestoredLog const*>> placed(directories.all().size());
    std::size_t count = 0;
    for (RestoredLog const& log : logs)
        if (contains(log.replicas, broker.id()))
            placed[count++ % placed.size()].push_back(&log);
    sim::Disk& disk = engine.disk(engine.host_of(node));
    for (std::uint32_t i = 0; i < placed.size(); ++i)
        if (!write_log_directory(engine, disk, directories[i], placed[i]))
            return false;
    disk.unmount(engine.now());
    return true;
}

// A segment begins where the previous one ends: recovery may take a gap for the end of the log.
std::vector<Offset> restored_segments(SavedLog const& log)
{
    constexpr std::uint64_t max_segment_bytes = INT32_MAX;
    Offset end = log.batches.empty() ? log.start : std::min(log.start, log.batches.begin()->first);
    std::vector<Offset> segments{end};
    std::uint64_t bytes = 0;
    for (auto const& [base, batch] : log.batches) {
        if (bytes != 0 && (batch.starts_segment || bytes + batch.size_bytes > max_segment_bytes)) {
            segments.push_back(end);
            bytes = 0;
        }
        bytes += batch.size_bytes;
        end = batch.end;
    }
    if (end != log.end)
        segments.push_back(log.end);
    return segments;
}

}  // namespace

RestoredState::RestoredState(std::shared_ptr<StateSource const> source, Scenario const& scenario)
    : source_(std::move(source))
{
    if (scenario.run.kafka < metadata().version)
        source_->reject(fmt::format("was written by a cluster of Kafka {}, and cannot be "
                                    "downgraded to {}",
                                    to_string(metadata().version), to_string(scenario.run.kafka)),
                        "raise run.kafka, or choose another --data directory");
    std::int32_t const first = scenario.cluster.brokers.first_id;
    std::int32_t const last = first + scenario.cluster.brokers.count - 1;
    for (auto const& [id, topic] : metadata().topics)
        for (std::size_t i = 0; i < topic.partitions.size(); ++i)
            for (BrokerId const replica : topic.partitions[i].replicas)
                if (replica.value < first || replica.value > last)
                    source_->reject(fmt::format("{}-{} has a replica on broker {}, but the "
                                                "scenario has the brokers {} to {}",
                                                topic.name, i, replica.value, first, last),
                                    "add that broker, or choose another --data directory");
}

std::string RestoredState::summary() const
{
    std::int64_t topics = 0;
    std::int64_t records = 0;
    for (auto const& [id, topic] : metadata().topics) {
        if (is_internal_topic_name(topic.name))
            continue;
        ++topics;
        for (std::int32_t i = 0; i < std::ssize(topic.partitions); ++i)
            for (auto const& [base, batch] : source_->state().log({id, i}).batches)
                records += batch.records;
    }
    return fmt::format("{} topic{} and {} record{}", topics, topics == 1 ? "" : "s", records,
                       records == 1 ? "" : "s");
}

std::vector<MetadataRecord> RestoredState::metadata_records() const
{
    std::vector<MetadataRecord> records;
    TopicId next{1};
    // The IDs of deleted topics must not be reused. This record advances the image's counter.
    auto const skip_to = [&](TopicId id) {
        if (std::exchange(next, id.next()) != id)
            records.emplace_back(ZkMigrationStateRecord{ZkMigrationState::none, id});
    };
    for (auto const& [id, topic] : metadata().topics) {
        skip_to(id);
        records.emplace_back(TopicRecord{topic.name, id});
        // The preferred replica is elected, in the next epoch, when its broker is unfenced.
        std::int32_t index = 0;
        for (SavedPartition const& saved : topic.partitions)
            records.emplace_back(PartitionRecord{.partition = {id, index++},
                                                 .replicas = saved.replicas,
                                                 .isr = {saved.replicas.front()},
                                                 .leader_epoch = saved.leader_epoch});
    }
    skip_to(metadata().next_topic);
    for (auto const& [resource, config] : metadata().configs)
        for (auto const& [key, value] : config)
            records.emplace_back(ConfigRecord{resource, key, value});
    if (ProducerId const producer = metadata().next_producer; producer.value > 0)
        records.emplace_back(ProducerIdsRecord{no_broker, no_broker_epoch, producer});
    return records;
}

std::vector<RestoredLog> RestoredState::decode_logs(sim::Instant start_date,
                                                    std::uint32_t client) const
{
    BatchDecoder const decoder(metadata(), start_date);
    std::vector<RestoredLog> logs;
    std::uint64_t number = 0;
    auto const decode = [&](SavedTopic const& topic, SavedLog const& saved, RestoredLog& log) {
        for (auto const& [base, stored] : saved.batches) {
            BatchRef batch = decoder.decode(topic.name, source_->read(stored));
            if (!batch)
                source_->reject(
                    fmt::format("the batch at offset {} of {} is invalid", base.value, log.name),
                    "restore the file from a copy");
            if (batch->from_producer()) {
                sim::own(batch).client = client;
                sim::own(batch).first_number = number;
                number += static_cast<std::uint64_t>(batch->last_offset_delta()) + 1;
            }
            log.batches.push_back(std::move(batch));
        }
    };
    for (auto const& [topic_id, topic] : metadata().topics)
        for (std::size_t i = 0; i < topic.partitions.size(); ++i) {
            TopicPartition const id{topic_id, static_cast<std::int32_t>(i)};
            SavedLog const& saved = source_->state().log(id);
            if (saved.end == Offset{0})
                continue;
            logs.push_back({id, fmt::format("{}-{}", topic.name, i), topic.partitions[i].replicas,
                            saved.start, saved.end});
            logs.back().segments = restored_segments(saved);
            decode(topic, saved, logs.back());
        }
    return logs;
}

void RestoredState::install(ExternalGateway::World const& world, sim::Instant start_date,
                            Observe const& observe) const
{
    std::uint32_t endpoint = 0;
    while (endpoint < world.roster.plans().size() && !world.names.is_external(endpoint))
        ++endpoint;
    ENSURE(world.names.is_external(endpoint), "a served cluster must have an external client");
    std::uint32_t const client = world.names.add_external_client("restored", endpoint);
    for (auto const& [id, topic] : metadata().topics)
        world.names.add_topic(id, topic.name);
    std::vector<RestoredLog> const logs = decode_logs(start_date, client);
    for (NodeId const node : world.roster.brokers())
        if (!write_broker_disk(world.engine, node, logs))
            source_->reject("the records do not fit on the simulated disk of " +
                                world.engine.name_of_node(node),
                            "raise the disk's capacity in the scenario");
    report_restored_logs(logs, client, observe);
}

}  // namespace odradek::kafka::restore
