// The tiered storage service of a broker (KIP-405). It follows the roles and configurations of the
// broker's partitions, and polls all tasks. Sources: RemoteLogManager, TopicConfigHandler; KIP-950.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "model/kafka/broker/remote_log_reader.h"
#include "model/kafka/broker/tiered/delayed_requests.h"
#include "model/kafka/broker/tiered/log_removals.h"
#include "model/kafka/broker/tiered/replica_rebuild.h"
#include "model/kafka/broker/tiered/task_scheduler.h"

namespace odradek::kafka::tiered {

class RemoteLogManager final : public RemoteLogReader {
public:
    // With `creates_topic`, the broker creates __remote_log_metadata; otherwise the scenario does.
    RemoteLogManager(NodeId store, BrokerConfig const& config, bool creates_topic)
        : store_(store), metadata_(creates_topic), tasks_(config), readers_(config)
    {
    }
    std::unique_ptr<BrokerService> clone() const override;
    Owner owner() const override { return Owner::tiered; }

    void on_start(ServiceContext const& at) override;
    bool defers_metadata(ServiceContext const& at, MetadataImage const& image,
                         MetadataDelta const& delta) override;
    void on_metadata(ServiceContext const& at, MetadataDelta const& delta) override;
    bool on_request(ServiceContext const& at, RequestId request, Message const& message) override;
    void on_channel(ServiceContext const& at, ChannelEvent const& event) override;
    void on_timer(ServiceContext const& at, Timer which) override;
    bool after_input(ServiceContext const& at) override;
    void on_stop(ServiceContext const& at) override;

    bool reads_throttled(ServiceContext const& at) override { return readers_.throttled(at); }
    std::uint64_t start_read(ServiceContext const& at, RemoteReadRequest const& read) override;
    std::optional<FetchPartitionResponse> take_read(std::uint64_t number) override;
    void cancel_read(ServiceContext const& at, std::uint64_t number) override
    {
        readers_.cancel(at, number);
    }
    StateDownload::Status download_state(ServiceContext const& at, TopicPartition id,
                                         StateDownload& download) override;

    MetadataManager const& metadata() const { return metadata_; }
    CopyStatus copy_status(TopicPartition partition) const;

private:
    TaskContext context(ServiceContext const& at)
    {
        return {{at, next_poll_}, metadata_, calls_, store_};
    }
    void update_partitions(TaskContext const& at);
    void update_partition(TaskContext const& at, TopicPartition id);
    void stop_partition(TaskContext const& at, TopicPartition id);
    void adopt_deleted_topics(TaskContext const& at, MetadataDelta const& delta);
    // Whether the metadata change must wait in `deferred_` for a remote deletion or a rebuild.
    bool blocks(ServiceContext const& at, MetadataImage const& image,
                MetadataDelta const& delta) const;
    bool apply_deferred(ServiceContext const& at);
    void poll(TaskContext const& at);

    NodeId store_;
    CallClient calls_{Channel::remote_store};
    MetadataManager metadata_;
    TaskScheduler tasks_;
    ReaderPool readers_;
    LogRemovals removals_;
    std::vector<DelayedFetch> fetches_;
    std::vector<DelayedListOffsets> lookups_;
    std::vector<ReplicaRebuild> rebuilds_;
    // The tiered partitions, with the epoch in which this broker leads them, or -1.
    std::map<TopicPartition, Epoch> partitions_;
    std::deque<std::pair<MetadataImage, MetadataDelta>> deferred_;
    bool applies_deferred_{false};
    bool needs_poll_{false};
    Instant next_poll_{Instant::never()};
    Instant armed_{Instant::never()};
};

}  // namespace odradek::kafka::tiered
