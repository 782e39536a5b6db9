// The follower role of a server: it synchronizes with the leader, logs proposals, and forwards its
// clients' writes. Source: Follower, Learner, FollowerZooKeeperServer.
#pragma once

#include <cstdint>
#include <deque>
#include <set>

#include "model/base/process/out.h"
#include "model/kafka/zk/zookeeper/ensemble_links.h"
#include "model/kafka/zk/zookeeper/replica.h"
#include "model/kafka/zk/zookeeper/server_config.h"

namespace odradek::zookeeper {

class Follower {
public:
    Follower(ServerConfig const& config, ServerId leader);

    ServerId leader() const { return leader_; }
    bool has_lost_leader() const { return phase_ == Phase::lost; }

    void begin(Env const& env, Out& out);
    void on_connected(Replica const& replica, Out& out);
    void on_disconnected(Out& out);
    void on_message(Env const& env, Replica& replica, kafka::Message const& message,
                    EnsembleLinks& links, Out& out);
    // Call when the ping connection is lost or presumed lost.
    void ping_again(Out& out) const;
    void on_timer(Env const& env, kafka::Timer timer, EnsembleLinks& links, Out& out);
    void on_logged(Replica const& replica, Out& out);
    void submit(ForwardedRequest const& request, Out& out) const;
    void revalidate(SessionId session, sim::Duration timeout, Out& out) const;
    void touch(Env const& env, SessionId session, Out& out);
    // Ends the role. Uncommitted proposals remain part of the server's history.
    void end(Env const& env, Replica& replica, EnsembleLinks& links, Out& out);

private:
    enum class Phase : std::uint8_t { connecting, discovery, synchronizing, following, lost };

    kafka::Peer peer() const;
    void lose_leader(Out& out);
    void synchronize(Env const& env, Replica& replica, Synchronization const& history, Out& out);
    void commit(Env const& env, Replica& replica, Zxid end, Out& out);
    // Schedules the next check of the leader's timeout.
    void watch_leader(Env const& env, Out& out) const;

    ServerConfig config_;
    ServerId leader_;
    Phase phase_{Phase::connecting};
    int attempts_{0};
    std::int32_t epoch_{0};
    Zxid history_end_{0};                  // The leader's last zxid at synchronization.
    std::deque<TransactionRef> proposed_;  // Not committed.
    std::set<SessionId> touched_;
    sim::Instant last_contact_;
};

}  // namespace odradek::zookeeper
