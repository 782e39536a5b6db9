#include "model/check/replication/isr_laws.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/clients.h"
#include "model/base/observations/quorum.h"
#include "model/base/protocol/list_of_brokers.h"
#include "sim/trace/describe.h"

namespace odradek::kafka::check {

namespace {

// The batch that ends a mirror's log before `end`; mostly among its last ones.
Entry const* last_before(Mirror const& mirror, Offset end)
{
    for (std::size_t behind = mirror.log.size(); behind != 0; --behind)
        if (Entry const& entry = mirror.log[behind - 1]; entry.end <= end)
            return &entry;
    return nullptr;
}

}  // namespace

void IsrLaws::see(Fact const& fact, Ledger& ledger, Names const& names, Verdicts& verdicts)
{
    if (auto const* appended = get_if<RecordsAppended>(&fact.is)) {
        if (appended->as_leader)
            on_appended(fact, *appended, ledger, names, verdicts);
    } else if (auto const* moved = get_if<HighWatermarkAdvanced>(&fact.is))
        on_high_watermark(fact, *moved, ledger, names, verdicts);
    else if (auto const* consumed = get_if<RecordsConsumed>(&fact.is)) {
        Partition& partition = partitions_[consumed->partition];
        if (consumed->batches.empty())
            return;
        BatchRef const& last = consumed->batches.back();
        if (!partition.read || partition.read->base_offset < last->base_offset) {
            partition.read = without_payload(last);
            partition.read_at = {fact.time, fact.event};
            partition.reader = consumed->client;
        }
        if (consumed->to > partition.seen) {
            partition.seen = consumed->to;
            partition.seen_at = {fact.time, fact.event};
        }
    } else if (auto const* change = get_if<PartitionChanged>(&fact.is))
        on_change(fact, *change, ledger, names, verdicts);
    else if (auto const* leader = get_if<BecameLeader>(&fact.is))
        on_leader(fact, *leader, ledger, names, verdicts);
    else if (auto const* maximal = get_if<MaximalIsr>(&fact.is)) {
        Partition& partition = partitions_[maximal->partition];
        if (maximal->leader_epoch >= partition.maximal_epoch) {
            partition.maximal = maximal->isr;
            partition.maximal_epoch = maximal->leader_epoch;
            check_maximal(fact, maximal->partition, partition, names, verdicts);
        }
    } else if (auto const* truncated = get_if<LogTruncated>(&fact.is))
        on_truncated(fact, *truncated, names, verdicts);
    else if (auto const* recovered = get_if<LogRecovered>(&fact.is)) {
        Partition& partition = partitions_[recovered->partition];
        std::erase(partition.recovered_short, recovered->broker);
        if (recovered->log_end < partition.committed)
            partition.recovered_short.push_back(recovered->broker);
        auto const at = std::lower_bound(reborn_.begin(), reborn_.end(), recovered->broker);
        if (at == reborn_.end() || *at != recovered->broker)
            reborn_.insert(at, recovered->broker);
    } else if (auto const* registered = get_if<BrokerRegistered>(&fact.is)) {
        std::erase(reborn_, registered->broker);
        unregistered_.erase(registered->broker);
    } else if (auto const* started = get_if<QuorumNodeStarted>(&fact.is)) {
        unregistered_.insert(started->node.id);
    } else if (auto const* topic = get_if<TopicDeleted>(&fact.is)) {
        // Its replicas go one by one, and what was in them is gone on purpose.
        partitions_.for_each([&](TopicPartition id, Partition& partition) {
            if (id.topic == topic->topic)
                partition.deleted = true;
        });
    } else if (auto const* told = get_if<LatestOffsetTold>(&fact.is))
        on_told(fact, *told, names, verdicts);
}

void IsrLaws::check_member(Fact const& fact, TopicPartition id, Partition const& partition,
                           BrokerId member, bool joins, Ledger& ledger, Names const& names,
                           Verdicts& verdicts)
{
    if (partition.committed == Offset{0} || partition.deleted || unregistered_.contains(member))
        return;
    if (contains(partition.recovered_short, member) &&
        std::binary_search(reborn_.begin(), reborn_.end(), member))
        return;
    verdicts.exercised(law("isr-has-committed"));
    Mirror const& mirror = ledger.of(id).mirror(member);
    Entry const* const other = last_before(mirror, partition.committed);
    bool const is_short = mirror.end < partition.committed;
    if (!is_short &&
        (other == nullptr || !partition.last || other->batch->end_offset() != partition.committed ||
         same_batch(*other->batch, *partition.last)))
        return;
    if (verdicts.violated_again(law("isr-has-committed"), id))
        return;
    std::string const has =
        is_short
            ? fmt::format("log end offset {}", mirror.end.value)
            : fmt::format("{} of epoch {} at offset {}, where the leader has {} of epoch {}",
                          records_text(*other->batch, names), other->batch->leader_epoch.value,
                          other->batch->base_offset.value, records_text(*partition.last, names),
                          partition.last->leader_epoch.value);
    std::vector<Proof> proofs;  // While it is a member, the high watermark alone has moved.
    if (joins)
        proofs = {tell_committed(partition),
                  {{fact.time, fact.event},
                   fmt::format("broker-{} joins the ISR with {}", member.value, has)}};
    verdicts.violated(
        law("isr-has-committed"),
        violation_at(fact, id,
                     fmt::format("{}: broker-{} {} the ISR {} with {}, although broker-{} advanced "
                                 "the high watermark to {} at {}",
                                 names.partition(id), member.value, joins ? "joins" : "is in",
                                 sim::print(partition.isr), has, partition.committed_by.value,
                                 partition.committed.value, to_string(partition.committed_at.time)),
                     std::move(proofs)));
}

// The furthest high watermark of any leader.
Proof IsrLaws::tell_committed(Partition const& partition)
{
    return {partition.committed_at,
            fmt::format("leader broker-{} advances the high watermark to {}",
                        partition.committed_by.value, partition.committed.value)};
}

void IsrLaws::on_change(Fact const& fact, PartitionChanged const& change, Ledger& ledger,
                        Names const& names, Verdicts& verdicts)
{
    Partition& partition = partitions_[change.partition];
    std::vector<BrokerId> const before = std::exchange(partition.isr, change.isr);
    partition.leader = change.leader;
    partition.leader_epoch = change.leader_epoch;
    if (!change.unclean)
        for (BrokerId const member : change.isr)
            if (!contains(before, member))
                check_member(fact, change.partition, partition, member, true, ledger, names,
                             verdicts);
    check_maximal(fact, change.partition, partition, names, verdicts);
}

void IsrLaws::check_maximal(Fact const& fact, TopicPartition id, Partition const& partition,
                            Names const& names, Verdicts& verdicts)
{
    if (partition.leader == no_broker || partition.maximal_epoch != partition.leader_epoch)
        return;  // Its leader has not heard of its epoch yet.
    verdicts.exercised(law("isr-within-maximal"));
    for (BrokerId const member : partition.isr)
        if (!contains(partition.maximal, member))
            verdicts.violated(
                law("isr-within-maximal"),
                violation_at(
                    fact, id,
                    fmt::format("{}: the controller has ISR {} in leader epoch {}, but leader "
                                "broker-{} computes its high watermark from only {} (since {})",
                                names.partition(id), sim::print(partition.isr),
                                partition.leader_epoch.value, partition.leader.value,
                                sim::print(partition.maximal), to_string(fact.time))));
}

void IsrLaws::on_high_watermark(Fact const& fact, HighWatermarkAdvanced const& moved,
                                Ledger& ledger, Names const& names, Verdicts& verdicts)
{
    Mirror const& mirror = ledger.of(moved.partition).mirror(moved.broker);
    verdicts.exercised(law("log-offsets-ordered"));
    if (moved.to > mirror.end)
        verdicts.violated(
            law("log-offsets-ordered"),
            violation_at(fact, moved.partition,
                         fmt::format("{}: broker-{} advanced its high watermark to {} at {}, "
                                     "beyond its log end offset {}",
                                     names.partition(moved.partition), moved.broker.value,
                                     moved.to.value, to_string(fact.time), mirror.end.value)));
    Partition& partition = partitions_[moved.partition];
    if (!moved.as_leader || moved.to <= partition.committed)
        return;
    partition.committed = moved.to;
    partition.committed_at = {fact.time, fact.event};
    partition.committed_by = moved.broker;
    Entry const* const last = last_before(mirror, moved.to);
    partition.last = last == nullptr ? BatchRef{} : last->batch;
    for (BrokerId const member : partition.isr)
        if (member != moved.broker)
            check_member(fact, moved.partition, partition, member, false, ledger, names, verdicts);
}

void IsrLaws::on_truncated(Fact const& fact, LogTruncated const& truncated, Names const& names,
                           Verdicts& verdicts)
{
    Partition& partition = partitions_[truncated.partition];
    if (!contains(partition.isr, truncated.broker) || truncated.from < partition.committed)
        return;
    verdicts.exercised(law("isr-has-committed"));
    if (truncated.to >= partition.committed)
        return;
    verdicts.violated(
        law("isr-has-committed"),
        violation_at(
            fact, truncated.partition,
            fmt::format("{}: broker-{} is in the ISR {} and truncated its log from offset {} to "
                        "{}, although broker-{} advanced the high watermark to {} at {}",
                        names.partition(truncated.partition), truncated.broker.value,
                        sim::print(partition.isr), truncated.from.value, truncated.to.value,
                        partition.committed_by.value, partition.committed.value,
                        to_string(partition.committed_at.time)),
            {tell_committed(partition),
             {{fact.time, fact.event},
              fmt::format("broker-{} truncates its log to offset {}", truncated.broker.value,
                          truncated.to.value)}}));
}

void IsrLaws::on_leader(Fact const& fact, BecameLeader const& leader, Ledger& ledger,
                        Names const& names, Verdicts& verdicts)
{
    Partition& partition = partitions_[leader.partition];
    PartitionLedger& logs = ledger.of(leader.partition);
    verdicts.exercised(law("log-offsets-ordered"));
    if (leader.log_start > leader.high_watermark || leader.high_watermark > leader.log_end)
        verdicts.violated(
            law("log-offsets-ordered"),
            violation_at(fact, leader.partition,
                         fmt::format("{}: broker-{} became leader in epoch {} at {} with log start "
                                     "offset {}, high watermark {} and log end offset {}",
                                     names.partition(leader.partition), leader.broker.value,
                                     leader.leader_epoch.value, to_string(fact.time),
                                     leader.log_start.value, leader.high_watermark.value,
                                     leader.log_end.value)));
    if (logs.led_later(leader.leader_epoch))
        return;  // It hears late of an epoch that is over.
    bool const unclean = logs.eras.back().unclean;
    if (partition.read) {
        Entry const* const has =
            PartitionLedger::find(logs.mirror(leader.broker), partition.read->base_offset);
        bool const lost = leader.log_end < partition.read->end_offset() ||
                          (has != nullptr && !same_batch(*has->batch, *partition.read));
        if (!unclean) {
            verdicts.exercised(law("uncommitted-read"));
            if (lost) {
                std::string const records = records_text(*partition.read, names);
                std::string const reader = names.client(partition.reader);
                verdicts.violated(
                    law("uncommitted-read"),
                    violation_at(
                        fact, leader.partition,
                        fmt::format("broker-{} was elected leader of {} (epoch {}) with log end "
                                    "offset {}, but lacks {} at offset {}, which {} read at {}",
                                    leader.broker.value, names.partition(leader.partition),
                                    leader.leader_epoch.value, leader.log_end.value, records,
                                    partition.read->base_offset.value, reader,
                                    to_string(partition.read_at.time)),
                        {{partition.read_at, fmt::format("{} receives {}", reader, records)},
                         {{fact.time, fact.event},
                          fmt::format(
                              "broker-{} becomes leader of {} (epoch {}) with log end offset {}",
                              leader.broker.value, names.partition(leader.partition),
                              leader.leader_epoch.value, leader.log_end.value)}}),
                    {first_record(*partition.read)});
            }
        }
        if (lost)
            partition.read = {};
    }
    // What a leader lacks is gone, and has been judged by what was acknowledged: go on from there.
    if (leader.log_end < partition.committed) {
        partition.committed = leader.log_end;
        partition.seen = std::min(partition.seen, leader.log_end);
        Entry const* const last = last_before(logs.mirror(leader.broker), leader.log_end);
        partition.last = last == nullptr ? BatchRef{} : last->batch;
    }
}

void IsrLaws::on_appended(Fact const& fact, RecordsAppended const& appended, Ledger& ledger,
                          Names const& names, Verdicts& verdicts)
{
    std::vector<EpochEnd>& epochs = partitions_[appended.partition].epochs;
    RecordBatch const& batch = *appended.batch;
    auto at = epochs.end();
    while (at != epochs.begin() && (at - 1)->epoch >= batch.leader_epoch)
        --at;
    verdicts.exercised(law("offset-epoch-unique"));
    if (at == epochs.end() || at->epoch != batch.leader_epoch) {
        epochs.insert(at, {batch.leader_epoch, batch.end_offset()});
        return;
    }
    if (batch.base_offset < at->end)
        verdicts.violated(
            law("offset-epoch-unique"),
            violation_at(
                fact, appended.partition,
                fmt::format("{}: broker-{} assigned offset {} to {} in epoch {} at {}, although "
                            "the offsets below {} had already been assigned in that epoch",
                            names.partition(appended.partition), appended.broker.value,
                            batch.base_offset.value, records_text(batch, names),
                            batch.leader_epoch.value, to_string(fact.time), at->end.value),
                ledger.fate_of_others(batch, appended.partition, names)),
            {first_record(batch)});
    at->end = std::max(at->end, batch.end_offset());
}

// A leader that was replaced and does not know may tell an old end; the one there is may not.
void IsrLaws::on_told(Fact const& fact, LatestOffsetTold const& told, Names const& names,
                      Verdicts& verdicts)
{
    Partition& partition = partitions_[told.partition];
    if (told.leader_epoch != partition.leader_epoch)
        return;
    verdicts.exercised(law("hw-regress"));
    if (told.offset < partition.seen)
        verdicts.violated(
            law("hw-regress"),
            violation_at(fact, told.partition,
                         fmt::format("{}: leader broker-{} (epoch {}) reported latest offset {} to "
                                     "a client, but clients had already seen offset {} at {}",
                                     names.partition(told.partition), told.broker.value,
                                     told.leader_epoch.value, told.offset.value,
                                     partition.seen.value, to_string(partition.seen_at.time)),
                         {{partition.seen_at,
                           fmt::format("a client sees that the latest offset of {} is {}",
                                       names.partition(told.partition), partition.seen.value)},
                          {{fact.time, fact.event},
                           fmt::format("broker-{} reports latest offset {} to a client",
                                       told.broker.value, told.offset.value)}}));
    if (told.offset > partition.seen) {
        partition.seen = told.offset;
        partition.seen_at = {fact.time, fact.event};
    }
}

void IsrLaws::finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts)
{
    for (ReplicaEnd const& replica : end.replicas) {
        verdicts.exercised(law("log-offsets-ordered"));
        if (replica.log_start <= replica.high_watermark &&
            replica.high_watermark <= replica.log_end)
            continue;
        Violation violation;
        violation.partition = replica.partition;
        violation.what = fmt::format(
            "{}: broker-{} has log start offset {}, high watermark {} and log end offset {}",
            names.partition(replica.partition), replica.broker.value, replica.log_start.value,
            replica.high_watermark.value, replica.log_end.value);
        violation.time = end.time;
        verdicts.violated(law("log-offsets-ordered"), std::move(violation));
    }
}

}  // namespace odradek::kafka::check
