#include "model/check/clients/polls.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"

namespace odradek::kafka::check {

static void check_below_high_watermark(Fact const& fact, RecordsConsumed const& fetched,
                                       Names const& names, Verdicts& verdicts)
{
    verdicts.exercised(law("uncommitted-read"));
    if (fetched.batches.empty() || fetched.batches.back()->base_offset < fetched.high_watermark)
        return;
    verdicts.violated(
        law("uncommitted-read"),
        violation_at(
            fact, fetched.partition,
            fmt::format("{} fetched offset {} of {} from broker-{}, whose high watermark was {}",
                        names.client(fetched.client), fetched.batches.back()->base_offset.value,
                        names.partition(fetched.partition), fetched.broker.value,
                        fetched.high_watermark.value)));
}

void PollLaws::begin_anew(std::uint32_t client, TopicPartition partition)
{
    if (auto const known = places_.find(client); known != places_.end())
        known->second[partition].reset();
}

void PollLaws::see(Fact const& fact, Removals const& removals, Names const& names,
                   Verdicts& verdicts)
{
    if (auto const* now = get_if<RecordsConsumed>(&fact.is)) {
        if (names.is_external(now->client)) {
            check_below_high_watermark(fact, *now, names, verdicts);
            begin_anew(now->client, now->partition);  // It may fetch any offset.
        }
        if (!in_groups_.contains(now->client))
            polled(fact, *now, removals, names, verdicts);
    } else if (auto const* moved = get_if<PositionMoved>(&fact.is)) {
        begin_anew(moved->client, moved->partition);
    } else if (auto const* reset = get_if<OffsetReset>(&fact.is)) {
        begin_anew(reset->client, reset->partition);
    } else if (auto const* assigned = get_if<PartitionsAssigned>(&fact.is)) {
        in_groups_.insert(assigned->client);
    }
}

void PollLaws::polled(Fact const& fact, RecordsConsumed const& now, Removals const& removals,
                      Names const& names, Verdicts& verdicts)
{
    Reader const reader{now.client, now.partition};
    Moment const moment{fact.time, fact.event};
    std::optional<Place>& known = places_[now.client][now.partition];
    bool first = true;
    Place place = known.value_or(Place{now.from, no_epoch});
    // A fetch must also return the records between the requested offset and its first batch.
    if (!known && !now.batches.empty() && names.is_external(now.client)) {
        first = false;
        place.epoch = now.batches.front()->leader_epoch;
    }
    for (BatchRef const& batch : now.batches) {
        bool const follows = !first || known.has_value();
        Offset const next = std::max(batch->base_offset, first ? now.from : batch->base_offset);
        if (follows) {
            verdicts.exercised(first ? law("nonmonotonic-poll") : law("int-nonmonotonic-poll"));
            verdicts.exercised(first ? law("poll-skip") : law("int-poll-skip"));
        }
        if (follows && next < place.offset) {
            verdicts.violated(
                first ? law("nonmonotonic-poll") : law("int-nonmonotonic-poll"),
                violation_of(now.partition, moment, static_cast<std::uint64_t>(place.offset - next),
                             fmt::format("{} received records from {} starting at offset {}, "
                                         "although it had already read up to offset {}{}",
                                         names.client(now.client), names.partition(now.partition),
                                         next.value, place.offset.value,
                                         first ? "" : " in the same poll")));
        } else if (follows && (next > place.offset || batch->leader_epoch > place.epoch)) {
            joints_.push_back({reader, place, next, batch->leader_epoch, !first, moment});
            removals.copy(now.partition, place.offset, next, joints_.back().removed);
        }
        place = {batch->end_offset(), batch->leader_epoch};
        first = false;
    }
    known = {now.to, place.epoch};
}

void PollLaws::finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts)
{
    for (Joint const& joint : joints_) {
        TopicPartition const id = joint.reader.partition;
        auto const partition =
            std::find_if(end.partitions.begin(), end.partitions.end(),
                         [&](PartitionEnd const& known) { return known.partition == id; });
        ReplicaEnd const* const leader =
            partition == end.partitions.end() ? nullptr : end.replica(id, partition->leader);
        if (leader == nullptr)
            continue;
        std::uint64_t skipped = 0;
        RecordBatch const* witness = nullptr;
        // Backwards from there: what is new to it is the end of what lies before.
        auto batch = std::lower_bound(
            leader->batches.begin(), leader->batches.end(), joint.next,
            [](BatchRef const& one, Offset next) { return one->base_offset < next; });
        while (batch != leader->batches.begin()) {
            RecordBatch const& one = **--batch;
            if (one.base_offset < joint.before.offset && one.leader_epoch <= joint.before.epoch)
                break;
            if (one.leader_epoch > joint.epoch) {
                skipped = 0;  // Another log has taken its place since: it skipped nothing then.
                break;
            }
            // Of transactions it is not looked up here which were aborted.
            if (one.control || one.transactional)
                continue;
            for (std::int32_t place = 0; place < one.record_count; ++place)
                if (Offset const offset = one.offset(place);
                    offset < joint.next && !joint.removed.has(offset.value)) {
                    ++skipped;
                    witness = &one;
                }
        }
        if (skipped == 0)
            continue;
        std::string const who = names.client(joint.reader.client);
        std::string const where = names.partition(id);
        Violation violation = violation_of(
            id, joint.at, skipped,
            witness->base_offset >= joint.before.offset
                ? fmt::format("{} resumed {} at offset {} after reading up to offset {}, and "
                              "skipped {} records starting at offset {}",
                              who, where, joint.next.value, joint.before.offset.value, skipped,
                              witness->base_offset.value)
                : fmt::format("{} resumed {} at offset {}, but the log had been truncated and "
                              "rewritten below that offset, so the consumer skipped {} new records "
                              "starting at offset {} (epoch {})",
                              who, where, joint.next.value, skipped, witness->base_offset.value,
                              witness->leader_epoch.value));
        verdicts.violated(joint.within ? law("int-poll-skip") : law("poll-skip"),
                          std::move(violation));
    }
}

}  // namespace odradek::kafka::check
