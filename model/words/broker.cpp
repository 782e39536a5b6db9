#include "model/words/broker.h"

#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/words/matter.h"
#include "model/words/name.h"

namespace odradek::kafka::words {

namespace {

sim::Note said(std::string line, std::string plain)
{
    sim::Note note = std::move(line);
    note.plain = std::move(plain);
    return note;
}

}  // namespace

sim::Note words_of(BrokerStep is, sim::Who const& /*who*/)
{
    auto const said = [is](std::string line, std::string plain) {
        return in_sense(is, words::said(std::move(line), std::move(plain)));
    };
    switch (is) {
    case BrokerStep::registers:
        return said("STARTING: register with the controller",
                    "starts, and registers with the controller");
    case BrokerStep::caught_up:
        return said("caught up with the metadata log: STARTING -> RECOVERY",
                    "has caught up with the metadata log; now it recovers its own logs");
    case BrokerStep::unfenced_first:
        return said("unfenced: RECOVERY -> RUNNING",
                    "is fenced no more: it takes part in the cluster");
    case BrokerStep::fenced:
        return said("the controller has fenced this broker",
                    "learns that the controller has fenced it");
    case BrokerStep::unfenced:
        return said("the controller has unfenced this broker", "learns that it is fenced no more");
    case BrokerStep::asks_to_stop:
        return said("ask the controller for a controlled shutdown",
                    "is to stop, and asks the controller to move its leaderships first");
    case BrokerStep::may_stop:
        return said("the controller lets this broker go: PENDING_CONTROLLED_SHUTDOWN -> "
                    "SHUTTING_DOWN",
                    "stops: the controller lets it go");
    case BrokerStep::stops_unasked:
        return said("not RUNNING: stop without a controlled shutdown",
                    "stops at once: it has not taken part in the cluster yet");
    case BrokerStep::shutdown_timed_out:
        return said("timed out waiting for the controller to approve the controlled shutdown: stop",
                    "stops: no controller approved its shutdown within 5 minutes");
    case BrokerStep::registers_again:
        return said("somebody else has registered as this broker: register again, as a new life",
                    "registers again: somebody else has registered under its id");
    case BrokerStep::logs_closed:
        return said("all logs are flushed and closed", "has flushed and closed all its logs");
    case BrokerStep::metadata_directory_unreadable:
        return said("the directory of the metadata log cannot be read, halt",
                    "halts: it cannot read the directory of its metadata log");
    case BrokerStep::no_directory_readable:
        return said("no log directory can be read, halt",
                    "halts: it cannot read any of its log directories");
    case BrokerStep::metadata_directory_failed:
        return said("the metadata log was in the directory that has failed, halt",
                    "halts: its metadata log was in the directory that has failed");
    case BrokerStep::no_directory_left:
        return said("no log directory is left, halt",
                    "halts: the last of its log directories has failed");
    case BrokerStep::error_while_loading:
        return said("the disk failed while logs were being loaded: shut down",
                    "shuts down: its disk failed while it loaded its logs");
    case BrokerStep::reconfigured:
        return said("the broker's dynamic configuration has changed",
                    "has another configuration: it was changed while it runs");
    case BrokerStep::needs_producer_ids:
        return said("no producer id left, ask the controller for a block of them", "");
    }
    return {};
}

sim::Note words_of(NotReconfigured const& is, sim::Who const& /*who*/)
{
    sim::Note note = fmt::format("dynamic configurations could not be applied: {}", is.why);
    note.plain = "goes on as server.properties says, without anything that was altered since: it "
                 "takes no more than twice as many threads at once, and no less than half";
    return note;
}

sim::Note words_of(OutOfMemory const& is, sim::Who const& /*who*/)
{
    if (is.exits)
        return said("java.lang.OutOfMemoryError: Java heap space: exit",
                    "ends: its heap has no room for a request");
    return said("java.lang.OutOfMemoryError: Java heap space",
                "has no room in its heap for a request. The network thread that was to read it "
                "answers nobody any more, and garbage is collected over and over; but the process "
                "lives on, and so keeps what it leads. -XX:+ExitOnOutOfMemoryError would end it");
}

sim::Note words_of(RegistrationDone const& is, sim::Who const& /*who*/)
{
    return said(fmt::format("registered with broker epoch {}", is.epoch.value),
                fmt::format("is registered with the controller, in epoch {}", is.epoch.value));
}

sim::Note words_of(RegistrationRefused const& is, sim::Who const& /*who*/)
{
    std::string const why = to_string(is.error);
    return said("registration refused: " + why, "is not registered: " + why);
}

sim::Note words_of(NotRegistered const& is, sim::Who const& /*who*/)
{
    std::string const within = brief(is.within);
    return said(fmt::format("not registered within {}: give up", within),
                fmt::format("gives up and ends: it could not register for {}", within));
}

sim::Note words_of(HeartbeatRefused const& is, sim::Who const& /*who*/)
{
    std::string const error = to_string(is.error);
    return said(fmt::format("heartbeat in broker epoch {} refused: {}", is.epoch.value, error),
                "is refused its heartbeat by the controller: " + error);
}

sim::Note words_of(ControllerSilent const& is, sim::Who const& /*who*/)
{
    return fmt::format("the controller has not answered {} within {}",
                       is.registered ? "a heartbeat" : "the registration", brief(is.within));
}

sim::Note words_of(DiskFailed const& is, sim::Who const& /*who*/)
{
    return fmt::format("{}: {}", is.path, is.error);
}

sim::Note words_of(DirectoryFailureUntold const& is, sim::Who const& /*who*/)
{
    std::string const within = brief(is.within);
    return said(
        fmt::format("the controller could not be told of the failed log directory within "
                    "{}: shut down",
                    within),
        fmt::format(
            "starts to shut down: for {} it could not tell the controller that a log directory "
            "has failed",
            within));
}

sim::Note words_of(DirectoriesTold const& is, sim::Who const& /*who*/)
{
    return fmt::format("tell the controller the log directories of {} replicas", is.replicas);
}

sim::Note words_of(DirectoriesNotTaken const& is, sim::Who const& /*who*/)
{
    return fmt::format("the controller has not taken the directory assignments ({}); again in {}",
                       is.error ? to_string(*is.error) : "no answer", brief(is.again));
}

sim::Note words_of(TopicMissing const& is, sim::Who const& /*who*/)
{
    return fmt::format("{} does not exist: ask the controller to create it with {} partitions",
                       is.topic,
                       is.partitions < 0 ? "its own number of" : std::to_string(is.partitions));
}

sim::Note words_of(TopicNotCreated const& is, sim::Who const& /*who*/)
{
    return fmt::format("{} is not created: {}", is.topic, to_string(is.error));
}

sim::Note words_of(ProducerIdGiven const& is, sim::Who const& who)
{
    return fmt::format("producer id {} for {}", is.id.value, name(is.client, who));
}

sim::Note words_of(ClientOverQuota const& is, sim::Who const& who)
{
    std::string const client = name(is.client, who);
    std::string const time = sim::to_string(is.throttle);
    sim::Note note = fmt::format("{} is beyond the {}: throttle_time_ms={}, muted for so long",
                                 client, is.quota, is.throttle.ns / 1'000'000);
    note.plain = fmt::format("makes {} wait for {}: it is beyond the {}", client, time, is.quota);
    return note;
}

sim::Note words_of(NoProducerIds const& is, sim::Who const& /*who*/)
{
    return fmt::format("no block of producer ids: {}", to_string(is.error));
}

}  // namespace odradek::kafka::words
