// Reduces a large cluster to one topic, with its clients and its traffic.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/scenario/scenario.h"

namespace odradek::cli::assess {

// Our choice, which limits the cost of a run.
inline constexpr std::int32_t slice_partitions = 12;

// Also keeps the topics that transforms connect with `topic`.
void reduce_to_slice(kafka::Scenario& scenario, std::string const& topic);

// The number of replicas that remain if the rack with most of them fails.
std::int64_t replicas_after_rack_loss(std::vector<std::int32_t> const& replicas,
                                      kafka::ClusterSpec const& cluster);

}  // namespace odradek::cli::assess
