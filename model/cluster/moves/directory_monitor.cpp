#include "model/cluster/moves/directory_monitor.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/broker/moves/move_service.h"
#include "model/check/judges.h"
#include "model/check/replication/ledger.h"
#include "model/cluster/process.h"
#include "model/cluster/replica_moves.h"

namespace odradek::kafka {

std::unique_ptr<ExtensionMonitor> make_directory_monitor(Situation const& /*cluster*/)
{
    return std::make_unique<moves::DirectoryMonitor>();
}

namespace moves {

namespace {

// A queued move can wait for a request timeout of 30 s and a backoff of 10 s.
constexpr sim::Duration stuck_after{10'000'000'000};
constexpr sim::Duration queued_stuck_after{60'000'000'000};

// Empty if nothing is missing. A future log that was offline can have more: batches that the
// cleaner has since removed from the current log.
std::string promotion_defect(LogRecovered const& before, LogRecovered const& after)
{
    if (after.log_end != before.log_end)
        return fmt::format("ends at offset {} instead of {}", after.log_end.value,
                           before.log_end.value);
    if (after.log_start < before.log_start)
        return fmt::format("starts at offset {} instead of {}", after.log_start.value,
                           before.log_start.value);
    if (after.high_watermark < before.high_watermark)
        return fmt::format("has high watermark {} instead of {}", after.high_watermark.value,
                           before.high_watermark.value);
    auto copy = after.batches.begin();
    for (BatchRef const& batch : before.batches) {
        if (batch->end_offset() <= after.log_start)
            continue;
        while (copy != after.batches.end() && (*copy)->base_offset < batch->base_offset)
            ++copy;
        if (copy == after.batches.end() || !check::same_batch(**copy, *batch))
            return fmt::format("lacks the batch of epoch {} at offset {}",
                               batch->leader_epoch.value, batch->base_offset.value);
    }
    return {};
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
    if (change->state != MoveState::completed)
        return;
    check::Verdicts& verdicts = checkers.verdicts();
    verdicts.exercised(law("move-preserves-log"));
    std::string const defect = promotion_defect(change->logs.front(), change->logs.back());
    if (defect.empty())
        return;
    std::string const name = cluster.names.partition(move.partition);
    verdicts.violated(
        law("move-preserves-log"),
        check::violation_at(
            fact, move.partition,
            fmt::format("{}: broker-{} moved its log from {} to {}, but the new log {}", name,
                        move.broker.value, move.from, move.to, defect),
            {{move.started, fmt::format("broker-{} starts moving {}", move.broker.value, name)},
             {now, fmt::format("broker-{} promotes the future log", move.broker.value)}}));
}

void DirectoryMonitor::finish(check::ClusterEnd const& end, Situation const& cluster,
                              check::Judges& checkers)
{
    check::Verdicts& verdicts = checkers.verdicts();
    if (!moves_.empty())
        verdicts.enable(Law::Judged::with_replica_moves);
    for (MoveRecord& record : moves_) {
        verdicts.exercised(law("move-completes"));
        NodeId const node = *cluster.roster.broker_node(record.broker);
        Broker const& broker = *cluster.engine.process(node).as<Broker>();
        if (record.is_over() || !cluster.engine.running(node) || !broker.serves())
            continue;
        auto const& service = static_cast<MoveService const&>(*broker.service(Owner::moves));
        auto const found = service.moves().find(record.partition);
        if (found == service.moves().end()) {
            record.state = MoveState::failed;  // One of its logs did not survive a restart.
            continue;
        }
        MoveService::Move const& move = found->second;
        bool const needs_controller =
            std::any_of(service.moves().begin(), service.moves().end(), [&](auto const& other) {
                return other.second.thread == move.thread &&
                       other.second.state == MoveState::queued;
            });
        sim::Duration const idle =
            std::min(end.settled_for, end.time - service.last_progress(move));
        if (move.corrupt || end.controller.empty() ||
            idle < (needs_controller ? queued_stuck_after : stuck_after) +
                       broker.config().broker->replica_fetch_backoff)
            continue;
        std::string const name = cluster.names.partition(record.partition);
        verdicts.violated(
            law("move-completes"),
            check::violation_of(
                record.partition, record.started, 1,
                fmt::format("{}: the move from {} to {} on broker-{} made no progress for {}, "
                            "without any fault or throttle",
                            name, record.from, record.to, record.broker.value, check::to_ms(idle)),
                {{record.started,
                  fmt::format("broker-{} starts moving {}", record.broker.value, name)}}));
    }
}

}  // namespace moves

}  // namespace odradek::kafka
