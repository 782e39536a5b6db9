#include "model/causes/unseen_restarts.h"

#include <algorithm>

#include "model/base/observations/controller.h"
#include "model/base/observations/replicas.h"

namespace odradek::kafka::explain {

void UnseenRestarts::see(check::Fact const& fact)
{
    BrokerProcess unregistered;
    auto const latest = [&](BrokerId broker) -> BrokerProcess& {
        std::vector<BrokerProcess>& all = processes_[broker];
        return all.empty() ? unregistered : all.back();
    };
    if (auto const* registration = get_if<BrokerRegistered>(&fact.is)) {
        std::vector<BrokerProcess>& all = processes_[registration->broker];
        // Only a KRaft controller registers a broker as fenced, and it sees every restart.
        latest(registration->broker).is_fenced |= registration->fenced;
        if (all.empty() || all.back().incarnation != registration->incarnation)
            all.push_back({registration->incarnation, fact.time});
        all.back().is_fenced = registration->fenced;
    } else if (auto const* fencing = get_if<BrokerFenced>(&fact.is)) {
        latest(fencing->broker).is_fenced = true;
    } else if (auto const* recovery = get_if<LogRecovered>(&fact.is)) {
        latest(recovery->broker).has_successor = true;
    } else if (auto const* append = get_if<RecordsAppended>(&fact.is)) {
        latest(append->broker).last_active = fact.time;
    } else if (auto const* leader = get_if<BecameLeader>(&fact.is)) {
        latest(leader->broker).last_active = fact.time;
    } else if (auto const* follower = get_if<BecameFollower>(&fact.is)) {
        latest(follower->broker).last_active = fact.time;
    }
}

std::size_t UnseenRestarts::current_process(BrokerId broker)
{
    std::vector<BrokerProcess> const& all = processes_[broker];
    return all.empty() || all.back().has_successor ? all.size() : all.size() - 1;
}

bool UnseenRestarts::was_unseen(Restart const& restart, check::ClusterEnd const& end)
{
    std::vector<BrokerProcess> const& own = processes_[restart.broker];
    if (restart.process == 0 || restart.process >= own.size() || own[restart.process - 1].is_fenced)
        return false;
    sim::Instant const returned = own[restart.process].registered;
    for (BrokerId const peer : restart.peers) {
        auto const node = std::ranges::find(end.nodes, peer, &check::NodeEnd::broker);
        for (BrokerProcess const& process : processes_[peer]) {
            bool const still_runs = &process == &processes_[peer].back() &&
                                    !process.has_successor && !process.is_fenced &&
                                    node != end.nodes.end() && node->running;
            if (process.registered < returned && (still_runs || process.last_active >= returned))
                return true;
        }
    }
    return false;
}

}  // namespace odradek::kafka::explain
