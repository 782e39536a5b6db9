// How a member of a group of KIP-848 comes from what it has to what it is to have: pure. It gives
// back first, then it moves on to the epoch of the target assignment, and gets what nobody else
// has. Source: org.apache.kafka.coordinator.group.modern.consumer.CurrentAssignmentBuilder.
#pragma once

#include <cstdint>
#include <optional>

#include "model/base/switches/switches.h"
#include "model/kafka/group/consumer_group.h"

namespace odradek::kafka {

struct Reconciliation {
    std::int32_t target_epoch{0};
    Partitions const& target;
    // What the member says it has; nothing: it does not say.
    std::optional<Partitions> const& owned;
    ConsumerGroup const& group;  // Who has what.
    ProtocolSwitches const& switches;
    // Of what it has, what it still subscribes to; null: all of it.
    Partitions const* kept{nullptr};
};

// What the member has from here on, and is told.
MemberProgress reconcile(MemberProgress const& has, Reconciliation const& with);

}  // namespace odradek::kafka
