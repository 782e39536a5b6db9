// Reduces a scenario to one partition with little traffic. All servers and their settings remain.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/assess/explore/space/faults.h"

namespace odradek::cli::explore {

using Replicas = std::vector<std::int32_t>;  // Broker IDs, the preferred leader first.

// A scenario without faults, and the partition that faults are aimed at.
struct Subject {
    kafka::Scenario scenario;
    std::string topic;
    std::int32_t partition{0};
    Replicas replicas;
    sim::Instant start;          // Faults can begin here: all clients are running.
    std::string client_topic{};  // For an internal topic: the topic whose clients use it.
    Replicas client_replicas{};
    // In a reduced scenario: the producers that replace transforms that repeat failed sends, and
    // the outputs of the transforms that read the topic.
    std::set<std::string> repeating_writers{};
    std::set<std::string> outputs{};
};

// Whether Kafka itself creates and writes the topic.
bool is_kafka_topic(std::string const& topic);

// The start of the topic's first producer and first consumer.
struct ClientStarts {
    std::optional<sim::Duration> producer;
    std::optional<sim::Duration> consumer;

    sim::Duration consumer_lead() const;  // Zero unless a consumer starts first.
};
ClientStarts client_starts(Subject const& subject);

Subject reduce(Subject const& full);

// Idle brokers would take most of the time of a run. Those that stay can host the internal topics.
void remove_idle_brokers(kafka::Scenario& reduced);

bool writes_topic(kafka::Workload const& workload, std::string const& topic);
bool reads_topic(kafka::Workload const& workload, std::string const& topic);  // Not a transform.
bool transforms_topic(kafka::Workload const& workload, std::string const& topic);

// Equal for topics whose reduced scenarios differ only in names and placement.
std::string settings_key(kafka::Scenario const& scenario, std::string const& topic);

// Whether two reduced scenarios write their topics alike, and `wider` has all consumers of
// `narrower`. Ignores the placement.
bool includes_behaviour(Subject const& wider, Subject const& narrower);

// Null unless the workload writes to the topic.
kafka::ConfigMap* producer_config(kafka::Workload& workload, std::string const& topic);
bool uses_topic(kafka::Workload const& workload, std::string const& topic);
bool has_producer(kafka::Scenario const& scenario, std::string const& topic);
void add_default_producer(Subject& subject);

// The effective settings of the partition, and the weakest ones of its producers.
struct Durability {
    std::int32_t min_isr{1};
    bool unclean_elections{false};
    std::string acks{"all"};
    bool idempotent{true};

    auto operator<=>(Durability const&) const = default;
};
Durability durability_of(Subject const& subject);

}  // namespace odradek::cli::explore
