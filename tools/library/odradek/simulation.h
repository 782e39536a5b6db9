// A cluster that a test drives in virtual time: it states properties, injects faults and reads the
// state. The manual's guide "Write your own properties" has the details.
//
//     odradek::Simulation cluster{scenario, seed};
//     cluster.always("two replicas are in sync", [](odradek::View const& view) {
//         return view.partition("orders", 0).isr.size() >= 2;
//     });
//     cluster.run_for(10s);
//     cluster.apply(R"({"do": "crash", "target": "leader:orders-0", "for": "20s"})");
//     odradek::Run const run = cluster.finish();
//     CHECK_MESSAGE(run.held(), run.text());
//
// A simulation and its copies must stay on one thread.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <odradek/clients.h>
#include <odradek/odradek.h>
#include <odradek/property.h>
#include <odradek/view.h>

namespace odradek {

// A property or the condition of run_until() threw. The original exception is nested in this one.
struct PropertyError : SimulationError {
    using SimulationError::SimulationError;
};

// The condition of run_until() did not become true in time.
struct WaitTimeout : SimulationError {
    using SimulationError::SimulationError;
};

// The storage for the servers' disks. It does not affect the run, unless it loses data.
struct Backend {
    // "memory", "posix" or "plugin:PATH". Empty: the scenario's, which must not be a plugin.
    std::string name{};
    std::string directory{};  // New or empty. The memory backend has none.
    bool sync{true};          // False omits fsync.
};

class Simulation {
public:
    // The clock starts at 0, before the servers are up. Without a seed, it uses the scenario's.
    explicit Simulation(Scenario const& scenario, std::optional<std::uint64_t> seed = {},
                        Backend const& backend = {});
    Simulation(Simulation&& other) noexcept;
    Simulation& operator=(Simulation&& other) noexcept;
    // Without finish(), a violated property or one of at_end() is named on stderr, and the process
    // later exits with 1.
    ~Simulation();

    // The property must be true from now until the end of the run. It is evaluated now, and after
    // each event that can change something that it has read from the view.
    void always(std::string name, Property property);
    // The property must be true in the final state, after the cluster has recovered.
    void at_end(std::string name, Property property);

    // Neither can pass the scenario's `run.duration`.
    void run_for(std::chrono::nanoseconds duration);
    // Stops at the first event that makes the condition true, and returns the time that has passed.
    // Throws WaitTimeout otherwise.
    std::chrono::nanoseconds run_until(Property condition, std::chrono::nanoseconds timeout);

    // Executes a timeline step without a trigger, or an array of them, and returns the names of the
    // targeted processes. The clock can advance by a few nanoseconds.
    std::vector<std::string> apply(std::string_view json);

    // Adds a client that the test drives, which repeats the run so far. If it exists, this returns
    // it; with its configuration, that also opens a new instance after close().
    Producer producer(std::string const& name);
    Producer producer(std::string const& name, ClientConfig const& config,
                      ClientLibrary library = ClientLibrary::java);
    Consumer consumer(std::string const& name);
    Consumer consumer(std::string const& name, ClientConfig const& config,
                      ClientLibrary library = ClientLibrary::java);

    View const& view() const;
    std::uint64_t seed() const;
    // An independent simulation with the same past and copies of the properties. It needs the
    // memory backend, and refuses a property that is not Property::is_independent().
    [[nodiscard]] Simulation copy() const;

    // Runs to `run.duration`, ends all faults, lets the cluster recover and checks everything. The
    // view then shows the final state. Further calls return the same result.
    [[nodiscard]] Run finish();

    // Writes a scenario file with the seed and the applied steps. Throws if it does not repeat the
    // run; the file is written nevertheless.
    void save(std::string const& path) const;

private:
    friend struct LibraryAccess;
    class State;
    explicit Simulation(std::unique_ptr<State> state);
    State& state() const;

    std::unique_ptr<State> state_;
};

// A failing run of a test, and the smallest scenario that fails in the same way.
struct Counterexample {
    Run original;
    Run shrunk;            // The same as `original` if that is inconclusive.
    std::string scenario;  // The JSON for `shrunk`, with its seed and steps.

    void save(std::string const& path) const;
    std::string text() const;  // The failure and its seeds, for the message of a test.
};

// It states properties, can apply steps, and returns the simulation's finish().
using Test = std::function<Run(Simulation&)>;

// Runs the test with each seed, and shrinks the first run that does not pass. It shrinks only the
// scenario, and runs the test on each candidate, so the result is a run of the test itself. An
// exception rejects a candidate, so the test should assert only through properties.
[[nodiscard]] std::optional<Counterexample> find_counterexample(Scenario const& scenario,
                                                                Seeds seeds, Test const& test);

}  // namespace odradek
