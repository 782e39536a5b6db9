// The kinds of moves (faults and operator actions) that the search may add to a scenario, and the
// random choice of their targets and durations.
#pragma once

#include "model/analysis/guided/move.h"
#include "model/analysis/guided/random.h"
#include "model/cluster/situation.h"

namespace odradek::kafka::guided {

// The built-in kinds. The faults of the scenario's chaos section get the indexes after these.
enum class MoveKind : std::uint8_t {
    crash,
    shutdown,
    pause,
    kill_client,
    close_client,
    step_clock,
    isolate,
    cut,
    hold,
    slow_link,
    late_messages,
    late_requests,
    disturb_replication,
    stale_metadata,
    reset_connections,
    power_loss,
    wipe_disk,
    slow_disk,
    io_errors,
    fill_disk,
    fail_directory,
    elect_leaders,
    reassign,
    delete_records,
    store_fault,
    move_replica,
    stall_or_fill_directory,
};
constexpr std::size_t index_of(MoveKind kind) { return static_cast<std::size_t>(kind); }

// Selects a set of weights. `rapid` is for bursts of short faults (Plan::is_rapid).
enum class Pace : std::uint8_t { usual, rapid };

// The relative frequency of each kind of move.
std::vector<std::uint64_t> move_weights(Scenario const& searched, Pace pace);

// A move whose details draw_move() has yet to choose.
struct MoveRequest {
    std::size_t kind{0};  // An index into move_weights().
    sim::Instant at;
    sim::Duration length;  // The duration of a built-in fault.
    Focus focus;
    // The targets of a built-in fault, or the two sides of its link. They are drawn if empty.
    std::vector<NodeId> nodes{};
    std::vector<NodeId> recipients{};
};

// Returns nothing if the kind has no target now. `cluster.scenario` is the searched scenario.
std::optional<Move> draw_move(MoveRequest const& request, Situation const& cluster, Random& random);

}  // namespace odradek::kafka::guided
