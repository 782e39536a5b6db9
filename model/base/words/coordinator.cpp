#include "model/base/words/coordinator.h"

#include <fmt/format.h>

#include "model/base/words/matter.h"

namespace odradek::kafka::words {

sim::Note words_of(CoordinatorReady const& event, sim::Who const& /*node_names*/)
{
    return note_on(Matter::Kind::coordinator, fmt::format("{}-{}", event.topic, event.partition),
                   fmt::format("the coordinator in epoch {} has loaded {} {}", event.epoch.value,
                               event.entries, event.what));
}

std::string error_explanation(Error error)
{
    switch (error) {
    case Error::unknown_member_id:
        return "it is no longer a member";
    case Error::illegal_generation:
    case Error::fenced_member_epoch:
    case Error::stale_member_epoch:
        return "its generation or member epoch is stale";
    case Error::fenced_instance_id:
        return "another instance has replaced it";
    case Error::rebalance_in_progress:
        return "the group is rebalancing";
    case Error::group_id_not_found:
        return "the group no longer exists";
    case Error::producer_fenced:
    case Error::invalid_producer_epoch:
        return "its producer epoch is stale";
    case Error::concurrent_transactions:
        return "its previous transaction is still completing";
    case Error::invalid_txn_state:
        return "the transaction state does not allow it";
    case Error::coordinator_load_in_progress:
        return "its coordinator is still loading";
    case Error::not_coordinator:
        return "its coordinator has moved to another broker";
    default:
        return to_string(error);
    }
}

sim::Note words_of(DecisionsNotWritten const& event, sim::Who const& /*node_names*/)
{
    return note_on(Matter::Kind::coordinator, fmt::format("{}-{}", event.topic, event.partition),
                   "the coordinator could not write its records: " + to_string(event.error));
}

}  // namespace odradek::kafka::words
