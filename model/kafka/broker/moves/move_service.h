// Moves replicas between the log directories of a broker (KIP-113). A thread copies one replica at
// a time into a future log. With KRaft, the controller records the new directory before the future
// log is promoted (KIP-858). Sources: ReplicaManager.alterReplicaLogDirs, LocalLeaderEndPoint,
// ReplicaAlterLogDirsThread, LogManager.recoverAbandonedFutureLogs.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/alter_replica_log_dirs.h"
#include "model/base/observations/replica_moves.h"
#include "model/kafka/broker/broker_service.h"
#include "model/kafka/broker/remote_log_reader.h"
#include "model/kafka/replica/moves/future_logs.h"

namespace odradek::kafka::moves {

using FutureLogs = ReplicaManager::FutureLogs;

class MoveService final : public BrokerService {
public:
    struct Move {
        TopicPartition id;
        std::string topic;
        std::uint32_t from{0};
        std::uint32_t to{0};
        std::uint32_t thread{0};
        Epoch leader_epoch{};
        MoveState state{MoveState::started};  // Or queued, or accepted.
        bool at_end{false};                   // The last fetch reached the log end.
        bool fenced{false};                   // A new leader epoch stopped it (before KAFKA-9654).
        bool corrupt{false};
        Instant delayed_until{};
        StateDownload download{};
    };

    std::unique_ptr<BrokerService> clone() const override
    {
        return std::make_unique<MoveService>(*this);
    }
    Owner owner() const override { return Owner::moves; }

    void before_load(ServiceContext const& at) override;
    void on_start(ServiceContext const& at) override;
    void on_metadata(ServiceContext const& at, MetadataDelta const& delta) override;
    bool on_request(ServiceContext const& at, RequestId request, Message const& message) override;
    void on_timer(ServiceContext const& at, Timer which) override;
    void on_read(ServiceContext const& at, sim::FileId file) override;
    void on_flushed(ServiceContext const& at, sim::FileId file) override;
    bool after_input(ServiceContext const& at) override;

    std::map<TopicPartition, Move> const& moves() const { return moves_; }
    // When the move's thread last copied records or was throttled, in simulation time.
    Instant last_progress(Move const& move) const { return threads_[move.thread].progress; }

private:
    struct Thread {
        std::optional<TopicPartition> selected;
        std::optional<sim::FileId> reading;
        bool fetched{false};  // The thread has fetched, and maybe_promote() is next.
        bool idle{false};     // It waits for records or for the controller, without a timer.
        Instant progress;
    };

    static FutureLogs logs(ServiceContext const& at) { return {at.replicas, at.env, at.out}; }
    static ReplicaMoveChanged describe(ServiceContext const& at, Move const& move, MoveState state);
    static void report(ServiceContext const& at, Move const& move, ReplicaMoveChanged change);
    // Tells the controller the replica's directory (AssignReplicasToDirs).
    static void assign(ServiceContext const& at, TopicPartition id, std::uint32_t directory);

    Error alter(ServiceContext const& at, ReplicaLogDir const& requested);
    void begin(ServiceContext const& at, TopicPartition id, MoveState state);
    void end(ServiceContext const& at, TopicPartition id, MoveState state);
    // Ends the moves whose replica was deleted or whose directory is offline. True if any ended.
    bool end_lost_moves(ServiceContext const& at);
    void check_move(ServiceContext const& at, Move const& move) const;

    // -- move_threads.cpp
    void schedule(ServiceContext const& at, std::uint32_t thread, Duration delay = {});
    Move* select(ServiceContext const& at, std::uint32_t thread);
    bool awaits_remote_state(ServiceContext const& at, Move& move);
    void fetch(ServiceContext const& at, Move& move);
    void maybe_promote(ServiceContext const& at, Move& move);

    std::vector<LogLoading::Opening> found_;  // Future logs, between before_load() and on_start().
    std::map<TopicPartition, Move> moves_;
    std::vector<Thread> threads_;
    std::optional<ReplicationQuota> quota_;
};

}  // namespace odradek::kafka::moves
