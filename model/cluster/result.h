// What a run comes to: the verdict and the facts behind it, ready for printing as text or JSON.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/topic_operation.h"
#include "model/check/history.h"
#include "model/check/records/record_account.h"
#include "model/cluster/findings/finding.h"
#include "model/cluster/result_section.h"
#include "model/kafka/machine/use.h"
#include "model/scenario/terms.h"
#include "sim/property.h"
#include "sim/time.h"

namespace odradek::kafka {

// How fast records came to a consumer, and how old they were then.
struct ReadingResult {
    std::uint64_t records{0};
    std::uint64_t bytes{0};  // Of keys and values.
    sim::Duration took{};    // From the first to the last.
    std::int64_t latency_p50_us{0};
    std::int64_t latency_p99_us{0};
    std::int64_t latency_p999_us{0};
    std::int64_t latency_max_us{0};
};

// What one client did, for reports.
struct ClientResult {
    std::string name;      // "payments-0"
    std::string workload;  // "payments"
    bool producer{false};
    bool consumer{false};  // Both: it transforms.
    std::uint64_t records_sent{0};
    std::uint64_t records_acknowledged{0};
    std::uint64_t records_failed{0};   // Definitely not written.
    std::uint64_t records_unknown{0};  // Nobody can say.
    // Sent, and no callback has said anything by the end of the run.
    std::uint64_t records_unsettled{0};
    std::uint64_t records_consumed{0};
    std::int64_t latency_avg_us{0};  // From send() to acknowledgement.
    std::int64_t latency_p50_us{0};
    std::int64_t latency_p95_us{0};
    std::int64_t latency_p99_us{0};
    std::int64_t latency_p999_us{0};
    std::int64_t latency_max_us{0};
    std::uint64_t produce_requests{0};
    std::uint64_t bytes_acknowledged{0};  // Of values.
    sim::Duration sending{};              // From its start to the last acknowledgement.
    std::optional<ReadingResult> reading;
    // Brokers made it wait, because it was beyond quotas: all of them together. Most for this one.
    sim::Duration throttled{};
    std::string quota{};
    std::vector<std::string> perf_lines;  // As kafka-producer-perf-test prints them.
    // Measured on the wire: `records_consumed` counts fetched records.
    bool external{false};
    // The part of `records_unknown` that was pending when the producer was killed or closed.
    std::uint64_t records_abandoned{0};
    // Records that were due, but that the application never passed to send(), and their longest
    // wait.
    std::uint64_t records_unsent{0};
    sim::Duration unsent_wait{};
};

// How often the clients of a workload met one error.
struct ClientErrorResult {
    std::string workload;
    // "send" counts records, and "attempt" the tries of a batch, which a producer may repeat. The
    // other calls are those of ClientError.
    std::string call;
    std::string error;  // By Kafka's name.
    bool fatal{false};
    std::uint64_t count{0};
};

// Records that the application discards by aborting their transaction have not failed.
inline bool is_failed_send(ClientErrorResult const& error)
{
    return error.call == "send" ? error.error != "TransactionAbortedException"
                                : error.call == "transaction";
}

// What a consumer group went through.
struct GroupResult {
    struct Lag {
        sim::Instant at;
        std::int64_t records{0};  // Behind what it has committed, as kafka-consumer-groups says.
    };

    std::string name;
    std::uint64_t rebalances{0};
    sim::Duration rebalancing{};  // All of them together.
    sim::Duration longest_rebalance{};
    std::uint64_t moved{0};       // Partitions, from one member to another.
    std::uint64_t partitions{0};  // That its members have had.
    sim::Duration idle{};         // Of these, all together: from the one member to the other.
    // By client: how long a member had to give back all that it had, and waited.
    std::map<std::uint32_t, sim::Duration> stopped;
    std::uint64_t records{0};   // That members have worked on,
    std::uint64_t repeated{0};  // of which somebody of the group had before.
    std::vector<Lag> lag;       // Over time.
    // An external client used it. Only the rebalances and the lag include external members.
    bool external{false};
    // From a record's acknowledgement to its first processing, once its partition was assigned.
    sim::Duration longest_delay{};
};

struct PartitionResult {
    std::string name;  // "orders-0"
    check::PartitionEnd controller;
    std::int64_t high_watermark{-1};  // The leader's.
    std::int64_t log_end{-1};
};

// For how long partitions were not there for their users (model/cluster/figures/outage_figures.h).
struct OutageResult {
    // How often something was so, and how long it took.
    struct Spells {
        std::uint64_t count{0};
        sim::Duration longest{};
        sim::Duration all{};
        bool reached_healing{false};  // One of them had not ended before the final healing.

        void add(sim::Duration took, bool is_open_at_healing = false)
        {
            ++count;
            reached_healing = reached_healing || is_open_at_healing;
            longest = std::max(longest, took);
            all = all + took;
        }
    };
    Spells leaderless;     // Nobody led it.
    Spells under_min_isr;  // Fewer replicas were in sync than min.insync.replicas.
    Spells unwritable;     // A write with acks=all would not have been answered.
};

// What the cluster's users waited for when its servers died.
struct AvailabilityResult {
    // What an operator asked for, and how long it took until it was so.
    struct Request {
        std::string what;  // "create topic orders"
        sim::Duration took;
        std::optional<TopicOperation> topic_operation{};
    };

    sim::Duration without_controller{};  // All times together, since there was the first one.
    sim::Duration without_leader{};      // The longest of any partition.
    std::vector<Request> requests;

    struct OfPartition {
        std::string name;  // "orders-0"
        OutageResult outages;
    };
    // What came of one step of the timeline or one fault of chaos, however often it was done.
    struct OfFault {
        std::string what;  // "crash rack:az1", as the scenario says it; empty: nobody's doing.
        bool chaos{false};
        std::uint64_t times{0};       // That something came of it.
        sim::Instant first;           // The first of them.
        std::uint64_t partitions{0};  // That it has met.
        OutageResult outages;
        std::optional<std::uint32_t> step{};
    };
    OutageResult outages;                 // Of all partitions together.
    std::vector<OfPartition> partitions;  // Those that had any.
    std::vector<OfFault> faults;          // In the order in which something came of them.
};

// All occurrences of the timeline steps that have the same action and state.
struct StepResult {
    enum class State : std::uint8_t {
        finished,
        lasting,  // A fault that only the final healing ended.
        unfinished,
        refused,
        not_run,
    };

    std::string action;  // "crash broker:2"
    State state{};
    std::uint64_t times{0};
    sim::Instant first{};
    sim::Duration took{};  // The longest; for a fault, until it was undone.
    // The write outages that the steps caused.
    OutageResult::Spells outages{};
    // These two occurred between a step and the next one after its end, and need tracked delays.
    sim::Duration longest_delay{};
    std::set<check::InputOutcome> outcomes{};
};
inline constexpr std::array step_state_keys{"finished", "lasting", "unfinished", "refused",
                                            "notRun"};

// What a process made of its machine while clients were at work.
// In the order in which an exhausted one explains the others: a full heap keeps the cores busy.
enum class Hardware : std::uint8_t { heap, network, disk, cpu };
inline constexpr std::array all_hardware{Hardware::heap, Hardware::network, Hardware::disk,
                                         Hardware::cpu};

struct MachineResult {
    // What was busiest: "request handlers", "cores", "network out".
    struct Part {
        std::string name;
        std::int64_t thousandths{0};  // Of the time.
        Hardware resource{Hardware::cpu};
    };

    std::string name;  // "broker-1"
    MachineUse use;
    sim::Duration within{};
    std::vector<Part> parts;  // The busiest first.
};

// A check that does not cover external clients, or covers them only in part.
struct CoverageLimit {
    std::string name;
    std::string kind;  // "invariant", "metric" or "final"
    std::string reason;
    bool partial{false};
};

// The inputs and outputs are committed records or printed lines. The other two count IDs.
struct FlowTotals {
    std::string name;
    std::uint64_t inputs{0};
    std::uint64_t outputs{0};
    std::uint64_t missing{0};
    std::uint64_t duplicated{0};
};

// The names and ports that the programs used, for a starter scenario.
struct ProgramUsage {
    std::set<std::string> named_topics;  // In Metadata requests.
    std::set<std::string> written_topics;
    std::set<std::string> groups;
    std::set<std::uint16_t> ports;  // On which they listened.
};

struct ErrorPathResult;

struct ExternalResult {
    sim::Duration duration;  // Before the settle phase.
    std::vector<CoverageLimit> limits;
    std::optional<sim::Instant> programs_finished{};
    std::vector<FlowTotals> flows{};
    ProgramUsage usage{};
    // With security.printAcls: the options of kafka-acls for each ACL that a client needed.
    std::optional<std::set<std::vector<std::string>>> required_acls{};
    std::shared_ptr<ErrorPathResult const> error_paths{};  // Null in a run without programs.
};

// The bytes of requests and responses between hosts in different racks.
struct CrossRackTraffic {
    std::int64_t producing{0};
    std::int64_t replication{0};  // All traffic between brokers.
    std::int64_t consuming{0};
    std::int64_t other{0};  // Mostly metadata.
};

struct DelayAccount;

struct RunResult {
    enum class Verdict : std::uint8_t {
        held,
        violated,
        inconclusive,  // A budget ran out first, or what was set up did not happen.
    };
    Verdict verdict{Verdict::held};
    std::string inconclusive_because;
    std::string scenario;
    std::string variant;
    std::uint64_t seed{0};
    std::string digest;
    std::uint64_t events{0};
    sim::Instant end;
    sim::Duration settle_extension{};  // The time that the run continued after `run.settle`.

    // Violations, expectations, the balance and notices, in that order (findings/finding_list.h).
    Findings findings;
    std::vector<sim::Property> properties;
    std::optional<check::RecordAccount> records;  // Nothing: the run did not reach its end.
    std::vector<check::Account> accounts;
    std::shared_ptr<DelayAccount const> delays;  // Null without Cluster::track_delays().
    std::vector<ClientResult> clients;
    std::vector<ClientErrorResult> client_errors;
    std::vector<PartitionResult> partitions;
    std::vector<GroupResult> groups;
    std::optional<ExternalResult> external;  // Only if the run served external clients.
    AvailabilityResult availability;
    std::vector<StepResult> steps;
    std::vector<MachineResult> machines;  // Of processes that have one.
    std::map<Hardware, std::string> exhausted;  // Of the brokers; the worst case as a sentence.
    std::vector<ResultSection> sections;  // Of optional features.
    std::optional<CrossRackTraffic> cross_rack;  // If the brokers are in several racks.

    // What happened, counted.
    std::uint64_t elections{0};
    std::uint64_t unclean_elections{0};
    std::uint64_t isr_shrinks{0};
    std::uint64_t isr_expansions{0};
    std::uint64_t truncations{0};
    std::uint64_t process_crashes{0};
    std::uint64_t process_halts{0};  // Of servers that gave up by themselves.
    std::uint64_t power_losses{0};
    std::uint64_t faults{0};
    std::uint64_t faults_skipped{0};  // Over the chaos budget.
    std::uint64_t messages{0};
    std::uint64_t bytes_on_the_wire{0};

    // The accounts of groups and readers. A run that stopped early has none.
    std::vector<std::reference_wrapper<check::Account const>> consumers() const;
    // That of one group or reader, or an empty account without a name.
    check::Account const& consumer(std::string_view name) const;

    // Defined in outcome/run_result.cpp, because they are slow to compile.
    RunResult();
    RunResult(RunResult const& other);
    RunResult(RunResult&& other) noexcept;
    RunResult& operator=(RunResult const& other);
    RunResult& operator=(RunResult&& other) noexcept;
    ~RunResult();
};

char const* to_string(RunResult::Verdict verdict);

}  // namespace odradek::kafka
