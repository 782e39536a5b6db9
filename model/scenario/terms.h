// What a scenario is told in, wherever it stands in the file: rates, distributions, selectors,
// conditions, and how a link, a disk or a topic is. Plain values with every unit resolved.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "model/base/config/config_map.h"
#include "sim/random/ratio.h"
#include "sim/time.h"

namespace odradek::sim {
class Distribution;
}

namespace odradek::kafka {

// Where something stands in the file that said it. Equal to every other: not part of a scenario's
// meaning.
struct Source {
    std::string file;
    int line{0};  // From 1; 0: nowhere (a default).
    int column{0};
    std::string pointer;  // JSON Pointer, "/timeline/1/at".

    bool operator==(Source const&) const { return true; }
};

// "file:line:column", or else the pointer.
std::string place_text(Source const& source);

// The parts of a file that the reader dropped or replaced, or that cannot take effect. Each is a
// sentence with its place and remedy, and makes every run inconclusive. Equal to every other, like
// a Source.
struct IgnoredInput {
    std::vector<std::string> texts;

    bool operator==(IgnoredInput const&) const { return true; }
};

// A probability in parts per billion, 0 to 1,000,000,000.
struct Probability {
    std::int64_t ppb{0};

    auto operator<=>(Probability const&) const = default;

    sim::Ratio ratio() const
    {
        return sim::reduced({static_cast<std::uint64_t>(ppb), 1'000'000'000});
    }
};

// `events` every `per`, exact and reduced: "0.5/s" is {1, 2 s}, "1000/s" is {1, 1 ms}.
struct Rate {
    std::int64_t events{1};
    sim::Duration per{0};

    auto operator<=>(Rate const&) const = default;
};

struct Bandwidth {
    std::int64_t bits_per_second{0};

    auto operator<=>(Bandwidth const&) const = default;
};

// A distribution of durations as the file describes it: comparable and printable; `distribution()`
// gives what the engine draws from. Fields that a kind does not use stay at their default.
struct DurationSpec {
    enum class Kind : std::uint8_t {
        constant,     // value
        uniform,      // min, max
        exponential,  // mean
        normal,       // mean, stddev
        lognormal,    // median, p99
        pareto,       // min, alpha
        empirical,    // values, weights
        mix,          // of, weights
    };

    Kind kind{Kind::constant};
    sim::Duration value{};
    sim::Duration mean{};
    sim::Duration stddev{};
    sim::Duration median{};
    sim::Duration p99{};
    std::int64_t alpha_thousandths{0};
    std::optional<sim::Duration> min;  // Bound of uniform, scale of pareto, else a clamp.
    std::optional<sim::Duration> max;  // Bound of uniform, else a clamp.
    std::vector<sim::Duration> values;
    std::vector<std::uint64_t> weights;  // Integers in the file's proportions.
    std::vector<DurationSpec> of;

    bool operator==(DurationSpec const&) const = default;

    static DurationSpec constant(sim::Duration value);
    sim::Distribution distribution() const;
};

// ---- Selectors: who a step is about. Resolved when the step fires.

enum class SelectorKind : std::uint8_t {
    all,
    brokers,
    controllers,
    zookeepers,
    clients,  // Every one of them, except for the services.
    majority,
    minority,
    minority_third,
    primaries,  // Drawn or computed when the step fires.
    broker,
    controller,
    zookeeper,  // By index, `*`, or `controller:active`.
    client,     // client:shop, client:shop[1], client:shop[*]
    rack,       // rack:az1
    leader,
    follower,
    isr,
    preferred,  // Of a partition: leader:orders-0
    coordinator,
    txn_coordinator,    // Of a group or transactional id.
    directory,          // directory:1/0
    there,              // Whose event the step's `when` has waited for.
    programs,           // Every instance of every program workload.
    requester,          // The client that sent the request in the step's `when`.
    share_coordinator,  // share-coordinator:workers/orders-0
    remote_metadata,    // The leader of the __remote_log_metadata partition for a partition.
    service,            // service:db
    services,
};

struct SelectorTerm {
    SelectorKind kind{SelectorKind::all};
    bool negated{false};                // `!x`: subtracted from what the terms before it gave.
    std::string name;                   // Rack, topic, workload, group or transactional id.
    std::optional<std::int32_t> first;  // Node id, client index or partition; nothing is `*`.
    std::optional<std::int32_t> last;  // End of a range `broker:[1-3]`, inclusive; else as `first`.
    std::optional<std::int32_t> directory;
    bool active{false};                 // `controller:active`, `zk:leader`
    std::optional<std::int32_t> count;  // `(2)`: that many of them, drawn from the seed.
    std::string group{};                // For share_coordinator, whose `name` is the topic.

    bool operator==(SelectorTerm const&) const = default;
};

// A union of terms, left to right. Empty: nobody.
struct Selector {
    std::vector<SelectorTerm> terms;

    bool empty() const { return terms.empty(); }
    bool operator==(Selector const&) const = default;
};

std::string to_string(SelectorTerm const& term);
std::string to_string(Selector const& selector);  // Terms with ", " between.

// ---- Conditions: when something is the case.

enum class Comparison : std::uint8_t { less, less_equal, equal, not_equal, greater_equal, greater };

// A number to compare a metric with: a plain count, or nanoseconds.
struct Quantity {
    enum class Unit : std::uint8_t { count, duration };

    Unit unit{Unit::count};
    std::int64_t value{0};

    auto operator<=>(Quantity const&) const = default;
};

using Labels = std::map<std::string, std::string, std::less<>>;  // topic=orders, partition=0, ...

struct Condition;

struct EventCondition {
    std::string event;      // From conditions/event_table.h.
    Labels where;           // Field -> value as text; all must agree.
    std::int64_t count{1};  // Holds from the count-th matching event on.

    bool operator==(EventCondition const&) const = default;
};

struct MetricCondition {
    std::string metric;  // From conditions/metric_table.h.
    Labels labels;
    Comparison op{Comparison::equal};
    Quantity value;
    sim::Duration holds{};  // How long without a break before the condition counts.

    bool operator==(MetricCondition const&) const = default;
};

struct AllOf {
    std::vector<Condition> of;
    bool operator==(AllOf const&) const;
};
struct AnyOf {
    std::vector<Condition> of;
    bool operator==(AnyOf const&) const;
};
// `not`: exactly one inside.
struct NoneOf {
    std::vector<Condition> of;
    bool operator==(NoneOf const&) const;
};

struct Condition {
    std::variant<EventCondition, MetricCondition, AllOf, AnyOf, NoneOf> is;

    bool operator==(Condition const&) const = default;
};

// ---- Links and disks

// What is said about a link; the rest is inherited (default link, then links[], then active
// faults).
struct LinkSettings {
    std::optional<DurationSpec> latency;  // One way.
    std::optional<Bandwidth> bandwidth;   // Per direction.
    std::optional<Probability> loss;      // Of a packet: costs a retransmission, never a message.
    std::optional<Probability> reset;     // Of a message: its connection is reset.

    bool operator==(LinkSettings const&) const = default;
};

LinkSettings usual_link();

// What a power loss leaves of what was written and not flushed.
enum class PowerLoss : std::uint8_t { keep_all, lose_unsynced, lose_random_unsynced, torn_tail };

struct DiskSettings {
    std::optional<DurationSpec> read;
    std::optional<DurationSpec> write;
    std::optional<DurationSpec> fsync;
    std::optional<Bandwidth> bandwidth;
    std::optional<std::int64_t> capacity_bytes;  // Nothing: unlimited.
    std::optional<PowerLoss> power_loss;
    std::optional<Probability> bit_rot;  // Of what a power loss makes the machine read anew.

    bool operator==(DiskSettings const&) const = default;
};

DiskSettings usual_disk();

// The remote store of tiered storage. Unset fields are inherited.
struct RemoteStoreSettings {
    std::optional<DurationSpec> latency;  // Of each operation, excluding the transfer.
    std::optional<Bandwidth> bandwidth;   // Of each transfer.
    std::optional<Probability> errors;    // Of an operation.

    bool operator==(RemoteStoreSettings const&) const = default;
};

RemoteStoreSettings usual_remote_store();

// ---- Positions in partitions

// Where a consumer's application seeks to.
struct SeekTo {
    static constexpr std::int64_t beginning = -2;
    static constexpr std::int64_t end = -1;

    std::int64_t offset{beginning};

    bool operator==(SeekTo const&) const = default;
};

// Some partitions of a topic; none named: all of them.
struct PartitionsOfTopic {
    std::string topic;
    std::vector<std::int32_t> partitions;

    bool operator==(PartitionsOfTopic const&) const = default;
};

// Where a group is to go on, as kafka-consumer-groups --reset-offsets knows it.
struct NewOffsets {
    enum class Kind : std::uint8_t {
        earliest,
        latest,
        current,   // Where it is; at the end where nothing is committed.
        offset,    // value, or the nearest there is
        shift_by,  // value, from where it is
        time,      // value: ms on the run's clocks; the first record of then or later, or the end
        ago,       // value: ms, by the operator's clock
    };

    Kind kind{Kind::current};
    std::int64_t value{0};

    bool operator==(NewOffsets const&) const = default;
};

// ---- Topics

// The records that a topic has when the run begins. The parser derives the omitted fields.
struct StoredSpec {
    static constexpr std::int64_t max_bytes = 1'000'000'000'000'000;
    static constexpr sim::Duration max_age{3650 * 86'400'000'000'000};

    std::optional<std::int64_t> size;  // The bytes of each partition, unless `sizes` lists them.
    std::vector<std::int64_t> sizes;
    std::optional<sim::Duration> age;  // Of the oldest record.
    std::optional<std::int64_t> record_bytes;

    std::int64_t size_of(std::int32_t partition) const
    {
        return sizes.empty() ? size.value_or(0)
                             : sizes[static_cast<std::size_t>(partition) % sizes.size()];
    }
    bool operator==(StoredSpec const&) const = default;
};

struct Topic {
    std::string name;  // One topic; ranges are expanded.
    std::int32_t partitions{1};
    std::int32_t replication_factor{1};
    std::map<std::int32_t, std::vector<std::int32_t>>
        assignment;  // Partition -> brokers; else rack-aware.
    ConfigMap config;
    Source source;
    std::optional<StoredSpec> stored{};

    bool operator==(Topic const&) const = default;
};

}  // namespace odradek::kafka
