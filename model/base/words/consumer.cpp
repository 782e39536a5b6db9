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
    using R = MembershipReason;
    switch (reason) {
    case R::is_new:
        return "it is a new member";
    case R::subscribes:
        return "its application called subscribe()";
    case R::other_topics_match:
        return "the topics that match its subscription have changed";
    case R::metadata_changed:
        return "the metadata has changed";
    case R::group_rebalances:
        return "the group is rebalancing";
    case R::commit_in_rebalance:
        return "it committed offsets during a rebalance";
    case R::commit_refused:
        return "an offset commit was rejected";
    case R::gave_back:
        return "it has revoked partitions for other members";
    case R::fenced:
        return "the coordinator has fenced it";
    case R::unknown:
        return "the coordinator does not know its member id";
    case R::generation_over:
        return "its generation is stale";
    case R::not_polled:
        return "its application has not polled for max.poll.interval.ms";
    case R::polls_again:
        return "its application polls again";
    case R::closed:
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

static std::string text_of(Generation const& is)
{
    return fmt::format("{} {}", is.is_epoch ? "epoch" : "generation", is.number);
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

static sim::Note on(Partition const& partition, std::string_view text)
{
    return note_on(Kind::partition, name(partition), text);
}
static sim::Note on(Partition const& partition, std::string_view text, std::string_view plain)
{
    return note_on(Kind::partition, name(partition), text, plain);
}

// -- Group membership ---------------------------------------------------------------------------
static sim::Note note_of(ConsumerRemark is)
{
    switch (is) {
    case ConsumerRemark::asks_for_topics_of_others:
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
sim::Note words_of(ConsumerRemark is, sim::Who const& /*who*/) { return in_sense(is, note_of(is)); }

static sim::Note note_of(CoordinatorNews const& is, sim::Who const& who)
{
    auto const again = [&](char const* why) {
        return consumer_group_note(
            is.group, fmt::format("rediscovers the coordinator of {}: {}", is.group, why));
    };
    switch (is.kind) {
    case CoordinatorNews::Kind::found:
        return consumer_group_note(
            is.group, fmt::format("{} is the coordinator of {}", name(is.broker, who), is.group));
    case CoordinatorNews::Kind::not_found:
        return consumer_group_note(is.group,
                                   fmt::format("has not found the coordinator of {} yet: {}",
                                               is.group, to_string(is.error)));
    case CoordinatorNews::Kind::disconnected:
        return consumer_group_note(
            is.group, fmt::format("the connection to the coordinator of {} is lost", is.group));
    case CoordinatorNews::Kind::silent:
        return again("no response within the session timeout");
    case CoordinatorNews::Kind::refuses_heartbeat:
        return again("it rejected a heartbeat");
    case CoordinatorNews::Kind::refuses_join:
        return again("it rejected a JoinGroup request");
    case CoordinatorNews::Kind::refuses_sync:
        return again("it rejected a SyncGroup request");
    case CoordinatorNews::Kind::refuses_commit:
        return again("it rejected an offset commit");
    case CoordinatorNews::Kind::refuses_fetch:
        return again("it rejected an OffsetFetch request");
    }
    return {};
}
sim::Note words_of(CoordinatorNews const& is, sim::Who const& who)
{
    return in_sense(is.kind, note_of(is, who));
}

// The step changes the member's assignment at the application's next poll.
static sim::Note note_of(MembershipStep const& is)
{
    char const* const why = text_of(is.reason);
    switch (is.kind) {
    case MembershipStep::Kind::joins:
        return consumer_group_note(is.group,
                                   fmt::format("{} joins {}: {}", is.client, is.group, why));
    case MembershipStep::Kind::leaves: {
        sim::Note note = consumer_group_note(
            is.group, fmt::format("{} leaves {}: {}", is.client, is.group, why));
        note.decides = decided(Kind::member, std::string(is.client));
        return note;
    }
    case MembershipStep::Kind::must_join_again:
        break;
    }
    sim::Note note = consumer_group_note(
        is.group, fmt::format("{} must rejoin {}: {}", is.client, is.group, why));
    note.decides = decided(Kind::member, std::string(is.client));
    return note;
}
sim::Note words_of(MembershipStep const& is, sim::Who const& /*who*/)
{
    return in_sense(is.kind, note_of(is));
}

static sim::Note note_of(MembershipError const& is)
{
    std::string const error = to_string(is.error);
    std::string const reason = reason_of(is.error);
    switch (is.kind) {
    case MembershipError::Kind::refused:
        return consumer_group_note(
            is.group, fmt::format("{} cannot join {}: {}", is.client, is.group, error),
            fmt::format("{} cannot join {}: {}", is.client, is.group, reason));
    case MembershipError::Kind::over: {
        sim::Note note = consumer_group_note(
            is.group, fmt::format("{} is no longer a member of {}: {}", is.client, is.group, error),
            fmt::format("{} is fenced by the coordinator of {} ({}): it drops all its partitions "
                        "and rejoins",
                        is.client, is.group, reason));
        note.decides = decided(Kind::member, std::string(is.client));
        return note;
    }
    case MembershipError::Kind::unassigned:
        return consumer_group_note(
            is.group,
            fmt::format("{} has no assignment in generation {}: {}", is.client, is.generation,
                        error),
            fmt::format("{} receives no assignment in generation {} ({}) and rejoins", is.client,
                        is.generation, reason));
    case MembershipError::Kind::of_the_past:
        return consumer_group_note(
            is.group,
            fmt::format("receives a stale response for generation {}: {}", is.generation, error));
    case MembershipError::Kind::instance_taken:
        return consumer_group_note(
            is.group, fmt::format("another process now uses group.instance.id {}", is.instance),
            fmt::format("another process now uses group.instance.id {}: {} is fenced and stops",
                        is.instance, is.client));
    }
    return {};
}
sim::Note words_of(MembershipError const& is, sim::Who const& /*who*/)
{
    return in_sense(is.kind, note_of(is));
}

sim::Note words_of(InGeneration const& is, sim::Who const& /*who*/)
{
    return consumer_group_note(is.group,
                               fmt::format("{} is in {} of {}{}", is.client, text_of(is.generation),
                                           is.group, is.leads ? " as the group leader" : ""));
}

// -- Assignments --------------------------------------------------------------------------------
sim::Note words_of(LeaderAssigns const& is, sim::Who const& /*who*/)
{
    return {fmt::format("{} is assigned {}", client_of(is.member), names(is.partitions))};
}

sim::Note words_of(TargetGiven const& is, sim::Who const& /*who*/)
{
    return {fmt::format("{} has a target assignment of {} partitions and currently owns {}",
                        is.client, is.partitions, is.has)};
}

sim::Note words_of(AssignmentTaken const& is, sim::Who const& /*who*/)
{
    std::string const generation = text_of(is.generation);
    sim::Note note =
        consumer_group_note(is.group, fmt::format("assignment of {} in {}: {}", is.client,
                                                  generation, names(is.owned)));
    std::vector<TopicPartition> kept;
    for (TopicPartition const id : is.owned.ids)
        if (std::find(is.added.begin(), is.added.end(), id) == is.added.end())
            kept.push_back(id);
    std::string const keeps = listed(Partitions{kept, is.owned.topics});
    std::string const when = fmt::format("in {} of {}", generation, is.group);
    if (is.owned.ids.empty())
        note.plain = fmt::format("{} is assigned no partitions {}", is.client, when);
    else if (is.added.empty())
        note.plain = fmt::format("{} keeps {} {}", is.client, keeps, when);
    else
        note.plain = fmt::format("{} is assigned {} {}{}{}", is.client,
                                 listed(Partitions{is.added, is.owned.topics}), when,
                                 kept.empty() ? "" : ", and keeps ", keeps);
    return note;
}

sim::Note words_of(PartitionsGivenUp const& is, sim::Who const& /*who*/)
{
    sim::Note note = consumer_group_note(is.group, fmt::format("{} {}: {}", is.client,
                                                               is.revoked ? "revokes" : "has lost",
                                                               names(is.partitions)));
    std::string const which = listed(is.partitions, SIZE_MAX);
    note.plain = is.revoked ? fmt::format("{} revokes {}", is.client, which)
                            : fmt::format("{} loses {}, which other members may already own",
                                          is.client, which);
    return note;
}

// -- Commits ------------------------------------------------------------------------------------
sim::Note words_of(CommitFailed const& is, sim::Who const& /*who*/)
{
    return consumer_group_note(is.group,
                               fmt::format("the offset commit for {} partitions failed: {}",
                                           is.partitions, to_string(is.error)),
                               fmt::format("{} fails to commit offsets for {} partitions: {}",
                                           is.client, is.partitions, reason_of(is.error)));
}

sim::Note words_of(NoCommittedOffsets const& is, sim::Who const& /*who*/)
{
    if (is.error == Error::none)
        return consumer_group_note(
            is.group,
            fmt::format("waits for a pending transactional offset commit of {}", is.group));
    return consumer_group_note(
        is.group,
        fmt::format("cannot fetch the committed offsets of {}: {}", is.group, to_string(is.error)),
        fmt::format("cannot fetch the committed offsets of {}: {}", is.group, reason_of(is.error)));
}

// -- Positions ----------------------------------------------------------------------------------
static std::string position_reset_explanation(PositionReset const& is)
{
    char const* why = "";
    switch (is.reason) {
    case ResetReason::begins_there:
    case ResetReason::seeks_there:
        return fmt::format("the application starts reading at offset {}", is.offset.value);
    case ResetReason::no_position:
        why = "the consumer has no position yet";
        break;
    case ResetReason::out_of_range:
        why = "the consumer's position is out of range";
        break;
    case ResetReason::nothing_committed:
        why = "the group has no committed offset";
        break;
    case ResetReason::log_truncated:
        why = "the last records consumed have been truncated";
        break;
    }
    return fmt::format("{}, so auto.offset.reset applies: reading starts at offset {}", why,
                       is.offset.value);
}

sim::Note words_of(PositionReset const& is, sim::Who const& /*who*/)
{
    return on(
        is.partition,
        fmt::format("resets its position to offset {}: {}", is.offset.value, to_string(is.reason)),
        position_reset_explanation(is));
}

sim::Note words_of(PositionCommitted const& is, sim::Who const& /*who*/)
{
    sim::Note note = on(
        is.partition, fmt::format("resumes at committed offset {}", is.offset.value),
        fmt::format("resumes at the offset that {} has committed, {}", is.group, is.offset.value));
    note.about.push_back(subject(Kind::group, std::string(is.group)));
    return note;
}

sim::Note words_of(ResetForbidden const& is, sim::Who const& /*who*/)
{
    std::string const text = fmt::format("{}, and auto.offset.reset is none", to_string(is.reason));
    return on(is.partition, text, text + ": the application receives an exception and stops");
}

sim::Note words_of(ResetFindsNothing const& is, sim::Who const& /*who*/)
{
    return on(is.partition,
              fmt::format("no record within the auto.offset.reset duration of {}; retrying in {}",
                          brief(is.within), brief(is.retry)));
}

static sim::Note note_of(PartitionError const& is)
{
    std::string const error = to_string(is.error);
    switch (is.kind) {
    case PartitionError::Kind::fetch:
        return on(is.partition,
                  fmt::format("fetch at offset {} failed: {}", is.offset.value, error),
                  fmt::format("cannot fetch at offset {}: {}", is.offset.value, error));
    case PartitionError::Kind::list_offsets:
        return on(is.partition, "cannot look up the starting offset yet: " + error);
    case PartitionError::Kind::validation:
        return on(is.partition, "cannot validate its position yet: " + error);
    }
    return {};
}
sim::Note words_of(PartitionError const& is, sim::Who const& /*who*/)
{
    return in_sense(is.kind, note_of(is));
}

sim::Note words_of(LogParts const& is, sim::Who const& who)
{
    std::string const leader = name(is.leader, who);
    if (is.leader_epoch == no_epoch)
        return on(is.partition,
                  fmt::format("has read up to offset {} in epoch {}, which is not in the log of {}",
                              is.read.value, is.epoch.value, leader),
                  fmt::format("the last records consumed are not in the log of the new leader, {}",
                              leader));
    return on(
        is.partition,
        fmt::format("has read up to offset {} in epoch {}, but on {} epoch {} ends at offset {}",
                    is.read.value, is.epoch.value, leader, is.leader_epoch.value, is.end.value),
        fmt::format("has read up to offset {}, but the records from offset {} are not in the log "
                    "of the new leader, {}",
                    is.read.value, is.end.value, leader));
}

sim::Note words_of(TopicReplaced const& is, sim::Who const& /*who*/)
{
    return {fmt::format("{} was recreated: partition {} now belongs to the new topic",
                        is.partition.topic, is.partition.index)};
}

// -- Fetches ------------------------------------------------------------------------------------
sim::Note words_of(FetchSessionOver const& is, sim::Who const& /*who*/)
{
    return {fmt::format("fetch failed with {}; starts a new fetch session", to_string(is.error))};
}

sim::Note words_of(BatchCorrupt const& is, sim::Who const& who)
{
    return on(is.partition, fmt::format("the batch at offset {} from {} is corrupt; this and every "
                                        "later poll() throws an exception",
                                        is.offset.value, name(is.from, who)));
}

static sim::Note note_of(ReadReplica const& is, sim::Who const& who)
{
    std::string const replica = name(is.replica, who);
    switch (is.kind) {
    case ReadReplica::Kind::chosen:
        return on(is.partition, fmt::format("fetches from {} in rack {} for the next {}", replica,
                                            is.rack, brief(is.lasts)));
    case ReadReplica::Kind::lags:
        return on(is.partition, replica + " may be lagging; fetches from the leader instead");
    case ReadReplica::Kind::old:
        return on(is.partition,
                  "asks the leader for the preferred read replica again; it was " + replica);
    case ReadReplica::Kind::gone:
        return on(is.partition, replica + " is unavailable; fetches from the leader instead");
    }
    return {};
}
sim::Note words_of(ReadReplica const& is, sim::Who const& who)
{
    return in_sense(is.kind, note_of(is, who));
}

// -- Application calls --------------------------------------------------------------------------
sim::Note words_of(Pauses const& is, sim::Who const& /*who*/)
{
    return {fmt::format("{} {} partitions", is.paused ? "pauses" : "resumes", is.partitions)};
}

sim::Note words_of(Seeks const& is, sim::Who const& /*who*/)
{
    return on(is.partition, "its application seeks to " + (is.to == -2   ? "the beginning"
                                                           : is.to == -1 ? "the end"
                                                                         : std::to_string(is.to)));
}

sim::Note words_of(ConsumerStops const& is, sim::Who const& /*who*/)
{
    return {fmt::format("the consumer stops: {}; it has read {} records", text_of(is.reason),
                        is.records)};
}

}  // namespace odradek::kafka::words
