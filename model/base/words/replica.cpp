#include "model/base/words/replica.h"

#include <fmt/format.h>

#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

sim::Note replica_note(std::string const& partition, std::string_view text)
{
    return note_on(Matter::Kind::partition, partition, text);
}
sim::Note replica_note(std::string const& partition, std::string_view text, std::string_view plain)
{
    return note_on(Matter::Kind::partition, partition, text, plain);
}

char const* text_of(StopsFollowing::Why reason)
{
    using Why = StopsFollowing::Why;
    switch (reason) {
    case Why::newer_epoch:
        return "the leader has a newer epoch";
    case Why::log_starts_later:
        return "the leader's log start offset is above the local high watermark";
    case Why::batch_begins_before:
        return "the leader's batch starts before the local log end offset";
    case Why::told_to_stop:
        return "the controller has stopped the replica";
    case Why::shuts_down:
        return "this broker is shutting down";
    }
    return "?";
}

}  // namespace

// -- Roles

sim::Note words_of(Leads const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = replica_note(
        event.partition,
        fmt::format(
            "becomes leader in epoch {}; log end {}, high watermark {}, replicas {}, ISR {}",
            event.epoch.value, event.log_end.value, event.high_watermark.value, ids(event.replicas),
            ids(event.in_sync)),
        fmt::format("becomes leader in epoch {}; log end offset {}, high watermark {}",
                    event.epoch.value, event.log_end.value, event.high_watermark.value));
    note.decides = decided(Matter::Kind::leader, event.partition);
    return note;
}

sim::Note words_of(Follows const& event, sim::Who const& node_names)
{
    bool const has_leader = event.leader != no_broker;
    std::string const leader = has_leader ? name(event.leader, node_names) : "none";
    sim::Note note =
        replica_note(event.partition,
                     fmt::format("{} in epoch {}; log end {}, high watermark {}",
                                 has_leader ? "follows " + leader : "no leader", event.epoch.value,
                                 event.log_end.value, event.high_watermark.value),
                     fmt::format("{}{} in epoch {}{}; log end offset {}, high watermark {}",
                                 event.has_led ? "is no longer the leader; " : "",
                                 has_leader ? "follows " + leader : "there is no leader",
                                 event.epoch.value, has_leader ? "" : ", so writes fail",
                                 event.log_end.value, event.high_watermark.value));
    note.decides = decided(Matter::Kind::role, event.partition);
    return with_variant(has_leader, note);
}

sim::Note words_of(StopsFollowing const& event, sim::Who const& node_names)
{
    std::string const leader = name(event.leader, node_names);
    char const* const reason = text_of(event.why);
    return replica_note(
        event.partition,
        fmt::format("stops following {} in epoch {}: {}; waits for a new epoch", leader,
                    event.epoch.value, reason),
        fmt::format("stops fetching from {} until the next leader epoch: {}", leader, reason));
}

// -- ISR changes on the leader

sim::Note words_of(FellBehind const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    if (!event.is_replica)
        return replica_note(event.partition, broker + " is in the ISR but is no longer a replica");
    std::string const since =
        event.caught_up_ago ? fmt::format("last caught up {} ago (replica.lag.time.max.ms={})",
                                          brief(*event.caught_up_ago), event.lag_max.ms())
                            : std::string("has never caught up in this epoch");
    std::string const plain_since =
        event.caught_up_ago ? fmt::format("last caught up {} ago", brief(*event.caught_up_ago))
                            : std::string("has never caught up in this epoch");
    return replica_note(event.partition,
                        fmt::format("{} {}; its log end offset is {}, the leader's is {}", broker,
                                    since, event.its_end.value, event.log_end.value),
                        fmt::format("{} is lagging: it has replicated up to offset {} of {} and {}",
                                    broker, event.its_end.value, event.log_end.value, plain_since));
}

sim::Note words_of(ProposesIsr const& event, sim::Who const& node_names)
{
    std::string const change = fmt::format("proposes ISR {} -> {}", ids(event.from), ids(event.to));
    if (event.joins == no_broker)
        return with_variant(false,
                            replica_note(event.partition, change,
                                         fmt::format("asks the controller to shrink the ISR to {}",
                                                     names(event.to, node_names))));
    std::string const added_replica = name(event.joins, node_names);
    return with_variant(
        true,
        replica_note(event.partition,
                     fmt::format("{}: {} is at offset {}, high watermark {}, epoch start offset {}",
                                 change, added_replica, event.its_end.value,
                                 event.high_watermark.value, event.epoch_start.value),
                     fmt::format("{} has caught up; asks the controller to add it to the ISR",
                                 added_replica)));
}

sim::Note words_of(MayNotJoinIsr const& event, sim::Who const& node_names)
{
    return replica_note(event.partition,
                        fmt::format("{} has caught up (log end {}) but cannot join the ISR: {}",
                                    name(event.broker, node_names), event.its_end.value,
                                    event.why));
}

sim::Note words_of(IsrChangeRefused const& event, sim::Who const& /*node_names*/)
{
    using Then = IsrChangeRefused::Then;
    return replica_note(
        event.partition,
        fmt::format("the controller rejects ISR {} at partition epoch {}: {}; {}", ids(event.isr),
                    event.partition_epoch.value, to_string(event.error),
                    event.then == Then::stays                ? "the ISR is unchanged"
                    : event.then == Then::waits_for_metadata ? "waits for a metadata update"
                                                             : "retrying"));
}

sim::Note words_of(IsrChangeTaken const& event, sim::Who const& /*node_names*/)
{
    return replica_note(event.partition, fmt::format("the ISR is now {} at partition epoch {}",
                                                     ids(event.isr), event.partition_epoch.value));
}

sim::Note words_of(IsrWithdrawn const& event, sim::Who const& /*node_names*/)
{
    return replica_note(event.partition,
                        "withdraws the ISR proposal because an earlier one is still in flight");
}

sim::Note words_of(IsrNotTaken const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("the controller did not accept the ISR proposals: {}; retrying in {}",
                       to_string(event.error), brief(event.again_in));
}

// -- Replication

sim::Note words_of(HighWatermarkMoves const& event, sim::Who const& /*node_names*/)
{
    std::string const reason = event.leaders
                                   ? fmt::format("the leader's is {}, local", event.leaders->value)
                                   : std::string("replicated to the whole ISR,");
    return replica_note(
        event.partition,
        fmt::format("high watermark {} -> {}: {} log end {}", event.from.value, event.to.value,
                    reason, event.log_end.value),
        event.leaders
            ? fmt::format("learns that the records before offset {} are committed", event.to.value)
            : fmt::format(
                  "the records before offset {} are committed: all in-sync replicas have them",
                  event.to.value));
}

sim::Note words_of(TakesLogStart const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = replica_note(
        event.partition,
        fmt::format("advances the log start offset to {} to match the leader; it was {}",
                    event.to.value, event.from.value),
        fmt::format("deletes the records before offset {} to match the leader", event.to.value));
    note.decides = decided(Matter::Kind::log, event.partition);
    return note;
}

sim::Note words_of(CorruptFromLeader const& event, sim::Who const& node_names)
{
    return replica_note(event.partition,
                        fmt::format("the batch at offset {} from {} is corrupt "
                                    "(CorruptRecordException): discards the response and retries",
                                    event.at.value, name(event.leader, node_names)));
}

sim::Note words_of(FromLaterEpoch const& event, sim::Who const& /*node_names*/)
{
    return replica_note(event.partition,
                        fmt::format("does not append the batch at offset {}: its epoch "
                                    "{} is newer than local epoch {} (KAFKA-18723)",
                                    event.at.value, event.epoch.value, event.own.value));
}

// The truncation's note reports the consequence.
sim::Note words_of(LogsPart const& event, sim::Who const& /*node_names*/)
{
    return replica_note(
        event.partition,
        fmt::format(
            "the leader's epoch {} ends at offset {}; the last local epoch is {}, log end {}",
            event.leaders.epoch.value, event.leaders.end_offset.value, event.own.epoch.value,
            event.own.end_offset.value),
        "");
}

sim::Note words_of(AheadOfLeader const& event, sim::Who const& /*node_names*/)
{
    return replica_note(
        event.partition,
        fmt::format("halts: log end offset {} is ahead of the leader's, {}, although "
                    "unclean elections are disabled (KAFKA-3410)",
                    event.log_end.value, event.leaders.value),
        fmt::format("halts: its log ends at offset {} but the leader's ends at {}, "
                    "which should be impossible with unclean elections disabled",
                    event.log_end.value, event.leaders.value));
}

sim::Note words_of(NoAnswerToFetch const& event, sim::Who const& node_names)
{
    return fmt::format("no fetch response from leader {}; retrying in {}",
                       name(event.leader, node_names), brief(event.again_in));
}

sim::Note words_of(FetchSessionLost const& event, sim::Who const& node_names)
{
    return fmt::format("leader {} rejects the fetch session: {}; starts a new session",
                       name(event.leader, node_names), to_string(event.error));
}

sim::Note words_of(OutOfRange const& event, sim::Who const& node_names)
{
    return replica_note(
        event.partition,
        fmt::format("offset {} is out of range on leader {}; requests its log end offset",
                    event.offset.value, name(event.leader, node_names)));
}

sim::Note words_of(LeaderRefuses const& event, sim::Who const& node_names)
{
    bool const about_epoch = event.asked == LeaderRefuses::Asked::end_of_epoch;
    return replica_note(event.partition,
                        fmt::format("leader {} returns {} {} epoch {}{}; retrying in {}",
                                    name(event.leader, node_names), to_string(event.error),
                                    about_epoch ? "when asked where" : "in", event.epoch.value,
                                    about_epoch ? " ends" : "", brief(event.again_in)));
}

sim::Note words_of(AnswerOfOldEpoch const& event, sim::Who const& /*node_names*/)
{
    return replica_note(event.partition,
                        fmt::format("the response about epoch {} was requested in "
                                    "epoch {}, but the current epoch is {}; retrying",
                                    event.about.value, event.asked_in.value, event.now.value));
}

// -- Replica placement

sim::Note words_of(NewReplica const& event, sim::Who const& /*node_names*/)
{
    return replica_note(event.partition,
                        event.directory.empty()
                            ? std::string("creates an empty replica")
                            : fmt::format("creates an empty replica in {}", event.directory));
}

sim::Note words_of(ReplicaOffline const& event, sim::Who const& /*node_names*/)
{
    return replica_note(
        event.partition,
        "does not recreate the replica, because it may be in an offline log directory");
}

sim::Note words_of(ReplicaOfOldTopic const& event, sim::Who const& /*node_names*/)
{
    return replica_note(
        event.partition,
        fmt::format(
            "deletes the local log, which belongs to an older topic with the same name; log end {}",
            event.log_end.value));
}

sim::Note words_of(ReplicaGone const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = replica_note(
        event.partition,
        fmt::format("deletes the replica, which is no longer assigned to this broker; log end {}",
                    event.log_end.value),
        fmt::format("deletes the replica, which is no longer assigned to this broker; its log end "
                    "offset was {}",
                    event.log_end.value));
    note.decides = decided(Matter::Kind::log, event.partition);
    return note;
}

sim::Note words_of(ReplicaTwice const& event, sim::Who const& /*node_names*/)
{
    return replica_note(event.partition,
                        fmt::format("ignores a duplicate replica; uses the one in {}, log end {}",
                                    event.directory, event.log_end.value));
}

}  // namespace odradek::kafka::words
