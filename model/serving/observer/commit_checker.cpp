#include "model/serving/observer/commit_checker.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/controller.h"
#include "model/base/protocol/transaction_state.h"
#include "model/check/groups/committed_offsets.h"
#include "sim/trace/one_line.h"

namespace odradek::kafka::serving {

bool CommitChecker::History::allows(Offset offset) const
{
    if (offset == no_offset && deleted_at >= confirmed_at)
        return true;
    return std::any_of(candidates.rbegin(), candidates.rend(),
                       [&](auto const& candidate) { return candidate.second.offset == offset; });
}

void CommitChecker::History::decide(std::uint64_t dispatched, bool committed)
{
    auto const commit = candidates.lower_bound(dispatched);
    if (commit == candidates.end() || commit->first != dispatched)
        return;  // A later commit has replaced it.
    (committed ? confirmed : aborted) = commit->second;
    if (!committed) {
        candidates.erase(dispatched);
        return;
    }
    confirmed_at = dispatched;
    std::erase_if(candidates,
                  [&](auto const& candidate) { return candidate.second.ordered_by < dispatched; });
}

void CommitChecker::allow_deletion(Key const& key)
{
    if (auto const known = histories_.find(key); known != histories_.end())
        known->second.deleted_at = clock_;
}

void CommitChecker::observe(Observation const& observation)
{
    if (auto const* const deleted = get_if<OffsetDeleted>(&observation)) {
        allow_deletion({deleted->group, deleted->partition});
    } else if (auto const* const expired = get_if<OffsetExpired>(&observation)) {
        allow_deletion({expired->group, expired->partition});
    } else if (auto const* const topic = get_if<TopicDeleted>(&observation)) {
        deleted_topics_.insert(topic->name);
    } else if (auto const* const assigned = get_if<PartitionsAssigned>(&observation)) {
        simulated_groups_.insert(assigned->group);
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
        for (auto [candidate, last] = history.candidates.equal_range(request.dispatched);
             candidate != last; ++candidate) {
            Commit& commit = candidate->second;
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

void CommitChecker::on_closed(ConnectionId connection)
{
    in_flight_.erase(connection);
    std::erase_if(fetches_, [&](auto const& fetch) { return fetch.first.first == connection; });
}

void CommitChecker::on_transaction_end(TransactionSerial transaction, bool committed)
{
    if (auto const requests = undecided_.extract(transaction))
        for (Request const& request : requests.mapped())
            for (TopicPartition const partition : request.partitions)
                histories_[{request.group, partition}].decide(request.dispatched, committed);
}

void CommitChecker::on_fetch_dispatched(Origin const& origin,
                                        kafka::OffsetFetchRequest const& request,
                                        OffsetsTopic const& log)
{
    Fetch fetch;
    if (log.coordinators().is_deposed(origin.broker, request.group))
        fetch.stale_reason = "it did not know that it was no longer the coordinator";
    else if (!request.require_stable && log.is_catching_up(request.group))
        fetch.stale_reason = "it had just been elected, and the request did not set require_stable";
    std::set const requested(request.partitions.begin(), request.partitions.end());
    for (auto entry = histories_.lower_bound({request.group, {metadata_topic, 0}});
         entry != histories_.end() && entry->first.first == request.group; ++entry) {
        auto const& [key, history] = *entry;
        // The markers of a transaction are written after the EndTxn response.
        if ((request.all || requested.contains(key.second)) && history.confirmed &&
            (request.require_stable || !history.confirmed->transactional))
            fetch.histories.emplace(key.second, history);
    }
    fetches_.emplace(std::pair(origin.connection, request.group), std::move(fetch));
}

void CommitChecker::on_fetch_response(Context const& context, Origin const& origin,
                                      std::string const& group,
                                      kafka::OffsetFetchResponse const& response)
{
    auto const [oldest, last] = fetches_.equal_range({origin.connection, group});
    if (oldest == last)
        return;
    Fetch const fetch = std::move(fetches_.extract(oldest).mapped());
    if (response.error != Error::none || simulated_groups_.contains(group))
        return;
    for (FetchedOffset const& fetched : response.partitions) {
        auto const before = fetch.histories.find(fetched.partition);
        if (fetched.error != Error::none || before == fetch.histories.end())
            continue;
        Key const key{group, fetched.partition};
        Commit const& commit = *before->second.confirmed;
        context.findings.verdicts.exercised(invariant_of(commit));
        if (!before->second.allows(fetched.offset) && !histories_.at(key).allows(fetched.offset))
            report(context, key, commit,
                   fmt::format(", but broker-{} responded to a later OffsetFetch with offset {}",
                               origin.broker.value, fetched.offset.value),
                   fetch.stale_reason);
    }
}

LawId CommitChecker::invariant_of(Commit const& commit)
{
    return commit.transactional ? law("txn-atomic") : law("committed-offset-monotonic");
}

// If Kafka does not promise to keep the commit, its loss is a notice.
void CommitChecker::report(Context const& context, Key const& key, Commit const& commit,
                           std::string const& outcome, char const* stale_reason) const
{
    auto const& [group, partition] = key;
    std::string const topic = context.names.topic(partition.topic);
    if (context.partitions.find(topic, partition.partition) != partition)
        return;  // Offsets are deleted with their topic.
    if (deleted_topics_.contains(std::string{consumer_offsets_topic_name}))
        stale_reason = "__consumer_offsets was deleted";
    else if (context.log.had_unclean_election(group))
        stale_reason = "__consumer_offsets had an unclean election";
    else if (deleted_topics_.contains(topic))
        stale_reason =
            "the topic was recreated, and the coordinator may have deleted its offsets late";
    std::string what =
        fmt::format("group {}: the commit of offset {} for {} by {} was acknowledged at {}{}",
                    sim::one_line(group), commit.offset.value, context.names.partition(partition),
                    context.names.client(commit.client), to_string(commit.acknowledged), outcome);
    if (stale_reason != nullptr)
        context.findings.notice("stale-committed-offset", sim::one_line(group),
                                what + "; " + stale_reason);
    else
        context.findings.verdicts.violated(
            invariant_of(commit),
            concerning({.group = group, .offset = commit.offset},
                       check::violation_of(partition, {context.now, 0}, 1, std::move(what))));
}

void CommitChecker::finish(Context const& context, check::ClusterEnd const& end) const
{
    if (histories_.empty())
        return;
    Names const& names = context.names;
    std::set<TopicPartition> online;
    for (check::PartitionEnd const& partition : end.partitions)
        if (auto const* const leader = end.replica(partition.partition, partition.leader);
            leader != nullptr && leader->running)
            online.insert(partition.partition);
    check::CommittedOffsets const committed(end, names);
    for (auto const& [key, history] : histories_) {
        auto const& [group, partition] = key;
        std::optional<TopicPartition> const log = context.log.partition_of(group);
        if (!log || simulated_groups_.contains(group))
            continue;
        std::optional<Offset> const actual = committed.of(group, partition);
        bool const shows_aborted = context.partitions.initial_end(*log) == Offset{0} &&
                                   history.aborted && actual == history.aborted->offset;
        std::optional<Commit> const& commit = shows_aborted ? history.aborted : history.confirmed;
        if (!commit)
            continue;
        context.findings.verdicts.exercised(invariant_of(*commit));
        if (!history.allows(actual.value_or(no_offset)))
            report(context, key, *commit,
                   fmt::format("{}, but the final committed offset is {}",
                               shows_aborted ? " and then aborted" : "",
                               actual ? std::to_string(actual->value) : "missing"),
                   online.contains(*log) ? nullptr : "the group has no coordinator");
    }
}

}  // namespace odradek::kafka::serving
