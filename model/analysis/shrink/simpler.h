// Ways to say less. Each function gives scenarios that are simpler than this one in one respect,
// the boldest first. Whether one still fails is for a run to say; one that cannot be is refused by
// the reader.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/scenario/scenario.h"

namespace odradek::kafka::shrink {

using Simpler = std::vector<Scenario>;

// Where it fails, and who has a replica there.
struct Spot {
    std::string topic;
    std::int32_t partition{0};
    std::vector<std::int32_t> replicas;
};

// By then a cluster is up, and its clients are at work.
inline constexpr sim::Duration settled_in{10'000'000'000};

// Until it is undone; nothing when it is not, or nobody knows.
sim::Duration length_of(Action const& action);

// -- simpler_few.cpp
// So many of the last steps (at most 3), every choice of them, in a small cluster: with one
// partition, or with as many as there were.
Simpler with_few_steps(Scenario const& scenario, std::optional<Spot> const& spot, std::size_t count,
                       bool many_partitions);
// What is done to several at the same time, as one step.
Simpler with_joined_steps(Scenario const& scenario);

// -- simpler_cluster.cpp
// Only that partition, on the same brokers.
Scenario with_one_partition(Scenario const& scenario, Spot const& spot);
// Without those that have no replica of what is told of.
Scenario without_idle_brokers(Scenario const& scenario);
Simpler with_fewer_topics(Scenario const& scenario);
Simpler with_fewer_servers(Scenario const& scenario);
Simpler with_fewer_clients(Scenario const& scenario);
// Partitions are placed by Kafka, and steps are about roles: "leader:orders-0" for "broker:2".
Simpler with_roles(Scenario const& scenario);

// -- less_luck.cpp
// Not simpler, but likelier to lose a race: slow links are always as slow as their slow messages,
// and producers send often, with one key.
Scenario with_less_luck(Scenario scenario);

// -- simpler_words.cpp
// Without one thing that is said, so that the default counts: a Kafka key, a distribution, a
// switch. `settles`: how long the end takes may be left out too.
Simpler with_less_said(Scenario const& scenario, bool settles);

// -- simpler_steps.cpp
// Only those steps.
Scenario with_steps(Scenario const& scenario, std::vector<std::size_t> const& which);
// Only what was done last, soon after the beginning: a shorter run, of which there can be more.
Simpler with_last_steps(Scenario const& scenario);
// Instead of a power loss a crash, a pause, a delay; instead of a cut one way only, or fewer links.
Simpler with_weaker_faults(Scenario const& scenario);
// Steps earlier, and closer to each other.
Simpler with_less_waiting(Scenario const& scenario);
// Faults that are over sooner.
Simpler with_shorter_faults(Scenario const& scenario);
// Not over before its faults are.
Simpler with_room_for_faults(Scenario const& scenario);
// "10s" instead of "11.206342119s".
Simpler with_rounder_times(Scenario const& scenario);
// Over soon after it has failed, or, if it does so only in the end, after its last fault.
Simpler with_sooner_end(Scenario const& scenario, std::optional<sim::Instant> failed);

}  // namespace odradek::kafka::shrink
