#include "model/check/groups/group_accounts.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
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

// The account of one group in one partition.
class GroupAudit {
public:
    GroupAudit(std::string name, GroupProgress::Group const& group, TopicPartition id,
               GroupProgress::LogStart start, ReplicaEnd const* leader)
        : name_(std::move(name)),
          group_(&group),
          id_(id),
          progress_(&group.partitions.at(id)),
          start_(start),
          leader_(leader)
    {
        if (leader == nullptr)
            return;
        for (BatchRef const& batch : leader->batches.one_by_one())
            if (epochs_.empty() || epochs_.rbegin()->second != batch->leader_epoch)
                epochs_[batch->base_offset.value] = batch->leader_epoch;
    }

    std::string const& name() const { return name_; }
    GroupAccount const& account() const { return account_; }
    std::uint64_t never_received() const { return never_received_; }

    // `compacted` is null unless the partition was compacted.
    void add(Offset base, RecordBatch const& batch, OffsetRanges const* compacted)
    {
        auto const last = progress_->last_batches.find(batch.client);
        // The batch is at reused offsets and the group never received it, so any processing of
        // these offsets was of other records.
        bool const replaced =
            base.value >= start_.reused_from &&
            (last == progress_->last_batches.end() || batch.first_number > last->second) &&
            !progress_->received_batches.contains({batch.client, batch.first_number});
        if (!replaced && !batch.kept && is_processed(base.value, batch.record_count)) {
            account_.processed += static_cast<std::uint64_t>(batch.record_count);
            return;
        }
        for (std::int32_t record = 0; record < batch.record_count; ++record) {
            std::int64_t const offset = base.value + batch.offset_delta(record);
            if (!replaced && is_processed(offset, 1))
                ++account_.processed;
            else if (auto const reason = classify(offset, compacted && compacted->has(offset)))
                ++account_.skipped.at(static_cast<std::size_t>(*reason));
        }
    }

    void report_skips(sim::Instant end, Names const& names, Verdicts& verdicts) const
    {
        verdicts.exercised(law("lost-processing"), account_.processed != 0 || !losses_.empty());
        for (auto const& [index, loss] : losses_) {
            GroupProgress::Skip skip;
            skip.reason = SkipReason::log_diverged;
            skip.at = {end, 0};
            if (index < progress_->skips.size())
                skip = progress_->skips[index];
            std::string const partition_name = names.partition(id_);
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
                        id_, skip.at, loss.records,
                        fmt::format("group {}: no member processed the records at {} of {}: {}",
                                    name_, offsets_text(loss.first, loss.last + 1), partition_name,
                                    skip_explanation(skip.reason)),
                        std::move(proofs)),
                    violation_reason(skip, group_->at_most_once)));
        }
    }

    // Exactly-once processing needs read_committed in the pipeline and in its consumers.
    void report_aborted_reads(GroupProgress const& all, sim::Instant end, Names const& names,
                              Verdicts& verdicts) const
    {
        if (!progress_->read_uncommitted || leader_ == nullptr)
            return;
        for (auto const& [batch, fate] : fates_of(*leader_)) {
            std::int64_t const from = batch->base_offset.value;
            std::int64_t const to = batch->end_offset().value;
            if (fate != Fate::aborted || batch->record_count == 0 || !is_processed(from, 1) ||
                (!group_->exactly_once && !all.is_exactly_once(batch->client)))
                continue;
            verdicts.exercised(law("G1a"));
            verdicts.violated(
                law("G1a"),
                concerning({.group = name_},
                           violation_of(
                               id_, {end, 0},
                               static_cast<std::uint64_t>(progress_->processed.count(from, to)),
                               fmt::format("group {}: a member processed {} of {}, the {} of an "
                                           "exactly-once pipeline, although that transaction of {} "
                                           "was aborted",
                                           name_, offsets_text(from, to), names.partition(id_),
                                           group_->exactly_once ? "input" : "output",
                                           names.client(batch->client))),
                           ViolationReason::read_uncommitted));
        }
    }

private:
    struct SkippedRecords {
        std::uint64_t records{0};
        std::int64_t first{INT64_MAX};
        std::int64_t last{0};
    };

    // A record of another leader epoch at the same offset does not count.
    bool is_received(std::int64_t from, std::int64_t count) const
    {
        auto const next = epochs_.upper_bound(from);
        // Compaction can remove the first records of an epoch, so a later epoch counts.
        Epoch const epoch = next == epochs_.begin() ? no_epoch : std::prev(next)->second;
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

    // Returns nullopt if the record is unread.
    std::optional<SkipReason> classify(std::int64_t offset, bool compacted)
    {
        auto const& skips = progress_->skips;
        auto skip = std::partition_point(skips.begin(), skips.end(), [&](auto const& candidate) {
            return candidate.to <= offset;
        });
        if (skip != skips.end() && skip->from > offset)
            skip = skips.end();
        bool const has_skip = skip != skips.end();
        bool const passed = offset < std::max(progress_->position,
                                              std::min(progress_->committed, progress_->passed_to));
        bool const received = is_received(offset, 1);
        if (offset < start_.deleted_to &&
            (has_skip ? offset < skip->deletion_requested_to : !passed))
            return SkipReason::deletion;
        if (has_skip && !skip->unintended)
            return skip->reason;
        if (!passed && offset < start_.removed_to)
            return SkipReason::retention;
        if (compacted && !(has_skip && (received || offset < start_.removed_to)))
            return SkipReason::compaction;
        if (!passed)
            return std::nullopt;
        SkippedRecords& loss = losses_[static_cast<std::size_t>(skip - skips.begin())];
        loss = {loss.records + 1, std::min(loss.first, offset), std::max(loss.last, offset)};
        ++account_.lost;
        never_received_ += received ? 0 : 1;
        return has_skip ? skip->reason : SkipReason::log_diverged;
    }

    std::string name_;
    GroupProgress::Group const* group_;
    TopicPartition id_;
    GroupProgress::Partition const* progress_;
    GroupProgress::LogStart start_;
    ReplicaEnd const* leader_;              // Null: the partition is offline.
    std::map<std::int64_t, Epoch> epochs_;  // The final log's epochs, by first offset.
    GroupAccount account_;
    std::map<std::size_t, SkippedRecords> losses_;  // By skip; after the last one: outside any.
    std::uint64_t never_received_{0};
};

}  // namespace

void GroupAccounts::finish(ClusterEnd const& end, ClientHistory const& clients,
                           Removals const& removals, Names const& names, Verdicts& verdicts)
{
    std::map<TopicPartition, std::vector<GroupAudit>> audits;
    progress_.groups().for_each([&](ReaderName const& name, GroupProgress::Group const& group) {
        for (PartitionEnd const& last : end.partitions)
            if (TopicPartition const id = last.partition;
                !group.external && group.partitions.contains(id))
                audits[id].emplace_back(name.group, group, id, progress_.log_start(id),
                                        end.replica(id, last.leader));
    });
    if (audits.empty())
        return;
    clients.for_each_written(
        [&](TopicPartition id, Offset base, RecordBatch const& batch, bool compacted) {
            for (GroupAudit& audit : audits[id])
                audit.add(base, batch, compacted ? &removals.of(id) : nullptr);
        });
    for (auto const& [id, partition_audits] : audits)
        for (GroupAudit const& audit : partition_audits) {
            audit.report_skips(end.time, names, verdicts);
            audit.report_aborted_reads(progress_, end.time, names, verdicts);
            accounts_[audit.name()][id] = audit.account();
            never_received_[audit.name()] += audit.never_received();
        }
}

std::optional<GroupAccount> GroupAccounts::of(std::string const& group,
                                              std::set<TopicPartition> const& partitions) const
{
    if (auto const* const known = progress_.groups().find({group, 0}); known && known->external)
        return std::nullopt;
    GroupAccount sum;
    auto const accounts = accounts_.find(group);
    if (accounts == accounts_.end())
        return sum;
    for (auto const& [id, account] : accounts->second) {
        if (!partitions.contains(id))
            continue;
        sum.processed += account.processed;
        sum.lost += account.lost;
        for (std::size_t i = 0; i < sum.skipped.size(); ++i)
            sum.skipped.at(i) += account.skipped.at(i);
    }
    return sum;
}

std::uint64_t GroupAccounts::never_received(std::string const& group) const
{
    auto const known = never_received_.find(group);
    return known != never_received_.end() ? known->second : 0;
}

}  // namespace odradek::kafka::check
