#include "model/check/client_history.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "model/check/fates.h"
#include "model/check/send_order.h"
#include "model/observations/clients.h"
#include "model/observations/controller.h"
#include "model/observations/replicas.h"
#include "model/observations/transactions.h"
#include "model/search_near.h"
#include "sim/shelf.h"

namespace odradek::kafka::check {

namespace {

// Of what is acknowledged, and read by nobody.
std::string what_keeps_it_from_readers(RecordBatch const& batch, ReplicaEnd const& leader)
{
    RecordBatch const* damaged = nullptr;
    for (auto const& [known, fate] : fates_of(leader)) {
        if (known->damaged && damaged == nullptr)
            damaged = known.get();
        if (BatchIdentity(*known) != BatchIdentity(batch))
            continue;
        if (fate == Fate::aborted)
            return "the log has its transaction as aborted";
        if (fate == Fate::open && known->end_offset() > leader.high_watermark)
            return fmt::format("the high watermark has stayed below it, at {}",
                               leader.high_watermark.value);
        if (fate == Fate::open)
            return "the log has no end of its transaction, so nobody is given it";
        if (damaged != nullptr)
            return fmt::format("no reader gets past the damaged batch at offset {}",
                               damaged->base_offset.value);
    }
    return "is not there";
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
    void decide(std::uint32_t client, bool committed);
    // The batch's records in [from, to) were given out: to a client, or in the end.
    void poll(Partition& partition, TopicPartition id, BatchRef const& batch, Offset from,
              Offset to, Moment at);
    // `send`: null if nobody sent it.
    void sight(Partition& partition, TopicPartition id, Send const* send, BatchRef const& batch,
               Offset offset, bool polled, Moment at);
    void tell_duplicate(TopicPartition id, Send const* send, RecordBatch const& batch, Epoch epoch,
                        Offset one, Offset other, Moment at) const;
    // `leader`: as its log is in the end; null when nobody leads.
    void settle(Partition const& partition, TopicPartition id, Send const& send, bool read,
                ReplicaEnd const* leader);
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

ClientHistory::OfClient& ClientHistory::of_client(Partition& partition, std::uint32_t client)
{
    auto const at =
        std::lower_bound(partition.clients.begin(), partition.clients.end(), client,
                         [](OfClient const& known, std::uint32_t c) { return known.client < c; });
    if (at != partition.clients.end() && at->client == client)
        return *at;
    return *partition.clients.insert(at, OfClient{client, {}, {}, 0});
}

ClientHistory::Send const* ClientHistory::look_up(OfClient& known, BatchIdentity const& identity)
{
    // Mostly it is the one that was looked for last, or the next.
    std::size_t const size = known.sends.size();
    for (std::size_t near = known.found; near < std::min(known.found + 2, size); ++near)
        if (Send const& send = known.sends[near]; send.identity == identity) {
            known.found = near;
            return &send;
        }
    std::size_t const at = search_from(known.sends, known.found,
                                       [&](Send const& send) { return send.identity < identity; });
    if (at == size || known.sends[at].identity != identity)
        return nullptr;
    known.found = at;
    return &known.sends[at];
}

ClientHistory::Send* ClientHistory::find(Partition& partition, BatchIdentity const& identity)
{
    OfClient& known = of_client(partition, identity.client);
    return look_up(known, identity) != nullptr ? &known.sends.change(known.found) : nullptr;
}

void ClientHistory::let_go(Partition const& partition, std::size_t packs)
{
    partition.log.let_go(packs);
    for (OfClient const& client : partition.clients)
        client.sends.let_go(packs);
}

void ClientHistory::Hearing::see(Fact const& fact)
{
    Moment const now{fact.time, fact.event};
    if (auto const* sent = get_if<RecordsSent>(&fact.is)) {
        add(history.partitions_[sent->partition], sent->batch, now);
    } else if (auto const* acknowledged = get_if<RecordsAcknowledged>(&fact.is)) {
        Partition& partition = history.partitions_[acknowledged->partition];
        Send* send = find(partition, BatchIdentity(*acknowledged->batch));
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
        if (acknowledged->batch->transactional)
            history.undecided_[acknowledged->client].push_back(
                {acknowledged->partition, send->identity});
        else if (acknowledged->base_offset != no_offset)
            sight(partition, acknowledged->partition, send, logged, send->offset, false, now);
    } else if (auto const* failed = get_if<RecordsFailed>(&fact.is)) {
        if (failed->partition.partition < 0)
            return;  // send() threw before it had found a partition.
        Partition& partition = history.partitions_[failed->partition];
        Send* send = find(partition, BatchIdentity(*failed->batch));
        if (send == nullptr)  // Given up before it was sent.
            send = &add(partition, failed->batch, now);
        send->settled = now;
        send->outcome = failed->definite ? Outcome::failed : Outcome::unknown;
    } else if (auto const* ended = get_if<TransactionEnded>(&fact.is)) {
        decide(ended->client, ended->outcome == TransactionOutcome::committed);
    } else if (auto const* consumed = get_if<RecordsConsumed>(&fact.is)) {
        Partition& partition = history.partitions_[consumed->partition];
        for (BatchRef const& batch : consumed->batches)
            if (consumed->read_committed || !batch->transactional)
                poll(partition, consumed->partition, batch, consumed->from, consumed->to, now);
    } else if (auto const* compacted = get_if<LogCompacted>(&fact.is)) {
        history.partitions_[compacted->partition].compacted = true;
    } else if (auto const* segment = get_if<SegmentDeleted>(&fact.is)) {
        // What was not committed it may not delete (KAFKA-5634).
        Partition& partition = history.partitions_[segment->partition];
        if (segment->to <= segment->high_watermark)
            partition.retained_from = std::max(partition.retained_from, segment->to);
    } else if (auto const* asked = get_if<DeletionAsked>(&fact.is)) {
        Partition& partition = history.partitions_[asked->partition];
        partition.asked_to = std::max(partition.asked_to, asked->offset);
        partition.all_asked |= asked->offset < Offset{0};
    } else if (auto const* raised = get_if<LogStartRaised>(&fact.is)) {
        Partition& partition = history.partitions_[raised->partition];
        Offset const asked_to = partition.all_asked ? raised->high_watermark : partition.asked_to;
        partition.retained_from = std::max(partition.retained_from, std::min(raised->to, asked_to));
    } else if (auto const* topic = get_if<TopicDeleted>(&fact.is)) {
        history.deleted_.insert(topic->topic);
    }
}

void ClientHistory::Hearing::decide(std::uint32_t client, bool committed)
{
    auto const known = history.undecided_.find(client);
    if (known == history.undecided_.end())
        return;
    for (Acknowledged const& one : std::exchange(known->second, {})) {
        Partition& partition = history.partitions_[one.partition];
        Send* const send = find(partition, one.identity);
        if (!committed)
            send->outcome = Outcome::unknown;
        else if (send->offset != no_offset)
            sight(partition, one.partition, send, send->batch, send->offset, false, send->settled);
    }
}

// A batch that begins with the same record as one before is the first part of it after a split: its
// other records are in the other parts.
ClientHistory::Send& ClientHistory::add(Partition& partition, BatchRef const& batch, Moment at)
{
    Send send;
    send.identity = BatchIdentity(*batch);
    send.batch = batch;
    send.sent = at;
    OfClient& client = of_client(partition, send.identity.client);
    std::size_t const place = search_back(
        client.sends, [&](Send const& known) { return known.identity < send.identity; });
    if (place != client.sends.size() && client.sends[place].identity == send.identity) {
        Send& known = client.sends.change(place);
        send.place = known.place;
        known = std::move(send);
        client.read[place] = false;
        return known;
    }
    client.read.insert(client.read.begin() + static_cast<std::ptrdiff_t>(place), false);
    return client.sends.insert(place, std::move(send));
}

// Of the batch as it was sent, by the copy that was given out, which compaction may have thinned.
void ClientHistory::mark_read(Partition& partition, OfClient& client, RecordBatch const& batch,
                              Offset from, Offset to)
{
    if (client.read[client.found])
        return;
    Send const& send = client.sends[client.found];
    std::int32_t const count = send.batch->record_count;
    if (from <= batch.base_offset && to >= batch.end_offset() && !batch.kept &&
        batch.record_count >= count) {
        client.read[client.found] = true;
        partition.partly_read.erase(send.identity);
        return;
    }
    std::vector<bool>& given = partition.partly_read[send.identity];
    given.resize(static_cast<std::size_t>(count));
    for (std::int32_t place = 0; place < batch.record_count; ++place)
        if (Offset const offset = batch.offset(place);
            offset >= from && offset < to && batch.offset_delta(place) < count)
            given[static_cast<std::size_t>(batch.offset_delta(place))] = true;
    if (std::find(given.begin(), given.end(), false) == given.end()) {
        client.read[client.found] = true;
        partition.partly_read.erase(send.identity);
    }
}

void ClientHistory::find_latest(Partition& partition)
{
    auto const know = [&](RecordBatch const& batch, Offset base) {
        for (std::int32_t place = 0; place < batch.record_count; ++place)
            if (auto const key = compaction_key(batch, place)) {
                Offset const offset = base + batch.offset_delta(place);
                Offset& known = partition.latest.try_emplace(*key, offset).first->second;
                known = std::max(known, offset);
            }
    };
    for (Sighting const& sighting : partition.log.one_by_one())
        if (sighting.batch->synthetic())
            know(*sighting.batch, sighting.offset);
}

bool ClientHistory::may_be_dropped(TopicPartition id, Partition const& partition, Send const& send,
                                   std::int32_t place) const
{
    Offset const base = send.place != no_offset ? send.place : send.offset;
    return deleted_.count(id.topic) != 0 ||
           (base != no_offset && base + place < partition.retained_from) ||
           compacted_away(partition, send, place);
}

// A record that has taken its place was acknowledged or read: should that one be lost, it is said
// of it. A tombstone may go by itself, when its time is over; whether it was, others judge.
bool ClientHistory::compacted_away(Partition const& partition, Send const& send, std::int32_t place)
{
    RecordBatch const& batch = *send.batch;
    if (!partition.compacted || !batch.synthetic())
        return false;
    std::optional<CompactionKey> const key = compaction_key(batch, place);
    if (!key || batch.tombstone(place))
        return true;
    auto const latest = partition.latest.find(*key);
    Offset const base = send.place != no_offset ? send.place : send.offset;
    return latest != partition.latest.end() && base != no_offset &&
           latest->second > base + batch.offset_delta(place);
}

void ClientHistory::Hearing::poll(Partition& partition, TopicPartition id, BatchRef const& batch,
                                  Offset from, Offset to, Moment at)
{
    Offset const begin = std::max(from, batch->base_offset);
    Offset const end = std::min(to, batch->end_offset());
    if (!batch->synthetic() || begin >= end)
        return;
    partition.highest_read = std::max(partition.highest_read, end - 1);
    // Reading goes on where it was; a search from elsewhere opens a dozen packs.
    if (partition.log.put_away() != 0)
        let_go(partition, 16);
    verdicts.exercised(law("phantom-read"));
    OfClient& client = of_client(partition, batch->client);
    Send const* const send = look_up(client, BatchIdentity(*batch));
    if (send == nullptr || send->outcome == Outcome::failed) {
        std::string const why = send == nullptr
                                    ? std::string("nobody sent it")
                                    : fmt::format("its send had failed for certain at {}",
                                                  to_string(send->settled.time));
        std::string const records = records_text(*batch, names);
        std::vector<Proof> proofs;
        if (send != nullptr)
            proofs.push_back({send->settled, fmt::format("{} is told that {} is not written",
                                                         names.client(batch->client), records)});
        if (auto append =
                ledger.first_append(*batch, id, batch->base_offset, batch->leader_epoch, names))
            proofs.push_back(std::move(*append));
        proofs.push_back({at, fmt::format("{} is given to a reader", records)});
        verdicts.violated(
            law("phantom-read"),
            violation_of(id, at, records_of(*batch),
                         fmt::format("{} was read from {} at offset {}, "
                                     "but {}",
                                     records, names.partition(id), batch->base_offset.value, why),
                         std::move(proofs)),
            {first_record(*batch)});
    }
    if (send != nullptr)
        mark_read(partition, client, *batch, begin, end);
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
            violation_of(id, at, offsets_at_odds,
                         fmt::format("{} offset {} held {} ({} at {}) and {} ({} at {})",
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
        partition.log.insert(place, {batch, at, offset, polled});
    partition.sighted = place + 1;

    verdicts.exercised(law("duplicate"));
    Offset& first_seen = send != nullptr
                             ? find(partition, identity)->place
                             : partition.strays.insert({identity, no_offset}).first->second;
    if (first_seen == no_offset)
        first_seen = offset;
    else if (first_seen != offset)
        tell_duplicate(id, send, *batch, epoch_of(*batch, polled), std::min(first_seen, offset),
                       std::max(first_seen, offset), at);
}

void ClientHistory::Hearing::tell_duplicate(TopicPartition id, Send const* send,
                                            RecordBatch const& batch, Epoch epoch, Offset one,
                                            Offset other, Moment at) const
{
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
        violation_of(id, at, records_of(batch),
                     fmt::format("{} is in {} twice, at offset {} and at "
                                 "offset {}",
                                 records, names.partition(id), one.value, other.value),
                     std::move(proofs)),
        {first_record(batch)});
}

void ClientHistory::Hearing::finish(ClusterEnd const& end)
{
    Moment const now{end.time, 0};
    for (auto const& [client, acknowledged] : history.undecided_)
        decide(client, false);
    SendOrder order;
    std::map<TopicPartition, ReplicaEnd const*> leaders;
    for (PartitionEnd const& partition : end.partitions) {
        ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader);
        if (!history.partitions_.has(partition.partition) &&
            (leader == nullptr || leader->batches.empty()))
            continue;  // Nothing was sent, and there is nothing to read.
        leaders.emplace(partition.partition, leader);
        // What a follower alone has deleted is still to be read from the leader.
        Offset& retained_from = history.partitions_[partition.partition].retained_from;
        retained_from = std::min(retained_from, leader != nullptr ? leader->log_start : Offset{0});
        if (leader != nullptr)
            read_all(*leader, now, order);
    }

    history.partitions_.for_each([&](TopicPartition id, Partition& partition) {
        if (history.deleted_.count(id.topic) != 0)
            return;
        if (partition.compacted)
            find_latest(partition);
        auto const known = leaders.find(id);
        ReplicaEnd const* const leader = known != leaders.end() ? known->second : nullptr;
        for (OfClient const& client : partition.clients) {
            auto sends = client.sends.one_by_one();
            for (std::size_t i = 0; i < sends.size(); ++i)
                if (sends[i].outcome == Outcome::acknowledged)
                    settle(partition, id, sends[i], client.read[i], leader);
        }
    });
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
        if (!is_stuck && fates[place] == Fate::committed)
            poll(partition, id, batch, std::max(batch->base_offset, leader.log_start),
                 batch->end_offset(), now);
        else if (leader.batches.put_away() != 0)
            let_go(partition, 16);
        if (is_deleted || !batch->synthetic() || batch->damaged ||
            batch->end_offset() > leader.high_watermark)
            continue;
        Send const* const send =
            look_up(of_client(partition, batch->client), BatchIdentity(*batch));
        if (send != nullptr && send->outcome == Outcome::acknowledged &&
            send->place == batch->base_offset)
            order.see(leader, place, *batch, send->sent, verdicts);
    }
    let_go(partition, 0);
}

// Was what was acknowledged read?
void ClientHistory::Hearing::settle(Partition const& partition, TopicPartition id, Send const& send,
                                    bool read, ReplicaEnd const* leader)
{
    if (send.offset != no_offset &&
        send.offset + send.batch->record_count <= partition.retained_from)
        return;  // It was there, and nobody read it in time.
    Offset const base = send.place != no_offset ? send.place : send.offset;
    bool const begins_deleted = base != no_offset && base < partition.retained_from;
    // The records that nobody read: all, or what polls and compaction left of the batch.
    std::int32_t first = 0;
    std::int32_t last = send.batch->record_count - 1;
    std::uint64_t missing = read ? 0 : records_of(*send.batch);
    auto const part = partition.partly_read.find(send.identity);
    if (!read && (part != partition.partly_read.end() || partition.compacted || begins_deleted)) {
        auto const is_missing = [&](std::int32_t place) {
            return (part == partition.partly_read.end() ||
                    !part->second[static_cast<std::size_t>(place)]) &&
                   !history.may_be_dropped(id, partition, send, place);
        };
        missing = 0;
        for (std::int32_t place = 0; place < send.batch->record_count; ++place)
            if (is_missing(place)) {
                first = missing++ == 0 ? place : first;
                last = place;
            }
    }
    bool const below = send.offset != no_offset && send.offset + first <= partition.highest_read;
    LawId const broken = below ? law("lost-write") : law("unseen");
    verdicts.exercised(law("lost-write"), below ? 1 : 0);
    verdicts.exercised(law("unseen"));
    if (missing == 0)
        return;
    if (verdicts.violated_again(broken, id, missing))
        return;
    Offset const offset = send.offset == no_offset ? no_offset : send.offset + first;
    verdicts.violated(
        broken,
        violation_with_life(
            id, send.settled, missing,
            fmt::format("{} was acknowledged (acks={}) at {} for {} {}, and {}",
                        records_text(*send.batch, first, last, names),
                        send.acks == -1 ? std::string("all") : std::to_string(send.acks),
                        to_string(send.settled.time), names.partition(id),
                        offset == no_offset ? std::string("an offset nobody was told")
                                            : fmt::format("offset {}", offset.value),
                        leader == nullptr ? std::string("nobody leads the partition")
                                          : what_keeps_it_from_readers(*send.batch, *leader)),
            ledger.life_of(*send.batch, id, send.offset, send.settled, send.acks, names)));
}

}  // namespace odradek::kafka::check
