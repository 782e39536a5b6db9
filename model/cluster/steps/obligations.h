// The state of a property with `notFollowedBy`. Each occurrence of `when` opens an obligation. The
// follow-up with the same key meets it, unless the deadline has passed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/check/history.h"
#include "model/cluster/steps/conditions.h"

namespace odradek::kafka {

struct Obligation {
    Labels key;      // The values of the fields in `match`.
    Labels subject;  // The key, and the partition, group and client of its event.
    check::Moment opened;
    sim::Instant deadline;
};

class Obligations {
public:
    // The property must outlive this object and its copies.
    explicit Obligations(Sometimes const& property);

    void see(Observation const& observation, Names const& names, check::Moment now);
    // Evaluates the metrics of `when` and of the follow-up, each with its own source.
    void check_metrics(MetricSource const& of_trigger, MetricSource const& of_follow_up,
                       check::Moment now);
    bool has_metrics() const { return has_metrics_; }
    // Removes the obligations whose deadline is before `time`, and returns them.
    std::vector<Obligation> take_missed(sim::Instant time);
    // The next time at which a deadline has passed, or a `holds` has expired.
    std::optional<sim::Instant> next_check(sim::Instant time) const;

    std::uint64_t opened() const { return opened_; }
    // By age, and so by deadline.
    std::map<std::uint64_t, Obligation> const& open() const { return open_; }
    // An occurrence of `when` that a running `holds` will cause if nothing changes.
    std::optional<sim::Instant> pending_trigger(sim::Instant time,
                                                MetricSource const& of_trigger) const;

private:
    // Obligations of one key that have seen the same part of their follow-up.
    struct Waiting {
        ConditionState follow_up;
        std::vector<std::uint64_t> numbers;
    };

    void add(Labels const& key, Labels const& subject, std::int64_t times, check::Moment now);
    Labels subject_of(Observation const& observation, Names const& names, Labels key) const;
    // Returns true if the follow-up has occurred.
    bool meets(Waiting& waiting, sim::Instant time, MetricSource const& metrics);

    Sometimes const* property_;
    std::vector<std::string> key_fields_;
    std::vector<EventMatcher> trigger_events_;
    std::vector<EventMatcher> follow_up_events_;
    ConditionState fresh_trigger_;
    ConditionState fresh_follow_up_;
    bool has_metrics_{false};
    std::map<Labels, ConditionState> triggers_;
    std::map<Labels, std::vector<Waiting>> waiting_;
    std::map<std::uint64_t, Obligation> open_;
    std::uint64_t opened_{0};
};

}  // namespace odradek::kafka
