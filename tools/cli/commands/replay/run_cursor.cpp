#include "tools/cli/commands/replay/run_cursor.h"

#include <algorithm>
#include <exception>
#include <utility>

#include "tools/cli/host/signals.h"
#include "tools/cli/runner/runs/stepping.h"

namespace odradek::cli {

RunCursor::RunCursor(AppliedSteps const& steps, std::uint64_t seed, sim::Telling telling)
    : telling_(telling),
      state_(
          std::make_unique<SimulationState>(steps.original(), seed, SimulationState::Mode::debug)),
      checkpoints_(*state_)
{
    state_->steps().continue_as(steps);
    resume(*state_);
}

std::unique_ptr<SimulationState> RunCursor::copy_of(SimulationState const& checkpoint) const
{
    auto copy = std::make_unique<SimulationState>(checkpoint);
    copy->steps().continue_as(state_->steps());
    return copy;
}

void RunCursor::resume(SimulationState const& checkpoint)
{
    state_ = copy_of(checkpoint);
    checkpoints_.plan(*state_, position() / 4);
    hearing_.attach(cluster(), telling_);
}

bool RunCursor::step()
{
    hearing_.forget();
    bool const continues = state_->step();
    if (position() >= is_traced_.size()) {
        journal_.add(cluster().last().event, position());
        is_traced_.push_back(!hearing_.told().empty());
    }
    if (checkpoints_.is_due(*state_)) {
        checkpoints_.add(*state_);
        checkpoints_.plan(*state_, position() / 4);
    }
    return continues;
}

// These events are known, so they need no trace. A move back is often followed by another one, so
// the copies get denser toward the target.
void RunCursor::skip_to(std::uint64_t target)
{
    auto const plan_copy = [&] { checkpoints_.plan(*state_, (target - position()) / 8 * 7); };
    cluster().listen({}, sim::Telling::nothing);
    plan_copy();
    while (position() < target && !interrupted_flag() && state_->step())
        if (checkpoints_.is_due(*state_)) {
            checkpoints_.add(*state_);
            plan_copy();
        }
    hearing_.attach(cluster(), telling_);
}

void RunCursor::go_to(std::uint64_t target)
{
    if (target < position() || (over() && target == position()))
        resume(checkpoints_.before(target));
    if (auto const known = std::min<std::uint64_t>(target, is_traced_.size() - 1);
        known > position() + 1)
        skip_to(known - 1);
    while (position() < target && !interrupted_flag() && step()) {
    }
}

void RunCursor::go_to(sim::Instant time)
{
    if (time < cluster().now())
        resume(checkpoints_.before(time));
    if (position() == 0)
        step();
    // A printed time lacks the nanoseconds.
    constexpr std::int64_t microsecond = 1'000;
    sim::Instant const last =
        time + sim::Duration{time.ns % microsecond == 0 ? microsecond - 1 : 0};
    // An added step can be the next event.
    auto const advance = [&] {
        state_->steps().schedule_due(cluster(), last);
        return !interrupted_flag();
    };
    if (advance())
        step_until(cluster(), last, [&] { return step() && advance(); });
    if (!over() && hearing_.told().empty() && cluster().now() > time)
        if (std::uint64_t const traced = last_traced_since(time); traced != 0)
            return go_to(traced);
    if (hearing_.told().empty() && is_traced_[position()]) {  // A copy has no trace.
        std::uint64_t const here = position();
        resume(checkpoints_.before(here));
        go_to(here);
    }
    if (!over() && advance() && cluster().now() <= time)
        cluster().run_until(time);
}

// Routine events count too, because `explain` prints their times.
std::uint64_t RunCursor::last_traced_since(sim::Instant time) const
{
    auto const copy = copy_of(checkpoints_.before(time));
    kafka::Cluster& repeated = copy->cluster();
    step_until(repeated, time - sim::Duration{1}, [&] { return copy->step(); });
    std::uint64_t found = 0;
    repeated.listen([&](sim::StoryEvent const&) { found = repeated.events_handled(); },
                    sim::Telling::everything);
    while (repeated.events_handled() < position() && copy->step())
        if (repeated.last().to_process && !repeated.observations().empty())
            found = repeated.events_handled();
    return found;
}

std::vector<sim::StoryEvent> RunCursor::full_trace() const
{
    if (position() == 0)
        return {};
    auto const copy = copy_of(checkpoints_.before(position()));
    while (copy->cluster().events_handled() + 1 < position() && copy->step()) {
    }
    return tell_events(copy->cluster(), {last_event()}, position(), sim::Telling::everything,
                       [&] { return copy->step(); });
}

std::size_t RunCursor::add_steps(std::string const& given, std::string_view option)
{
    std::size_t const replaced = state_->steps().add_timeline(given, option, cluster());
    checkpoints_.forget_after(position());
    journal_.forget_after(position());
    is_traced_.resize(position() + 1);
    ending_.reset();
    return replaced;
}

std::uint64_t RunCursor::last_traced_before(std::uint64_t end) const
{
    while (end > 0 && !is_traced_[--end]) {
    }
    return end;
}

std::uint64_t
RunCursor::last_position_where(std::function<Test(kafka::Cluster&)> const& test_of) const
{
    auto const copy = copy_of(checkpoints_.before(0));
    Test const passes = test_of(copy->cluster());
    std::uint64_t const end = position() + (over() ? 1 : 0);
    std::uint64_t found = 0;
    while (!interrupted_flag() && copy->step() && copy->cluster().events_handled() < end)
        if (passes())
            found = copy->cluster().events_handled();
    return found;
}

RunCursor::Causes RunCursor::causes_of(std::uint64_t event, std::size_t count) const
{
    constexpr std::size_t links_per_line = 32;  // Most links have no trace.
    std::vector<std::uint64_t> chain = journal_.causes_of(event, count * links_per_line);
    chain.insert(chain.begin(), event);
    auto const copy = copy_of(checkpoints_.before(*position_of(chain.back())));
    std::vector<sim::StoryEvent> events = tell_events(copy->cluster(), chain, *position_of(event),
                                                      telling_, [&] { return copy->step(); });
    tell_rounds_once(events);
    bool const is_complete = events.size() <= count && journal_.causes_of(chain.back(), 1).empty();
    events.erase(events.begin(),
                 events.end() - static_cast<std::ptrdiff_t>(std::min(count, events.size())));
    return {std::move(events), is_complete};
}

kafka::Cluster const* RunCursor::ending()
{
    if (!ending_) {
        auto copy = copy_of(*state_);
        try {
            while (copy->step())
                if (interrupted_flag())
                    return nullptr;
        } catch (std::exception const&) {  // NOLINT(bugprone-empty-catch): a move there reports it.
        }
        ending_ = std::move(copy);
    }
    return &ending_->cluster();
}

}  // namespace odradek::cli
