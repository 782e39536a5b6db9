// What changes while a run goes on, as a list of its changes.
#pragma once

#include <utility>
#include <vector>

#include "sim/time.h"

namespace odradek::report {

template <class Value>
class OverTime {
public:
    struct Change {
        sim::Instant at;
        Value is;  // Until the next change.
    };

    // Of several values of one moment the last counts. What does not change is no change.
    void set(sim::Instant at, Value value)
    {
        if (!changes_.empty() && changes_.back().at == at)
            changes_.pop_back();
        if (changes_.empty() || !(changes_.back().is == value))
            changes_.push_back({at, std::move(value)});
    }

    std::vector<Change> const& changes() const { return changes_; }
    bool empty() const { return changes_.empty(); }
    Value const& last() const { return changes_.back().is; }

private:
    std::vector<Change> changes_;
};

}  // namespace odradek::report
