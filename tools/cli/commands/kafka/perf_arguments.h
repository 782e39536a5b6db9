// The arguments of the Kafka performance test commands.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/runner/options/arguments.h"

namespace odradek::cli {

struct PerfArguments : ScenarioArguments {
    std::string topic;
    std::string kafka;  // The Kafka version of the default cluster.
    std::string at;     // The simulated time at which the client starts.
    std::vector<std::string> groups;
    std::string transactional_id;
    std::string cluster;  // A scenario.
    std::string bootstrap;
    std::string records;
    std::string record_size;
    std::string payload_file;
    std::string payload_delimiter{"\\n"};
    bool payload_monotonic{false};
    std::string throughput;
    std::vector<std::string> properties;
    std::string properties_file;
    std::string transaction_duration;
    std::string warmup_records;
    std::string interval{"5000"};
    bool print_metrics{false};
    std::string fetch_size;
    std::string socket_buffer_size;
    std::string timeout{"10000"};
    std::string date_format{"yyyy-MM-dd HH:mm:ss:SSS"};
    bool from_latest{false};
    bool detailed{false};
    bool hide_header{false};
};

}  // namespace odradek::cli
