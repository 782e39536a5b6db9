// Tracks the faults that keep each process down or paused. Faults can overlap: a process recovers
// when the last one ends.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "model/cluster/engine.h"
#include "sim/time.h"

namespace odradek::kafka {

// The supervisor's record of a server since its last start.
struct Supervision {
    std::optional<sim::Instant> started_at{};  // Empty: it started with the cluster.
    std::optional<sim::Duration> backoff{};    // Empty: the next restart is the first.
    std::optional<sim::Instant> restart_at{};
    std::optional<sim::Instant> kill_at{};
    std::optional<std::size_t> crash{};  // Index of the applied action that the restart ends.

    std::optional<sim::Instant> probe_at{};
    std::optional<sim::Instant> probe_began{};  // Set while a probe waits for a response.
    std::int32_t probe_failures{0};             // Consecutive ones.
    bool passed_startup_probe{false};
    bool stops_for_probe{false};
};

class ProcessStates {
public:
    struct State {
        std::uint32_t down_faults{0};
        std::uint32_t pauses{0};
        // A spare or removed broker, a KRaft controller before a migration or after its rollback,
        // or a program instance before its first start or after its final exit.
        bool excluded{false};
        bool stopping{false};          // It was asked to stop and has not been started since.
        bool is_in_probe_loop{false};  // A health probe stopped it before it had finished starting.
        Supervision supervision{};

        bool must_stay_down() const { return down_faults != 0 || excluded; }
    };

    explicit ProcessStates(std::size_t processes) : states_(processes) {}

    State& operator[](NodeId node) { return states_[node.value]; }
    State const& operator[](NodeId node) const { return states_[node.value]; }
    std::size_t size() const { return states_.size(); }

private:
    std::vector<State> states_;
};

}  // namespace odradek::kafka
