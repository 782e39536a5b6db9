#include "model/base/words/kafka_server.h"

#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

sim::Note words_of(ServerStep step, sim::Who const& /*node_names*/)
{
    auto const step_note = [step](std::string line, std::string plain) {
        sim::Note note = std::move(line);
        note.plain = std::move(plain);
        return with_variant(step, std::move(note));
    };
    switch (step) {
    case ServerStep::connects:
        return step_note("STARTING: connects to ZooKeeper", "starts and connects to ZooKeeper");
    case ServerStep::recovers:
        return step_note("STARTING -> RECOVERY", "recovers its logs before it registers");
    case ServerStep::registers_after_expiry:
        return step_note("session expired: registers again with a new broker epoch",
                         "learns that its ZooKeeper session has expired, and registers again");
    case ServerStep::former_session:
        return step_note(
            "the broker znode belongs to the previous session: deletes and recreates it",
            "replaces a registration left by its previous session");
    case ServerStep::requests_controlled_shutdown:
        return step_note("requests a controlled shutdown",
                         "requests a controlled shutdown, so that the controller first moves its "
                         "partition leaderships");
    case ServerStep::knows_no_controller:
        return step_note(
            "no controller in the metadata cache",
            "cannot request a controlled shutdown: it does not know which broker is the "
            "controller");
    case ServerStep::may_stop:
        return step_note("PENDING_CONTROLLED_SHUTDOWN -> SHUTTING_DOWN: no leaderships remain",
                         "stops: it no longer leads any partition");
    case ServerStep::stops_anyway:
        return step_note("all controlled shutdown attempts have failed: stops anyway",
                         "stops although the controller has not moved its leaderships");
    }
    return step_note("?", "?");
}

sim::Note words_of(BrokerIdTaken const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("cannot start: /brokers/ids/{} belongs to another session; retrying in {}",
                       event.broker.value, brief(event.backoff));
}

sim::Note words_of(ClusterIdMismatch const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("exits: invalid cluster.id: meta.properties has {}, but ZooKeeper has {}",
                       event.stored, event.expected);
}

sim::Note words_of(StillLeads const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("controlled shutdown: {} partitions remain to be moved", event.partitions);
}

sim::Note words_of(ShutdownNotGranted const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("controlled shutdown failed: {}",
                       event.error == Error::none ? "no response" : to_string(event.error));
}

sim::Note words_of(ControlRefused const& event, sim::Who const& node_names)
{
    return fmt::format("rejects {} from {}, controller epoch {}: {}", event.request,
                       name(event.controller, node_names), event.epoch.value,
                       to_string(event.error));
}

sim::Note words_of(ConfigUnread const& event, sim::Who const& /*node_names*/)
{
    return fmt::format("cannot read the configuration of {} in this ZooKeeper session, so its logs "
                       "are not created",
                       event.topic);
}

}  // namespace odradek::kafka::words
