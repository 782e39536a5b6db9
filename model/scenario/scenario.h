// A scenario, decoded: what the file says with every unit, selector, condition and default
// resolved. Plain values without JSON types. Made by model/scenario/reader.h; format version 1.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "model/base/config/config_map.h"
#include "model/base/switches/switches.h"
#include "model/base/text/text_template.h"
#include "model/base/versions/version.h"
#include "model/scenario/action.h"
#include "model/scenario/input/assumptions.h"
#include "model/scenario/sections/application.h"
#include "model/scenario/sections/doubt.h"
#include "model/scenario/sections/machine.h"
#include "model/scenario/sections/schemas.h"
#include "model/scenario/sections/services.h"
#include "model/scenario/sections/share_spec.h"
#include "model/scenario/terms.h"
#include "sim/random/ratio.h"
#include "sim/time.h"

namespace odradek::kafka {

struct ExternalSetup;

// ---- The parts of a scenario, in the file's order.

// The `run.duration` of a cluster that is served until it is stopped: 365 days.
inline constexpr sim::Duration open_ended_duration{365 * 86'400'000'000'000};

struct Run {
    KafkaVersion kafka{default_version};
    std::optional<std::uint64_t> seed{1};  // Nothing: "random", drawn by the command line.
    std::int64_t seeds{1};
    sim::Duration duration{60'000'000'000};
    sim::Duration settle{30'000'000'000};
    std::int64_t max_events{100'000'000};
    sim::Duration max_settle_extension{900'000'000'000};
    // For searches; not in the file format. The run ends once the cluster has recovered
    // (model/cluster/outcome/recovery.h).
    bool ends_when_recovered{false};

    bool operator==(Run const&) const = default;
};

enum class ControllerMode : std::uint8_t { kraft, zookeeper };

// The ensemble that keeps the metadata in mode "zookeeper".
struct ZooKeeperSpec {
    struct Config {                                       // zoo.cfg
        std::int32_t tick_time{2000};                     // In milliseconds.
        std::int32_t init_limit{10};                      // In ticks.
        std::int32_t sync_limit{5};                       // In ticks.
        std::int32_t snap_count{100'000};                 // Changes between two snapshots.
        std::optional<std::int32_t> min_session_timeout;  // In milliseconds; nothing: 2 ticks.
        std::optional<std::int32_t> max_session_timeout;  // The same; nothing: 20 ticks.

        bool operator==(Config const&) const = default;
    };
    std::int32_t count{3};
    std::vector<std::string> racks;
    Config config;
    std::optional<MachineSpec> machine;

    bool operator==(ZooKeeperSpec const&) const = default;
};

// A Kubernetes probe of a broker, with the defaults of Kubernetes.
struct ProbeSpec {
    enum class Check : std::uint8_t { port, request };

    Check check{Check::port};
    sim::Duration initial_delay{};
    sim::Duration period{10'000'000'000};
    sim::Duration timeout{1'000'000'000};
    std::int32_t failure_threshold{3};

    bool operator==(ProbeSpec const&) const = default;
};

// The process manager of the servers. The defaults are those of Kubernetes.
struct SupervisorSpec {
    bool restart{true};
    sim::Duration backoff{10'000'000'000};
    sim::Duration max_backoff{300'000'000'000};
    sim::Duration reset_after{600'000'000'000};
    sim::Duration termination_grace_period{30'000'000'000};
    std::optional<ProbeSpec> startup_probe{};
    std::optional<ProbeSpec> liveness_probe{};

    bool operator==(SupervisorSpec const&) const = default;
};

// Properties that a broker reports to real clients, but that do not affect the simulation.
struct ReportedBrokerSpec {
    ConfigMap config;                   // The keys of the simulated configuration take precedence.
    std::vector<std::string> log_dirs;  // In the order of the simulated directories.

    bool operator==(ReportedBrokerSpec const&) const = default;
};

inline constexpr std::int32_t first_controller_id = 3000;  // Of dedicated controllers.

struct ClusterSpec {
    struct Controllers {
        ControllerMode mode{ControllerMode::kraft};
        std::int32_t count{1};  // None with ZooKeeper: a broker is the controller.
        bool combined{false};
        // How many of them vote from the beginning, with kraft.version 1; nothing: all.
        std::optional<std::int32_t> initial_voters;
        std::vector<std::string> racks;  // Dealt out in order, round and round; empty: no racks.
        std::optional<MachineSpec> machine;

        bool operator==(Controllers const&) const = default;
    };
    struct Brokers {
        std::int32_t count{0};
        std::int32_t first_id{1};
        std::vector<std::string> racks;
        std::optional<MachineSpec> machine;
        std::vector<std::int32_t> spare{};  // They are among `count`, and wait for add-broker.

        bool is_spare(std::int32_t id) const;
        std::int32_t initial_count() const
        {
            return count - static_cast<std::int32_t>(spare.size());
        }
        bool operator==(Brokers const&) const = default;
    };

    Controllers controllers;
    std::optional<ZooKeeperSpec> zookeeper;  // In that mode, and only then.
    Brokers brokers;
    ConfigMap config;                                     // server.properties of every node.
    std::map<std::int32_t, ConfigMap> broker_config;      // nodeConfig "broker:2".
    std::map<std::int32_t, ConfigMap> controller_config;  // nodeConfig "controller:0".
    std::map<std::int32_t, MachineSpec> broker_machines;  // nodeMachine "broker:2".
    std::map<std::int32_t, MachineSpec> controller_machines;
    ConfigMap features;
    std::optional<SupervisorSpec> supervisor{};
    RemoteStoreSettings remote_store{usual_remote_store()};  // All fields are set.
    std::string id{};  // Empty: it depends on the seed, or is random in a served cluster.
    std::vector<ReportedBrokerSpec> reported{};  // In the order of the brokers' IDs.

    bool operator==(ClusterSpec const&) const = default;

    // `config` with the node's own overrides over it.
    ConfigMap config_of_broker(std::int32_t id) const;
    ConfigMap config_of_controller(std::int32_t index) const;
    std::string rack_of_broker(std::int32_t id) const;  // Empty: none.
    std::string rack_of_controller(std::int32_t index) const;
    std::string rack_of_zookeeper(std::int32_t index) const;
    // Null: it computes in no time.
    MachineSpec const* machine_of_broker(std::int32_t id) const;
    MachineSpec const* machine_of_controller(std::int32_t index) const;
    bool has_machines() const;  // Some of its servers do.
};

struct LinkRule {
    Selector from;
    Selector to;
    bool symmetric{true};
    LinkSettings is;
    Source source;

    bool operator==(LinkRule const&) const = default;
};

// Between all clients and the brokers.
struct LoadBalancerSpec {
    sim::Duration idle_timeout{};
    bool reset{false};

    bool operator==(LoadBalancerSpec const&) const = default;
};

struct Network {
    LinkSettings by_default{usual_link()};  // Complete: latency and so on are always set.
    std::vector<LinkRule> links;
    std::optional<LoadBalancerSpec> load_balancer{};

    bool operator==(Network const&) const = default;
};

// A separate disk for each matching log directory.
struct DirectoryDisk {
    std::optional<std::int32_t> broker;     // Nothing: every broker.
    std::optional<std::int32_t> directory;  // The index in log.dirs; nothing: every directory.
    DiskSettings is;

    bool operator==(DirectoryDisk const&) const = default;
};

struct Storage {
    std::string backend{"memory"};
    DiskSettings by_default{usual_disk()};         // Complete but for capacity.
    std::map<std::int32_t, DiskSettings> brokers;  // Node id -> what differs.
    std::map<std::int32_t, DiskSettings> controllers;
    std::map<std::int32_t, DiskSettings> zookeepers;
    std::vector<DirectoryDisk> directories;  // From the least to the most specific.
    bool moves_added_later{false};  // Not in files: a tool may move replicas during the run.

    bool operator==(Storage const&) const = default;

    // The settings to apply, in order, over those of the broker's disk. If there are none, the
    // directory is on the broker's disk.
    std::vector<DiskSettings> of_directory(std::int32_t broker, std::int32_t directory) const;
};

enum class Arrival : std::uint8_t {
    steady,
    poisson,
    bursty,  // One to 99 at once, and then a gap.
};

struct KeySpec {
    enum class Gen : std::uint8_t {
        none,      // Null keys: the sticky partitioner.
        sequence,  // 0, 1, ..., cardinality - 1, again.
        uniform,
        zipf,
    };

    Gen gen{Gen::none};
    std::int64_t cardinality{0};
    std::int64_t s_thousandths{0};  // Zipf's exponent.
    std::string prefix{};           // Of every key's text, before its number.
    bool int32{false};              // Four bytes, as IntegerSerializer makes them; else digits.

    bool operator==(KeySpec const&) const = default;
};

// A partitioner that the scenario describes, instead of a class.
struct PartitionerSpec {
    enum class Name : std::uint8_t {  // librdkafka's partitioners.
        random,
        consistent,
        consistent_random,
        murmur2,
        murmur2_random,
        fnv1a,
        fnv1a_random,
    };
    struct Rule {  // Of records whose key has one of these numbers.
        std::uint64_t first{0};
        std::uint64_t last{0};
        std::int32_t partition{0};

        bool operator==(Rule const&) const = default;
    };
    std::vector<Rule> keys;  // The first that fits.
    // Of the others: a share for each partition, from the first on; none: as Kafka does it.
    std::vector<std::uint64_t> shares;
    std::optional<Name> name{};  // Instead of `keys` and `shares`.
    sim::Duration sticky_linger{10'000'000};

    bool empty() const { return keys.empty() && shares.empty() && !name; }
    bool operator==(PartitionerSpec const&) const = default;
};

// A distribution of sizes in bytes as the file describes it. Fields that a kind does not use stay
// at their default.
struct SizeSpec {
    enum class Kind : std::uint8_t {
        constant,   // value
        uniform,    // min, max
        lognormal,  // median, p99
    };

    Kind kind{Kind::constant};
    std::int64_t value{0};
    std::int64_t median{0};
    std::int64_t p99{0};
    std::optional<std::int64_t> min;  // Bound of uniform, else a clamp.
    std::optional<std::int64_t> max;  // Bound of uniform, else a clamp.

    bool operator==(SizeSpec const&) const = default;

    static SizeSpec constant(std::int64_t bytes);
    sim::Distribution distribution() const;
};

struct ValueSpec {
    // What stands behind the sender's name and the record's number.
    enum class Gen : std::uint8_t {
        sequence,  // The same again and again.
        letters,   // Random letters, as kafka-producer-perf-test sends.
        random,    // Random bytes.
        text,      // Not behind them: the value is `text`.
    };

    Gen gen{Gen::sequence};
    SizeSpec size{.value = 100};
    TextTemplate text{};
    Probability tombstones;  // Of a value: null.
    HeaderTemplates headers;  // Of every record.

    bool operator==(ValueSpec const&) const = default;
};

// Records that a real application can parse. Here, {key} is the key's number, not the whole key.
struct RecordTemplate {
    std::optional<TextTemplate> key;
    std::optional<TextTemplate> value;
    HeaderTemplates headers;
    TemplateEncoding key_encoding{};
    TemplateEncoding value_encoding{};
    SampleFile samples{};

    bool has_values() const { return value || !samples.file.empty(); }
    bool operator==(RecordTemplate const&) const = default;
};

// How an application uses a producer with a transactional.id.
struct TransactionsSpec {
    std::int64_t records{100};            // A transaction ends after so many records ...
    std::optional<sim::Duration> within;  // ... or so long after it began.
    Probability abort;                    // That the application ends it with an abort.
    // All clients of the workload have the same transactional.id, and fence each other; else each
    // but the first has "-1", "-2" and so on behind it.
    bool shared_id{false};

    bool operator==(TransactionsSpec const&) const = default;
};

struct ProducerWorkload {
    std::vector<std::string> topics;  // Records go round-robin over them.
    // Per producer; nothing ("unlimited"): as fast as the producer accepts.
    std::optional<Rate> rate{Rate{1, sim::Duration{10'000'000}}};
    Arrival arrival{Arrival::steady};
    std::optional<std::int64_t> records;  // Per producer; nothing: until `stop`.
    KeySpec key;
    ValueSpec value;
    std::optional<RecordTemplate> record_template{};
    TemplateBinding binding{};   // Not in the file. Set for each client when it is created.
    sim::Duration behind{};      // How much earlier than send() a record's CreateTime is.
    sim::Duration processing{};  // What the application works on each record before send().
    bool awaits_send{false};     // As in send(record).get().
    PartitionerSpec partitioner{};
    sim::Duration reporting_interval{5'000'000'000};  // Of its lines, Kafka's performance summary.
    TransactionsSpec transactions;                    // Counts with a transactional.id.
    ConfigMap config;

    bool operator==(ProducerWorkload const&) const = default;
};

// How the members of a group use their consumers.
struct GroupSpec {
    enum class Commit : std::uint8_t { automatic, synchronous, asynchronous, none };
    enum class Pattern : std::uint8_t { at_least_once, at_most_once, commit_after_poll };
    enum class CommitPartitions : std::uint8_t { assigned, polled };
    enum class CommitOffset : std::uint8_t {
        position,     // Where the consumer reads on, behind markers and gaps.
        last_record,  // Behind the last record, as librdkafka does it and whoever counts himself.
        record,       // A mistake: the last record's own offset.
    };

    std::string group;
    Commit commit{Commit::automatic};
    Pattern pattern{Pattern::at_least_once};  // Commits behind its work, or before it.
    CommitOffset offset{CommitOffset::position};
    CommitPartitions partitions{CommitPartitions::assigned};
    bool assigns{false};  // The consumers call assign(), and use the group only for offsets.
    // From this time on, each member's processing throws once. It then closes and restarts.
    std::optional<sim::Duration> throws_at{};

    bool operator==(GroupSpec const&) const = default;
};

// What an application does while it works on what poll() gave it.
enum class Work : std::uint8_t {
    between_polls,  // Nothing else: it polls again when it is done.
    paused,         // Another thread works; it polls on, with these partitions paused.
    handed_over,    // Another thread works; it polls on, and is given more.
};

// A consumer: with assign(), outside any group, over partitions of its topics; or a member of a
// group, with subscribe().
struct ReaderWorkload {
    std::vector<std::string> topics;
    std::string topic_pattern;                // Of a group: what it subscribes to instead.
    std::vector<std::int32_t> partitions;     // Of each topic, outside a group; none: all.
    std::optional<SeekTo> from;               // Where it seeks to when it begins.
    std::optional<DurationSpec> processing;   // Per poll.
    bool per_record{false};                   // No: for each record.
    std::map<std::string, DurationSpec> processing_by_topic{};  // Per record.
    sim::Duration poll_timeout{100'000'000};  // What poll() is called with.
    Work work{Work::between_polls};
    ConfigMap config;
    std::optional<GroupSpec> group;
    std::optional<ShareSpec> share{};  // Set for a member of a share group, instead of `group`.

    bool operator==(ReaderWorkload const&) const = default;
};

// Consumes as a member of a group, makes a record of each that it gets and sends it on.
struct TransformWorkload {
    enum class Pattern : std::uint8_t {
        exactly_once,   // Records and offsets in one transaction.
        at_least_once,  // Commits when what it has sent is acknowledged.
        at_most_once,   // Commits first.
    };

    std::string group;
    std::vector<std::string> topics;
    std::vector<std::string> to;  // Records go round-robin over them.
    Pattern pattern{Pattern::exactly_once};
    std::optional<DurationSpec> processing;  // Per poll: of a transaction.
    bool per_record{false};                  // No: for each record.
    sim::Duration poll_timeout{100'000'000};
    Probability abort;  // That the application aborts at the end.
    // After an abort it goes back to what is committed; else it goes on where it is.
    bool rewinds{true};
    ValueSpec value;
    bool keeps_size{true};  // `value` states no size or text, so outputs have their inputs' sizes.
    ConfigMap consumer_config;
    ConfigMap producer_config;  // "{member}" in the transactional.id is the member's number.

    bool operator==(TransformWorkload const&) const = default;
};

// The files that a program would have in its container. Each instance gets its own tree.
struct ImageSpec {
    std::string context{"."};           // The host's folder to which the sources are relative.
    std::string directory;              // The working directory. Empty: that of the workload.
    std::vector<std::string> copies;    // "SOURCE:TARGET" or "SOURCE:TARGET:built", in order.
    std::vector<std::string> excluded;  // Patterns of a .dockerignore.
    std::vector<std::string> mounts;    // "SOURCE:TARGET". They hide the copied files.
    std::vector<std::string> folders;   // Created if they are missing.
    std::vector<std::string> tools;     // The host's folders that come first in PATH.

    bool operator==(ImageSpec const&) const = default;
};

// Real clients: they connect to `odradek serve`, or `odradek test` starts them ("type": "program").
// Services and HTTP callers are external workloads too.
struct ExternalWorkload {
    bool is_program{false};            // Includes services, except the built-in registry.
    std::vector<std::string> command;  // Empty: the command line names it.
    std::map<std::string, std::string> environment;
    sim::Duration stop_timeout{30'000'000'000};  // From SIGTERM to SIGKILL.
    enum class Restart : std::uint8_t { never, on_failure, always };
    Restart restart{Restart::never};             // Without one, a failure fails the run.
    std::optional<std::int32_t> port;            // Of instance 0. Instance n has port + n.
    std::optional<ServiceSpec> service;
    std::optional<HttpSpec> http;
    std::string directory;  // Empty: the working directory of the test.
    std::optional<ImageSpec> image;  // Its context is relative to `directory`.
    std::vector<std::string> env_files;
    std::vector<std::string> project_env_files;  // Like Application::env_files, which win.
    std::vector<HostAlias> aliases;
    std::vector<std::string> dependencies;  // Its first start waits until they are ready.
    std::string ready_path;                 // Empty: it is ready once its port listens.
    bool runs_once{false};                  // Its dependants wait for its successful exit.
    std::int32_t standbys{0};               // This many instances may redirect or refuse all calls.
    ListenerSpec listener;

    bool restarts_on_failure() const { return restart != Restart::never; }
    bool operator==(ExternalWorkload const&) const = default;
};

// Quotas of a client id, a user, or a client id of a user, as kafka-configs would set them when the
// cluster has begun.
struct QuotaSpec {
    std::string user;       // Empty: of any; "<default>": of those that have none of their own.
    std::string client_id;  // The same.
    ConfigMap config;

    bool operator==(QuotaSpec const&) const = default;
};

enum class OnCrash : std::uint8_t { restart, stay_dead };

struct Workload {
    std::string name;
    std::int32_t count{1};  // Clients `name[0]`, `name[1]`, ...
    std::int32_t later{0};  // More of them, that only a step of the timeline starts.
    std::string rack;
    sim::Duration start{};
    std::optional<sim::Duration>
        stop;  // Nothing: producers at the end of `duration`, readers never.
    OnCrash on_crash{OnCrash::restart};
    std::string user{"ANONYMOUS"};       // Whom brokers take them for.
    std::optional<MachineSpec> machine;  // Of each client.
    std::variant<ProducerWorkload, ReaderWorkload, TransformWorkload, ExternalWorkload> is;
    Source source;
    std::vector<std::int32_t> bootstrap{};  // Broker IDs. Empty: all but the spare ones.
    // A producer or consumer without topics of its own. It makes only the calls of `call` steps.
    bool is_scripted{false};

    bool operator==(Workload const&) const = default;

    // The client.id of what it produces with, and of all else; its name, where the file says none.
    std::string producer_id() const;
    std::string consumer_id() const;
    bool is_program() const;             // Includes services, except the built-in registry.
    bool is_registry() const;
    ServiceSpec const* service() const;  // These two are null for other workloads.
    HttpSpec const* http() const;
};

struct Fault {
    DurationSpec every;
    // Not when its time has come, but the next time that this becomes the case.
    std::optional<Condition> when;
    std::optional<std::int64_t> limit;
    Action action;
    Source source;

    bool operator==(Fault const&) const = default;
};

struct Budget {
    std::optional<std::int32_t> brokers_down;
    std::optional<std::int32_t> controllers_down;
    std::optional<std::int32_t> replicas_down_per_partition;
    // While a broker in an ISR has lost power and is not registered again: in-sync replicas of the
    // partition that have not and that no fault touches.
    std::optional<std::int32_t> keep_in_sync;
    bool keep_quorum{false};
    bool avoid_timeline_data_loss{false};

    bool operator==(Budget const&) const = default;
};

struct Chaos {
    sim::Duration from{};
    sim::Duration until{};               // The end of `duration` if the file says nothing.
    bool swarm{false};                   // Each seed enables its own subset of `faults`.
    std::optional<DurationSpec> rotate;  // Draw the subset anew after this long.
    std::vector<Fault> faults;
    Budget budget;
    Source source{};

    bool operator==(Chaos const&) const = default;
};

struct Allow {
    std::string violation;
    std::optional<std::int64_t> max;
    std::string topic;  // Empty: any.
    std::string because;
    std::string cause{};  // Only in Expect::allow_causes, where `violation` may be empty.
    std::string group{};     // Empty: any.
    std::string workload{};  // Empty: any.

    bool operator==(Allow const&) const = default;
};

struct Require {
    std::string violation;
    std::int64_t min{1};
    std::string topic;
    bool in_every_seed{true};  // Else in some seed.

    bool operator==(Require const&) const = default;
};

struct Sometimes {
    std::string name;
    Condition when;
    std::int64_t min{1};
    Source source;
    bool optional{false};  // No run has to reach it.
    // -- Only in `never`: `when` counts only if this does not follow it in time.
    std::optional<Condition> follow_up{};
    std::optional<sim::Duration> within{};
    std::vector<std::string> match{};  // The fields that both must have in common.

    bool operator==(Sometimes const&) const = default;
};

enum class Statistic : std::uint8_t { avg, min, max, p50, p95, p99, p999, total, last };

std::string_view to_string(Statistic statistic);

struct Bound {
    Statistic of{Statistic::max};
    std::optional<Quantity> min;
    std::optional<Quantity> max;

    bool operator==(Bound const&) const = default;
};

struct MetricBound {
    std::string metric;
    Labels labels;
    std::string workload;  // Empty: all.
    std::optional<std::pair<sim::Duration, sim::Duration>> window;
    std::vector<Bound> bounds;
    Source source;

    bool operator==(MetricBound const&) const = default;
};

// `onlyIf` is settled while reading: what does not apply to this variant is not here.
struct Expect {
    bool all_invariants{true};
    std::vector<std::string> invariants;  // If not all.
    std::vector<std::string> skip;
    std::vector<Allow> allow;         // These entries apply to a violation of any cause.
    std::vector<Allow> allow_causes;  // The others; see model/causes/acceptance.h.
    std::vector<Require> require;
    std::vector<Sometimes> sometimes;
    std::vector<Sometimes> never;  // Broken once the condition has become true `min` times.
    std::vector<std::string> in_code;  // The properties that only a Simulation can check.
    std::vector<MetricBound> metrics;
    std::vector<std::string> final_states;

    bool operator==(Expect const&) const = default;
};

// A flaw that the museum shows: one change to the file, under which a judge must speak. Without it
// the scenario runs with every fix, and holds.
struct Exhibit {
    enum class Flaw : std::uint8_t { protocol, feature, config, field };

    std::string name;  // "truncation-high-watermark"
    Flaw flaw{Flaw::protocol};
    std::string changed;              // The switch, feature, Kafka key or JSON pointer.
    std::string topic;                // Of a config: the topic's; empty: of all servers.
    std::string value;                // As JSON: "\"off\"", "0".
    std::vector<std::string> judges;  // Invariants, anomalies, final states or bounded metrics.
    std::string ticket;               // "KIP-101", "KAFKA-1211"
    std::string note;
    std::string control;     // What differs beside it, where nothing happens.
    std::int64_t seeds{20};  // Within so many seeds, from `run.seed` on, it must be caught.
    Source source;           // Of the value.

    bool operator==(Exhibit const&) const = default;

    std::string pointer() const;  // Where in the file the flaw is put.
};

struct Scenario {
    std::string name;
    std::string description;
    std::vector<std::string> tags;
    std::string variant;  // "acks=1,min.insync.replicas=2"; empty without a sweep.
    Run run;
    ClusterSpec cluster;
    ProtocolSwitches protocol;
    Network network;
    Storage storage;
    std::vector<Topic> topics;                // Sorted by name.
    std::map<std::string, ConfigMap> groups;  // Dynamic configurations of single groups.
    std::vector<QuotaSpec> quotas;            // In the file's order.
    std::vector<Workload> workloads;          // Sorted by name. Includes the services.
    SecuritySpec security;
    std::vector<Step> timeline;               // In the file's order.
    std::optional<Chaos> chaos;
    std::vector<SchemaSpec> schemas;      // In the file's order.
    CompiledSchemasRef compiled_schemas;  // Null without schemas and samples.
    Application application;
    Expect expect;
    std::vector<Doubt> doubts;
    std::vector<Exhibit> exhibits;  // In the file's order.
    // Not in the file. Set if external clients are served or replayed
    // (model/base/external/setup.h).
    std::shared_ptr<ExternalSetup const> external;
    Assumptions assumptions;
    IgnoredInput ignored;

    // Defined in scenario.cpp: nearly every file hands scenarios on, and each would compile copies
    // of all that can stand in one.
    Scenario();
    Scenario(Scenario const& other);
    Scenario(Scenario&& other) noexcept;
    Scenario& operator=(Scenario const& other);
    Scenario& operator=(Scenario&& other) noexcept;
    ~Scenario();

    bool operator==(Scenario const&) const = default;

    sim::Instant start_date() const;  // The wall-clock time at time 0, since 1970.
    bool has_external_workload() const;  // Includes programs.
    bool has_program_workload() const;
    bool has_services() const;         // Other than the built-in registry.
    Workload const* registry() const;  // The built-in one, or null.
    SecurityProtocol protocol_of(ExternalWorkload const& client) const;
    // Whether the default protocol or any listener uses it.
    bool has_sasl() const;
    bool has_tls() const;
    // The {id} sequence of a client. All clients with a template take turns in one sequence, so
    // their IDs stay small and never collide.
    TemplateBinding template_ids(Workload const& workload, std::int32_t index) const;
};

}  // namespace odradek::kafka
