// Computes a run's metrics from observations. It never affects the run.
#pragma once

#include <cstddef>
#include <optional>

#include "model/cluster/extension_monitor.h"
#include "model/cluster/figures/client_errors.h"
#include "model/cluster/figures/external_figures.h"
#include "model/cluster/figures/group_figures.h"
#include "model/cluster/figures/outage_figures.h"
#include "model/cluster/figures/reading_figures.h"
#include "model/cluster/figures/throttle_figures.h"
#include "model/cluster/figures/topic_limits.h"
#include "model/cluster/figures/transaction_figures.h"
#include "model/cluster/result.h"
#include "model/cluster/situation.h"
#include "sim/containers/cloned.h"

namespace odradek::kafka {

// Adds an observation or a derived event to the counts of elections, ISR changes and truncations.
void count_event(Observation const& event, RunResult& result);

class Figures {
public:
    void see(sim::Instant now, Observation const& observation);
    // True if the observation concerns an external client's records. Do not pass it to see() then.
    bool observe_external(sim::Instant now, Observation const& observation, Names const& names);
    // Records that a client process ended without emitting an observation.
    void gone(sim::Instant now, std::uint32_t client) { groups_.gone(now, client); }

    // A group's partitions need no consumer after its `stop`.
    void plan_stops(Scenario const& scenario) { groups_.plan_stops(scenario); }

    // Enables the per-record measurement of consumed records.
    void measure_reading(sim::Instant start_date) { reading_.emplace(start_date); }

    // Starts the periodic sampling of group lag for a run of this length. Samples are taken between
    // events.
    void begin_looks(sim::Duration length);
    // The same for a run of unknown length. The interval starts at 1 s and doubles as the run
    // grows, which bounds the number of samples.
    void begin_open_ended_looks();
    std::optional<sim::Instant> next_sample() const { return next_sample_; }
    void sample(sim::Instant time, Situation const& cluster);

    GroupFigures const& groups() const { return groups_; }
    // Only for a simulated cluster, because it needs fault notifications and the internal state.
    OutageFigures& outages() { return outages_; }
    OutageFigures const& outages() const { return outages_; }
    TransactionFigures const& transactions() const { return transactions_; }
    ThrottleFigures const& throttled() const { return throttled_; }
    ExternalFigures const& external() const { return external_; }
    ClientErrors const& failures() const { return failures_; }
    TopicLimitFigures& limits() { return limits_; }
    TopicLimitFigures const& limits() const { return limits_; }
    // Null: not measured.
    ReadingFigures const* reading() const { return reading_ ? &*reading_ : nullptr; }
    using Monitors = std::vector<sim::Cloned<ExtensionMonitor>>;
    Monitors& monitors() { return monitors_; }
    Monitors const& monitors() const { return monitors_; }

private:
    void observe_infrequent(sim::Instant now, Observation const& observation);

    Monitors monitors_;
    GroupFigures groups_;
    OutageFigures outages_;
    TransactionFigures transactions_;
    ThrottleFigures throttled_;
    ExternalFigures external_;
    ClientErrors failures_;
    TopicLimitFigures limits_;
    std::optional<ReadingFigures> reading_;
    sim::Duration interval_{};
    bool open_ended_{false};
    std::optional<sim::Instant> next_sample_;
};

}  // namespace odradek::kafka
