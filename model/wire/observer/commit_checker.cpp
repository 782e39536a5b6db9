#include "model/wire/observer/commit_checker.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/check/groups/committed_offsets.h"
#include "model/observations/controller.h"
#include "model/protocol/transaction_state.h"
#include "sim/trace/one_line.h"

namespace odradek::kafka::wire {

bool CommitChecker::History::allows(Offset offset) const
{
    return std::any_of(candidates.rbegin(), candidates.rend(),
                       [&](auto const& one) { return one.second.offset == offset; });
}

void CommitChecker::History::decide(std::uint64_t dispatched, bool committed)
{
    auto const commit = candidates.lower_bound(dispatched);
    if (commit == candidates.end() || commit->first != dispatched)
        return;  // A later commit has replaced it.
    (committed ? confirmed : aborted) = commit->second;
    if (committed)
        std::erase_if(candidates,
                      [&](auto const& one) { return one.second.ordered_by < dispatched; });
    else
        candidates.erase(dispatched);
}

void CommitChecker::allow_deletion(Key const& key)
{
    if (auto const known = histories_.find(key); known != histories_.end())
        known->second.may_be_deleted = true;
}

void CommitChecker::see(Observation const& observation)
{
    if (auto const* const deleted = get_if<OffsetDeleted>(&observation)) {
        allow_deletion({deleted->group, deleted->partition});
    } else if (auto const* const expired = get_if<OffsetExpired>(&observation)) {
        allow_deletion({expired->group, expired->partition});
    } else if (auto const* const topic = get_if<TopicDeleted>(&observation)) {
        deleted_topics_.insert(topic->name);
    } else if (auto const* const assigned = get_if<PartitionsAssigned>(&observation)) {
        simulated_groups_.insert(assigned->group);
    } else if (auto const* const change = get_if<PartitionChanged>(&observation)) {
        if (change->unclean)
            uncleanly_elected_.insert(change->partition.topic);
    } else if (auto const* const commit = get_if<OffsetCommitted>(&observation);
               commit != nullptr && commit->generation < 0 && !commit->transactional) {
        // A timeline step may have reset the group's offsets.
        History& history = histories_[{commit->group, commit->partition}];
        ++clock_;
        history.candidates.emplace(clock_, Commit{commit->offset, false, clock_});
    }
}

void CommitChecker::on_dispatched(ObserverContext const& context, std::string const& group,
                                  std::vector<OffsetCommitPartition> const& partitions,
                                  KnownPartitions const& known,
                                  std::optional<TransactionSerial> transaction)
{
    Request request{++clock_, group, {}, transaction};
    for (OffsetCommitPartition const& part : partitions) {
        if (!known.contains(part.partition))
            continue;
        request.partitions.insert(part.partition);
        // A transactional commit waits for verification, so later commits can overtake it.
        histories_[{group, part.partition}].candidates.emplace(
            clock_,
            Commit{part.offset, transaction.has_value(), transaction ? UINT64_MAX : clock_});
    }
    in_flight_.emplace(context.origin.connection, std::move(request));
}

static bool commit_may_be_written(Error error)
{
    return error == Error::none || error == Error::request_timed_out ||
           error == Error::not_coordinator || error == Error::coordinator_not_available ||
           error == Error::unknown_server_error;
}

std::vector<CommitOffset> CommitChecker::on_response(ObserverContext const& context,
                                                     std::uint32_t client,
                                                     std::vector<CommittedPartition> const& results)
{
    auto const oldest = in_flight_.lower_bound(context.origin.connection);
    if (oldest == in_flight_.end() || oldest->first != context.origin.connection)
        return {};
    Request request = std::move(in_flight_.extract(oldest).mapped());
    std::set<TopicPartition> accepted;
    std::set<TopicPartition> written;
    for (CommittedPartition const& result : results) {
        if (result.error == Error::none && request.partitions.contains(result.partition))
            accepted.insert(result.partition);
        if (commit_may_be_written(result.error))
            written.insert(result.partition);
    }
    std::vector<CommitOffset> offsets;
    for (TopicPartition const partition : request.partitions) {
        History& history = histories_[{request.group, partition}];
        if (!written.contains(partition))
            history.candidates.erase(request.dispatched);
        for (auto [one, last] = history.candidates.equal_range(request.dispatched); one != last;
             ++one) {
            Commit& commit = one->second;
            commit = {commit.offset, commit.transactional, std::min(commit.ordered_by, clock_),
                      client, context.now};
            if (accepted.contains(partition))
                offsets.push_back({partition, commit.offset});
        }
        if (!request.transaction && accepted.contains(partition))
            history.decide(request.dispatched, true);
    }
    request.partitions = std::move(accepted);
    if (TransactionSerial const transaction = request.transaction.value_or(0); transaction != 0)
        undecided_[transaction].push_back(std::move(request));
    return offsets;
}

void CommitChecker::on_closed(ConnectionId connection) { in_flight_.erase(connection); }

void CommitChecker::on_transaction_end(TransactionSerial transaction, bool committed)
{
    if (auto const requests = undecided_.extract(transaction))
        for (Request const& request : requests.mapped())
            for (TopicPartition const partition : request.partitions)
                histories_[{request.group, partition}].decide(request.dispatched, committed);
}

void CommitChecker::finish(check::ClusterEnd const& end, KnownPartitions const& known,
                           Names const& names, check::Verdicts& verdicts) const
{
    std::string const log_name{consumer_offsets_topic_name};
    TopicId const log = names.topic_id(log_name);
    if (histories_.empty() || deleted_topics_.contains(log_name) ||
        uncleanly_elected_.contains(log))
        return;
    bool began_empty = true;
    for (check::PartitionEnd const& partition : end.partitions) {
        if (partition.partition.topic != log)
            continue;
        check::ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader);
        if (leader == nullptr || !leader->running)
            return;
        began_empty &= known.initial_end(partition.partition) == Offset{0};
    }
    check::CommittedOffsets const committed(end, names);
    for (auto const& [key, history] : histories_) {
        auto const& [group, partition] = key;
        if (simulated_groups_.contains(group) ||
            deleted_topics_.contains(names.topic(partition.topic)))
            continue;
        std::optional<Offset> const actual = committed.of(group, partition);
        bool const shows_aborted =
            began_empty && history.aborted && actual == history.aborted->offset;
        std::optional<Commit> const& commit = shows_aborted ? history.aborted : history.confirmed;
        if (!commit)
            continue;
        LawId const invariant =
            commit->transactional ? law("txn-atomic") : law("committed-offset-monotonic");
        verdicts.exercised(invariant);
        if (actual ? history.allows(*actual) : history.may_be_deleted)
            continue;
        verdicts.violated(
            invariant,
            check::violation_of(
                partition, {end.time, 0}, 1,
                fmt::format("group {}: the commit of offset {} for {} by {} was acknowledged at "
                            "{}{}, but the final committed offset is {}",
                            sim::one_line(group), commit->offset.value, names.partition(partition),
                            names.client(commit->client), to_string(commit->acknowledged),
                            shows_aborted ? " and then aborted" : "",
                            actual ? std::to_string(actual->value) : "missing")));
    }
}

}  // namespace odradek::kafka::wire
