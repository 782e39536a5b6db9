#include "model/kafka/zk/zookeeper/leader.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "model/base/words/zookeeper.h"
#include "model/kafka/zk/zookeeper/server_timers.h"

namespace odradek::zookeeper {

using namespace sim::literals;

Leader::Leader(ServerConfig const& config) : config_(config), sessions_(config.tick_time) {}

void Leader::submit(Env const& env, Replica& replica, ForwardedRequest const& request, Out& out)
{
    Transaction::Is txn;
    txn.zxid = last_ + 1;
    txn.session = request.session;
    txn.xid = request.request.xid;
    txn.time = env.wall;
    txn.kind = request.kind;
    txn.timeout = request.timeout;
    TransactionRef transaction;
    if (request.kind == Transaction::Kind::create_session) {
        sessions_.add(request.session, request.timeout, env.now);
        wait_for_expiry(env, out);
        transaction = sim::share<Transaction>(std::move(txn));
    } else if (!sessions_.has(request.session)) {
        txn.kind = Transaction::Kind::error;
        txn.code = Code::session_expired;
        transaction = sim::share<Transaction>(std::move(txn));
    } else if (request.kind == Transaction::Kind::close_session) {
        sessions_.remove(request.session);
        transaction = end_session(replica, std::move(txn), false, out);
    } else
        transaction = preparer_.prepare(replica.tree, std::move(txn), request.request.operations);
    propose(replica, std::move(transaction), out);
}

TransactionRef Leader::end_session(Replica const& replica, Transaction::Is txn, bool expired,
                                   Out& out)
{
    TransactionRef transaction = preparer_.close_session(replica.tree, std::move(txn));
    if (out.listening()) {
        kafka::words::SessionEnded ended{(*transaction)->session, expired};
        for (ZnodeChange const& change : (*transaction)->changes)
            ended.ephemerals.push_back(change.path);
        out.note(ended);
    }
    return transaction;
}

void Leader::propose(Replica& replica, TransactionRef transaction, Out& out)
{
    last_ = (*transaction)->zxid;
    replica.log.append(transaction);
    for (auto const& [node, follower] : followers_)
        if (follower.phase >= Follower::Phase::synchronizing)
            out.tell(follower.handle, Proposal{transaction});
    outstanding_.push_back(std::move(transaction));
}

void Leader::on_logged(Env const& env, Replica& replica, Out& out)
{
    if (is_established_)
        commit(env, replica, out);
}

void Leader::commit(Env const& env, Replica& replica, Out& out)
{
    std::vector<Zxid> durable{replica.log.durable()};
    for (auto const& [node, follower] : followers_)
        durable.push_back(follower.acknowledged);
    durable.resize(config_.ensemble.size());
    std::sort(durable.begin(), durable.end(), std::greater<>());
    Zxid const end = durable[config_.majority() - 1];
    if (outstanding_.empty() || (*outstanding_.front())->zxid > end)
        return;
    while (!outstanding_.empty() && (*outstanding_.front())->zxid <= end) {
        TransactionRef const transaction = std::move(outstanding_.front());
        outstanding_.pop_front();
        replica.apply(env, transaction, true, out);
        preparer_.applied((*transaction)->zxid);
    }
    for (auto const& [node, follower] : followers_)
        if (follower.phase == Follower::Phase::following)
            out.tell(follower.handle, Commit{replica.tree.last()});
}

// -- Timers ---------------------------------------------------------------------------------------

void Leader::wait_for_expiry(Env const& env, Out& out) const
{
    if (sim::Instant const next = sessions_.next(); next != sim::Instant::never())
        out.arm(server_timer(ServerTimer::expiry), std::max(next - env.now, 0_ms));
}

void Leader::on_expiry(Env const& env, Replica& replica, Out& out)
{
    for (SessionId const session : sessions_.take_expired(env.now)) {
        Transaction::Is txn;
        txn.zxid = last_ + 1;
        txn.session = session;
        txn.time = env.wall;
        txn.kind = Transaction::Kind::close_session;
        propose(replica, end_session(replica, std::move(txn), true, out), out);
    }
    wait_for_expiry(env, out);
}

void Leader::on_timer(Env const& env, Replica& replica, kafka::Timer timer, Out& out)
{
    if (timer == server_timer(ServerTimer::expiry))
        on_expiry(env, replica, out);
    else if (timer == server_timer(ServerTimer::pings))
        respond_to_pings(env, out);
    else if (timer == server_timer(ServerTimer::quorum))
        check_quorum(env, out);
}

}  // namespace odradek::zookeeper
