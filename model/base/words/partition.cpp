#include "model/base/words/partition.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "model/base/protocol/list_of_brokers.h"
#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

using Brokers = std::vector<BrokerId>;

std::string leader_name(BrokerId leader, sim::Who const& who)
{
    return leader == no_broker ? "none" : name(leader, who);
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

// "only broker-2 can lead orders-0 again". `what` is the partition, or "it" where it was named.
std::string successors(std::string_view what, Registered const& after, sim::Who const& who)
{
    Brokers some = without(after.isr, {after.leader});
    some.insert(some.end(), after.elr.begin(), after.elr.end());
    std::string const when =
        after.leader == no_broker ? "again" : "after " + name(after.leader, who);
    return some.empty()
               ? fmt::format("no replica can lead {} {} without data loss", what, when)
               : fmt::format("only {} can lead {} {}", names(some, who, " or "), what, when);
}

// "broker-2 is no longer in sync for orders-0; ISR: broker-1 and broker-3".
std::string in_sync(Partition const& partition, Registered const& before, Registered const& after,
                    sim::Who const& who)
{
    Brokers const gone = without(before.isr, after.isr);
    Brokers const back = without(after.isr, before.isr);
    std::string text;
    for (auto const& [list, become] :
         {std::pair{&gone, "no longer in sync"}, {&back, "in sync again"}})
        if (!list->empty())
            text += fmt::format("{}{} {} {}", text.empty() ? "" : ", ", names(*list, who),
                                list->size() == 1 ? "is" : "are", become);
    return fmt::format("{} for {}; ISR: {}", text, name(partition),
                       after.isr.empty() ? "empty" : names(after.isr, who));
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

char const* text_of(Candidate::Because because)
{
    using Because = Candidate::Because;
    switch (because) {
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

std::string text_of(Objection const& is, sim::Who const& who)
{
    using Because = Objection::Because;
    auto const epochs = [&](char const* which) {
        return fmt::format("its {} epoch {} is {} the controller's, {}", which, is.theirs,
                           is.theirs > is.ours ? "ahead of" : "behind", is.ours);
    };
    switch (is.because) {
    case Because::none:
        return "the request is valid";
    case Because::no_partition:
        return "the partition does not exist";
    case Because::leader_epoch:
        return epochs("leader");
    case Because::partition_epoch:
        return epochs("partition");
    case Because::other_leads:
        return leader_name(is.broker, who) + " leads";
    case Because::no_replica:
        return name(is.broker, who) + " is not a replica";
    case Because::empty_or_repeated:
        return "the ISR is empty or contains a duplicate";
    case Because::lacks_leader:
        return "the ISR does not contain the leader";
    case Because::recovering_not_alone:
        return "a recovering leader must be alone in the ISR";
    case Because::recovering_again:
        return "a recovered leader cannot return to the recovering state";
    case Because::not_registered:
        return name(is.broker, who) + " is not registered";
    case Because::shutting_down:
        return name(is.broker, who) + " is shutting down";
    case Because::fenced:
        return name(is.broker, who) + " is fenced";
    case Because::other_life:
        return fmt::format("the leader saw an earlier incarnation of {} (broker epoch {}, now {})",
                           name(is.broker, who), is.theirs, is.ours);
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

std::string told(Contest const& contest, BrokerId leader, sim::Who const& who)
{
    std::string text;
    for (Candidate const& candidate : contest.candidates)
        text += fmt::format("{}{} {}", text.empty() ? "" : "; ", name(candidate.broker, who),
                            text_of(candidate.because));
    if (leader == no_broker)
        text += contest.may_be_unclean ? ": no replica is alive, so there is no leader"
                : contest.has_elr ? ": no replica in the ISR or ELR is alive, so there is no leader"
                                  : ": no replica in the ISR is alive, so there is no leader";
    return text;
}

sim::Note words_of(LeaderChosen const& is, sim::Who const& who)
{
    enum class Sense : std::uint8_t { clean, unclean, stays_offline, goes_offline };
    std::string const partition = name(is.partition);
    std::string const why = told(is.contest, is.after.leader, who);
    std::string const elr = elr_change(is.before, is.after);
    if (is.before.leader == is.after.leader)
        return in_sense(Sense::stays_offline,
                        partition_remark(is.partition,
                                         fmt::format("{} stays offline: {}", partition, why),
                                         fmt::format("{} still has no leader; {}", partition,
                                                     successors("it", is.after, who))));
    if (is.after.leader == no_broker)
        return in_sense(
            Sense::goes_offline,
            partition_decision(is.partition,
                               fmt::format("{} goes offline: {}, ISR {} -> {}{}", partition, why,
                                           ids(is.before.isr), ids(is.after.isr), elr),
                               fmt::format("{} no longer has a leader; {}", partition,
                                           successors("it", is.after, who))));
    std::string const leader = name(is.after.leader, who);
    std::string const before = leader_name(is.before.leader, who);
    bool const had_none = is.before.leader == no_broker;
    return in_sense(
        is.is_unclean ? Sense::unclean : Sense::clean,
        partition_decision(
            is.partition,
            fmt::format("{} {} election: {}; leader {} -> {}, leader epoch {}, partition epoch {}, "
                        "ISR {}{}",
                        partition, is.is_unclean ? "unclean" : "clean", why, before, leader,
                        is.after.leader_epoch.value, is.after.partition_epoch.value,
                        ids(is.after.isr), elr),
            fmt::format("{} is elected leader of {}{} in epoch {}{}{}", leader, partition,
                        had_none ? ", which had no leader," : "", is.after.leader_epoch.value,
                        had_none ? "" : ", replacing " + before,
                        is.is_unclean ? "; it was not in the ISR, so the election is unclean"
                                      : "; ISR: " + names(is.after.isr, who))));
}

sim::Note words_of(ElectionRefused const& is, sim::Who const& /*who*/)
{
    return in_sense(
        is.error,
        partition_remark(is.partition, fmt::format("no {} election for {}: {}",
                                                   is.is_unclean ? "unclean" : "preferred",
                                                   name(is.partition), to_string(is.error))));
}

sim::Note words_of(InSyncChanged const& is, sim::Who const& who)
{
    std::string const partition = name(is.partition);
    std::string const leader = is.after.leader == no_broker
                                   ? "has no leader"
                                   : "keeps leader " + name(is.after.leader, who);
    return in_sense(
        isr_change_direction(is.before, is.after),
        partition_decision(
            is.partition,
            fmt::format("{} {}, ISR {} -> {}{}, partition epoch {}", partition, leader,
                        ids(is.before.isr), ids(is.after.isr), elr_change(is.before, is.after),
                        is.after.partition_epoch.value),
            is.before.isr != is.after.isr ? in_sync(is.partition, is.before, is.after, who)
                                          : successors(partition, is.after, who)));
}

sim::Note words_of(IsrAccepted const& is, sim::Who const& who)
{
    std::string const leader = name(is.before.leader, who);
    return in_sense(
        isr_change_direction(is.before, is.after),
        partition_decision(is.partition,
                           fmt::format("accepts the ISR change for {} from leader {}: {} -> {}, "
                                       "leader epoch {}, partition epoch {} -> {}",
                                       name(is.partition), leader, ids(is.before.isr),
                                       ids(is.after.isr), is.after.leader_epoch.value,
                                       is.before.partition_epoch.value,
                                       is.after.partition_epoch.value),
                           is.before.isr != is.after.isr
                               ? in_sync(is.partition, is.before, is.after, who)
                               : fmt::format("{} has recovered {}: followers can rejoin the ISR",
                                             leader, name(is.partition))));
}

sim::Note words_of(IsrRefused const& is, sim::Who const& who)
{
    std::string const partition = name(is.partition);
    std::string const leader = name(is.leader, who);
    std::string const why = text_of(is.objection, who);
    return in_sense(
        is.objection.because,
        partition_remark(
            is.partition,
            fmt::format("rejects ISR {} for {} from {}: {}, {}", ids(is.isr), partition, leader,
                        why, to_string(is.error)),
            fmt::format("rejects the ISR change from {} for {}: {}", leader, partition, why)));
}

sim::Note words_of(IsrSenderStale const& is, sim::Who const& who)
{
    std::string const broker = name(is.broker, who);
    sim::Note note = fmt::format("rejects ISR changes from {} with broker epoch {}: {}", broker,
                                 is.epoch.value, to_string(is.error));
    note.plain =
        fmt::format("rejects ISR changes from {}: it is no longer registered in broker epoch {}",
                    broker, is.epoch.value);
    return note;
}

sim::Note words_of(ReassignmentDecided const& is, sim::Who const& who)
{
    return partition_decision(is.partition,
                              fmt::format("{}: reassigns {} to {}, adding {}, removing {}",
                                          name(is.partition), ids(is.from), ids(is.to),
                                          ids(is.adding), ids(is.removing)),
                              fmt::format("starts reassigning {} from {} to {}", name(is.partition),
                                          names(is.from, who), names(is.to, who)));
}

sim::Note words_of(ReassignmentCalledOff const& is, sim::Who const& who)
{
    return partition_decision(
        is.partition,
        fmt::format("{}: cancels the reassignment and reverts to replicas {}, ISR {}",
                    name(is.partition), ids(is.replicas), ids(is.isr)),
        fmt::format("the reassignment of {} is cancelled: it stays on {}", name(is.partition),
                    names(is.replicas, who)));
}

sim::Note words_of(ReassignmentRefused const& is, sim::Who const& /*who*/)
{
    return partition_remark(is.partition,
                            fmt::format("rejects the reassignment of {}: {} ({})",
                                        name(is.partition), to_string(is.error), is.message));
}

sim::Note words_of(ReassignmentDone const& is, sim::Who const& who)
{
    bool const same_leader = is.before.leader == is.after.leader;
    std::string const leader = leader_name(is.after.leader, who);
    return partition_decision(
        is.partition,
        fmt::format("{}: the reassignment is complete, replicas {} -> {}{}", name(is.partition),
                    ids(is.before.replicas), ids(is.after.replicas),
                    same_leader ? ""
                                : fmt::format(", leader {} -> {}",
                                              leader_name(is.before.leader, who), leader)),
        fmt::format("the reassignment of {} is complete: it is on {}{}", name(is.partition),
                    names(is.after.replicas, who),
                    same_leader ? "" : fmt::format(", with {} as leader", leader)));
}

sim::Note words_of(ReplicasRegistered const& is, sim::Who const& who)
{
    // An ongoing reassignment already has its own note.
    bool const moves = !is.adding.empty() || !is.removing.empty();
    return partition_decision(
        is.partition,
        fmt::format("{} has replicas {}, adding {}, removing {}, leader epoch {}",
                    name(is.partition), ids(is.replicas), ids(is.adding), ids(is.removing),
                    is.leader_epoch.value),
        moves ? ""
              : fmt::format("{} now has replicas on {}", name(is.partition),
                            names(is.replicas, who)));
}

}  // namespace odradek::kafka::words
