// The cluster that a new scenario is about: what was typed, and what was described.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/config/keys.h"
#include "model/versions/version.h"
#include "tools/new/described.h"

namespace odradek::cli {

// As typed; empty or 0: nothing was said.
struct ClusterOptions {
    std::string name;
    std::string kafka;
    std::int32_t brokers{0};
    std::vector<std::string> racks;
    std::int32_t controllers{0};
    std::int32_t replication_factor{0};
    std::int32_t min_isr{0};
    std::string topics;  // "40x12" or "orders:12,payments:6"
};

struct PlannedTopic {
    std::string name;  // Or a range: "topic-[1-40]".
    std::int32_t count{1};
    std::int32_t partitions{1};
    std::int32_t replication_factor{1};
    std::map<std::int32_t, std::vector<std::int32_t>> assignment;  // Else Kafka places them.
    kafka::ConfigMap config;
};

// A key that a simulated cluster is not told, and why. Never its value: it may be a password.
struct LeftOut {
    std::string whose;  // "broker 1", "topic orders"; empty: all brokers.
    std::string key;
    std::string why;
    bool matters{false};  // The real cluster is another one for it.
};

struct ClusterPlan {
    std::string name;
    kafka::KafkaVersion kafka;
    std::int32_t brokers{3};
    std::int32_t first_id{1};
    std::vector<std::string> racks;
    std::int32_t controllers{3};
    bool combined{false};
    bool zookeeper{false};
    kafka::ConfigMap config;
    std::map<std::int32_t, kafka::ConfigMap> broker_config;
    std::vector<PlannedTopic> topics;
    std::vector<std::string> remarks;  // What is another here than there.
    std::vector<LeftOut> left_out;
};

// UserError (64) for what cannot be.
ClusterPlan plan_cluster(ClusterOptions const& options, Described const& described);

// A scenario with comments, for whom it is the first one. `command` is what has made it.
std::string first_scenario(ClusterPlan const& plan, std::string const& command);

}  // namespace odradek::cli
