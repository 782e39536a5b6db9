// The adaptations of the search to tiered storage, share groups and separate disks.
#pragma once

#include <string>
#include <vector>

#include "tools/assess/explore/space/baseline.h"
#include "tools/assess/explore/space/branches.h"

namespace odradek::kafka {
class Cluster;
}

namespace odradek::cli::explore {

// Names the feature that this kind of fault needs, such as "tiered storage". Empty if the scenario
// can have the fault.
std::string_view missing_feature(FaultKind kind, kafka::Scenario const& scenario);

// Makes the features active within the few seconds before the first fault.
void prepare_features(Baseline& baseline, Traffic traffic);
// Keeps the topics and settings that the features need.
void reduce_features(kafka::Scenario& reduced, Subject const& full);

// Whether the topic rolls segments within a run. A power loss can then keep a new segment, and lose
// the end of the previous one.
bool rolls_during_search(Subject const& subject);
bool loses_writes_at_random(kafka::Scenario const& scenario);
// Our choice: a segment then has a few records of the reduced traffic.
inline constexpr sim::Duration roll_interval{2'000'000'000};
// Between the repetitions of a fault, so that each meets another roll and phase of the timers.
inline constexpr sim::Duration sample_spacing{2'500'000'000};

void set_on_all_brokers(kafka::ClusterSpec& cluster, std::string const& key,
                        std::string const& value);

// Whether some of the subject's records should be only in the remote store.
bool expects_remote_records(Subject const& subject);
FeatureState feature_state(Subject const& subject, kafka::Cluster const& cluster);

// The ID of the workload's first member; empty if it has none.
std::string first_transactional_id(kafka::Workload const& workload);

// Selects by a name that can have any characters.
kafka::SelectorTerm named_term(kafka::SelectorKind kind, std::string name);
// Adds the roles of the coordinators of consumer groups and transactions.
void add_client_coordinators(FeatureState& state, kafka::Cluster const& cluster);

std::vector<std::string> features_not_covered(kafka::Scenario const& scenario);

}  // namespace odradek::cli::explore
