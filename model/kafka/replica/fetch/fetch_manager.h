// Answers fetches: reads what followers and consumers ask for, remembers it between the fetches of
// a session (KIP-227), and lets those wait that find too little. Source:
// kafka.server.{FetchManager, FullFetchContext, IncrementalFetchContext, DelayedFetch},
// ReplicaManager (fetchMessages, readFromLog).
//
// Unlike Kafka: a fetch of a follower that would be answered emptily, only to come again as it was,
// is parked at its deadline (sim/network/network.h): a hundred idle brokers would exchange twenty
// thousand of them a second. Leader and follower act as if they were exchanged; see
// model/README.md.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/fetch.h"
#include "model/kafka/replica/fetch/fetch_purgatory.h"
#include "model/kafka/replica/fetch/fetch_sessions.h"
#include "model/kafka/replica/partition_state.h"
#include "model/kafka/replica/partition_table.h"
#include "model/kafka/replica/remote_requests.h"
#include "model/kafka/replica/replication_quota.h"

namespace odradek::kafka {

class FetchManager {
public:
    FetchManager(BrokerConfig const& config, ProtocolSwitches const& switches);

    // What leaders send to followers that are not in sync.
    ReplicationQuota& quota() { return quota_; }
    RemoteFetchQueue& remote() { return remote_; }

    // -- A request comes in two steps: what followers tell by asking is their leaders' business
    // first.
    struct Arrival {
        FetchSessions::Index session{FetchSessions::none};
        bool full{false};
        bool urgent{false};
        std::uint64_t bytes{0};
    };
    // A leader that knows more of the follower now.
    struct Position {
        std::uint32_t slot{PartitionTable::none};
        bool isr_wanted{false};
        bool high_watermark{false};  // It has moved.
    };
    struct Listener {
        Leaders const& leaders;
        // Called before the next partition is read.
        std::function<void(Position const&)> on_position;
    };
    // Reads what it asks for. Nothing: it is refused, and answered.
    std::optional<Arrival> arrive(ReplicaContext const& at, PartitionTable& partitions,
                                  RequestId request, FetchRequest const& message,
                                  Listener const& listener);
    // Tells what was read, or waits for more.
    void answer_or_wait(ReplicaContext const& at, PartitionTable& partitions, RequestId request,
                        FetchRequest const& message, Arrival const& arrival);

    // -- Something has happened in a slot
    // Its sessions look at it again; what can be answered by that is, with the next wake().
    void touch(ReplicaContext const& at, PartitionTable& partitions, std::uint32_t slot);
    // The same, and answers who waited for it.
    void wake(ReplicaContext const& at, PartitionTable& partitions, std::uint32_t slot);
    // Waiting fetches notice the change only at their deadline, or at the next wake_deferred().
    void defer_wake(ReplicaContext const& at, PartitionTable& partitions, std::uint32_t slot);
    bool any_deferred() const { return !deferred_.empty(); }
    void wake_deferred(ReplicaContext const& at, PartitionTable& partitions);
    void answer_ready(ReplicaContext const& at, PartitionTable& partitions)
    {
        if (!ready_.empty())
            answer_all_ready(at, partitions);
    }
    // A replica has come into it.
    void slot_taken(std::uint32_t slot, TopicPartition partition)
    {
        sessions_.slot_taken(slot, partition);
    }
    // Its replica is about to go. The sessions that had it are to be told when it is gone.
    std::vector<FetchSessions::Watch> free_slot(Env const& env, PartitionTable& partitions,
                                                std::uint32_t slot);
    void on_gone(ReplicaContext const& at, PartitionTable const& partitions,
                 std::vector<FetchSessions::Watch> const& watches);

    void on_timer(ReplicaContext const& at, PartitionTable& partitions);
    void arm_exactly(Env const& env, Out& out) { purgatory_.arm_exactly(env, out); }
    // One that we parked must be answered in real again.
    void on_unparked(ReplicaContext const& at, RequestId request, sim::ParkedRound const& round);

    // -- For judges, descriptions and tests
    std::size_t waiting() const { return purgatory_.size(); }
    FetchSessions const& sessions() const { return sessions_; }
    // Partitions at rest in a session of which a fetch that looked at everything would have
    // something to tell. There must be none.
    struct Untold {
        BrokerId replica;
        TopicPartition partition;
        std::string what;
    };
    std::vector<Untold> untold(PartitionTable const& partitions) const;

private:
    void answer_all_ready(ReplicaContext const& at, PartitionTable& partitions);
    void begin_response();
    // What one request has come to while its partitions are read.
    struct Reading {
        FetchRequest const& fetch;
        Listener const* listener{nullptr};       // While the request arrives.
        BrokerEntry const* registered{nullptr};  // The follower, when it arrives.
        std::uint64_t left{0};
        std::uint64_t bytes{0};
        bool urgent{false};  // An error or a divergence, which is told at once.
    };
    static Reading begin_reading(ReplicaContext const& at, FetchRequest const& fetch,
                                 Listener const* listener);
    // Into `response_`.
    Reading read(ReplicaContext const& at, PartitionTable& partitions, FetchRequest const& fetch,
                 Listener const* listener);
    void read_one(ReplicaContext const& at, PartitionTable& partitions,
                  FetchPartition const& wanted, std::uint32_t slot, Reading& reading,
                  FetchPartitionResponse& response);
    void take_position(ReplicaContext const& at, Partition& partition, std::uint32_t slot,
                       Reading const& reading, FetchPartition const& wanted,
                       FetchPartitionResponse& response);
    void plan_remote_read(ReplicaContext const& at, FetchPartition const& wanted,
                          std::uint64_t max_bytes, Reading& reading);
    bool awaits_remote_read(TopicPartition partition) const;
    FetchHold hold(ReplicaContext const& at);
    // What was read into `response_` of throttled replicas counts against the quota.
    void count_throttled(ReplicaContext const& at, FetchRequest const& fetch);
    // A consumer is told at once of what no waiting would mend.
    bool must_answer(PartitionTable const& partitions, FetchRequest const& message,
                     Arrival const& arrival) const;

    // -- fetch_manager_sessions.cpp
    Arrival arrive_in_session(ReplicaContext const& at, PartitionTable& partitions,
                              FetchRequest const& message, FetchSessions::Index index, bool full,
                              Listener const& listener);
    Reading read_session(ReplicaContext const& at, PartitionTable& partitions,
                         FetchRequest const& fetch, FetchSessions::Index index,
                         Listener const* listener);
    static bool may_rest(PartitionTable const& partitions, FetchSession const& session,
                         SessionPartition const& part, FetchPartitionResponse const& response);
    void conclude(PartitionTable& partitions, FetchSessions::Index index, bool full, bool sending);
    void answer_session(ReplicaContext const& at, PartitionTable& partitions,
                        FetchPurgatory::Ready const& ready);
    void wake_session(ReplicaContext const& at, PartitionTable const& partitions,
                      FetchSessions::Watch const& watch);
    void answer_orphans(ReplicaContext const& at, PartitionTable& partitions);
    bool enough(ReplicaContext const& at, PartitionTable const& partitions,
                FetchSession const& session, std::uint32_t part,
                FetchPurgatory::Waiting const& waiting);
    bool maybe_park(ReplicaContext const& at, WaitId id);
    void unpark(ReplicaContext const& at, FetchSession& session);
    void go_on(ReplicaContext const& at, FetchSession& session, sim::ParkedRound const& round);
    void leave(ReplicaContext const& at, WaitId id, sim::ParkedRound::At where);

    FetchSessions sessions_;
    FetchPurgatory purgatory_;
    ReplicationQuota quota_;
    // By connection: the session whose request was parked on it last.
    std::map<std::uint32_t, FetchSessions::Index> parked_on_;
    std::vector<FetchPurgatory::Ready> ready_;
    std::vector<std::uint32_t> deferred_;  // Slots.
    // Room that is kept between calls.
    FetchResponse response_;
    std::vector<std::uint32_t> drafted_;        // Parts of a session in the order of `response_`.
    std::vector<std::uint32_t> drafted_aside_;  // The same while others are answered.
    std::vector<WaitId> due_;
    std::vector<RemoteReadRequest> remote_reads_;  // Of the request that is arriving.
    RemoteFetchQueue remote_;
};

}  // namespace odradek::kafka
