// The broker's data plane: hosts replicas, answers Produce, Fetch and ListOffsets, replicates from
// other leaders, keeps the in-sync replicas up to date with the controller. A role; the broker
// composes it. Source: kafka.server.ReplicaManager.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/config/server_config.h"
#include "model/base/messages/assign_replicas_to_dirs.h"
#include "model/base/messages/delete_records.h"
#include "model/base/messages/describe_log_dirs.h"
#include "model/base/messages/fetch.h"
#include "model/base/messages/list_offsets.h"
#include "model/base/messages/offsets_for_leader_epoch.h"
#include "model/base/messages/produce.h"
#include "model/base/messages/transactions/add_partitions_to_txn.h"
#include "model/base/messages/transactions/write_txn_markers.h"
#include "model/base/network/network_client.h"
#include "model/base/process/out.h"
#include "model/base/switches/switches.h"
#include "model/kafka/replica/alter_partition_manager.h"
#include "model/kafka/replica/broker_directory.h"
#include "model/kafka/replica/delete_records_purgatory.h"
#include "model/kafka/replica/fetch/fetch_manager.h"
#include "model/kafka/replica/fetch/replica_fetcher.h"
#include "model/kafka/replica/log_cleaner.h"
#include "model/kafka/replica/log_manager.h"
#include "model/kafka/replica/partition_state.h"
#include "model/kafka/replica/partition_table.h"
#include "model/kafka/replica/produce_purgatory.h"
#include "model/kafka/replica/replication_quota.h"
#include "model/kafka/replica/transaction_verification.h"

namespace odradek::kafka {

// What a topic is configured as, while handlers run.
class TopicConfigs {
public:
    virtual ~TopicConfigs() = default;
    // The broker's defaults when there is no such topic. `log`: "orders-0".
    virtual sim::Ref<TopicConfig> config_of(TopicId topic, std::string_view log) const = 0;
};

class ReplicaManager {
public:
    ReplicaManager(BrokerId self, sim::Ref<BrokerConfig> config, ProtocolSwitches switches);

    // -- Life ---------------------------------------------------------------------------------
    // Takes the log directories that can be read.
    void open_directories(Env const& env, Out& out, std::string const& cluster = {},
                          std::optional<DirectoryId> metadata_id = {})
    {
        logs_.open_directories(env, out, cluster, metadata_id);
    }
    // Looks which logs are in them, and reads from the device what has to be recovered. Kafka does
    // so when it has caught up with the metadata log.
    void begin_load(Env const& env, Out& out) { logs_.begin_load(env, *config_, out); }
    // All that is read: load() may be called, once.
    bool may_load() const { return logs_.may_load(); }
    bool loaded() const { return logs_.loaded(); }
    std::optional<Instant> loaded_at() const { return logs_.loaded_at(); }
    // They are being read or opened now.
    bool loading(Env const& env) const { return logs_.loading(env); }
    // Opens the logs.
    void load(Env const& env, TopicConfigs const& topics, Out& out);
    LogDirs const& directories() const { return logs_.dirs(); }
    // This life of the broker is registered (KIP-903: fetches and ISR proposals say so).
    void set_broker_epoch(BrokerEpoch epoch) { broker_epoch_ = epoch; }
    // A leader behind a closed port serves no client or follower, so BecameLeader is reported only
    // for the partitions that it still leads when the port opens.
    bool is_listening() const { return is_listening_; }
    void close_port() { is_listening_ = false; }
    void open_port(Env const& env, Out& out);
    // Controlled shutdown has begun.
    void set_shutting_down() { shutting_down_ = true; }
    bool is_shutting_down() const { return shutting_down_; }
    // With ZooKeeper a broker that shuts down fetches from no leader that is new to it.
    void follow_nobody_anew() { follows_anew_ = false; }
    // Who leads the metadata quorum as far as is known: AlterPartition goes there.
    void set_controller(Env const& env, std::optional<NodeId> controller, Out& out);
    // Writes the high watermarks and flushes every log; when that is done, and everything is
    // closed(), write_clean_shutdown() says so in every directory where it is true.
    void on_shutdown(Env const& env, Out& out);
    bool closed() const { return logs_.closed(); }
    void write_clean_shutdown(Env const& env, Out& out)
    {
        logs_.write_clean_shutdown(context(env, out), partitions_);
    }
    // Of log directories. What failed is offline from here on (KIP-112); the broker is to look.
    void on_disk_error(Env const& env, std::uint32_t directory, sim::FileId file,
                       sim::DiskError error, Out& out);
    std::vector<std::uint32_t> take_failed_directories() { return logs_.take_failed(); }
    bool any_failed_directories() const { return logs_.any_failed(); }

    // -- Metadata: one call a delta, after the image has applied it. Call on_brokers_changed first.
    void on_brokers_changed(Env const& env, BrokerDirectory const& brokers, Out& out);
    // The same, told by what is new: brokers added or changed, and removed.
    void on_brokers_changed(Env const& env, std::vector<BrokerEntry> const& changed,
                            std::vector<BrokerId> const& removed, Out& out);
    // Partitions that changed; those without this broker among their replicas count as not hosted.
    void apply(Env const& env, std::vector<PartitionState> const& changed,
               std::vector<TopicPartition> const& removed, Out& out);
    // What only the controller of a cluster with ZooKeeper says: these are not fetched any more,
    // and stay; that one is here, though nobody is known to lead it.
    void stop_fetching(Env const& env, std::vector<TopicPartition> const& stopped, Out& out);
    void make_replica(Env const& env, PartitionState const& state, Out& out);
    void on_topic_config(Env const& env, TopicId topic, sim::Ref<TopicConfig> const& config,
                         Out& out);
    // Its {leader,follower}.replication.throttled.replicas, as far as they are of this broker.
    void set_throttled(TopicId topic, ThrottledPartitions leading, ThrottledPartitions following);
    // Its replicas were removed before; forgets those in directories that are offline.
    void on_topic_deleted(TopicId topic);
    // Dynamic configuration of the broker.
    void set_config(sim::Ref<BrokerConfig> config);
    // Hosted topics with a compression.type other than "producer".
    std::map<TopicId, Codec> const& topic_codecs() const { return topic_codecs_; }
    // Replicas that are in another log directory than the metadata says, since last asked.
    std::vector<AssignedReplica> take_assignments() { return logs_.take_assignments(); }
    // After the first image: deletes replicas on the disk that the image does not place here.
    void delete_strays(Env const& env, Out& out);

    // -- Requests -----------------------------------------------------------------------------
    void on_produce(Env const& env, RequestId request, ProduceRequest const& message,
                    Leaders const& leaders, Out& out);
    // Whether an append to this partition would reach a stalled disk.
    bool would_block(Env const& env, TopicPartition id, std::int16_t acks) const;
    void on_fetch(Env const& env, RequestId request, FetchRequest const& message,
                  Leaders const& leaders, Out& out);
    void on_list_offsets(Env const& env, RequestId request, ListOffsetsRequest const& message,
                         Leaders const& leaders, Out& out);
    // DeleteRecords for a coordinator's own log. It does not wait for the followers.
    void prune_internal_log(Env const& env, DeleteRecordsPartition const& prefix, Out& out);
    void on_delete_records(Env const& env, RequestId request, DeleteRecordsRequest const& message,
                           Leaders const& leaders, Out& out);
    // Its directories in the order of log.dirs, with the replicas that are in each.
    DescribeLogDirsResponse describe_log_dirs() const;
    void on_offsets_for_leader_epoch(Env const& env, RequestId request,
                                     OffsetsForLeaderEpochRequest const& message,
                                     Leaders const& leaders, Out& out);

    // -- Transactions (replica_manager_transactions.cpp) --------------------------------------
    // For a coordinator; how it ended is told by take_appended() when it is replicated or that time
    // is over, maybe at once. Refused at once: also the answer. With `defers_wake`, waiting fetches
    // are not woken before complete_actions(), as with Kafka's DelayedActionQueue.
    Error append_internal(Env const& env, TopicPartition partition, BatchRef batch,
                          std::int16_t acks, Duration timeout, AppendTicket ticket,
                          Leaders const& leaders, Out& out, VerificationGuard guard,
                          bool defers_wake);
    // After every request.
    void complete_actions(Env const& env, Out& out)
    {
        if (fetches_.any_deferred())
            fetches_.wake_deferred(context(env, out), partitions_);
    }
    // Is that transaction known to have the partition, where a coordinator is about to write for
    // it? What came of it is told by take_vouched(), maybe at once.
    void verify(Env const& env, AddPartitionsToTxnTransaction const& asked, AppendTicket ticket,
                Out& out);
    bool any_vouched() const { return verification_.any_vouched(); }
    std::vector<Vouched> take_vouched() { return verification_.take_vouched(); }
    bool any_appended() const { return produces_.any_results(); }
    std::vector<AppendResult> take_appended() { return produces_.take_results(); }
    bool any_markers() const { return produces_.any_markers(); }
    std::vector<MarkerWritten> take_markers() { return produces_.take_markers(); }
    void on_write_txn_markers(Env const& env, RequestId request,
                              WriteTxnMarkersRequest const& message, Leaders const& leaders,
                              Out& out);
    // What coordinators are to be asked before produce requests go on, and what they said.
    bool any_verifications() const { return verification_.any_wishes(); }
    std::vector<VerificationWish> take_verifications() { return verification_.take_wishes(); }
    void on_verified(Env const& env, std::uint64_t number, std::vector<AddedPartition> const& said,
                     Leaders const& leaders, Out& out);

    // -- Its own channels (replica_fetcher, alter_partition), timers and disk -----------------
    void on_connected(Env const& env, Peer peer, Out& out);
    void on_disconnected(Env const& env, Peer peer, Out& out);
    // FetchResponse, ListOffsetsResponse, OffsetsForLeaderEpochResponse and AlterPartitionResponse.
    void on_response(Env const& env, Peer peer, std::int32_t correlation, Message const& message,
                     Out& out);
    // Parked fetches (sim/network/network.h): as follower, the leader has parked ours; as leader,
    // one that we parked must be answered in real again; as follower, the same.
    void on_parked(Env const& env, Peer peer, std::int32_t correlation, Out& out);
    void on_unparked(Env const& env, RequestId request, sim::ParkedRound const& round, Out& out);
    void on_unparked(Env const& env, Peer peer, sim::ParkedRound const& round, Out& out);
    void on_client_quotas(Env const& env, Out& out);
    void before_pause(Env const& env, Out& out);
    void on_timer(Env const& env, Timer timer, Out& out);
    void on_flushed(Env const& env, sim::FileId file, Out& out);
    void on_read(Env const& env, sim::FileId file, Out& out);

    // -- For the broker's optional services ---------------------------------------------------
    ReplicaContext context(Env const& env, Out& out);
    class FutureLogs;  // moves/future_logs.h
    Partition* mutable_partition(TopicPartition id) { return partitions_.find(id); }
    // The response from the local logs alone.
    ListOffsetsResponse list_offsets(Env const& env, ListOffsetsRequest const& message,
                                     Leaders const& leaders, Out& out);
    RemoteFetchQueue& remote_fetches() { return fetches_.remote(); }
    std::vector<RebuildRequest> take_rebuilds() { return fetchers_.take_rebuilds(); }
    void on_rebuilt(Env const& env, RebuildRequest const& rebuild, Error error, Out& out);
    // A service has changed the log of a hosted partition.
    void on_log_changed(Env const& env, TopicPartition partition, Out& out);

    // -- For judges, descriptions and tests ---------------------------------------------------
    PartitionTable const& partitions() const { return partitions_; }
    Partition const* partition(TopicPartition id) const { return partitions_.find(id); }
    std::size_t delayed_produces() const { return produces_.size(); }
    std::size_t delayed_fetches() const { return fetches_.waiting(); }
    std::size_t delayed_deletes() const { return deletes_.size(); }
    FetchPurgatory const& fetch_purgatory() const { return fetches_.purgatory(); }
    FetchSessions const& sessions() const { return fetches_.sessions(); }
    std::vector<FetchManager::Untold> untold() const { return fetches_.untold(partitions_); }

private:
    // Opens or makes the replica of that state; its slot, or none when it may be in a directory
    // that is offline.
    std::uint32_t host(ReplicaContext const& at, PartitionState const& state);
    std::uint32_t slot_of_directory(std::string_view path) const;
    std::uint32_t add(Partition partition);
    // Nobody fetches it from here any more, or waits for it. The fetchers are told by the caller.
    void remove(ReplicaContext const& at, TopicPartition partition);
    void stop_hosting(ReplicaContext const& at, TopicPartition partition);
    void fail_directory(ReplicaContext const& at, std::uint32_t directory,
                        words::DirectoryFailed::Why why, sim::DiskError error = {});
    // Every segment is an open file and two maps; a directory that gets one too many fails.
    void look_at_open_files(ReplicaContext const& at);
    // Some append has found its directory gone.
    void look_at_directories(ReplicaContext const& at);
    void take_proposal(ReplicaContext const& at, Partition& partition);
    // Something changed in that slot: answers the produces and fetches that waited for it.
    void wake(ReplicaContext const& at, std::uint32_t slot,
              Error gone = Error::unknown_topic_or_partition);
    void wake_changed(ReplicaContext const& at);
    void produce_one(ReplicaContext const& at, ProducePartition const& wanted, std::int16_t acks,
                     Leaders const& leaders, ProduceStatus& status, AppendOrigin const& origin);
    // The same for a whole request, after its verification; guards and errors by partition, or
    // none.
    void append_produce(ReplicaContext const& at, RequestId request, ProduceRequest const& message,
                        std::vector<VerificationGuard> const& guards,
                        std::vector<Error> const& errors, Leaders const& leaders,
                        Error coordinator_error = Error::none);
    void append_all(ReplicaContext const& at, AppendAsker asker, Duration timeout,
                    std::vector<ProduceStatus> statuses);
    void check_isrs(ReplicaContext const& at);
    // -- replica_manager_offsets.cpp
    DeleteRecordsStatus delete_records(ReplicaContext const& at,
                                       DeleteRecordsPartition const& wanted,
                                       Leaders const& leaders);
    // The high watermark of that slot has moved, or the start of a follower's log.
    void check_deletes(ReplicaContext const& at, std::uint32_t slot);
    // -- replica_manager_hosting.cpp
    void delete_old_segments(ReplicaContext const& at);
    void retain(ReplicaContext const& at, std::uint32_t slot);
    void retain_closed(ReplicaContext const& at);
    // What a turn of the cleaner has left to do.
    void after_cleaning(ReplicaContext const& at, LogCleaner::Turn turn);

    BrokerId self_;
    sim::Ref<BrokerConfig> config_;
    std::map<TopicId, Codec> topic_codecs_;
    ProtocolSwitches switches_;
    BrokerEpoch broker_epoch_{no_broker_epoch};
    BrokerDirectory brokers_;
    PartitionTable partitions_;
    ProducePurgatory produces_;
    DeleteRecordsPurgatory deletes_;
    FetchManager fetches_;
    ReplicaFetchers fetchers_;
    AlterPartitionManager alter_partition_;
    LogManager logs_;
    LogCleaner cleaner_;
    TransactionVerification verification_;
    ReplicationQuota follower_quota_;
    bool shutting_down_{false};
    bool follows_anew_{true};
    bool is_listening_{true};
    bool stopped_{false};  // Logs are being closed: nothing is appended any more.
    bool cut_{false};      // A log was, below what was cleaned of it.
    // Room that is kept between calls.
    std::vector<std::uint32_t> changed_;
    std::vector<std::uint32_t> followed_;  // Slots in which a role or an epoch may be new.
};

}  // namespace odradek::kafka
