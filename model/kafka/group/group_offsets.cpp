#include "model/kafka/group/group_offsets.h"

#include <algorithm>
#include <set>
#include <type_traits>

#include <fmt/format.h>

#include "model/base/messages/groups/offset_commit.h"
#include "model/base/messages/groups/offset_fetch.h"
#include "model/base/observations/groups.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/rules/groups.h"
#include "model/base/switches/rules/open.h"
#include "model/base/words/group.h"
#include "model/kafka/coordinator/append_error.h"
#include "model/kafka/group/classic_groups.h"
#include "model/kafka/group/group_metadata.h"

namespace odradek::kafka {

namespace {

template <class Response, class Request>
void answer_all(CoordinatorContext const& at, RequestId request, Request const& message,
                Error error)
{
    Response response;
    for (OffsetCommitPartition const& wanted : message.partitions)
        response.partitions.push_back({wanted.partition, error});
    at.out.reply(request, std::move(response));
}

// What was to be answered with success, when it could not be written.
template <class Response>
Message refuse_all(Message const& message, Error error)
{
    Response response = get<Response>(message);
    for (CommittedPartition& partition : response.partitions)
        if (partition.error == Error::none)
            partition.error = error;
    return response;
}

// GroupCoordinatorService.handleOffsetFetchException: older consumers know no other.
Message refuse_fetch(Message const&, Error error)
{
    OffsetFetchResponse refused;
    refused.error = coordinator_error(error) == Error::coordinator_not_available
                        ? Error::not_coordinator
                        : error;
    return refused;
}

// Despite its name, offset.metadata.max.bytes limits the length of a Java string.
std::int64_t commit_metadata_length(std::string const& metadata)
{
    std::int64_t utf16_units = 0;
    for (char const character : metadata) {
        auto const byte = static_cast<unsigned char>(character);
        utf16_units += byte >= 0xf0 ? 2 : (byte & 0xc0U) == 0x80 ? 0 : 1;
    }
    return utf16_units;
}

// The records of a commit; what each partition is answered goes into `answers`.
template <class Request>
std::vector<CoordinatorRecord> offsets_to_write(CoordinatorContext const& at,
                                                Request const& message,
                                                std::vector<CommittedPartition>& answers)
{
    std::vector<CoordinatorRecord> records;
    for (OffsetCommitPartition const& wanted : message.partitions) {
        TopicPartition current = wanted.partition;
        if constexpr (std::is_same_v<Request, OffsetCommitRequest>)
            if (auto const& names = message.topic_names.by_partition; !names.empty())
                current.topic = at.topic_id(names[answers.size()]).value_or(current.topic);
        std::string const topic = at.topic_name(current.topic);
        CommittedPartition& answer = answers.emplace_back();
        answer.partition = wanted.partition;
        if (topic.empty() || at.image.partition(current) == nullptr) {
            answer.error = Error::unknown_topic_or_partition;
        } else if (commit_metadata_length(wanted.metadata) > at.config.offset_metadata_max_bytes) {
            answer.error = Error::offset_metadata_too_large;
        } else {
            OffsetAndMetadata value{wanted.offset, wanted.leader_epoch, wanted.metadata,
                                    at.env.wall,   message.member_id,   message.generation};
            if constexpr (std::is_same_v<Request, OffsetCommitRequest>) {
                value.expires_at = message.expires_at.value.value_or(Instant::never());
                value.client_timestamp = !message.commit_times.value.empty();
                if (value.client_timestamp)
                    value.committed_at = message.commit_times.value[answers.size() - 1];
            }
            records.push_back(offset_record(message.group, topic, wanted.partition.partition,
                                            std::move(value), at.version >= KafkaVersion{4, 1}));
        }
    }
    return records;
}

template <class Request>
Group::Commit commit_of(Request const& message)
{
    constexpr bool transactional = std::is_same_v<Request, TxnOffsetCommitRequest>;
    Group::Commit commit{message.member_id, message.instance_id, message.generation,
                         message.partitions, transactional};
    if constexpr (!transactional)
        commit.knows_member_epochs = !is_before(message.version, 9);
    return commit;
}

}  // namespace

void GroupOffsets::write(Entry& in, std::vector<CoordinatorRecord> records, DeferredAnswer then)
{
    if (records.empty())
        answer(in, std::move(then));
    else
        append(in, std::move(records), std::move(then));
}

void GroupOffsets::commit(RequestId request, OffsetCommitRequest const& message)
{
    auto const [entry, error] = find(message.group);
    if (entry == nullptr)
        return answer_all<OffsetCommitResponse>(at_, request, message, error);
    Group* const group = entry->shard.any(message.group);
    Error refused = Error::none;
    if (group != nullptr)
        refused = group->validate_commit(commit_of(message), at_.switches);
    else if (message.generation >= 0)
        refused = Error::group_id_not_found;
    else  // Somebody who keeps only offsets here makes a group by it.
        entry->shard.groups.try_emplace(message.group, message.group);
    if (refused == Error::none && group != nullptr && at_.switches[rule::commits_in_order] &&
        message.number.value != 0)
        if (std::int64_t* const last = group->last_commit_of(message.member_id)) {
            if (message.number.value < *last)
                refused = Error::illegal_generation;
            else
                *last = message.number.value;
        }
    if (refused != Error::none) {
        at_.out.note(
            words::CommitRefused{.group = message.group,
                                 .who = request.client,
                                 .generation = message.generation,
                                 .counts_epochs = group != nullptr && !group->listed().classic,
                                 .error = refused});
        return answer_all<OffsetCommitResponse>(at_, request, message, refused);
    }
    // A commit is as good as a heartbeat.
    if (ClassicGroup* const classic = entry->shard.find(message.group))
        if (ClassicMember* const member = classic->member(message.member_id))
            ClassicGroups(coordinator_, at_).expect(*classic, *member, member->session_timeout);
    OffsetCommitResponse response;
    std::vector<CoordinatorRecord> records = offsets_to_write(at_, message, response.partitions);
    DeferredAnswer then{message.group, request, std::move(response),
                        refuse_all<OffsetCommitResponse>};
    write(*entry, std::move(records), std::move(then));
}

Error GroupOffsets::may_commit(TxnOffsetCommitRequest const& message) const
{
    auto const [entry, error] = find(message.group);
    if (entry == nullptr || !at_.switches[rule::transactional_commit_fenced])
        return error;
    if (Group const* const group = entry->shard.any(message.group)) {
        Error const refused = group->validate_commit(commit_of(message), at_.switches);
        // Before KIP-1319 producers know no epochs of members.
        return refused == Error::stale_member_epoch && !at_.switches[rule::exact_offset_errors]
                   ? Error::illegal_generation
                   : refused;
    }
    if (message.generation < 0)
        return Error::none;
    return at_.switches[rule::exact_offset_errors] ? Error::group_id_not_found
                                                   : Error::illegal_generation;
}

void GroupOffsets::commit_in_transaction(RequestId request, TxnOffsetCommitRequest const& message)
{
    auto const [entry, error] = find(message.group);
    if (entry == nullptr)
        return answer_all<TxnOffsetCommitResponse>(at_, request, message, error);
    // What was found out before its coordinator was asked counts (before KAFKA-15784).
    Error const refused =
        at_.switches[rule::commit_checked_when_written] ? may_commit(message) : Error::none;
    if (refused != Error::none) {
        Group const* const group = entry->shard.any(message.group);
        at_.out.note(
            words::CommitRefused{.group = message.group,
                                 .who = request.client,
                                 .generation = message.generation,
                                 .counts_epochs = group != nullptr && !group->listed().classic,
                                 .transactional_id = message.transactional_id,
                                 .error = refused});
        return answer_all<TxnOffsetCommitResponse>(at_, request, message, refused);
    }
    // Somebody who keeps only offsets here makes a group by it.
    if (entry->shard.any(message.group) == nullptr)
        entry->shard.groups.try_emplace(message.group, message.group);
    TxnOffsetCommitResponse response;
    std::vector<CoordinatorRecord> records = offsets_to_write(at_, message, response.partitions);
    DeferredAnswer then{message.group, request, std::move(response),
                        refuse_all<TxnOffsetCommitResponse>};
    if (records.empty())
        answer(*entry, std::move(then));
    else
        append_in_transaction(*entry, std::move(records), std::move(then), message.producer_id,
                              message.producer_epoch);
}

void GroupOffsets::on_marker(Entry& in, ProducerId producer, bool committed)
{
    GroupShard& shard = in.shard;
    look_at_log(in);
    ++in.position;
    shard.offsets.complete(producer, committed, shard.latest_wins);
    for (OffsetStore::Decided const& one :
         shard.replicated.complete(producer, committed, shard.latest_wins)) {
        auto const topic = at_.topic_id(one.partition.topic);
        using How = words::OffsetCounts::How;
        at_.out.detail(words::OffsetCounts{.group = one.group,
                                           .topic = one.partition.topic,
                                           .partition = one.partition.partition,
                                           .offset = one.is.offset,
                                           .producer = producer,
                                           .how = one.overtaken ? How::overtaken : How::at_once});
        if (topic && !one.overtaken)
            at_.out.observe(OffsetCommitted{at_.self,
                                            one.group,
                                            {},
                                            no_generation,
                                            {*topic, one.partition.partition},
                                            one.is.offset,
                                            true});
    }
}

void GroupOffsets::on_replicated(CoordinatorRuntime::Written const& written)
{
    RecordBatch const& batch = *written.batch;
    CoordinatorRecords const* const contents = coordinator_records_of(batch);
    if (contents == nullptr)
        return;
    for (CoordinatorRecord const& record : contents->records) {
        auto const key = offset_key_of(record);
        OffsetCommitValue const* const value = offset_of(record);
        if (!key || value == nullptr)
            continue;
        using How = words::OffsetCounts::How;
        at_.out.detail(
            words::OffsetCounts{.group = key->group,
                                .topic = key->topic,
                                .partition = key->partition,
                                .offset = value->is.offset,
                                .how = batch.transactional ? How::with_transaction : How::at_once});
        auto const topic = at_.topic_id(key->topic);
        if (topic && !batch.transactional)
            at_.out.observe(OffsetCommitted{at_.self,
                                            key->group,
                                            value->is.member,
                                            value->is.generation,
                                            {*topic, key->partition},
                                            value->is.offset,
                                            false,
                                            written.epoch,
                                            written.end});
    }
}

void GroupOffsets::fetch(RequestId request, OffsetFetchRequest const& message)
{
    auto const [entry, error] = find(message.group);
    OffsetFetchResponse response;
    if (entry == nullptr) {
        response.error = error;
        at_.out.reply(request, std::move(response));
        return;
    }
    Group const* const group = entry->shard.any(message.group);
    if (FetchingMember const& who = message.member.value;
        group != nullptr && who != FetchingMember{})
        response.error = group->validate_fetch(who.id, who.epoch);
    if (response.error != Error::none) {
        at_.out.reply(request, std::move(response));
        return;
    }
    // Who takes over must know all that was decided, and hears of it when it is replicated; others
    // are told what is replicated now.
    if (!message.require_stable)
        look_at_log(*entry);
    OffsetStore const& offsets =
        message.require_stable ? entry->shard.offsets : entry->shard.replicated;
    // KAFKA-9346: and it waits until it is decided what a transaction has committed.
    bool const stable = message.require_stable && at_.switches[rule::fetch_waits_for_transactions];
    auto const add = [&](TopicPartition partition, std::string const& topic) {
        FetchedOffset& answer = response.partitions.emplace_back();
        answer.partition = partition;
        GroupPartition const named{topic, partition.partition};
        if (stable && offsets.has_pending(message.group, named)) {
            answer.error = Error::unstable_offset_commit;
        } else if (OffsetStore::Committed const* const committed =
                       offsets.find(message.group, named)) {
            answer.offset = committed->is.offset;
            answer.leader_epoch = committed->is.leader_epoch;
            answer.metadata = committed->is.metadata;
        }
    };
    if (message.all) {
        if (OffsetStore::OfGroup const* const all = offsets.of(message.group))
            for (auto const& [partition, committed] : *all)
                if (auto const topic = at_.topic_id(partition.topic))
                    add({*topic, partition.partition}, partition.topic);
    } else {
        for (TopicPartition const partition : message.partitions)
            add(partition, at_.topic_name(partition.topic));
    }
    DeferredAnswer then{message.group, request, std::move(response), refuse_fetch};
    // Kafka's answers though another broker may have its place. What only a leader can do tells.
    if (fixed_or_hit(at_.switches[rule::deposed_coordinator_silent],
                     "deposed-coordinator-is-silent",
                     {.partition = entry->log(),
                      .group = message.group,
                      .is_provisional = true,
                      .epoch = entry->epoch}))
        append(*entry, {offset_tombstone(message.group, {}, -1)}, std::move(then));
    else if (message.require_stable)
        answer(*entry, std::move(then));
    else
        at_.out.reply(request, std::move(then.message));
}

void GroupOffsets::remove(RequestId request, OffsetDeleteRequest const& message)
{
    auto const [entry, error] = find(message.group);
    OffsetDeleteResponse response;
    Group const* const group = entry == nullptr ? nullptr : entry->shard.any(message.group);
    response.error = entry == nullptr   ? error
                     : group == nullptr ? Error::group_id_not_found
                                        : group->validate_offset_delete();
    if (response.error != Error::none) {
        at_.out.reply(request, std::move(response));
        return;
    }
    std::vector<CoordinatorRecord> records;
    for (TopicPartition const partition : message.partitions) {
        std::string const topic = at_.topic_name(partition.topic);
        CommittedPartition& answer = response.partitions.emplace_back();
        answer.partition = partition;
        if (topic.empty())
            answer.error = Error::unknown_topic_or_partition;
        else if (group->subscribes_to(topic))
            answer.error = Error::group_subscribed_to_topic;
        else if (entry->shard.offsets.find(message.group, {topic, partition.partition}) !=
                     nullptr ||
                 entry->shard.offsets.has_pending(message.group, {topic, partition.partition})) {
            records.push_back(offset_tombstone(message.group, topic, partition.partition));
            at_.out.note(words::OffsetsForgotten{message.group, topic, partition.partition});
            at_.out.observe(OffsetDeleted{at_.self, message.group, partition});
        }
    }
    if (!message.partitions.empty())
        forget_if_unused(*entry, *group, records);
    DeferredAnswer then{
        message.group, request, std::move(response), [](Message const& answer, Error failed) {
            return refuse_all<OffsetDeleteResponse>(answer, coordinator_error(failed));
        }};
    write(*entry, std::move(records), std::move(then));
}

// GroupMetadataManager.cleanupGroupMetadata: the old coordinator deletes an empty group together
// with its last offset. The new one leaves it to the next expiration. `records` are offset
// tombstones.
void GroupOffsets::forget_if_unused(Entry const& in, Group const& group,
                                    std::vector<CoordinatorRecord>& records) const
{
    if (!has_legacy_coordinator(at_.version, at_.config) || group.state() != GroupState::empty)
        return;
    std::set<std::string> deleted;
    for (CoordinatorRecord const& record : records)
        deleted.insert(record.key);
    if (deleted.size() == in.shard.offsets.partitions_of(group.id()).size())
        group.forget(records);
}

void GroupOffsets::remove_group(RequestId request, DeleteGroupsRequest const& message)
{
    auto const [entry, error] = find(message.group);
    Group const* const group = entry == nullptr ? nullptr : entry->shard.any(message.group);
    Error const why = entry == nullptr   ? error
                      : group == nullptr ? Error::group_id_not_found
                                         : group->validate_delete();
    if (why != Error::none) {
        at_.out.reply(request, DeleteGroupsResponse{why});
        return;
    }
    std::vector<CoordinatorRecord> records;
    for (GroupPartition const& partition : entry->shard.offsets.partitions_of(message.group)) {
        records.push_back(offset_tombstone(message.group, partition.topic, partition.partition));
        if (auto const topic = at_.topic_id(partition.topic))
            at_.out.observe(OffsetDeleted{at_.self, message.group, {*topic, partition.partition}});
    }
    group->forget(records);
    at_.out.note(words::OffsetsForgotten{message.group});
    append(*entry, std::move(records),
           DeferredAnswer{message.group, request, DeleteGroupsResponse{},
                          [](Message const&, Error failed) -> Message {
                              return DeleteGroupsResponse{coordinator_error(failed)};
                          }});
}

void GroupOffsets::expire(Entry& in)
{
    std::vector<std::string> ids;  // Groups may cease to be.
    in.shard.for_each([&ids](Group const& group) { ids.push_back(group.id()); });
    for (std::string const& id : ids)
        if (Group const* const group = in.shard.any(id))
            expire_of(in, *group);
}

// KIP-211: an offset lives for offsets.retention.minutes after its commit, and longer where
// somebody wants it. An empty group ceases to be with the last of them.
void GroupOffsets::expire_of(Entry& in, Group const& group)
{
    std::string const id = group.id();
    OffsetStore const& offsets = in.shard.offsets;
    std::vector<CoordinatorRecord> records;
    std::size_t kept = 0;
    if (OffsetStore::OfGroup const* const all = offsets.of(id))
        for (auto const& [partition, committed] : *all) {
            Group::OldOffset const old{partition.topic,
                                       committed.is.committed_at,
                                       committed.position <= in.shard.loaded,
                                       at_.env.wall,
                                       at_.config.offsets_retention,
                                       committed.is.expires_at};
            if (!group.is_expired(old, at_.switches) || offsets.has_pending(id, partition)) {
                ++kept;
                continue;
            }
            records.push_back(offset_tombstone(id, partition.topic, partition.partition));
            // The broker's retention is not promised to a client that chose its own times.
            bool const custom = committed.is.client_timestamp || old.expires_at != Instant::never();
            if (auto const topic = at_.topic_id(partition.topic))
                at_.out.observe(OffsetExpired{at_.self,
                                              id,
                                              {*topic, partition.partition},
                                              custom ? Duration{} : old.retention});
        }
    if (!records.empty())
        at_.out.note(words::OffsetsExpired{id, records.size(), kept});
    if (group.state() == GroupState::empty && kept == 0 && !offsets.has_pending(id))
        group.forget(records);
    if (!records.empty())
        append(in, std::move(records));
}

void GroupOffsets::on_topic_deleted(Entry& in, std::string const& name)
{
    std::set<std::string> groups;
    for (auto const& [group, committed] : in.shard.offsets.all())
        groups.insert(group);
    // A group may have offsets only in open transactions. Kafka deletes those too.
    in.shard.for_each([&groups](Group const& group) { groups.insert(group.id()); });
    std::vector<CoordinatorRecord> records;
    for (std::string const& group : groups)
        for (GroupPartition const& partition : in.shard.offsets.partitions_of(group))
            if (partition.topic == name)
                records.push_back(offset_tombstone(group, name, partition.partition));
    if (!records.empty())
        append(in, std::move(records));
}

}  // namespace odradek::kafka
