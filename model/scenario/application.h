// The `application` section of a scenario: the expected behaviour of the user's programs.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/scenario/terms.h"

namespace odradek::kafka {

// The records of a topic, or the lines that a program prints.
struct FlowEndpoint {
    std::string topic;
    std::string id{"key"};  // With `topic`: "key", "value", "header:NAME" or "json:/POINTER".
    std::string line;       // "billed {id}"

    bool operator==(FlowEndpoint const&) const = default;
};

// Each input must yield an output with the same ID.
struct Flow {
    enum class Delivery : std::uint8_t { at_least_once, at_most_once, exactly_once };

    std::string name;  // The noun for one item in messages: "order".
    FlowEndpoint input;
    FlowEndpoint output;
    Delivery delivery{Delivery::at_least_once};
    bool in_key_order{false};
    Source source;

    bool operator==(Flow const&) const = default;
};

struct Application {
    std::vector<Flow> flows;
    // The longest time that the programs get to catch up after run.duration. The default exceeds
    // the defaults of max.poll.interval.ms and metadata.max.age.ms.
    sim::Duration drain{360'000'000'000};
    std::int64_t max_repeated_requests{200};  // Per second, instance and API, without progress.

    bool operator==(Application const&) const = default;
};

}  // namespace odradek::kafka
