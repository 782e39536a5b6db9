// Tracks which steps (nodes of the CausalGraph) produced each piece of cluster state (a Matter),
// and which step made each uncommitted decision.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/analysis/explain/causal_graph.h"
#include "model/base/words/matter.h"
#include "sim/trace/note.h"

namespace odradek::kafka::explain {

class Provenance {
public:
    using Step = CausalGraph::Step;

    // The last step that changed the state, and the last step that noticed it since then.
    std::vector<Step> const& of(Matter const& matter) const;
    std::map<Matter, std::vector<Step>> const& all() const { return last_; }
    void change(Matter const& matter, Step step) { last_[matter] = {step}; }
    void notice(Matter const& matter, Step step);

    // Records an uncommitted decision. A process reports it as an observation once it is committed,
    // in order for each subject. Several decisions about one subject in one step count as one.
    void decide(std::string const& process, sim::Subject const& subject, Step step);
    // Returns the step that decided the change that is now committed, if one was recorded.
    std::optional<Step> settle(std::string const& process, Matter const& matter);
    // Discards the process's uncommitted decisions.
    void forget_decisions(std::string const& process);

private:
    std::map<Matter, std::vector<Step>> last_;
    std::map<std::pair<std::string, sim::Subject>, std::deque<Step>> decided_;
};

}  // namespace odradek::kafka::explain
