// The leader role of a server: it turns requests into proposals, commits those that are durable on
// a majority, and expires sessions. It first synchronizes a majority (leader_followers.cpp).
// Source: Leader, LearnerHandler, PrepRequestProcessor, ProposalRequestProcessor.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "model/base/process/out.h"
#include "model/kafka/zk/zookeeper/replica.h"
#include "model/kafka/zk/zookeeper/request_preparer.h"
#include "model/kafka/zk/zookeeper/server_config.h"
#include "model/kafka/zk/zookeeper/session_tracker.h"

namespace odradek::zookeeper {

class Leader {
public:
    explicit Leader(ServerConfig const& config);

    void begin(Env const& env, Replica& replica, Out& out);
    bool has_lost_quorum() const { return has_lost_quorum_; }
    void submit(Env const& env, Replica& replica, ForwardedRequest const& request, Out& out);
    // A flush of the leader's own log has completed.
    void on_logged(Env const& env, Replica& replica, Out& out);
    // Renews a session. Returns false if it has ended.
    bool touch(Env const& env, SessionId session) { return sessions_.touch(session, env.now); }
    void on_timer(Env const& env, Replica& replica, kafka::Timer timer, Out& out);

    // -- Followers
    void on_request(Env const& env, Replica& replica, kafka::RequestId request,
                    kafka::Message const& message, Out& out);
    // Drops a follower that is down or has started an election. A server is not notified when a
    // peer closes a connection.
    void remove_follower(Env const& env, kafka::NodeId node, Out& out);
    void end(Env const& env, Replica& replica, Out& out);

private:
    struct Follower {
        enum class Phase : std::uint8_t {
            connected,
            epoch_acknowledged,
            synchronizing,
            following
        } phase{};
        kafka::RequestId handle;  // Any request from this follower; identifies its connection.
        Zxid last{0};             // Its last zxid when it connected.
        Zxid acknowledged{0};
        sim::Instant last_contact;
    };
    struct Ping {
        kafka::RequestId request;
        sim::Instant due;
    };
    class RequestDispatcher;

    TransactionRef end_session(Replica const& replica, Transaction::Is txn, bool expired, Out& out);
    void propose(Replica& replica, TransactionRef transaction, Out& out);
    void commit(Env const& env, Replica& replica, Out& out);
    void on_expiry(Env const& env, Replica& replica, Out& out);
    void wait_for_expiry(Env const& env, Out& out) const;

    // The number of followers in phase `from` or a later one, plus one for the leader.
    std::size_t count(Follower::Phase from) const;
    void on_follower_info(Env const& env, Replica& replica, kafka::RequestId request,
                          FollowerInfo const& info, Out& out);
    void on_epoch_acknowledged(Env const& env, Replica& replica, kafka::RequestId request,
                               EpochAcknowledgement const& ack, Out& out);
    void synchronize(Replica& replica, Follower& follower, Out& out) const;
    void on_proposal_acknowledged(Env const& env, Replica& replica, kafka::RequestId request,
                                  Zxid zxid, Out& out);
    void establish(Env const& env, Replica& replica, Out& out);
    // Schedules the next check_quorum().
    void watch_quorum(Env const& env, Out& out) const;
    sim::Instant timeout_at(Follower const& follower) const;
    void check_quorum(Env const& env, Out& out);
    void respond_to_pings(Env const& env, Out& out);

    ServerConfig config_;
    RequestPreparer preparer_;
    SessionTracker sessions_;
    std::deque<TransactionRef> outstanding_;  // Proposed, not committed.
    Zxid last_{0};                            // The last proposed zxid.
    std::int32_t epoch_{0};
    std::int32_t max_accepted_epoch_{0};  // The highest accepted epoch seen so far.
    bool has_epoch_{false};               // A majority has connected, so `epoch_` is chosen.
    bool is_established_{false};
    bool has_lost_quorum_{false};
    sim::Instant init_deadline_;  // The deadline for establishing the leadership.
    std::map<kafka::NodeId, Follower> followers_;
    std::deque<Ping> pings_;
};

}  // namespace odradek::zookeeper
