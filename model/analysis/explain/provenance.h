// Why a cluster is as it is: of each piece of its state, the steps that have made it so; and of
// what is decided but not committed yet, the step that decided it.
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

    // Who changed it last, and the last who had something to say about it since.
    std::vector<Step> const& of(Matter const& matter) const;
    std::map<Matter, std::vector<Step>> const& all() const { return last_; }
    void change(Matter const& matter, Step step) { last_[matter] = {step}; }
    void notice(Matter const& matter, Step step);

    // A decision is stated as a fact once it is committed: by the same process, and several about
    // one matter in the order in which they were taken. What one step decides of it is one
    // decision.
    void decide(std::string const& process, sim::Subject const& subject, Step step);
    // The step that has decided what is a fact now; nothing: nobody has said so.
    std::optional<Step> settle(std::string const& process, Matter const& matter);
    // Whatever it has decided and not committed counts no more.
    void forget_decisions(std::string const& process);

private:
    std::map<Matter, std::vector<Step>> last_;
    std::map<std::pair<std::string, sim::Subject>, std::deque<Step>> decided_;
};

}  // namespace odradek::kafka::explain
