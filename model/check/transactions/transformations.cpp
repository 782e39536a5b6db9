#include "model/check/transactions/transformations.h"

#include <algorithm>
#include <type_traits>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/check/groups/committed_offsets.h"
#include "model/check/groups/record_set.h"
#include "model/check/transactions/fates.h"

namespace odradek::kafka::check {

namespace {

// Null if the partition has no running leader.
ReplicaEnd const* running_leader(TopicPartition partition, ClusterEnd const& end)
{
    auto const known = std::ranges::find(end.partitions, partition, &PartitionEnd::partition);
    ReplicaEnd const* const leader =
        known != end.partitions.end() ? end.replica(partition, known->leader) : nullptr;
    return leader != nullptr && leader->running ? leader : nullptr;
}

// Nothing if the partition has no running leader.
std::optional<RecordSet> stored_records(TopicPartition partition, ClusterEnd const& end)
{
    ReplicaEnd const* const leader = running_leader(partition, end);
    if (leader == nullptr)
        return std::nullopt;
    RecordSet records;
    for (auto const& [batch, fate] : fates_of(*leader))
        if (batch->from_producer())
            records.add(*batch, batch->base_offset, batch->end_offset());
    return records;
}

Proof proof_of_output(RecordId output, Moment at, TopicPartition input, Offset offset,
                      Names const& names)
{
    return {at, fmt::format("{} produces {} from offset {} of {}", names.client(output.client),
                            names.record(output), offset.value, names.partition(input))};
}

}  // namespace

std::size_t TransformationLaws::group(std::string const& name)
{
    auto const known = std::find_if(groups_.begin(), groups_.end(),
                                    [&](Group const& group) { return group.name == name; });
    if (known != groups_.end())
        return static_cast<std::size_t>(known - groups_.begin());
    groups_.push_back({name});
    return groups_.size() - 1;
}

template <class Event>
void TransformationLaws::see_position(Event const& event)
{
    auto const member = members_.find(event.client);
    if (member == members_.end())
        return;
    Group& group = groups_[member->second];
    Progress& progress = group.progress[event.partition];
    std::optional<Seeks::Move> seek;
    if constexpr (std::is_same_v<Event, OffsetReset>)
        seek = progress.seeks.on_reset(event);
    else
        seek = progress.seeks.on_move(event, progress.committed.value);
    if (auto const given = group.inputs.find(event.partition); seek && given != group.inputs.end())
        given->second.for_each(seek->from, seek->to,
                               [&](auto from, auto to) { progress.unavailable.add(from, to); });
}

void TransformationLaws::see(Fact const& fact, Removals const& removals)
{
    if (auto const* assigned = get_if<PartitionsAssigned>(&fact.is)) {
        members_[assigned->client] = group(assigned->group);
        groups_[members_[assigned->client]].at_most_once = assigned->at_most_once;
    } else if (auto const* given = get_if<RecordsConsumed>(&fact.is)) {
        if (auto const member = members_.find(given->client); member != members_.end())
            for (BatchRef const& batch : given->batches)
                add_records(groups_[member->second].inputs[given->partition], *batch, given->from,
                            given->to);
    } else if (auto const* now = get_if<RecordsTransformed>(&fact.is)) {
        std::size_t const of = group(now->group);
        groups_[of].exactly_once = now->exactly_once;
        Outputs& outputs = made_[now->client];
        std::uint64_t number = now->first_number;
        Moment const at{fact.time, fact.event};
        Made* last = nullptr;
        for (BatchRef const& batch : now->batches)
            for (std::int32_t place = 0; place < batch->record_count; ++place) {
                Offset const offset = batch->offset(place);
                if (offset < now->from || offset >= now->to)
                    continue;
                if (last != nullptr && last->source_at(offset) == batch->record(place) &&
                    offset == last->first + static_cast<std::int64_t>(last->count))
                    ++last->count;
                else
                    last = &(outputs[number] = {of, now->partition, offset, 1, at,
                                                batch->record(place)});
                ++number;
            }
    } else if (auto const* sent = get_if<RecordsSent>(&fact.is)) {
        if (auto const made = made_.find(sent->client);
            made != made_.end() && !made->second.empty()) {
            outputs_.insert(sent->partition);
            groups_[made->second.begin()->second.group].outputs.insert(sent->partition);
        }
    } else if (auto const* moved = get_if<PositionMoved>(&fact.is)) {
        see_position(*moved);
    } else if (auto const* reset = get_if<OffsetReset>(&fact.is);
               reset != nullptr && reset->reason == words::ResetReason::seeks_there) {
        see_position(*reset);
    } else if (!made_.empty()) {
        see_progress(fact, removals);
        see_output(fact);
    }
}

void TransformationLaws::see_progress(Fact const& fact, Removals const& removals)
{
    if (auto const* commit = get_if<OffsetCommitted>(&fact.is)) {
        Progress& progress = groups_[group(commit->group)].progress[commit->partition];
        bool const by_operator =
            commit->member.empty() && commit->generation < 0 && !commit->transactional;
        if (by_operator)
            progress.unavailable.add(progress.committed.value, commit->offset.value);
        removals.copy(commit->partition, progress.committed, commit->offset, progress.unavailable);
        progress.committed = commit->offset;
    } else if (auto const* reset = get_if<OffsetReset>(&fact.is)) {
        auto const member = members_.find(reset->client);
        if (member == members_.end() || reset->reason != words::ResetReason::out_of_range)
            return;
        Progress& progress = groups_[member->second].progress[reset->partition];
        if (removals.of(reset->partition).has(progress.committed.value))
            progress.unavailable.add(progress.committed.value, reset->to.value);
    }
}

void TransformationLaws::see_output(Fact const& fact)
{
    if (auto const* acknowledged = get_if<RecordsAcknowledged>(&fact.is)) {
        if (made_.contains(acknowledged->client))
            writers_[acknowledged->client].batches.push_back(
                {acknowledged->partition, acknowledged->base_offset, acknowledged->batch});
    } else if (auto const* failed = get_if<RecordsFailed>(&fact.is)) {
        if (!failed->definite && made_.contains(failed->client))
            writers_[failed->client].batches.push_back(
                {failed->partition, no_offset, failed->batch});
    } else if (auto const* began = get_if<TransactionBegan>(&fact.is)) {
        Writer& writer = writers_[began->client];
        writer.before_transaction = writer.batches.size();
    } else if (auto const* ended = get_if<TransactionEnded>(&fact.is)) {
        Writer& writer = writers_[ended->client];
        if (ended->outcome == TransactionOutcome::aborted)
            writer.batches.resize(writer.before_transaction);
    }
}

std::optional<std::pair<TransformationLaws::Input, TransformationLaws::Made const*>>
TransformationLaws::origin_of(RecordId record) const
{
    auto const client = made_.find(record.client);
    if (client == made_.end())
        return std::nullopt;
    auto const next = client->second.upper_bound(record.number);
    if (next == client->second.begin())
        return std::nullopt;
    auto const& [first_number, made] = *std::prev(next);
    std::uint64_t const behind = record.number - first_number;
    if (behind >= made.count)
        return std::nullopt;
    Offset const offset = made.first + static_cast<std::int64_t>(behind);
    return std::pair{Input{made.group, made.from, offset, made.source_at(offset)}, &made};
}

std::set<TransformationLaws::Input>
TransformationLaws::with_removed_output(Removals const& removals) const
{
    std::set<Input> inputs;
    for (TopicPartition const partition : outputs_) {
        if (!removals.any(partition))
            continue;
        OffsetRanges const& removed = removals.of(partition);
        for (auto const& [client, writer] : writers_)
            for (Written const& written : writer.batches) {
                if (written.partition != partition)
                    continue;
                for (std::int32_t place = 0; place < written.batch->record_count; ++place)
                    if (written.base == no_offset || removed.has(written.base.value + place))
                        if (auto const origin = origin_of(written.batch->record(place)))
                            inputs.insert(origin->first);
            }
    }
    return inputs;
}

std::map<TransformationLaws::Input, std::vector<TransformationLaws::Output>>
TransformationLaws::match(ClusterEnd const& end) const
{
    std::map<Input, std::vector<Output>> matched;
    for (TopicPartition const partition : outputs_) {
        ReplicaEnd const* const leader = running_leader(partition, end);
        if (leader == nullptr)
            continue;
        for (auto const& [batch, fate] : fates_of(*leader)) {
            if (fate != Fate::committed || !batch->synthetic() || !made_.contains(batch->client))
                continue;
            for (std::int32_t place = 0; place < batch->record_count; ++place) {
                RecordId const record = batch->record(place);
                if (auto const origin = origin_of(record))
                    matched[origin->first].push_back(
                        {record, partition, batch->offset(place), origin->second->at});
            }
        }
    }
    return matched;
}

bool TransformationLaws::outputs_have_leaders(Group const& group, ClusterEnd const& end)
{
    return std::ranges::all_of(group.outputs, [&](TopicPartition partition) {
        return std::any_of(end.replicas.begin(), end.replicas.end(), [&](ReplicaEnd const& one) {
            return one.partition == partition && one.leads && one.running;
        });
    });
}

void TransformationLaws::count(std::size_t of, CommittedOffsets const& committed,
                               std::set<Input> const& removed,
                               std::map<Input, std::vector<Output>> const& matched)
{
    Group& group = groups_[of];
    std::map<TopicPartition, TransformedInputs> inputs;
    for (Input const& input : removed) {
        if (input.group != of)
            continue;
        if (!group.exactly_once && !group.at_most_once)
            return;  // The removal may hide duplicates, which the members' own counts show.
        inputs[input.partition].with_output.insert(input.record);
    }
    for (auto const& [input, outputs] : matched) {
        if (input.group != of)
            continue;
        inputs[input.partition].with_output.insert(input.record);
        if (outputs.size() > 1)
            inputs[input.partition].repeated.insert(input.record);
    }
    for (auto const& [partition, records] : group.inputs) {
        inputs[partition].unavailable = group.progress[partition].unavailable;
        inputs[partition].committed = committed.of(group.name, partition).value_or(Offset{0}).value;
    }
    counted_[group.name] = std::move(inputs);
}

void TransformationLaws::report_repeats(std::map<Input, std::vector<Output>> const& matched,
                                        sim::Instant end, Names const& names, Verdicts& verdicts)
{
    auto const place = [&](Output const& output) {
        return fmt::format("{} at offset {} of {}", names.record(output.record),
                           output.offset.value, names.partition(output.partition));
    };
    for (auto const& [input, outputs] : matched) {
        Group& group = groups_[input.group];
        if (!group.exactly_once && !group.at_most_once)
            continue;
        verdicts.exercised(law("double-processing"));
        std::size_t permitted = 1;
        while (permitted < outputs.size() &&
               group.progress[input.partition].seeks.take_repeat(input.offset.value))
            ++permitted;
        if (outputs.size() <= permitted)
            continue;
        Output const& first = outputs[permitted - 1];
        Output const& second = outputs[permitted];
        auto const proof = [&, from = input](Output const& output) {
            return proof_of_output(output.record, output.made, from.partition, from.offset, names);
        };
        verdicts.violated(
            law("double-processing"),
            concerning({.group = group.name, .offset = input.offset},
                       violation_of(
                           input.partition, {end, 0}, 1,
                           fmt::format(
                               "group {}: offset {} of {} was processed twice, producing {} and {}",
                               group.name, input.offset.value, names.partition(input.partition),
                               place(first), place(second)),
                           {proof(first), proof(second)})),
            {first.record, second.record});
    }
}

void TransformationLaws::report_missing_outputs(std::size_t of, std::set<Input> const& with_output,
                                                ClusterEnd const& end, Removals const& removals,
                                                Names const& names, Verdicts& verdicts) const
{
    Group const& group = groups_[of];
    CommittedOffsets const committed(end, names);
    std::map<TopicPartition, std::optional<RecordSet>> logs;
    // An input that Kafka itself has lost is a finding of its log.
    auto const is_lost = [&](Input const& input) {
        if (!logs.contains(input.partition))
            logs[input.partition] = stored_records(input.partition, end);
        std::optional<RecordSet> const& log = logs[input.partition];
        return log && !log->contains(input.record) &&
               !removals.of(input.partition).has(input.offset.value);
    };
    std::set<RecordId> settled;
    for (Input const& input : with_output)
        if (input.group == of)
            settled.insert(input.record);
    for (auto const& [client, outputs] : made_)
        for (auto const& [number, made] : outputs) {
            auto const done = made.group == of ? committed.of(group.name, made.from) : std::nullopt;
            if (!done)
                continue;
            auto const progress = group.progress.find(made.from);
            for (std::uint64_t i = 0; i < made.count; ++i) {
                Offset const offset = made.first + static_cast<std::int64_t>(i);
                if (offset >= *done)
                    break;
                verdicts.exercised(law("lost-processing"));
                Input const input{of, made.from, offset, made.source_at(offset)};
                RecordId const output{client, number + i};
                if (settled.contains(input.record) ||
                    (progress != group.progress.end() &&
                     progress->second.unavailable.has(offset.value)) ||
                    is_lost(input))
                    continue;
                settled.insert(input.record);
                verdicts.violated(
                    law("lost-processing"),
                    concerning(
                        {.group = group.name, .offset = offset},
                        violation_of(
                            made.from, {end.time, 0}, 1,
                            fmt::format(
                                "group {}: {} is committed up to offset {}, but the output for "
                                "offset {} is missing; one attempt to write it was {}",
                                group.name, names.partition(made.from), done->value, offset.value,
                                names.record(output)),
                            {proof_of_output(output, made.at, made.from, offset, names)})),
                    {output});
            }
        }
}

void TransformationLaws::finish(ClusterEnd const& end, Removals const& removals, Names const& names,
                                Verdicts& verdicts)
{
    if (made_.empty())
        return;
    std::map<Input, std::vector<Output>> const matched = match(end);
    report_repeats(matched, end.time, names, verdicts);
    std::set<std::size_t> readable;  // The transforms whose outputs all have a leader.
    for (auto const& [client, outputs] : made_)
        if (!outputs.empty() && outputs_have_leaders(groups_[outputs.begin()->second.group], end))
            readable.insert(outputs.begin()->second.group);
    CommittedOffsets const committed(end, names);
    // A coordinator that died may never have reported the last commit.
    for (Group& group : groups_)
        for (auto const& input : group.inputs)
            if (auto const done = committed.of(group.name, input.first)) {
                Progress& progress = group.progress[input.first];
                removals.copy(input.first, progress.committed, *done, progress.unavailable);
            }
    std::set<Input> const removed_output = with_removed_output(removals);
    std::set<Input> with_output = removed_output;
    for (auto const& [input, outputs] : matched)
        with_output.insert(input);
    for (std::size_t const of : readable) {
        count(of, committed, removed_output, matched);
        report_missing_outputs(of, with_output, end, removals, names, verdicts);
    }
}

}  // namespace odradek::kafka::check
