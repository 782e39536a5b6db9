// Runs the table for one scenario, and decides each finding by comparing it with the control.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "tools/assess/findings/remedy_search.h"
#include "tools/assess/runs/reference_runs.h"
#include "tools/assess/verdict/assessment.h"

namespace odradek::cli::assess {

// The control has the last one, and a remedy the first that suffices. Our choice: two ordinary
// upgrades, and one so large that the resource should no longer limit anything.
inline constexpr std::array<std::int64_t, 3> hardware_factors{2, 4, 16};

class Round {
public:
    using Experiment = kafka::explain::Experiment<std::unique_ptr<Trials>>;

    // Fills in the plan, the rows and the findings of `result`, which outlives the round.
    Round(Assessment& result, Workers& workers);
    void run_table();
    bool decide_unfinished();  // Returns false if no finding was.
    void search_races();

    Assessment& result() { return result_; }
    std::vector<SafeSetting> const& settings() const { return settings_; }
    Trials& trials(ChangeSet changes);
    // The changes up to this tier, without those that keep the application from working.
    ChangeSet const& harmless_changes(SafeSetting::Tier tier);

    // The first runs of the cases that had the harm.
    std::vector<RunKey> runs_of(Finding const& finding, std::size_t count) const;
    std::size_t max_runs_of(Finding const& finding) const;
    Recurrence recurrence(Finding const& finding, ChangeSet const& changes,
                          std::vector<RunKey> const& runs);
    // This and the next two are in round_hardware.cpp.
    ChangeSet larger_hardware(Exhaustions const& exhausted, std::int64_t factor) const;

private:
    std::vector<kafka::explain::Change> add_hardware_changes();  // Returns all changes.
    Exhaustions exhaustions_of(Finding const& finding);
    void run_row(std::size_t index);
    void compare_row(std::size_t index);
    // These three are in round_excess.cpp.
    void find_excesses(std::size_t row);
    // `control_value` gives the control's figure for one of the row's runs, if it has one.
    std::optional<Finding> suspected_excess(
        std::size_t row, Measure measure,
        std::function<std::optional<std::int64_t>(RunKey const&)> const& control_value);
    void name_settings(Finding& finding);
    // These three are in round_reference.cpp.
    void compare_with_reference(std::size_t row);
    void decide_if_new(Finding& finding);
    Counts reference_counts(Finding& finding);
    void add_findings(RunKey const& key, Sample const& sample);
    Evidence evidence_of(Finding const& finding) const;
    Counts counts_of(Finding& finding, ChangeSet const& hardware = {});
    void decide(Finding& finding);
    std::optional<Comparison> compare_harmed_runs(Finding const& finding, ChangeSet const& control,
                                                  bool only_first);
    bool has_cause_after_one_fault(ChangeSet const& control, Harm const& harm);
    Recurrence race_recurrence(Finding const& race, ChangeSet const& changes, unsigned runs);

    Assessment& result_;
    Workers& workers_;
    std::vector<SafeSetting> settings_;
    std::map<std::pair<kafka::Hardware, std::int64_t>, std::size_t> hardware_;  // By factor.
    Experiment experiment_;
    std::map<SafeSetting::Tier, ChangeSet> harmless_;
    std::unique_ptr<ReferenceRuns> reference_;  // Created on first use.
    std::set<std::size_t> uncompared_;  // The rows whose only gap is the pending comparison.
    ChangeSet last_named_;              // The settings of the latest excess.
};

}  // namespace odradek::cli::assess
