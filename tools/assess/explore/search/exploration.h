// Searches each class of equivalent partitions in a reduced scenario (one partition with little
// traffic), and confirms the findings on the user's full scenario.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tools/assess/explore/search/class_search.h"
#include "tools/assess/explore/search/reproduction.h"
#include "tools/assess/explore/search/timing_search.h"
#include "tools/assess/explore/space/classes.h"
#include "tools/cli/host/exit_code.h"

namespace odradek::cli::explore {

// A change of settings that prevents a finding.
struct Remedy {
    // Whether another combination of the same number of faults has the symptom despite the change.
    enum class Others : std::uint8_t { not_searched, none_found, found };

    std::string change;
    kafka::Scenario scenario;           // The full scenario with the change and the same faults.
    std::set<std::string> remaining{};  // Other failures of that run.
    Others others{Others::not_searched};
    std::set<std::string> operations{};  // Needed in a running cluster, besides the new values.
    std::string file{};
};

struct Finding {
    kafka::Finding symptom;
    kafka::Finding reduced_symptom;
    std::size_t origin{0};  // The class that the faults are aimed at.
    // The classes that show the same symptom with the same number of faults. For a loss, duplicates
    // or an outage, only classes with the durability settings of `origin` are grouped.
    std::set<std::size_t> classes;
    Faults faults;  // Timed for the full scenario.
    Faults reduced_faults;
    std::optional<RaceTiming> race;  // Set if the search over timings found it.
    Recurrence recurrence;
    Reproduction full;
    std::optional<Subject>
        reseeded;  // Replaces the subject of the class if another seed confirmed it.
    // A confirmation run that had a violation, though not necessarily with this symptom.
    std::optional<std::pair<Reproduction, Faults>> other_failure;
    kafka::Scenario reduced;
    bool confirmed{false};
    unsigned attempts{0};  // Confirmation runs on the full scenario.
    bool remedies_tried{false};
    std::optional<Remedy> remedy;
    std::string file;
    std::string reduced_file;

    bool is_failure() const { return confirmed && fails_search(symptom); }
    // False if only the full scenario has shown it, as with the timeline of the file.
    bool is_searched() const { return !reduced_faults.empty(); }
};

struct Exploration {
    Context context;
    Baseline baseline;
    Placement placement;
    std::vector<PartitionClass> classes;
    std::vector<Coverage> coverage;  // By class.
    std::vector<Finding> findings;
    std::uint64_t race_runs{0};  // In the search over timings.
    AcceptedFailures accepted;
    std::vector<std::string> gaps;  // Reasons why the search is incomplete. Each rules out a pass.
    std::string run_options;        // Needed to run the saved scenarios.

    // An unconfirmed finding in the reduced scenario of a class.
    Finding candidate(std::size_t origin, Faults const& faults, kafka::Finding const& symptom,
                      std::optional<RaceTiming> const& race = {}) const;
    void measure(Finding& finding) const;  // Sets its recurrence.
    // Records a run of the full scenario that was not aimed at a class.
    void add_failures(Reproduction const& full, Faults const& faults);

    std::map<std::string, std::vector<std::size_t>> findings_by_cause() const;
    unsigned faults_covered() const;  // In every class.
    std::set<std::string> user_topics() const;
    bool loses_records(RunRecord const& run) const;
    std::set<std::string> topics_of(Finding const& finding) const;
    std::size_t partitions_of(Finding const& finding) const;
    bool is_complete() const;
    ExitCode exit_code() const;
};

// Runs the full scenario without faults, to learn its servers, its placement and its classes.
RunRecord survey_cluster(Exploration& all);
// Whether the clients fail in that run. A search would only repeat that failure, in runs that last
// until every timeout has expired.
bool work_fails_without_faults(RunRecord const& run);

// Needs `context` and `baseline`, and fills in the rest.
void run_exploration(Exploration& exploration);

}  // namespace odradek::cli::explore
