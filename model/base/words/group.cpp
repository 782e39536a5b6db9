#include "model/base/words/group.h"

#include <array>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/coordinator.h"
#include "model/base/words/listed.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

sim::Note note_on_group(std::string_view group, std::string_view text)
{
    return note_on(Matter::Kind::group, std::string(group), text);
}

// `plain` is an alternative wording for non-experts.
sim::Note note_on_group(std::string_view group, std::string_view text, std::string_view plain)
{
    return note_on(Matter::Kind::group, std::string(group), text, plain);
}

std::string counted(std::size_t count, std::string_view noun)
{
    return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

std::string moved_partitions_text(GroupStateIs::Shared const& assignment)
{
    return assignment.moved == 0
               ? ""
               : fmt::format("; {} of {} partitions {}", assignment.moved, assignment.partitions,
                             assignment.moved == 1 ? "moves" : "move");
}

std::string epoch_start_text(GroupStateIs const& event)
{
    std::string text =
        fmt::format("epoch {} begins with {}", event.generation, counted(event.members, "member"));
    if (event.shared && event.shared->moved == 0)
        text += fmt::format(" and {} partitions", event.shared->partitions);
    else if (event.shared)
        text += moved_partitions_text(*event.shared);
    return text;
}

// Empty if the previous state's note already covers the change.
std::string group_state_explanation(GroupStateIs const& event)
{
    // "billing[0] joins, and "
    std::string const cause = event.reason.empty() || event.reason.starts_with("it ")
                                  ? std::string{}
                                  : group_reason_text(event.reason) + ", and ";
    switch (event.to) {
    case GroupState::preparing_rebalance:
        return cause + "a rebalance begins: " +
               (event.from == GroupState::empty ? "other members can still join"
                                                : "all members must rejoin");
    case GroupState::completing_rebalance:
        return fmt::format("generation {} begins with {}: {}", event.generation,
                           counted(event.members, "member"), group_reason_text(event.reason));
    case GroupState::assigning:
        return cause + epoch_start_text(event);
    case GroupState::reconciling:
        return event.from == GroupState::assigning
                   ? ""
                   : fmt::format(
                         "{}some members have not yet reached their assignment for epoch {}", cause,
                         event.generation);
    case GroupState::stable:
        if (event.from == GroupState::completing_rebalance)
            return fmt::format("every member receives its assignment for generation {}",
                               event.generation);
        // A downgrade to the classic protocol has its own note.
        return event.from == GroupState::reconciling && event.counts_epochs
                   ? "every member now owns its assigned partitions"
                   : "";
    case GroupState::empty:
        return "the group is now empty";
    case GroupState::dead:
        return "the group is deleted";
    }
    return {};
}

std::string group_state_explanation(MemberReconciled const& event)
{
    if (event.revoking != 0)
        return fmt::format("{} must revoke {} before the handover to other members", event.member,
                           counted(event.revoking, "partition"));
    if (event.waits)
        return fmt::format("{} waits for other members to revoke partitions", event.member);
    return fmt::format("{} has reached its assignment for epoch {}: {}", event.member, event.epoch,
                       counted(event.partitions, "partition"));
}

sim::Note member_step_note(MemberSteps const& event)
{
    switch (event.step) {
    case MemberStep::named:
        return note_on_group(event.group,
                             fmt::format("{} receives a member id to join with", event.member));
    case MemberStep::never_came:
        return note_on_group(event.group,
                             fmt::format("{} received a member id but never joined", event.member));
    case MemberStep::away:
        return note_on_group(
            event.group, fmt::format("{} leaves temporarily; static member {} keeps its assignment",
                                     event.member, event.instance));
    case MemberStep::back:
        return note_on_group(
            event.group,
            fmt::format("static member {} rejoins as {}: the previous instance is fenced",
                        event.instance, event.member),
            fmt::format("{} takes over as static member {}, and the previous instance is fenced",
                        event.member, event.instance));
    case MemberStep::not_back:
        return note_on_group(
            event.group,
            fmt::format(
                "could not write the rejoin of static member {}: the previous instance is restored",
                event.instance));
    }
    return {};
}

}  // namespace

// -- Groups -------------------------------------------------------------------------------------
std::string group_reason_text(std::string_view reason)
{
    // Applied in order, so a phrase comes before any shorter phrase that it contains.
    static constexpr auto phrases = std::to_array<std::pair<std::string_view, std::string_view>>({
        {"wants something else", "rejoins with changed metadata"},
        {"leads and joins", "rejoins as the group leader"},
        {"is back and wants another assignor", "rejoins with a different assignor"},
        {"is back and reads other topics", "rejoins with a different subscription"},
        {"is back", "rejoins"},
        {"somebody leaves", "a pending member leaves"},
        {"not back in time for the rebalance", "did not rejoin within the rebalance timeout"},
        {"nobody is left", "no members remain"},
        {",  leads", ", a member without a client ID leads"},
        {"everybody has come", "all members have joined"},
        {" leads, assignor", " is the leader, assignor"},
        {"it is read in the log", "it was loaded from the log"},
        {"it was not heard of for its session", "its session expired"},
        {"was not heard of for", "sent no heartbeat for"},
        {"it was the last of KIP-848", "it was the last KIP-848 member"},
        {"the last member of KIP-848 has gone", "the last KIP-848 member has left"},
        {"it has not given back in time what others are to have",
         "it did not revoke its partitions within the rebalance timeout"},
        {"it has not joined again in time", "it did not rejoin in time"},
        {"its expressions stand for other topics",
         "its subscription patterns match different topics"},
        {"it is to be assigned anew", "it needs a new assignment"},
        {"a static member is away", "a static member has left temporarily"},
    });
    std::string text = reason.starts_with(' ') ? "a member without a client ID" : "";
    text += reason;
    for (auto const& [raw, shown] : phrases)
        if (std::size_t const at = text.find(raw); at != std::string::npos)
            text.replace(at, raw.size(), shown);
    return text;
}

sim::Note words_of(GroupStateIs const& event, sim::Who const& /*node_names*/)
{
    return with_variant(
        event.to,
        note_on_group(event.group,
                      fmt::format("{} -> {}, {} {}, {}: {}{}", name_of(event.from),
                                  name_of(event.to), event.counts_epochs ? "epoch" : "generation",
                                  event.generation, counted(event.members, "member"),
                                  group_reason_text(event.reason),
                                  event.from == GroupState::empty &&
                                          event.to == GroupState::preparing_rebalance
                                      ? "; waits group.initial.rebalance.delay.ms for more members"
                                      : ""),
                      group_state_explanation(event)));
}

sim::Note words_of(PartitionsShared const& event, sim::Who const& /*node_names*/)
{
    return note_on_group(
        event.group,
        fmt::format("epoch {}: the {} assignor assigns {} partitions to {} and moves {} of them",
                    event.epoch, event.assignor, event.shared.partitions,
                    counted(event.members, "member"), event.shared.moved),
        event.begins_epoch ? ""
                           : fmt::format("{} partitions are assigned to {} in epoch {}{}",
                                         event.shared.partitions, counted(event.members, "member"),
                                         event.epoch, moved_partitions_text(event.shared)));
}

sim::Note words_of(PartitionsSharedByLeader const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = note_on_group(
        event.group,
        fmt::format("{} has assigned {} partitions to {} in generation {}", event.member,
                    event.partitions, counted(event.members, "member"), event.generation));
    note.decides = decided(Matter::Kind::group, std::string(event.group));
    return note;
}

sim::Note words_of(AssignmentWaits const& event, sim::Who const& /*node_names*/)
{
    std::string const ago = brief(event.since_last);
    return note_on_group(
        event.group,
        fmt::format("the assignment for epoch {} is deferred: the last one was computed {} ago",
                    event.epoch, ago),
        fmt::format("the next assignment is deferred: the last one was computed only {} ago", ago));
}

sim::Note words_of(ProtocolChanges const& event, sim::Who const& /*node_names*/)
{
    return with_variant(
        event.to_consumer,
        note_on_group(
            event.group,
            fmt::format("converts from {}, with {}",
                        event.to_consumer ? "the classic protocol to KIP-848"
                                          : "KIP-848 back to the classic protocol",
                        counted(event.members, "member")),
            event.to_consumer
                ? "the coordinator now assigns the partitions, instead of the group leader"
                : "the group leader assigns the partitions again, instead of the coordinator"));
}

sim::Note words_of(ExpressionMeans const& event, sim::Who const& /*node_names*/)
{
    return note_on_group(event.group, event.problem.empty()
                                          ? fmt::format("{} matches {}", event.expression,
                                                        counted(event.topics, "topic"))
                                          : fmt::format("{} is not a valid regular expression: {}",
                                                        event.expression, event.problem));
}

// -- Members ------------------------------------------------------------------------------------
sim::Note words_of(JoinRefused const& event, sim::Who const& /*node_names*/)
{
    std::string reason;
    if (!event.reason.empty())
        reason = event.reason;
    else if (event.error == Error::group_max_size_reached)
        reason = fmt::format("the group has reached its maximum size of {}",
                             counted(event.members, "member"));
    else if (event.error == Error::inconsistent_group_protocol)
        reason = "the members have no assignor in common";
    else if (event.error == Error::unreleased_instance_id)
        reason = fmt::format("group.instance.id {} is already in use", event.instance);
    if (!reason.empty())
        return note_on_group(event.group, fmt::format("{} cannot join: {}", event.member, reason));
    return note_on_group(
        event.group, fmt::format("{} cannot join: {}", event.member, to_string(event.error)),
        fmt::format("{} cannot join: {}", event.member, error_explanation(event.error)));
}

sim::Note words_of(SessionTimeoutRefused const& event, sim::Who const& /*node_names*/)
{
    return note_on_group(
        event.group,
        fmt::format("{} cannot join: its session timeout of {} is not between {} and {}",
                    event.member, brief(event.asked), brief(event.least), brief(event.most)));
}

sim::Note words_of(MemberSteps const& event, sim::Who const& /*node_names*/)
{
    return with_variant(event.step, member_step_note(event));
}

sim::Note words_of(MembersGone const& event, sim::Who const& /*node_names*/)
{
    return note_on_group(event.group,
                         fmt::format("{} {} from the group: {}", listed(event.members),
                                     event.members.size() == 1 ? "is removed" : "are removed",
                                     group_reason_text(event.reason)));
}

sim::Note words_of(MemberFenced const& event, sim::Who const& /*node_names*/)
{
    return note_on_group(
        event.group,
        fmt::format(
            "{} sent member epoch {} instead of {}: it must drop all its partitions and rejoin",
            event.member, event.comes_with, event.epoch),
        fmt::format("{} is fenced because {}: it must drop all its partitions and rejoin",
                    event.member, error_explanation(Error::fenced_member_epoch)));
}

sim::Note words_of(MemberReconciled const& event, sim::Who const& /*node_names*/)
{
    std::string text = fmt::format("{} in epoch {} owns {}", event.member, event.epoch,
                                   counted(event.partitions, "partition"));
    if (event.revoking != 0)
        text += fmt::format(", must revoke {}", event.revoking);
    if (event.waits)
        text += ", waits for other members to revoke partitions";
    return with_variant(event.revoking != 0 ? 2 : event.waits,
                        note_on_group(event.group, text, group_state_explanation(event)));
}

// -- Offsets ------------------------------------------------------------------------------------
sim::Note words_of(CommitRefused const& event, sim::Who const& node_names)
{
    std::string text = name(event.who, node_names);
    if (event.generation >= 0)
        text += fmt::format(" in {} {}", event.counts_epochs ? "epoch" : "generation",
                            event.generation);
    text += " cannot commit offsets";
    if (!event.transactional_id.empty())
        text += fmt::format(" in transaction {}", event.transactional_id);
    return note_on_group(event.group, fmt::format("{}: {}", text, to_string(event.error)),
                         fmt::format("{}: {}", text, error_explanation(event.error)));
}

sim::Note words_of(OffsetCounts const& event, sim::Who const& /*node_names*/)
{
    using How = OffsetCounts::How;
    std::string text = fmt::format("{}-{} is committed up to offset {}", event.topic,
                                   event.partition, event.offset.value);
    if (event.producer != no_producer)
        text += fmt::format(" by the transaction of producer {}", event.producer.value);
    std::string plain = text;
    if (event.how != How::at_once) {
        text += event.how == How::overtaken ? ", superseded by a later commit"
                                            : ", pending until the transaction commits";
        plain += event.how == How::overtaken
                     ? ", but a later commit supersedes this one"
                     : "; the offset takes effect when that transaction commits";
    }
    return with_variant(event.how, note_on_group(event.group, text, plain));
}

sim::Note words_of(OffsetsForgotten const& event, sim::Who const& /*node_names*/)
{
    std::string const deleted = event.topic.empty() ? "the group and its committed offsets"
                                                    : fmt::format("the committed offset of {}-{}",
                                                                  event.topic, event.partition);
    return note_on_group(event.group, "deletes " + deleted, "an operator deletes " + deleted);
}

sim::Note words_of(OffsetsExpired const& event, sim::Who const& /*node_names*/)
{
    return note_on_group(event.group, fmt::format("{} expired, {} retained",
                                                  counted(event.expired, "offset"), event.kept));
}

// -- Notes that need a global view of the run ---------------------------------------------------
sim::Note words_of(StillOwned const& event, sim::Who const& /*node_names*/)
{
    constexpr std::size_t max_listed = 6;
    sim::Note note;
    for (StillOwned::Owner const& owner : event.owners)
        note.line += fmt::format("{}{} still owns {}", note.line.empty() ? "" : "; ", owner.client,
                                 listed(owner.partitions, max_listed));
    note.about.push_back(subject(Matter::Kind::group, std::string(event.group)));
    return note;
}

sim::Note words_of(CommitMoves const& event, sim::Who const& /*node_names*/)
{
    auto const committer_of = [](Commit const& commit) {
        return commit.committer.empty() ? std::string("a client") : commit.committer;
    };
    std::string text = committer_of(event.current);
    if (event.current.generation >= 0)
        text += fmt::format(" in {} {}", event.current.counts_epochs ? "epoch" : "generation",
                            event.current.generation);
    text += fmt::format(" commits offset {}", event.current.offset.value);
    if (event.previous != nullptr)
        text += fmt::format("; the previous commit was {}, by {}", event.previous->offset.value,
                            committer_of(*event.previous));
    return note_on(Matter::Kind::partition, std::string(event.partition), text);
}

}  // namespace odradek::kafka::words
