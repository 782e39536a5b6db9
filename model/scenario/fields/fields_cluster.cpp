// `cluster` and `protocol` of a scenario file.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <limits>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/base/versions/metadata_version.h"
#include "model/base/versions/missing_features.h"
#include "model/scenario/decoder.h"
#include "model/scenario/fields/served_shapes.h"
#include "model/scenario/selector.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

// -- cluster.brokers

using BrokersSpec = ClusterSpec::Brokers;

constexpr std::array broker_fields{
    field<&BrokersSpec::count>("count", "Number of brokers.")
        .within(1, 1'000)
        .needed("for example, 3"),
    field<&BrokersSpec::first_id>(
        "firstId", "ID of the first broker. The other brokers are numbered consecutively.")
        .within(0, 1'000'000),
    field<&BrokersSpec::racks>(
        "racks", "Rack names, assigned to the brokers round-robin. An empty name stands for a "
                 "broker without a rack. Default: no racks."),
    field<&BrokersSpec::machine>(
        "machine",
        "Hardware and JVM settings of each broker. If omitted, processing takes no simulated time.")
        .as(machine_shape),
    field<&BrokersSpec::spare>("spare", "IDs of the brokers that do not run until an `add-broker` "
                                        "step starts them. They are included in `count`.")
        .within(0, 1'001'000)
        .quiet(),
};

void check_spare_ids(Decoder& decoder, Node const& node, BrokersSpec& brokers)
{
    std::int32_t const last = brokers.first_id + brokers.count - 1;
    for (std::int32_t const id : std::exchange(brokers.spare, {}))
        if (id < brokers.first_id || id > last)
            decoder.error(
                node, fmt::format("broker {} does not exist", id),
                fmt::format(R"("count" includes the spare brokers, so the IDs range from {} to {})",
                            brokers.first_id, last));
        else if (brokers.is_spare(id))
            decoder.error(node, fmt::format("broker {} is listed twice", id));
        else
            brokers.spare.push_back(id);
    if (brokers.initial_count() == 0)
        decoder.error(node, "every broker is spare", "keep at least one in the cluster");
}

bool check_brokers(Decoder& decoder, Fields& fields, BrokersSpec& brokers)
{
    if (Node const* const spare = fields.get("spare"); spare != nullptr && brokers.count > 0)
        check_spare_ids(decoder, *spare, brokers);
    decoder.has_machine(brokers.machine.has_value());
    if (brokers.count > 0)
        check_rack_count(decoder, fields, brokers.racks, brokers.count, "broker");
    return true;
}

constexpr Shape brokers_shape = shape<BrokersSpec, check_brokers>("cluster.brokers", broker_fields);

// -- cluster.supervisor

constexpr std::array probe_fields{
    field<&ProbeSpec::check>(
        "check", "\"port\" opens a TCP connection, which also succeeds while the broker is paused. "
                 "\"request\" needs a response. Both fail until the broker has started.")
        .words("port request"),
    field<&ProbeSpec::initial_delay>("initialDelay",
                                     "Time from the broker's start until the first probe."),
    field<&ProbeSpec::period>("period", "Time between probes."),
    field<&ProbeSpec::timeout>("timeout", "Time that a \"request\" probe waits for its response."),
    field<&ProbeSpec::failure_threshold>(
        "failureThreshold", "Number of consecutive failures after which the broker is restarted.")
        .within(1, 1'000'000),
};

bool check_probe(Decoder& decoder, Fields& fields, ProbeSpec& probe)
{
    for (auto const& [name, time] : {std::pair{"period", probe.period}, {"timeout", probe.timeout}})
        if (time < sim::Duration{1'000'000'000})
            decoder.error(*fields.get(name), fmt::format(R"("{}" must be at least 1s)", name),
                          "Kubernetes has the same limit");
    return true;
}

constexpr Shape probe_shape = shape<ProbeSpec, check_probe>("a probe", probe_fields);

constexpr std::array supervisor_fields{
    field<&SupervisorSpec::restart>(
        "restart",
        "Whether a server is restarted after it exits by itself or crashes without `for`."),
    field<&SupervisorSpec::backoff>(
        "backoff", "Delay of the second restart, which doubles with each further one. The first "
                   "restart takes 1s, or this time if it is shorter."),
    field<&SupervisorSpec::max_backoff>("maxBackoff", "Upper limit of the restart delay."),
    field<&SupervisorSpec::reset_after>(
        "resetAfter", "Uptime after which a server's next restart counts as its first again."),
    field<&SupervisorSpec::termination_grace_period>(
        "terminationGracePeriod", "Time that a server has to shut down before it is killed."),
    field<&SupervisorSpec::startup_probe>(
        "startupProbe", "Probe of each broker until it first succeeds. The liveness probe waits.")
        .as(probe_shape),
    field<&SupervisorSpec::liveness_probe>("livenessProbe", "Probe of each running broker.")
        .as(probe_shape),
};

bool check_supervisor(Decoder& decoder, Fields& fields, SupervisorSpec& spec)
{
    Node const* const backoff = fields.get("backoff");
    Node const& at = backoff != nullptr ? *backoff : fields.node();
    if (spec.backoff < sim::Duration{1'000'000})
        decoder.error(at, "the back-off must be at least 1ms", "Kubernetes uses 10s");
    else if (spec.backoff > spec.max_backoff && fields.is_sound())
        decoder.error(at,
                      fmt::format(R"("backoff" ({}) exceeds "maxBackoff" ({}))",
                                  duration_text(spec.backoff), duration_text(spec.max_backoff)),
                      "for a constant delay, give both the same value");
    return true;
}

constexpr Shape supervisor_shape =
    shape<SupervisorSpec, check_supervisor>("cluster.supervisor", supervisor_fields);

// -- cluster

bool read_node_configs(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& cluster = *static_cast<ClusterSpec*>(into);
    if (!decoder.is_object(node, "cluster.nodeConfig"))
        return false;
    for (Member const& member : node.members)
        if (auto const name = decoder.node_name(member)) {
            if (name->kind == SelectorKind::zookeeper) {
                decoder.key_error(member, "ZooKeeper servers cannot be configured individually",
                                  "use cluster.zookeeper.config");
                continue;
            }
            bool const is_broker = name->kind == SelectorKind::broker;
            auto& configs = is_broker ? cluster.broker_config : cluster.controller_config;
            configs[name->id] =
                decoder.config(member.value, {is_broker ? Scope::broker : Scope::controller,
                                              is_broker ? Scope::controller : Scope::broker});
        }
    return true;
}

Node write_node_configs(FieldRow const&, void const* from)
{
    auto const& cluster = *static_cast<ClusterSpec const*>(from);
    Node json = object_node();
    for (auto const& [id, config] : cluster.broker_config)
        member_named(json, fmt::format("broker:{}", id)) = config_node(config);
    for (auto const& [index, config] : cluster.controller_config)
        member_named(json, fmt::format("controller:{}", index)) = config_node(config);
    return json;
}

constexpr FieldType node_configs{read_node_configs, write_node_configs, R"({"type": "object",
    "propertyNames": {"pattern": "^(broker|controller):[0-9]+$"},
    "additionalProperties": {"$ref": "#/definitions/serverConfig"}})"};

// Each entry overrides individual fields of the common machine.
bool read_node_machines(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& cluster = *static_cast<ClusterSpec*>(into);
    if (!decoder.is_object(node, "cluster.nodeMachine"))
        return false;
    for (Member const& member : node.members)
        if (auto const name = decoder.node_name(member)) {
            bool const is_broker = name->kind == SelectorKind::broker;
            if (name->kind == SelectorKind::zookeeper ||
                (!is_broker && cluster.controllers.combined)) {
                decoder.key_error(member,
                                  "nodeMachine applies only to brokers and dedicated controllers",
                                  "write it as \"broker:2\" or \"controller:0\"");
                continue;
            }
            auto& machines = is_broker ? cluster.broker_machines : cluster.controller_machines;
            MachineSpec& machine = machines[name->id];
            machine = (is_broker ? cluster.brokers.machine : cluster.controllers.machine)
                          .value_or(MachineSpec{});
            decoder.read(member.value, machine_shape, &machine);
            decoder.has_machine(true);
        }
    return true;
}

Node write_node_machines(FieldRow const&, void const* from)
{
    auto const& cluster = *static_cast<ClusterSpec const*>(from);
    Node json = object_node();
    for (auto const& [id, machine] : cluster.broker_machines)
        member_named(json, fmt::format("broker:{}", id)) = write(machine_shape, &machine);
    for (auto const& [index, machine] : cluster.controller_machines)
        member_named(json, fmt::format("controller:{}", index)) = write(machine_shape, &machine);
    return json;
}

constexpr FieldType node_machines{read_node_machines, write_node_machines, R"({"type": "object",
    "propertyNames": {"pattern": "^(broker|controller):[0-9]+$"},
    "additionalProperties": {"$ref": "#/definitions/machine"}})"};

constexpr std::array cluster_fields{
    field<&ClusterSpec::brokers>("brokers", "Number, racks and hardware of the brokers.")
        .as(brokers_shape)
        .needed("for example, { \"count\": 3 }"),
    field<&ClusterSpec::controllers>("controllers",
                                     "Metadata mode (KRaft or ZooKeeper) and layout of the "
                                     "controller quorum. Default: one dedicated KRaft controller.")
        .as(controllers_shape),
    field<&ClusterSpec::zookeeper>(
        "zookeeper", "ZooKeeper ensemble. Allowed only if `controllers.mode` is \"zookeeper\".")
        .as(zookeeper_shape),
    several("nodeMachine",
            "Machine settings that override those of individual nodes, keyed by node, such as "
            "\"broker:2\" or \"controller:0\".",
            node_machines)
        .quiet(),
    field<&ClusterSpec::config>(
        "config", "Kafka configuration (server.properties) of all brokers and controllers.")
        .as(types::server_config),
    several("nodeConfig",
            "Overrides of `config` for individual nodes, keyed by node, such as \"broker:2\" or "
            "\"controller:0\".",
            node_configs),
    field<&ClusterSpec::features>("features",
                                  "Initial levels of Kafka features such as metadata.version, by "
                                  "feature name. The defaults depend on `run.kafka`.")
        .as(types::features),
    field<&ClusterSpec::supervisor>(
        "supervisor", "Process manager that restarts servers and limits their shutdown time, with "
                      "the defaults of Kubernetes. If omitted, a server that exits stays down.")
        .as(supervisor_shape),
    field<&ClusterSpec::remote_store>(
        "remoteStore", "Speed and reliability of the remote store of tiered storage, which "
                       "remote.log.storage.system.enable turns on.")
        .as(remote_store_shape)
        .quiet(),
    field<&ClusterSpec::id>("id", "Cluster ID. Default: a generated one.")
        .as(cluster_id_type)
        .quiet(),
    field<&ClusterSpec::reported>("reported", "Properties that each broker, in the order of IDs, "
                                              "reports to real clients but does not apply.")
        .as(reported_broker_shape)
        .quiet(),
};

// The cleaner allocates its buffer at startup, and the broker exits if the heap is too small.
void check_cleaner_buffer(Decoder& decoder, Node const& config, ClusterSpec const& cluster)
{
    constexpr std::string_view key = "log.cleaner.dedupe.buffer.size";
    Member const* const given = config.member(key);
    auto const setting = cluster.config.find(std::string{key});
    if (given == nullptr || setting == cluster.config.end() || !cluster.brokers.machine)
        return;
    std::int64_t const heap = cluster.brokers.machine->heap_bytes;
    if (std::strtoll(setting->second.c_str(), nullptr, 10) < heap)
        return;
    decoder.error(
        given->value,
        fmt::format(
            "a broker with {} = {} cannot start with a heap of {}: java.lang.OutOfMemoryError", key,
            setting->second, size_text(heap)),
        "reduce the buffer, or increase cluster.brokers.machine.heap");
}

bool check_cluster(Decoder& decoder, Fields& fields, ClusterSpec& cluster)
{
    check_controller_mode(decoder, fields, cluster);
    // AdminUtils.assignReplicasToBrokers would fail, even for __consumer_offsets.
    auto const unnamed = std::count(cluster.brokers.racks.begin(), cluster.brokers.racks.end(), "");
    if (cluster.zookeeper && unnamed != 0 && unnamed != std::ssize(cluster.brokers.racks))
        decoder.error(
            fields.get("brokers")->member("racks")->value,
            "in ZooKeeper mode, Kafka cannot place replicas if only some brokers have a rack",
            "give every broker a rack, or none");
    if (Node const* config = fields.get("config")) {
        std::vector<ConfigProblem> problems = check_server_rules(decoder.kafka(), cluster.config);
        for (ConfigProblem& problem : problems)
            if (problem.key.starts_with("log.retention."))
                problem.severity = decoder.severity_of_later_checks();
        decoder.tell_config_problems(*config, problems);
        check_cleaner_buffer(decoder, *config, cluster);
    }
    auto const version = cluster.features.find("kraft.version");
    if (cluster.controllers.initial_voters &&
        (version == cluster.features.end() || version->second != "1"))
        decoder.error(*fields.get("controllers"),
                      "\"initialVoters\" requires a dynamic quorum (kraft.version 1)",
                      "remove \"initialVoters\", or set \"features\": { \"kraft.version\": 1 }");
    return true;
}

// -- cluster.features

bool check_feature_entry(Decoder& decoder, Member const& member, std::string const& value)
{
    Word const* const known = find_word(known_features(), member.name);
    if (known == nullptr)
        decoder.key_error(member, fmt::format("unknown Kafka feature {}", member.name),
                          listed("valid values", names_of(known_features())));
    else if (known->name == "kraft.version" && value != "0" && value != "1")
        decoder.error(member.value, fmt::format("kraft.version must be 0 or 1, not {}", value),
                      "use 0 for a static quorum and 1 for a dynamic quorum (KIP-853)");
    else if (known->name == "kraft.version" && value == "1" && decoder.kafka() < KafkaVersion{3, 9})
        decoder.error(member.value, "kraft.version 1 requires Kafka 3.9 or later", "set it to 0");
    else if (!known->simulated && value != "0")
        decoder.not_simulated(member.value,
                              fmt::format("{} {} is not simulated yet ({})", member.name, value,
                                          missing_feature(member.name)),
                              "remove it, or set it to 0");
    else
        return known->name == "kraft.version" ||
               decoder.feature_level(member.name, member.value, decoder.kafka()).has_value();
    return false;
}

bool read_features(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& features = *static_cast<ConfigMap*>(into);
    if (!decoder.is_object(node, "cluster.features"))
        return false;
    for (Member const& member : node.members)
        if (auto const value = decoder.scalar_text(member.value);
            value && check_feature_entry(decoder, member, *value))
            features[member.name] = *value;
    // One feature level may require another (KIP-584).
    FeatureLevels const levels = feature_levels(decoder.kafka(), features);
    auto const elr = levels.find(elr_feature);
    MetadataVersion const metadata{levels.find(metadata_version_feature)->second};
    if (elr != levels.end() && elr->second > 0 && !metadata.eligible_leader_replicas())
        decoder.error(node, fmt::format("{} {} needs metadata.version 4.0-IV1 or later, not {}",
                                        elr_feature, elr->second, to_string(metadata)));
    return true;
}

// Levels are numbers; only metadata.version has names for them.
Node write_features(FieldRow const&, void const* from)
{
    Node json = config_node(*static_cast<ConfigMap const*>(from));
    for (Member& member : json.members)
        if (member.value.text.find_first_not_of("0123456789") == std::string::npos)
            member.value.kind = Node::Kind::number;
    return json;
}

// -- protocol

void read_switch(Decoder& decoder, Member const& member, ProtocolSwitches& protocol)
{
    Switch const* const found = find_switch(member.name);
    if (found == nullptr) {
        std::vector<std::string_view> names;
        for (Switch const& known : all_switches())
            names.push_back(known.name);
        std::string const hint = did_you_mean(nearest_names(member.name, names));
        decoder.key_error(member, fmt::format("unknown protocol switch \"{}\"", member.name),
                          hint.empty() ? "run `odradek switches` to list the switches" : hint);
        return;
    }
    auto const text = decoder.string(member.value);
    if (!text)
        return;
    std::vector<std::string_view> simulated;
    SwitchValue const* chosen = nullptr;
    for (SwitchValue const& value : found->values) {
        if (value.simulated)
            simulated.push_back(value.name);
        if (value.name == *text || (!value.also.empty() && value.also == *text))
            chosen = &value;
    }
    if (chosen == nullptr)
        decoder.error(member.value,
                      fmt::format("\"{}\" is not a valid value for {}", *text, member.name),
                      choices_text(simulated, *text));
    else if (!chosen->simulated)
        decoder.not_simulated(
            member.value,
            fmt::format("{} \"{}\" ({}) is not simulated yet", member.name, *text, chosen->source),
            listed(simulated.size() == 1 ? "the only simulated value" : "simulated values",
                   simulated));
    else
        found->set(protocol, static_cast<std::size_t>(chosen - &found->values[0]));
}

bool read_switches(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    if (!decoder.is_object(node, "protocol"))
        return false;
    for (Member const& member : node.members)
        read_switch(decoder, member, *static_cast<ProtocolSwitches*>(into));
    return true;
}

Node write_switches(FieldRow const&, void const* from)
{
    Node json = object_node();
    for (Switch const& protocol_switch : all_switches())
        member_named(json, protocol_switch.name) = text_node(std::string{
            protocol_switch.values[protocol_switch.get(*static_cast<ProtocolSwitches const*>(from))]
                .name});
    return json;
}

}  // namespace

Shape const cluster_shape = shape<ClusterSpec, check_cluster>("cluster", cluster_fields);

namespace types {
FieldType const features{read_features, write_features, "#features"};
FieldType const switches{read_switches, write_switches, "#switches"};
}  // namespace types

std::optional<Decoder::NodeName> Decoder::node_name(Member const& member)
{
    auto const term = parse_selector_term(member.name);
    SelectorKind const kind = term.value ? term.value->kind : SelectorKind::all;
    bool const broker = kind == SelectorKind::broker;
    bool const zookeeper = kind == SelectorKind::zookeeper;
    if ((!broker && !zookeeper && kind != SelectorKind::controller) || !term.value->first ||
        term.value->first != term.value->last || term.value->negated || term.value->count) {
        key_error(member, fmt::format("\"{}\" does not identify a single node", member.name),
                  "write it as \"broker:2\" or \"controller:0\"");
        return std::nullopt;
    }
    ClusterSpec const& cluster = scenario_.cluster;
    std::int32_t const id = *term.value->first;
    std::int32_t const first = broker ? cluster.brokers.first_id : 0;
    std::int32_t const count = broker      ? cluster.brokers.count
                               : zookeeper ? (cluster.zookeeper ? cluster.zookeeper->count : 0)
                                           : cluster.controllers.count;
    if (id >= first && id < first + count)
        return NodeName{kind, id};
    if (count > 0)
        key_error(member, fmt::format("{} does not exist", member.name),
                  broker ? fmt::format("broker IDs range from {} to {}", first, first + count - 1)
                         : fmt::format("{} are numbered 0 to {}",
                                       zookeeper ? "ZooKeeper servers" : "controllers", count - 1));
    else if (!broker)
        key_error(member, fmt::format("{} does not exist", member.name),
                  zookeeper ? "the cluster is in KRaft mode"
                            : "in ZooKeeper mode, one of the brokers acts as the controller");
    return std::nullopt;
}

std::optional<std::int16_t> Decoder::feature_level(std::string const& feature, Node const& node,
                                                   KafkaVersion version)
{
    auto const text = scalar_text(node);
    if (!text)
        return std::nullopt;
    if (feature == metadata_version_feature) {
        auto const level = parse_metadata_version(*text);
        MetadataVersion const oldest = oldest_metadata_version(scenario_.run.kafka);
        MetadataVersion const latest = latest_metadata_version(version);
        if (level && *level >= oldest && *level <= latest)
            return level->level;
        error(node,
              fmt::format("\"{}\" is not a valid metadata.version for Kafka {}", *text,
                          to_string(version)),
              fmt::format("use a version from {} to {}", to_string(oldest), to_string(latest)));
        return std::nullopt;
    }
    auto const highest = supported_feature_level(version, feature);
    auto const level = small(node, 0, std::numeric_limits<std::int16_t>::max());
    if (!level)
        return std::nullopt;
    if (*level > highest.value_or(0)) {
        error(node, highest
                        ? fmt::format("the highest level of {} is {} in Kafka {}", feature,
                                      *highest, to_string(version))
                        : fmt::format("Kafka {} does not support {}", to_string(version), feature));
        return std::nullopt;
    }
    return static_cast<std::int16_t>(*level);
}

}  // namespace odradek::kafka
