// Changes a scenario, reruns it and compares. Every cause that rests on a rerun, and every remedy,
// is established here. The caller defines a run, and when its outcome counts as cured.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "model/scenario/scenario.h"

namespace odradek::kafka::explain {

// One edit of a scenario.
struct Change {
    std::string key;            // Kafka's name, a field of the scenario, or a protocol switch.
    std::string value{};        // Before the edit; empty if it has no short form.
    std::string replacement{};  // After the edit; empty if the edit removes the setting.
    std::string place{};        // "topic orders"
    std::string pointer{};      // In the scenario file: "/topics/orders/config/retention.ms".
    std::function<void(Scenario&)> apply{};
};

using ChangeSet = std::vector<std::size_t>;  // Indexes of changes.

template <class Outcome>
class Experiment {
public:
    // A variation is another seed, timing or fault, numbered by the caller.
    using Run = std::function<Outcome(Scenario changed, int variation)>;
    using Test = std::function<bool(ChangeSet const&)>;

    Experiment(Scenario scenario, std::vector<Change> changes, Run run)
        : scenario_(std::move(scenario)), changes_(std::move(changes)), run_(std::move(run))
    {
    }

    Change const& change(std::size_t index) const { return changes_.at(index); }

    ChangeSet all_changes() const
    {
        ChangeSet all(changes_.size());
        std::iota(all.begin(), all.end(), 0);
        return all;
    }

    Scenario changed(ChangeSet const& applied) const
    {
        Scenario scenario = scenario_;
        for (std::size_t const index : applied)
            change(index).apply(scenario);
        return scenario;
    }

    // Runs each combination once.
    Outcome const& outcome(ChangeSet const& applied, int variation = 0)
    {
        std::pair const key{applied, variation};
        auto const known = outcomes_.find(key);
        return known != outcomes_.end()
                   ? known->second
                   : outcomes_.emplace(key, run_(changed(applied), variation)).first->second;
    }

    // Null if that combination has not run.
    Outcome const* known_outcome(ChangeSet const& applied, int variation = 0) const
    {
        auto const known = outcomes_.find({applied, variation});
        return known != outcomes_.end() ? &known->second : nullptr;
    }

    // Saves the run of a combination whose outcome the caller already has.
    void add_outcome(ChangeSet const& applied, int variation, Outcome known)
    {
        outcomes_.try_emplace({applied, variation}, std::move(known));
    }

    // Bisects `all` for the changes that are a cure alone. One change can undo the effect of
    // another, so a part that does not help is split too, while nothing has been found and
    // `insists` returns true.
    static ChangeSet single_cures(ChangeSet const& all, Test const& helps, Test const& cures,
                                  std::function<bool()> const& insists)
    {
        ChangeSet found;
        std::deque<ChangeSet> promising{all};
        std::deque<ChangeSet> others;
        while (!promising.empty() || (found.empty() && !others.empty() && insists())) {
            std::deque<ChangeSet>& queue = promising.empty() ? others : promising;
            ChangeSet const part = std::move(queue.front());
            queue.pop_front();
            if (part.size() == 1 && cures(part))
                found.push_back(part.front());
            if (part.size() < 2)
                continue;
            auto const middle = part.begin() + std::ssize(part) / 2;
            for (ChangeSet const& half :
                 {ChangeSet(part.begin(), middle), ChangeSet(middle, part.end())})
                (helps(half) ? promising : others).push_back(half);
        }
        return found;
    }

    // Removes each change that the cure does not need, and prefers to keep those at the end. Empty
    // if all of them together are no cure. The empty set must not be one.
    static ChangeSet smallest_cure(ChangeSet cure, Test const& cures)
    {
        if (cure.empty() || !cures(cure))
            return {};
        for (std::size_t size = cure.size(); size > 1;) {
            size = (size + 1) / 2;
            for (std::size_t first = 0; first < cure.size();) {
                ChangeSet fewer;
                for (std::size_t i = 0; i < cure.size(); ++i)
                    if (i < first || i >= first + size)
                        fewer.push_back(cure[i]);
                if (!fewer.empty() && cures(fewer))
                    cure = std::move(fewer);
                else
                    first += size;
            }
        }
        return cure;
    }

private:
    Scenario scenario_;
    std::vector<Change> changes_;
    Run run_;
    std::map<std::pair<ChangeSet, int>, Outcome> outcomes_;
};

}  // namespace odradek::kafka::explain
