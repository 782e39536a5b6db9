// The implementation of a Simulation: a cluster that advances event by event, and checks the test's
// properties in between.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/cluster/steps/derived_events.h"
#include "sim/storage/storage.h"
#include "tools/library/applied_steps.h"
#include "tools/library/change_detector.h"
#include "tools/library/client_history.h"
#include "tools/library/library_access.h"
#include "tools/library/property_set.h"

namespace odradek {

class ClientCalls;

class Simulation::State {
public:
    // The shrinker's runs need no causes, and can end unfinished. In a control, apply() does
    // nothing. The debugger starts before the first event, and keeps no history.
    enum class Mode : std::uint8_t { test, last_rerun, rerun, control, debug };

    // `repeat` is the command that repeats the run as long as no step is applied.
    State(std::shared_ptr<kafka::Scenario const> const& scenario, std::uint64_t seed, Mode mode,
          std::string repeat = {}, std::unique_ptr<sim::Storage> storage = {});
    State(State const& other);
    State& operator=(State const&) = delete;
    ~State();

    void add_property(PropertySet::Kind kind, std::string name, Property property);
    void run_for(sim::Duration duration);
    sim::Duration run_until(Property condition, sim::Duration timeout);
    std::vector<std::string> apply(std::string_view json);
    Run const& finish();
    void require_copyable() const;
    // Describes the violated and unchecked properties that no finish() has reported, or is empty.
    std::string unreported() const;
    // The JSON of this scenario, which also names the properties that have been violated.
    std::string saved_text(kafka::Scenario scenario) const;
    void leave_unreported_to_client() { fails_if_unreported_ = false; }

    // -- For ClientCalls. `call` is for error messages.
    ClientCalls& calls() const { return *calls_; }
    void add_client(std::string_view call, std::string const& name, std::string const& json);
    bool accepts_steps() const;
    // Advances to the next time at which no other event is due, for add_step() and
    // pass_step_time().
    sim::Instant reach_free_time(std::string_view call);
    std::uint32_t add_step(kafka::Step step) { return steps_.add(std::move(step), cluster_); }
    void pass_step_time(sim::Instant time);
    void wait_for_call(std::string_view call, std::function<bool()> const& has_ended);

    // Handles one event. Returns false when the run is over, or the awaited condition is true.
    bool step();

    View const& view() const { return view_; }
    ViewSource const& view_source() const { return source_; }
    kafka::Cluster const& cluster() const { return cluster_; }
    kafka::Cluster& cluster() { return cluster_; }
    AppliedSteps const& steps() const { return steps_; }
    AppliedSteps& steps() { return steps_; }
    PropertySet const& properties() const { return properties_; }
    bool is_finished() const { return run_.has_value(); }
    kafka::RunResult const& result() const { return result_; }  // Requires finish().
    // The last event's observations, with the events that are derived from them. Only in the
    // debugger's mode.
    std::span<kafka::Observation const> last_observations() const;

private:
    void listen();
    void require_running(std::string_view call) const;
    void check(StateChanges changes);
    void pass_time(sim::Instant time);
    void advance(sim::Instant time);
    void require_outside_listener(std::string_view call) const;
    void close_storage();

    Mode mode_;
    bool fails_if_unreported_{mode_ == Mode::test};
    std::string repeat_;
    std::unique_ptr<sim::Storage> storage_;
    kafka::Cluster cluster_;
    ClientHistory history_;
    ChangeDetector changes_{cluster_};
    ViewSource source_{cluster_, &history_, &changes_.metadata()};
    View view_{source_};
    AppliedSteps steps_;
    PropertySet properties_;
    std::shared_ptr<ClientCalls> calls_;
    // The time that apply() has taken. The next wait is that much shorter, to end at a round time.
    sim::Duration lead_{};
    kafka::RunResult result_;
    std::optional<Run> run_;

    struct LastObserved {
        kafka::DerivedEvents derived;
        std::uint64_t event{0};
        std::vector<kafka::Observation> observations;
    };
    LastObserved observed_;
};

}  // namespace odradek
