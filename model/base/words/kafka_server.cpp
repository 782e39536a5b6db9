#include "model/base/words/kafka_server.h"

#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/matter.h"
#include "model/base/words/name.h"

namespace odradek::kafka::words {

sim::Note words_of(ServerStep is, sim::Who const& /*who*/)
{
    auto const said = [is](std::string line, std::string plain) {
        sim::Note note = std::move(line);
        note.plain = std::move(plain);
        return in_sense(is, std::move(note));
    };
    switch (is) {
    case ServerStep::connects:
        return said("STARTING: connects to ZooKeeper", "starts and connects to ZooKeeper");
    case ServerStep::recovers:
        return said("STARTING -> RECOVERY", "recovers its logs before it registers");
    case ServerStep::registers_anew:
        return said("session expired: registers again with a new broker epoch",
                    "learns that its ZooKeeper session has expired, and registers again");
    case ServerStep::former_session:
        return said("the broker znode belongs to the previous session: deletes and recreates it",
                    "replaces a registration left by its previous session");
    case ServerStep::asks_controller:
        return said("requests a controlled shutdown",
                    "requests a controlled shutdown, so that the controller first moves its "
                    "partition leaderships");
    case ServerStep::knows_no_controller:
        return said("no controller in the metadata cache",
                    "cannot request a controlled shutdown: it does not know which broker is the "
                    "controller");
    case ServerStep::may_stop:
        return said("PENDING_CONTROLLED_SHUTDOWN -> SHUTTING_DOWN: no leaderships remain",
                    "stops: it no longer leads any partition");
    case ServerStep::stops_anyway:
        return said("all controlled shutdown attempts have failed: stops anyway",
                    "stops although the controller has not moved its leaderships");
    }
    return said("?", "?");
}

sim::Note words_of(BrokerIdTaken const& is, sim::Who const& /*who*/)
{
    return fmt::format("cannot start: /brokers/ids/{} belongs to another session; retrying in {}",
                       is.broker.value, brief(is.again));
}

sim::Note words_of(ClusterIdMismatch const& is, sim::Who const& /*who*/)
{
    return fmt::format("exits: invalid cluster.id: meta.properties has {}, but ZooKeeper has {}",
                       is.stored, is.expected);
}

sim::Note words_of(StillLeads const& is, sim::Who const& /*who*/)
{
    return fmt::format("controlled shutdown: {} partitions remain to be moved", is.partitions);
}

sim::Note words_of(ShutdownNotGranted const& is, sim::Who const& /*who*/)
{
    return fmt::format("controlled shutdown failed: {}",
                       is.error == Error::none ? "no response" : to_string(is.error));
}

sim::Note words_of(ControlRefused const& is, sim::Who const& who)
{
    return fmt::format("rejects {} from {}, controller epoch {}: {}", is.request,
                       name(is.controller, who), is.epoch.value, to_string(is.error));
}

sim::Note words_of(ConfigUnread const& is, sim::Who const& /*who*/)
{
    return fmt::format("cannot read the configuration of {} in this ZooKeeper session, so its logs "
                       "are not created",
                       is.topic);
}

}  // namespace odradek::kafka::words
