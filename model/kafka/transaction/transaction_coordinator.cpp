// The coordinator's state: what is in its log, what is under way to it, and what time does.
#include "model/kafka/transaction/transaction_coordinator.h"

#include <algorithm>

#include "model/base/messages/transactions/write_txn_markers.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/rules/changes.h"
#include "model/base/switches/rules/open.h"
#include "model/base/switches/rules/transactions.h"
#include "model/base/versions/metadata_version.h"
#include "model/base/words/transaction.h"
#include "model/kafka/transaction/transaction_log.h"
#include "sim/ensure.h"

namespace odradek::kafka {

using namespace sim::literals;

namespace {

constexpr Duration retry_interval = 100_ms;
// Longer than any run: until it is known.
constexpr Duration no_timeout = 24 * 3600_s;
// How late the second of two threads may be that do the same.
constexpr Duration thread_switch = 50_ms;
constexpr Timer second_thread = timer(TimerKind::transaction_markers, 1);
// How often a log is looked at that is to be committed before it is read.
constexpr Duration commit_poll = 10_ms;

}  // namespace

void TransactionShard::replay(CoordinatorRecord const& record)
{
    TransactionLogValue const* const value = transaction_of(record);
    if (value == nullptr) {
        transactions.erase(record.name);
        return;
    }
    TransactionMetadata& transaction = transactions[record.name];
    transaction = {};
    transaction.transactional_id = record.name;
    transaction.is = value->is;
}

TransactionCoordinator::TransactionCoordinator(Duration request_timeout)
    : CoordinatorOf({.type = CoordinatorType::transaction,
                     .topic = transaction_state_topic_name,
                     .entries = "transactional ids",
                     .timers = Owner::transactions,
                     .load = TimerKind::coordinator_load}),
      markers_(request_timeout)
{
}

TransactionVersion TransactionCoordinator::version_in(MetadataImage const& image)
{
    return static_cast<TransactionVersion>(image.feature(transaction_version_feature));
}

// -- Partitions ---------------------------------------------------------------------------------
void TransactionCoordinator::on_elected(CoordinatorContext const& at, CoordinatedPartition& /*to*/)
{
    if (std::exchange(timers_armed_, true))
        return;
    // Kafka schedules both checks at the broker's start. They have had no work until now.
    Duration const uptime = at.env.now - at.broker.started_at();
    auto const schedule = [&](TimerKind check, Duration interval) {
        at.out.arm(timer(check), interval - Duration{uptime.ns % interval.ns});
    };
    schedule(TimerKind::transaction_abort, at.config.transaction_abort_interval);
    schedule(TimerKind::transaction_expiration, at.config.transaction_expiration_interval);
}

void TransactionCoordinator::on_resigning(CoordinatorContext const& /*at*/,
                                          CoordinatedPartition& from)
{
    markers_.forget(from.partition);
}

void TransactionCoordinator::replay(CoordinatorContext const& /*at*/, CoordinatedPartition& to,
                                    std::vector<BatchRef> log)
{
    TransactionShard& shard = shard_of(to);
    for (BatchRef const& batch : log)
        for_each_coordinator_record(
            *batch, [&shard](CoordinatorRecord const& record) { shard.replay(record); });
}

std::size_t TransactionCoordinator::entries(CoordinatedPartition const& of) const
{
    return shard_of(of).transactions.size();
}

// What was about to end is ended; what is open waits for its producer, or its timeout.
void TransactionCoordinator::on_loaded(CoordinatorContext const& at, CoordinatedPartition& now)
{
    auto& entry = entry_of(now);
    for (auto& [id, transaction] : entry.shard.transactions)
        if (transaction.is.state == TransactionState::prepare_commit ||
            transaction.is.state == TransactionState::prepare_abort) {
            transaction.completes_for_another = true;
            begin_completion(at, entry, transaction);
        }
}

// Somebody may lead what nobody led.
void TransactionCoordinator::on_metadata(CoordinatorContext const& at,
                                         std::vector<TopicPartition> const& changed)
{
    Coordinator::on_metadata(at, changed);
    if (markers_.any_unknown()) {
        markers_.retry_unknown(at);
        work_off_markers(at);
    }
}

TransactionCoordinator::Found
TransactionCoordinator::find_transaction(CoordinatorContext const& at,
                                         std::string const& transactional_id)
{
    auto const [known, error] = active(at, transactional_id);
    Found found{static_cast<Entry*>(known), nullptr, error};
    if (known != nullptr) {
        auto& transactions = found.entry->shard.transactions;
        auto const one = transactions.find(transactional_id);
        if (one != transactions.end())
            found.transaction = &one->second;
    }
    return found;
}

// -- Appending ----------------------------------------------------------------------------------
// With the transaction's own timeout. Nothing changes before it is replicated.
void TransactionCoordinator::append(CoordinatorContext const& at, Entry const& entry,
                                    TransactionMetadata& transaction, TransactionSnapshot next,
                                    Then then)
{
    // Redpanda 6018: that a transaction has a partition is known to the one who was asked only.
    bool const adds =
        std::holds_alternative<AddReply>(then) || std::holds_alternative<AddOffsetsReply>(then);
    if (adds && !at.switches[rule::partitions_written_first]) {
        apply(at, entry, transaction, next);
        return finish(at, {entry.partition, entry.epoch, {}},
                      {transaction.transactional_id, std::move(next), std::move(then)},
                      Error::none);
    }
    CoordinatorRecord record;
    record.name = transaction.transactional_id;
    record.key = transaction_log_key(record.name);
    if (next.state != TransactionState::dead) {
        std::vector<std::pair<TopicId, std::string>> names;
        for (TopicPartition const partition : next.partitions)
            if (names.empty() || names.back().first != partition.topic)
                names.emplace_back(partition.topic, at.topic_name(partition.topic));
        if (!at.switches[rule::producer_ids_in_log] &&
            (next.next_producer_id != no_producer ||
             (next.previous_producer_id != no_producer &&
              next.previous_producer_id != next.producer_id)))
            record_hit("producer-ids-in-log", {.transactional_id = transaction.transactional_id});
        record.value = sim::share<TransactionLogValue>(
            next, std::move(names), version_in(at.image) >= TransactionVersion::tv1,
            at.switches[rule::producer_ids_in_log]);
    }
    // What is given up after a while may be replicated all the same.
    Duration const timeout = at.switches[rule::coordinator_awaits_its_record] ? no_timeout
                             : next.state == TransactionState::dead ? at.config.request_timeout
                                                                    : next.timeout;
    sim::Ref<DeferredEvent> step = deferred(Step{record.name, std::move(next), std::move(then)});
    std::vector<CoordinatorRecord> records;
    records.push_back(std::move(record));
    write(at, entry, make_coordinator_batch(std::move(records), at.env.wall), timeout,
          {std::move(step)});
}

void TransactionCoordinator::on_written(CoordinatorContext const& at, Append const& append,
                                        CoordinatedPartition* in, Error error)
{
    using How = words::TransactionStepWritten::How;
    Step const& step = *deferred_as<Step>(*append.then.front());
    if (error == Error::coordinator_not_available &&
        !at.switches[rule::coordinator_awaits_its_record])
        record_hit("coordinator-awaits-its-record", {.transactional_id = step.transactional_id});
    if (in == nullptr) {
        // Whoever coordinates it now has read the log, or will: the log counts.
        at.out.note(words::TransactionStepWritten{.transactional_id = step.transactional_id,
                                                  .to = step.next.state,
                                                  .how = How::for_others});
        Entry const* const anew = shards_.find(append.partition);
        return finish(at, append, step,
                      anew != nullptr && anew->loading ? Error::coordinator_load_in_progress
                                                       : Error::not_coordinator);
    }
    auto* const entry = static_cast<Entry*>(in);
    auto const known = entry->shard.transactions.find(step.transactional_id);
    ENSURE(known != entry->shard.transactions.end(),
           "a coordinator writes only known transactional ids");
    TransactionMetadata& transaction = known->second;
    if (error == Error::none && transaction.pending != step.next.state) {
        // What was thrown then helps nobody: it is in the log.
        at.out.note(words::TransactionStepWritten{step.transactional_id, step.next.state,
                                                  How::too_late, transaction.is.state});
        return;
    }
    if (error == Error::none && !at.switches[rule::transition_ignores_clock] &&
        step.next.last_update < transaction.is.last_update) {
        // What was thrown then left the step pending, and nobody was answered.
        at.out.note(words::TransactionStepWritten{step.transactional_id, step.next.state,
                                                  How::too_early, transaction.is.state});
        return;
    }
    if (error == Error::none) {
        apply(at, *entry, transaction, step.next);
    } else {
        at.out.note(words::TransactionStepWritten{step.transactional_id, step.next.state,
                                                  How::refused, transaction.is.state, error});
        bool const retried = std::holds_alternative<Completion>(step.then) &&
                             error == Error::coordinator_not_available;
        if (!retried)
            transaction.pending.reset();
        auto const* end = std::get_if<EndReply>(&step.then);
        if (end != nullptr && end->epoch_taken && at.switches[rule::failed_fence_keeps_epoch])
            transaction.failed_epoch_fence = true;
    }
    finish(at, append, step, error);
}

void TransactionCoordinator::apply(CoordinatorContext const& at, Entry const& entry,
                                   TransactionMetadata& transaction,
                                   TransactionSnapshot const& next)
{
    tell_state(at, entry, transaction, next.state, next);
    transaction.complete(next);
    if (transaction.at_rest())
        transaction.completes_for_another = false;
}

void TransactionCoordinator::tell_state(CoordinatorContext const& at, Entry const& entry,
                                        TransactionMetadata const& transaction, TransactionState to,
                                        TransactionSnapshot const& next)
{
    at.out.note(words::TransactionStateIs{.transactional_id = transaction.transactional_id,
                                          .from = transaction.is.state,
                                          .to = to,
                                          .producer = next.producer_id,
                                          .epoch = next.producer_epoch,
                                          .partitions = next.partitions.size()});
    at.out.observe(TransactionStateChanged{
        at.self, entry.partition, entry.epoch.value, transaction.transactional_id,
        transaction.is.state, to, next.producer_id, next.producer_epoch, next.partitions.size(),
        transaction.completes_for_another});
}

// Answers, or goes on.
void TransactionCoordinator::finish(CoordinatorContext const& at, Append const& append,
                                    Step const& step, Error error)
{
    Out& out = at.out;
    if (auto const* init = std::get_if<InitReply>(&step.then)) {
        if (error == Error::none)
            out.reply(init->request, InitProducerIdResponse{Error::none, step.next.producer_id,
                                                            step.next.producer_epoch});
        else
            out.reply(init->request, InitProducerIdResponse{error, no_producer, -1});
    } else if (auto const* add = std::get_if<AddReply>(&step.then)) {
        calls_.finish(*add, error, out);
    } else if (auto const* offsets = std::get_if<AddOffsetsReply>(&step.then)) {
        out.reply(offsets->request, AddOffsetsToTxnResponse{error});
    } else if (auto const* end = std::get_if<EndReply>(&step.then)) {
        if (end->init)
            out.reply(*end->init, InitProducerIdResponse{
                                      error == Error::none ? Error::concurrent_transactions : error,
                                      no_producer, -1});
        if (error != Error::none) {
            if (end->end)
                out.reply(*end->end, EndTxnResponse{error, no_producer, -1});
            return;
        }
        if (end->end) {
            // At its last epoch the producer goes on with a new id.
            bool const rotates = step.next.next_producer_id != no_producer;
            out.reply(*end->end,
                      EndTxnResponse{Error::none,
                                     rotates ? step.next.next_producer_id : step.next.producer_id,
                                     rotates ? std::int16_t{0} : step.next.producer_epoch});
        }
        Found const found = find_transaction(at, step.transactional_id);
        if (found.transaction != nullptr)
            begin_completion(at, *found.entry, *found.transaction);
    } else if (std::holds_alternative<Completion>(step.then)) {
        if (error == Error::coordinator_not_available) {
            again_.push_back({append.partition, append.epoch, step});
            arm_retry(at);
        }
    } else if (error == Error::none) {
        Entry* const entry = shards_.find(append.partition);
        if (entry != nullptr && !entry->loading) {
            out.note(words::TransactionalIdForgotten{step.transactional_id});
            entry->shard.transactions.erase(step.transactional_id);
        }
    }
}

// -- Markers ------------------------------------------------------------------------------------
// How it ends is written: the markers are sent, under the epoch of this coordinator.
void TransactionCoordinator::begin_completion(CoordinatorContext const& at, Entry& entry,
                                              TransactionMetadata& transaction)
{
    TxnMarker marker;
    marker.producer_id = transaction.is.producer_id;
    marker.producer_epoch = transaction.is.producer_epoch;
    marker.committed = transaction.is.state == TransactionState::prepare_commit;
    marker.coordinator_epoch = entry.epoch.value;
    marker.version = transaction.is.client_version;
    marker.partitions = transaction.is.partitions;
    transaction.completion = transaction.prepare_complete(at.env.wall);
    markers_.add(at, transaction.transactional_id, entry.partition, std::move(marker));
    work_off_markers(at);
}

void TransactionCoordinator::work_off_markers(CoordinatorContext const& at)
{
    while (markers_.any_completed())
        for (TransactionMarkers::Completed const& done : markers_.take_completed()) {
            // Not through the metadata cache: with ZooKeeper it may still be empty.
            Found found{nullptr, nullptr, Error::none};
            for (Entry& entry : shards_.entries())
                if (auto const known = entry.shard.transactions.find(done.transactional_id);
                    !entry.loading && known != entry.shard.transactions.end())
                    found = {&entry, &known->second, Error::none};
            if (found.transaction == nullptr || found.entry->epoch.value != done.coordinator_epoch)
                continue;
            // KAFKA-10080: the other thread does it, too.
            if (done.twice && !at.switches[rule::completion_written_once]) {
                again_.push_back(
                    {found.entry->partition,
                     found.entry->epoch,
                     {done.transactional_id, found.transaction->completion, Completion{}}});
                at.out.arm(second_thread, thread_switch);
            }
            append(at, *found.entry, *found.transaction, found.transaction->completion,
                   Completion{});
        }
    if (markers_.any_unknown())
        arm_retry(at);
}

void TransactionCoordinator::on_connected(CoordinatorContext const& at, Peer peer)
{
    markers_.on_connected(at, peer);
    work_off_markers(at);
}

void TransactionCoordinator::on_disconnected(CoordinatorContext const& at, Peer peer)
{
    markers_.on_disconnected(at, peer);
    work_off_markers(at);
}

void TransactionCoordinator::on_response(CoordinatorContext const& at, Peer peer,
                                         std::int32_t correlation, Message const& message)
{
    if (auto const* written = get_if<WriteTxnMarkersResponse>(&message))
        markers_.on_response(at, peer, correlation, *written);
    work_off_markers(at);
}

// -- Time ---------------------------------------------------------------------------------------
void TransactionCoordinator::on_timer(CoordinatorContext const& at, Timer which)
{
    switch (static_cast<TimerKind>(which.kind)) {
    case TimerKind::coordinator_load: {
        Entry const* const entry = shards_.find(static_cast<std::int32_t>(which.index));
        if (entry != nullptr && !at.broker.committed(entry->log()) &&
            fixed_or_hit(at.switches[rule::coordinator_loads_committed],
                         "coordinator-loads-what-is-committed",
                         {.partition = entry->log(), .is_provisional = true}))
            return at.out.arm(which, commit_poll);
        return Coordinator::on_timer(at, which);
    }
    case TimerKind::transaction_abort:
        at.out.arm(timer(TimerKind::transaction_abort), at.config.transaction_abort_interval);
        return abort_timed_out(at);
    case TimerKind::transaction_expiration:
        at.out.arm(timer(TimerKind::transaction_expiration),
                   at.config.transaction_expiration_interval);
        return expire_ids(at);
    case TimerKind::transaction_markers:
        if (which == second_thread)
            return retry_appends(at);
        retry_armed_ = false;
        markers_.retry_unknown(at);
        work_off_markers(at);
        return retry_appends(at);
    default:
        markers_.on_client_timer(at);
        work_off_markers(at);
    }
}

// KAFKA-6119: with a new epoch, so that its producer, if it still lives, is fenced.
void TransactionCoordinator::abort_timed_out(CoordinatorContext const& at)
{
    for (Entry& entry : shards_.entries()) {
        if (entry.loading)
            continue;
        for (auto& [id, transaction] : entry.shard.transactions) {
            if (transaction.pending || transaction.is.state != TransactionState::ongoing ||
                transaction.is.start + transaction.is.timeout >= at.env.wall)
                continue;
            at.out.note(words::TransactionAborted{.transactional_id = id,
                                                  .producer = transaction.is.producer_id,
                                                  .epoch = transaction.is.producer_epoch,
                                                  .open = at.env.wall - transaction.is.start,
                                                  .timeout = transaction.is.timeout});
            // The exception ends the round.
            if (has_no_epoch_left(at, transaction))
                return at.out.note(words::NoEpochLeft{id, transaction.is.producer_epoch});
            fence(at, entry, transaction, at.switches[rule::timeout_abort_bumps_epoch],
                  std::nullopt);
        }
    }
}

void TransactionCoordinator::expire_ids(CoordinatorContext const& at)
{
    for (Entry& entry : shards_.entries()) {
        if (entry.loading)
            continue;
        for (auto& [id, transaction] : entry.shard.transactions)
            if (!transaction.pending && transaction.at_rest() &&
                transaction.is.last_update + at.config.transactional_id_expiration <= at.env.wall)
                append(at, entry, transaction, transaction.prepare_dead(), Expiration{});
    }
}

void TransactionCoordinator::retry_appends(CoordinatorContext const& at)
{
    for (Again const& one : std::exchange(again_, {})) {
        Entry* const entry = shards_.find(one.partition);
        if (entry == nullptr || entry->loading || entry->epoch != one.epoch)
            continue;  // The next coordinator does it.
        auto const known = entry->shard.transactions.find(one.step.transactional_id);
        if (known != entry->shard.transactions.end())
            append(at, *entry, known->second, one.step.next, Completion{});
    }
    if (markers_.any_unknown() || !again_.empty())
        arm_retry(at);
}

void TransactionCoordinator::arm_retry(CoordinatorContext const& at)
{
    if (!std::exchange(retry_armed_, true))
        at.out.arm(timer(TimerKind::transaction_markers), retry_interval);
}

}  // namespace odradek::kafka
