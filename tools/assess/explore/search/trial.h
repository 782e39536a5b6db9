// A run that records the moments (events such as an election or an ISR change) at which another
// fault could begin. A copy runs independently.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/cluster/cluster.h"
#include "tools/assess/explore/search/symptoms.h"
#include "tools/assess/explore/space/timings.h"
#include "tools/assess/findings/time_budget.h"
#include "tools/cli/output/phase_progress.h"

namespace odradek::kafka::explain {
class IncidentWatch;
}

namespace odradek::cli::explore {

// The work of all phases and threads, including runs whose results were not needed.
struct SearchCost {
    std::atomic<std::uint64_t> runs{0};  // Without the reruns that find causes.
    std::atomic<std::uint64_t> events{0};
    std::atomic<std::uint64_t> cause_events{0};  // In those reruns.
};

// Counts the events of one thread from now on. Unlike SearchCost, that is deterministic.
class EventCounter {
public:
    EventCounter();
    std::uint64_t events() const;

private:
    std::uint64_t start_;
};

struct Finding;

struct Context {
    FaultSpace space;
    OutageLimit outage;
    // How much longer an outage could last with another timing of the same faults.
    sim::Duration outage_margin;
    unsigned max_faults{0};
    bool keep_going{false};
    bool quiet{false};
    // A sampled run that stays inconclusive for a known cause has a symptom instead of a gap.
    bool reports_explained_doubts{false};
    std::shared_ptr<CampaignRunner> runner;
    // False with --no-shortcuts: no run ends early, and no class or remedy is skipped.
    bool shortcuts{true};
    std::shared_ptr<SearchCost> cost{std::make_shared<SearchCost>()};
    std::function<void(Finding const&)> on_confirmed{[](Finding const&) {}};

    void progress(std::string const& line) const;
    void count_events(std::uint64_t events) const;
    // For runs of the full scenario: finding a cause can take minutes, and reports no progress.
    PhaseProgress begin_phase(std::string phase) const;
    void check_budget() const { throw_if_stopped(*runner); }
    // For a search for causes, which calls it before each event.
    std::function<bool()> stop_condition() const;
    // A reduced scenario with faults, for a run that is not saved.
    kafka::Scenario branch_scenario(Subject const& reduced, Faults const& faults) const;
    // Records the verdict and the causes of a cluster that has run `scenario` to its end. Without
    // a watch, finding the causes needs a replay.
    void conclude(kafka::Cluster& cluster, std::shared_ptr<kafka::Scenario const> scenario,
                  RunRecord& record, kafka::explain::IncidentWatch* watch = nullptr) const;
};

// All kinds of fault that apply. They outlast the scenario's timeouts, its bounds and `outage`.
Context default_context(kafka::Scenario const& scenario, std::shared_ptr<CampaignRunner> runner,
                        std::optional<sim::Duration> outage = {});

// Copies share reference counts, so they must stay on one thread.
class Trial {
public:
    // `scenario` is the subject's, with faults.
    Trial(Subject const& subject, kafka::Scenario scenario, Context const& context);

    // Detects causes during the run, which saves a replay if it fails. Call it first, and neither
    // copy nor move the trial.
    void watch_incidents();
    // Runs to just before `time`, and restarts the recording of moments there.
    void advance_to(sim::Instant time);
    // The scenario must differ only in additional steps.
    void extend(kafka::Scenario longer);
    // Runs until the moment occurs, and returns the state there. Empty if it does not occur.
    std::optional<State> await(Moment moment, sim::Instant until = sim::Instant::never());
    // The same for the first fault, in a new trial of open_ended().
    std::optional<State> await_first(Moment moment);
    RunRecord finish();

    std::vector<State> const& moments() const { return moments_; }
    kafka::Cluster const& cluster() const { return cluster_; }
    std::set<NearMiss> near_misses(Faults const& faults) const;

private:
    void run_while(std::function<bool()> const& condition);
    void observe(kafka::check::Fact const& fact);
    void observe_quorum(kafka::check::Fact const& fact);
    bool begins_segment(kafka::TopicPartition partition, kafka::Offset offset) const;
    void mark(Moment::Kind kind, sim::Duration delay = {});

    Subject const& subject_;
    Context const& context_;
    std::shared_ptr<kafka::Scenario const> scenario_;  // With the steps of extend().
    kafka::Cluster cluster_;
    std::shared_ptr<kafka::explain::IncidentWatch> watch_;
    State state_;
    // Some producer uses acks=0 or acks=1. Only its acknowledgements then count as moments.
    bool has_weak_acks_;
    bool awaits_roll_{false};
    std::vector<State> moments_;
    std::optional<kafka::Offset> first_new_offset_;  // Since the last fault or partition change.
    std::optional<std::uint32_t> committing_client_;
    std::string lock_holder_;
    std::set<kafka::BrokerId> empty_voters_;
    bool has_uninformed_vote_{false};
    std::set<std::int32_t> ineligible_replicas_;  // At any time since the faults could begin.
};

// The subject's scenario, with clients that run for longer than any combination of faults.
kafka::Scenario open_ended(Subject const& subject);

}  // namespace odradek::cli::explore
