#include "model/base/words/partition.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "model/base/protocol/list_of_brokers.h"
#include "model/base/words/gists.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

using Brokers = std::vector<BrokerId>;

std::string leader_name(BrokerId leader, sim::Who const& node_names)
{
    return leader == no_broker ? "none" : name(leader, node_names);
}

// Links the note to the observation that follows when the partition change is committed.
sim::Note partition_decision(Partition const& partition, std::string line, std::string plain)
{
    sim::Note note = std::move(line);
    note.plain = std::move(plain);
    note.decides = decided(Matter::Kind::partition, name(partition));
    return note;
}

sim::Note partition_remark(Partition const& partition, std::string line,
                           std::optional<std::string> plain = {})
{
    sim::Note note = std::move(line);
    note.plain = std::move(plain);
    note.about.push_back(subject(Matter::Kind::partition, name(partition)));
    return note;
}

std::string elr_change(Registered const& before, Registered const& after)
{
    return before.elr.empty() && after.elr.empty()
               ? ""
               : fmt::format(", ELR {} -> {}", ids(before.elr), ids(after.elr));
}

// "only broker-2 can lead orders-0 again". `partition` is the partition, or "it" where it was
// named.
std::string successors_text(std::string_view partition, Registered const& after,
                            sim::Who const& node_names)
{
    Brokers eligible = without(after.isr, {after.leader});
    eligible.insert(eligible.end(), after.elr.begin(), after.elr.end());
    std::string const when =
        after.leader == no_broker ? "again" : "after " + name(after.leader, node_names);
    return eligible.empty()
               ? fmt::format("no replica can lead {} {} without data loss", partition, when)
               : fmt::format("only {} can lead {} {}", names(eligible, node_names, " or "),
                             partition, when);
}

// "broker-2 is no longer in sync for orders-0; ISR: broker-1 and broker-3".
std::string isr_change_text(Partition const& partition, Registered const& before,
                            Registered const& after, sim::Who const& node_names)
{
    Brokers const removed = without(before.isr, after.isr);
    Brokers const added = without(after.isr, before.isr);
    std::string text;
    for (auto const& [list, state] :
         {std::pair{&removed, "no longer in sync"}, {&added, "in sync again"}})
        if (!list->empty())
            text += fmt::format("{}{} {} {}", text.empty() ? "" : ", ", names(*list, node_names),
                                list->size() == 1 ? "is" : "are", state);
    return fmt::format("{} for {}; ISR: {}", text, name(partition),
                       after.isr.empty() ? "empty" : names(after.isr, node_names));
}

// The direction of an ISR change.
enum class IsrChangeDirection : std::uint8_t { same, shrinks, grows, changes };
IsrChangeDirection isr_change_direction(Registered const& before, Registered const& after)
{
    bool const shrinks = !without(before.isr, after.isr).empty();
    bool const grows = !without(after.isr, before.isr).empty();
    return shrinks && grows ? IsrChangeDirection::changes
           : shrinks        ? IsrChangeDirection::shrinks
           : grows          ? IsrChangeDirection::grows
                            : IsrChangeDirection::same;
}

char const* text_of(Candidate::Because reason)
{
    using Because = Candidate::Because;
    switch (reason) {
    case Because::not_registered:
        return "is not registered";
    case Because::shutting_down:
        return "is shutting down";
    case Because::fenced:
        return "is fenced";
    case Because::leaving:
        return "has its replica offline";
    case Because::not_in_isr:
        return "is not in the ISR";
    case Because::not_in_isr_or_elr:
        return "is in neither ISR nor ELR";
    case Because::would_do:
        return "is eligible";
    case Because::comes_later:
        return "is later in the replica list";
    case Because::stays:
        return "is the current leader and remains eligible";
    case Because::is_preferred:
        return "is preferred, in the ISR and alive: chosen";
    case Because::is_in_isr:
        return "is in the ISR and alive: chosen";
    case Because::is_in_elr:
        return "is an eligible leader replica and alive: chosen";
    case Because::is_alive:
        return "is alive but not in the ISR: chosen uncleanly";
    case Because::led_last:
        return "was the last leader: chosen uncleanly, whether alive or not";
    case Because::led_last_and_is_alive:
        return "was the last leader, and the ISR and ELR are empty: chosen uncleanly";
    }
    return "?";
}

std::string text_of(Objection const& objection, sim::Who const& node_names)
{
    using Because = Objection::Because;
    auto const epochs = [&](char const* kind) {
        return fmt::format("its {} epoch {} is {} the controller's, {}", kind, objection.theirs,
                           objection.theirs > objection.ours ? "ahead of" : "behind",
                           objection.ours);
    };
    switch (objection.because) {
    case Because::none:
        return "the request is valid";
    case Because::no_partition:
        return "the partition does not exist";
    case Because::leader_epoch:
        return epochs("leader");
    case Because::partition_epoch:
        return epochs("partition");
    case Because::other_leads:
        return leader_name(objection.broker, node_names) + " leads";
    case Because::no_replica:
        return name(objection.broker, node_names) + " is not a replica";
    case Because::empty_or_repeated:
        return "the ISR is empty or contains a duplicate";
    case Because::lacks_leader:
        return "the ISR does not contain the leader";
    case Because::recovering_not_alone:
        return "a recovering leader must be alone in the ISR";
    case Because::recovering_again:
        return "a recovered leader cannot return to the recovering state";
    case Because::not_registered:
        return name(objection.broker, node_names) + " is not registered";
    case Because::shutting_down:
        return name(objection.broker, node_names) + " is shutting down";
    case Because::fenced:
        return name(objection.broker, node_names) + " is fenced";
    case Because::other_life:
        return fmt::format("the leader saw an earlier incarnation of {} (broker epoch {}, now {})",
                           name(objection.broker, node_names), objection.theirs, objection.ours);
    }
    return "?";
}

}  // namespace

std::string name(Partition const& partition)
{
    return partition.topic.empty()
               ? fmt::format("partition {} of an unknown topic", partition.index)
               : fmt::format("{}-{}", partition.topic, partition.index);
}

std::string told(Contest const& contest, BrokerId leader, sim::Who const& node_names)
{
    std::string text;
    for (Candidate const& candidate : contest.candidates)
        text += fmt::format("{}{} {}", text.empty() ? "" : "; ", name(candidate.broker, node_names),
                            text_of(candidate.because));
    if (leader == no_broker)
        text += contest.may_be_unclean ? ": no replica is alive, so there is no leader"
                : contest.has_elr ? ": no replica in the ISR or ELR is alive, so there is no leader"
                                  : ": no replica in the ISR is alive, so there is no leader";
    return text;
}

sim::Note words_of(LeaderChosen const& event, sim::Who const& node_names)
{
    enum class Variant : std::uint8_t { clean, unclean, stays_offline, goes_offline };
    std::string const partition = name(event.partition);
    std::string const reason = told(event.contest, event.after.leader, node_names);
    std::string const elr = elr_change(event.before, event.after);
    if (event.before.leader == event.after.leader)
        return with_variant(
            Variant::stays_offline,
            partition_remark(event.partition,
                             fmt::format("{} stays offline: {}", partition, reason),
                             fmt::format("{} still has no leader; {}", partition,
                                         successors_text("it", event.after, node_names))));
    if (event.after.leader == no_broker)
        return with_variant(
            Variant::goes_offline,
            partition_decision(event.partition,
                               fmt::format("{} goes offline: {}, ISR {} -> {}{}", partition, reason,
                                           ids(event.before.isr), ids(event.after.isr), elr),
                               fmt::format("{} no longer has a leader; {}", partition,
                                           successors_text("it", event.after, node_names))));
    std::string const leader = name(event.after.leader, node_names);
    std::string const before = leader_name(event.before.leader, node_names);
    bool const had_none = event.before.leader == no_broker;
    return with_variant(
        event.is_unclean ? Variant::unclean : Variant::clean,
        partition_decision(
            event.partition,
            fmt::format("{} {} election: {}; leader {} -> {}, leader epoch {}, partition epoch {}, "
                        "ISR {}{}",
                        partition, event.is_unclean ? "unclean" : "clean", reason, before, leader,
                        event.after.leader_epoch.value, event.after.partition_epoch.value,
                        ids(event.after.isr), elr),
            fmt::format("{} is elected leader of {}{} in epoch {}{}{}", leader, partition,
                        had_none ? ", which had no leader," : "", event.after.leader_epoch.value,
                        had_none ? "" : ", replacing " + before,
                        event.is_unclean ? "; it was not in the ISR, so the election is unclean"
                                         : "; ISR: " + names(event.after.isr, node_names))));
}

sim::Note words_of(ElectionRefused const& event, sim::Who const& /*node_names*/)
{
    return with_variant(
        event.error, partition_remark(event.partition,
                                      fmt::format("no {} election for {}: {}",
                                                  event.is_unclean ? "unclean" : "preferred",
                                                  name(event.partition), to_string(event.error))));
}

bool is_isr_shrink(sim::Gist gist)
{
    return (gist.fact == sim::number_of_type<InSyncChanged>() ||
            gist.fact == sim::number_of_type<IsrAccepted>()) &&
           gist.sense == static_cast<std::uint8_t>(IsrChangeDirection::shrinks);
}

sim::Note words_of(InSyncChanged const& event, sim::Who const& node_names)
{
    std::string const partition = name(event.partition);
    std::string const leader = event.after.leader == no_broker
                                   ? "has no leader"
                                   : "keeps leader " + name(event.after.leader, node_names);
    return with_variant(
        isr_change_direction(event.before, event.after),
        partition_decision(
            event.partition,
            fmt::format("{} {}, ISR {} -> {}{}, partition epoch {}", partition, leader,
                        ids(event.before.isr), ids(event.after.isr),
                        elr_change(event.before, event.after), event.after.partition_epoch.value),
            event.before.isr != event.after.isr
                ? isr_change_text(event.partition, event.before, event.after, node_names)
                : successors_text(partition, event.after, node_names)));
}

sim::Note words_of(IsrAccepted const& event, sim::Who const& node_names)
{
    std::string const leader = name(event.before.leader, node_names);
    return with_variant(
        isr_change_direction(event.before, event.after),
        partition_decision(
            event.partition,
            fmt::format("accepts the ISR change for {} from leader {}: {} -> {}, "
                        "leader epoch {}, partition epoch {} -> {}",
                        name(event.partition), leader, ids(event.before.isr), ids(event.after.isr),
                        event.after.leader_epoch.value, event.before.partition_epoch.value,
                        event.after.partition_epoch.value),
            event.before.isr != event.after.isr
                ? isr_change_text(event.partition, event.before, event.after, node_names)
                : fmt::format("{} has recovered {}: followers can rejoin the ISR", leader,
                              name(event.partition))));
}

sim::Note words_of(IsrRefused const& event, sim::Who const& node_names)
{
    std::string const partition = name(event.partition);
    std::string const leader = name(event.leader, node_names);
    std::string const reason = text_of(event.objection, node_names);
    return with_variant(
        event.objection.because,
        partition_remark(
            event.partition,
            fmt::format("rejects ISR {} for {} from {}: {}, {}", ids(event.isr), partition, leader,
                        reason, to_string(event.error)),
            fmt::format("rejects the ISR change from {} for {}: {}", leader, partition, reason)));
}

sim::Note words_of(IsrSenderStale const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    sim::Note note = fmt::format("rejects ISR changes from {} with broker epoch {}: {}", broker,
                                 event.epoch.value, to_string(event.error));
    note.plain =
        fmt::format("rejects ISR changes from {}: it is no longer registered in broker epoch {}",
                    broker, event.epoch.value);
    return note;
}

sim::Note words_of(ReassignmentDecided const& event, sim::Who const& node_names)
{
    return partition_decision(
        event.partition,
        fmt::format("{}: reassigns {} to {}, adding {}, removing {}", name(event.partition),
                    ids(event.from), ids(event.to), ids(event.adding), ids(event.removing)),
        fmt::format("starts reassigning {} from {} to {}", name(event.partition),
                    names(event.from, node_names), names(event.to, node_names)));
}

sim::Note words_of(ReassignmentCalledOff const& event, sim::Who const& node_names)
{
    return partition_decision(
        event.partition,
        fmt::format("{}: cancels the reassignment and reverts to replicas {}, ISR {}",
                    name(event.partition), ids(event.replicas), ids(event.isr)),
        fmt::format("the reassignment of {} is cancelled: it stays on {}", name(event.partition),
                    names(event.replicas, node_names)));
}

sim::Note words_of(ReassignmentRefused const& event, sim::Who const& /*node_names*/)
{
    return partition_remark(event.partition, fmt::format("rejects the reassignment of {}: {} ({})",
                                                         name(event.partition),
                                                         to_string(event.error), event.message));
}

sim::Note words_of(ReassignmentDone const& event, sim::Who const& node_names)
{
    bool const same_leader = event.before.leader == event.after.leader;
    std::string const leader = leader_name(event.after.leader, node_names);
    return partition_decision(
        event.partition,
        fmt::format("{}: the reassignment is complete, replicas {} -> {}{}", name(event.partition),
                    ids(event.before.replicas), ids(event.after.replicas),
                    same_leader
                        ? ""
                        : fmt::format(", leader {} -> {}",
                                      leader_name(event.before.leader, node_names), leader)),
        fmt::format("the reassignment of {} is complete: it is on {}{}", name(event.partition),
                    names(event.after.replicas, node_names),
                    same_leader ? "" : fmt::format(", with {} as leader", leader)));
}

sim::Note words_of(ReplicasRegistered const& event, sim::Who const& node_names)
{
    // An ongoing reassignment already has its own note.
    bool const moves = !event.adding.empty() || !event.removing.empty();
    return partition_decision(
        event.partition,
        fmt::format("{} has replicas {}, adding {}, removing {}, leader epoch {}",
                    name(event.partition), ids(event.replicas), ids(event.adding),
                    ids(event.removing), event.leader_epoch.value),
        moves ? ""
              : fmt::format("{} now has replicas on {}", name(event.partition),
                            names(event.replicas, node_names)));
}

}  // namespace odradek::kafka::words
