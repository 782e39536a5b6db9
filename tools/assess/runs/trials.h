// The runs of one configuration: the user's, the control, or one with a remedy.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tools/assess/findings/time_budget.h"
#include "tools/assess/plan/scaling.h"
#include "tools/assess/runs/sample.h"

namespace odradek::cli::assess {

// Shared by all runs of an assessment.
struct Workers {
    std::shared_ptr<CampaignRunner> runner;
    std::string phase{};  // For the progress line.
    std::uint64_t runs{0};
    std::uint64_t events{0};
    RecordScaling scaling{};  // Of the current round.
};

class Trials {
public:
    Trials(kafka::Scenario file, Plan const& plan, Workers& workers);

    kafka::Scenario const& file() const { return file_; }
    bool is_valid() const { return is_valid_; }  // Changes can contradict each other.

    void run(std::vector<RunKey> keys);  // Those that have not run yet, in parallel.
    Sample const& sample(RunKey const& key);

private:
    Setup const& setup_of(Case const& planned);

    kafka::Scenario file_;
    Plan const& plan_;
    Workers& workers_;
    bool is_valid_;
    std::optional<Setup> own_;
    std::optional<Setup> whole_;
    std::map<std::string, Setup> setups_;  // By slice.
    std::map<RunKey, Sample> samples_;
};

}  // namespace odradek::cli::assess
