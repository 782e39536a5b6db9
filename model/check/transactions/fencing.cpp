#include "model/check/transactions/fencing.h"

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/clients.h"
#include "model/base/record_bytes/control_record.h"
#include "model/kafka/coordinator/internal_topic.h"
#include "model/kafka/transaction/transaction_log.h"

namespace odradek::kafka::check {

void FencingLaws::see(Fact const& fact, Names const& names, Verdicts& verdicts)
{
    if (auto const* loaded = get_if<CoordinatorLoaded>(&fact.is)) {
        if (names.topic(loaded->partition.topic) == transaction_state_topic_name)
            ++loads_[loaded->partition.partition];
    } else if (auto const* ready = get_if<TransactionalProducerReady>(&fact.is)) {
        if (names.is_external(ready->client))
            return;  // It can provoke any error, so only its epochs and markers are checked.
        on_takeover(fact, *ready, names, verdicts);
        // Another InitProducerId request can be processed while the response is in flight.
        auto const last = initialized_.find(ready->transactional_id);
        bool const superseded = last != initialized_.end() &&
                                last->second.first == ready->producer_id &&
                                last->second.second > ready->producer_epoch;
        held_[ready->transactional_id] = {ready->client, false, {}, 0, superseded};
        ids_[ready->client] = ready->transactional_id;
        producers_[ready->producer_id] = ready->client;
    } else if (auto const* written = get_if<RecordsAppended>(&fact.is);
               written != nullptr && !written->batch->transactional) {
        if (!written->as_leader || !written->batch->contents)
            return;
        if (written->batch->leader_epoch >= leader_epochs_[written->partition])
            on_state_records(*written->batch);
        else if (coordinator_records_of(*written->batch) != nullptr)
            deposed_appends_.push_back(*written);
    } else if (auto const* cut = get_if<LogTruncated>(&fact.is)) {
        std::erase_if(deposed_appends_, [&](RecordsAppended const& append) {
            return append.broker == cut->broker && append.partition == cut->partition &&
                   append.batch->end_offset() > cut->to;
        });
    } else if (held_.empty() && !names.has_external_clients()) {
        return;
    } else if (auto const* error = get_if<ClientError>(&fact.is)) {
        if (error->fatal)
            failed_.insert(error->client);
    } else if (auto const* began = get_if<TransactionBegan>(&fact.is)) {
        // With transaction.version 2 it may have got the new epoch by aborting, too.
        if (auto const held = held_.find(began->transactional_id);
            held != held_.end() && !names.is_external(began->client))
            held->second = {held->second.client, false, {}, 0, held->second.given_away};
    } else if (auto const* ending = get_if<TransactionEnding>(&fact.is)) {
        auto const id = ids_.find(ending->client);
        if (id != ids_.end() && held_[id->second].client == ending->client)
            held_[id->second].aborts = !ending->commit;
    } else if (auto const* change = get_if<TransactionStateChanged>(&fact.is)) {
        auto const held = held_.find(change->transactional_id);
        if (change->to == TransactionState::prepare_epoch_fence) {
            if (held != held_.end())
                held->second.fencing = true;
            return;
        }
        on_change(fact, *change, verdicts);
        if (held != held_.end() &&
            (change->to == TransactionState::empty || change->to == TransactionState::dead))
            held->second.given_away = true;
        // Who is deposed while it writes an abort states nothing: the next one reads it.
        bool const stated = aborting_.erase(change->transactional_id) != 0;
        if (change->to == TransactionState::prepare_abort)
            aborting_.insert(change->transactional_id);
        bool const aborted = change->to == TransactionState::prepare_abort ||
                             (change->to == TransactionState::complete_abort && !stated);
        if (held != held_.end() && aborted && !held->second.aborts && !held->second.fenced) {
            held->second.fenced = Moment{fact.time, fact.event};
            held->second.coordinator_epoch = change->coordinator_epoch;
        }
    } else if (auto const* ended = get_if<TransactionEnded>(&fact.is)) {
        on_ended(fact, *ended, names, verdicts);
    } else if (auto const* end = get_if<EndRefused>(&fact.is)) {
        on_end_refused(fact, *end, names, verdicts);
    } else if (auto const* refused = get_if<BatchRefused>(&fact.is)) {
        on_refused(fact, *refused, names, verdicts);
    } else if (auto const* leader = get_if<BecameLeader>(&fact.is)) {
        on_leader(*leader);
    } else if (auto const* appended = get_if<RecordsAppended>(&fact.is)) {
        if (appended->as_leader && appended->batch->control && appended->batch->transactional)
            on_marker(fact, *appended, names, verdicts);
    }
}

// Fencing is meant to end a former instance. Two live ones take the ID from each other forever.
void FencingLaws::on_takeover(Fact const& fact, TransactionalProducerReady const& ready,
                              Names const& names, Verdicts& verdicts)
{
    // Our choice: a restart can explain one or two takeovers, but not a third by the same client.
    constexpr int loop = 3;
    auto const held = held_.find(ready.transactional_id);
    if (failed_.erase(ready.client) == 0 || held == held_.end() ||
        held->second.client == ready.client || ++takeovers_[ready.client] < loop)
        return;
    verdicts.violated(
        law("fenced-for-a-reason"),
        concerning({.client = ready.client},
                   violation_at(
                       fact, {},
                       fmt::format("{0} and {1} keep fencing each other: {0} has failed and taken "
                                   "the transactional id {2} back {3} times",
                                   names.client(ready.client), names.client(held->second.client),
                                   ready.transactional_id, takeovers_[ready.client]))));
}

void FencingLaws::on_leader(BecameLeader const& leader)
{
    Epoch& latest = leader_epochs_[leader.partition];
    if (leader.leader_epoch < latest)
        return;  // It hears late of an epoch that is over.
    latest = leader.leader_epoch;
    // Of what it does not have nothing is remembered.
    std::erase_if(markers_, [&](auto const& known) {
        return known.first.first == leader.partition && known.second.offset >= leader.log_end;
    });
    for (RecordsAppended& append : std::exchange(deposed_appends_, {})) {
        if (append.broker != leader.broker || append.partition != leader.partition)
            deposed_appends_.push_back(std::move(append));
        else if (append.batch->end_offset() <= leader.log_end)
            on_state_records(*append.batch);
    }
}

// A coordinator that fails before a record is replicated reports no state change, but its successor
// loads the record and fences the producer.
void FencingLaws::on_state_records(RecordBatch const& batch)
{
    for_each_coordinator_record(batch, [&](CoordinatorRecord const& record) {
        TransactionLogValue const* const value = transaction_of(record);
        if (value == nullptr)
            return;
        bool const initializes = value->is.state == TransactionState::empty;
        if (initializes)
            initialized_[record.name] = {value->is.producer_id, value->is.producer_epoch};
        auto const held = held_.find(record.name);
        if (held == held_.end())
            return;
        if (initializes)
            held->second.given_away = true;
        else if (value->is.state == TransactionState::prepare_abort && !held->second.aborts)
            held->second.fencing = true;
    });
}

// A coordinator is at most one epoch ahead of what it has written: of the step that is under way,
// or of one fence that could not be written (TransactionMetadata.prepareTransitionTo,
// hasFailedEpochFence). What its successor loads may have that one more.
void FencingLaws::on_change(Fact const& fact, TransactionStateChanged const& change,
                            Verdicts& verdicts)
{
    LastEpoch const now{change.producer_id,
                        change.producer_epoch,
                        change.coordinator_epoch,
                        loads_[change.state_partition],
                        {fact.time, fact.event}};
    auto const [known, first] = epochs_.try_emplace(change.transactional_id, now);
    // A deposed one acts on what was replicated in the end.
    if (now.coordinator_epoch < known->second.coordinator_epoch)
        return;
    LastEpoch const before = std::exchange(known->second, now);
    if (first || before.producer_id != now.producer_id)
        return;
    verdicts.exercised(law("epochs-not-wasted"));
    auto const unseen = static_cast<std::int64_t>(now.loads - before.loads);
    if (now.epoch - before.epoch <= 1 + unseen)
        return;
    auto const takes = [&](std::int16_t epoch) {
        return fmt::format("the coordinator of {} records producer {} with epoch {}",
                           change.transactional_id, now.producer_id.value, epoch);
    };
    verdicts.violated(
        law("epochs-not-wasted"),
        concerning({.producer = now.producer_id},
                   violation_at(
                       fact, {},
                       fmt::format("transactional id {}: coordinator broker-{} bumped epoch {} of "
                                   "producer {} directly to {}, but at most {} was expected",
                                   change.transactional_id, change.broker.value, before.epoch,
                                   now.producer_id.value, now.epoch, before.epoch + 1 + unseen),
                       {{before.at, takes(before.epoch)}, {now.at, takes(now.epoch)}})));
}

void FencingLaws::on_ended(Fact const& fact, TransactionEnded const& ended, Names const& names,
                           Verdicts& verdicts)
{
    auto const id = ids_.find(ended.client);
    if (id == ids_.end())
        return;
    verdicts.exercised(law("fenced-for-a-reason"));
    Held const& held = held_[id->second];
    bool const put_out =
        ended.error == Error::producer_fenced || ended.error == Error::invalid_producer_id_mapping;
    if (!put_out || held.client != ended.client || held.fenced || held.fencing || held.given_away)
        return;
    verdicts.violated(
        law("fenced-for-a-reason"),
        concerning({.client = ended.client},
                   violation_at(
                       fact, {},
                       fmt::format("{} failed with the fatal error {}, but no other producer "
                                   "requested its transactional id {} and no coordinator fenced it",
                                   names.client(ended.client), to_string(ended.error), id->second),
                       {{{fact.time, fact.event},
                         fmt::format("transaction {} of {} ends with {}", ended.number,
                                     names.client(ended.client), to_string(ended.error))}})));
}

// By who has aborted it, or who came after.
void FencingLaws::on_end_refused(Fact const& fact, EndRefused const& refused, Names const& names,
                                 Verdicts& verdicts)
{
    auto const held = held_.find(refused.transactional_id);
    if (held == held_.end() || !held->second.fenced ||
        refused.coordinator_epoch < held->second.coordinator_epoch)
        return;
    verdicts.exercised(law("fenced-is-told"));
    if (refused.error != Error::invalid_txn_state &&
        refused.error != Error::invalid_producer_id_mapping)
        return;
    std::string const who =
        fmt::format("{} (producer {}, epoch {})", names.client(held->second.client),
                    refused.producer_id.value, refused.producer_epoch);
    verdicts.violated(
        law("fenced-is-told"),
        concerning(
            {.client = held->second.client},
            violation_at(
                fact, {},
                fmt::format(
                    "{} asked broker-{} to end a transaction of {} that the coordinator had "
                    "already aborted, and received {} instead of a fencing error",
                    who, refused.broker.value, refused.transactional_id, to_string(refused.error)),
                {{*held->second.fenced, fmt::format("the coordinator of {} aborts its transaction",
                                                    refused.transactional_id)},
                 {{fact.time, fact.event},
                  fmt::format("broker-{} rejects the EndTxn request from {} with {}",
                              refused.broker.value, who, to_string(refused.error))}})));
}

// A leader that has a marker of a later epoch knows that the batch's producer is fenced.
void FencingLaws::on_refused(Fact const& fact, BatchRefused const& refused, Names const& names,
                             Verdicts& verdicts)
{
    if (names.has_external_clients() && !producers_.contains(refused.producer_id))
        return;
    auto const known = markers_.find({refused.partition, refused.producer_id});
    if (known == markers_.end() || refused.producer_epoch >= known->second.producer_epoch)
        return;
    verdicts.exercised(law("fenced-is-told"));
    if (refused.error != Error::invalid_txn_state)
        return;
    auto const client = producers_.find(refused.producer_id);
    std::string const who =
        fmt::format("{}producer {} epoch {}",
                    client == producers_.end() ? "" : names.client(client->second) + ", ",
                    refused.producer_id.value, refused.producer_epoch);
    std::string const where = names.partition(refused.partition);
    verdicts.violated(
        law("fenced-is-told"),
        concerning(
            {.producer = refused.producer_id},
            violation_at(
                fact, refused.partition,
                fmt::format(
                    "{}: broker-{} rejected a batch from {} with {} instead of a fencing error, "
                    "although the marker at offset {} (epoch {}) had fenced the producer",
                    where, refused.broker.value, who, to_string(refused.error),
                    known->second.offset.value, known->second.producer_epoch),
                {{known->second.at,
                  fmt::format("a marker of producer {} epoch {} is appended to {} at offset {}",
                              refused.producer_id.value, known->second.producer_epoch, where,
                              known->second.offset.value)},
                 {{fact.time, fact.event},
                  fmt::format("broker-{} rejects a batch from {} with {}", refused.broker.value,
                              who, to_string(refused.error))}})));
}

void FencingLaws::on_marker(Fact const& fact, RecordsAppended const& appended, Names const& names,
                            Verdicts& verdicts)
{
    RecordBatch const& batch = *appended.batch;
    EndTransactionMarker const* const marker = end_marker_of(batch);
    if (marker == nullptr)
        return;
    // A leader that does not know yet that it is deposed writes what nobody will keep.
    Epoch& latest = leader_epochs_[appended.partition];
    if (batch.leader_epoch < latest)
        return;
    latest = batch.leader_epoch;
    LastMarker const written{marker->coordinator_epoch(),
                             batch.base_offset,
                             batch.producer_epoch,
                             {fact.time, fact.event}};
    auto const [known, first] =
        markers_.try_emplace({appended.partition, batch.producer_id}, written);
    verdicts.exercised(law("coordinator-epoch-regress"));
    if (!first && written.coordinator_epoch < known->second.coordinator_epoch) {
        auto const appended_by = [&](LastMarker const& one) {
            return fmt::format("a marker with coordinator epoch {} is appended at offset {}",
                               one.coordinator_epoch, one.offset.value);
        };
        verdicts.violated(
            law("coordinator-epoch-regress"),
            violation_at(fact, appended.partition,
                         fmt::format("{}: broker-{} appended a marker for producer {} at offset {} "
                                     "with coordinator epoch {}, although the previous marker, at "
                                     "offset {}, has coordinator epoch {}",
                                     names.partition(appended.partition), appended.broker.value,
                                     batch.producer_id.value, batch.base_offset.value,
                                     written.coordinator_epoch, known->second.offset.value,
                                     known->second.coordinator_epoch),
                         {{known->second.at, appended_by(known->second)},
                          {written.at, appended_by(written)}}));
        return;
    }
    known->second = written;
}

}  // namespace odradek::kafka::check
