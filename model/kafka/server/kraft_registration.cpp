#include "model/kafka/server/kraft_registration.h"

#include <algorithm>
#include <utility>

#include "model/base/process/owners.h"

namespace odradek::kafka {

KRaftRegistration::KRaftRegistration(RaftClient raft, BrokerLifecycle::Config lifecycle)
    : raft_(std::move(raft)), lifecycle_(std::move(lifecycle))
{
}

DirectoryId KRaftRegistration::open(Env const& env, Out& out)
{
    raft_.start(env, out);
    settle(env, out);
    return raft_.directory();
}

void KRaftRegistration::start(Env const& env, std::vector<DirectoryId> directories, Out& out)
{
    lifecycle_.set_log_dirs(std::move(directories));
    lifecycle_.start(env, no_broker_epoch, out);
    settle(env, out);
}

void KRaftRegistration::begin_controlled_shutdown(Env const& env, Out& out)
{
    on_progress(lifecycle_.begin_controlled_shutdown(env, out));
}

bool KRaftRegistration::is_quorum(NodeId node) const
{
    std::vector<Voter> const& voters = raft_.config().voters;
    return std::any_of(voters.begin(), voters.end(),
                       [node](Voter const& voter) { return voter.node == node; });
}

bool KRaftRegistration::is_quorum(BrokerId controller) const
{
    std::vector<Voter> const& voters = raft_.config().voters;
    return std::any_of(voters.begin(), voters.end(),
                       [controller](Voter const& voter) { return voter.key.id == controller; });
}

void KRaftRegistration::settle(Env const& env, Out& out)
{
    std::vector<RaftEvent> events;
    while (raft_.has_events()) {
        raft_.take_events(events);
        for (RaftEvent const& event : events)
            if (auto const* const committed = std::get_if<RaftCommitted>(&event))
                committed_offset_ = committed->batch->end_offset() - 1;
            else if (auto const* const loaded = std::get_if<RaftSnapshotLoaded>(&event))
                committed_offset_ = loaded->snapshot->id.end_offset - 1;
    }
    if (leader_ != raft_.leader_node()) {
        leader_ = raft_.leader_node();
        lifecycle_.set_controller(env, leader_, committed_offset_, out);
    }
}

void KRaftRegistration::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    if (owner_of(event.channel()) == Owner::quorum)
        hand_on(raft_, env, event, out);
    else
        on_progress(lifecycle_.on_channel(env, event, committed_offset_, out));
    settle(env, out);
}

void KRaftRegistration::on_timer(Env const& env, Timer which, Out& out)
{
    if (owner_of(which) == Owner::quorum)
        raft_.on_timer(env, which, out);
    else
        on_progress(lifecycle_.on_timer(env, which, committed_offset_, out));
    settle(env, out);
}

void KRaftRegistration::on_flushed(Env const& env, sim::FileId file, Out& out)
{
    raft_.on_flushed(env, file, out);
    settle(env, out);
}

void KRaftRegistration::on_disk_error(Env const& env, sim::FileId file, sim::DiskError error,
                                      Out& out)
{
    raft_.on_disk_error(env, file, error, out);
    settle(env, out);
}

}  // namespace odradek::kafka
