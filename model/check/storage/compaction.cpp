#include "model/check/storage/compaction.h"

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/replica_moves.h"
#include "model/base/observations/replicas.h"
#include "model/base/record_bytes/control_record.h"
#include "model/kafka/coordinator/coordinator_record.h"
#include "model/kafka/log/offset_map.h"

namespace odradek::kafka::check {

namespace {

// A record that is gone.
struct Gone {
    Offset offset;
    BatchRef batch;
    std::int32_t place{0};

    bool tombstone() const { return batch->tombstone(place); }
    std::string text(Names const& names) const
    {
        if (CoordinatorRecords const* const written = coordinator_records_of(*batch))
            return "the record for " +
                   written->records[static_cast<std::size_t>(batch->offset_delta(place))].name;
        return names.record(batch->record(place));
    }
    std::vector<RecordId> named() const
    {
        return batch->from_producer() ? std::vector{batch->record(place)} : std::vector<RecordId>{};
    }
};

// What one look at a compaction has come to.
struct Findings {
    std::uint64_t count{0};
    std::string first;
    std::vector<RecordId> records;  // That the first names.

    void add(std::string what, std::vector<RecordId> named = {})
    {
        if (count++ != 0)
            return;
        first = std::move(what);
        records = std::move(named);
    }
    void tell(LawId broken, Fact const& fact, TopicPartition partition, std::string const& who,
              Verdicts& verdicts) const
    {
        if (count == 0)
            return;
        verdicts.violated(broken,
                          violation_of(partition, {fact.time, fact.event}, count,
                                       fmt::format("{}: {}", who, first)),
                          records);
    }
};

// Of a compaction's stretch of a log, batch by batch: what it was, and what has become of it.
class Stretch {
public:
    Stretch(Mirror const& mirror, LogCompacted const& compacted)
        : compacted_(compacted), next_(compacted.batches.begin())
    {
        auto const by_base = [](Entry const& entry, Offset base) { return entry.base < base; };
        first = std::lower_bound(mirror.log.begin(), mirror.log.end(), compacted.from, by_base);
        last = std::lower_bound(first, mirror.log.end(), compacted.to, by_base);
    }
    sim::LongList<Entry>::const_iterator first;
    sim::LongList<Entry>::const_iterator last;

    // In order. Null: it is gone.
    RecordBatch const* after(Entry const& entry)
    {
        if (next_ == compacted_.batches.end() || (*next_)->base_offset != entry.base)
            return nullptr;
        return (next_++)->get();
    }
    // What is left and never was there.
    RecordBatch const* unknown() const
    {
        return next_ == compacted_.batches.end() ? nullptr : next_->get();
    }

private:
    LogCompacted const& compacted_;
    std::vector<BatchRef>::const_iterator next_;
};

// By place in the log: is that batch of no transaction, or of one that is committed?
std::vector<bool> decided_to_stay(sim::LongList<Entry> const& log,
                                  std::map<ProducerId, Offset> const& committed_below)
{
    std::vector<bool> stays(log.size(), true);
    std::map<ProducerId, bool> committed;  // By the next marker.
    for (std::size_t i = log.size(); i-- > 0;) {
        RecordBatch const& batch = *log[i].batch;
        if (EndTransactionMarker const* const marker = end_marker_of(batch))
            committed[batch.producer_id] = marker->committed();
        if (!batch.transactional || batch.control)
            continue;
        auto const marked = committed.find(batch.producer_id);
        auto const unmarked = committed_below.find(batch.producer_id);
        stays[i] = marked != committed.end()
                       ? marked->second
                       : unmarked != committed_below.end() && log[i].base < unmarked->second;
    }
    return stays;
}

}  // namespace

void CompactionLaws::track_replica(Fact const& fact, Ledger& ledger)
{
    if (auto const* truncated = get_if<LogTruncated>(&fact.is)) {
        Replica& replica = replicas_[{truncated->partition, truncated->broker}];
        replica = {std::min(replica.peak, truncated->to), std::min(replica.first, truncated->to),
                   std::min(replica.start, truncated->to), std::move(replica.committed_below)};
        auto const& log = ledger.of(truncated->partition).mirror(truncated->broker).log;
        for (std::size_t i = log.size(); i-- > 0 && log[i].base >= truncated->to;)
            if (EndTransactionMarker const* const marker = end_marker_of(*log[i].batch))
                replica.committed_below[log[i].batch->producer_id] =
                    marker->committed() ? truncated->to : Offset{0};
    } else if (auto const* recovered = loaded_log(fact.is)) {
        replicas_[{recovered->partition, recovered->broker}] = {
            Offset{0},
            recovered->batches.empty() ? recovered->log_end
                                       : recovered->batches.front()->base_offset,
            recovered->log_start};
    } else if (auto const* segment = get_if<SegmentDeleted>(&fact.is)) {
        replicas_[{segment->partition, segment->broker}].first = segment->to;
    } else if (auto const* raised = get_if<LogStartRaised>(&fact.is)) {
        replicas_[{raised->partition, raised->broker}].start = raised->to;
    } else if (auto const* deleted = get_if<ReplicaDeleted>(&fact.is)) {
        replicas_.erase({deleted->partition, deleted->broker});
    }
}

void CompactionLaws::see(Fact const& fact, Ledger& ledger, Names const& names, Verdicts& verdicts)
{
    track_replica(fact, ledger);
    auto const* compacted = get_if<LogCompacted>(&fact.is);
    if (compacted == nullptr)
        return;
    std::string const who = fmt::format(
        "{}: broker-{} compacted {}", names.partition(compacted->partition),
        compacted->broker.value, offsets_text(compacted->from.value, compacted->to.value));
    verdicts.exercised(law("compaction-below-high-watermark"));
    Replica const& replica = replicas_[{compacted->partition, compacted->broker}];
    if (compacted->mapped > std::max(compacted->high_watermark, replica.peak))
        verdicts.violated(
            law("compaction-below-high-watermark"),
            violation_at(
                fact, compacted->partition,
                fmt::format(
                    "{} using records up to offset {}, although its high watermark was only {}",
                    who, compacted->mapped.value, compacted->high_watermark.value)));
    Mirror const& mirror = ledger.of(compacted->partition).mirror(compacted->broker);
    check_records(fact, *compacted, mirror, who, names, verdicts);
    check_markers(fact, *compacted, mirror, who, verdicts);
    check_empty(fact, *compacted, who, verdicts);
}

void CompactionLaws::check_records(Fact const& fact, LogCompacted const& compacted,
                                   Mirror const& mirror, std::string const& who, Names const& names,
                                   Verdicts& verdicts) const
{
    Replica const& replica = replica_of(compacted);
    Offset const committed_to = std::max(compacted.high_watermark, replica.peak);
    Findings wrong;
    std::vector<bool> const stays = decided_to_stay(mirror.log, replica.committed_below);
    std::map<CompactionKey, std::vector<Gone>> gone;  // By offset.
    Stretch stretch(mirror, compacted);
    std::uint64_t looked = 0;
    bool tombstone_gone = false;
    for (auto entry = stretch.first; entry != stretch.last; ++entry) {
        RecordBatch const& before = *entry->batch;
        RecordBatch const* const after = stretch.after(*entry);
        if (after != nullptr && !same_batch(before, *after))
            wrong.add(fmt::format("offset {} contained {} and now contains {}", entry->base.value,
                                  names.record(first_record(before)),
                                  names.record(first_record(*after))),
                      {first_record(before), first_record(*after)});
        if (before.control)
            continue;
        std::int32_t kept = 0;
        for (std::int32_t place = 0; place < before.record_count; ++place) {
            ++looked;
            if (after != nullptr && kept < after->record_count &&
                after->offset_delta(kept) == before.offset_delta(place)) {
                ++kept;
                continue;
            }
            if (!stays[static_cast<std::size_t>(entry - mirror.log.begin())])
                continue;
            tombstone_gone = tombstone_gone || (before.delete_horizon && before.tombstone(place));
            if (auto const key = compaction_key(before, place))
                gone[*key].push_back({before.offset(place), entry->batch, place});
        }
        if (after != nullptr && kept != after->record_count)
            wrong.add(fmt::format(
                "the batch at offset {} contains records that it did not contain before",
                entry->base.value));
    }
    if (RecordBatch const* const unknown = stretch.unknown())
        wrong.add(fmt::format("a batch now starts at offset {}, where none started before",
                              unknown->base_offset.value));
    verdicts.exercised(law("compaction-keeps-latest"), looked);

    // What the whole log has of those keys: the latest committed record, and the oldest that stays.
    std::map<CompactionKey, Offset> latest;
    std::map<CompactionKey, Offset> oldest_left;
    // Earlier records matter only for tombstones, and later ones only until every key is
    // superseded.
    std::size_t unresolved = gone.size();
    auto const scan_from = tombstone_gone ? 0 : stretch.first - mirror.log.begin();
    for (auto i = static_cast<std::size_t>(scan_from); i < mirror.log.size() && unresolved != 0;
         ++i) {
        RecordBatch const& batch = *mirror.log[i].batch;
        if (batch.control || !stays[i] || batch.end_offset() <= replica.first)
            continue;
        for (std::int32_t place = 0; place < batch.record_count; ++place) {
            auto const key = compaction_key(batch, place);
            auto const is_gone = key ? gone.find(*key) : gone.end();
            if (is_gone == gone.end())
                continue;
            Offset const offset = batch.offset(place);
            if (offset < committed_to) {
                Offset& newest = latest.try_emplace(*key, no_offset).first->second;
                Offset const last_gone = is_gone->second.back().offset;
                if (newest <= last_gone && offset > last_gone)
                    --unresolved;
                newest = offset;
            }
            auto const same = std::lower_bound(
                is_gone->second.begin(), is_gone->second.end(), offset,
                [](Gone const& record, Offset wanted) { return record.offset < wanted; });
            if (offset >= replica.start &&
                (same == is_gone->second.end() || same->offset != offset))
                oldest_left.emplace(*key, offset);
        }
    }
    for (auto const& [key, records] : gone)
        for (Gone const& record : records) {
            auto const newest = latest.find(key);
            if (newest != latest.end() && newest->second > record.offset)
                continue;  // A later one is committed.
            std::optional<sim::Instant> const& horizon = record.batch->delete_horizon;
            if (record.tombstone() && horizon && *horizon <= compacted.wall) {
                auto const older = oldest_left.find(key);
                if (older != oldest_left.end() && older->second < record.offset)
                    wrong.add(fmt::format("the tombstone {} at offset {} was removed, but an older "
                                          "record with its key remains at offset {}",
                                          record.text(names), record.offset.value,
                                          older->second.value),
                              record.named());
                continue;
            }
            wrong.add(
                fmt::format(
                    "{} at offset {} was removed, but no later record with its key is committed{}",
                    record.text(names), record.offset.value,
                    record.tombstone() ? "; the record is a tombstone that had not yet expired"
                                       : ""),
                record.named());
        }
    wrong.tell(law("compaction-keeps-latest"), fact, compacted.partition, who, verdicts);
}

void CompactionLaws::check_markers(Fact const& fact, LogCompacted const& compacted,
                                   Mirror const& mirror, std::string const& who,
                                   Verdicts& verdicts) const
{
    Findings wrong;
    std::map<ProducerId, Offset> left;  // Of its transaction, since its last marker: the first.
    Offset const first = replica_of(compacted).first;
    Stretch stretch(mirror, compacted);
    for (auto entry = mirror.log.begin(); entry != stretch.last; ++entry) {
        RecordBatch const& before = *entry->batch;
        RecordBatch const* const after = entry < stretch.first ? &before : stretch.after(*entry);
        if (!before.transactional || entry->end <= first)
            continue;
        if (!before.control) {
            if (after != nullptr && after->record_count != 0)
                left.try_emplace(before.producer_id, after->offset(0));
            continue;
        }
        auto const rest = left.extract(before.producer_id);
        if (entry < stretch.first || end_marker_of(before) == nullptr)
            continue;
        verdicts.exercised(law("compaction-keeps-markers"));
        if (after != nullptr && after->record_count != 0)
            continue;
        if (!rest.empty())
            wrong.add(fmt::format("the marker of producer {} at offset {} was removed, but a "
                                  "record of its transaction remains at offset {}",
                                  before.producer_id.value, entry->base.value,
                                  rest.mapped().value));
        else if (!before.delete_horizon || *before.delete_horizon > compacted.wall)
            wrong.add(fmt::format("the marker of producer {} at offset {} was removed before "
                                  "delete.retention.ms had passed",
                                  before.producer_id.value, entry->base.value));
    }
    wrong.tell(law("compaction-keeps-markers"), fact, compacted.partition, who, verdicts);
}

// KAFKA-8335. With its last record a producer's last sequence stays, or its epoch with a marker;
// the last batch of a round stays too.
void CompactionLaws::check_empty(Fact const& fact, LogCompacted const& compacted,
                                 std::string const& who, Verdicts& verdicts) const
{
    Findings wrong;
    std::map<ProducerId, BatchRef> kept;
    for (BatchRef const& batch : compacted.batches) {
        if (batch->record_count != 0 || batch->end_offset() == compacted.to)
            continue;
        verdicts.exercised(law("compaction-drops-empty"));
        auto const [known, first] = kept.try_emplace(batch->producer_id, batch);
        bool const markers = batch->control && known->second->control &&
                             batch->producer_epoch == known->second->producer_epoch;
        if (!first && !markers)
            wrong.add(fmt::format("producer {} still has two empty batches, at offsets {} and {}",
                                  batch->producer_id.value, known->second->base_offset.value,
                                  batch->base_offset.value));
    }
    wrong.tell(law("compaction-drops-empty"), fact, compacted.partition, who, verdicts);
}

}  // namespace odradek::kafka::check
