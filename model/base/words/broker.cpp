#include "model/base/words/broker.h"

#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

sim::Note explained_broker_note(std::string line, std::string plain)
{
    sim::Note note = std::move(line);
    note.plain = std::move(plain);
    return note;
}

}  // namespace

sim::Note words_of(BrokerStep step, sim::Who const& /*node_names*/)
{
    auto const step_note = [step](std::string line, std::string plain) {
        return with_variant(step, words::explained_broker_note(std::move(line), std::move(plain)));
    };
    switch (step) {
    case BrokerStep::registers:
        return step_note("STARTING: registers with the controller",
                         "starts and registers with the controller");
    case BrokerStep::caught_up:
        return step_note("caught up with the metadata log: STARTING -> RECOVERY",
                         "has registered and caught up with the metadata log");
    case BrokerStep::recovers_unregistered:
        return step_note(
            "not registered yet, but has the latest metadata: recovers its logs, port closed",
            "starts log recovery and replication while it waits to register");
    case BrokerStep::unfenced_first:
        return step_note("unfenced: RECOVERY -> RUNNING", "is unfenced and joins the cluster");
    case BrokerStep::fenced:
        return step_note("the controller has fenced this broker",
                         "learns that the controller has fenced it");
    case BrokerStep::unfenced:
        return step_note("the controller has unfenced this broker",
                         "learns that the controller has unfenced it");
    case BrokerStep::asks_to_stop:
        return step_note("requests a controlled shutdown",
                         "requests a controlled shutdown, so that the controller first moves its "
                         "partition leaderships");
    case BrokerStep::may_stop:
        return step_note(
            "controlled shutdown approved: PENDING_CONTROLLED_SHUTDOWN -> SHUTTING_DOWN",
            "stops: the controller has approved its shutdown");
    case BrokerStep::stops_unasked:
        return step_note("not RUNNING: stops without a controlled shutdown",
                         "stops immediately because it has not joined the cluster yet");
    case BrokerStep::shutdown_timed_out:
        return step_note(
            "stops: timed out waiting for the controller to approve the controlled shutdown",
            "stops: no controller approved its shutdown within 5 minutes");
    case BrokerStep::registers_again:
        return step_note(
            "another process has registered with this broker id: registers again as a new "
            "incarnation",
            "registers again because another process has registered with its broker id");
    case BrokerStep::logs_closed:
        return step_note("all logs are flushed and closed", "has flushed and closed all its logs");
    case BrokerStep::metadata_directory_unreadable:
        return step_note("halts: the metadata log directory cannot be read",
                         "halts: it cannot read its metadata log directory");
    case BrokerStep::no_directory_readable:
        return step_note("halts: no log directory can be read",
                         "halts: it cannot read any of its log directories");
    case BrokerStep::metadata_directory_failed:
        return step_note("halts: the failed directory contains the metadata log",
                         "halts: the failed directory contains its metadata log");
    case BrokerStep::no_directory_left:
        return step_note("halts: all log directories have failed",
                         "halts: its last log directory has failed");
    case BrokerStep::error_while_loading:
        return step_note("shuts down: the disk failed during log loading",
                         "shuts down: its disk failed while it was loading its logs");
    case BrokerStep::reconfigured:
        return step_note("the broker's dynamic configuration has changed",
                         "applies a dynamic configuration change");
    case BrokerStep::needs_producer_ids:
        return step_note("has no producer ids left and requests a block from the controller", "");
    }
    return {};
}

sim::Note words_of(NotReconfigured const& event, sim::Who const& /*node_names*/)
{
    sim::Note note = fmt::format("dynamic configurations could not be applied: {}", event.reason);
    note.plain = "ignores all dynamic configuration and uses server.properties: one change can at "
                 "most double or halve a thread pool";
    return note;
}

sim::Note words_of(OutOfMemory const& event, sim::Who const& /*node_names*/)
{
    if (event.exits)
        return explained_broker_note("java.lang.OutOfMemoryError: Java heap space: exit",
                                     "exits: it ran out of heap while reading a request");
    return explained_broker_note(
        "java.lang.OutOfMemoryError: Java heap space",
        "runs out of heap while reading a request. The affected network thread stops "
        "responding and garbage collection runs continuously, but the process stays alive "
        "and keeps its leaderships. With -XX:+ExitOnOutOfMemoryError it would exit");
}

sim::Note words_of(RegistrationDone const& event, sim::Who const& /*node_names*/)
{
    return explained_broker_note(
        fmt::format("registered with broker epoch {}", event.epoch.value),
        fmt::format("is registered with the controller in broker epoch {}", event.epoch.value));
}

sim::Note words_of(RegistrationRefused const& event, sim::Who const& /*node_names*/)
{
    std::string const error = to_string(event.error);
    return explained_broker_note("registration rejected: " + error, "fails to register: " + error);
}

sim::Note words_of(NotRegistered const& event, sim::Who const& /*node_names*/)
{
    std::string const timeout = brief(event.timeout);
    return explained_broker_note(fmt::format("exits: not registered within {}", timeout),
                                 fmt::format("exits: it could not register within {}", timeout));
}

sim::Note words_of(HeartbeatRefused const& event, sim::Who const& /*node_names*/)
{
    std::string const error = to_string(event.error);
    return explained_broker_note(
        fmt::format("heartbeat in broker epoch {} rejected: {}", event.epoch.value, error),
        "the controller rejects its heartbeat: " + error);
}

sim::Note words_of(ControllerSilent const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("the controller has not responded to {} within {}",
                       event.registered ? "a heartbeat" : "the registration", brief(event.timeout));
}

sim::Note words_of(DiskFailed const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("{}: {}", event.path, event.error);
}

sim::Note words_of(DirectoryFailureUntold const& event, sim::Who const& /*node_names*/)
{
    std::string const timeout = brief(event.timeout);
    return explained_broker_note(
        fmt::format(
            "shuts down: could not report the failed log directory to the controller within {}",
            timeout),
        fmt::format("starts to shut down: it could not report a failed log directory to the "
                    "controller within {}",
                    timeout));
}

sim::Note words_of(DirectoriesTold const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("reports the log directories of {} replicas to the controller",
                       event.replicas);
}

sim::Note words_of(DirectoriesNotTaken const& event, sim::Who const& /*node_names*/)
{
    return fmt::format(
        "the controller did not accept the directory assignments ({}); retrying in {}",
        event.error ? to_string(*event.error) : "no response", brief(event.backoff));
}

sim::Note words_of(TopicMissing const& event, sim::Who const& /*node_names*/)
{
    return fmt::format(
        "{} does not exist: asks the controller to create it with {} partitions", event.topic,
        event.partitions < 0 ? "the default number of" : std::to_string(event.partitions));
}

sim::Note words_of(TopicNotCreated const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("could not create {}: {}", event.topic, to_string(event.error));
}

sim::Note words_of(ProducerIdGiven const& event, sim::Who const& node_names)
{
    return fmt::format("assigns producer id {} to {}", event.id.value,
                       name(event.client, node_names));
}

sim::Note words_of(ClientOverQuota const& event, sim::Who const& node_names)
{
    std::string const client = name(event.client, node_names);
    std::string const time = sim::to_string(event.throttle);
    sim::Note note = fmt::format("{} exceeds the {}: mutes the connection for throttle_time_ms={}",
                                 client, event.quota, event.throttle.ns / 1'000'000);
    note.plain =
        fmt::format("throttles {} for {} because it exceeds the {}", client, time, event.quota);
    return note;
}

sim::Note words_of(NoProducerIds const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("could not get a block of producer ids: {}", to_string(event.error));
}

}  // namespace odradek::kafka::words
