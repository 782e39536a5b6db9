#include "model/check/replication/replication.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/clients.h"
#include "model/base/record/search_near.h"
#include "model/base/record/stored_records.h"
#include "sim/trace/describe.h"

namespace odradek::kafka::check {

namespace {

// "payments[0]#41 (epoch 3)"
std::string describe(RecordBatch const& batch, Names const& names)
{
    std::string const records =
        batch.control           ? std::string("a control record")
        : batch.from_producer() ? records_text(batch, names)
                                : fmt::format("an internal batch of {} bytes", batch.size_bytes);
    return fmt::format("{} (epoch {})", records, batch.leader_epoch.value);
}

// Where two logs part that have something else there.
std::string difference(ReplicaEnd const& a, RecordBatch const& in_a, ReplicaEnd const& b,
                       RecordBatch const& in_b, Names const& names)
{
    auto const has = [&](ReplicaEnd const& replica, RecordBatch const& batch) {
        return fmt::format("broker-{} has {} at offset {}", replica.broker.value,
                           describe(batch, names), batch.base_offset.value);
    };
    if (in_a.base_offset == in_b.base_offset && !in_a.from_producer() && !in_b.from_producer() &&
        in_a.leader_epoch == in_b.leader_epoch)
        return fmt::format("broker-{} and broker-{} have different records at offset {} (epoch {})",
                           a.broker.value, b.broker.value, in_a.base_offset.value,
                           in_a.leader_epoch.value);
    if (in_a.base_offset == in_b.base_offset)
        return fmt::format("{}, but {}", has(a, in_a), has(b, in_b));
    bool const first = in_a.base_offset < in_b.base_offset;
    return fmt::format("{}, but the next batch on broker-{} starts at offset {}",
                       first ? has(a, in_a) : has(b, in_b), (first ? b : a).broker.value,
                       (first ? in_b : in_a).base_offset.value);
}

// Whether a log that ends there has these records at that offset. Where the mirror knows nothing,
// its end decides.
bool holds(Mirror const& mirror, Offset log_end, RecordBatch const& batch, Offset base_offset)
{
    if (base_offset + batch.last_offset_delta() >= log_end)
        return false;
    Entry const* const entry = PartitionLedger::find(mirror, base_offset);
    return entry == nullptr || (entry->batch->base_offset == base_offset &&
                                BatchIdentity(*entry->batch) == BatchIdentity(batch));
}

// What the longer of two logs has more may be on its way, if it is as young as that.
bool is_on_its_way(PartitionLedger& ledger, ReplicaEnd const& a, ReplicaEnd const& b,
                   sim::Instant now)
{
    // Our choice: twice the default replica.fetch.wait.max.ms.
    constexpr sim::Duration soon{1'000'000'000};
    bool const first = a.log_end > b.log_end;
    Entry const* const more =
        PartitionLedger::find(ledger.mirror((first ? a : b).broker), (first ? b : a).log_end);
    return more != nullptr && now - more->appended.time < soon;
}

// A rebuild can outlast any settle phase. The notices `not-recovered` and `step-unfinished` report
// a replica that is still outside the ISR.
bool is_copying_stored_data(ClusterEnd const& end, PartitionLedger const& ledger,
                            ReplicaEnd const& a, ReplicaEnd const& b)
{
    if (!ledger.has_stored_records)
        return false;
    auto const state =
        std::ranges::lower_bound(end.partitions, a.partition, {}, &PartitionEnd::partition);
    return state != end.partitions.end() && state->partition == a.partition &&
           std::ranges::count(state->isr, (a.log_end < b.log_end ? a : b).broker) == 0;
}

}  // namespace

Offset& ReplicationLaws::Committed::checked_of(BrokerId broker)
{
    for (Checked& known : checked)
        if (known.broker == broker)
            return known.to;
    return checked.emplace_back(Checked{broker, Offset{0}}).to;
}

void ReplicationLaws::see(Fact const& fact, Ledger& ledger, Names const& names, Verdicts& verdicts)
{
    if (auto const* moved = get_if<HighWatermarkAdvanced>(&fact.is))
        on_high_watermark(fact, *moved, ledger, names, verdicts);
    else if (auto const* acknowledged = get_if<RecordsAcknowledged>(&fact.is)) {
        if (acknowledged->acks == -1 && acknowledged->base_offset != no_offset) {
            auto& list = partitions_[acknowledged->partition].acknowledged;
            std::size_t const at = search_back(list, [&](AcknowledgedBatch const& known) {
                return known.base_offset <= acknowledged->base_offset;
            });
            list.insert(at, {acknowledged->base_offset,
                             ledger.as_logged(acknowledged->batch, acknowledged->partition,
                                              acknowledged->base_offset),
                             Moment{fact.time, fact.event}});
        }
    } else if (auto const* leader = get_if<BecameLeader>(&fact.is)) {
        partitions_[leader->partition].deleted_to = leader->log_start;
        on_leader(fact, *leader, ledger, names, verdicts);
    } else if (auto const* segment = get_if<SegmentDeleted>(&fact.is)) {
        Offset& deleted_to = partitions_[segment->partition].deleted_to;
        deleted_to = std::max(deleted_to, segment->to);
    } else if (auto const* raised = get_if<LogStartRaised>(&fact.is)) {
        Offset& deleted_to = partitions_[raised->partition].deleted_to;
        deleted_to = std::max(deleted_to, raised->to);
    } else if (auto const* change = get_if<PartitionChanged>(&fact.is))
        on_change(fact, *change, names, verdicts);
    else if (auto const* truncated = get_if<LogTruncated>(&fact.is)) {
        Offset& checked = partitions_[truncated->partition].checked_of(truncated->broker);
        checked = std::min(checked, truncated->to);
    } else if (auto const* failed = get_if<AppendFailed>(&fact.is)) {
        on_failed_append(*failed, ledger);
    } else if (auto const* deleted = get_if<ReplicaDeleted>(&fact.is)) {
        partitions_[deleted->partition].checked_of(deleted->broker) = Offset{0};
    } else if (auto const* recovered = get_if<LogRecovered>(&fact.is)) {
        Offset& checked = partitions_[recovered->partition].checked_of(recovered->broker);
        checked = std::min(checked, ledger.of(recovered->partition).mirror(recovered->broker).kept);
    }
}

// Kafka's append throws before the high watermark moves. A simulated leader that is alone in its
// ISR moves it first, and learns of the error from the disk. So that commit never happened.
void ReplicationLaws::on_failed_append(AppendFailed const& failed, Ledger& ledger)
{
    Committed& committed = partitions_[failed.partition];
    while (!committed.log.empty() && committed.log.back().base >= failed.written_end) {
        CommittedBatch const last = committed.log.back();
        auto const is_wrong_holder = [&](Mirror const& mirror) {
            return holds(mirror, mirror.end, *last.batch, last.base) !=
                   (mirror.broker == failed.broker);
        };
        if (std::ranges::any_of(ledger.of(failed.partition).mirrors, is_wrong_holder) ||
            (!committed.acknowledged.empty() &&
             committed.acknowledged.back().base_offset >= last.base))
            return;
        committed.log.pop_back();
        committed.end = last.base;
        Offset& checked = committed.checked_of(failed.broker);
        checked = std::min(checked, last.base);
    }
}

std::optional<Offset> ReplicationLaws::first_committed_missing(TopicPartition partition,
                                                               Mirror const& mirror)
{
    sim::LongList<CommittedBatch> const& log = partitions_[partition].log;
    // A log is right up to some offset, so the last ones tell.
    auto lacks = log.end();
    while (lacks != log.begin() &&
           !holds(mirror, mirror.end, *(lacks - 1)->batch, (lacks - 1)->base))
        --lacks;
    return lacks != log.end() ? std::optional<Offset>(lacks->base) : std::nullopt;
}

void ReplicationLaws::on_change(Fact const& fact, PartitionChanged const& change,
                                Names const& names, Verdicts& verdicts)
{
    verdicts.exercised(law("isr-contains-leader"));
    auto const in = [](std::vector<BrokerId> const& list, BrokerId id) {
        return std::find(list.begin(), list.end(), id) != list.end();
    };
    for (BrokerId const member : change.isr)
        if (!in(change.replicas, member))
            verdicts.violated(
                law("isr-contains-leader"),
                violation_at(fact, change.partition,
                             fmt::format("{}: broker-{} is in the ISR {} but not among "
                                         "the replicas {}",
                                         names.partition(change.partition), member.value,
                                         sim::print(change.isr), sim::print(change.replicas))));
    if (change.leader != no_broker && !in(change.isr, change.leader))
        verdicts.violated(law("isr-contains-leader"),
                          violation_at(fact, change.partition,
                                       fmt::format("{}: the leader broker-{} is not in the ISR {}",
                                                   names.partition(change.partition),
                                                   change.leader.value, sim::print(change.isr))));
}

void ReplicationLaws::on_leader(Fact const& fact, BecameLeader const& leader, Ledger& ledger,
                                Names const& names, Verdicts& verdicts)
{
    Committed& committed = partitions_[leader.partition];
    Moment const now{fact.time, fact.event};
    verdicts.exercised(law("leader-epoch-unique"));
    auto const [known, is_new] =
        committed.leaders.insert({leader.leader_epoch, {leader.broker, now}});
    if (!is_new && known->second.first != leader.broker)
        verdicts.violated(
            law("leader-epoch-unique"),
            violation_at(fact, leader.partition,
                         fmt::format("{}: broker-{} became leader in epoch {}, but broker-{} has "
                                     "been leader in that epoch since {}",
                                     names.partition(leader.partition), leader.broker.value,
                                     leader.leader_epoch.value, known->second.first.value,
                                     to_string(known->second.second.time)),
                         {{known->second.second,
                           fmt::format("broker-{} becomes leader in epoch {}",
                                       known->second.first.value, leader.leader_epoch.value)},
                          {now, fmt::format("broker-{} becomes leader in epoch {}",
                                            leader.broker.value, leader.leader_epoch.value)}}));

    PartitionLedger& known_logs = ledger.of(leader.partition);
    if (known_logs.led_later(leader.leader_epoch))
        return;  // It hears late of an epoch that is over; what was acknowledged since is not its.
    bool const unclean = known_logs.eras.back().unclean;
    Mirror const& mirror = known_logs.mirror(leader.broker);
    // The log of a replica is right up to some offset, so the last ones tell.
    auto lost = committed.acknowledged.end();
    while (lost != committed.acknowledged.begin() &&
           !holds(mirror, leader.log_end, *(lost - 1)->batch, (lost - 1)->base_offset))
        --lost;
    auto const held = static_cast<std::size_t>(lost - committed.acknowledged.begin());
    if (unclean) {
        // The operator chose availability: what the new leader lacks is given up, and judged only
        // by what clients saw.
        auto const lacks = [&](RecordBatch const& batch) {
            Entry const* const entry = PartitionLedger::find(mirror, batch.base_offset);
            return batch.end_offset() > leader.log_end ||
                   (entry != nullptr && !same_batch(*entry->batch, batch));
        };
        while (!committed.log.empty() && lacks(*committed.log.back().batch))
            committed.log.pop_back();
        committed.end = committed.log.empty() ? Offset{0} : committed.log.back().end;
        for (Checked& checked : committed.checked)
            checked.to = std::min(checked.to, committed.end);
        committed.acknowledged.truncate(held);
        return;
    }
    if (committed.acknowledged.empty())
        return;
    verdicts.exercised(law("leader-has-committed"));
    if (lost == committed.acknowledged.end())
        return;
    std::uint64_t records = 0;
    for (auto it = lost; it != committed.acknowledged.end(); ++it)
        records += static_cast<std::uint64_t>(it->batch->record_count);
    verdicts.violated(
        law("leader-has-committed"),
        violation_of(
            leader.partition, {fact.time, fact.event}, records,
            fmt::format("broker-{} was elected leader of {} (epoch {}) with log end offset {}, but "
                        "lacks offset {} ({}), which was acknowledged with acks=all at {}",
                        leader.broker.value, names.partition(leader.partition),
                        leader.leader_epoch.value, leader.log_end.value, lost->base_offset.value,
                        records_text(*lost->batch, names), to_string(lost->at.time)),
            ledger.life_of(*lost->batch, leader.partition, lost->base_offset, lost->at, -1, names)),
        {first_record(*lost->batch)});
    committed.acknowledged.truncate(held);  // Said once.
}

void ReplicationLaws::on_high_watermark(Fact const& fact, HighWatermarkAdvanced const& moved,
                                        Ledger& ledger, Names const& names, Verdicts& verdicts)
{
    if (moved.as_leader) {
        verdicts.exercised(law("hw-monotonic"));
        if (moved.to < moved.from)
            verdicts.violated(
                law("hw-monotonic"),
                violation_at(fact, moved.partition,
                             fmt::format("{}: the high watermark of leader broker-{} (epoch {}) "
                                         "decreased from {} to {} at {}",
                                         names.partition(moved.partition), moved.broker.value,
                                         moved.leader_epoch.value, moved.from.value, moved.to.value,
                                         to_string(fact.time))));
    }
    compare(fact, moved.partition, moved.broker, moved.to, ledger, names, verdicts);
}

// Compares what has newly come below a replica's high watermark with what is known to be committed,
// and adds what nobody had there before.
void ReplicationLaws::compare(Fact const& fact, TopicPartition partition, BrokerId broker,
                              Offset to, Ledger& ledger, Names const& names, Verdicts& verdicts)
{
    Committed& committed = partitions_[partition];
    Offset& checked = committed.checked_of(broker);
    if (to <= checked)
        return;
    Mirror const& mirror = ledger.of(partition).mirror(broker);
    std::size_t at_entry =
        search_back(mirror.log, [&](Entry const& entry) { return entry.end <= checked; });
    for (; at_entry < mirror.log.size() && mirror.log[at_entry].end <= to; ++at_entry) {
        Entry const& entry = mirror.log[at_entry];
        RecordBatch const& batch = *entry.batch;
        verdicts.exercised(law("committed-prefix-agree"));
        if (entry.base >= committed.end) {
            committed.log.push_back({entry.base, entry.end, entry.batch});
            committed.end = entry.end;
        } else {
            std::size_t const at = search_back(committed.log, [&](CommittedBatch const& known) {
                return known.end <= entry.base;
            });
            // Compaction had taken it from whoever told first what is committed there.
            bool const taken = ledger.of(partition).compacted && at != committed.log.size() &&
                               committed.log[at].base >= entry.end;
            // A follower drops a divergent batch below the log start without truncating it.
            if (!taken && entry.end > committed.deleted_to &&
                (at == committed.log.size() || !same_batch(*committed.log[at].batch, batch)) &&
                committed.disputed.insert({entry.base, BatchIdentity(batch)}).second &&
                !verdicts.violated_again(law("committed-prefix-agree"), partition,
                                         records_of(batch))) {
                CommittedBatch const* const known =
                    at == committed.log.size() ? nullptr : &committed.log[at];
                std::vector<Proof> proofs{
                    {entry.appended, fmt::format("broker-{} appends {} at offset {}", broker.value,
                                                 describe(batch, names), entry.base.value)},
                    {{fact.time, fact.event},
                     fmt::format("broker-{} advances its high watermark to {}", broker.value,
                                 to.value)}};
                if (known != nullptr)
                    if (auto append = ledger.first_append(*known->batch, partition, known->base,
                                                          known->batch->leader_epoch, names))
                        proofs.push_back(std::move(*append));
                verdicts.violated(
                    law("committed-prefix-agree"),
                    violation_of(
                        partition, {fact.time, fact.event}, records_of(batch),
                        fmt::format(
                            "{}: broker-{} has {} at offset {}, below its high watermark {}, "
                            "where {} was committed",
                            names.partition(partition), broker.value, describe(batch, names),
                            entry.base.value, to.value,
                            known == nullptr ? std::string("a different batch")
                                             : describe(*known->batch, names)),
                        std::move(proofs)),
                    {first_record(batch)});
            }
        }
        checked = entry.end;
    }
}

void ReplicationLaws::finish(ClusterEnd const& end, Ledger& ledger, Names const& names,
                             Verdicts& verdicts)
{
    for (PartitionEnd const& partition : end.partitions)
        for (BrokerId const id : partition.replicas) {
            if (end.replica(partition.partition, id) != nullptr)
                continue;
            verdicts.exercised(law("replicas-identical-after-settle"));
            Violation violation;
            violation.partition = partition.partition;
            violation.what = fmt::format("{}: broker-{} is an assigned replica but has no log",
                                         names.partition(partition.partition), id.value);
            violation.time = end.time;
            verdicts.violated(law("replicas-identical-after-settle"), std::move(violation));
        }
    ReplicaEnd const* first = nullptr;
    for (ReplicaEnd const& replica : end.replicas) {
        if (!replica.assigned)
            continue;
        if (first == nullptr || first->partition != replica.partition) {
            first = &replica;
            continue;
        }
        verdicts.exercised(law("replicas-identical-after-settle"));
        std::string what;
        std::vector<Proof> appends;
        // Where compaction has taken records only what both have is compared.
        bool const compacted = ledger.of(replica.partition).compacted;
        auto ours = first->batches.one_by_one();
        auto theirs = replica.batches.one_by_one();
        auto const skip = [&](sim::LongList<BatchRef>::Reader& list, std::size_t& at, Offset to) {
            while (compacted && at < list.size() && list[at]->base_offset < to)
                ++at;
        };
        std::size_t const alike = first->batches.packed_alike(replica.batches);
        // Each replica deletes its segments on its own schedule.
        auto const first_shared = [&](sim::LongList<BatchRef>::Reader& list) {
            Offset const start = std::max(first->log_start, replica.log_start);
            std::size_t at = alike;
            while (at < list.size() && (list[at]->end_offset() <= start || is_stored(*list[at])))
                ++at;
            return at;
        };
        for (std::size_t i = first_shared(ours), j = first_shared(theirs);
             i < ours.size() && j < theirs.size() && what.empty(); ++i, ++j) {
            skip(ours, i, theirs[j]->base_offset);
            if (i == ours.size())
                break;
            skip(theirs, j, ours[i]->base_offset);
            if (j == theirs.size())
                break;
            if (ours[i]->base_offset != theirs[j]->base_offset && compacted) {
                --i, --j;  // Both have moved on to other offsets: look again.
                continue;
            }
            if (ours[i]->damaged != theirs[j]->damaged)
                what = fmt::format(
                    "the batch at offset {} is corrupt on broker-{} but intact on broker-{}",
                    ours[i]->base_offset.value, (ours[i]->damaged ? first : &replica)->broker.value,
                    (ours[i]->damaged ? &replica : first)->broker.value);
            else if (!same_batch(*ours[i], *theirs[j])) {
                what = difference(*first, *ours[i], replica, *theirs[j], names);
                appends = ledger.arrival_of(*ours[i], replica.partition, names);
                appends.append_range(ledger.arrival_of(*theirs[j], replica.partition, names));
            }
        }
        if (what.empty() && first->log_end != replica.log_end &&
            !is_copying_stored_data(end, ledger.of(replica.partition), *first, replica) &&
            !is_on_its_way(ledger.of(replica.partition), *first, replica, end.time))
            what =
                fmt::format("broker-{} has log end offset {}, but broker-{} has log end offset {}",
                            first->broker.value, first->log_end.value, replica.broker.value,
                            replica.log_end.value);
        if (what.empty())
            continue;
        verdicts.violated(
            law("replicas-identical-after-settle"),
            violation_of(replica.partition, {end.time, 0}, 1,
                         fmt::format("{}: {}", names.partition(replica.partition), what),
                         std::move(appends)));
    }
}

}  // namespace odradek::kafka::check
