#include "model/serving/application/progress/consumption.h"

#include <algorithm>
#include <utility>

#include "model/base/messages/create_topics.h"
#include "model/base/messages/groups/consumer_group_heartbeat.h"
#include "model/base/messages/groups/group_heartbeat.h"
#include "model/base/messages/groups/join_group.h"
#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/messages/list_offsets.h"
#include "model/base/messages/produce.h"
#include "model/base/messages/share_fetch.h"
#include "model/base/observations/controller.h"
#include "model/base/observations/groups.h"

namespace odradek::kafka::serving {

Consumption::Consumption(std::vector<Topic> const& topics)
{
    for (Topic const& topic : topics)
        for (auto const& [key, value] : topic.config)
            on_setting("topic " + topic.name, key, value);
}

void Consumption::on_setting(std::string const& resource, std::string const& key,
                             std::string const& value)
{
    if (key == "cleanup.policy" && value.find("compact") != std::string::npos)
        compacted_.insert(resource);
}

void Consumption::on_started(ObserverContext const& context)
{
    on_ended(context);
    std::string const name = context.names.client(context.origin.client);  // "billing[0]"
    latest_[context.origin.client] = processes_.size();
    processes_.push_back({context.origin.client, name.substr(0, name.rfind('[')), context.now});
}

void Consumption::on_ended(ObserverContext const& context)
{
    if (latest_.contains(context.origin.client) && !sender(context).ended)
        sender(context).ended = context.now;
}

ConsumingProcess const* Consumption::process_of(std::uint32_t client) const
{
    auto const known = latest_.find(client);
    return known != latest_.end() ? &processes_[known->second] : nullptr;
}

std::int64_t Consumption::records_handled(std::uint32_t client) const
{
    auto const known = records_handled_.find(client);
    return known != records_handled_.end() ? known->second : 0;
}

bool Consumption::is_written_by(ConsumingGroup const& group, TopicId topic) const
{
    return std::ranges::any_of(
        group.workloads, [&](std::string const& name) { return written_.contains({name, topic}); });
}

// A changelog is a compacted topic that the group writes and never commits. A retry topic is also
// written by its reader, but is not compacted.
bool Consumption::is_changelog(ConsumingGroup const& group, TopicId topic) const
{
    auto const topic_name = topic_names_.find(topic);
    if (topic_name == topic_names_.end() || !compacted_.contains("topic " + topic_name->second))
        return false;
    auto const is_committed = [&](auto const& entry) {
        return entry.first.topic == topic && !entry.second.requested.empty();
    };
    return group.commits && std::ranges::none_of(group.partitions, is_committed) &&
           is_written_by(group, topic);
}

void Consumption::observe(Observation const& observation, sim::Instant now)
{
    records_.observe(observation, now);
    partitions_.observe(observation);
    if (auto const* const commit = get_if<OffsetCommitted>(&observation)) {
        on_committed(commit->group, commit->partition, commit->offset, now);
    } else if (auto const* const created = get_if<TopicCreated>(&observation)) {
        topic_names_[created->topic] = created->name;
    } else if (auto const* const config = get_if<ConfigChanged>(&observation)) {
        on_setting(config->resource, config->key, config->value);
    } else if (auto const* const assigned = get_if<PartitionsAssigned>(&observation)) {
        groups_[assigned->group].has_simulated_members = true;
    } else if (auto const* const changed = get_if<GroupStateChanged>(&observation)) {
        ConsumingGroup& group = groups_[changed->group];
        group.is_rebalancing = !is_settled(changed->to);
        group.state_changed = now;
        if (changed->to == GroupState::preparing_rebalance ||
            (group.is_rebalancing && is_settled(changed->from)))
            group.rebalances.add(now);
    }
}

// -- Requests

void Consumption::on_received(ObserverContext const& context, bool tries_to_commit)
{
    ConsumingProcess& process = sender(context);
    process.first_request = process.first_request.value_or(context.now);
    if (tries_to_commit)
        process.owes_commit_since.reset();
}

ConsumingProcess::GroupUse& Consumption::use_group(ObserverContext const& context,
                                                   std::string const& name)
{
    groups_[name].workloads.insert(sender(context).workload);
    return sender(context).groups[name];
}

void Consumption::on_dispatched(ObserverContext const& context, Message const& request)
{
    if (auto const* const commit = get_if<kafka::OffsetCommitRequest>(&request)) {
        on_commit_request(context, commit->group, commit->partitions);
    } else if (auto const* const offsets = get_if<kafka::TxnOffsetCommitRequest>(&request)) {
        on_commit_request(context, offsets->group, offsets->partitions);
    } else if (auto const* const lookup = get_if<kafka::OffsetFetchRequest>(&request)) {
        auto& use = use_group(context, lookup->group);
        for (TopicPartition const partition : lookup->partitions)
            if (partitions_.contains(partition))
                use.partitions.insert(partition);
    } else if (auto const* const list = get_if<kafka::ListOffsetsRequest>(&request)) {
        for (auto const& part : list->partitions)
            if (part.timestamp != earliest_timestamp && partitions_.contains(part.partition))
                sender(context).listed.insert(part.partition);
    } else if (auto const* const creation = get_if<kafka::CreateTopicsRequest>(&request)) {
        if (!partitions_.find(creation->name, 0))
            for (auto const& [key, value] : creation->configs)
                on_setting("topic " + creation->name, key, value);
    } else {
        on_membership_request(context, request);
    }
}

void Consumption::on_membership_request(ObserverContext const& context, Message const& request)
{
    if (auto const* const join = get_if<kafka::JoinGroupRequest>(&request)) {
        auto& use = use_group(context, join->group);
        use = {true, join->session_timeout, std::nullopt, {}, {}};
        for (GroupProtocol const& protocol : join->protocols)
            use.topics.insert(protocol.metadata.topics.begin(), protocol.metadata.topics.end());
    } else if (auto const* const heartbeat = get_if<kafka::HeartbeatRequest>(&request)) {
        use_group(context, heartbeat->group).last_heartbeat = context.now;
    } else if (auto const* const leave = get_if<kafka::LeaveGroupRequest>(&request)) {
        use_group(context, leave->group).left = context.now;
    } else if (auto const* const member = get_if<kafka::ConsumerGroupHeartbeatRequest>(&request)) {
        auto& use = use_group(context, member->group);
        use.has_joined = true;
        use.last_heartbeat = context.now;
        use.left = member->member_epoch < 0 ? std::optional(context.now) : std::nullopt;
        if (!use.left && member->wish && member->wish->topics)
            use.topics = {member->wish->topics->begin(), member->wish->topics->end()};
    }
}

void Consumption::on_response(ObserverContext const& context, Message const& request,
                              Message const& response)
{
    if (auto const* const fetched = get_if<kafka::FetchResponse>(&response)) {
        on_fetched(context, get<kafka::FetchRequest>(request), *fetched);
    } else if (auto const* const shared = get_if<kafka::ShareFetchResponse>(&response)) {
        for (ShareFetchPartitionResponse const& part : shared->partitions)
            for (AcquiredRecords const& range : part.acquired) {
                records_handled_[context.origin.client] +=
                    range.last_offset - range.first_offset + 1;
                last_activity_ = context.now;
            }
    } else if (auto const* const done = get_if<kafka::ShareAcknowledgeResponse>(&response)) {
        for (ShareAcknowledgePartitionResponse const& part : done->partitions)
            if (part.error == Error::none) {
                ++records_handled_[context.origin.client];
                last_activity_ = context.now;
            }
    } else if (auto const* const produced = get_if<kafka::ProduceResponse>(&response)) {
        for (auto const& part : produced->partitions)
            if (part.error == Error::none) {
                ++records_handled_[context.origin.client];
                sender(context).last_write = context.now;
                written_.emplace(sender(context).workload, part.partition.topic);
            }
    } else if (auto const* const offsets = get_if<kafka::OffsetFetchResponse>(&response)) {
        // A coordinator that loads a commit after a failover need not report it.
        std::string const& name = get<kafka::OffsetFetchRequest>(request).group;
        for (FetchedOffset const& part : offsets->partitions)
            if (part.error == Error::none && part.offset >= Offset{0} &&
                groups_[name].partitions[part.partition].committed < part.offset)
                on_committed(name, part.partition, part.offset, context.now);
    } else if (auto const* const member = get_if<kafka::ConsumerGroupHeartbeatResponse>(&response);
               member != nullptr && member->assignment) {
        auto& use = use_group(context, get<kafka::ConsumerGroupHeartbeatRequest>(request).group);
        for (TopicPartition const partition : *member->assignment)
            use.topics.insert(context.names.topic(partition.topic));
    }
}

// -- Fetches

void Consumption::on_fetched(ObserverContext const& context, kafka::FetchRequest const& request,
                             kafka::FetchResponse const& response)
{
    std::set<TopicPartition> refused;
    for (FetchPartitionResponse const& part : response.partitions)
        if (part.error != Error::none)
            refused.insert(part.partition);
    for (FetchPartition const& part : request.partitions) {
        if (!partitions_.contains(part.partition))
            continue;
        ConsumingProcess::Reading& reading = sender(context).readings[part.partition];
        if (response.error != Error::none || refused.contains(part.partition))
            continue;
        reading.first = reading.first.value_or(part.fetch_offset);
        reading.position = part.fetch_offset;
    }
    for (FetchPartitionResponse const& part : response.partitions)
        if (!part.batches.empty())
            on_batches(context, part);
}

void Consumption::on_batches(ObserverContext const& context, FetchPartitionResponse const& response)
{
    ConsumingProcess& process = sender(context);
    TopicPartition const partition = response.partition;
    ConsumingProcess::Reading& reading = process.readings[partition];
    Offset const from = response.batches.front()->base_offset;
    Offset const to = response.batches.back()->end_offset();
    reading.first = reading.first.value_or(from);
    reading.position = to;
    std::int64_t const repeated = sent_[{process.workload, partition}].add(from.value, to.value);
    ReadableRecords::Selection const records = records_.select(partition, from, to);
    if (records.count != 0)
        last_activity_ = context.now;
    if (std::int64_t const added = to.value - from.value - repeated; added != 0) {
        records_handled_[process.client] += added;
        reading.advanced = context.now;
        if (records.count != 0 && !process.owes_commit_since)
            process.owes_commit_since = context.now;
        if (records.first_appended + consumer_grace_period < context.now)
            process.worked_on_backlog = context.now;
        return;
    }
    for (auto const& [name, use] : process.groups) {
        auto& offsets = groups_[name].partitions;
        if (auto const known = offsets.find(partition);
            known != offsets.end() && from <= known->second.committed.value_or(from))
            known->second.refetches.add(context.now);
    }
}

check::OffsetRanges Consumption::never_sent(ConsumingGroup const& group, TopicPartition partition,
                                            check::OffsetRanges offsets) const
{
    for (std::string const& workload : group.workloads) {
        auto const sent = sent_.find({workload, partition});
        if (sent == sent_.end())
            continue;
        check::OffsetRanges rest;
        offsets.for_each(0, INT64_MAX, [&](std::int64_t begin, std::int64_t end) {
            add_offsets_except(rest, begin, end, sent->second);
        });
        offsets = std::move(rest);
    }
    return offsets;
}

// -- Commits

void Consumption::on_commit_request(ObserverContext const& context, std::string const& name,
                                    std::vector<OffsetCommitPartition> const& offsets)
{
    auto& use = use_group(context, name);
    ConsumingGroup& group = groups_[name];
    for (OffsetCommitPartition const& part : offsets) {
        if (!partitions_.contains(part.partition) || part.offset < Offset{0})
            continue;
        group.commits = true;
        use.partitions.insert(part.partition);
        ConsumingGroup::Partition& state = group.partitions[part.partition];
        state.requested[part.offset] = context.origin.client;
        if (state.committed < part.offset) {
            state.commit_attempts.add(context.now);
            last_activity_ = context.now;
        }
    }
}

// A group without offsets may start at the latest offset or at a timestamp, but only once: a
// restart before the first commit does not excuse the records that it skips.
Offset Consumption::initial_position(std::string const& group, TopicPartition partition,
                                     Offset first_commit) const
{
    bool was_listed = false;
    Offset position = first_commit;
    for (ConsumingProcess const& process : processes_) {
        if (!process.groups.contains(group))
            continue;
        was_listed |= process.listed.contains(partition);
        if (auto const reading = process.readings.find(partition);
            reading != process.readings.end())
            position = std::min(position, reading->second.first.value_or(position));
    }
    return was_listed ? position : Offset{0};
}

void Consumption::on_committed(std::string const& name, TopicPartition partition, Offset offset,
                               sim::Instant now)
{
    if (!partitions_.contains(partition) || offset < Offset{0})
        return;
    ConsumingGroup& group = groups_[name];
    ConsumingGroup::Partition& state = group.partitions[partition];
    std::optional<Offset> const before = std::exchange(state.committed, offset);
    auto const request = state.requested.find(offset);
    if (request == state.requested.end()) {  // By a step or a simulated client.
        state.passed = std::max(state.passed, offset);
        return;
    }
    auto const pass = [&](Offset to, bool precedes_start) {
        auto skipped =
            never_sent(group, partition, records_.select(partition, state.passed, to).offsets);
        if (skipped.count(0, INT64_MAX) != 0)
            state.skips.push_back(
                {request->second, now, offset, std::move(skipped), precedes_start});
    };
    if (!before) {
        Offset const start = initial_position(name, partition, offset);
        pass(start, true);
        state.passed = start;
    }
    auto const records = records_.select(partition, before.value_or(state.passed), offset);
    pass(offset, false);
    // Records that are not readable yet are left to the next commit.
    state.passed = std::max(state.passed, std::min(offset, records_.stable_end(partition)));
    if (records.count == 0)
        return;
    if (state.advances++ == 0)
        state.first_appended = records.first_appended;
    state.advanced_records += records.count;
    state.advanced = last_activity_ = now;
    records_handled_[request->second] += records.count;
    if (records.first_appended + consumer_grace_period < now)
        group.worked_on_backlog = now;
}

}  // namespace odradek::kafka::serving
