// The server that decides: it turns requests into proposals, commits what a majority has on disk,
// and ends sessions. First it gives its history to a majority (leader_followers.cpp). Source:
// Leader, LearnerHandler, PrepRequestProcessor, ProposalRequestProcessor.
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
    // It has no majority any more.
    bool is_lost() const { return is_lost_; }
    void submit(Env const& env, Replica& replica, ForwardedRequest const& request, Out& out);
    // Its own disk has come further.
    void on_logged(Env const& env, Replica& replica, Out& out);
    // False: the session is over.
    bool touch(Env const& env, SessionId session) { return sessions_.touch(session, env.now); }
    void on_timer(Env const& env, Replica& replica, kafka::Timer timer, Out& out);

    // -- Its followers
    void on_request(Env const& env, Replica& replica, kafka::RequestId request,
                    kafka::Message const& message, Out& out);
    // It is down, or looks for a leader: a server is not told of connections that others close.
    void lose(Env const& env, kafka::NodeId node, Out& out);
    void end(Env const& env, Replica& replica, Out& out);

private:
    struct Follower {
        enum class Phase : std::uint8_t { met, promised, synchronizing, following } phase{};
        kafka::RequestId way;  // Some request that came over its connection.
        Zxid last{0};          // Of its history, as it came.
        Zxid acknowledged{0};
        sim::Instant heard;
    };
    struct Ping {
        kafka::RequestId request;
        sim::Instant due;
    };
    class Answers;

    TransactionRef end_session(Replica const& replica, Transaction::Is is, bool expired, Out& out);
    void propose(Replica& replica, TransactionRef transaction, Out& out);
    void commit(Env const& env, Replica& replica, Out& out);
    void on_expiry(Env const& env, Replica& replica, Out& out);
    void wait_for_expiry(Env const& env, Out& out) const;

    std::size_t count(Follower::Phase from) const;  // Itself, too.
    void meet(Env const& env, Replica& replica, kafka::RequestId request, FollowerInfo const& info,
              Out& out);
    void take_promise(Env const& env, Replica& replica, kafka::RequestId request,
                      EpochAcknowledgement const& promise, Out& out);
    void synchronize(Replica& replica, Follower& follower, Out& out) const;
    void acknowledged(Env const& env, Replica& replica, kafka::RequestId request, Zxid zxid,
                      Out& out);
    void establish(Env const& env, Replica& replica, Out& out);
    void watch_quorum(Env const& env, Out& out) const;
    sim::Instant silent_at(Follower const& follower) const;
    void look_at_quorum(Env const& env, Out& out);
    void answer_pings(Env const& env, Out& out);

    ServerConfig config_;
    RequestPreparer preparer_;
    SessionTracker sessions_;
    std::deque<TransactionRef> outstanding_;  // Proposed, not committed.
    Zxid last_{0};                            // Proposed.
    std::int32_t epoch_{0};
    std::int32_t promised_{0};  // The highest that anybody has promised.
    bool has_epoch_{false};     // A majority has promised to follow nobody older.
    bool is_established_{false};
    bool is_lost_{false};
    sim::Instant until_;  // Then it gives up, if it is not established.
    std::map<kafka::NodeId, Follower> followers_;
    std::deque<Ping> pings_;
};

}  // namespace odradek::zookeeper
