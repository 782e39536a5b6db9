#include "model/base/words/consumer.h"

#include <algorithm>
#include <string>

#include <fmt/format.h>

#include "model/base/words/coordinator.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

using Kind = Matter::Kind;

// -- Reasons ------------------------------------------------------------------------------------
static char const* text_of(MembershipReason reason)
{
    using Reason = MembershipReason;
    switch (reason) {
    case Reason::is_new:
        return "it is a new member";
    case Reason::subscribes:
        return "its application called subscribe()";
    case Reason::other_topics_match:
        return "the topics that match its subscription have changed";
    case Reason::metadata_changed:
        return "the metadata has changed";
    case Reason::group_rebalances:
        return "the group is rebalancing";
    case Reason::commit_in_rebalance:
        return "it committed offsets during a rebalance";
    case Reason::commit_refused:
        return "an offset commit was rejected";
    case Reason::gave_back:
        return "it has revoked partitions for other members";
    case Reason::fenced:
        return "the coordinator has fenced it";
    case Reason::unknown:
        return "the coordinator does not know its member id";
    case Reason::generation_over:
        return "its generation is stale";
    case Reason::not_polled:
        return "its application has not polled for max.poll.interval.ms";
    case Reason::polls_again:
        return "its application polls again";
    case Reason::unsubscribes:
        return "its application called unsubscribe()";
    case Reason::closed:
        return "it is closing";
    }
    return "";
}

char const* to_string(ResetReason reason)
{
    switch (reason) {
    case ResetReason::no_position:
        return "no position yet";
    case ResetReason::begins_there:
        return "its application begins there";
    case ResetReason::seeks_there:
        return "its application seeks there";
    case ResetReason::out_of_range:
        return "position out of range";
    case ResetReason::nothing_committed:
        return "nothing is committed";
    case ResetReason::log_truncated:
        return "the log was truncated";
    }
    return "";
}

static char const* text_of(StopReason reason)
{
    switch (reason) {
    case StopReason::time_over:
        return "its workload has ended";
    case StopReason::asked:
        return "it was asked to close";
    case StopReason::no_member:
        return "it is no longer a member of its group";
    case StopReason::throws:
        return "poll() threw an exception";
    case StopReason::begins_anew:
        return "the application is restarting";
    }
    return "";
}

static std::string text_of(Generation const& generation)
{
    return fmt::format("{} {}", generation.is_epoch ? "epoch" : "generation", generation.number);
}

// A note about a group. `plain` is an alternative wording for non-experts.
static sim::Note consumer_group_note(std::string_view group, std::string line,
                                     std::string plain = {})
{
    sim::Note note{std::move(line)};
    if (!plain.empty())
        note.plain = std::move(plain);
    note.about.push_back(subject(Kind::group, std::string(group)));
    return note;
}

static sim::Note consumer_partition_note(Partition const& partition, std::string_view text)
{
    return note_on(Kind::partition, name(partition), text);
}
static sim::Note consumer_partition_note(Partition const& partition, std::string_view text,
                                         std::string_view plain)
{
    return note_on(Kind::partition, name(partition), text, plain);
}

// -- Group membership ---------------------------------------------------------------------------
static sim::Note note_of(ConsumerRemark remark)
{
    switch (remark) {
    case ConsumerRemark::requests_group_metadata:
        return {"requests metadata for the topics that other members subscribe to"};
    case ConsumerRemark::unexpected_sync_error:
        return {"poll() throws a KafkaException: unexpected error from SyncGroup"};
    case ConsumerRemark::commit_timed_out:
        return {"an offset commit was not acknowledged within default.api.timeout.ms"};
    case ConsumerRemark::uncommitted_is_skipped:
        return {"skips the records whose offsets could not be committed"};
    case ConsumerRemark::goes_back_to_committed:
        return {"a send failed: rewinds to the committed offsets"};
    case ConsumerRemark::begins_anew:
        return {"the application closes its clients and restarts"};
    }
    return {};
}
sim::Note words_of(ConsumerRemark remark, sim::Who const& /*node_names*/)
{
    return with_variant(remark, note_of(remark));
}

static sim::Note note_of(CoordinatorNews const& event, sim::Who const& node_names)
{
    auto const rediscovery_note = [&](char const* reason_text) {
        return consumer_group_note(event.group, fmt::format("rediscovers the coordinator of {}: {}",
                                                            event.group, reason_text));
    };
    switch (event.kind) {
    case CoordinatorNews::Kind::found:
        return consumer_group_note(event.group,
                                   fmt::format("{} is the coordinator of {}",
                                               name(event.broker, node_names), event.group));
    case CoordinatorNews::Kind::not_found:
        return consumer_group_note(event.group,
                                   fmt::format("has not found the coordinator of {} yet: {}",
                                               event.group, to_string(event.error)));
    case CoordinatorNews::Kind::disconnected:
        return consumer_group_note(
            event.group,
            fmt::format("the connection to the coordinator of {} is lost", event.group));
    case CoordinatorNews::Kind::silent:
        return rediscovery_note("no response within the session timeout");
    case CoordinatorNews::Kind::refuses_heartbeat:
        return rediscovery_note("it rejected a heartbeat");
    case CoordinatorNews::Kind::refuses_join:
        return rediscovery_note("it rejected a JoinGroup request");
    case CoordinatorNews::Kind::refuses_sync:
        return rediscovery_note("it rejected a SyncGroup request");
    case CoordinatorNews::Kind::refuses_commit:
        return rediscovery_note("it rejected an offset commit");
    case CoordinatorNews::Kind::refuses_fetch:
        return rediscovery_note("it rejected an OffsetFetch request");
    }
    return {};
}
sim::Note words_of(CoordinatorNews const& event, sim::Who const& node_names)
{
    return with_variant(event.kind, note_of(event, node_names));
}

// The step changes the member's assignment at the application's next poll.
static sim::Note note_of(MembershipStep const& event)
{
    char const* const reason_text = text_of(event.reason);
    switch (event.kind) {
    case MembershipStep::Kind::joins:
        return consumer_group_note(
            event.group, fmt::format("{} joins {}: {}", event.client, event.group, reason_text));
    case MembershipStep::Kind::leaves: {
        sim::Note note = consumer_group_note(
            event.group, fmt::format("{} leaves {}: {}", event.client, event.group, reason_text));
        note.decides = decided(Kind::member, std::string(event.client));
        return note;
    }
    case MembershipStep::Kind::must_join_again:
        break;
    }
    sim::Note note = consumer_group_note(
        event.group, fmt::format("{} must rejoin {}: {}", event.client, event.group, reason_text));
    note.decides = decided(Kind::member, std::string(event.client));
    return note;
}
sim::Note words_of(MembershipStep const& event, sim::Who const& /*node_names*/)
{
    return with_variant(event.kind, note_of(event));
}

static sim::Note note_of(MembershipError const& event)
{
    std::string const error = to_string(event.error);
    std::string const reason = error_explanation(event.error);
    switch (event.kind) {
    case MembershipError::Kind::refused:
        return consumer_group_note(
            event.group, fmt::format("{} cannot join {}: {}", event.client, event.group, error),
            fmt::format("{} cannot join {}: {}", event.client, event.group, reason));
    case MembershipError::Kind::over: {
        sim::Note note = consumer_group_note(
            event.group,
            fmt::format("{} is no longer a member of {}: {}", event.client, event.group, error),
            fmt::format("{} is fenced by the coordinator of {} ({}): it drops all its partitions "
                        "and rejoins",
                        event.client, event.group, reason));
        note.decides = decided(Kind::member, std::string(event.client));
        return note;
    }
    case MembershipError::Kind::unassigned:
        return consumer_group_note(
            event.group,
            fmt::format("{} has no assignment in generation {}: {}", event.client, event.generation,
                        error),
            fmt::format("{} receives no assignment in generation {} ({}) and rejoins", event.client,
                        event.generation, reason));
    case MembershipError::Kind::stale_generation_response:
        return consumer_group_note(event.group,
                                   fmt::format("receives a stale response for generation {}: {}",
                                               event.generation, error));
    case MembershipError::Kind::instance_taken:
        return consumer_group_note(
            event.group,
            fmt::format("another process now uses group.instance.id {}", event.instance),
            fmt::format("another process now uses group.instance.id {}: {} is fenced and stops",
                        event.instance, event.client));
    }
    return {};
}
sim::Note words_of(MembershipError const& event, sim::Who const& /*node_names*/)
{
    return with_variant(event.kind, note_of(event));
}

sim::Note words_of(InGeneration const& event, sim::Who const& /*node_names*/)
{
    return consumer_group_note(event.group, fmt::format("{} is in {} of {}{}", event.client,
                                                        text_of(event.generation), event.group,
                                                        event.leads ? " as the group leader" : ""));
}

// -- Assignments --------------------------------------------------------------------------------
sim::Note words_of(LeaderAssigns const& event, sim::Who const& /*node_names*/)
{
    return {fmt::format("{} is assigned {}", client_of(event.member), names(event.partitions))};
}

sim::Note words_of(TargetGiven const& event, sim::Who const& /*node_names*/)
{
    return {fmt::format("{} has a target assignment of {} partitions and currently owns {}",
                        event.client, event.partitions, event.owned)};
}

sim::Note words_of(AssignmentTaken const& event, sim::Who const& /*node_names*/)
{
    std::string const generation = text_of(event.generation);
    sim::Note note =
        consumer_group_note(event.group, fmt::format("assignment of {} in {}: {}", event.client,
                                                     generation, names(event.owned)));
    std::vector<TopicPartition> kept;
    for (TopicPartition const id : event.owned.ids)
        if (std::find(event.added.begin(), event.added.end(), id) == event.added.end())
            kept.push_back(id);
    std::string const kept_list = listed(Partitions{kept, event.owned.topics});
    std::string const when = fmt::format("in {} of {}", generation, event.group);
    if (event.owned.ids.empty())
        note.plain = fmt::format("{} is assigned no partitions {}", event.client, when);
    else if (event.added.empty())
        note.plain = fmt::format("{} keeps {} {}", event.client, kept_list, when);
    else
        note.plain = fmt::format("{} is assigned {} {}{}{}", event.client,
                                 listed(Partitions{event.added, event.owned.topics}), when,
                                 kept.empty() ? "" : ", and keeps ", kept_list);
    return note;
}

sim::Note words_of(PartitionsGivenUp const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = consumer_group_note(
        event.group, fmt::format("{} {}: {}", event.client, event.revoked ? "revokes" : "has lost",
                                 names(event.partitions)));
    std::string const partition_list = listed(event.partitions, SIZE_MAX);
    note.plain = event.revoked ? fmt::format("{} revokes {}", event.client, partition_list)
                               : fmt::format("{} loses {}, which other members may already own",
                                             event.client, partition_list);
    return note;
}

// -- Commits ------------------------------------------------------------------------------------
sim::Note words_of(CommitFailed const& event, sim::Who const& /*node_names*/)
{
    return consumer_group_note(event.group,
                               fmt::format("the offset commit for {} partitions failed: {}",
                                           event.partitions, to_string(event.error)),
                               fmt::format("{} fails to commit offsets for {} partitions: {}",
                                           event.client, event.partitions,
                                           error_explanation(event.error)));
}

sim::Note words_of(NoCommittedOffsets const& event, sim::Who const& /*node_names*/)
{
    if (event.error == Error::none)
        return consumer_group_note(
            event.group,
            fmt::format("waits for a pending transactional offset commit of {}", event.group));
    return consumer_group_note(event.group,
                               fmt::format("cannot fetch the committed offsets of {}: {}",
                                           event.group, to_string(event.error)),
                               fmt::format("cannot fetch the committed offsets of {}: {}",
                                           event.group, error_explanation(event.error)));
}

// -- Positions ----------------------------------------------------------------------------------
static std::string position_reset_explanation(PositionReset const& event)
{
    char const* reason_text = "";
    switch (event.reason) {
    case ResetReason::begins_there:
    case ResetReason::seeks_there:
        return fmt::format("the application starts reading at offset {}", event.offset.value);
    case ResetReason::no_position:
        reason_text = "the consumer has no position yet";
        break;
    case ResetReason::out_of_range:
        reason_text = "the consumer's position is out of range";
        break;
    case ResetReason::nothing_committed:
        reason_text = "the group has no committed offset";
        break;
    case ResetReason::log_truncated:
        reason_text = "the last records consumed have been truncated";
        break;
    }
    return fmt::format("{}, so auto.offset.reset applies: reading starts at offset {}", reason_text,
                       event.offset.value);
}

sim::Note words_of(PositionReset const& event, sim::Who const& /*node_names*/)
{
    return consumer_partition_note(event.partition,
                                   fmt::format("resets its position to offset {}: {}",
                                               event.offset.value, to_string(event.reason)),
                                   position_reset_explanation(event));
}

sim::Note words_of(PositionCommitted const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = consumer_partition_note(
        event.partition, fmt::format("resumes at committed offset {}", event.offset.value),
        fmt::format("resumes at the offset that {} has committed, {}", event.group,
                    event.offset.value));
    note.about.push_back(subject(Kind::group, std::string(event.group)));
    return note;
}

sim::Note words_of(ResetForbidden const& event, sim::Who const& /*node_names*/)
{
    std::string const text =
        fmt::format("{}, and auto.offset.reset is none", to_string(event.reason));
    return consumer_partition_note(event.partition, text,
                                   text + ": the application receives an exception and stops");
}

sim::Note words_of(ResetFindsNothing const& event, sim::Who const& /*node_names*/)
{
    return consumer_partition_note(
        event.partition,
        fmt::format("no record within the auto.offset.reset duration of {}; retrying in {}",
                    brief(event.look_back), brief(event.backoff)));
}

static sim::Note note_of(PartitionError const& event)
{
    std::string const error = to_string(event.error);
    switch (event.kind) {
    case PartitionError::Kind::fetch:
        return consumer_partition_note(
            event.partition,
            fmt::format("fetch at offset {} failed: {}", event.offset.value, error),
            fmt::format("cannot fetch at offset {}: {}", event.offset.value, error));
    case PartitionError::Kind::list_offsets:
        return consumer_partition_note(event.partition,
                                       "cannot look up the starting offset yet: " + error);
    case PartitionError::Kind::validation:
        return consumer_partition_note(event.partition,
                                       "cannot validate its position yet: " + error);
    }
    return {};
}
sim::Note words_of(PartitionError const& event, sim::Who const& /*node_names*/)
{
    return with_variant(event.kind, note_of(event));
}

sim::Note words_of(LogParts const& event, sim::Who const& node_names)
{
    std::string const leader = name(event.leader, node_names);
    if (event.leader_epoch == no_epoch)
        return consumer_partition_note(
            event.partition,
            fmt::format("has read up to offset {} in epoch {}, which is not in the log of {}",
                        event.position.value, event.epoch.value, leader),
            fmt::format("the last records consumed are not in the log of the new leader, {}",
                        leader));
    return consumer_partition_note(
        event.partition,
        fmt::format("has read up to offset {} in epoch {}, but on {} epoch {} ends at offset {}",
                    event.position.value, event.epoch.value, leader, event.leader_epoch.value,
                    event.end_offset.value),
        fmt::format("has read up to offset {}, but the records from offset {} are not in the log "
                    "of the new leader, {}",
                    event.position.value, event.end_offset.value, leader));
}

sim::Note words_of(TopicReplaced const& event, sim::Who const& /*node_names*/)
{
    return {fmt::format("{} was recreated: partition {} now belongs to the new topic",
                        event.partition.topic, event.partition.index)};
}

// -- Fetches ------------------------------------------------------------------------------------
sim::Note words_of(FetchSessionOver const& event, sim::Who const& /*node_names*/)
{
    return {
        fmt::format("fetch failed with {}; starts a new fetch session", to_string(event.error))};
}

sim::Note words_of(BatchCorrupt const& event, sim::Who const& node_names)
{
    return consumer_partition_note(
        event.partition, fmt::format("the batch at offset {} from {} is corrupt; this and every "
                                     "later poll() throws an exception",
                                     event.offset.value, name(event.broker, node_names)));
}

static sim::Note note_of(ReadReplica const& event, sim::Who const& node_names)
{
    std::string const replica = name(event.replica, node_names);
    switch (event.kind) {
    case ReadReplica::Kind::chosen:
        return consumer_partition_note(event.partition,
                                       fmt::format("fetches from {} in rack {} for the next {}",
                                                   replica, event.rack, brief(event.duration)));
    case ReadReplica::Kind::lags:
        return consumer_partition_note(
            event.partition, replica + " may be lagging; fetches from the leader instead");
    case ReadReplica::Kind::old:
        return consumer_partition_note(
            event.partition,
            "asks the leader for the preferred read replica again; it was " + replica);
    case ReadReplica::Kind::gone:
        return consumer_partition_note(
            event.partition, replica + " is unavailable; fetches from the leader instead");
    }
    return {};
}
sim::Note words_of(ReadReplica const& event, sim::Who const& node_names)
{
    return with_variant(event.kind, note_of(event, node_names));
}

// -- Application calls --------------------------------------------------------------------------
sim::Note words_of(Pauses const& event, sim::Who const& /*node_names*/)
{
    return {fmt::format("{} {} partitions", event.paused ? "pauses" : "resumes", event.partitions)};
}

sim::Note words_of(Seeks const& event, sim::Who const& /*node_names*/)
{
    return consumer_partition_note(event.partition,
                                   "its application seeks to " +
                                       (event.offset == -2   ? "the beginning"
                                        : event.offset == -1 ? "the end"
                                                             : std::to_string(event.offset)));
}

sim::Note words_of(ConsumerStops const& event, sim::Who const& /*node_names*/)
{
    return {fmt::format("the consumer stops: {}; it has read {} records", text_of(event.reason),
                        event.records)};
}

}  // namespace odradek::kafka::words
