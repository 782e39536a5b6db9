// Trace events of the controller's decisions on dynamic configurations and features.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// Resources are named as in the metadata log: "topic orders", "broker 1", or "broker " for all.
struct ConfigDecided {
    std::string_view resource;
    std::string_view key;
    std::optional<std::string> const& value;  // Empty if the key is deleted.
};
sim::Note words_of(ConfigDecided const& event, sim::Who const& node_names);

struct ConfigRefused {
    std::string_view resource;
    Error error;
    std::string_view message;
};
sim::Note words_of(ConfigRefused const& event, sim::Who const& node_names);

// A change of min.insync.replicas clears the eligible leader replicas.
struct EligibleForgotten {
    std::string_view topic;  // Empty for all topics.
};
sim::Note words_of(EligibleForgotten const& event, sim::Who const& node_names);

// KIP-966 requires a cluster-wide min.insync.replicas in the metadata log.
struct MinimumForAll {
    std::int32_t value{0};
};
sim::Note words_of(MinimumForAll const& event, sim::Who const& node_names);

// A broker-level min.insync.replicas is removed, because KIP-966 does not allow one.
struct OwnMinimumEnds {
    BrokerId broker;
};
sim::Note words_of(OwnMinimumEnds const& event, sim::Who const& node_names);

struct FeatureDecided {
    std::string_view feature;
    std::int16_t level{0};
    bool is_new_cluster{false};
};
sim::Note words_of(FeatureDecided const& event, sim::Who const& node_names);

struct FeaturesRefused {
    std::string_view message;
};
sim::Note words_of(FeaturesRefused const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
