// The status of a finding, as a function of counts. tools/manual/reference/assess.md has the rules.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>

#include "tools/assess/findings/recurrence.h"

namespace odradek::cli::assess {

// Our choice: a comparison that this many runs do not decide is `undecided`. The file then has at
// least 16 hits, or its harm is rare.
inline constexpr unsigned max_compared_runs = 8 * runs_for_rarity;

enum class Status : std::uint8_t {
    fails,
    undecided,
    deferred,  // Another finding fails, so the comparison with the control awaits the remedies.
    tuning,    // The file's settings multiply a tolerable figure, which can be intended.
    shared,    // The control suffers it as often.
    rare,      // It recurs in less than 1 of 100 runs.
    accepted,  // By `expect.allow` or --accept.
};
inline constexpr std::array status_names{"fails",  "undecided", "deferred", "tuning",
                                         "shared", "rare",      "accepted"};

// The user's other settings can help or harm, so the control runs with and without them. A third
// one has the user's settings, and more of the resources that the harmed runs have exhausted. The
// last one is the cluster before a change.
enum class Control : std::uint8_t { usual_settings, default_tuning, larger_hardware, reference };

using Comparison = std::pair<Recurrence, Recurrence>;  // The file, and its control.

// What is known of a finding before any further run.
struct Evidence {
    Recurrence recurrence{};  // In the runs of its row, or with random timings of a race.
    std::size_t max_runs{0};  // Of a comparison.
    bool is_accepted{false};
    bool is_unexplained{false};
    bool is_inconclusive{false};
    bool is_race{false};
    bool has_cause{false};
    bool is_loss{false};
    // No control can excuse it: its cause is a setting, it needs no fault, or it exceeds a bound
    // that was written for such faults.
    bool is_inexcusable{false};
    bool is_beside_failure{false};  // The result is FAIL anyway.
    bool is_brief{false};           // A comparison that a few runs do not decide is `undecided`.
    bool is_tolerable{false};       // Only for an excess.
};

// The counts that a decision can ask for. Each can cost many runs.
struct Counts {
    std::function<bool(Control)> differs;  // From the file, and from the control before it.
    // In the first `runs` runs of the file, or of a control. Both have the same seeds.
    std::function<Recurrence(std::optional<Control>, std::size_t runs)> recurrence;
    // Set if the control has the harm in each of the table's runs that had it, or in the first.
    std::function<std::optional<Comparison>(Control, bool only_first)> same_runs;
    std::function<bool(Control)> has_cause_after_one_fault;
    std::function<bool()> has_all_usual_settings;
};

struct Decision {
    Status status{Status::undecided};
    Recurrence recurrence{};
    std::optional<Comparison> comparison{};
    bool is_exhaustion{false};
};

// The decision needs no control.
bool fails_by_itself(Evidence const& evidence);
Decision decide(Evidence const& evidence, Counts const& counts);

// `fails` if the finding is new, and `shared` if the reference has it at all: any change shifts the
// frequency of Kafka's own flaws.
Decision decide_novelty(Evidence const& evidence, Counts const& counts);

// A figure of a run is an excess above this value.
std::int64_t excess_limit(std::int64_t worst_of_control, std::int64_t floor);
// Here a hit is a run beyond that limit. Nothing if the control has such runs too.
std::optional<Decision> decide_excess(Evidence const& evidence, Counts const& counts);

}  // namespace odradek::cli::assess
