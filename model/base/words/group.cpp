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

std::string counted(std::size_t count, std::string_view what)
{
    return fmt::format("{} {}{}", count, what, count == 1 ? "" : "s");
}

std::string how_many_move(GroupStateIs::Shared const& is)
{
    return is.moved == 0 ? ""
                         : fmt::format("; {} of {} partitions {}", is.moved, is.partitions,
                                       is.moved == 1 ? "moves" : "move");
}

std::string epoch_begins(GroupStateIs const& is)
{
    std::string text =
        fmt::format("epoch {} begins with {}", is.generation, counted(is.members, "member"));
    if (is.shared && is.shared->moved == 0)
        text += fmt::format(" and {} partitions", is.shared->partitions);
    else if (is.shared)
        text += how_many_move(*is.shared);
    return text;
}

// Empty if the previous state's note already covers the change.
std::string group_state_explanation(GroupStateIs const& is)
{
    // "billing[0] joins, and "
    std::string const because = is.reason.empty() || is.reason.starts_with("it ")
                                    ? std::string{}
                                    : group_reason_text(is.reason) + ", and ";
    switch (is.to) {
    case GroupState::preparing_rebalance:
        return because + "a rebalance begins: " +
               (is.from == GroupState::empty ? "other members can still join"
                                             : "all members must rejoin");
    case GroupState::completing_rebalance:
        return fmt::format("generation {} begins with {}: {}", is.generation,
                           counted(is.members, "member"), group_reason_text(is.reason));
    case GroupState::assigning:
        return because + epoch_begins(is);
    case GroupState::reconciling:
        return is.from == GroupState::assigning
                   ? ""
                   : fmt::format(
                         "{}some members have not yet reached their assignment for epoch {}",
                         because, is.generation);
    case GroupState::stable:
        if (is.from == GroupState::completing_rebalance)
            return fmt::format("every member receives its assignment for generation {}",
                               is.generation);
        // A downgrade to the classic protocol has its own note.
        return is.from == GroupState::reconciling && is.counts_epochs
                   ? "every member now owns its assigned partitions"
                   : "";
    case GroupState::empty:
        return "the group is now empty";
    case GroupState::dead:
        return "the group is deleted";
    }
    return {};
}

std::string group_state_explanation(MemberReconciled const& is)
{
    if (is.revoking != 0)
        return fmt::format("{} must revoke {} before the handover to other members", is.member,
                           counted(is.revoking, "partition"));
    if (is.waits)
        return fmt::format("{} waits for other members to revoke partitions", is.member);
    return fmt::format("{} has reached its assignment for epoch {}: {}", is.member, is.epoch,
                       counted(is.partitions, "partition"));
}

sim::Note step_of(MemberSteps const& is)
{
    switch (is.step) {
    case MemberStep::named:
        return note_on_group(is.group,
                             fmt::format("{} receives a member id to join with", is.member));
    case MemberStep::never_came:
        return note_on_group(is.group,
                             fmt::format("{} received a member id but never joined", is.member));
    case MemberStep::away:
        return note_on_group(
            is.group, fmt::format("{} leaves temporarily; static member {} keeps its assignment",
                                  is.member, is.instance));
    case MemberStep::back:
        return note_on_group(
            is.group,
            fmt::format("static member {} rejoins as {}: the previous instance is fenced",
                        is.instance, is.member),
            fmt::format("{} takes over as static member {}, and the previous instance is fenced",
                        is.member, is.instance));
    case MemberStep::not_back:
        return note_on_group(
            is.group,
            fmt::format(
                "could not write the rejoin of static member {}: the previous instance is restored",
                is.instance));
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
    std::string text(reason);
    for (auto const& [raw, shown] : phrases)
        if (std::size_t const at = text.find(raw); at != std::string::npos)
            text.replace(at, raw.size(), shown);
    return text;
}

sim::Note words_of(GroupStateIs const& is, sim::Who const& /*who*/)
{
    return in_sense(
        is.to,
        note_on_group(
            is.group,
            fmt::format("{} -> {}, {} {}, {}: {}{}", name_of(is.from), name_of(is.to),
                        is.counts_epochs ? "epoch" : "generation", is.generation,
                        counted(is.members, "member"), group_reason_text(is.reason),
                        is.from == GroupState::empty && is.to == GroupState::preparing_rebalance
                            ? "; waits group.initial.rebalance.delay.ms for more members"
                            : ""),
            group_state_explanation(is)));
}

sim::Note words_of(PartitionsShared const& is, sim::Who const& /*who*/)
{
    return note_on_group(
        is.group,
        fmt::format("epoch {}: the {} assignor assigns {} partitions to {} and moves {} of them",
                    is.epoch, is.assignor, is.shared.partitions, counted(is.members, "member"),
                    is.shared.moved),
        is.begins_epoch
            ? ""
            : fmt::format("{} partitions are assigned to {} in epoch {}{}", is.shared.partitions,
                          counted(is.members, "member"), is.epoch, how_many_move(is.shared)));
}

sim::Note words_of(PartitionsSharedByLeader const& is, sim::Who const& /*who*/)
{
    sim::Note note = note_on_group(
        is.group, fmt::format("{} has assigned {} partitions to {} in generation {}", is.member,
                              is.partitions, counted(is.members, "member"), is.generation));
    note.decides = decided(Matter::Kind::group, std::string(is.group));
    return note;
}

sim::Note words_of(AssignmentWaits const& is, sim::Who const& /*who*/)
{
    std::string const ago = brief(is.since_last);
    return note_on_group(
        is.group,
        fmt::format("the assignment for epoch {} is deferred: the last one was computed {} ago",
                    is.epoch, ago),
        fmt::format("the next assignment is deferred: the last one was computed only {} ago", ago));
}

sim::Note words_of(ProtocolChanges const& is, sim::Who const& /*who*/)
{
    return in_sense(
        is.to_consumer,
        note_on_group(
            is.group,
            fmt::format("converts from {}, with {}",
                        is.to_consumer ? "the classic protocol to KIP-848"
                                       : "KIP-848 back to the classic protocol",
                        counted(is.members, "member")),
            is.to_consumer
                ? "the coordinator now assigns the partitions, instead of the group leader"
                : "the group leader assigns the partitions again, instead of the coordinator"));
}

sim::Note words_of(ExpressionMeans const& is, sim::Who const& /*who*/)
{
    return note_on_group(
        is.group,
        is.problem.empty()
            ? fmt::format("{} matches {}", is.expression, counted(is.topics, "topic"))
            : fmt::format("{} is not a valid regular expression: {}", is.expression, is.problem));
}

// -- Members ------------------------------------------------------------------------------------
sim::Note words_of(JoinRefused const& is, sim::Who const& /*who*/)
{
    std::string why;
    if (!is.reason.empty())
        why = is.reason;
    else if (is.error == Error::group_max_size_reached)
        why = fmt::format("the group has reached its maximum size of {}",
                          counted(is.members, "member"));
    else if (is.error == Error::inconsistent_group_protocol)
        why = "the members have no assignor in common";
    else if (is.error == Error::unreleased_instance_id)
        why = fmt::format("group.instance.id {} is already in use", is.instance);
    if (!why.empty())
        return note_on_group(is.group, fmt::format("{} cannot join: {}", is.member, why));
    return note_on_group(is.group,
                         fmt::format("{} cannot join: {}", is.member, to_string(is.error)),
                         fmt::format("{} cannot join: {}", is.member, reason_of(is.error)));
}

sim::Note words_of(SessionTimeoutRefused const& is, sim::Who const& /*who*/)
{
    return note_on_group(
        is.group, fmt::format("{} cannot join: its session timeout of {} is not between {} and {}",
                              is.member, brief(is.asked), brief(is.least), brief(is.most)));
}

sim::Note words_of(MemberSteps const& is, sim::Who const& /*who*/)
{
    return in_sense(is.step, step_of(is));
}

sim::Note words_of(MembersGone const& is, sim::Who const& /*who*/)
{
    return note_on_group(is.group,
                         fmt::format("{} {} from the group: {}", listed(is.members),
                                     is.members.size() == 1 ? "is removed" : "are removed",
                                     group_reason_text(is.reason)));
}

sim::Note words_of(MemberFenced const& is, sim::Who const& /*who*/)
{
    return note_on_group(
        is.group,
        fmt::format(
            "{} sent member epoch {} instead of {}: it must drop all its partitions and rejoin",
            is.member, is.comes_with, is.epoch),
        fmt::format("{} is fenced because {}: it must drop all its partitions and rejoin",
                    is.member, reason_of(Error::fenced_member_epoch)));
}

sim::Note words_of(MemberReconciled const& is, sim::Who const& /*who*/)
{
    std::string text = fmt::format("{} in epoch {} owns {}", is.member, is.epoch,
                                   counted(is.partitions, "partition"));
    if (is.revoking != 0)
        text += fmt::format(", must revoke {}", is.revoking);
    if (is.waits)
        text += ", waits for other members to revoke partitions";
    return in_sense(is.revoking != 0 ? 2 : is.waits,
                    note_on_group(is.group, text, group_state_explanation(is)));
}

// -- Offsets ------------------------------------------------------------------------------------
sim::Note words_of(CommitRefused const& is, sim::Who const& who)
{
    std::string text = name(is.who, who);
    if (is.generation >= 0)
        text += fmt::format(" in {} {}", is.counts_epochs ? "epoch" : "generation", is.generation);
    text += " cannot commit offsets";
    if (!is.transactional_id.empty())
        text += fmt::format(" in transaction {}", is.transactional_id);
    return note_on_group(is.group, fmt::format("{}: {}", text, to_string(is.error)),
                         fmt::format("{}: {}", text, reason_of(is.error)));
}

sim::Note words_of(OffsetCounts const& is, sim::Who const& /*who*/)
{
    using How = OffsetCounts::How;
    std::string text =
        fmt::format("{}-{} is committed up to offset {}", is.topic, is.partition, is.offset.value);
    if (is.producer != no_producer)
        text += fmt::format(" by the transaction of producer {}", is.producer.value);
    std::string plain = text;
    if (is.how != How::at_once) {
        text += is.how == How::overtaken ? ", superseded by a later commit"
                                         : ", pending until the transaction commits";
        plain += is.how == How::overtaken
                     ? ", but a later commit supersedes this one"
                     : "; the offset takes effect when that transaction commits";
    }
    return in_sense(is.how, note_on_group(is.group, text, plain));
}

sim::Note words_of(OffsetsForgotten const& is, sim::Who const& /*who*/)
{
    std::string const what =
        is.topic.empty() ? "the group and its committed offsets"
                         : fmt::format("the committed offset of {}-{}", is.topic, is.partition);
    return note_on_group(is.group, "deletes " + what, "an operator deletes " + what);
}

sim::Note words_of(OffsetsExpired const& is, sim::Who const& /*who*/)
{
    return note_on_group(
        is.group, fmt::format("{} expired, {} retained", counted(is.expired, "offset"), is.kept));
}

// -- Notes that need a global view of the run ---------------------------------------------------
sim::Note words_of(StillOwned const& is, sim::Who const& /*who*/)
{
    constexpr std::size_t most_named = 6;
    sim::Note note;
    for (StillOwned::Owner const& owner : is.owners)
        note.line += fmt::format("{}{} still owns {}", note.line.empty() ? "" : "; ", owner.client,
                                 listed(owner.partitions, most_named));
    note.about.push_back(subject(Matter::Kind::group, std::string(is.group)));
    return note;
}

sim::Note words_of(CommitMoves const& is, sim::Who const& /*who*/)
{
    auto const by = [](Commit const& commit) {
        return commit.by.empty() ? std::string("a client") : commit.by;
    };
    std::string text = by(is.now);
    if (is.now.generation >= 0)
        text += fmt::format(" in {} {}", is.now.counts_epochs ? "epoch" : "generation",
                            is.now.generation);
    text += fmt::format(" commits offset {}", is.now.offset.value);
    if (is.before != nullptr)
        text += fmt::format("; the previous commit was {}, by {}", is.before->offset.value,
                            by(*is.before));
    return note_on(Matter::Kind::partition, std::string(is.partition), text);
}

}  // namespace odradek::kafka::words
