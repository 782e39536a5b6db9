#include "model/base/words/zk_controller.h"

#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

// `plain` is the wording for beginners. An empty one hides the note from them.
sim::Note explained_controller_note(std::string line, std::string plain)
{
    sim::Note note = std::move(line);
    note.plain = std::move(plain);
    return note;
}

}  // namespace

sim::Note words_of(ControllerElected const& event, sim::Who const& /*node_names*/)
{
    return explained_controller_note(
        fmt::format("creates /controller: elected for controller epoch {}", event.epoch.value),
        fmt::format(
            "is elected controller in controller epoch {}: it was the first to create /controller",
            event.epoch.value));
}

sim::Note words_of(ControllerLoaded const& event, sim::Who const& /*node_names*/)
{
    std::string const summary = fmt::format("{} brokers, {} topics, {} partitions", event.brokers,
                                            event.topics, event.partitions);
    return explained_controller_note("loaded from ZooKeeper: " + summary,
                                     "has read from ZooKeeper: " + summary);
}

sim::Note words_of(ControllerReady const& event, sim::Who const& /*node_names*/)
{
    return explained_controller_note(
        fmt::format("ready to serve as controller with epoch {}", event.epoch.value),
        fmt::format("is ready to serve as controller in epoch {}", event.epoch.value));
}

sim::Note words_of(ControllerDeposed const& event, sim::Who const& node_names)
{
    using Because = ControllerDeposed::Because;
    std::string const reason =
        event.reason == Because::session_over    ? "its ZooKeeper session has expired"
        : event.reason == Because::shutting_down ? "it is shutting down"
        : event.successor == no_broker           ? "/controller was deleted"
                                       : name(event.successor, node_names) + " owns /controller";
    return with_variant(event.reason, explained_controller_note(
                                          fmt::format("resigns as controller of epoch {}: {}",
                                                      event.epoch.value, reason),
                                          fmt::format("is no longer the controller: {}", reason)));
}

sim::Note words_of(ControllerIs const& event, sim::Who const& node_names)
{
    return explained_controller_note(
        fmt::format("{} owns /controller", name(event.controller, node_names)), "");
}

sim::Note words_of(ControllerFenced const& event, sim::Who const& /*node_names*/)
{
    return explained_controller_note(
        fmt::format("ZooKeeper rejects a write in controller epoch {}: the epoch is stale",
                    event.epoch.value),
        "ZooKeeper rejects its write because another controller has been elected");
}

sim::Note words_of(BrokerSeen const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    std::string const hosted = fmt::format("it hosts replicas of {} partitions", event.partitions);
    using As = BrokerSeen::As;
    switch (event.change) {
    case As::came:
        return with_variant(event.change, explained_controller_note(
                                              fmt::format("{} has registered, broker epoch {}: {}",
                                                          broker, event.epoch.value, hosted),
                                              fmt::format("{} is online; {}", broker, hosted)));
    case As::went:
        return with_variant(
            event.change,
            explained_controller_note(
                fmt::format("{} has disappeared from /brokers/ids: {}", broker, hosted),
                fmt::format("{} is offline; {}", broker, hosted)));
    case As::bounced:
        break;
    }
    return with_variant(
        event.change,
        explained_controller_note(
            fmt::format("{} has registered again with broker epoch {} before its failure was "
                        "detected: handles it as a failure and a startup",
                        broker, event.epoch.value),
            fmt::format(
                "{} has left and rejoined: the controller reassigns its leader and follower roles",
                broker)));
}

sim::Note words_of(ShutdownAnswered const& event, sim::Who const& node_names)
{
    std::string const broker = name(event.broker, node_names);
    if (event.remaining == 0)
        return explained_controller_note(
            fmt::format("{} may shut down: it no longer leads any of its {} partitions", broker,
                        event.led),
            fmt::format("{} may shut down: it no longer leads any partition", broker));
    return explained_controller_note(
        fmt::format("{} requests a controlled shutdown but still leads {} of {} partitions: no "
                    "other replica is eligible",
                    broker, event.remaining, event.led),
        fmt::format(
            "{} requests a controlled shutdown, but no other replica can lead {} of its partitions",
            broker, event.remaining));
}

sim::Note words_of(TopicDeletion const& event, sim::Who const& /*node_names*/)
{
    using Step = TopicDeletion::Step;
    switch (event.step) {
    case Step::begins:
        return with_variant(event.step,
                            fmt::format("deletes {}, starting with its replicas", event.topic));
    case Step::waits_for_replica:
        return with_variant(
            event.step, fmt::format("deletion of {} waits for an offline replica", event.topic));
    case Step::waits_for_reassignment:
        return with_variant(event.step,
                            fmt::format("deletion of {} waits for its reassignment", event.topic));
    case Step::done:
        break;
    }
    return with_variant(event.step,
                        fmt::format("{} is deleted, and its name can be reused", event.topic));
}

}  // namespace odradek::kafka::words
