// One metric bound of a scenario that has a window: what was measured between its beginning and its
// end. Latencies and counts are differences; what goes up and down is sampled. To look is no event.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/client/latency_histogram.h"
#include "model/scenario/scenario.h"
#include "sim/time.h"

namespace odradek::kafka {

class Measure {
public:
    // Between two looks at what goes up and down.
    static constexpr sim::Duration interval{100'000'000};

    // The clients or topics that the bound has selected so far.
    struct Subjects {
        std::int64_t started{1};
        std::int64_t ended{0};
    };
    // What there is to see at one moment: latencies so far, or a value; neither if nothing is there
    // yet.
    struct Reading {
        LatencyHistogram latency;
        std::optional<std::int64_t> value;
        Subjects subjects{};
    };

    Measure(sim::Instant from, sim::Instant until, bool counts)
        : until_(until), counts_(counts), next_(from)
    {
    }

    // When it wants to be shown a reading; nothing: it has seen all.
    std::optional<sim::Instant> next() const { return next_; }
    void look(sim::Instant now, Reading reading);
    bool is_open() const { return begun_ && next_; }
    // A value between two samples, which counts only for the minimum and the maximum.
    void include_in_range(std::int64_t value);

    // Latencies that were measured inside the window.
    LatencyHistogram latency() const { return last_.latency.since(first_.latency); }
    // A statistic of the values: of a count, how much was added. Nothing if there was no value.
    std::optional<std::int64_t> value(Statistic statistic) const;
    // The last value minus the first.
    std::optional<std::int64_t> increase() const;
    bool had_subject() const { return last_.subjects.started > first_.subjects.ended; }

private:
    sim::Instant until_;
    bool counts_;
    std::optional<sim::Instant> next_;
    bool begun_{false};
    Reading first_;
    Reading last_;
    std::vector<std::int64_t> samples_;  // Of what goes up and down.
    std::int64_t lowest_{INT64_MAX};     // Between the samples.
    std::int64_t highest_{INT64_MIN};
};

}  // namespace odradek::kafka
