// The `application` section of a scenario: the expected behaviour of the user's programs.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/scenario/sections/services.h"
#include "model/scenario/terms.h"

namespace odradek::kafka {

// The items at one end of a flow. The field that is set determines their kind.
struct FlowEndpoint {
    enum class Kind : std::uint8_t { record, line, call, row };
    using Filter = std::map<std::string, std::vector<std::string>>;  // Values by location.

    std::string topic;
    // For records and calls: "key", "value", "header:NAME", "json:/POINTER" or "key:/POINTER". A
    // call's key is its {id}, and its ID can also be at "response:/POINTER", "response:value",
    // "response:header:NAME", "uuid" or "captured:NAME". "|PATTERN" selects a part of the text.
    std::string id{"key"};
    std::string line;  // "billed {id}"
    std::string http;  // The name of a workload.
    // Rows are the lines that a query of `service` or a shell command prints at the end of the run.
    std::string query;
    std::string service;
    std::string command;
    Filter filter;

    Kind kind() const
    {
        return !query.empty() || !command.empty() ? Kind::row
               : !http.empty()                    ? Kind::call
               : !line.empty()                    ? Kind::line
                                                  : Kind::record;
    }
    bool operator==(FlowEndpoint const&) const = default;
};

// The location without its pattern: "value" for "value|order {id}".
std::string_view without_id_pattern(std::string_view location);

// Each input must yield an output with the same ID.
struct Flow {
    enum class Delivery : std::uint8_t { at_least_once, at_most_once, exactly_once };

    std::string name;  // The noun for one item in messages: "order".
    FlowEndpoint input;
    FlowEndpoint output;
    std::optional<FlowEndpoint> dead_letter;  // An item here needs no output.
    Delivery delivery{Delivery::at_least_once};
    bool in_key_order{false};
    Source source;
    std::string description{};  // Tells flows with the same name apart.

    bool operator==(Flow const&) const = default;
};

// Aims faults at each operation of the programs (model/serving/error_paths). The lists have
// patterns of cells: PROGRAM[:OPERATION[:FAULT]].
struct ErrorPathSpec {
    bool is_enabled{false};
    sim::Duration limit{360'000'000'000};  // Above librdkafka's message.timeout.ms.
    std::vector<std::string> only;
    std::vector<std::string> accepted;
    std::vector<std::string> tested;  // By earlier runs.

    bool operator==(ErrorPathSpec const&) const = default;
};

struct Application {
    std::vector<Flow> flows;
    // The longest time that the programs get to catch up after run.duration. The default exceeds
    // the defaults of max.poll.interval.ms and metadata.max.age.ms.
    sim::Duration drain{360'000'000'000};
    std::int64_t max_repeated_requests{200};  // Per second, instance and API, without progress.
    std::vector<HostAlias> broker_aliases;
    std::vector<std::string> env_files;    // They fill placeholders in commands and variables.
    std::vector<std::string> start_calls;  // HTTP workloads that call once for each start.
    bool finds_dead_letters{false};
    ErrorPathSpec error_paths;

    // The distinct endpoints with rows. A recording refers to them by their index.
    std::vector<FlowEndpoint> queries() const;
    bool operator==(Application const&) const = default;
};

}  // namespace odradek::kafka
