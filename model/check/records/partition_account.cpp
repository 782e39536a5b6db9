#include "model/check/records/partition_account.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/check/transactions/fates.h"
#include "sim/trace/one_line.h"

namespace odradek::kafka::check {

namespace {

// The default of the producer's transaction.timeout.ms.
constexpr sim::Duration longest_transaction{60'000'000'000};

struct Obstacle {
    std::string text;
    ViolationReason reason{};
};

// Finds the copies of a batch in the leader's final log. Only a missing record needs its index.
class FinalLog {
public:
    explicit FinalLog(ReplicaEnd const* leader) : leader_(leader) {}
    Obstacle obstacle_to_reading(RecordBatch const& batch);

private:
    struct Copy {
        BatchRef stored;
        Fate fate{};
        BatchRef damaged;  // The first corrupt batch up to here, if any.
    };

    void build_index()
    {
        copies_.emplace();
        BatchRef damaged;
        for (auto const& [stored, fate] : fates_of(*leader_)) {
            if (stored->damaged && !damaged)
                damaged = stored;
            (*copies_)[BatchIdentity(*stored)].push_back({stored, fate, damaged});
        }
    }

    ReplicaEnd const* leader_;
    std::optional<std::map<BatchIdentity, std::vector<Copy>>> copies_;
};

Obstacle FinalLog::obstacle_to_reading(RecordBatch const& batch)
{
    if (leader_ == nullptr)
        return {"the partition has no leader"};
    if (!copies_)
        build_index();
    for (auto const& [stored, fate, damaged] : (*copies_)[BatchIdentity(batch)]) {
        if (fate == Fate::aborted)
            return {"its transaction is marked as aborted in the log"};
        if (fate == Fate::open && stored->end_offset() > leader_->high_watermark)
            return {fmt::format("the high watermark is still below it, at {}",
                                leader_->high_watermark.value),
                    ViolationReason::above_high_watermark};
        if (fate == Fate::open)
            return {
                "its transaction has no end marker, so read_committed consumers cannot read it"};
        if (leader_->unreachable.has(stored->last_offset().value))
            return {"the leader cannot find its segment in remote storage",
                    ViolationReason::remote_segment_not_found};
        if (damaged)
            return {fmt::format("consumers cannot read past the corrupt batch at offset {}",
                                damaged->base_offset.value)};
    }
    return {"is missing from the log"};
}

// The acknowledged records of one batch that the final read did not return, by their indexes.
struct MissingRecords {
    std::uint64_t count{0};
    std::int32_t first{0};
    std::int32_t last{0};
    std::vector<std::pair<std::int32_t, std::int32_t>> ranges;  // Inclusive.

    void add(std::int32_t index, std::int32_t records)
    {
        first = count == 0 ? index : first;
        last = index + records - 1;
        count += static_cast<std::uint64_t>(records);
        ranges.emplace_back(index, last);
    }
};

// The message of a violation names only its first batch.
void list_missing_records(BatchSend const& send, MissingRecords const& missing, Names const& names,
                          Violation* violation)
{
    constexpr std::size_t max_records = 10'000;
    constexpr std::size_t max_key_bytes = 100;
    RecordBatch const& batch = *send.batch;
    if (violation == nullptr || !batch.external())
        return;
    for (auto const& [first, last] : missing.ranges)
        for (auto index = first; index <= last && violation->missing.size() < max_records;
             ++index) {
            Violation::MissingRecord& record = violation->missing.emplace_back();
            record.name = names.record(batch.record(index));
            record.offset =
                send.offset == no_offset ? no_offset : send.offset + batch.offset_delta(index);
            if (batch.key_bytes(index) != null_bytes)
                record.key = sim::one_line(batch.key_text(index).substr(0, max_key_bytes));
        }
}

void check_durability(BatchSend const& send, MissingRecords const& missing,
                      PartitionAccount::Ending const& end, FinalLog& log, Ledger& ledger,
                      Names const& names, Verdicts& verdicts)
{
    Offset const offset = send.offset == no_offset
                              ? no_offset
                              : send.offset + send.batch->offset_delta(missing.first);
    bool const is_below_highest_read = offset != no_offset && offset <= end.highest_read;
    LawId const invariant = is_below_highest_read ? law("lost-write") : law("unseen");
    verdicts.exercised(law("lost-write"), is_below_highest_read ? 1 : 0);
    verdicts.exercised(law("unseen"));
    if (missing.count == 0)
        return;
    if (verdicts.violated_again(invariant, end.partition, missing.count))
        return list_missing_records(send, missing, names, verdicts.find(invariant, end.partition));
    Obstacle const obstacle = log.obstacle_to_reading(*send.batch);
    std::string const message =
        fmt::format("{} was acknowledged (acks={}) at {} for {} {}, but {}",
                    records_text(*send.batch, missing.first, missing.last, names),
                    send.acks == -1 ? std::string("all") : std::to_string(send.acks),
                    to_string(send.settled.time), names.partition(end.partition),
                    offset == no_offset ? std::string("with an unknown offset")
                                        : fmt::format("offset {}", offset.value),
                    obstacle.text);
    verdicts.violated(
        invariant,
        concerning({.client = send.batch->client,
                    .offset = offset == no_offset ? std::nullopt : std::optional{offset},
                    .producer = send.batch->producer_id},
                   violation_with_life(end.partition, send.settled, missing.count, message,
                                       ledger.life_of(*send.batch, end.partition, send.offset,
                                                      send.settled, send.acks, names)),
                   obstacle.reason),
        {send.batch->record(missing.first)});
    list_missing_records(send, missing, names, verdicts.find(invariant, end.partition));
}

Attempt attempt_of(BatchSend const& send, TopicPartition partition, InputOutcome outcome)
{
    bool const has_failed = send.outcome != BatchSend::Outcome::acknowledged;
    bool const never_sent = has_failed && send.sent.time == send.settled.time;
    // A transaction can fail long after its records were acknowledged.
    bool const fails_later =
        has_failed && send.batch->transactional && outcome != InputOutcome::rejected;
    return {.client = send.identity.client,
            .partition = partition,
            .begin = never_sent ? send.sent.time - longest_buffering : send.sent.time,
            .end = fails_later ? send.settled.time + longest_transaction : send.settled.time,
            .outcome = outcome,
            .error = send.error};
}

}  // namespace

// Finds the highest offset of each key. An acknowledged record counts even if it was lost later, so
// that the older records that it made obsolete are not reported as lost too.
void PartitionAccount::find_latest_offsets()
{
    sends.for_each([&](BatchSend const& send, BatchMarks marked) {
        if (send.place == no_offset && marked.common == 0 && marked.by_record == nullptr)
            return;
        Offset const base = std::max(send.place, send.offset);
        if (base == no_offset || (marked.common & (marks::aborted | marks::undecided)) != 0)
            return;
        for (std::int32_t index = 0; index < send.batch->record_count; ++index)
            if (auto const key = compaction_key(*send.batch, index)) {
                Offset const offset = base + send.batch->offset_delta(index);
                Offset& latest = latest_.try_emplace(*key, offset).first->second;
                latest = std::max(latest, offset);
            }
    });
}

// The compaction checker verifies that a tombstone stayed for delete.retention.ms.
bool PartitionAccount::is_obsolete(BatchSend const& send, std::int32_t index) const
{
    RecordBatch const& batch = *send.batch;
    if (!removals.compacted() || !batch.from_producer())
        return false;
    std::optional<CompactionKey> const key = compaction_key(batch, index);
    // The cleaner drops a record without a key, and nothing replaces it. The clients of a real
    // cluster do not report their keys.
    if (!key)
        return !batch.shape && !batch.external();
    if (batch.tombstone(index))
        return true;
    auto const latest = latest_.find(*key);
    return latest != latest_.end() && send.base() != no_offset &&
           latest->second > send.base() + batch.offset_delta(index);
}

PartitionAccount::State PartitionAccount::state_of(BatchSend const& send, Marks marked,
                                                   std::int32_t index) const
{
    auto const has = [marked](Marks mask) { return (marked & mask) != 0; };
    bool const acknowledged = send.outcome == BatchSend::Outcome::acknowledged;
    if (has(marks::readable | marks::stored) || (acknowledged && has(marks::undecided)))
        return &RecordAccount::in_log;
    if (has(marks::aborted))
        return acknowledged ? &RecordAccount::lost : &RecordAccount::aborted;
    if (has(marks::cleaned) && is_obsolete(send, index))
        return &RecordAccount::removed_by_compaction;
    if (has(marks::expired) && send.base() < removals.leader_start())
        return &RecordAccount::removed_by_retention;
    if (has(marks::deleted))
        return &RecordAccount::removed_by_operator;
    if (acknowledged)
        return &RecordAccount::lost;
    return send.outcome == BatchSend::Outcome::failed ? &RecordAccount::failed
                                                      : &RecordAccount::unknown;
}

RecordAccount PartitionAccount::close(Ending const& end, SendOutcomes& outcomes, Ledger& ledger,
                                      Names const& names, Verdicts& verdicts)
{
    if (removals.compacted())
        find_latest_offsets();
    FinalLog log(end.leader);
    RecordAccount account;
    sends.for_each([&](BatchSend const& send, BatchMarks marked) {
        if (send.outcome == BatchSend::Outcome::unknown &&
            std::ranges::any_of(end.successors, [&](SentBatches* later) {
                return later->find(send.identity) != nullptr;
            }))
            return;  // Its last attempt decides its outcome.
        bool const acknowledged = send.outcome == BatchSend::Outcome::acknowledged;
        bool const uniform = marked.by_record == nullptr && (marked.common & marks::cleaned) == 0;
        std::int32_t const step = uniform ? send.batch->record_count : 1;
        Account& producer = outcomes[send.identity.client];
        MissingRecords missing;
        for (std::int32_t index = 0; index < send.batch->record_count; index += step) {
            State const state = state_of(send, marked.of(index), index);
            account.*state += static_cast<std::uint64_t>(step);
            InputOutcome outcome =
                std::ranges::find(record_states, state, &RecordState::count)->outcome;
            if (outcome == InputOutcome::done && (marked.of(index) & marks::duplicated) != 0)
                outcome = InputOutcome::repeated;
            producer.inputs[outcome] += static_cast<std::uint64_t>(step);
            if (send.settled.time != sim::Instant{})
                producer.add_attempts(
                    outcome, static_cast<std::uint64_t>(step),
                    end.cluster.excuse_of(attempt_of(send, end.partition, outcome)));
            bool const unreadable = acknowledged && state == &RecordAccount::in_log &&
                                    (marked.of(index) & marks::readable) == 0;
            if (unreadable)
                account.unreadable += static_cast<std::uint64_t>(step);
            if (unreadable || state == &RecordAccount::lost)
                missing.add(index, step);
        }
        if (acknowledged)
            check_durability(send, missing, end, log, ledger, names, verdicts);
    });
    return account;
}

}  // namespace odradek::kafka::check
