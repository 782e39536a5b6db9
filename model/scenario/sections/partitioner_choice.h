// The partitioner that a producer uses, given its workload and its configuration.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>

#include "model/base/config/client_config.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

// In the order of PartitionerSpec::Name.
inline constexpr std::array<std::string_view, 7> librdkafka_partitioner_names{
    "random",         "consistent", "consistent_random", "murmur2",
    "murmur2_random", "fnv1a",      "fnv1a_random"};

// The workload's own choice takes precedence over librdkafka's key `partitioner`. If the result is
// empty, the Java client's partitioner.class decides.
inline PartitionerSpec effective_partitioner(ProducerConfig const& config, PartitionerSpec spec)
{
    if (!config.is_librdkafka || !spec.empty())
        return spec;
    auto const& names = librdkafka_partitioner_names;
    spec.name = static_cast<PartitionerSpec::Name>(
        std::ranges::find(names, config.librdkafka.partitioner) - names.begin());
    spec.sticky_linger = config.librdkafka.sticky_linger;
    return spec;
}

}  // namespace odradek::kafka
