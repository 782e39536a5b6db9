#include "model/base/words/controller.h"

#include <fmt/format.h>

#include "model/base/words/matter.h"
#include "model/base/words/name.h"
#include "sim/trace/describe.h"

namespace odradek::kafka::words {

namespace {

sim::Note with_plain(std::string line, std::string plain)
{
    sim::Note note = std::move(line);
    note.plain = std::move(plain);
    return note;
}

// Links the note to the observation that follows when the registration change is committed.
sim::Note registration_decision(std::string const& broker, std::string line, std::string plain)
{
    sim::Note note = with_plain(std::move(line), std::move(plain));
    note.decides = decided(Matter::Kind::registration, broker);
    return note;
}

}  // namespace

sim::Note words_of(ControllerActive const& event, sim::Who const& /*node_names*/)
{
    return with_plain(fmt::format("active controller in epoch {}: each of the {} registered "
                                  "brokers gets a new session of {}",
                                  event.epoch.value, event.brokers, brief(event.session_timeout)),
                      fmt::format("becomes the active controller in epoch {}; each of the {} "
                                  "registered brokers has {} to send a heartbeat",
                                  event.epoch.value, event.brokers, brief(event.session_timeout)));
}

sim::Note words_of(ControllerResigned const& event, sim::Who const& /*node_names*/)
{
    std::string const resigned =
        fmt::format("no longer the controller of epoch {}", event.epoch.value);
    if (event.written == event.committed && event.pending_requests == 0)
        return with_plain(resigned, "is " + resigned);
    return with_plain(fmt::format("{}: discards uncommitted records (offsets {} to {}) and fails "
                                  "{} request{} with NOT_CONTROLLER",
                                  resigned, event.committed.value, event.written.value,
                                  event.pending_requests, event.pending_requests == 1 ? "" : "s"),
                      fmt::format("is {} and discards its uncommitted changes", resigned));
}

sim::Note words_of(ElectionThrows const& event, sim::Who const& /*node_names*/)
{
    std::string const failure =
        fmt::format("{}: the election fails, because its candidate broker-{} is not a replica",
                    name(event.partition), event.candidate.value);
    if (event.request == nullptr)
        return with_plain(failure + "; discards all elections of this periodic task",
                          failure + "; the controller tries again in 5 minutes");
    return with_plain(
        fmt::format("{}; discards the decisions above and fails {} with UNKNOWN_SERVER_ERROR",
                    failure, event.request),
        failure + "; the controller rejects the request and resigns");
}

sim::Note words_of(FeatureTooNew const& event, sim::Who const& /*node_names*/)
{
    return with_plain(
        fmt::format(
            "halts: {} is finalized at {}, but this controller only supports versions {}-{}",
            event.feature, event.level, event.min, event.max),
        fmt::format("halts: {} is {} in this cluster, and it supports only {} to {}", event.feature,
                    event.level, event.min, event.max));
}

sim::Note words_of(NotActive const& event, sim::Who const& node_names)
{
    return with_plain(fmt::format("not the active controller: rejects the {} from {}",
                                  event.request, name(event.client, node_names)),
                      fmt::format("rejects the {} from {}: it is not the active controller",
                                  event.request, name(event.client, node_names)));
}

sim::Note words_of(BrokerAccepted const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    if (event.before == no_broker_epoch)
        return registration_decision(
            broker,
            fmt::format("registers {}{}{}, epoch {}, fenced until it has caught up", broker,
                        event.rack.empty() ? "" : " in rack ", event.rack, event.epoch.value),
            broker + " registers; it is fenced until it has caught up");
    std::string const reason =
        fmt::format("its last shutdown was {}; fenced until it has caught up",
                    event.was_clean ? "clean" : "unclean");
    enum class PreviousShutdown : std::uint8_t { none, clean, unclean };
    return with_variant(
        event.was_clean ? PreviousShutdown::clean : PreviousShutdown::unclean,
        registration_decision(
            broker,
            fmt::format("registers {} after a restart, incarnation {:016x}: epoch {} -> {}, {}",
                        broker, event.incarnation, event.before.value, event.epoch.value, reason),
            fmt::format("{} registers after a restart: {}", broker, reason)));
}

sim::Note words_of(BrokerAcceptedAgain const& event, sim::Who const& node_names)
{
    return with_variant(event.before == event.epoch,
                        fmt::format("{} registers again with the same incarnation; its epoch {} {}",
                                    name(event.broker, node_names),
                                    event.before == event.epoch ? "stays" : "becomes",
                                    event.epoch.value));
}

sim::Note words_of(BrokerRefused const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    return with_variant(
        event.error,
        with_plain(fmt::format("rejects the registration of {}: {} ({})", broker,
                               to_string(event.error), event.message),
                   fmt::format("rejects the registration of {}: {}", broker, event.message)));
}

sim::Note words_of(OtherLifeInSession const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    return with_plain(fmt::format("rejects the registration of {}: another incarnation (epoch {}) "
                                  "sent a heartbeat {} ago, within the session timeout of {}",
                                  broker, event.epoch.value, brief(event.silent),
                                  brief(event.session)),
                      fmt::format("rejects the registration of {}: its previous incarnation sent a "
                                  "heartbeat {} ago, within the session timeout of {}",
                                  broker, brief(event.silent), brief(event.session)));
}

sim::Note words_of(HeartbeatStale const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    std::string const reason =
        event.registered_epoch == no_broker_epoch
            ? "not registered"
            : fmt::format("registered in epoch {}", event.registered_epoch.value);
    return with_variant(
        event.registered_epoch == no_broker_epoch,
        with_plain(
            fmt::format("rejects the heartbeat of {} in epoch {}: it is {}, STALE_BROKER_EPOCH",
                        broker, event.epoch.value, reason),
            fmt::format("{} must register again: its heartbeat has broker epoch {}, but it is {}",
                        broker, event.epoch.value, reason)));
}

sim::Note words_of(SessionOver const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    std::string const reason = fmt::format("no heartbeat for {} (session timeout {})",
                                           brief(event.silent), brief(event.session));
    if (event.was_fenced)
        return with_plain(fmt::format("expires the session of fenced {}: {}", broker, reason),
                          fmt::format("{} stays fenced: {}", broker, reason));
    return with_variant(!event.was_fenced,
                        registration_decision(broker, fmt::format("fences {}: {}", broker, reason),
                                              fmt::format("{} is fenced: {}", broker, reason)));
}

sim::Note words_of(FencingGranted const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    return registration_decision(broker, fmt::format("fences {} at the broker's request", broker),
                                 broker + " is fenced at its own request");
}

sim::Note words_of(CaughtUp const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    std::string const reason = fmt::format(
        "it has read the metadata log up to offset {}; its registration is at offset {}",
        event.metadata_offset.value, event.registration_offset.value);
    return registration_decision(broker, fmt::format("unfences {}: {}", broker, reason),
                                 fmt::format("{} is unfenced: {}", broker, reason));
}

sim::Note words_of(ShutdownBegins const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    return with_plain(broker + " requests a controlled shutdown: moves its leaderships first",
                      broker +
                          " requests a controlled shutdown: its partitions get new leaders first");
}

sim::Note words_of(ShutdownGranted const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    char const* const reason =
        event.reason == ShutdownGranted::Because::fenced ? "it is fenced"
        : event.reason == ShutdownGranted::Because::led_nothing
            ? "it leads no partitions"
            : "its leaderships have moved and all brokers have seen the change";
    std::string const line = fmt::format("{} may shut down now: {}", broker, reason);
    return with_variant(event.reason, registration_decision(broker, line, line));
}

sim::Note words_of(BrokerForgotten const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    if (event.epoch == no_broker_epoch)
        return with_plain(fmt::format("cannot unregister {}: it is not registered", broker),
                          fmt::format("{} cannot be unregistered: it is not registered", broker));
    return with_variant(
        event.epoch != no_broker_epoch,
        registration_decision(
            broker,
            fmt::format("unregisters {}, epoch {}: it leaves every ISR", broker, event.epoch.value),
            fmt::format("{} is unregistered: it leaves every ISR", broker)));
}

sim::Note words_of(ProducerIdsGiven const& event, sim::Who const& node_names)
{
    return with_plain(fmt::format("allocates producer ids {} to {} to {}", event.first.value,
                                  event.last.value, name(event.broker, node_names)),
                      "");
}

sim::Note words_of(DirectoriesLost const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    return with_plain(
        fmt::format("{} lost directories {} and still has {}: it leaves the ISR of {} partitions",
                    broker, sim::print(event.lost), sim::print(event.remaining), event.partitions),
        fmt::format("{} lost {} of {} log directories: it leaves the ISR of {} partitions", broker,
                    event.lost.size(), event.lost.size() + event.remaining.size(),
                    event.partitions));
}

sim::Note words_of(ReplicaPlaced const& event, sim::Who const& node_names)
{
    return with_variant(event.error,
                        fmt::format("assigns {} on {} to directory {}: {}", name(event.partition),
                                    name(event.broker, node_names), to_string(event.directory),
                                    to_string(event.error)));
}

sim::Note words_of(ReplicasOffline const& event, sim::Who const& node_names)
{
    return fmt::format("{} has {} partitions in offline directories and leaves their ISRs",
                       name(event.broker, node_names), event.partitions);
}

}  // namespace odradek::kafka::words
