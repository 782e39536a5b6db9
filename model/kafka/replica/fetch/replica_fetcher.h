// The follower side of replication: for each broker that leads partitions we follow, one connection
// with one request under way, in a fetch session (KIP-227): it names the partitions of which
// something new is asked, and an answer those of which something new is told. Partitions that
// failed back off.
//
// Like Kafka's fetcher thread, which blocks on its one request: a partition that becomes due
// meanwhile waits for the answer. Asking for offsets when out of range takes the same turn. Source:
// kafka.server.{AbstractFetcherThread, ReplicaFetcherThread, BrokerBlockingSender}; KIP-227,
// KIP-320, KIP-595.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "model/base/messages/fetch.h"
#include "model/base/messages/list_offsets.h"
#include "model/base/messages/offsets_for_leader_epoch.h"
#include "model/base/network/network_client.h"
#include "model/base/process/out.h"
#include "model/kafka/replica/fetch/fetcher_table.h"
#include "model/kafka/replica/remote_requests.h"

namespace odradek::kafka {

class ReplicaFetchers {
public:
    explicit ReplicaFetchers(BrokerConfig const& config);

    // Metadata changed in these slots: drops what is not followed any more, takes on what is,
    // closes connections to brokers that lead nothing of ours. Costs what changed.
    void update(ReplicaContext const& at, PartitionTable& partitions,
                std::vector<std::uint32_t> const& slots);
    // A leader that nobody knew where to find may be known now.
    void on_brokers_changed(ReplicaContext const& at, PartitionTable& partitions);

    bool owns(Peer peer) const { return client_.owns(peer); }
    void on_connected(ReplicaContext const& at, PartitionTable& partitions, Peer peer);
    void on_disconnected(ReplicaContext const& at, PartitionTable& partitions, Peer peer);
    // Slots of partitions whose log or high watermark changed are appended to `changed`.
    void on_fetch_response(ReplicaContext const& at, PartitionTable& partitions, Peer peer,
                           std::int32_t correlation, FetchResponse const& response,
                           std::vector<std::uint32_t>& changed);
    void on_list_offsets_response(ReplicaContext const& at, PartitionTable& partitions, Peer peer,
                                  std::int32_t correlation, ListOffsetsResponse const& response,
                                  std::vector<std::uint32_t>& changed);
    void arm_exactly(Env const& env, Out& out) { client_.arm_exactly(env, out); }
    // The leader keeps our fetch instead of answering it emptily again and again
    // (sim/network/network.h).
    void on_parked(ReplicaContext const& at, PartitionTable& partitions, Peer peer,
                   std::int32_t correlation);
    void on_unparked(ReplicaContext const& at, Peer peer, sim::ParkedRound const& round);
    void on_epochs_response(ReplicaContext const& at, PartitionTable& partitions, Peer peer,
                            std::int32_t correlation, OffsetsForLeaderEpochResponse const& response,
                            std::vector<std::uint32_t>& changed);
    void on_client_timer(ReplicaContext const& at, PartitionTable& partitions);  // network_client
    // replica_fetch; index: the leader's broker id. A backoff is over.
    void on_timer(ReplicaContext const& at, PartitionTable& partitions, BrokerId leader);

    std::vector<RebuildRequest> take_rebuilds() { return std::exchange(rebuilds_, {}); }
    void on_rebuilt(ReplicaContext const& at, PartitionTable& partitions,
                    RebuildRequest const& rebuild, Error error);

private:
    // What happened to the partition of that slot may change what is asked of it.
    void has_news(std::uint32_t slot);
    // Those whose backoff is over have news; when the next one's is.
    Instant end_delays(ReplicaContext const& at, PartitionTable& partitions, Fetcher& fetcher);
    void arm(ReplicaContext const& at, Fetcher& fetcher, Instant when);
    void finish_update(ReplicaContext const& at, PartitionTable& partitions);
    void next(ReplicaContext const& at, PartitionTable& partitions, Fetcher& fetcher);
    void fetch(ReplicaContext const& at, PartitionTable& partitions, Fetcher& fetcher);
    static FetchRequest begin_fetch(ReplicaContext const& at, Fetcher& fetcher);
    void unpark_for_news(ReplicaContext const& at, PartitionTable& partitions, Fetcher& fetcher);
    void unpark(ReplicaContext const& at, Fetcher const& fetcher);
    // replica_fetcher_epochs.cpp: for the partitions that must truncate before they may fetch.
    void ask_epochs(ReplicaContext const& at, PartitionTable& partitions, Fetcher& fetcher);
    void on_epoch_answer(ReplicaContext const& at, PartitionTable& partitions, Fetcher& fetcher,
                         OffsetForLeaderPartition const& asked, EpochEndOffset const& answer,
                         std::vector<std::uint32_t>& changed);
    bool ask_offset(ReplicaContext const& at, PartitionTable& partitions, Fetcher& fetcher,
                    std::int64_t timestamp);
    void lost(ReplicaContext const& at, PartitionTable& partitions, Fetcher& fetcher);
    // Is the answer about the partition as it is now (KAFKA-7786, KAFKA-13207)? Null if not.
    Partition* still_asked(PartitionTable& partitions, Fetcher const& fetcher,
                           FetchPartition const& asked) const;
    // The same for what is told of divergence: before KAFKA-13207 any answer was obeyed.
    Partition* to_be_cut(ReplicaContext const& at, PartitionTable& partitions,
                         Fetcher const& fetcher, FetchPartition const& asked) const;
    void on_error(ReplicaContext const& at, Fetcher& fetcher, Partition& partition,
                  std::uint32_t slot, FetchPartition const& asked, Error error);
    void delay(ReplicaContext const& at, Partition& partition, std::uint32_t slot);
    static bool is_ready(ReplicaContext const& at, TopicPartition partition,
                         FollowerRole const& role);
    void hold_back_throttled(ReplicaContext const& at, PartitionTable& partitions,
                             Fetcher& fetcher);
    static bool is_throttled(ReplicaContext const& at, TopicPartition partition,
                             FollowerRole const& role);

    NetworkClient client_;
    FetcherTable fetchers_;
    std::vector<RebuildRequest> rebuilds_;
};

}  // namespace odradek::kafka
