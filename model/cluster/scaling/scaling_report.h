// The results of add-broker and decommission steps, for simulated and real runs.
#pragma once

#include <set>
#include <string>

#include "model/cluster/result_section.h"
#include "model/cluster/scaling/scaling.h"

namespace odradek::kafka {

std::string broker_list_text(std::set<BrokerId> const& brokers);  // "broker-4 and broker-5"
std::string moves_text(Scaling const& step);                      // "6 replicas of 4 partitions"
std::string stranding_text(Scaling const& step);                  // The reason to refuse it.
std::string progress_text(Scaling const& step);                   // "copying 3 of 4 partitions"

// A real run sees neither the sizes of copied batches nor exact latencies.
enum class ScalingDetail : std::uint8_t { simulated, real };
ResultSection scaling_section(Scalings const& scalings, ScalingDetail detail);

}  // namespace odradek::kafka
