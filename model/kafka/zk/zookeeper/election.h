// ZooKeeper's leader election: a connected majority elects its member with the most recent history.
// Source: FastLeaderElection.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "model/base/messages/zk/zab.h"
#include "model/base/process/out.h"

namespace odradek::zookeeper {

class Election {
public:
    Election(ServerId self, std::size_t servers);

    struct Outgoing {
        ServerId to{no_server};
        ElectionNotification notification;
    };
    std::vector<Outgoing> take_outgoing() { return std::exchange(outgoing_, {}); }

    // Starts an election round. `own` is this server's vote for itself.
    void start_round(sim::Instant now, Vote own);
    void on_notification(sim::Instant now, ElectionNotification const& received);
    void on_time(sim::Instant now);
    sim::Instant next() const { return deadline_; }
    // Returns nullopt until the election is decided.
    std::optional<ServerId> leader() const;

private:
    bool has_majority(Vote const& vote) const;
    void join_existing_leader(ElectionNotification const& received);
    void notify(ServerId to);
    void notify_all(sim::Instant now);
    void finish(ServerId leader);

    ServerId self_;
    std::size_t servers_;
    ServerState state_{ServerState::looking};
    std::int64_t round_{0};
    Vote own_;
    Vote vote_;
    std::map<ServerId, Vote> votes_;                    // The votes of the current round.
    std::map<ServerId, ElectionNotification> settled_;  // From servers that lead or follow.
    std::vector<Outgoing> outgoing_;
    sim::Instant deadline_;
    sim::Duration resend_interval_;  // The interval before notifications are sent again.
    bool is_finalizing_{false};      // A majority agrees; the server waits for a better vote.
};

}  // namespace odradek::zookeeper
