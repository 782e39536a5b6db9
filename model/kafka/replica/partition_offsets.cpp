// A leader asked for offsets: where its log begins and ends, which record is the first of some time
// (ListOffsets), and that it begin later (DeleteRecords).
// Source: Partition.fetchOffsetForTimestamp, deleteRecordsOnLeader, lowWatermarkIfLeader;
// ReplicaManager.fetchOffset; KIP-79, KIP-107, KIP-207, KIP-405, KIP-734.
#include <algorithm>
#include <string>

#include "model/base/messages/list_offsets.h"
#include "model/base/observations/replicas.h"
#include "model/base/switches/rules/broker.h"
#include "model/base/switches/rules/open.h"
#include "model/base/switches/rules/replication.h"
#include "model/base/switches/rules/tiered.h"
#include "model/base/words/leader.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka {

// -- ListOffsets --------------------------------------------------------------------------------

void Partition::list_offsets(ReplicaContext const& at, ListOffsetsRequest const& request,
                             ListOffsetsPartition const& wanted,
                             ListOffsetsPartitionResponse& response) const
{
    // KIP-405 has named the least of what stands for a time.
    if (wanted.timestamp < (at.switches[rule::lists_pending_upload_offset]
                                ? earliest_pending_upload_timestamp
                                : latest_tiered_timestamp)) {
        response.error = Error::unsupported_version;
        return;
    }
    response.error = check_epoch(wanted.current_leader_epoch);
    if (response.error == Error::none && !is_leader() && request.replica != debugging_replica)
        response.error = Error::not_leader_or_follower;
    if (response.error != Error::none)
        return;
    if (wanted.timestamp <= earliest_local_timestamp && tiered())
        return list_tier_offset(wanted.timestamp, response);
    switch (wanted.timestamp) {
    case latest_timestamp:
        return list_latest(at, request, response);
    case earliest_timestamp:
    case earliest_local_timestamp:
        response.offset = log_.start();
        if (auto const& epochs = log_.epochs().entries();
            !epochs.empty() && epochs.front().start <= log_.start())
            response.leader_epoch = epochs.front().epoch;
        return;
    case latest_tiered_timestamp:
    case earliest_pending_upload_timestamp:
        return;  // Nothing is tiered.
    default:
        return list_by_time(at, request, wanted, response);
    }
}

// KIP-207: the true high watermark may be further, and an end must not be seen to go back.
bool Partition::end_is_uncertain(ReplicaContext const& at, ListOffsetsRequest const& request) const
{
    return request.replica == no_broker && at.switches[rule::latest_offset_waits_for_epoch_start] &&
           log_.high_watermark() < leader_role()->epoch_start;
}

Offset Partition::last_fetchable(ListOffsetsRequest const& request) const
{
    if (request.replica != no_broker)
        return log_.end();
    return request.read_committed ? log_.last_stable_offset() : log_.high_watermark();
}

void Partition::list_latest(ReplicaContext const& at, ListOffsetsRequest const& request,
                            ListOffsetsPartitionResponse& response) const
{
    if (end_is_uncertain(at, request)) {
        response.error = Error::offset_not_available;
        at.out.note(words::EndUncertain{.partition = name(),
                                        .high_watermark = log_.high_watermark(),
                                        .epoch_start = leader_role()->epoch_start,
                                        .epoch = leader_epoch_});
        return;
    }
    response.offset = last_fetchable(request);
    response.leader_epoch = leader_epoch_;
    if (request.replica == no_broker && !request.read_committed)
        at.out.observe(LatestOffsetTold{at.self, id_, leader_epoch_, response.offset});
}

// What is found beyond the end that may be read is as good as not found; and while that end is
// uncertain after an election nothing is known of it at all.
void Partition::list_by_time(ReplicaContext const& at, ListOffsetsRequest const& request,
                             ListOffsetsPartition const& wanted,
                             ListOffsetsPartitionResponse& response) const
{
    auto const found = wanted.timestamp == max_timestamp ? log_.offset_of_latest_time()
                                                         : log_.offset_by_time(wanted.timestamp);
    using Answer = words::OffsetByTime::Answer;
    words::OffsetByTime fact{
        .partition = name(), .high_watermark = log_.high_watermark(), .answer = Answer::told};
    if (wanted.timestamp != max_timestamp)
        fact.asked = wanted.timestamp;
    if (found) {
        fact.found = found->offset;
        fact.found_time = found->timestamp_ms;
    }
    if (!found || found->offset >= last_fetchable(request)) {
        if (end_is_uncertain(at, request))
            response.error = Error::offset_not_available;
        fact.answer = response.error == Error::none ? Answer::none : Answer::unknown_yet;
        at.out.note(fact);
        return;
    }
    response.timestamp = found->timestamp_ms;
    response.offset = found->offset;
    response.leader_epoch = found->leader_epoch;
    at.out.note(fact);
}

// -- DeleteRecords ------------------------------------------------------------------------------

// Raised in memory and told to followers; the checkpoint file learns of it in its turn, so that it
// may be forgotten when all in-sync replicas crash before that (UnifiedLog says so too).
Partition::DeletedRecords Partition::delete_records(ReplicaContext const& at, Offset before)
{
    DeletedRecords deleted;
    if (!is_leader()) {
        deleted.error = Error::not_leader_or_follower;
        return deleted;
    }
    Offset const high_watermark = log_.high_watermark();
    Offset const to = before == delete_to_high_watermark ? high_watermark : before;
    bool const allowed =
        topic().cleanup_policy.deletes ||
        (at.switches[rule::deletes_where_nothing_cleans] && !topic().cleanup_policy.compacts);
    if (!allowed)
        deleted.error = Error::policy_violation;
    else if (to < Offset{0} || to > high_watermark)
        deleted.error = Error::offset_out_of_range;
    if (deleted.error != Error::none) {
        at.out.note(words::DeletionRefused{.partition = name(),
                                           .before = to,
                                           .error = deleted.error,
                                           .compacts = topic().cleanup_policy.compacts,
                                           .high_watermark = high_watermark});
        return deleted;
    }
    Offset const start = log_.start();
    deleted.raised = log_.raise_start(to, at.out);
    deleted.required = to;
    deleted.low_watermark = low_watermark(at);
    if (deleted.raised && at.switches[rule::log_start_written_at_once])
        at.out.arm(timer(TimerKind::log_start_checkpoint), {});
    if (deleted.raised)
        at.out.observe(LogStartRaised{at.self, id_, leader_epoch_,
                                      LogStartReason::client_record_deletion, start, log_.start(),
                                      high_watermark});
    at.out.note(words::RecordsDeleted{.partition = name(),
                                      .before = to,
                                      .was = start,
                                      .start = log_.start(),
                                      .high_watermark = high_watermark});
    if (at.out.listening() && deleted.low_watermark < to)
        at.out.note(words::DeletionWaits{.partition = name(),
                                         .low_watermark = deleted.low_watermark,
                                         .for_them = late_starters(at, to)});
    return deleted;
}

// MetadataCache.hasAliveBroker.
bool Partition::holds_low_watermark(ReplicaContext const& at, RemoteReplica const& remote) const
{
    BrokerEntry const* const entry = at.brokers.find(remote.broker);
    return entry != nullptr && !entry->fenced;
}

Offset Partition::low_watermark(ReplicaContext const& at) const
{
    Offset low = log_.start();
    if (move_.future_start != no_offset)
        low = std::min(low, move_.future_start);
    for (RemoteReplica const& remote : leader_role()->remotes)
        if (remote.log_start < low && holds_low_watermark(at, remote))
            low = remote.log_start;
    return low;
}

// The live replicas whose logs start before that, and where.
std::vector<std::pair<BrokerId, Offset>> Partition::late_starters(ReplicaContext const& at,
                                                                  Offset before) const
{
    std::vector<std::pair<BrokerId, Offset>> late;
    for (RemoteReplica const& remote : leader_role()->remotes)
        if (remote.log_start < before && holds_low_watermark(at, remote))
            late.emplace_back(remote.broker, remote.log_start);
    return late;
}

}  // namespace odradek::kafka
