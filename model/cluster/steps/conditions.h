// Conditions of `when`, `sometimes` and `never`, as data: each keeps what it has seen so far.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "model/scenario/conditions/matching.h"
#include "model/scenario/scenario.h"
#include "sim/time.h"

namespace odradek::kafka {

// Says what metrics are now.
struct MetricSource {
    using Value = std::function<std::optional<std::int64_t>(MetricCondition const&)>;

    MetricSource() = default;
    template <class Function>
    MetricSource(Function is, std::uint64_t of_metadata = 0) : value(is), metadata(of_metadata)
    {
    }

    Value value;  // Nothing when there is none yet.
    // While this is the same, so is what the controllers know; 0: they may know more each time.
    std::uint64_t metadata{0};
};

class ConditionState {
public:
    enum class Truth : std::uint8_t { no, unknown, yes };
    // An event or a metric of the condition, in the order of the file.
    struct Leaf {
        MetricCondition const* metric{nullptr};  // Null: an event.
        std::int64_t seen{0};                    // The event: how often.
        std::optional<sim::Instant> since;       // The metric: the case without a break since then.
        bool of_metadata{false};                 // It changes only with what the controllers know:
        std::uint64_t metadata{0};               // then it was asked for last,
        std::optional<std::int64_t> value{};     // and was this.
        std::int64_t total{0};                   // Like `seen`, but never reset.
    };

    // The condition must outlive the state. A comparison is `without_value` while its metric has no
    // value; "not" leaves an unknown result unknown.
    explicit ConditionState(Condition const& condition, Truth without_value = Truth::no);

    // Takes note of something that happened.
    void see(Observation const& fact, Names const& names);
    // Marks the kinds of facts that count for it. Others need not be shown to it.
    void mark_kinds(std::vector<bool>& kinds) const;
    // Nothing else can make it true.
    bool waits_for_event() const { return waits_for_event_; }
    // Is it the case now? Metric conditions with `holds` need to be asked whenever something
    // changed.
    bool holds(sim::Instant now, MetricSource const& metrics);
    // The first time after `time` at which a true comparison will have held for long enough.
    std::optional<sim::Instant> due_after(sim::Instant time) const;
    // The time after `time` at which a `holds` makes it become true, if nothing changes.
    std::optional<sim::Instant> becomes_true_at(sim::Instant time,
                                                MetricSource const& metrics) const;
    std::vector<Leaf> const& leaves() const { return leaves_; }
    // True once each time the condition becomes the case; an event condition counts anew after
    // that. Where nothing but events can make it so, it is not looked at before one has.
    bool became_true(sim::Instant now, MetricSource const& metrics)
    {
        return times_became_true(now, metrics) != 0;
    }
    // Events at one instant, such as the elections after a crash, each count.
    std::int64_t times_became_true(sim::Instant now, MetricSource const& metrics);
    bool is_quiet() const { return waits_for_event_ && pending_ == 0; }  // It cannot become true.
    // The broker at which the last matching event occurred, if another process reported it.
    std::optional<BrokerId> location() const { return location_; }
    // The client that sent the last matching external request.
    std::optional<std::uint32_t> requester() const { return requester_; }

private:
    struct Event {
        EventMatcher is;
        std::size_t leaf{0};
    };
    void collect(Condition const& condition, std::vector<Event>& events);
    void reset_events();
    Truth evaluate(Condition const& condition, std::size_t& leaf, sim::Instant now,
                   MetricSource const& metrics);

    Condition const* condition_;
    Truth without_value_;
    std::shared_ptr<std::vector<Event> const> events_;  // Copies share what does not change.
    std::vector<Leaf> leaves_;
    std::optional<std::uint32_t> requester_;
    std::optional<BrokerId> location_;
    bool was_true_{false};
    bool only_events_{false};      // It has no metric.
    bool waits_for_event_{false};  // Nothing else can make it true,
    std::int64_t pending_{0};      // and they have, so often, since it was looked at last.
};

}  // namespace odradek::kafka
