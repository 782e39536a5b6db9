// Handles the fetches of followers and consumers: reads the logs, maintains fetch sessions
// (KIP-227), and delays fetches that find too little data. Source: kafka.server.{FetchManager,
// FullFetchContext, IncrementalFetchContext, DelayedFetch}, ReplicaManager (fetchMessages,
// readFromLog).
//
// Unlike Kafka: a fetch that would get an empty response and be repeated unchanged is
// parked at its deadline (sim/network/network.h), because a hundred idle brokers would exchange
// twenty thousand such fetches per second. Leader and follower behave as if they had been
// exchanged; see model/README.md.
//
// Unlike Kafka, which creates a session with the response, it is created when the full fetch
// request arrives.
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

    // The leader's replication quota, which throttles out-of-sync followers.
    ReplicationQuota& quota() { return quota_; }
    RemoteFetchQueue& remote() { return remote_; }

    // -- Requests
    // A fetch is handled in two steps, so that leaders can process the follower's positions before
    // the response is sent.
    struct Arrival {
        FetchSessions::Index session{FetchSessions::none};
        bool full{false};    // A full fetch, not an incremental one.
        bool urgent{false};  // Needs an immediate response.
        std::uint64_t bytes{0};
    };
    // The result of updating a follower's position in one partition.
    struct Position {
        std::uint32_t slot{PartitionTable::none};
        bool isr_wanted{false};      // Whether an ISR change must be sent to the controller.
        bool high_watermark{false};  // Whether the high watermark has advanced.
    };
    struct Listener {
        Leaders const& leaders;
        // Called before the next partition is read.
        std::function<void(Position const&)> on_position;
    };
    // Reads the requested partitions. Returns nullopt if it has responded with an error.
    std::optional<Arrival> arrive(ReplicaContext const& at, PartitionTable& partitions,
                                  RequestId request, FetchRequest const& message,
                                  Listener const& listener);
    // Responds with the data that arrive() has read, or delays the fetch.
    void answer_or_wait(ReplicaContext const& at, PartitionTable& partitions, RequestId request,
                        FetchRequest const& message, Arrival const& arrival);

    // -- Partition changes. A slot is a replica's index in the PartitionTable.
    // Marks the slot as changed in its sessions. Fetches that this satisfies get their responses at
    // the next wake().
    void touch(ReplicaContext const& at, PartitionTable& partitions, std::uint32_t slot);
    // Like touch(), but also responds to all satisfied fetches.
    void wake(ReplicaContext const& at, PartitionTable& partitions, std::uint32_t slot);
    // Waiting fetches notice the change only at their deadline, or at the next wake_deferred().
    void defer_wake(ReplicaContext const& at, PartitionTable& partitions, std::uint32_t slot);
    bool any_deferred() const { return !deferred_.empty(); }
    void wake_deferred(ReplicaContext const& at, PartitionTable& partitions);
    // Responds to the delayed fetches that are satisfied or have expired.
    void answer_ready(ReplicaContext const& at, PartitionTable& partitions)
    {
        if (!ready_.empty())
            respond_to_ready(at, partitions);
    }
    // A new replica occupies the slot.
    void slot_taken(std::uint32_t slot, TopicPartition partition)
    {
        sessions_.slot_taken(slot, partition);
    }
    // Call before removing the slot's replica, and pass the result to on_gone() afterwards.
    std::vector<FetchSessions::Watch> free_slot(Env const& env, PartitionTable& partitions,
                                                std::uint32_t slot);
    void on_gone(ReplicaContext const& at, PartitionTable const& partitions,
                 std::vector<FetchSessions::Watch> const& watches);

    void on_timer(ReplicaContext const& at, PartitionTable& partitions);
    // Rearms the timer, which may otherwise fire early, for exactly the earliest deadline.
    void arm_exactly(Env const& env, Out& out) { purgatory_.arm_exactly(env, out); }
    // From now on, each fetch of a consumer counts against a quota, so none may be skipped.
    void on_client_quotas(ReplicaContext const& at);
    // A parked fetch is active again and needs a real response.
    void on_unparked(ReplicaContext const& at, RequestId request, sim::ParkedRound const& round);

    // -- For checkers, state descriptions and tests
    std::size_t waiting() const { return purgatory_.size(); }
    FetchPurgatory const& purgatory() const { return purgatory_; }
    FetchSessions const& sessions() const { return sessions_; }
    // A partition that its session skips as idle, although reading it would yield an update. Any
    // such partition is a bug in the model.
    struct Untold {
        BrokerId replica;
        TopicPartition partition;
        std::string what;
    };
    std::vector<Untold> untold(PartitionTable const& partitions) const;

private:
    void respond_to_ready(ReplicaContext const& at, PartitionTable& partitions);
    void begin_response();
    // The state of one request while its partitions are read.
    struct Reading {
        FetchRequest const& fetch;
        Listener const* listener{nullptr};       // Set only for the read on arrival.
        BrokerEntry const* registered{nullptr};  // The follower; set only on arrival.
        std::uint64_t left{0};                   // The bytes that still fit in the response.
        std::uint64_t bytes{0};
        bool urgent{false};  // An error or a diverging epoch needs an immediate response.
    };
    static Reading begin_reading(ReplicaContext const& at, FetchRequest const& fetch,
                                 Listener const* listener);
    // Reads into `response_`.
    Reading read(ReplicaContext const& at, PartitionTable& partitions, FetchRequest const& fetch,
                 Listener const* listener);
    void read_one(ReplicaContext const& at, PartitionTable& partitions,
                  FetchPartition const& wanted, std::uint32_t slot, Reading& reading,
                  FetchPartitionResponse& response);
    void update_follower_position(ReplicaContext const& at, Partition& partition,
                                  std::uint32_t slot, Reading const& reading,
                                  FetchPartition const& wanted, FetchPartitionResponse& response);
    void plan_remote_read(ReplicaContext const& at, FetchPartition const& wanted,
                          std::uint64_t max_bytes, Reading& reading);
    bool awaits_remote_read(TopicPartition partition) const;
    // The throttle that withholds records from out-of-sync followers.
    FetchHold hold(ReplicaContext const& at);
    // Charges the quota for the bytes of throttled replicas in `response_`.
    void count_throttled(ReplicaContext const& at, FetchRequest const& fetch);
    // A consumer gets an immediate response if waiting would not help.
    bool must_answer(PartitionTable const& partitions, FetchRequest const& message,
                     Arrival const& arrival) const;

    // -- fetch_manager_sessions.cpp
    Arrival arrive_in_session(ReplicaContext const& at, PartitionTable& partitions,
                              FetchRequest const& message, FetchSessions::Index index, bool full,
                              Listener const& listener);
    Reading read_session(ReplicaContext const& at, PartitionTable& partitions,
                         FetchRequest const& fetch, FetchSessions::Index index,
                         Listener const* listener);
    // Whether the session can skip the partition as idle until the partition changes.
    static bool may_rest(PartitionTable const& partitions, FetchSession const& session,
                         SessionPartition const& part, FetchPartitionResponse const& response);
    // Updates the session after a read. `sending` means that the response is sent now.
    void conclude(PartitionTable& partitions, FetchSessions::Index index, bool full, bool sending);
    void answer_session(ReplicaContext const& at, PartitionTable& partitions,
                        FetchPurgatory::Ready const& ready);
    void wake_session(ReplicaContext const& at, PartitionTable const& partitions,
                      FetchSessions::Watch const& watch);
    // Responds to the delayed fetches whose session has ended.
    void answer_orphans(ReplicaContext const& at, PartitionTable& partitions);
    // Whether the delayed fetch can complete after a change of the session's partition `part`.
    bool enough(ReplicaContext const& at, PartitionTable const& partitions,
                FetchSession const& session, std::uint32_t part,
                FetchPurgatory::Waiting const& waiting);
    bool maybe_park(ReplicaContext const& at, WaitId id);
    void unpark(ReplicaContext const& at, FetchSession& session);
    void unpark_all(ReplicaContext const& at);
    // Resumes a parked fetch at the point that its skipped round trips have reached.
    void go_on(ReplicaContext const& at, FetchSession& session, sim::ParkedRound const& round);
    // Drops an unparked fetch whose empty response counts as already sent.
    void leave(ReplicaContext const& at, WaitId id, sim::ParkedRound::At where);

    FetchSessions sessions_;
    FetchPurgatory purgatory_;
    ReplicationQuota quota_;
    // By connection: the session whose request was parked on it last.
    std::map<std::uint32_t, FetchSessions::Index> parked_on_;
    bool has_client_quotas_{false};
    std::vector<FetchPurgatory::Ready> ready_;
    std::vector<std::uint32_t> deferred_;  // Slots.
    // Buffers that are reused between calls.
    FetchResponse response_;
    std::vector<std::uint32_t> drafted_;        // Session partitions, in the order of `response_`.
    std::vector<std::uint32_t> drafted_aside_;  // Saves `drafted_` during other responses.
    std::vector<WaitId> due_;
    std::vector<RemoteReadRequest> remote_reads_;  // For the arriving request.
    RemoteFetchQueue remote_;
};

}  // namespace odradek::kafka
