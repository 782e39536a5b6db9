// The faults that `explore` combines, and their translation to an ordinary timeline.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/scenario/scenario.h"
#include "sim/time.h"

namespace odradek::cli::explore {

// In search order: a finding uses the milder fault if either suffices.
enum class FaultKind : std::uint8_t {
    crash,
    network_cut,  // From all other servers. Clients still reach the target.
    pause,
    replication_cut,  // Only from the other replicas, so the controller does not fence the target.
    response_cut,     // From the leader to the clients: requests arrive, but responses do not.
    power_loss,
    lost_disk,
    failed_directory,  // The log directory with the replica.
    store_outage,
    consumer_crash,  // A member of a share group.
    consumer_pause,
};

std::vector<FaultKind> all_fault_kinds();
std::string_view name_of(FaultKind kind);
bool is_cut(FaultKind kind);          // Between servers.
bool is_partial_cut(FaultKind kind);  // The controller does not notice it.
bool destroys_data(FaultKind kind);
bool hits_consumer(FaultKind kind);
// Whether faults of this kind last FaultSpace::partial_cut_duration. Some need that time to outlast
// a record lock or the restart of a broker.
bool is_long(FaultKind kind);

// Our choice: a server that restarts after this time has not lost its session.
inline constexpr sim::Duration brief_fault{1'000'000'000};
// Our choice: shorter than any timeout, so the timers of a restarted broker fire within its old
// session.
inline constexpr sim::Duration shortest_fault{100'000'000};

struct Server {
    std::string selector;  // "broker:1"
    std::string rack;
    std::int32_t broker{-1};  // -1: not a broker.
    bool voter{false};        // In the KRaft quorum or the ZooKeeper ensemble.
    std::string traits{};     // Equal for servers that the scenario configures identically.
};
using ServerSet = std::vector<std::size_t>;  // Indices into FaultSpace::servers.

// The servers, fault kinds and durations that the search chooses from.
struct FaultSpace {
    std::vector<Server> servers;
    std::vector<FaultKind> kinds;
    sim::Duration duration;
    sim::Duration partial_cut_duration;
    sim::Duration longest_duration;  // It outlasts every timeout.
    bool prune{true};                // Skips placements and states that appear equivalent.

    std::size_t quorum_majority() const;
    std::size_t index_of_broker(std::int32_t broker) const;
};

// The event that a fault follows. Unlike a time, it means the same in the reduced and the full
// scenario.
struct Moment {
    enum class Kind : std::uint8_t {
        together,  // With the previous fault.
        acknowledgement,
        replication,
        isr_change,
        election,
        controller_election,
        rebuild,    // Of a replica, from the remote store.
        delivery,   // To a share consumer, which then holds locks.
        idle,       // Consumers wait for the first record.
        roll,       // A follower has copied the first batch of a new segment.
        later,      // A coordinator has acknowledged writes for a few seconds.
        scripted,   // By the timeline of the file.
        writeback,  // An acknowledgement after the coordinators' first records have been flushed.
        // These follow no event.
        steady,
        until_detected,  // It ends when the cluster notices it.
        midway,          // During the previous fault.
        after_end,       // Of the previous fault.
    };
    Kind kind{Kind::together};
    unsigned changes{0};  // ISR and leader changes since the previous fault.
    bool startup{false};  // The first such event of the run.
    unsigned sample{0};   // Distinguishes repetitions of a fault with a random effect.

    bool is_event() const { return kind != Kind::together && kind < Kind::steady; }
    bool operator==(Moment const&) const = default;
};

struct Fault {
    FaultKind kind{};
    ServerSet targets;
    ServerSet cut_from;
    std::string target_text;  // "broker:1 (leader)"
    Moment moment;
    sim::Instant at;
    sim::Duration duration;
    std::string selector{};  // Of a directory or a client; it replaces `targets` in the step.
    std::string role{};      // Set if the server was chosen only for this FeatureState role.
    bool is_combined{true};  // False if it is tried only as a single fault.

    sim::Instant end() const { return at + duration; }
};
using Faults = std::vector<Fault>;

std::string moment_text(Moment moment);
std::string fault_text(Fault const& fault);

// The timeline becomes `faults`, and the clients stop shortly after the last one has ended.
kafka::Scenario with_faults(kafka::Scenario scenario, Faults const& faults,
                            FaultSpace const& space);

}  // namespace odradek::cli::explore
