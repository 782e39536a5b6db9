// What Kafka's performance tools run against: three brokers of their own, or a scenario's cluster
// with everything that happens to it. The tool itself is one more client there.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "model/cluster/cluster.h"
#include "tools/cli/commands/kafka/perf_arguments.h"
#include "tools/cli/runner/options/options.h"

namespace odradek::cli {

struct PerfCluster {
    std::unique_ptr<kafka::Cluster> cluster;
    std::uint32_t client{0};  // The tool, as observations name it.
    kafka::NodeId node;       // As the engine does.

    kafka::KafkaVersion version() const { return cluster->scenario().run.kafka; }
};

// What both tools take.
void add_perf_cluster(Options& options, PerfArguments& a);

// Of --cluster, --kafka, --seed and --set. The topic is made when the scenario has none of that
// name, as brokers do. `workloads`: by name, as a scenario has them; the tool is the last one.
PerfCluster perf_cluster(std::string const& tool, PerfArguments const& arguments,
                         std::string const& topic,
                         std::vector<std::pair<std::string, nlohmann::ordered_json>> workloads);

// Of a client: a properties file and NAME=VALUE, which counts more. Without what only tells real
// clients where and how to connect.
nlohmann::ordered_json perf_properties(std::string const& file,
                                       std::vector<std::string> const& given);

// More than 0.
std::int64_t read_whole(std::string_view option, std::string const& value, std::string otherwise);

}  // namespace odradek::cli
