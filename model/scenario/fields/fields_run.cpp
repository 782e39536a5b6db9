// The top-level fields of a scenario file, in dependency order, and the fields of `run`.
#include <algorithm>
#include <array>
#include <charconv>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/scenario/decoder.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"
#include "sim/trace/one_line.h"

namespace odradek::kafka {

namespace {

// -- The whole file

bool skip_preprocessed_field(Decoder&, Node const&, FieldRow const&, void*) { return true; }
Node never_written(FieldRow const&, void const*) { return {}; }

constexpr FieldType schema_path{skip_preprocessed_field, never_written, R"({"type": "string"})"};
constexpr FieldType sweep_axes{skip_preprocessed_field, never_written,
                               R"json({"type": "object", "propertyNames": {"pattern": "^(/|$)"},
    "additionalProperties": {"type": ["array", "object"],
                             "minItems": 1, "minProperties": 1}})json"};

bool read_format(Decoder& decoder, Node const& node, FieldRow const&, void*)
{
    auto const number = decoder.integer(node, 0, 1'000'000);
    if (number && *number != 1)
        decoder.error(node, fmt::format("unsupported scenario format version {}", node.text),
                      "this build supports version 1");
    return number == 1;
}

constexpr FieldType format_version{
    read_format, [](FieldRow const&, void const*) { return number_node(1); }, R"({"const": 1})"};

bool read_scenario_name(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& name = *static_cast<std::string*>(into);
    name = decoder.string(node).value_or("");
    bool const is_valid =
        !name.empty() && name.front() != '-' && std::all_of(name.begin(), name.end(), [](char c) {
            return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
        });
    if (!is_valid && node.kind == Node::Kind::string)
        decoder.error(node, fmt::format("invalid scenario name \"{}\"", name),
                      "use lowercase letters, digits and hyphens, such as \"leader-crash\"");
    return is_valid;
}

constexpr FieldType scenario_name{read_scenario_name, name_node,
                                  R"({"type": "string", "pattern": "^[a-z0-9][a-z0-9-]*$"})"};

constexpr std::array doubt_fields{
    field<&Doubt::reason>("reason", "Difference from the real system, with its place and remedy.")
        .needed("say how the scenario differs from the real system"),
    field<&Doubt::scope>("about", "Runs and rows of `assess` that cannot pass: all, those with any "
                                  "fault, with a rolling restart, or with a fault of a rack.")
        .words(doubt_scope_names),
};

Shape const doubt_shape = shape<Doubt>("a doubt", doubt_fields);

constexpr std::array scenario_fields{
    several("$schema", "Path or URL of this JSON schema, for editors. The simulator ignores it.",
            schema_path),
    several("extends",
            "Path of a base scenario, relative to this file. This file is applied to the base as a "
            "JSON merge patch (RFC 7396).",
            schema_path),
    several("sweep",
            "Map from JSON pointers to arrays of values, or to objects that map names to JSON "
            "merge patches. Each combination is run as a separate variant of the scenario.",
            sweep_axes),
    several("version", "Version of the scenario format. Must be 1.", format_version)
        .needed("add \"version\": 1"),
    field<&Scenario::name>("name", "Name of the scenario, used in results and run folders. It can "
                                   "contain lowercase letters, digits and hyphens.")
        .as(scenario_name)
        .needed("for example, \"leader-crash\""),
    field<&Scenario::description>("description",
                                  "Free-text description of the scenario and its purpose."),
    field<&Scenario::tags>(
        "tags", "Free-form labels that categorize the scenario. They do not affect the run."),
    field<&Scenario::run>("run", "Kafka version, duration and random seeds of the run.")
        .as(run_shape),
    field<&Scenario::cluster>("cluster", "Brokers, controllers and their configuration.")
        .as(cluster_shape)
        .needed("for example, { \"brokers\": { \"count\": 3 } }"),
    field<&Scenario::protocol>(
        "protocol", "Protocol switches that override the behavior of the selected Kafka version, "
                    "for example to reintroduce a fixed bug. `odradek switches` lists them.")
        .as(types::switches),
    field<&Scenario::network>("network", "Latency, bandwidth and reliability of the network links.")
        .as(network_shape),
    field<&Scenario::storage>("storage", "Latency, capacity and failure behavior of the disks.")
        .as(storage_shape),
    field<&Scenario::topics>("topics", "Topics to create at the start of the run, keyed by name or "
                                       "by a range of names such as \"t-[0-3]\".")
        .whole(types::topics),
    field<&Scenario::groups>(
        "groups",
        "Dynamic configuration of individual consumer groups (KIP-848), keyed by group.id.")
        .as(types::groups),
    field<&Scenario::quotas>(
        "quotas",
        "Client quotas on produce throughput, fetch throughput and request processing time.")
        .as(quota_shape)
        .quiet(),
    field<&Scenario::schemas>("schemas",
                              "Avro, Protobuf and JSON Schema files, keyed by subject. The schema "
                              "\"orders-value\" applies to the values of the topic orders.")
        .whole(types::schemas),
    field<&Scenario::workloads>("workloads",
                                "Producer and consumer applications, keyed by workload name.")
        .whole(types::workloads),
    field<&Scenario::workloads>("services",
                                "Databases and other servers that `odradek test` starts "
                                "before the programs, keyed by host name.")
        .whole(types::services),
    field<&Scenario::security>("security", "TLS, SASL users and ACLs, for real clients.")
        .as(security_shape)
        .quiet(),
    field<&Scenario::timeline>(
        "timeline", "Steps that inject faults or perform administrative operations. Each step has "
                    "one trigger (`at`, `every`, `when` or `after`) and an action (`do`).")
        .as(step_shape),
    field<&Scenario::chaos>("chaos", "Random fault injection, determined by the seed.")
        .as(chaos_shape),
    field<&Scenario::application>("application",
                                  "Expected behavior of the programs that `odradek test` runs.")
        .as(application_shape)
        .quiet(),
    field<&Scenario::expect>("expect", "Pass criteria: invariants, allowed and required "
                                       "violations, metric bounds and final states.")
        .as(expect_shape),
    field<&Scenario::doubts>("doubts",
                             "Known differences from the real system that can hide a failure. An "
                             "import writes them. A run that one concerns is inconclusive.")
        .as(doubt_shape)
        .quiet(),
    field<&Scenario::exhibits>("exhibit",
                               "Bug reproductions for `odradek museum`. Each exhibit is one change "
                               "to this scenario that must cause a violation.")
        .whole(types::exhibits),
    without_effect("output"),
};

// A variant of a sweep keeps its name when it is written.
constexpr std::string_view variant_note = "x-variant";

bool check_scenario(Decoder&, Fields& fields, Scenario& scenario)
{
    Member const* const variant = fields.node().member(variant_note);
    if (variant != nullptr && variant->value.kind == Node::Kind::string)
        scenario.variant = sim::one_line(variant->value.text);
    return true;
}

void note_variant(Scenario const& scenario, Node& json)
{
    if (!scenario.variant.empty())  // Insert it after the name.
        json.members.insert(json.members.begin() + 2,
                            {std::string{variant_note}, {}, text_node(scenario.variant)});
}

// -- run

bool read_seed(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& seed = *static_cast<std::optional<std::uint64_t>*>(into);
    if (node.kind == Node::Kind::string && node.text == "random") {
        seed.reset();
        return true;
    }
    std::uint64_t value = 0;
    char const* const end = node.text.data() + node.text.size();
    auto const [at, problem] = std::from_chars(node.text.data(), end, value);
    if (node.kind != Node::Kind::number || problem != std::errc{} || at != end) {
        decoder.error(node,
                      "the seed must be an integer from 0 to 18446744073709551615, or \"random\"");
        return false;
    }
    seed = value;
    return true;
}

Node write_seed(FieldRow const&, void const* from)
{
    auto const& seed = *static_cast<std::optional<std::uint64_t> const*>(from);
    Node node = text_node(seed ? std::to_string(*seed) : "random");
    node.kind = seed ? Node::Kind::number : Node::Kind::string;
    return node;
}

constexpr FieldType seed_type{read_seed, write_seed, R"({"oneOf": [ {"const": "random"},
    {"type": "integer", "minimum": 0, "maximum": 18446744073709551615} ]})"};

constexpr std::array run_fields{
    field<&Run::kafka>(
        "kafka",
        "Kafka version to simulate. It determines configuration defaults and protocol behavior.")
        .as(types::kafka_version),
    field<&Run::seed>("seed", "Seed for all random choices. The same seed reproduces the same run; "
                              "\"random\" picks a new seed each time.")
        .whole(seed_type),
    field<&Run::seeds>("seeds", "Number of consecutive seeds to run, starting at `seed`.").from(1),
    field<&Run::duration>("duration",
                          "Simulated time during which workloads run and faults are injected."),
    field<&Run::settle>("settle",
                        "Minimum length of the settle phase, in which the cluster recovers after "
                        "`duration` ends and all faults are healed. With 0, the run ends at once."),
    field<&Run::max_settle_extension>(
        "maxSettleExtension",
        "Maximum time that the settle phase continues after `settle`, while a Kafka timeout is "
        "still running or a backlog is draining. With 0, `settle` is a deadline for the recovery."),
    field<&Run::max_events>("maxEvents", "Maximum number of simulation events. A run that reaches "
                                         "the limit stops and is inconclusive.")
        .from(1),
    without_effect("stopOn"),
};

bool check_run(Decoder& decoder, Fields& fields, Run& run)
{
    if (Node const* duration = fields.get("duration"); duration != nullptr && run.duration.ns == 0)
        decoder.error(*duration, "the duration must be greater than zero");
    decoder.scenario().protocol = default_switches(run.kafka);
    return true;
}

// Extracts "4.1" from "v4.1", "4.1.2" or "kafka_2.13-4.1.2".
std::optional<KafkaVersion> version_named_in(std::string_view text)
{
    std::optional<KafkaVersion> named;
    constexpr std::string_view digits = "0123456789";
    for (std::size_t at = text.find_first_of(digits); at < text.size();
         at = text.find_first_of(digits, at)) {
        std::string_view const numbers =
            text.substr(at, text.find_first_not_of("0123456789.", at) - at);
        std::size_t const dot = numbers.find('.');
        if (dot != std::string_view::npos)
            named = parse_kafka_version(numbers.substr(0, numbers.find('.', dot + 1)));
        at += numbers.size();
    }
    return named;
}

}  // namespace

Shape const scenario_shape = shape<Scenario, check_scenario>("a scenario", scenario_fields)
                                 .notes()
                                 .tidied<Scenario, note_variant>();
Shape const run_shape = shape<Run, check_run>("run", run_fields);

Scenario Decoder::decode()
{
    scenario_.protocol = default_switches(scenario_.run.kafka);
    read(root_, scenario_shape, &scenario_);
    check_all();
    return std::move(scenario_);
}

// Parses a Kafka version, and reports an invalid one.
std::optional<KafkaVersion> Decoder::kafka_version(Node const& node)
{
    if (node.kind == Node::Kind::array) {
        error(node, "expected a single Kafka version",
              "use `odradek sweep` to run several versions");
        return std::nullopt;
    }
    std::vector<std::string> names;
    for (KafkaVersion const known : simulated_versions())
        names.push_back(to_string(known));
    std::string const simulated = listed("simulated versions", {names.begin(), names.end()});
    bool const is_scalar = node.kind == Node::Kind::number || node.kind == Node::Kind::string;
    auto const version = is_scalar ? version_named_in(node.text) : std::nullopt;
    if (version && std::find(names.begin(), names.end(), to_string(*version)) == names.end()) {
        not_simulated(node, fmt::format("Kafka {} is not simulated", to_string(*version)),
                      simulated);
        return std::nullopt;
    }
    if (is_scalar && !version) {
        error(node, fmt::format("invalid Kafka version \"{}\"", node.text),
              node.text == "latest" ? fmt::format("write it as \"{}\"", names.back()) : simulated);
        return std::nullopt;
    }
    auto const text = string(node);
    if (text && *text != to_string(*version))
        error(node,
              fmt::format("expected a Kafka version in the form MAJOR.MINOR, not \"{}\"", *text),
              fmt::format("write it as \"{}\"", to_string(*version)));
    return version;  // Validate the rest of the file against the intended version.
}

}  // namespace odradek::kafka
