// The runs of an assessment: each variant of each failure, aimed at each of its targets.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/scenario/scenario.h"
#include "tools/assess/plan/failures.h"
#include "tools/assess/plan/setup.h"

namespace odradek::cli::assess {

struct Target {
    TargetKind kind{TargetKind::cluster};
    std::string name{};          // Of a topic, workload or rack.
    kafka::SelectorTerm term{};  // Each run fills in its partition or client.
    sim::Duration backlog{};     // Of a group: after a stop of this length, its polls are full.
};

struct Case {
    FailureVariant const* variant{nullptr};  // Null for the file's own faults.
    Target target{};
    std::string slice{};    // The topic that the cluster is reduced to; empty: the whole cluster.
    bool is_costly{false};  // It runs the whole of a large cluster.
};

// A case runs several times, each with its own seed and timing.
struct RunKey {
    std::size_t row{0};
    std::uint64_t repetition{0};
    std::size_t number{0};  // Of the case in its row.

    auto operator<=>(RunKey const&) const = default;
};

struct RowPlan {
    Failure const* failure{nullptr};
    std::vector<Case> cases{};
    std::vector<RunKey> runs{};
    std::string skipped{};  // The reason why the row does not apply.
};

// Our choice: twelve runs show a harm with a rate of 25 % in 97 % of all assessments.
inline constexpr std::uint64_t default_runs_per_row = 12;

struct PlanOptions {
    std::uint64_t first_seed{1};
    std::uint64_t runs{default_runs_per_row};   // The least number for a row.
    std::set<std::string, std::less<>> only{};  // Names of rows; empty: all.
    std::string symptom{};                      // Of --symptom.
    bool has_ephemeral_brokers{false};          // A rolling restart replaces their disks.
};

// The times that the lengths of faults depend on; see Setup.
struct FaultTimes {
    sim::Duration session;
    sim::Duration failover;
    sim::Duration lag;
    sim::Duration longest;
};

// They are limited. A failover takes two sessions.
inline constexpr sim::Duration max_session = max_outlasted_time / 2;
FaultTimes fault_times(Setup const& setup);

// The limits come from Kafka's defaults, so that a longer timeout does not raise its own.
struct DefaultTimeouts {
    sim::Duration session;   // Of a broker.
    sim::Duration longest;   // Of any server, or of a failover.
    sim::Duration delivery;  // A longer outage fails the sends of a producer.
};

struct Plan {
    std::uint64_t first_seed{1};
    std::string symptom;
    bool has_ephemeral_brokers{false};
    std::set<std::string> topics;  // One of each kind.
    std::vector<RowPlan> rows;
    FaultTimes times;  // Of the file. With one fault, controls and remedies get them too.
    DefaultTimeouts defaults;
    std::string reduction;             // Empty if every run has the whole cluster.
    std::vector<std::string> changes;  // The other differences from the file.

    Case const& case_of(RunKey const& key) const { return rows[key.row].cases[key.number]; }
    std::uint64_t seed_of(RunKey const& key) const
    {
        return first_seed + key.repetition * rows[key.row].cases.size() + key.number;
    }
};

// Includes the topics that steps or producers create.
std::map<std::string, kafka::Topic> user_topics(kafka::Scenario const& scenario);

Plan make_plan(kafka::Scenario const& file, PlanOptions const& options);

}  // namespace odradek::cli::assess
