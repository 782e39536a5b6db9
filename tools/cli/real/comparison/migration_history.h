// Records the phases of a ZooKeeper-to-KRaft migration in a simulated or real run: migration driver
// states and server restarts.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/words/migration.h"
#include "sim/time.h"
#include "tools/cli/real/servers/server_files.h"

namespace odradek::cli {

// Of a line that says "from WAIT_FOR_BROKERS to BECOME_CONTROLLER", in a real controller's log or
// in the story of a simulated one.
struct DriverStates {
    kafka::MigrationDriverState before{};
    kafka::MigrationDriverState now{};
};
std::optional<DriverStates> driver_states_in(std::string_view line);

class MigrationHistory {
public:
    // In order of time, each of one process.
    void enters(sim::Instant at, std::string const& controller, DriverStates states);
    // Does not count if it was started so before.
    void starts(sim::Instant at, std::string const& server, MetadataFrom from);
    void is_back(sim::Instant at, std::string const& server);  // In sync wherever it has a replica.

    struct Phase {
        std::string name;  // "BECOME_CONTROLLER", "broker-2 in KRaft mode"
        sim::Instant at;
        std::optional<sim::Duration> took{};  // Nothing: it lasts, or nobody waited for its end.
    };
    std::vector<Phase> const& phases() const { return phases_; }
    // From the takeover of /controller until a KRaft controller leads the brokers; nothing: it was
    // not seen.
    std::optional<sim::Duration> without_controller() const;

private:
    void end(sim::Instant at, std::string const& process);

    std::map<std::string, MetadataFrom> started_;
    std::vector<Phase> phases_;
    std::vector<std::string> whose_;  // Of each phase, the process; empty: it has ended.
};

// Both in one table; empty: there was no migration.
std::string migration_table(MigrationHistory const& simulated, MigrationHistory const& real);

}  // namespace odradek::cli
