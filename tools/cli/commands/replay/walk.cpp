#include "tools/cli/commands/replay/walk.h"

#include <algorithm>
#include <exception>
#include <utility>

#include "tools/cli/host/signals.h"
#include "tools/cli/runner/runs/stepping.h"

namespace odradek::cli {

namespace {

// A copy of a large cluster takes memory and time, so there are fewer of them.
std::size_t copies_at_most(kafka::Cluster const& cluster)
{
    return std::clamp<std::size_t>(600 / cluster.node_count(), 3, 12);
}

// In events.
std::uint64_t least_spacing(kafka::Cluster const& cluster)
{
    return 1024 + 64 * cluster.node_count();
}

}  // namespace

Walk::Walk(std::shared_ptr<kafka::Scenario const> scenario, std::uint64_t seed,
           sim::Telling telling)
    : seed_(seed), telling_(telling)
{
    follow({std::move(scenario)});
}

void Walk::follow(Branch branch)
{
    branch_ = std::move(branch);
    journal_ = {};
    told_at_ = {false};
    ending_.reset();
    copies_.clear();
    copies_[0] = {std::make_unique<kafka::Cluster>(branch_.scenario, seed_), 0};
    take(copy_of(copies_[0]));
}

kafka::Cluster const* Walk::ending()
{
    if (ending_)
        return ending_->cluster.get();
    World world = copy_of(now_);
    try {
        do {
            if (interrupted_flag())
                return nullptr;
            add_what_is_due(world);
        } while (world.cluster->step());
    } catch (std::exception const&) {  // NOLINT(bugprone-empty-catch): stepping there reports it.
    }
    return ending_.emplace(std::move(world)).cluster.get();
}

std::uint64_t Walk::last_place_where(std::function<Test(kafka::Cluster&)> const& test_of) const
{
    World world = copy_of(copies_.at(0));
    Test const passes = test_of(*world.cluster);
    std::uint64_t found = 0;
    for (bool goes_on = true; goes_on && !interrupted_flag();) {
        add_what_is_due(world);
        goes_on = world.cluster->step();
        if (world.cluster->events_handled() >= place() + (over() ? 1 : 0))
            break;
        if (passes())
            found = world.cluster->events_handled();
    }
    return found;
}

kafka::Scenario const& Walk::scenario() const
{
    return now_.additions == 0 ? *branch_.scenario : *branch_.additions[now_.additions - 1].longer;
}

kafka::Scenario const& Walk::whole_scenario() const
{
    return branch_.additions.empty() ? *branch_.scenario : *branch_.additions.back().longer;
}

Walk::World Walk::copy_of(World const& world) const
{
    return {std::make_unique<kafka::Cluster>(*world.cluster), world.additions};
}

void Walk::take(World world)
{
    now_ = std::move(world);
    plan_copy(place() / 4);
    hearing_.attach(*now_.cluster, telling_);
}

void Walk::add_what_is_due(World& world) const
{
    std::uint64_t const place = world.cluster->events_handled();
    while (world.additions < branch_.additions.size() &&
           branch_.additions[world.additions].place == place) {
        Addition const& addition = branch_.additions[world.additions++];
        if (world.cluster->now() < addition.time)
            world.cluster->run_until(addition.time);
        world.cluster->lengthen_timeline(addition.longer);
    }
}

bool Walk::step()
{
    add_what_is_due(now_);
    std::uint64_t const before = place();
    bool const goes_on = hearing_.step();
    if (place() == before)
        return goes_on;
    if (place() >= told_at_.size()) {
        journal_.add(now_.cluster->last().event, place());
        told_at_.push_back(!hearing_.told().empty());
    }
    if (goes_on && place() >= next_copy_) {
        keep_copy();
        plan_copy(place() / 4);
    }
    return goes_on;
}

void Walk::plan_copy(std::uint64_t events)
{
    next_copy_ = place() + std::max(events, least_spacing(*now_.cluster));
}

// When there are too many, the one goes that is missed least: it has others near to it, and is far
// from here.
void Walk::keep_copy()
{
    copies_[place()] = copy_of(now_);
    if (copies_.size() <= copies_at_most(*now_.cluster))
        return;
    using At = std::map<std::uint64_t, World>::iterator;
    auto const gap = [](At at) { return std::next(at)->first - std::prev(at)->first; };
    auto const distance = [this](At at) {
        return 1 + std::max(at->first, place()) - std::min(at->first, place());
    };
    At least = std::next(copies_.begin());
    for (At at = std::next(least); std::next(at) != copies_.end(); ++at)
        if (gap(at) * distance(least) < gap(least) * distance(at))
            least = at;
    copies_.erase(least);
}

// One before it, so that its own event is heard again.
void Walk::take_nearest(std::uint64_t place)
{
    auto nearest = copies_.lower_bound(place);
    if (nearest != copies_.begin())
        --nearest;
    take(copy_of(nearest->second));
}

// Through what has been heard before, so nobody listens. Who goes back often does so again: copies
// are kept shortly before the place.
void Walk::pass_to(std::uint64_t place)
{
    auto const plan_next = [&] {
        std::uint64_t const rest = place - this->place();
        plan_copy(rest - rest / 8);
    };
    now_.cluster->listen({}, sim::Telling::nothing);
    plan_next();
    while (this->place() < place && !interrupted_flag()) {
        add_what_is_due(now_);
        now_.cluster->step();
        if (this->place() == next_copy_) {
            keep_copy();
            plan_next();
        }
    }
    hearing_.attach(*now_.cluster, telling_);
}

void Walk::go_to(std::uint64_t place)
{
    if (place < this->place() || (over() && place == this->place()))
        take_nearest(place);
    std::uint64_t const last_seen = told_at_.size() - 1;
    if (std::uint64_t const known = std::min(place, last_seen); known > this->place() + 1)
        pass_to(known - 1);
    while (this->place() < place && !interrupted_flag() && step()) {
    }
}

void Walk::go_to(sim::Instant time)
{
    if (time < now_.cluster->now()) {
        auto at = copies_.begin();
        while (std::next(at) != copies_.end() && std::next(at)->second.cluster->now() < time)
            ++at;
        take(copy_of(at->second));
    }
    if (place() == 0)
        step();
    // A printed time lacks the nanoseconds.
    constexpr std::int64_t microsecond = 1'000;
    sim::Instant const last =
        time + sim::Duration{time.ns % microsecond == 0 ? microsecond - 1 : 0};
    step_until(*now_.cluster, last, [this] { return !interrupted_flag() && step(); });
    if (hearing_.told().empty() && told_at_[place()]) {  // Nobody listened: it is a copy's.
        std::uint64_t const here = place();
        take_nearest(here);
        go_to(here);
    }
    if (!over() && !interrupted_flag() && now_.cluster->now() <= time)
        now_.cluster->run_until(time);
}

std::uint64_t Walk::last_told_before(std::uint64_t place) const
{
    while (place > 0 && !told_at_[--place]) {
    }
    return place;
}

Walk::Reasons Walk::why(std::uint64_t event, std::size_t count)
{
    // Not every link can be put into words: a segment arrives, a timer was moved.
    std::vector<std::uint64_t> chain = journal_.causes_of(event, count * 32);
    chain.insert(chain.begin(), event);
    std::uint64_t const first = *journal_.position_of(chain.back());
    std::uint64_t const last = *journal_.position_of(event);
    World world = copy_of(std::prev(copies_.upper_bound(first - 1))->second);
    Reasons reasons;
    while (world.cluster->events_handled() < last) {
        add_what_is_due(world);
        std::uint64_t const next = world.additions < branch_.additions.size()
                                       ? std::min(last, branch_.additions[world.additions].place)
                                       : last;
        for (sim::StoryEvent& told : tell_events(*world.cluster, chain, next, telling_))
            reasons.events.push_back(std::move(told));
    }
    tell_rounds_once(reasons.events);
    std::size_t const found = reasons.events.size();
    reasons.all = found <= count && journal_.causes_of(chain.back(), 1).empty();
    if (found > count)
        reasons.events.erase(reasons.events.begin(),
                             reasons.events.end() - static_cast<std::ptrdiff_t>(count));
    return reasons;
}

void Walk::add_steps(std::shared_ptr<kafka::Scenario const> longer)
{
    std::uint64_t const here = place();
    // What was to come, and what had been added to it, comes otherwise now.
    copies_.erase(copies_.upper_bound(here), copies_.end());
    journal_.forget_after(here);
    ending_.reset();
    told_at_.resize(std::min<std::size_t>(told_at_.size(), here + 1));
    branch_.additions.resize(now_.additions);
    branch_.additions.push_back({here, now_.cluster->now(), std::move(longer)});
    add_what_is_due(now_);
}

}  // namespace odradek::cli
