// What a scenario expects of its runs, and whether one has kept it: the verdict.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster/result.h"
#include "model/cluster/situation.h"
#include "model/cluster/steps/watches.h"

namespace odradek::kafka {

// What end states ask of a cluster beyond its logs, whoever runs it.
class FinalState {
public:
    // What an end state lacks.
    struct Lack {
        std::string what;
        std::string partition{};  // Where it is missing, if in one.
    };

    virtual ~FinalState() = default;
    virtual MetadataImage const& image() const = 0;
    virtual bool
    has_topic(std::string const& name) const = 0;  // Or had it, until a step deleted it.
    virtual bool has_controller() const = 0;
    // How many records readers are behind; nothing: there is none.
    virtual std::optional<std::int64_t> lag() const = 0;
    virtual Lack furthest_behind() const = 0;
    // A member that is not settled, or a partition without its one owner; nothing: all is well.
    virtual std::optional<Lack> unstable_group() const = 0;
};

// `seen`: how often each `sometimes` was; `metrics`: what came of each bound. `result` has
// everything else, and gets the verdict.
void judge_expectations(Scenario const& scenario, Names const& names,
                        std::vector<std::uint64_t> const& seen,
                        std::vector<ExpectationResult> metrics, check::ClusterEnd const& end,
                        FinalState const& cluster, RunResult& result);

// The same of a simulated cluster. `watches` have counted each `sometimes`.
void judge_expectations(Watches const& watches, std::vector<ExpectationResult> metrics,
                        check::ClusterEnd const& end, Situation const& cluster, RunResult& result);

// Derives the verdict from the violations, expectations and notices. It can be called repeatedly.
void decide_verdict(RunResult& result);

// Is there a workload of consumers in a group?
bool has_group(Scenario const& scenario);
// What members of a group read by that workload; null: they are in none.
std::vector<std::string> const* topics_of_group(Workload const& workload);

}  // namespace odradek::kafka
