#include "model/check/transactions/open_transactions.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/record_bytes/control_record.h"
#include "model/check/batch_words.h"
#include "model/kafka/coordinator/coordinator_record.h"
#include "model/kafka/transaction/transaction_log.h"

namespace odradek::kafka::check {

namespace {

// How long after everything is healed what is about to end may take. Our choice: the default
// transaction.abort.timed.out.transaction.cleanup.interval.ms is as long.
constexpr sim::Duration completion_bound{10'000'000'000};

// What a coordinator that has this of it will do for a partition where a transaction is open.
std::string why_it_stays_open(TransactionSnapshot const& is, bool listed)
{
    using S = TransactionState;
    std::string const known = fmt::format("{}, epoch {}", name_of(is.state), is.producer_epoch);
    switch (is.state) {
    case S::complete_commit:
    case S::complete_abort:
        return fmt::format("considers the transaction {} and complete ({})",
                           is.state == S::complete_commit ? "committed" : "aborted", known);
    case S::ongoing:
        return listed ? fmt::format("has an ongoing transaction with a different epoch ({})", known)
                      : fmt::format("does not list this partition in the transaction ({})", known);
    case S::prepare_commit:
    case S::prepare_abort:
        return fmt::format("is completing a transaction that does not include this partition ({})",
                           known);
    default:
        return fmt::format("has no ongoing transaction ({})", known);
    }
}

// Where what a coordinator has parts from what its log says.
std::string difference(TransactionSnapshot const& known, TransactionSnapshot const& written,
                       Names const& names)
{
    std::string text;
    auto const compare = [&text](char const* what, auto const& one, auto const& other) {
        if (one != other)
            text += fmt::format("{}{} {} in memory but {} in its log", text.empty() ? "" : ", ",
                                what, one, other);
    };
    auto const partitions = [&names](TransactionSnapshot const& is) {
        std::string list;
        for (TopicPartition const partition : is.partitions)
            list += (list.empty() ? "" : " ") + names.partition(partition);
        return list.empty() ? std::string("none") : list;
    };
    compare("state", name_of(known.state), name_of(written.state));
    compare("producer id", known.producer_id.value, written.producer_id.value);
    compare("producer epoch", known.producer_epoch, written.producer_epoch);
    compare("partitions", partitions(known), partitions(written));
    compare("timeout", to_string(known.timeout), to_string(written.timeout));
    return text.empty() ? "a different state in memory than in its log" : text;
}

// Whether the log has a marker of the batch's producer between `from` and the batch.
bool has_marker_before(Mirror const& log, Offset from, RecordBatch const& batch)
{
    while (from < batch.base_offset) {
        Entry const* const entry = PartitionLedger::find(log, from);
        if (entry != nullptr && entry->batch->control &&
            entry->batch->producer_id == batch.producer_id)
            return true;
        from = entry != nullptr ? entry->end : from + 1;
    }
    return false;
}

}  // namespace

void OpenTransactionLaws::see(Fact const& fact, Ledger& ledger, Names const& names,
                              Verdicts& verdicts)
{
    if (auto const* appended = get_if<RecordsAppended>(&fact.is)) {
        if (appended->as_leader && appended->batch->transactional)
            on_appended(fact, *appended, ledger, names, verdicts);
    } else if (auto const* change = get_if<TransactionStateChanged>(&fact.is)) {
        states_.insert_or_assign(change->transactional_id,
                                 std::pair(*change, Moment{fact.time, fact.event}));
    } else if (auto const* leader = get_if<BecameLeader>(&fact.is)) {
        on_leader(*leader);
    } else if (holds_alternative<TransactionBegan>(fact.is)) {
        any_ = true;
    }
}

void OpenTransactionLaws::on_appended(Fact const& fact, RecordsAppended const& appended,
                                      Ledger& ledger, Names const& names, Verdicts& verdicts)
{
    RecordBatch const& batch = *appended.batch;
    // A leader that does not know yet that it is deposed writes what nobody will keep.
    if (auto const epoch = leader_epochs_[appended.partition]; epoch && batch.leader_epoch < *epoch)
        return;
    std::pair const place{appended.partition, batch.producer_id};
    auto const known = open_.find(place);
    verdicts.exercised(law("one-open-transaction"));
    if (known != open_.end() && known->second.first > batch.base_offset) {
        open_.erase(known);  // It was cut away with an unclean election.
    } else if (known != open_.end() &&
               (batch.control ? batch.producer_epoch < known->second.epoch
                              : batch.producer_epoch != known->second.epoch)) {
        // A deposed leader's marker, ignored above, survives if that broker is re-elected.
        if (has_marker_before(ledger.of(appended.partition).mirror(appended.broker),
                              known->second.first, batch))
            open_.erase(known);
        else
            tell_two_open(fact, appended, known->second, names, verdicts);
    }
    if (batch.control)
        open_.erase(place);
    else
        open_.try_emplace(place,
                          Open{batch.producer_epoch, {fact.time, fact.event}, batch.base_offset});
}

void OpenTransactionLaws::tell_two_open(Fact const& fact, RecordsAppended const& appended,
                                        Open const& open, Names const& names,
                                        Verdicts& verdicts) const
{
    RecordBatch const& batch = *appended.batch;
    std::string const what = batch.control ? "a marker" : records_text(batch, names);
    verdicts.violated(
        law("one-open-transaction"),
        concerning(
            {.offset = open.first, .producer = batch.producer_id},
            violation_at(
                fact, appended.partition,
                fmt::format(
                    "{}: broker-{} appended {} at offset {} for producer {} epoch {}, although "
                    "the producer's transaction from epoch {} at offset {} is still open",
                    names.partition(appended.partition), appended.broker.value, what,
                    batch.base_offset.value, batch.producer_id.value, batch.producer_epoch,
                    open.epoch, open.first.value),
                {{open.at, fmt::format("a transaction of producer {} epoch {} begins at offset {}",
                                       batch.producer_id.value, open.epoch, open.first.value)},
                 {{fact.time, fact.event},
                  fmt::format("broker-{} appends {} of epoch {} at offset {}",
                              appended.broker.value, what, batch.producer_epoch,
                              batch.base_offset.value)}})),
        batch.control ? std::vector<RecordId>{} : std::vector{first_record(batch)});
}

// What a new leader does not have is not open any more.
void OpenTransactionLaws::on_leader(BecameLeader const& leader)
{
    std::optional<Epoch>& latest = leader_epochs_[leader.partition];
    if (latest && leader.leader_epoch < *latest)
        return;  // It hears late of an epoch that is over.
    latest = leader.leader_epoch;
    std::erase_if(open_, [&](auto const& known) {
        return known.first.first == leader.partition && known.second.first >= leader.log_end;
    });
}

// -- At the end ---------------------------------------------------------------------------------
void OpenTransactionLaws::finish(ClusterEnd const& end, Ledger& ledger, Names const& names,
                                 Verdicts& verdicts) const
{
    for (ReplicaEnd const& replica : end.replicas)
        if (replica.last_stable_offset > replica.high_watermark)
            verdicts.violated(
                law("lso-le-hw"),
                violation_of(
                    replica.partition, {end.time, 0}, 1,
                    fmt::format(
                        "{}: broker-{} has last stable offset {}, above its high watermark {}",
                        names.partition(replica.partition), replica.broker.value,
                        replica.last_stable_offset.value, replica.high_watermark.value)));
    if (!any_)
        return;
    verdicts.exercised(law("lso-le-hw"), end.replicas.size());
    judge_open(end, ledger, names, verdicts);
    judge_coordinators(end, names, verdicts);
}

// What is open in a leader's log must be known to a coordinator that will end it: its transaction
// is under way, or about to end, and then not for long.
void OpenTransactionLaws::judge_open(ClusterEnd const& end, Ledger& ledger, Names const& names,
                                     Verdicts& verdicts) const
{
    for (PartitionEnd const& partition : end.partitions) {
        ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader);
        if (leader == nullptr || !leader->running)
            continue;
        std::map<ProducerId, BatchRef> open;
        bool any = false;
        for (BatchRef const& batch : leader->batches.one_by_one()) {
            if (!batch->transactional)
                continue;
            any = true;
            // A marker that compaction has emptied ends nothing (ProducerAppendInfo.append).
            if (end_marker_of(*batch) != nullptr)
                open.erase(batch->producer_id);
            else if (!batch->control)
                open.try_emplace(batch->producer_id, batch);
        }
        verdicts.exercised(law("hanging-transaction"), any ? 1 : 0);
        for (auto const& [producer, batch] : open) {
            TransactionEnd const* known = nullptr;
            for (TransactionEnd const& transaction : end.transactions)
                if (transaction.is.producer_id == producer)
                    known = &transaction;
            using S = TransactionState;
            bool const listed = known != nullptr &&
                                std::binary_search(known->is.partitions.begin(),
                                                   known->is.partitions.end(), partition.partition);
            bool const ending = known != nullptr && (known->is.state == S::prepare_commit ||
                                                     known->is.state == S::prepare_abort);
            if (listed && known->is.state == S::ongoing &&
                known->is.producer_epoch == batch->producer_epoch)
                continue;
            if (listed && ending && end.settled_for < completion_bound)
                continue;
            if (listed && is_timing_out(*known, end, names))
                continue;
            std::string const why =
                known == nullptr ? std::string("no coordinator tracks the transaction")
                : ending && listed
                    ? fmt::format("its coordinator broker-{} has not completed it ({}), although "
                                  "all faults were healed {} ago",
                                  known->broker.value, name_of(known->is.state),
                                  to_string(end.settled_for))
                    : fmt::format("its coordinator broker-{} {}", known->broker.value,
                                  why_it_stays_open(known->is, listed));
            std::vector<Proof> story;
            Entry const* const entry = PartitionLedger::find(
                ledger.of(partition.partition).mirror(leader->broker), batch->base_offset);
            if (entry != nullptr)
                story.push_back(
                    {entry->appended,
                     fmt::format("broker-{} appends {} at offset {}", leader->broker.value,
                                 records_text(*batch, names), batch->base_offset.value)});
            if (known != nullptr)
                tell_state(*known, story);
            verdicts.violated(
                law("hanging-transaction"),
                concerning(
                    {.offset = batch->base_offset, .producer = producer},
                    violation_of(
                        partition.partition, {end.time, 0}, 1,
                        fmt::format(
                            "{}: the transaction of {} (producer {}, epoch {}) has been open since "
                            "offset {} and blocks read_committed consumers at last stable offset "
                            "{} (high watermark {}): {}",
                            names.partition(partition.partition),
                            known == nullptr ? names.client(batch->client)
                                             : known->transactional_id,
                            producer.value, batch->producer_epoch, batch->base_offset.value,
                            leader->last_stable_offset.value, leader->high_watermark.value, why),
                        std::move(story))));
        }
    }
}

void OpenTransactionLaws::judge_coordinators(ClusterEnd const& end, Names const& names,
                                             Verdicts& verdicts) const
{
    // What is about to end is ended when all is well again.
    for (TransactionEnd const& transaction : end.transactions) {
        using S = TransactionState;
        bool const ending =
            transaction.is.state == S::prepare_commit || transaction.is.state == S::prepare_abort;
        if (!ending || end.settled_for < completion_bound || is_timing_out(transaction, end, names))
            continue;
        std::vector<Proof> story;
        tell_state(transaction, story);
        verdicts.violated(
            law("hanging-transaction"),
            concerning(
                {.producer = transaction.is.producer_id},
                violation_of(
                    transaction.is.partitions.empty() ? TopicPartition{}
                                                      : transaction.is.partitions.front(),
                    {end.time, 0}, 1,
                    fmt::format(
                        "the transaction of {} (producer {}, epoch {}) is being {}, but its "
                        "coordinator broker-{} has not completed it ({}), although all faults "
                        "were healed {} ago",
                        transaction.transactional_id, transaction.is.producer_id.value,
                        transaction.is.producer_epoch,
                        transaction.is.state == S::prepare_commit ? "committed" : "aborted",
                        transaction.broker.value, name_of(transaction.is.state),
                        to_string(end.settled_for)),
                    std::move(story))));
    }
    std::map<std::string, TransactionLogValue const*> fold;
    for (PartitionEnd const& partition : end.partitions) {
        if (names.topic(partition.partition.topic) != transaction_state_topic_name)
            continue;
        ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader);
        if (leader == nullptr)
            continue;
        for (BatchRef const& batch : leader->batches)
            for_each_coordinator_record(*batch, [&](CoordinatorRecord const& record) {
                if (TransactionLogValue const* const value = transaction_of(record))
                    fold[record.name] = value;
                else
                    fold.erase(record.name);
            });
    }
    for (TransactionEnd const& transaction : end.transactions) {
        if (transaction.pending || transaction.is.producer_epoch == -1)
            continue;  // What is written is not applied yet, or nothing was written.
        verdicts.exercised(law("coordinator-agrees-with-log"));
        auto const written = fold.find(transaction.transactional_id);
        TransactionSnapshot known = transaction.is;
        if (written != fold.end())
            known = written->second->kept_of(std::move(known));
        if (written != fold.end() && written->second->is == known)
            continue;
        std::vector<Proof> story;
        tell_state(transaction, story);
        verdicts.violated(
            law("coordinator-agrees-with-log"),
            concerning(
                {.producer = transaction.is.producer_id},
                violation_of(
                    {}, {end.time, 0}, 1,
                    fmt::format("transactional id {}: its coordinator broker-{} has {}",
                                transaction.transactional_id, transaction.broker.value,
                                written == fold.end()
                                    ? fmt::format("state {} in memory but no entry in its log",
                                                  name_of(transaction.is.state))
                                    : difference(known, written->second->is, names)),
                    std::move(story))));
    }
}

bool OpenTransactionLaws::is_timing_out(TransactionEnd const& transaction, ClusterEnd const& end,
                                        Names const& names) const
{
    if (!names.has_external_clients())
        return false;
    if (transaction.is.state == TransactionState::ongoing)
        return transaction.pending;
    auto const last = states_.find(transaction.transactional_id);
    return transaction.is.state == TransactionState::prepare_abort && last != states_.end() &&
           end.time - last->second.second.time < completion_bound;
}

void OpenTransactionLaws::tell_state(TransactionEnd const& is, std::vector<Proof>& story) const
{
    auto const known = states_.find(is.transactional_id);
    if (known == states_.end())
        return;
    // Who has read it from the log has not said so.
    TransactionStateChanged const& change = known->second.first;
    if (change.broker != is.broker || change.to != is.is.state)
        return;
    story.push_back({known->second.second,
                     fmt::format("broker-{}, the coordinator of {}, moves the transaction to {} "
                                 "(producer {}, epoch {})",
                                 change.broker.value, is.transactional_id, name_of(change.to),
                                 change.producer_id.value, change.producer_epoch)});
}

}  // namespace odradek::kafka::check
