#include "model/cluster/moves/directory_monitor.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/check/judges.h"
#include "model/check/moves/move_checks.h"
#include "model/cluster/process.h"
#include "model/kafka/broker/moves/move_service.h"

namespace odradek::kafka {

std::unique_ptr<ExtensionMonitor> make_directory_monitor(Situation const& /*cluster*/)
{
    return std::make_unique<moves::DirectoryMonitor>();
}

namespace moves {

namespace {

// False: the broker no longer has the move, because one of its logs did not survive a restart.
bool measure_idle_time(check::MoveEnd& last, Broker const& broker, check::ClusterEnd const& end)
{
    auto const& service = static_cast<MoveService const&>(*broker.service(Owner::moves));
    auto const found = service.moves().find(last.partition);
    if (found == service.moves().end())
        return false;
    MoveService::Move const& move = found->second;
    for (auto const& [id, other] : service.moves())
        if (other.thread == move.thread && other.state == MoveState::queued)
            last.needs_controller = true;
    if (!move.corrupt && !end.controller.empty())
        last.idle = std::min(end.settled_for, end.time - service.last_progress(move)) -
                    broker.config().broker->replica_fetch_backoff;
    return true;
}

}  // namespace

void DirectoryMonitor::see(check::Fact const& fact, NodeId /*node*/, Situation const& cluster,
                           check::Judges& checkers)
{
    auto const* const change = get_if<ReplicaMoveChanged>(&fact.is);
    if (change == nullptr)
        return;
    check::Moment const now{fact.time, fact.event};
    std::pair const replica(change->broker, change->partition);
    auto const known = latest_.find(replica);
    if (known == latest_.end() || change->state == MoveState::started ||
        moves_[known->second].succeeded()) {
        if (known != latest_.end() && !moves_[known->second].is_over())
            moves_[known->second].state = MoveState::failed;  // Its future log did not survive.
        latest_[replica] = moves_.size();
        moves_.push_back({change->broker, change->partition, change->from, change->to, now});
    }
    MoveRecord& move = moves_[latest_[replica]];
    move.state = change->state;
    move.changed = fact.time;
    if (change->state != MoveState::recovered)
        move.bytes = change->bytes;
    checkers.verdicts().enable(Law::Judged::with_replica_moves);
    if (change->state == MoveState::completed)
        check::check_promotion(fact, *change, move.started, cluster.names, checkers.verdicts());
}

void DirectoryMonitor::add_pending_work(Situation const& cluster, LazyState const& /*state*/,
                                        std::vector<PendingWork>& work) const
{
    constexpr sim::Duration timeout{60'000'000'000};  // A request to the controller and its retry.
    for (NodeId const node : cluster.roster.brokers()) {
        Broker const& broker = *cluster.engine.process(node).as<Broker>();
        auto const* const service = static_cast<MoveService const*>(broker.service(Owner::moves));
        if (service == nullptr || !cluster.engine.running(node))
            continue;
        for (auto const& [id, move] : service->moves()) {
            std::string const text = fmt::format("{} is moving {} to another log directory",
                                                 cluster.name(node), cluster.names.partition(id));
            work.push_back({PendingWork::Kind::background, text, text,
                            timeout + broker.config().broker->replica_fetch_backoff,
                            service->last_progress(move).ns});
        }
    }
}

void DirectoryMonitor::finish(check::ClusterEnd const& end, Situation const& cluster,
                              check::Judges& checkers)
{
    for (MoveRecord& record : moves_) {
        NodeId const node = *cluster.roster.broker_node(record.broker);
        Broker const& broker = *cluster.engine.process(node).as<Broker>();
        check::MoveEnd last{record.broker, record.partition, record.to, record.started};
        if (!record.is_over() && cluster.engine.running(node) && broker.serves() &&
            !measure_idle_time(last, broker, end))
            record.state = MoveState::failed;
        check::check_progress(last, cluster.names, checkers.verdicts());
    }
}

}  // namespace moves

}  // namespace odradek::kafka
