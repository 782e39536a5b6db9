#include "model/check/groups/group_accounts.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/check/groups/stale_keys.h"
#include "model/check/transactions/fates.h"

namespace odradek::kafka::check {

namespace {

char const* skip_explanation(SkipReason reason)
{
    switch (reason) {
    case SkipReason::retention:
        return "retention deleted them before the group had read them";
    case SkipReason::lost_commit:
        return "the group's committed offset was lost, and auto.offset.reset moved past them";
    case SkipReason::offset_reset:
        return "auto.offset.reset moved past them";
    case SkipReason::early_commit:
        return "the group moved on after it had received them";
    default:
        return "the log had other records, or none, at these offsets when the group passed them";
    }
}

ViolationReason violation_reason(GroupProgress::Skip const& skip, bool at_most_once)
{
    switch (skip.reason) {
    case SkipReason::retention:
        return ViolationReason::retention;
    case SkipReason::lost_commit:
        return ViolationReason::commit_lost;
    case SkipReason::offset_reset:
        return skip.commit_expired ? ViolationReason::commit_expired
                                   : ViolationReason::offset_reset;
    case SkipReason::early_commit:
        return at_most_once ? ViolationReason::at_most_once : ViolationReason::unspecified;
    default:
        return ViolationReason::unspecified;
    }
}

// A partition's log at the end of the run.
struct AuditedLog {
    TopicPartition id;
    GroupProgress::LogStart start;
    ReplicaEnd const* leader;  // Null: the partition is offline or deleted.
    bool is_deleted;
};

// An acknowledged record that Kafka has not lost.
struct ConsumerInput {
    RecordId id;
    std::int64_t offset;  // -1 if no client has learned it.
    sim::Instant sent;
    PartitionAccount::State state;
    bool is_superseded;  // Compaction has rightly removed it from at least one replica.
};

// Adds the records of one partition to the account of one group or reader.
class GroupAudit {
public:
    GroupAudit(Subscription const& subscription, AuditedLog const& log,
               ConsumerEvidence const& evidence, Account& account)
        : name_(subscription.name),
          resets_to_earliest_(subscription.resets_to_earliest),
          position_(subscription.partitions.at(log.id)),
          log_(log),
          account_(account)
    {
        static GroupProgress::Group const never_started;
        static GroupProgress::Partition const never_read;
        group_ = evidence.progress.groups().find(subscription.reader);
        group_ = group_ != nullptr ? group_ : &never_started;
        progress_ =
            group_->partitions.contains(log.id) ? &group_->partitions.at(log.id) : &never_read;
        if (position_.working_from < position_.working_to)
            unfinished_ = group_->work.unfinished_records(log.id);
        auto const* const inputs = evidence.transforms.inputs_of(subscription.reader.group);
        if (inputs != nullptr && inputs->contains(log.id)) {
            transformed_ = &inputs->at(log.id);
            if (!log.is_deleted)  // The final offsets do not include deleted topics.
                position_.committed = transformed_->committed;
        }
        account.consumption.reprocessed = group_->work.repeated().size();
        account.consumption.by_output = inputs != nullptr;
        account.consumption.has_external_members = group_->external;
    }

    void add(PartitionAccount const& partition, BatchSend const& send, BatchMarks marked)
    {
        RecordBatch const& batch = *send.batch;
        bool const is_compacted = partition.removals.compacted();
        auto const records = static_cast<std::uint64_t>(batch.record_count);
        if (!is_compacted && !batch.kept && marked.by_record == nullptr &&
            transformed_ == nullptr && group_->work.processed().count(batch) == records &&
            group_->work.repeated().count(batch) == 0) {
            if (partition.state_of(send, marked.common, 0) == &RecordAccount::lost)
                return;
            account_.consumption.received += records;
            return add_processed(InputOutcome::done, send.base().value, batch.record_count);
        }
        for (std::int32_t index = 0; index < batch.record_count; ++index) {
            ConsumerInput const input{
                batch.record(index),
                send.base() == no_offset ? -1 : send.base().value + batch.offset_delta(index),
                send.sent.time, partition.state_of(send, marked.of(index), index),
                (marked.of(index) & marks::cleaned) != 0 && partition.is_obsolete(send, index)};
            if (input.state == &RecordAccount::lost)
                continue;
            add_receipt(input, batch, index, is_compacted);
            if (group_->work.processed().contains(input.id))
                add_processed(input);
            else
                add_unprocessed(input, 1);
        }
    }

    // The outcome of a stored record can change only at a few offsets, so one record decides for
    // all up to the next of them.
    void add(StoredRecords::Partition const& stored)
    {
        std::set<std::int64_t> const bounds = outcome_bounds(stored);
        for (StoredRecords::Range const& range : stored.ranges)
            for (std::int64_t from = range.from.value;
                 from < range.to.value && range.state != &RecordAccount::lost;) {
                std::int64_t const count =
                    std::min(*bounds.upper_bound(from), range.to.value) - from;
                ConsumerInput const input{{stored.client, static_cast<std::uint64_t>(from)},
                                          from,
                                          {},
                                          range.state,
                                          false};
                std::optional<MissReason> const missed = miss_reason(input);
                Consumption& consumption = account_.consumption;
                (missed ? consumption.missed[*missed] : consumption.received) +=
                    static_cast<std::uint64_t>(count);
                if (group_->work.processed().contains(input.id))
                    add_processed(group_->work.repeated().contains(input.id)
                                      ? InputOutcome::repeated
                                      : InputOutcome::done,
                                  from, count);
                else
                    add_unprocessed(input, count);
                from += count;
            }
    }

    void finish(ConsumerEvidence const& evidence, Names const& names, Verdicts& verdicts)
    {
        // A record that was never acknowledged can have replaced the tombstone.
        if (log_.leader != nullptr && stale_keys_.count() != 0)
            for (auto const& [batch, fate] : fates_of(*log_.leader))
                if (fate == Fate::committed && batch->from_producer())
                    for (std::int32_t record = 0; record < batch->record_count; ++record)
                        stale_keys_.add(*batch, record, batch->offset(record).value,
                                        MissReason::not_yet);
        account_.stale_keys += stale_keys_.count();
        if (is_checked())
            report_skips(evidence.end.time, names, verdicts);
        add_aborted_reads(evidence.progress, evidence.end.time, names, verdicts);
    }

private:
    struct SkippedRecords {
        std::uint64_t records{0};
        std::int64_t first{INT64_MAX};
        std::int64_t last{0};
    };

    // Every offset with which classify() and miss_reason() compare that of a record.
    std::set<std::int64_t> outcome_bounds(StoredRecords::Partition const& stored) const
    {
        std::set<std::int64_t> bounds{
            stored.end.value,     position_.working_from, position_.working_to,
            position_.committed,  progress_->position,    progress_->committed,
            progress_->passed_to, log_.start.deleted_to,  log_.start.removed_to};
        for (GroupProgress::Skip const& skip : progress_->skips)
            bounds.insert({skip.from, skip.to, skip.deletion_requested_to});
        for (RecordSet const* const records :
             {&group_->received, &group_->work.processed(), &group_->work.repeated(), &unfinished_})
            records->stored(stored.client)
                .for_each(0, stored.end.value,
                          [&](std::int64_t from, std::int64_t to) { bounds.insert({from, to}); });
        return bounds;
    }

    // A reader commits nothing, so it promises nothing.
    bool is_checked() const { return account_.is_group() && !group_->external; }

    void report_skips(sim::Instant end, Names const& names, Verdicts& verdicts) const
    {
        verdicts.exercised(law("lost-processing"), has_processed_ || !losses_.empty());
        for (auto const& [key, loss] : losses_) {
            std::size_t const index = key.first;
            GroupProgress::Skip skip;
            skip.reason = key.second;
            skip.at = {end, 0};
            if (index < progress_->skips.size())
                skip = progress_->skips[index];
            std::string const partition_name = names.partition(log_.id);
            std::vector<Proof> proofs;
            if (skip.last_commit)
                proofs.push_back(
                    {*skip.last_commit, "the group commits an offset for " + partition_name});
            if (skip.reason == SkipReason::retention)
                proofs.push_back({skip.removed_at, fmt::format("the records of {} below offset {} "
                                                               "have been deleted",
                                                               partition_name, skip.to)});
            if (index < progress_->skips.size())
                proofs.push_back({skip.at, fmt::format("the group moves from offset {} to {}",
                                                       skip.from, skip.to)});
            verdicts.violated(
                law("lost-processing"),
                concerning(
                    {.group = name_},
                    violation_with_life(
                        log_.id, skip.at, loss.records,
                        fmt::format("group {}: no member processed the records at {} of {}: {}",
                                    name_, offsets_text(loss.first, loss.last + 1), partition_name,
                                    skip_explanation(skip.reason)),
                        std::move(proofs)),
                    violation_reason(skip, group_->at_most_once)));
        }
    }

    // Exactly-once processing needs read_committed in the pipeline and in its consumers.
    void add_aborted_reads(GroupProgress const& all, sim::Instant end, Names const& names,
                           Verdicts& verdicts)
    {
        if (!progress_->read_uncommitted || log_.leader == nullptr)
            return;
        for (auto const& [batch, fate] : fates_of(*log_.leader)) {
            std::int64_t const from = batch->base_offset.value;
            std::int64_t const to = batch->end_offset().value;
            if (fate != Fate::aborted || !batch->from_producer())
                continue;
            std::uint64_t processed = 0;
            for (std::int32_t record = 0; record < batch->record_count; ++record)
                processed += group_->work.processed().contains(batch->record(record)) ? 1 : 0;
            account_.aborted_processed += processed;
            if (processed == 0 || !is_checked() ||
                (!group_->exactly_once && !all.is_exactly_once(batch->client)))
                continue;
            verdicts.exercised(law("G1a"));
            verdicts.violated(
                law("G1a"),
                concerning({.group = name_},
                           violation_of(
                               log_.id, {end, 0}, processed,
                               fmt::format("group {}: a member processed {} of {}, the {} of an "
                                           "exactly-once pipeline, although that transaction of {} "
                                           "was aborted",
                                           name_, offsets_text(from, to), names.partition(log_.id),
                                           group_->exactly_once ? "input" : "output",
                                           names.client(batch->client))),
                           ViolationReason::read_uncommitted));
        }
    }

    // The skip that passed the record, or null. A harmless skip does not cover a record that was
    // written to its offsets later.
    GroupProgress::Skip const* skip_of(ConsumerInput const& input) const
    {
        auto const& skips = progress_->skips;
        auto const skip = std::ranges::partition_point(
            skips, [&](auto const& candidate) { return candidate.to <= input.offset; });
        if (skip == skips.end() || skip->from > input.offset ||
            (is_harmless(*skip) && input.sent > skip->excuses_until))
            return nullptr;
        return &*skip;
    }

    static bool is_harmless(GroupProgress::Skip const& skip)
    {
        return !skip.unintended || skip.is_restart;
    }

    std::optional<MissReason> miss_reason(ConsumerInput const& input) const
    {
        if (group_->received.contains(input.id))
            return std::nullopt;
        auto const [outcome, reason] = classify(input);
        if (outcome == InputOutcome::unknown)
            return MissReason::not_yet;
        GroupProgress::Skip const* const skip = skip_of(input);
        if (skip != nullptr && skip->requested)
            return MissReason::passed;
        bool const is_removal = reason == SkipReason::retention || reason == SkipReason::deletion;
        if (skip != nullptr && !skip->unintended && skip->reason != SkipReason::seek)
            return resets_to_earliest_ && input.state != &RecordAccount::in_log &&
                           input.offset < log_.start.removed_to
                       ? MissReason::deleted
                       : MissReason::reset;
        if (is_removal)
            return MissReason::deleted;
        return reason == SkipReason::compaction ? MissReason::compacted : MissReason::skipped;
    }

    void add_receipt(ConsumerInput const& input, RecordBatch const& batch, std::int32_t record,
                     bool is_compacted)
    {
        Consumption& consumption = account_.consumption;
        std::optional<MissReason> const missed = miss_reason(input);
        ++(missed ? consumption.missed[*missed] : consumption.received);
        if (is_compacted)
            stale_keys_.add(batch, record, input.offset, missed);
        if (missed == MissReason::compacted && (batch.shape || batch.external()) &&
            batch.tombstone(record))
            ++consumption.missed_tombstones;
    }

    void add_outcome(InputOutcome outcome, std::int64_t from, std::int64_t count)
    {
        account_.inputs[outcome] += static_cast<std::uint64_t>(count);
        if (outcome == InputOutcome::done && from < position_.committed)
            account_.consumption.committed_once +=
                static_cast<std::uint64_t>(std::min(count, position_.committed - from));
    }

    InputOutcome outcome_by_output(ConsumerInput const& input) const
    {
        using enum InputOutcome;
        if (transformed_->with_output.contains(input.id))
            return transformed_->repeated.contains(input.id) ? repeated : done;
        if (input.offset >= position_.committed)
            return log_.is_deleted ? skipped : unknown;
        return transformed_->unavailable.has(input.offset) ? skipped : lost;
    }

    void add_processed(InputOutcome outcome, std::int64_t from, std::int64_t count)
    {
        has_processed_ = true;
        account_.consumption.processed += static_cast<std::uint64_t>(count);
        add_outcome(outcome, from, count);
    }

    void add_processed(ConsumerInput const& input)
    {
        using enum InputOutcome;
        InputOutcome outcome = group_->work.repeated().contains(input.id) ? repeated : done;
        if (transformed_ != nullptr)
            outcome = outcome_by_output(input);
        add_processed(outcome, input.offset, 1);
        if (outcome == skipped && input.state == &RecordAccount::removed_by_retention)
            ++account_.consumption.expired;
    }

    // The `count` records from `input` on must have the same outcome.
    void add_unprocessed(ConsumerInput const& input, std::int64_t count)
    {
        std::int64_t const offset = input.offset;
        if (group_->external)
            return add_outcome(InputOutcome::unknown, offset, count);
        auto const [outcome, reason] = classify(input);
        add_outcome(outcome, offset, count);
        if (outcome != InputOutcome::unknown)
            account_.consumption.skipped[reason] += static_cast<std::uint64_t>(count);
        GroupProgress::Skip const* const skip = skip_of(input);
        // A harmless skip for retention is the consumer's start.
        if (outcome == InputOutcome::skipped && reason == SkipReason::retention && skip == nullptr)
            account_.consumption.expired += static_cast<std::uint64_t>(count);
        if (outcome != InputOutcome::lost)
            return;
        std::size_t const index = skip == nullptr
                                      ? progress_->skips.size()
                                      : static_cast<std::size_t>(skip - progress_->skips.data());
        SkippedRecords& loss = losses_[{index, reason}];
        loss = {loss.records + static_cast<std::uint64_t>(count), std::min(loss.first, offset),
                std::max(loss.last, offset + count - 1)};
    }

    // The outcome of an unprocessed record. Without a harmless reason it is lost or, if the group
    // can still read it, `unknown`.
    std::pair<InputOutcome, SkipReason> classify(ConsumerInput const& input) const
    {
        using enum InputOutcome;
        std::int64_t const offset = input.offset;
        bool const received = group_->received.contains(input.id);
        if (position_.working_from <= offset && offset < position_.working_to &&
            unfinished_.contains(input.id))
            return {unknown, {}};
        GroupProgress::Skip const* const skip = skip_of(input);
        bool const passed =
            offset >= 0 && offset < std::max(progress_->position,
                                             std::min(progress_->committed, progress_->passed_to));
        if (offset < log_.start.deleted_to && input.state != &RecordAccount::in_log &&
            (skip != nullptr ? offset < skip->deletion_requested_to : !passed))
            return {skipped, SkipReason::deletion};
        if (skip != nullptr && is_harmless(*skip))
            return {skipped, skip->reason};
        // It is committed, and its member has stopped. No successor has resumed after it yet.
        if (!passed && received && offset < position_.committed)
            return {lost, SkipReason::early_commit};
        if (!passed && input.state == &RecordAccount::removed_by_operator)
            return {skipped, SkipReason::deletion};
        if (!passed && input.state == &RecordAccount::removed_by_retention)
            return {skipped, SkipReason::retention};
        if (!passed && input.state == &RecordAccount::removed_by_compaction)
            return {skipped, SkipReason::compaction};
        if (!passed)
            return {unknown, {}};
        // Without a skip, a member has read across its offset. That leader may have compacted it,
        // although an earlier one returned it or the last one still has it.
        if (skip == nullptr ? input.is_superseded
                            : !received && input.state == &RecordAccount::removed_by_compaction)
            return {skipped, SkipReason::compaction};
        if (skip != nullptr)
            return {lost, skip->reason};
        return {lost, received ? SkipReason::early_commit : SkipReason::log_diverged};
    }

    std::string name_;
    bool resets_to_earliest_;
    FinalPosition position_;
    AuditedLog const& log_;
    Account& account_;
    GroupProgress::Group const* group_{nullptr};
    GroupProgress::Partition const* progress_{nullptr};
    TransformedInputs const* transformed_{nullptr};
    RecordSet unfinished_;
    StaleKeys stale_keys_;
    std::map<std::pair<std::size_t, SkipReason>, SkippedRecords> losses_;  // By skip index.
    bool has_processed_{false};
};

// Appends the partitions in which a group has made progress without a known subscription.
std::vector<Subscription> with_observed_groups(std::vector<Subscription> all,
                                               GroupProgress const& progress)
{
    progress.groups().for_each([&](ReaderName const& name, GroupProgress::Group const& group) {
        if (name.group.empty() || group.external)
            return;
        auto const known = std::ranges::find(all, name, &Subscription::reader);
        Subscription rest{name, Account::Kind::group, name.group};
        for (auto const& [id, partition] : group.partitions)
            if (known == all.end() || !known->partitions.contains(id))
                rest.partitions.try_emplace(id);
        all.push_back(std::move(rest));
    });
    return all;
}

}  // namespace

std::vector<Account> audit_consumers(std::vector<Subscription> const& subscriptions,
                                     ConsumerEvidence const& evidence, Names const& names,
                                     Verdicts& verdicts)
{
    std::vector<Subscription> const all = with_observed_groups(subscriptions, evidence.progress);
    std::vector<Account> accounts;
    for (Subscription const& subscription : all)
        accounts.push_back({subscription.kind, subscription.name});
    std::map<TopicPartition, AuditedLog> logs;
    std::map<TopicPartition, std::vector<GroupAudit>> audits;
    auto const add_log = [&](TopicPartition id, ReplicaEnd const* leader) {
        logs.try_emplace(id, AuditedLog{id, evidence.progress.log_start(id), leader,
                                        evidence.clients.is_deleted(id.topic)});
    };
    if (!all.empty())
        for (PartitionEnd const& partition : evidence.end.partitions)
            add_log(partition.partition,
                    evidence.end.replica(partition.partition, partition.leader));
    for (std::size_t i = 0; i < all.size(); ++i)
        for (auto const& [id, position] : all[i].partitions) {
            if (evidence.clients.is_deleted(id.topic))
                add_log(id, nullptr);
            if (auto const log = logs.find(id); log != logs.end())
                audits[id].emplace_back(all[i], log->second, evidence, accounts[i]);
        }
    for (auto const& [id, stored] : evidence.stored.partitions())
        for (GroupAudit& audit : audits[id])
            audit.add(stored);
    if (!audits.empty())
        evidence.clients.for_each_acknowledged([&](TopicPartition id,
                                                   PartitionAccount const& partition,
                                                   BatchSend const& send, BatchMarks marked) {
            for (GroupAudit& audit : audits[id])
                audit.add(partition, send, marked);
        });
    for (auto& [id, partition_audits] : audits)
        for (GroupAudit& audit : partition_audits)
            audit.finish(evidence, names, verdicts);
    accounts.resize(subscriptions.size());
    return accounts;
}

}  // namespace odradek::kafka::check
