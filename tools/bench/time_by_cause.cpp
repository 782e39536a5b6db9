// Splits the CPU time of runs between replication, the KRaft metadata log and the rest, with and
// without an active fault. This bounds the gain of fast-forwarding. Each seed runs twice: once to
// classify its events, and once to time them without a listener.
//     time_by_cause SCENARIO.json SEEDS
#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <exception>
#include <fstream>
#include <memory>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "model/base/process/owners.h"
#include "model/cluster/cluster.h"
#include "model/cluster/process.h"
#include "model/scenario/reader.h"

namespace {

using namespace odradek;
using Clock = std::chrono::steady_clock;
using SharedScenario = std::shared_ptr<kafka::Scenario const>;

enum class Cause : std::uint8_t { partitions, metadata_log, other_events, no_event };
constexpr std::array<std::string_view, 4> cause_names{
    "produce, replicate, consume",
    "append to and follow the metadata log",
    "other events",
    "setup, final checks, teardown",
};

struct EventClass {
    Cause cause{Cause::no_event};
    bool in_fault{false};
};

class Times {
public:
    void add(EventClass event, Clock::duration took)
    {
        spent_.at(static_cast<std::size_t>(event.cause)).at(event.in_fault ? 1 : 0) += took;
        all_ += took;
    }
    void print() const
    {
        fmt::print("{:<38}{:>10}{:>12}\n", "share of the time", "no fault", "in a fault");
        for (std::size_t cause = 0; cause < cause_names.size(); ++cause)
            fmt::print("{:<38}{:>8} %{:>10} %\n", cause_names.at(cause),
                       percent(spent_.at(cause)[0]), percent(spent_.at(cause)[1]));
    }

private:
    std::int64_t percent(Clock::duration part) const { return (200 * part + all_) / (2 * all_); }

    std::array<std::array<Clock::duration, 2>, cause_names.size()> spent_{};
    Clock::duration all_{};
};

// Classifies by the event's trace text. A fetch to or from a controller counts as metadata log.
Cause cause_of_last_event(kafka::Cluster const& cluster)
{
    sim::Happening const& last = cluster.engine().last();
    if (!last.to_process)
        return Cause::other_events;
    std::string_view const what = last.what;
    auto const is_timer = [&](kafka::TimerKind kind) {
        return what == fmt::format("timer {}", kafka::name_of(kafka::timer(kind)));
    };
    bool const is_fetch = what.starts_with("FetchRequest") || what.starts_with("FetchResponse");
    bool const with_controller = std::any_of(
        cluster.controllers().begin(), cluster.controllers().end(), [&](sim::NodeId node) {
            return node == last.node || what.ends_with(cluster.engine().name_of_node(node));
        });
    if ((is_fetch && with_controller) || what.starts_with("__cluster_metadata") ||
        is_timer(kafka::TimerKind::quorum) || is_timer(kafka::TimerKind::metadata_idle))
        return Cause::metadata_log;
    if (is_fetch || what.starts_with("Produce") || is_timer(kafka::TimerKind::producer_wake) ||
        is_timer(kafka::TimerKind::delayed_fetch))
        return Cause::partitions;
    return Cause::other_events;
}

// Whether a fault with a duration has been applied and not yet undone. All faults end at
// run.duration.
bool is_fault_in_force(kafka::Cluster const& cluster)
{
    return cluster.now() < sim::Instant{} + cluster.scenario().run.duration &&
           std::any_of(
               cluster.deeds().begin(), cluster.deeds().end(),
               [](kafka::Deed const& deed) { return deed.action.lasts && !deed.undone; });
}

std::vector<EventClass> classify_events(SharedScenario const& scenario, std::uint64_t seed)
{
    kafka::Cluster cluster(scenario, seed);
    cluster.listen([](sim::StoryEvent const&) {});
    std::vector<EventClass> events;
    while (cluster.step())
        events.push_back({cause_of_last_event(cluster), is_fault_in_force(cluster)});
    return events;
}

void time_run(SharedScenario const& scenario, std::uint64_t seed, Times& times)
{
    std::vector<EventClass> const events = classify_events(scenario, seed);
    Clock::time_point before = Clock::now();
    auto const lap = [&](EventClass event) {
        Clock::time_point const now = Clock::now();
        times.add(event, now - before);
        before = now;
    };
    auto cluster = std::make_unique<kafka::Cluster>(scenario, seed);
    lap({});
    for (EventClass const event : events) {
        cluster->step();
        lap(event);
    }
    cluster->run();
    cluster.reset();
    lap({});
}

// Returns null after printing an error.
SharedScenario read_first_variant(std::string const& path)
{
    std::ifstream const file(path);
    if (!file) {
        fmt::print(stderr, "{} cannot be read\n", path);
        return nullptr;
    }
    std::stringstream text;
    text << file.rdbuf();
    kafka::ReadResult const read = kafka::read_scenario(text.str(), path);
    for (kafka::Diagnostic const& problem : read.diagnostics)
        fmt::print(stderr, "{}:{}: {}\n", problem.file, problem.line, problem.message);
    return read.variants.empty() ? nullptr
                                 : std::make_shared<kafka::Scenario const>(read.variants.front());
}

// Returns 0 if the text is not a number.
std::uint64_t number_of(std::string_view text)
{
    std::uint64_t number = 0;
    char const* const end = text.data() + text.size();
    return std::from_chars(text.data(), end, number).ptr == end ? number : 0;
}

}  // namespace

int main(int argc, char** argv)
try {
    std::uint64_t const seeds = argc == 3 ? number_of(argv[2]) : 0;
    if (seeds == 0) {
        fmt::print(stderr, "usage: time_by_cause SCENARIO.json SEEDS (SEEDS must be at least 1)\n");
        return 2;
    }
    SharedScenario const scenario = read_first_variant(argv[1]);
    if (!scenario)
        return 2;
    if (scenario->cluster.controllers.combined) {
        fmt::print(stderr,
                   "{} has combined nodes, whose metadata fetches cannot be distinguished from "
                   "partition fetches; use dedicated controllers\n",
                   argv[1]);
        return 2;
    }
    Times times;
    for (std::uint64_t seed = 1; seed <= seeds; ++seed)
        time_run(scenario, seed, times);
    times.print();
    return 0;
} catch (std::exception const& failure) {
    static_cast<void>(std::fputs(failure.what(), stderr));
    return 70;
}
