#include "model/check/groups/group_accounts.h"

#include <algorithm>
#include <iterator>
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
    AuditedLog(PartitionEnd const& partition, ConsumerEvidence const& evidence)
        : id(partition.partition),
          start(evidence.progress.log_start(id)),
          leader(evidence.end.replica(id, partition.leader))
    {
        if (leader == nullptr)
            return;
        for (BatchRef const& batch : leader->batches.one_by_one()) {
            add_records(records, *batch, leader->log_start, leader->log_end);
            if (epochs.empty() || epochs.rbegin()->second != batch->leader_epoch)
                epochs[batch->base_offset.value] = batch->leader_epoch;
        }
    }

    TopicPartition id;
    GroupProgress::LogStart start;
    ReplicaEnd const* leader;  // Null: the partition is offline.
    OffsetRanges records;
    std::map<std::int64_t, Epoch> epochs;  // By first offset.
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
        auto const* const inputs = evidence.transforms.inputs_of(subscription.reader.group);
        if (inputs != nullptr && inputs->contains(log.id)) {
            transformed_ = &inputs->at(log.id);
            position_.committed = transformed_->committed;
        }
        account.consumption.by_output = inputs != nullptr;
        account.consumption.has_external_members = group_->external;
    }

    // `compacted` is null unless the partition was compacted.
    void add(Offset base, RecordBatch const& batch, OffsetRanges const* compacted)
    {
        auto const last = progress_->last_batches.find(batch.client);
        // The batch is at reused offsets and the group never received it, so any processing of
        // these offsets was of other records.
        bool const replaced =
            base.value >= log_.start.reused_from &&
            (last == progress_->last_batches.end() || batch.first_number > last->second) &&
            !progress_->received_batches.contains({batch.client, batch.first_number});
        if (!replaced && !batch.kept && compacted == nullptr && transformed_ == nullptr &&
            is_processed(base.value, batch.record_count) &&
            progress_->reprocessed.count(base.value, base.value + batch.record_count) == 0) {
            account_.consumption.received += static_cast<std::uint64_t>(batch.record_count);
            return add_processed(base.value, batch.record_count);
        }
        for (std::int32_t record = 0; record < batch.record_count; ++record) {
            std::int64_t const offset = base.value + batch.offset_delta(record);
            add_receipt(offset, batch, record, compacted != nullptr);
            if (!replaced && is_processed(offset, 1))
                add_processed(offset, 1);
            else
                add_unprocessed(offset, compacted != nullptr && compacted->has(offset));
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
            if (index < progress_->skips.size())
                proofs.push_back({skip.at, fmt::format("the group moves from offset {} to {}",
                                                       skip.from, skip.to)});
            verdicts.violated(
                law("lost-processing"),
                concerning(
                    {.group = name_},
                    violation_of(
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
            if (fate != Fate::aborted || batch->control)
                continue;
            std::uint64_t processed = 0;
            for (std::int32_t record = 0; record < batch->record_count; ++record)
                processed += is_processed(batch->offset(record).value, 1) ? 1 : 0;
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

    // A record of another leader epoch at the same offset does not count.
    bool is_received(std::int64_t from, std::int64_t count) const
    {
        auto const next = log_.epochs.upper_bound(from);
        // Compaction can remove the first records of an epoch, so a later epoch counts.
        Epoch const epoch = next == log_.epochs.begin() ? no_epoch : std::prev(next)->second;
        return std::any_of(progress_->received.begin(), progress_->received.end(),
                           [&](auto const& received) {
                               return (received.first == no_epoch || received.first >= epoch) &&
                                      received.second.count(from, from + count) == count;
                           });
    }

    bool is_processed(std::int64_t from, std::int64_t count) const
    {
        return progress_->processed.count(from, from + count) == count && is_received(from, count);
    }

    // The index of the skip that contains the offset, or the number of skips.
    std::size_t skip_at(std::int64_t offset) const
    {
        auto const& skips = progress_->skips;
        auto const skip =
            std::partition_point(skips.begin(), skips.end(),
                                 [&](auto const& candidate) { return candidate.to <= offset; });
        return skip == skips.end() || skip->from > offset
                   ? skips.size()
                   : static_cast<std::size_t>(skip - skips.begin());
    }

    std::optional<MissReason> miss_reason(std::int64_t offset, bool is_compacted) const
    {
        if (std::ranges::any_of(progress_->received,
                                [&](auto const& epoch) { return epoch.second.has(offset); }))
            return std::nullopt;
        MissReason const in_log =
            log_.leader == nullptr || log_.records.has(offset)       ? MissReason::not_yet
            : is_compacted && offset >= log_.leader->log_start.value ? MissReason::compacted
                                                                     : MissReason::deleted;
        std::size_t const index = skip_at(offset);
        if (index == progress_->skips.size())
            return in_log;
        GroupProgress::Skip const& skip = progress_->skips[index];
        if (skip.requested)
            return MissReason::passed;
        if (!skip.unintended && skip.reason != SkipReason::seek)
            return resets_to_earliest_ && in_log == MissReason::deleted ? in_log
                                                                        : MissReason::reset;
        if (skip.reason == SkipReason::retention)
            return MissReason::deleted;
        return skip.reason == SkipReason::early_commit && in_log != MissReason::not_yet
                   ? in_log
                   : MissReason::skipped;
    }

    void add_receipt(std::int64_t offset, RecordBatch const& batch, std::int32_t record,
                     bool is_compacted)
    {
        Consumption& consumption = account_.consumption;
        std::optional<MissReason> const missed = miss_reason(offset, is_compacted);
        ++(missed ? consumption.missed[*missed] : consumption.received);
        if (is_compacted)
            stale_keys_.add(batch, record, offset, missed);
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

    InputOutcome outcome_by_output(std::int64_t offset) const
    {
        using enum InputOutcome;
        if (transformed_->with_output.has(offset))
            return transformed_->repeated.has(offset) ? repeated : done;
        if (offset >= position_.committed)
            return unknown;
        return transformed_->unavailable.has(offset) ? skipped : lost;
    }

    // All of these records must have the same outcome.
    void add_processed(std::int64_t from, std::int64_t count)
    {
        has_processed_ = true;
        bool const is_repeated = progress_->reprocessed.has(from);
        account_.consumption.processed += static_cast<std::uint64_t>(count);
        account_.consumption.reprocessed += is_repeated ? static_cast<std::uint64_t>(count) : 0;
        add_outcome(transformed_ != nullptr ? outcome_by_output(from)
                    : is_repeated           ? InputOutcome::repeated
                                            : InputOutcome::done,
                    from, count);
    }

    void add_unprocessed(std::int64_t offset, bool compacted)
    {
        auto const [outcome, reason] = classify(offset, compacted);
        add_outcome(outcome, offset, 1);
        if (outcome != InputOutcome::unknown)
            ++account_.consumption.skipped[reason];
        if (outcome != InputOutcome::lost)
            return;
        SkippedRecords& loss = losses_[{skip_at(offset), reason}];
        loss = {loss.records + 1, std::min(loss.first, offset), std::max(loss.last, offset)};
    }

    // An unread record is `unknown`, and has no reason.
    std::pair<InputOutcome, SkipReason> classify(std::int64_t offset, bool compacted) const
    {
        using enum InputOutcome;
        if (group_->external)
            return {unknown, {}};
        std::size_t const index = skip_at(offset);
        bool const has_skip = index < progress_->skips.size();
        GroupProgress::Skip const* const skip = has_skip ? &progress_->skips[index] : nullptr;
        bool const passed = offset < std::max(progress_->position,
                                              std::min(progress_->committed, progress_->passed_to));
        bool const received = is_received(offset, 1);
        if (offset < log_.start.deleted_to &&
            (has_skip ? offset < skip->deletion_requested_to : !passed))
            return {skipped, SkipReason::deletion};
        // A reader has no committed offset, so auto.offset.reset is its chosen way to resume.
        if (has_skip && (!skip->unintended ||
                         (!account_.is_group() && skip->reason == SkipReason::offset_reset)))
            return {skipped, skip->reason};
        // It is committed, and its member has stopped. No successor has resumed after it yet.
        if (!passed && received && offset < position_.committed &&
            (offset < position_.working_from || offset >= position_.working_to))
            return {lost, SkipReason::early_commit};
        if (!passed && offset < log_.start.removed_to)
            return {skipped, SkipReason::retention};
        if (compacted && !(has_skip && (received || offset < log_.start.removed_to)))
            return {skipped, SkipReason::compaction};
        if (!passed)
            return {unknown, {}};
        return {lost, has_skip ? skip->reason : SkipReason::log_diverged};
    }

    std::string name_;
    bool resets_to_earliest_;
    FinalPosition position_;
    AuditedLog const& log_;
    Account& account_;
    GroupProgress::Group const* group_{nullptr};
    GroupProgress::Partition const* progress_{nullptr};
    TransformedInputs const* transformed_{nullptr};
    StaleKeys stale_keys_;
    std::map<std::pair<std::size_t, SkipReason>, SkippedRecords> losses_;  // By skip_at().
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
    for (PartitionEnd const& partition : evidence.end.partitions)
        for (std::size_t i = 0; i < all.size(); ++i)
            if (TopicPartition const id = partition.partition; all[i].partitions.contains(id))
                audits[id].emplace_back(all[i],
                                        logs.try_emplace(id, partition, evidence).first->second,
                                        evidence, accounts[i]);
    if (!audits.empty())
        evidence.clients.for_each_written(
            [&](TopicPartition id, Offset base, RecordBatch const& batch, bool compacted) {
                for (GroupAudit& audit : audits[id])
                    audit.add(base, batch, compacted ? &evidence.removals.of(id) : nullptr);
            });
    for (auto& [id, partition_audits] : audits)
        for (GroupAudit& audit : partition_audits)
            audit.finish(evidence, names, verdicts);
    accounts.resize(subscriptions.size());
    return accounts;
}

}  // namespace odradek::kafka::check
