// The state of clean and rolling restarts. A controlled shutdown moves leadership away from each
// server. In a rolling restart, the next server waits until the previous one is back in sync.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/cluster/deed.h"
#include "model/cluster/situation.h"
#include "model/cluster/steps/orders.h"

namespace odradek::kafka {

class Restarts {
public:
    // How often to check whether a server has stopped, or has rejoined.
    static constexpr sim::Duration poll_interval{100'000'000};

    struct Attempt {
        NodeId node;
        sim::Instant due;
        int number{1};
    };
    // The state of a StrimziRoller.
    struct Reconciliation {
        std::vector<Attempt> queue;  // Sorted by due time.
        std::vector<NodeId> restarted;
        std::optional<sim::Instant> waiting_since;  // For a server to become ready.
        std::optional<sim::Instant> resumes_at;     // After a failure.
        bool has_failed{false};
        std::string obstacle;  // Empty unless the restart is blocked.
        std::string first_failure;
    };

    // Servers of one step that are restarted one after the other.
    struct Round {
        enum class Phase : std::uint8_t { due, stopping, down, joining };

        Asked by;                  // The step that started the round.
        std::vector<NodeId> left;  // The remaining servers. The first is being restarted.
        CleanRestartDetails details;
        // The migration step whose configuration the servers restart with.
        std::optional<MigrationStep> migrates{};
        bool awaits_migration{false};  // Waits until the migration is ready for this step.
        Phase phase{Phase::due};
        Offset metadata{0};  // The metadata offset that a restarted server must reach.
        Reconciliation reconciliation{};
        bool outlasts_faults{false};  // The next stop() skips it.
    };

    // Adds one round for a rolling restart, or else one per server. Returns the first index.
    std::size_t add(Action const& action, std::vector<NodeId> const& servers, Asked origin);
    std::size_t add(Round round);
    std::size_t size() const { return rounds_.size(); }
    std::vector<Round> const& rounds() const { return rounds_; }
    Round& operator[](std::size_t number) { return rounds_[number]; }
    // Advances a round after its current server has rejoined. Returns true if the step is complete.
    bool next(std::size_t number);

    struct Unfinished {
        enum class Wait : std::uint8_t { restart, rejoin, migration, readiness };

        Asked by;
        NodeId node;
        Wait wait{};
        bool skips_work{true};   // False: every server was restarted; the last was catching up.
        std::string obstacle{};  // Replaces the description of `wait`.

        // The rest of a sentence that starts with the step.
        std::string text(std::string const& server) const;
    };
    // Lets the restarts that a temporary fault may have delayed finish in the settle phase.
    void keep_delayed(std::vector<Deed> const& applied);
    bool is_taking_down(NodeId node) const;  // It is stopping, or waits to be started again.
    // Cancels the remaining restarts, and lists them in unfinished().
    void stop();
    std::vector<Unfinished> const& unfinished() const { return unfinished_; }

private:
    std::vector<Round> rounds_;
    std::vector<Unfinished> unfinished_;
};

}  // namespace odradek::kafka
