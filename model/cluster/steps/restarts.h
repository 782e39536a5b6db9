// Servers restarted as operators do it: each is shut down in order, so that its partitions have
// other leaders before it goes, and the next one waits until it is back in sync.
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

        Asked by;
        std::vector<NodeId> left;  // The first is on its way.
        CleanRestartDetails how;
        // It is another kind of server from then on, as after that step of a migration.
        std::optional<MigrationStep> migrates{};
        bool waits{false};  // Until the metadata is copied.
        Phase phase{Phase::due};
        Offset metadata{0};  // What a server has to know when it is back.
        Reconciliation reconciliation{};
        bool outlasts_faults{false};  // The next stop() skips it.
    };

    // A rolling restart is one round; else each of the servers has one. The first one's number.
    std::size_t add(Action const& action, std::vector<NodeId> const& servers, Asked by);
    std::size_t add(Round round);
    std::size_t size() const { return rounds_.size(); }
    std::vector<Round> const& rounds() const { return rounds_; }
    Round& operator[](std::size_t number) { return rounds_[number]; }
    // The first of a round is back. Is it the last one of its step?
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
    // Nobody is shut down any more. Whose time was over before it was their turn:
    void stop();
    std::vector<Unfinished> const& unfinished() const { return unfinished_; }

private:
    std::vector<Round> rounds_;
    std::vector<Unfinished> unfinished_;
};

}  // namespace odradek::kafka
