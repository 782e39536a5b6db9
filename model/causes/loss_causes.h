// The causes for which a partition loses acknowledged records.
#pragma once

#include <cstdint>
#include <string>

#include "model/causes/cause.h"

namespace odradek::kafka::explain {

Cause unclean_election_cause();
Cause disk_loss_cause();
Cause last_known_leader_cause();
Cause replaced_disk_cause();
Cause weak_acks_cause(std::int16_t acks);
// An internal topic has its own settings, and therefore its own names for these two.
Cause single_replica_cause(std::string const& topic);
Cause min_isr_cause(std::string const& topic);

}  // namespace odradek::kafka::explain
