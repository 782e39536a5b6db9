// Checks a group's committed offsets, and the processing of the records below them.
#include "model/check/groups/groups.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/protocol/transaction_state.h"
#include "model/base/words/reset_reason.h"

namespace odradek::kafka::check {

namespace {

void remove_offsets(OffsetRanges& offsets, std::int64_t from, std::int64_t to)
{
    OffsetRanges others;
    auto const keep = [&](std::int64_t begin, std::int64_t end) { others.add(begin, end); };
    offsets.for_each(0, from, keep);
    offsets.for_each(to, INT64_MAX, keep);
    offsets = std::move(others);
}

}  // namespace

std::string GroupLaws::committer_text(std::string const& group, Commit const& commit,
                                      Names const& names) const
{
    if (commit.member.empty())
        return commit.transactional ? "a transaction" : "a client outside the group";
    auto const client = members_.find(commit.member);
    return fmt::format("{} in {}",
                       client == members_.end() ? commit.member : names.client(client->second),
                       generation_text(group, commit.generation));
}

void GroupLaws::acknowledged(Fact const& fact, OffsetsAcknowledged const& now)
{
    for (CommitOffset const& entry : now.offsets) {
        Progress& progress = progress_[now.group][entry.partition];
        if (entry.offset.value <= progress.acknowledged || progress.is_shared)
            continue;
        // The response to a commit from before a seek can arrive after the next commit is applied.
        if (entry.offset.value > progress.committed &&
            progress.seeks.was_rewound_from(entry.offset.value))
            continue;
        progress.acknowledged = entry.offset.value;
        progress.acknowledged_at = {fact.time, fact.event};
    }
}

// A lost commit counts even if no member fetches the offset before the next commit.
void GroupLaws::on_leader(Fact const& fact, BecameLeader const& leader, Names const& names,
                          Verdicts& verdicts)
{
    if (names.topic(leader.partition.topic) != consumer_offsets_topic_name)
        return;
    Epoch& epoch = coordinator_epochs_[leader.partition];
    if (leader.leader_epoch < epoch)
        return;
    epoch = leader.leader_epoch;
    for (auto& [group, partitions] : progress_) {
        if (coordinators_.partition_of(group) != leader.partition.partition)
            continue;
        for (auto& [id, progress] : partitions) {
            if (progress.committed < 0 || progress.record.second <= leader.log_end)
                continue;
            progress.record.second = leader.log_end;
            std::string const commit =
                fmt::format("offset {} of {}", progress.last_commit.offset, names.partition(id));
            verdicts.violated(
                law("committed-offset-monotonic"),
                concerning(
                    {.group = group},
                    violation_at(
                        fact, id,
                        fmt::format(
                            "group {}: broker-{} became its coordinator without the commit of {}",
                            group, leader.broker.value, commit),
                        {{progress.last_commit.at, commit + " is committed"},
                         {{fact.time, fact.event},
                          fmt::format("broker-{} leads {} with log end offset {}",
                                      leader.broker.value, names.partition(leader.partition),
                                      leader.log_end.value)}})));
        }
    }
}

// Builds the evidence: the group's acknowledged commit, and the result that contradicts it.
std::vector<Proof> GroupLaws::against_what_it_knew(Fact const& fact, Progress const& progress,
                                                   std::string const& where, std::string told)
{
    return {{progress.acknowledged_at, fmt::format("the commit of offset {} for {} is acknowledged",
                                                   progress.acknowledged, where)},
            {{fact.time, fact.event}, std::move(told)}};
}

// A former owner can receive a delayed response that was correct when the coordinator sent it.
bool GroupLaws::is_former_owner(std::string const& group, Progress const& progress,
                                std::uint32_t client) const
{
    auto const own_entry = progress.owners.find(client);
    return own_entry == progress.owners.end() || is_gone(group, own_entry->second) ||
           std::any_of(progress.owners.begin(), progress.owners.end(), [&](auto const& owner) {
               return owner.second.generation > own_entry->second.generation;
           });
}

void GroupLaws::on_reset(Fact const& fact, OffsetReset const& reset, Names const& names,
                         Verdicts& verdicts)
{
    auto const group = groups_.find(reset.client);
    if (group == groups_.end())
        return;
    Progress& progress = progress_[group->second][reset.partition];
    if (auto const seek = progress.seeks.on_reset(reset))
        return on_seek(progress, *seek);
    // A seek beyond the end of the log has not skipped the records that arrive later.
    if (auto const seek = progress.seeks.take_overshoot(reset))
        remove_offsets(progress.processed, std::max(seek->from, reset.to.value), seek->to);
    if (reset.reason == words::ResetReason::nothing_committed && progress.acknowledged >= 0 &&
        is_former_owner(group->second, progress, reset.client)) {
        progress.processed.add(progress.start, reset.to.value);
        return;
    }
    forgotten(fact, reset, names, verdicts);
    begins_at(group->second, reset.partition, reset.to.value, true);
}

void GroupLaws::on_move(PositionMoved const& moved)
{
    auto const group = groups_.find(moved.client);
    if (group == groups_.end())
        return;
    // The records that it had read are no longer in the log (KIP-320), which may be that of another
    // topic of the same name. It reads and commits anew from there.
    if (moved.truncated)
        return begins_at(group->second, moved.partition, moved.to.value, true);
    Progress& progress = progress_[group->second][moved.partition];
    if (auto const seek = progress.seeks.on_move(moved, progress.committed))
        on_seek(progress, *seek);
}

// The records that were polled before a seek must still be processed before their commit.
void GroupLaws::on_seek(Progress& progress, Seeks::Move seek)
{
    if (progress.start < 0)
        progress.start = seek.to;
    if (seek.from < seek.to)
        progress.processed.add(seek.from, seek.to);
}

bool GroupLaws::rewinds(Progress& progress, Seeks::Move commits,
                        std::optional<std::uint32_t> client)
{
    if (!progress.seeks.take_rewind(commits, client))
        return false;
    progress.committed = commits.to;
    progress.acknowledged = std::min(progress.acknowledged, commits.to);
    return true;
}

void GroupLaws::went_on(Fact const& fact, PositionFromCommitted const& now, Names const& names,
                        Verdicts& verdicts)
{
    Progress& progress = progress_[now.group][now.partition];
    verdicts.exercised(law("committed-offset-monotonic"));
    bool const outdated = is_former_owner(now.group, progress, now.client);
    // A new coordinator can have loaded the commit after a seek, which nobody has reported.
    if (now.offset.value < progress.acknowledged && !outdated &&
        !rewinds(progress, {progress.acknowledged, now.offset.value}, std::nullopt)) {
        std::string const client_name = names.client(now.client);
        std::string const partition_name = names.partition(now.partition);
        verdicts.violated(
            law("committed-offset-monotonic"),
            concerning(
                {.group = now.group},
                violation_at(
                    fact, now.partition,
                    fmt::format("group {}: {} resumed at offset {} of {}, although the commit of "
                                "offset {} was acknowledged",
                                now.group, client_name, now.offset.value, partition_name,
                                progress.acknowledged),
                    against_what_it_knew(
                        fact, progress, partition_name,
                        fmt::format("{} fetches the committed offset and receives {}", client_name,
                                    now.offset.value)))));
    }
    begins_at(now.group, now.partition, now.offset.value, false);
}

void GroupLaws::begins_at(std::string const& group, TopicPartition partition, std::int64_t at,
                          bool reset)
{
    Progress& progress = progress_[group][partition];
    if (progress.start < 0 || at < progress.start)
        progress.start = at;
    if (!reset)
        return;
    // GroupAccounts checks the records that a reset skips. Commits may go back to its offset.
    progress.processed.add(progress.start, at);
    progress.committed = -1;
    progress.acknowledged = -1;
}

// Reports a member that finds no committed offset, although the group has not been empty since an
// acknowledged commit.
void GroupLaws::forgotten(Fact const& fact, OffsetReset const& reset, Names const& names,
                          Verdicts& verdicts)
{
    std::string const& group = groups_[reset.client];
    Progress const& progress = progress_[group][reset.partition];
    if (reset.reason != words::ResetReason::nothing_committed)
        return;
    verdicts.exercised(law("committed-offset-monotonic"));
    if (progress.acknowledged < 0)
        return;
    std::string const client_name = names.client(reset.client);
    std::string const partition_name = names.partition(reset.partition);
    verdicts.violated(
        law("committed-offset-monotonic"),
        concerning(
            {.group = group},
            violation_at(fact, reset.partition,
                         fmt::format("group {}: {} found no committed offset for {} and reset to "
                                     "offset {}, although "
                                     "the commit of offset {} was acknowledged and the group has "
                                     "not been empty since",
                                     group, client_name, partition_name, reset.to.value,
                                     progress.acknowledged),
                         against_what_it_knew(fact, progress, partition_name,
                                              fmt::format("{} finds no committed offset for {}",
                                                          client_name, partition_name)))));
}

// KIP-211, KAFKA-13636: an offset is kept while a member may need it, and for the retention period
// after the group becomes empty.
void GroupLaws::expired(Fact const& fact, OffsetExpired const& now, Names const& names,
                        Verdicts& verdicts)
{
    verdicts.exercised(law("offset-retention-kept"));
    Progress const& progress = progress_[now.group][now.partition];
    State const state = states_[now.group];
    bool const empty = state.is == GroupState::empty;
    bool const had_members = empty && !assigning_.contains(now.group);
    Moment const since = had_members ? state.since : progress.last_commit.at;
    bool const rebalancing = !empty && state.is != GroupState::stable;
    // Allows for clock skew between brokers. Our choice: retention is configured in minutes.
    constexpr sim::Duration slack{1'000'000'000};
    // The retention of a restored offset began at an unknown time before the run.
    bool const restored = names.has_external_clients() && progress.last_commit.at.event == 0;
    bool const early = !restored && fact.time - since.time + slack < now.retention;
    if (!rebalancing && !early && (empty || progress.owners.empty()))
        return;
    constexpr std::int64_t minute = 60'000'000'000;
    std::string const partition_name = names.partition(now.partition);
    std::string circumstances = early ? fmt::format("after {}", to_ms(fact.time - since.time))
                                      : std::string("while a member owned the partition");
    if (rebalancing)
        circumstances = "during a rebalance";
    std::vector<Proof> proofs{
        {progress.last_commit.at,
         fmt::format("offset {} of {} is committed by {}", progress.last_commit.offset,
                     partition_name, committer_text(now.group, progress.last_commit, names))},
        {{fact.time, fact.event},
         fmt::format("broker-{} expires the committed offset", now.broker.value)}};
    if (had_members)
        proofs.push_back({since, "the last member leaves the group"});
    verdicts.violated(
        law("offset-retention-kept"),
        concerning(
            {.group = now.group},
            violation_at(
                fact, now.partition,
                fmt::format("group {}: coordinator broker-{} expired the committed offset for "
                            "{} {}, with offsets.retention.minutes={}",
                            now.group, now.broker.value, partition_name, circumstances,
                            now.retention.ns / minute),
                std::move(proofs))));
}

void GroupLaws::see(RecordsConsumed const& poll)
{
    auto const group = groups_.find(poll.client);
    if (group == groups_.end())
        return;
    auto& partitions = progress_[group->second];
    auto const known = partitions.find(poll.partition);
    if (known == partitions.end() || !known->second.promises_at_most_once())
        return;
    Progress& progress = known->second;
    for (BatchRef const& batch : poll.batches) {
        add_records(progress.polled_records, *batch, poll.from, poll.to);
        std::uint64_t const before = progress.polled_identities.size();
        std::uint64_t const count = progress.polled_identities.add(*batch, poll.from, poll.to);
        std::int64_t const from = std::max(poll.from, batch->base_offset).value;
        std::int64_t const to = std::min(poll.to, batch->end_offset()).value;
        if (count == 0 || progress.polled_identities.size() != before + count ||
            progress.processed_records.count(from, to) == 0)
            continue;
        // After a truncation, new records have these offsets.
        remove_offsets(progress.processed_records, from, to);
    }
}

void GroupLaws::processed(Fact const& fact, RecordsProcessed const& done, Names const& names,
                          Verdicts& verdicts)
{
    Progress& progress = progress_[done.group][done.partition];
    progress.processed.add(done.from.value, done.to.value);
    if (!progress.promises_at_most_once() || progress.is_shared)
        return;
    verdicts.exercised(law("double-processing"));
    std::int64_t repeated = 0;
    progress.polled_records.for_each(done.from.value, done.to.value, [&](auto from, auto to) {
        progress.processed_records.for_each(from, to, [&](auto begin, auto end) {
            for (std::int64_t offset = begin; offset < end; ++offset)
                repeated += progress.seeks.take_repeat(offset) ? 0 : 1;
        });
        progress.processed_records.add(from, to);
    });
    if (repeated == 0)
        return;
    verdicts.violated(
        law("double-processing"),
        concerning(
            {.group = done.group},
            violation_of(done.partition, {fact.time, fact.event},
                         static_cast<std::uint64_t>(repeated),
                         fmt::format("group {} (at-most-once): {} processed {} of {}, although the "
                                     "group had already processed {} of these records",
                                     done.group, names.client(done.client),
                                     offsets_text(done.from.value, done.to.value),
                                     names.partition(done.partition), repeated))));
}

void GroupLaws::committed(Fact const& fact, OffsetCommitted const& now, Names const& names,
                          Verdicts& verdicts)
{
    Progress& progress = progress_[now.group][now.partition];
    if (now.record_end != no_offset) {
        // A new coordinator reports its predecessor's commits again, so skip those. A record that
        // replaced one of them in the log would have a later epoch.
        std::pair const record{now.record_epoch, now.record_end};
        if (record <= progress.record)
            return;
        progress.record = record;
    }
    std::int64_t const offset = now.offset.value;
    std::string const partition_name = names.partition(now.partition);
    Commit const before = std::exchange(
        progress.last_commit,
        {now.member, now.transactional, now.generation, offset, {fact.time, fact.event}});
    auto const commit_proof = [&](Commit const& commit) {
        return Proof{commit.at,
                     fmt::format("offset {} of {} is committed by {}", commit.offset,
                                 partition_name, committer_text(now.group, commit, names))};
    };
    if (now.member.empty() && now.generation < 0 && !now.transactional &&
        !assigning_.contains(now.group)) {
        // An operator reset the offset of an empty group, so tracking restarts there.
        progress.committed = progress.acknowledged = progress.start = offset;
        progress.processed = progress.processed_records = {};
        return;
    }
    if (progress.is_shared)  // Another consumer may have been further.
        progress.committed = progress.acknowledged = -1;
    verdicts.exercised(law("committed-offset-monotonic"));
    auto const committer = members_.find(now.member);
    if (offset < progress.committed && !rewinds(progress, {progress.committed, offset},
                                                now.member.empty() || committer == members_.end()
                                                    ? std::nullopt
                                                    : std::optional{committer->second}))
        verdicts.violated(
            law("committed-offset-monotonic"),
            concerning({.group = now.group},
                       violation_at(
                           fact, now.partition,
                           fmt::format("group {}: the committed offset for {} decreased from {} to "
                                       "{} in a commit by {}",
                                       now.group, partition_name, progress.committed, offset,
                                       committer_text(now.group, progress.last_commit, names)),
                           {commit_proof(before), commit_proof(progress.last_commit)})));
    progress.committed = offset;
    if (!progress.promises_at_least_once() || progress.start < 0 ||
        progress.seeks.is_overshoot(offset))
        return;
    verdicts.exercised(law("early-commit"));
    std::int64_t const processed_end = progress.processed.end_from(progress.start);
    if (offset > processed_end) {
        verdicts.violated(
            law("early-commit"),
            concerning(
                {.group = now.group},
                violation_of(now.partition, {fact.time, fact.event},
                             static_cast<std::uint64_t>(offset - processed_end),
                             fmt::format("group {}: {} was committed up to offset {} before a "
                                         "member had processed {}",
                                         now.group, partition_name, offset,
                                         offsets_text(processed_end, offset)),
                             {commit_proof(progress.last_commit)})));
    }
    // Report the gap only once, and check later commits independently.
    progress.processed.add(progress.start, offset);
}

}  // namespace odradek::kafka::check
