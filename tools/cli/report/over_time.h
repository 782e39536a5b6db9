// A value that varies during a run, stored as a list of changes.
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
        Value value;  // Until the next change.
    };

    // The last value set for an instant wins. An unchanged value adds no entry.
    void set(sim::Instant at, Value value)
    {
        if (!changes_.empty() && changes_.back().at == at)
            changes_.pop_back();
        if (changes_.empty() || !(changes_.back().value == value))
            changes_.push_back({at, std::move(value)});
    }

    std::vector<Change> const& changes() const { return changes_; }
    bool empty() const { return changes_.empty(); }
    Value const& last() const { return changes_.back().value; }

private:
    std::vector<Change> changes_;
};

}  // namespace odradek::report
