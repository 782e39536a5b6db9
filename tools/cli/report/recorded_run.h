// A run as plain values, from which all report formats are written. The JSON report has the same
// structure, and README.md in this folder documents its fields.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/cluster/delays/delay_account.h"
#include "model/cluster/result_section.h"
#include "sim/time.h"
#include "tools/cli/report/over_time.h"

namespace odradek::report {

// An index into the list of processes, partitions or steps.
using Place = std::size_t;

struct TimeSpan {
    sim::Instant from;
    std::optional<sim::Instant> to;  // Unset if it lasts until the end of the run.
};

struct RecordedProcess {
    std::string name;     // "broker-1"
    std::string kind;     // "broker", "controller", "zookeeper", "producer", "consumer", ...
    std::int32_t id{-1};  // A server's Kafka ID.
    std::string rack;
    std::vector<TimeSpan> down;  // Includes the time before the first start.
};

// A fault or another action applied to the cluster.
struct RecordedFault {
    TimeSpan when;
    // "crash", "shutdown", "restart", "pause", "network", "disk", "power", "clock", "admin"
    std::string kind;
    std::string what;
    std::vector<Place> on;
};

struct ControllerState {
    std::optional<Place> process;  // Unset while no controller is active.
    std::int64_t epoch{-1};

    bool operator==(ControllerState const&) const = default;
};

struct RecordedTopic {
    std::string name;
    std::map<std::string, std::string, std::less<>> config;
};

// The offsets of a replica's log. Ends are exclusive.
struct LogExtent {
    std::int64_t start{0};
    std::int64_t watermark{0};
    std::int64_t end{0};
    std::int64_t flushed{0};  // Earlier offsets are durable.

    bool operator==(LogExtent const&) const = default;
};

struct RecordedLog {
    struct Sample {
        sim::Instant at;
        LogExtent extent;
    };
    struct Epoch {
        std::int32_t epoch{-1};
        std::int64_t start{0};

        bool operator==(Epoch const&) const = default;
    };
    struct Segment {
        std::int64_t base{0};
        std::uint64_t bytes{0};  // For the active segment, the size so far.

        bool operator==(Segment const& other) const { return base == other.base; }
    };

    std::int32_t broker{-1};
    std::vector<Sample> samples;
    OverTime<Epoch> epochs;  // The replica's latest leader epoch.
    OverTime<std::vector<Segment>> segments;
};

struct LeaderState {
    std::int32_t broker{-1};  // -1 without a leader.
    std::int32_t epoch{-1};

    bool operator==(LeaderState const&) const = default;
};

struct RecordedPartition {
    std::string name;  // "orders-0"
    Place topic{0};
    OverTime<std::vector<std::int32_t>> replicas;
    OverTime<LeaderState> leader;
    OverTime<std::vector<std::int32_t>> isr;
    std::vector<RecordedLog> logs;
};

// A period in which a partition was unavailable.
struct RecordedOutage {
    Place partition;
    sim::Instant from;
    sim::Instant to;
    std::string kind;  // "leaderless", "under-min-isr", "unwritable"
};

struct GroupStatus {
    std::string state;
    std::int32_t generation{0};

    bool operator==(GroupStatus const&) const = default;
};

struct RecordedGroup {
    struct Owner {
        enum class State : std::uint8_t {
            active,
            dead,     // The process has stopped, but the coordinator still counts it as a member.
            removed,  // The process runs, but the coordinator has given its partition to another.
        };
        Place partition;
        Place process;
        State state{State::active};

        auto operator<=>(Owner const&) const = default;
    };
    struct Commit {
        sim::Instant at;
        std::int64_t offset;
    };

    std::string name;
    bool consumer_protocol{false};  // KIP-848
    OverTime<GroupStatus> state;
    OverTime<std::vector<Owner>> owners;           // A partition can have several.
    std::map<Place, std::vector<Commit>> commits;  // By partition.
};

struct RecordedTransactions {
    struct Span {
        TimeSpan when;
        std::string state;
    };
    std::string id;
    std::vector<Span> spans;
};

// Metrics at equal intervals. A value is unset if its interval had nothing to measure.
struct Chart {
    struct Series {
        std::string name;
        std::vector<std::optional<std::int64_t>> values;
    };
    std::string name;
    std::string unit;
    std::vector<Series> series;
};

struct RecordedStep {
    sim::Instant at;
    std::uint64_t event{0};
    std::optional<Place> process;    // Unset for a fault or another action.
    std::string what;                // The step's main result, or the action.
    std::vector<std::string> notes;  // Its other results.
    std::string input;               // The process's input; empty for an action.
    std::uint8_t weight{0};  // From 0 (routine) to 3 (an action, a loss or a change of owner).
    std::vector<std::string> about;
    std::vector<Place> causes;  // Earlier steps.
    // When a controller's decision on a partition was committed.
    std::optional<sim::Instant> committed;
};

// A violation or an unmet expectation. `law` is the invariant's name, `promise` its statement,
// `about` the affected partition or other subject, and `because` the lines of evidence.
struct RecordedFinding {
    std::string law;
    std::string about;
    std::string promise;
    std::string text;
    std::vector<std::string> because;
    std::uint64_t count{1};
    std::string unit;
    bool expected{false};
    sim::Instant at;               // Of the decisive event.
    std::set<sim::Instant> times;  // Of its detection and of its evidence.
    std::vector<Place> steps;      // The steps that led to the finding.
    std::vector<Place> needed;     // The necessary steps, if `explain` was run.
    std::optional<Place> turn;     // The step after which the failure was inevitable.
};

struct RecordedMessage {
    sim::Instant sent;
    sim::Instant received;
    Place from{0};
    Place to{0};
    std::string name;
};

// The lines that programs printed.
struct RecordedOutput {
    struct Line {
        sim::Instant at;
        Place process{0};
        bool is_stderr{false};
        std::string text;
    };
    std::vector<Line> lines;
    std::uint64_t omitted{0};
};

struct RecordedRun {
    std::string name;
    std::string variant;
    std::uint64_t seed{0};
    std::string kafka;
    std::string digest;
    std::string command;  // Repeats this run; empty if it is unknown.
    sim::Instant end;
    sim::Instant settling;  // The start of the settle phase, in which no fault is active.
    std::string verdict;
    std::vector<std::string> summary;
    std::vector<RecordedProcess> processes;
    std::vector<RecordedFault> faults;
    OverTime<ControllerState> controller;
    std::vector<RecordedTopic> topics;
    std::vector<RecordedPartition> partitions;
    std::vector<RecordedOutage> outages;
    std::vector<RecordedGroup> groups;
    std::vector<RecordedTransactions> transactions;
    sim::Duration chart_step{};
    std::vector<Chart> charts;
    std::shared_ptr<kafka::DelayAccount const> delays;
    std::vector<kafka::ResultSection> sections;
    std::vector<RecordedStep> steps;
    std::vector<RecordedFinding> findings;
    std::vector<RecordedMessage> messages;
    std::vector<TimeSpan> message_windows;  // The periods in which `messages` is complete.
    // Only in a run with programs. At `draining`, the faults end and the programs begin to catch
    // up.
    sim::Instant draining;
    std::optional<RecordedOutput> output;
};

}  // namespace odradek::report
