// Groups partitions that have the same settings, and the same placement up to symmetry.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/base/protocol/types.h"
#include "tools/assess/explore/space/baseline.h"
#include "tools/assess/explore/space/reduction.h"

namespace odradek::kafka {
class Cluster;
}

namespace odradek::cli::explore {

// Observed in a run without faults.
struct Placement {
    struct Partition {
        Replicas replicas;
        std::uint64_t acknowledgements{0};
        std::uint64_t weak_acknowledgements{0};  // Without acks=all.
    };
    struct InternalTopic {
        std::vector<Replicas> partitions;
        std::int32_t min_isr{1};
    };
    std::map<std::string, std::vector<Partition>> topics;  // Without internal topics.
    std::map<std::string, InternalTopic> internal;
    std::optional<std::size_t> controller;  // The active one.
};

// Classes for which these are equal lose data alike, and so share their findings.
struct ClassSettings {
    std::size_t replicas{0};
    std::size_t racks{0};  // 0 if a replica has none.
    Durability durability;

    std::string text() const;  // "3 replicas in 3 racks, min.insync.replicas=2, acks=all"
    auto operator<=>(ClassSettings const&) const = default;
};

struct PartitionClass {
    ClassSettings settings;
    std::set<std::string> topics;
    std::size_t partitions{0};
    Subject full;                     // Its partition represents the class.
    Subject reduced;                  // Only that partition, with little traffic.
    bool assumes_producer{false};     // The topic has no producer, so a default one was added.
    bool is_after_operations{false};  // It belongs to the cluster that the timeline leaves.

    bool is_internal() const { return !full.client_topic.empty(); }
    std::string description() const
    {
        return settings.text() + (assumes_producer ? ", assumed default producer" : "") +
               (is_after_operations ? ", after the operations" : "");
    }
};

Replicas broker_numbers(std::vector<kafka::BrokerId> const& brokers);
std::vector<Server> servers_of(kafka::Cluster const& cluster);
std::optional<std::size_t> active_controller(kafka::Cluster const& cluster);

ClassSettings class_settings(Subject const& reduced);

// Equal for symmetric placements.
std::string placement_key(Replicas const& replicas, FaultSpace const& space);

std::vector<PartitionClass> classify(Baseline const& baseline, Placement const& placement,
                                     FaultSpace const& space);

}  // namespace odradek::cli::explore
