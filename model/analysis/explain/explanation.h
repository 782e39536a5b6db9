// What of all that has led to something is worth telling, and what of it first.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "model/analysis/explain/chronicle.h"

namespace odradek::kafka::explain {

struct ToldStep {
    CausalGraph::Step step{0};
    std::vector<Saying> notes;  // Those that are about it.
    // Without it, it would not have come to it. Of what was done to the cluster that was tried; of
    // the rest it means that all that was done led to what proves it through this step only.
    bool inevitable{false};
    bool aside{false};    // It has led there too, but nobody misses it.
    std::size_t rank{0};  // 0: matters most. Who has little room tells the first ranks only.
};

// Of steps of the timeline: whether it took them.
using Tried = std::map<std::uint32_t, bool>;

// Those that may have led to what the chronicle was asked about.
std::set<std::uint32_t> timeline_behind(Chronicle const& chronicle);

// Of what was said, that which is about what the chronicle was asked.
std::vector<Saying> about_it(Chronicle const& chronicle, std::vector<Saying> const& notes);

// All that led there, in the order in which it happened. Deeds that it did not take, and what was
// before the others, are told last.
std::vector<ToldStep> explain(Chronicle const& chronicle, Tried const& tried = {});

}  // namespace odradek::kafka::explain
