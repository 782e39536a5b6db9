#include "model/base/versions/missing_features.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

namespace odradek::kafka {

namespace {

struct Feature {
    std::string_view description;
    std::string_view source;
    std::vector<std::string_view> names;  // Whole names or prefixes.
};

std::vector<Feature> const& features()
{
    static std::vector<Feature> const all{
        {"MirrorMaker", "KIP-382", {"mirror"}},
        {"streams groups", "KIP-1071, Kafka 4.2", {"streams", "group.streams."}},
        {"two-phase commit",
         "KIP-939, not usable in any release up to Kafka 4.4",
         {"transaction.two.phase.commit.enable"}},
        {"size limits for KRaft fetches", "KIP-1219, Kafka 4.3", {"controller.quorum.fetch."}},
        {"rack-aware partitioning", "KIP-1123, Kafka 4.4", {"partitioner.rack.aware"}},
        {"controller mutation quotas", "KIP-599", {"controller_mutation_rate"}},
        {"incremental allocation of producer buffers",
         "KIP-1332, Kafka 4.4",
         {"buffer.memory.allocation.strategy"}},
    };
    return all;
}

}  // namespace

std::string missing_feature(std::string_view name)
{
    for (Feature const& feature : features())
        if (std::any_of(feature.names.begin(), feature.names.end(),
                        [&](std::string_view prefix) { return name.starts_with(prefix); }))
            return fmt::format("{}: {}", feature.description, feature.source);
    return {};
}

}  // namespace odradek::kafka
