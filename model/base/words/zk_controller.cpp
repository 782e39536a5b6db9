#include "model/base/words/zk_controller.h"

#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

namespace {

sim::Note explained_controller_note(std::string line, std::string plain)
{
    sim::Note note = std::move(line);
    note.plain = std::move(plain);
    return note;
}

}  // namespace

sim::Note words_of(ControllerElected const& is, sim::Who const& /*who*/)
{
    return explained_controller_note(
        fmt::format("creates /controller: elected for controller epoch {}", is.epoch.value),
        fmt::format(
            "is elected controller in controller epoch {}: it was the first to create /controller",
            is.epoch.value));
}

sim::Note words_of(ControllerLoaded const& is, sim::Who const& /*who*/)
{
    std::string const what =
        fmt::format("{} brokers, {} topics, {} partitions", is.brokers, is.topics, is.partitions);
    return explained_controller_note("loaded from ZooKeeper: " + what,
                                     "has read from ZooKeeper: " + what);
}

sim::Note words_of(ControllerReady const& is, sim::Who const& /*who*/)
{
    return explained_controller_note(
        fmt::format("ready to serve as controller with epoch {}", is.epoch.value),
        fmt::format("is ready to serve as controller in epoch {}", is.epoch.value));
}

sim::Note words_of(ControllerDeposed const& is, sim::Who const& who)
{
    using Because = ControllerDeposed::Because;
    std::string const why =
        is.because == Because::session_over    ? "its ZooKeeper session has expired"
        : is.because == Because::shutting_down ? "it is shutting down"
        : is.successor == no_broker            ? "/controller was deleted"
                                               : name(is.successor, who) + " owns /controller";
    return in_sense(is.because,
                    explained_controller_note(
                        fmt::format("resigns as controller of epoch {}: {}", is.epoch.value, why),
                        fmt::format("is no longer the controller: {}", why)));
}

sim::Note words_of(ControllerIs const& is, sim::Who const& who)
{
    return explained_controller_note(fmt::format("{} owns /controller", name(is.controller, who)),
                                     "");
}

sim::Note words_of(ControllerFenced const& is, sim::Who const& /*who*/)
{
    return explained_controller_note(
        fmt::format("ZooKeeper rejects a write in controller epoch {}: the epoch is stale",
                    is.epoch.value),
        "ZooKeeper rejects its write because another controller has been elected");
}

sim::Note words_of(BrokerSeen const& is, sim::Who const& who)
{
    std::string const broker = name(is.broker, who);
    std::string const has = fmt::format("it hosts replicas of {} partitions", is.partitions);
    using As = BrokerSeen::As;
    switch (is.as) {
    case As::came:
        return in_sense(
            is.as, explained_controller_note(fmt::format("{} has registered, broker epoch {}: {}",
                                                         broker, is.epoch.value, has),
                                             fmt::format("{} is online; {}", broker, has)));
    case As::went:
        return in_sense(is.as,
                        explained_controller_note(
                            fmt::format("{} has disappeared from /brokers/ids: {}", broker, has),
                            fmt::format("{} is offline; {}", broker, has)));
    case As::bounced:
        break;
    }
    return in_sense(
        is.as,
        explained_controller_note(
            fmt::format("{} has registered again with broker epoch {} before its failure was "
                        "detected: handles it as a failure and a startup",
                        broker, is.epoch.value),
            fmt::format(
                "{} has left and rejoined: the controller reassigns its leader and follower roles",
                broker)));
}

sim::Note words_of(ShutdownAnswered const& is, sim::Who const& who)
{
    std::string const broker = name(is.broker, who);
    if (is.remaining == 0)
        return explained_controller_note(
            fmt::format("{} may shut down: it no longer leads any of its {} partitions", broker,
                        is.led),
            fmt::format("{} may shut down: it no longer leads any partition", broker));
    return explained_controller_note(
        fmt::format("{} requests a controlled shutdown but still leads {} of {} partitions: no "
                    "other replica is eligible",
                    broker, is.remaining, is.led),
        fmt::format(
            "{} requests a controlled shutdown, but no other replica can lead {} of its partitions",
            broker, is.remaining));
}

sim::Note words_of(TopicDeletion const& is, sim::Who const& /*who*/)
{
    using Step = TopicDeletion::Step;
    switch (is.step) {
    case Step::begins:
        return in_sense(is.step, fmt::format("deletes {}, starting with its replicas", is.topic));
    case Step::waits_for_replica:
        return in_sense(is.step,
                        fmt::format("deletion of {} waits for an offline replica", is.topic));
    case Step::waits_for_reassignment:
        return in_sense(is.step,
                        fmt::format("deletion of {} waits for its reassignment", is.topic));
    case Step::done:
        break;
    }
    return in_sense(is.step, fmt::format("{} is deleted, and its name can be reused", is.topic));
}

}  // namespace odradek::kafka::words
