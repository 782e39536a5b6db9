// The steps of an operation after its first write: the calls to the share coordinators, the final
// write, and the offset lookups for the lag.
#include <algorithm>
#include <utility>

#include "model/base/messages/list_offsets.h"
#include "model/base/words/share/coordinator.h"
#include "model/kafka/group/group_offsets.h"
#include "model/kafka/group/share/share_groups.h"

namespace odradek::kafka::share {

namespace {

// The write that marks an operation's partitions as initialized.
struct InitializedWrite {
    GroupOperation operation;
};

}  // namespace

void GroupOperations::on_loaded(GroupCoordinator& groups, CoordinatorContext const& at,
                                CoordinatedPartition& in)
{
    ShareGroups(groups, at).on_loaded(static_cast<GroupCoordinator::Entry&>(in));
}

void GroupOperations::on_session_due(GroupCoordinator& groups, CoordinatorContext const& at,
                                     std::string const& group, std::string const& member)
{
    ShareGroups(groups, at).on_session_due(group, member);
}

void GroupOperations::on_decided(GroupCoordinator& groups, CoordinatorContext const& at,
                                 DeferredEvent const& event, Error error)
{
    ShareGroups(groups, at).on_decided(event, error);
}

void ShareGroups::write(Entry& entry, ShareGroup group, sim::Ref<DeferredEvent> then)
{
    ShareGroup const old = shard_of(entry).copy_or_new(group.id());
    if (group.partitions != old.partitions)
        group.partitions.replayed_at = at_.env.wall;
    if (auto records = group.changes_since(old); !records.empty())
        append(entry, std::move(records), std::move(then));
    else if (then)
        defer(entry, std::move(then));
}

void ShareGroups::mark_initializing(ShareGroup& group,
                                    std::vector<ShareStatePartition> const& partitions) const
{
    for (ShareStatePartition const& data : partitions) {
        group.partitions.initializing.insert(data.partition);
        group.partitions.deleting.erase(data.partition.topic);
        group.partitions.names[data.partition.topic] = at_.topic_name(data.partition.topic);
        group.partitions.replayed_at = at_.env.wall;
    }
}

void ShareGroups::on_decided(DeferredEvent const& event, Error error)
{
    if (auto const* const operation = deferred_as<GroupOperation>(event)) {
        error == Error::none ? start(*operation) : fail(*operation, error);
    } else if (auto const* const written = deferred_as<InitializedWrite>(event)) {
        if (error != Error::none && error != Error::not_coordinator)
            finish_initialization(written->operation, error);
    }
}

void ShareGroups::fail(GroupOperation const& operation, Error error)
{
    char const* request = "a change of offsets";
    if (operation.kind == GroupOperation::Kind::heartbeat) {
        request = "ShareGroupHeartbeat";
        at_.out.reply(operation.request, ShareGroupHeartbeatResponse{error, {}, 0, {}, {}});
    } else if (operation.kind == GroupOperation::Kind::delete_group) {
        request = "DeleteGroups";
        at_.out.reply(operation.request, DeleteGroupsResponse{error});
    } else {
        at_.out.reply(operation.request, ShareGroupAdminResponse{error});
    }
    at_.out.note(words::ShareGroupRequestFails{operation.group, request, error});
}

void ShareGroups::report(Event kind, GroupOperation const& operation)
{
    if (operation.partitions.empty())
        return;
    ShareGroupEvent event{at_.self, kind, operation.group};
    words::ShareStateManaged line{operation.group,
                                  kind == Event::initializing ? "initializes"
                                  : kind == Event::resetting  ? "resets"
                                  : kind == Event::deleting   ? "deletes"
                                                              : "has initialized",
                                  {}};
    for (ShareStatePartition const& data : operation.partitions) {
        event.partitions.push_back(data.partition);
        line.partitions.push_back(at_.image.name_of(data.partition));
        if (kind == Event::initializing || kind == Event::resetting) {
            event.epoch = data.state.state_epoch;
            event.starts.push_back(data.state.start);
        }
    }
    at_.out.note(line);
    at_.out.observe(std::move(event));
}

void ShareGroups::start(GroupOperation operation)
{
    ShareStateOperation call = ShareStateOperation::initialize;
    switch (operation.kind) {
    case GroupOperation::Kind::heartbeat:  // The response does not wait for the initialization.
        at_.out.reply(operation.request, operation.heartbeat);
        report(Event::initializing, operation);
        break;
    case GroupOperation::Kind::alter_offsets:
        report(Event::resetting, operation);
        break;
    case GroupOperation::Kind::describe_offsets:
        call = ShareStateOperation::read_summary;
        break;
    case GroupOperation::Kind::delete_offsets:
    case GroupOperation::Kind::delete_group:
        call = ShareStateOperation::remove;
    }
    if (operation.partitions.empty())
        return finish(std::move(operation));
    std::uint64_t const number = ++operations().last_number;
    for (ShareStatePartition const& data : operation.partitions)
        operations().calls.push_back(
            {number << 32 | operation.remaining++, call, operation.group, data});
    operations().running.emplace(number, std::move(operation));
}

void ShareGroups::on_result(std::uint64_t ticket, ShareStatePartition const& result)
{
    GroupOperation& operation = operations().running.at(ticket >> 32);
    operation.partitions[static_cast<std::uint32_t>(ticket)] = result;
    if (--operation.remaining == 0)
        finish(std::move(operations().running.extract(ticket >> 32).mapped()));
}

void ShareGroups::finish(GroupOperation operation)
{
    if (operation.kind == GroupOperation::Kind::describe_offsets)
        return query_lag(std::move(operation));
    Error error = Error::none;
    for (std::size_t i = operation.partitions.size(); i-- > 0;)
        if (operation.partitions[i].error != Error::none) {
            error = operation.partitions[i].error;
            if (!operation.rows.empty())
                operation.admin.offsets[operation.rows[i]].error = error;
        }
    if (operation.kind == GroupOperation::Kind::heartbeat) {
        finish_initialization(operation, error);
    } else if (operation.kind == GroupOperation::Kind::alter_offsets) {
        // As in Kafka, a failed reset stays "initializing", and the response does not wait for the
        // final write.
        if (error == Error::none)
            finish_initialization(operation, error);
        at_.out.reply(operation.request, std::move(operation.admin));
    } else if (operation.kind == GroupOperation::Kind::delete_offsets) {
        finish_offset_deletion(operation);
    } else if (error == Error::none) {
        GroupOffsets(coordinator_, at_).remove_group(operation.request, {operation.group});
    } else {
        fail(operation, error);
    }
}

// If one partition fails, the next heartbeat initializes all of them again.
void ShareGroups::finish_initialization(GroupOperation const& operation, Error error)
{
    Entry* const entry = find(operation.group).first;
    if (operation.partitions.empty() || entry == nullptr ||
        shard_of(*entry).find(operation.group) == nullptr)
        return;
    ShareGroup group = shard_of(*entry).copy_or_new(operation.group);
    for (ShareStatePartition const& data : operation.partitions) {
        group.partitions.initializing.erase(data.partition);
        if (error == Error::none) {
            group.partitions.initialized.insert(data.partition);
            group.partitions.names.try_emplace(data.partition.topic, "<UNKNOWN>");
        }
    }
    if (error != Error::none) {
        at_.out.note(words::ShareGroupRequestFails{operation.group,
                                                   "the initialization of share state", error});
        return write(*entry, std::move(group));
    }
    report(Event::initialized, operation);
    write(*entry, std::move(group), deferred(InitializedWrite{operation}));
}

void ShareGroups::finish_offset_deletion(GroupOperation const& operation)
{
    auto const [entry, error] = find(operation.group);
    if (entry == nullptr)
        return fail(operation, error);
    ShareGroup group = shard_of(*entry).copy_or_new(operation.group);
    for (std::size_t i = 0; i < operation.rows.size(); ++i)
        if (operation.admin.offsets[operation.rows[i]].error == Error::none)
            group.partitions.deleting.erase(operation.partitions[i].partition.topic);
    auto const refused = [](Message const&, Error failed) -> Message {
        return ShareGroupAdminResponse{failed};
    };
    write(*entry, std::move(group),
          deferred(DeferredAnswer{operation.group, operation.request, operation.admin, refused}));
}

// As in Kafka, a partition whose state could not be read has the start offset -1 and no error.
void ShareGroups::query_lag(GroupOperation operation)
{
    std::uint64_t const number = ++operations().last_number;
    for (std::size_t i = 0; i < operation.partitions.size(); ++i) {
        auto const& [partition, state, error] = operation.partitions[i];
        if (error != Error::none)
            continue;
        ShareGroupOffset& row = operation.admin.offsets[operation.rows[i]];
        row.start = state.start;
        row.leader_epoch = state.leader_epoch;
        if (state.start == no_offset || state.delivery_complete_count < 0)
            continue;
        if (BrokerRegistration const* const leader = live_leader(at_.image, partition)) {
            operations().leaders.queue(leader->node).push_back({number, i, partition});
            ++operation.remaining;
        } else {
            row.error = Error::leader_not_available;
        }
    }
    if (operation.remaining == 0) {
        at_.out.reply(operation.request, std::move(operation.admin));
        return;
    }
    operations().running.emplace(number, std::move(operation));
    send_lag_queries();
}

void ShareGroups::send_lag_queries()
{
    operations().leaders.send(at_.env, at_.out, [](auto const& queries) {
        ListOffsetsRequest request;
        for (GroupOperations::LagQuery const& query : queries)
            request.partitions.push_back({query.partition});
        return request;
    });
}

void ShareGroups::on_channel(ChannelEvent const& event)
{
    auto& leaders = operations().leaders;
    std::vector<GroupOperations::LagQuery> ended;
    if (event.kind == ChannelEvent::Kind::connected)
        leaders.on_connected(at_.env, event.peer, at_.out);
    else if (event.kind == ChannelEvent::Kind::disconnected)
        ended = leaders.on_disconnected(at_.env, event.peer, at_.out);
    else if (event.kind == ChannelEvent::Kind::timer)
        ended = leaders.on_timer(at_.env, at_.out);
    else
        ended = leaders.on_response(at_.env, event.peer, event.correlation);
    for (std::size_t i = 0; i < ended.size(); ++i) {
        GroupOperation& operation = operations().running.at(ended[i].operation);
        ShareGroupOffset& row = operation.admin.offsets[operation.rows[ended[i].index]];
        ListOffsetsPartitionResponse const end =
            event.message == nullptr ? ListOffsetsPartitionResponse{{}, Error::network_exception}
                                     : get<ListOffsetsResponse>(*event.message).partitions.at(i);
        row.error = end.error;
        if (end.error == Error::none)
            row.lag = end.offset - row.start -
                      operation.partitions[ended[i].index].state.delivery_complete_count;
        if (--operation.remaining == 0) {
            at_.out.reply(operation.request, std::move(operation.admin));
            operations().running.erase(ended[i].operation);
        }
    }
    send_lag_queries();
}

}  // namespace odradek::kafka::share
