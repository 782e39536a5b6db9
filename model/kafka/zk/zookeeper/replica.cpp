#include "model/kafka/zk/zookeeper/replica.h"

#include <utility>
#include <vector>

#include "model/base/observations/zookeeper.h"

namespace odradek::zookeeper {

void Replica::apply(Env const& env, TransactionRef const& transaction, bool as_leader, Out& out)
{
    std::vector<WatcherEvent> changed;
    std::vector<Result> results;
    tree.apply(*transaction, changed, clients.waits_for(*transaction) ? &results : nullptr);
    out.observe(kafka::ZnodesCommitted{env.self, as_leader, (*transaction)->zxid, transaction});
    clients.fire_watches(changed, out);
    if ((*transaction)->kind == Transaction::Kind::create_session)
        clients.grant((*transaction)->session, true, (*transaction)->timeout, out);
    else
        clients.respond(*transaction, std::move(results), tree, out);
}

void Replica::grant(SessionId session, bool is_valid, Out& out)
{
    auto const known = tree.sessions().find(session);
    clients.grant(session, is_valid,
                  known == tree.sessions().end() ? sim::Duration{} : known->second.timeout, out);
}

void Replica::apply_uncommitted(std::deque<TransactionRef>& proposed)
{
    std::vector<WatcherEvent> ignored_events;
    for (TransactionRef const& transaction : proposed)
        tree.apply(*transaction, ignored_events, nullptr);
    proposed.clear();
}

void Replica::stop_serving(Out& out)
{
    serves = false;
    clients.close_all(out);
}

}  // namespace odradek::zookeeper
