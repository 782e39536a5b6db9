// Builds the JSON commands for the Java clients (clients.h) from a scenario. Every command has a
// `do` field. Units are nanoseconds and bytes, and names follow Kafka.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "model/cluster/steps/orders.h"
#include "model/scenario/scenario.h"

namespace odradek::cli {

// In the form that Draws.java samples.
nlohmann::json distribution_json(kafka::DurationSpec const& duration);

// "shop[0]": its client.id, and its name wherever it is spoken of.
std::string client_name(kafka::Workload const& workload, std::int32_t index);

// -- To a client. It begins at once, or at the workload's `start` if that is later, and ends by
// itself at its `stop`. Who was started before goes on with the numbers of its records.
nlohmann::json start_command(kafka::Scenario const& scenario, kafka::Workload const& workload,
                             std::int32_t index);
// Closed in order; answered when it is.
nlohmann::json stop_command(std::string const& client);
// Its process dies: to be asked when its connections are gone. Answered when nothing of it is left.
nlohmann::json kill_command(std::string const& client);
// What counts from here on (kafka::Settings has it, of producers and of consumers).
nlohmann::json set_command(std::string const& client, std::optional<kafka::Rate> const& rate);
nlohmann::json set_command(std::string const& client, kafka::ConsumerOrder const& work);
nlohmann::json seek_command(std::string const& client, kafka::SeekDetails const& where);

// -- To the admin
nlohmann::json create_topic_command(kafka::Topic const& topic);
nlohmann::json config_command(kafka::ConfigDetails const& details);
// What a step asks of the cluster; nothing: it asks for nothing, or it changes voters.
std::optional<nlohmann::json> admin_command(kafka::Action const& action);
// add-controller and remove-controller, of each of their targets.
struct Voter {
    std::int32_t id{0};
    std::string directory;  // Its directory.id, from meta.properties.
    std::uint16_t port{0};  // Of its listener.
};
nlohmann::json voter_command(kafka::Verb verb, Voter const& voter);
// What the end of a run needs and no disk has: {"partitions": [{"topic": "orders", "partition": 0,
// "highWatermark": 41}], "groups": [{"group": "billing", "state": "STABLE", "members": [...],
// "offsets": [{"topic": "orders", "partition": 0, "offset": 41}]}]}
nlohmann::json describe_command(kafka::Scenario const& scenario);

// -- What Kafka's Java clients cannot do of a workload, for who refuses it before anything starts.
struct UnsupportedWorkload {
    kafka::Source where;
    std::string what;     // "shop has partitioner.class ..., which 4.4.0 does not have"
    std::string instead;  // May be empty.
};
std::vector<UnsupportedWorkload> unsupported_workloads(kafka::Scenario const& scenario);

}  // namespace odradek::cli
