// A run that can be gone through forwards and back. The world is a value: a handful of copies of it
// are kept along the way, most of them near to where somebody is, and to go back is to take the
// nearest one and run on from there.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "model/cluster/cluster.h"
#include "tools/cli/runner/runs/causes.h"

namespace odradek::cli {

// A place in a run is how many events have been handled: 0 is before the first.
class Walk {
public:
    struct Addition {
        std::uint64_t place;
        sim::Instant time;
        std::shared_ptr<kafka::Scenario const> longer;
    };
    // With the seed, it determines the run.
    struct Branch {
        std::shared_ptr<kafka::Scenario const> scenario;
        std::vector<Addition> additions{};
    };

    Walk(std::shared_ptr<kafka::Scenario const> scenario, std::uint64_t seed,
         sim::Telling telling = sim::Telling::decisions);
    Walk(Walk const&) = delete;
    Walk& operator=(Walk const&) = delete;

    kafka::Cluster& cluster() { return *now_.cluster; }
    // The scenario, with what was added to its timeline.
    kafka::Scenario const& scenario() const;
    kafka::Scenario const& whole_scenario() const;  // Also with those that come later.
    std::uint64_t place() const { return now_.cluster->events_handled(); }
    bool over() const { return now_.cluster->over(); }
    // The number of the event handled last; 0 before the first.
    std::uint64_t last_event() const { return now_.cluster->last().event.seq; }
    // What somebody had to say in the last step.
    std::vector<sim::StoryEvent> const& told() const { return hearing_.told(); }
    std::vector<sim::StoryEvent> in_words() const { return hearing_.in_words(); }

    // One event; false when the run is over.
    bool step();
    // Forwards or back. Ctrl-C stops it on the way, as it does the next one.
    void go_to(std::uint64_t place);
    // To the moment, with all that happens in it.
    void go_to(sim::Instant time);
    // The last place before this one at which somebody had something to say; 0 if there is none.
    std::uint64_t last_told_before(std::uint64_t place) const;
    // Where an event was handled, as far as the run has been seen.
    std::optional<std::uint64_t> place_of(std::uint64_t event) const
    {
        return journal_.position_of(event);
    }
    // What led to an event, in words, the first cause first, the event itself last. At most so
    // many; `all`: whether there were no more.
    struct Reasons {
        std::vector<sim::StoryEvent> events;
        bool all{true};
    };
    Reasons why(std::uint64_t event, std::size_t count);

    // More steps from here on (tools/cli/runner/loading/more_steps.h). Who goes back before this
    // place and forwards again sees them too.
    void add_steps(std::shared_ptr<kafka::Scenario const> longer);
    Branch const& branch() const { return branch_; }
    void follow(Branch branch);  // Starts again, before its first event.

    // The cluster at the end of this branch, or at an internal error. Null after an interrupt.
    kafka::Cluster const* ending();
    // The last earlier place whose event passes a test; 0 if there is none. The run is repeated on
    // another cluster, for which `test_of` makes the test.
    using Test = std::function<bool()>;
    std::uint64_t last_place_where(std::function<Test(kafka::Cluster&)> const& test_of) const;
    sim::Telling telling() const { return telling_; }

private:
    struct World {
        std::unique_ptr<kafka::Cluster> cluster;
        std::size_t additions{0};  // How many of them it has.
    };

    World copy_of(World const& world) const;
    void take(World world);
    void take_nearest(std::uint64_t place);
    void pass_to(std::uint64_t place);
    void keep_copy();
    // The next one is due so many events from here, or somewhat later.
    void plan_copy(std::uint64_t events);
    void add_what_is_due(World& world) const;

    Branch branch_;
    std::uint64_t seed_;
    sim::Telling telling_;
    World now_;
    Hearing hearing_;
    EventJournal journal_;
    // By place, as far as the run has been seen: whether somebody had something to say.
    std::vector<bool> told_at_{false};
    std::map<std::uint64_t, World> copies_;  // By place. The first is always there.
    std::uint64_t next_copy_{0};             // Where it is due.
    std::optional<World> ending_;
};

}  // namespace odradek::cli
