#include "model/check/clients/client_history.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/clients.h"
#include "model/base/observations/controller.h"
#include "model/base/observations/replicas.h"
#include "model/base/observations/transactions.h"
#include "model/base/record/search_near.h"
#include "model/check/clients/send_order.h"
#include "model/check/transactions/fates.h"
#include "sim/containers/shelf.h"

namespace odradek::kafka::check {

namespace {

// For a batch of a final log that the final read does not return.
Marks unreadable_mark(RecordBatch const& batch, Fate fate)
{
    if (fate == Fate::aborted)
        return marks::aborted;
    if (batch.damaged)
        return 0;
    return fate == Fate::open && batch.transactional ? marks::undecided : marks::stored;
}

// Without a leader a record cannot be read, but it is not lost while any replica has it.
void mark_offline_logs(ClusterEnd const& end, TopicPartition id, SentBatches& sends)
{
    std::vector<ReplicaEnd const*> logs;
    for (auto [replica, last] = end.replicas_of(id); replica != last; ++replica)
        logs.push_back(replica);
    for (auto [log, last] = end.unloaded.equal_range(id); log != last; ++log)
        logs.push_back(&log->second);
    for (ReplicaEnd const* const replica : logs) {
        std::vector<Fate> const fates = fates_by_place(*replica);
        auto batches = replica->batches.one_by_one();
        for (std::size_t place = 0; place < batches.size(); ++place) {
            RecordBatch const& batch = *batches[place];
            sends.let_go(16);
            sends.mark(batch, replica->log_start, batch.end_offset(),
                       unreadable_mark(batch, fates[place]));
        }
    }
}

// In which a batch was seen: who is told that it is written does not hear it.
Epoch epoch_of(RecordBatch const& batch, bool polled)
{
    return polled ? batch.leader_epoch : no_epoch;
}

}  // namespace

// What is told, heard by the laws.
struct ClientHistory::Hearing {
    ClientHistory& history;
    Ledger& ledger;
    Names const& names;
    Verdicts& verdicts;

    void see(Fact const& fact);
    void finish(ClusterEnd const& end);

private:
    // The transaction of that client has ended: what it was acknowledged counts, or nothing does.
    void decide(std::uint32_t client, TransactionOutcome outcome);
    // The batch's records in [from, to) were given out: to a client, or in the end.
    void poll(Partition& partition, TopicPartition id, BatchRef const& batch, Offset from,
              Offset to, Moment at);
    // `send`: null if nobody sent it.
    void sight(Partition& partition, TopicPartition id, Send const* send, BatchRef const& batch,
               Offset offset, bool polled, Moment at);
    void tell_duplicate(TopicPartition id, Send const* send, RecordBatch const& batch, Epoch epoch,
                        Offset one, Offset other, Moment at) const;
    // The judge's own read of a partition, in the end.
    void read_all(ReplicaEnd const& leader, Moment now, SendOrder& order);
};

void ClientHistory::see(Fact const& fact, Ledger& ledger, Names const& names, Verdicts& verdicts)
{
    Hearing{*this, ledger, names, verdicts}.see(fact);
}

void ClientHistory::finish(ClusterEnd const& end, Ledger& ledger, Names const& names,
                           Verdicts& verdicts)
{
    Hearing{*this, ledger, names, verdicts}.finish(end);
}

void ClientHistory::see_removal(Fact const& fact, Ledger& ledger)
{
    if (auto const id = RemovalMarker::partition_of(fact.is); id && partitions_.has(*id)) {
        PartitionAccount& account = partitions_[*id].account;
        account.removals.see(fact.is, ledger.of(*id), account.sends);
    }
}

void ClientHistory::let_go(Partition const& partition, std::size_t packs)
{
    partition.log.let_go(packs);
    partition.account.sends.let_go(packs);
}

void ClientHistory::Hearing::see(Fact const& fact)
{
    Moment const now{fact.time, fact.event};
    if (auto const* sent = get_if<RecordsSent>(&fact.is)) {
        history.partitions_[sent->partition].account.sends.add(sent->batch, now);
    } else if (auto const* acknowledged = get_if<RecordsAcknowledged>(&fact.is)) {
        Partition& partition = history.partitions_[acknowledged->partition];
        Send* send = partition.account.sends.change(BatchIdentity(*acknowledged->batch));
        if (send == nullptr)
            return;
        send->outcome = Outcome::acknowledged;
        send->settled = now;
        send->acks = acknowledged->acks;
        send->offset = acknowledged->base_offset;
        BatchRef const logged =
            ledger.as_logged(acknowledged->batch, acknowledged->partition, send->offset);
        if (logged->record_count == send->batch->record_count)
            send->batch = logged;
        // An abort without an EndTxn request does not wait for the batches in flight.
        if (acknowledged->batch->transactional &&
            send->sent.time < history.aborted_at_[acknowledged->client]) {
            send->outcome = Outcome::unknown;
            partition.account.sends.mark(send->identity, marks::aborted);
        } else if (acknowledged->batch->transactional)
            history.undecided_[acknowledged->client].push_back(
                {acknowledged->partition, send->identity});
        else if (acknowledged->base_offset != no_offset)
            sight(partition, acknowledged->partition, send, logged, send->offset, false, now);
    } else if (auto const* failed = get_if<RecordsFailed>(&fact.is)) {
        Error const first_error =
            history.transaction_errors_.try_emplace(failed->client, failed->error).first->second;
        Error const error =
            failed->error == Error::transaction_aborted ? first_error : failed->error;
        if (failed->partition.partition < 0) {  // send() threw before it had found a partition.
            history.account_.failed += records_of(*failed->batch);
            constexpr std::int64_t second = 1'000'000'000;
            sim::Instant const time{(now.time.ns / second + 1) * second};
            history.refused_[{failed->client, time, error}] += records_of(*failed->batch);
            return;
        }
        Partition& partition = history.partitions_[failed->partition];
        Send* send = partition.account.sends.change(BatchIdentity(*failed->batch));
        // Given up before it was sent, or after it was split.
        if (send == nullptr || send->batch->record_count != failed->batch->record_count)
            send = &partition.account.sends.add(failed->batch, now);
        send->settled = now;
        send->error = error;
        send->outcome = failed->definite ? Outcome::failed : Outcome::unknown;
    } else if (auto const* ended = get_if<TransactionEnded>(&fact.is)) {
        if (ended->outcome == TransactionOutcome::aborted)
            history.aborted_at_[ended->client] = fact.time;
        decide(ended->client, ended->outcome);
        history.transaction_errors_.erase(ended->client);
    } else if (auto const* consumed = get_if<RecordsConsumed>(&fact.is)) {
        Partition& partition = history.partitions_[consumed->partition];
        for (BatchRef const& batch : consumed->batches)
            if (consumed->read_committed || !batch->transactional)
                poll(partition, consumed->partition, batch, consumed->from, consumed->to, now);
    } else if (auto const* topic = get_if<TopicDeleted>(&fact.is)) {
        history.deleted_.emplace(topic->topic, now);
    }
}

void ClientHistory::Hearing::decide(std::uint32_t client, TransactionOutcome outcome)
{
    auto const known = history.undecided_.find(client);
    if (known == history.undecided_.end())
        return;
    for (Acknowledged const& one : std::exchange(known->second, {})) {
        Partition& partition = history.partitions_[one.partition];
        Send* const send = partition.account.sends.change(one.identity);
        if (outcome == TransactionOutcome::aborted) {
            if (history.transaction_errors_.contains(client))
                send->error = history.transaction_errors_.at(client);
            partition.account.sends.mark(one.identity, marks::aborted);
        }
        if (outcome != TransactionOutcome::committed)
            send->outcome = Outcome::unknown;
        else if (send->offset != no_offset)
            sight(partition, one.partition, send, send->batch, send->offset, false, send->settled);
    }
}

bool ClientHistory::may_be_dropped(TopicPartition id, Partition const& partition, Send const& send,
                                   std::int32_t place) const
{
    return deleted_.contains(id.topic) ||
           (send.base() != no_offset && send.base() + send.batch->offset_delta(place) <
                                            partition.account.removals.retained_from()) ||
           partition.account.is_obsolete(send, place);
}

void ClientHistory::Hearing::poll(Partition& partition, TopicPartition id, BatchRef const& batch,
                                  Offset from, Offset to, Moment at)
{
    Offset const begin = std::max(from, batch->base_offset);
    Offset const end = std::min(to, batch->end_offset());
    if (!batch->from_producer() || begin >= end)
        return;
    partition.highest_read = std::max(partition.highest_read, end - 1);
    // Reading goes on where it was; a search from elsewhere opens a dozen packs.
    if (partition.log.put_away() != 0)
        let_go(partition, 16);
    verdicts.exercised(law("phantom-read"));
    Send const* const send = partition.account.sends.find(BatchIdentity(*batch));
    if (send == nullptr || send->outcome == Outcome::failed) {
        std::string const why = send == nullptr
                                    ? std::string("no producer sent it")
                                    : fmt::format("its send had definitely failed at {}",
                                                  to_string(send->settled.time));
        std::string const records = records_text(*batch, names);
        std::vector<Proof> proofs;
        if (send != nullptr)
            proofs.push_back({send->settled, fmt::format("{} receives a definite failure for {}",
                                                         names.client(batch->client), records)});
        if (auto append =
                ledger.first_append(*batch, id, batch->base_offset, batch->leader_epoch, names))
            proofs.push_back(std::move(*append));
        proofs.push_back({at, fmt::format("a consumer reads {}", records)});
        verdicts.violated(
            law("phantom-read"),
            violation_of(id, at, records_of(*batch),
                         fmt::format("{} was read from {} at offset {}, "
                                     "but {}",
                                     records, names.partition(id), batch->base_offset.value, why),
                         std::move(proofs)),
            {first_record(*batch)});
    }
    sight(partition, id, send, batch, batch->base_offset, true, at);
}

void ClientHistory::Hearing::sight(Partition& partition, TopicPartition id, Send const* send,
                                   BatchRef const& batch, Offset offset, bool polled, Moment at)
{
    BatchIdentity const identity(*batch);
    verdicts.exercised(law("inconsistent-offsets"));
    // Where nothing was ever at odds, all that was seen is in the log: the search would find it.
    if (send != nullptr && send->place == offset && partition.disputed.empty())
        return;
    // Whatever was seen at an offset inside this batch must be this batch. From the last such
    // sighting backwards: in a log without a fault that is the batch itself, or nothing.
    Offset const end = offset + batch->last_offset_delta() + 1;
    std::uint64_t offsets_at_odds = 0;
    Sighting const* first_at_odds = nullptr;
    std::size_t place = search_from(partition.log, partition.sighted,
                                    [&](Sighting const& known) { return known.offset < end; });
    for (; place != 0; --place) {
        Sighting const& known = partition.log[place - 1];
        Offset const known_end = known.offset + known.batch->last_offset_delta() + 1;
        if (known_end <= offset)
            break;
        if (known.offset == offset && BatchIdentity(*known.batch) == identity) {
            partition.sighted = place;
            return;  // Seen before, at the same place: nothing new for any law.
        }
        offsets_at_odds +=
            static_cast<std::uint64_t>(std::min(end, known_end) - std::max(offset, known.offset));
        first_at_odds = &known;
    }
    if (first_at_odds != nullptr && partition.disputed.insert({offset, identity}).second &&
        !verdicts.violated_again(law("inconsistent-offsets"), id, offsets_at_odds)) {
        Sighting const& known = *first_at_odds;
        Offset const both = std::max(known.offset, offset);
        std::vector<Proof> proofs;
        for (auto const& [seen, where, epoch] :
             {std::tuple(known.batch.get(), known.offset, epoch_of(*known.batch, known.polled)),
              std::tuple(batch.get(), offset, epoch_of(*batch, polled))})
            if (std::optional<Proof> append = ledger.first_append(*seen, id, where, epoch, names))
                proofs.push_back(std::move(*append));
        verdicts.violated(
            law("inconsistent-offsets"),
            violation_of(id, known.at.time > at.time ? known.at : at, offsets_at_odds,
                         fmt::format("{} offset {} contained both {} ({} at {}) and {} ({} at {})",
                                     names.partition(id), both.value,
                                     record_at(*known.batch, known.offset, both, names),
                                     known.polled ? "read" : "acknowledged",
                                     to_string(known.at.time),
                                     record_at(*batch, offset, both, names),
                                     polled ? "read" : "acknowledged", to_string(at.time)),
                         std::move(proofs)),
            {first_record(*known.batch), first_record(*batch)});
    }
    if (first_at_odds == nullptr)
        partition.log.insert(place, {without_payload(batch), at, offset, polled});
    partition.sighted = place + 1;

    verdicts.exercised(law("duplicate"));
    Offset& first_seen = send != nullptr
                             ? partition.account.sends.change(identity)->place
                             : partition.strays.insert({identity, no_offset}).first->second;
    if (first_seen == no_offset)
        first_seen = offset;
    else if (first_seen != offset && partition.copies.insert({offset, identity}).second)
        tell_duplicate(id, send, *batch, epoch_of(*batch, polled), std::min(first_seen, offset),
                       std::max(first_seen, offset), at);
}

void ClientHistory::Hearing::tell_duplicate(TopicPartition id, Send const* send,
                                            RecordBatch const& batch, Epoch epoch, Offset one,
                                            Offset other, Moment at) const
{
    history.account_.duplicated += records_of(batch);
    history.partitions_[id].account.sends.mark(BatchIdentity(batch), marks::duplicated);
    if (verdicts.violated_again(law("duplicate"), id, records_of(batch)))
        return;
    std::string const records = records_text(batch, names);
    std::vector<Proof> proofs;
    if (send != nullptr)
        proofs.push_back(
            {send->sent, fmt::format("{} sends {} once", names.client(batch.client), records)});
    for (Offset const offset : {one, other})
        if (std::optional<Proof> append = ledger.first_append(batch, id, offset, epoch, names))
            proofs.push_back(std::move(*append));
    verdicts.violated(
        law("duplicate"),
        concerning({.producer = batch.producer_id},
                   violation_of(id, at, records_of(batch),
                                fmt::format("{} appears twice in {}, at offsets {} and {}", records,
                                            names.partition(id), one.value, other.value),
                                std::move(proofs))),
        {first_record(batch)});
}

void ClientHistory::Hearing::finish(ClusterEnd const& end)
{
    Moment const now{end.time, 0};
    for (auto const& [client, acknowledged] : history.undecided_)
        decide(client, TransactionOutcome::unknown);
    SendOrder order;
    std::map<TopicPartition, ReplicaEnd const*> leaders;
    for (PartitionEnd const& partition : end.partitions) {
        ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader);
        if (!history.partitions_.has(partition.partition) &&
            (leader == nullptr || leader->batches.empty()))
            continue;  // Nothing was sent, and there is nothing to read.
        leaders.emplace(partition.partition, leader);
        if (leader != nullptr)
            read_all(*leader, now, order);
        else
            mark_offline_logs(end, partition.partition,
                              history.partitions_[partition.partition].account.sends);
    }

    history.partitions_.for_each([&](TopicPartition id, Partition& partition) {
        auto const known = leaders.find(id);
        ReplicaEnd const* const leader = known != leaders.end() ? known->second : nullptr;
        PartitionAccount& account = partition.account;
        if (auto const gone = history.deleted_.find(id.topic); gone != history.deleted_.end())
            account.removals.delete_topic(gone->second, ledger.of(id), account.sends);
        account.removals.finish(leader, ledger.of(id), account.sends);
        PartitionAccount::Ending ending{id, leader, partition.highest_read, end};
        for (TopicId const topic : names.topic_ids(names.topic(id.topic)))
            if (TopicPartition const later{topic, id.partition};
                topic > id.topic && history.partitions_.has(later))
                ending.successors.push_back(&history.partitions_[later].account.sends);
        history.account_ += account.close(ending, history.outcomes_, ledger, names, verdicts);
    });
    for (auto const& [key, records] : history.refused_) {
        auto const [client, time, error] = key;
        Attempt const attempt{client, {}, {metadata_topic, -1}, time - longest_buffering,
                              time, InputOutcome::rejected, error};
        history.outcomes_[client].inputs[attempt.outcome] += records;
        history.outcomes_[client].add_attempts(attempt.outcome, records, end.excuse_of(attempt));
    }
    order.finish(now, names, verdicts);
}

void ClientHistory::Hearing::read_all(ReplicaEnd const& leader, Moment now, SendOrder& order)
{
    TopicPartition const id = leader.partition;
    Partition& partition = history.partitions_[id];
    bool const is_deleted = history.deleted_.contains(id.topic);
    std::vector<Fate> const fates = fates_by_place(leader);
    auto batches = leader.batches.one_by_one();
    bool is_stuck = false;  // No consumer gets past a damaged batch.
    for (std::size_t place = 0; place < batches.size(); ++place) {
        BatchRef const& batch = batches[place];
        if ((place + 1) % sim::shelving.pack_size() == 0)
            let_go(partition, 1);  // What is unpacked next takes memory that is still at hand.
        is_stuck = is_stuck || (batch->damaged && !batch->control);
        bool const readable = !is_stuck && fates[place] == Fate::committed &&
                              !leader.unreachable.has(batch->last_offset().value);
        partition.account.sends.mark(*batch, leader.log_start, batch->end_offset(),
                                     readable ? marks::readable
                                              : unreadable_mark(*batch, fates[place]));
        if (readable)
            poll(partition, id, batch, std::max(batch->base_offset, leader.log_start),
                 batch->end_offset(), now);
        else if (leader.batches.put_away() != 0)
            let_go(partition, 16);
        // The order in which an external application sent its records is unknown.
        if (is_deleted || !batch->synthetic() || batch->damaged ||
            batch->end_offset() > leader.high_watermark)
            continue;
        Send const* const send = partition.account.sends.find(BatchIdentity(*batch));
        // Not `place` if there is a choice, because a consumer's timing decides that one.
        if (send != nullptr && send->outcome == Outcome::acknowledged &&
            (send->offset != no_offset ? send->offset : send->place) == batch->base_offset)
            order.see(leader, place, *batch, send->sent, verdicts);
    }
    let_go(partition, 0);
}

}  // namespace odradek::kafka::check
