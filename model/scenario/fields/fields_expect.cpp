// `expect` of a scenario file: the enabled checks, and the allowed and required violations.
#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/causes/cause_table.h"
#include "model/base/config/keys.h"
#include "model/scenario/decoder.h"
#include "model/scenario/input/variants.h"
#include "model/scenario/named_subject.h"
#include "model/scenario/properties/check_follow_up.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"
#include "sim/trace/one_line.h"

namespace odradek::kafka {

namespace {

// -- Names

template <std::vector<Word> const& (*Known)()>
bool read_word(Decoder& decoder, Node const& node, std::string_view kind, void* into)
{
    auto name = decoder.word(node, Known(), kind);
    if (name)
        *static_cast<std::string*>(into) = std::move(*name);
    return name.has_value();
}

bool read_violation(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    if (Node const* const properties = value_at(decoder.root(), "/expect/never"))
        for (Node const& property : properties->items)
            if (Member const* const name = property.member("name");
                name != nullptr && node.kind == Node::Kind::string &&
                sim::one_line(name->value.text) == sim::one_line(node.text)) {
                *static_cast<std::string*>(into) = sim::one_line(node.text);
                return true;
            }
    return read_word<known_violations>(decoder, node, "violation", into);
}

// An invariant, a notice, or the name of an entry of `never`.
constexpr FieldType violation{
    read_violation, name_node,
    R"({"anyOf": [ {"$ref": "#/definitions/violation"}, {"type": "string"} ]})"};

constexpr FieldType allowed_cause{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        if (node.kind == Node::Kind::string && !find_key(node.text).empty()) {
            decoder.error(node,
                          fmt::format("the setting {} cannot be allowed by its key", node.text),
                          "copy the entry that the failed run prints");
            return false;
        }
        return read_word<known_causes>(decoder, node, "cause", into);
    },
    name_node, R"({"type": "string"})"};

constexpr FieldType check_to_skip{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        return read_word<known_violations>(decoder, node, "invariant or anomaly", into);
    },
    name_node, "#violation"};

constexpr FieldType final_state{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        return read_word<known_final_states>(decoder, node, "final state", into);
    },
    name_node, "#finalState"};

// Whether `onlyIf` holds in this variant: every pointer gives that value.
bool applies_to_variant(Decoder& decoder, Node const& only_if_node)
{
    if (!decoder.is_object(only_if_node, "onlyIf"))
        return true;
    bool matches = true;
    for (Member const& member : only_if_node.members) {
        auto const wanted = decoder.scalar_text(member.value);
        Node const* const found = value_at(decoder.root(), member.name);
        if (found == nullptr && is_in_other_variants(decoder.root(), member.name)) {
            matches = false;
            continue;
        }
        if (found == nullptr) {
            decoder.key_error(
                member, fmt::format("the scenario has no value at {}", member.name),
                "each key of \"onlyIf\" must be a JSON pointer to a field that the file sets");
            continue;
        }
        bool const scalar = found->kind == Node::Kind::string ||
                            found->kind == Node::Kind::number || found->kind == Node::Kind::boolean;
        std::string const text =
            found->kind == Node::Kind::boolean ? (found->truth ? "true" : "false") : found->text;
        matches = matches && wanted && scalar && text == *wanted;
    }
    return matches;
}

// Evaluated during decoding. Entries that do not apply to this variant are dropped, and `onlyIf` is
// not written back.
constexpr FieldType condition_of_variant{[](Decoder& decoder, Node const& node, FieldRow const&,
                                            void*) { return applies_to_variant(decoder, node); },
                                         [](FieldRow const&, void const*) { return Node{}; },
                                         "#onlyIf"};

constexpr FieldRow only_if = several("onlyIf",
                                     "Map from JSON pointers to values. The entry applies only to "
                                     "sweep variants that have all of these values.",
                                     condition_of_variant);

// -- Enabled checks

bool read_invariants(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& expect = *static_cast<Expect*>(into);
    if (node.kind != Node::Kind::array) {
        bool const all = node.kind == Node::Kind::string && node.text == "all";
        if (!all)
            decoder.error(node, "\"invariants\" must be \"all\" or an array of names");
        return all;
    }
    // ["all", "key-order"] adds an optional invariant to the defaults.
    static std::vector<Word> const names = [] {
        std::vector<Word> words = known_violations();
        words.push_back({"all", "All invariants that are checked by default."});
        return words;
    }();
    for (Node const& item : node.items)
        if (auto name = decoder.word(item, names, "invariant or anomaly"))
            expect.invariants.push_back(std::move(*name));
    expect.all_invariants = std::erase(expect.invariants, "all") != 0;
    return true;
}

Node write_invariants(FieldRow const&, void const* from)
{
    auto const& expect = *static_cast<Expect const*>(from);
    std::vector<Node> names;
    if (expect.all_invariants)
        names.push_back(text_node("all"));
    if (expect.all_invariants && expect.invariants.empty())
        return names.front();
    for (std::string const& name : expect.invariants)
        names.push_back(text_node(name));
    return array_node(std::move(names));
}

constexpr FieldType invariants{read_invariants, write_invariants, R"({"oneOf": [ {"const": "all"},
    {"type": "array", "items": {"anyOf": [ {"$ref": "#/definitions/violation"}, {"const": "all"} ]}} ]})"};

// -- Allowed and required violations

constexpr std::array allow_fields{
    field<&Allow::cause>("cause", "Cause to accept, as a failed run prints it, such as \"acks-1\". "
                                  "\"known-kafka-bugs\" accepts all known bugs of the simulated "
                                  "Kafka version. Default: any cause.")
        .as(allowed_cause)
        .quiet()
        .varies(),
    field<&Allow::violation>("violation", "Name of the violation to allow, such as \"lost-write\". "
                                          "Default: every violation that has the given cause.")
        .as(violation)
        .quiet()
        .varies(),
    field<&Allow::because>("because",
                           "Reason why the violation is acceptable. It is shown in reports.")
        .needed("give a reason, which is shown in reports"),
    field<&Allow::max>("max", "Maximum number of occurrences to allow. Default: unlimited.")
        .from(0),
    field<&Allow::topic>("topic", "Topic in which the violation is allowed. Default: all topics.")
        .as(types::used_topic),
    field<&Allow::group>(
        "group",
        "Consumer group or share group for which the violation is allowed. Default: all groups.")
        .as(types::group_name)
        .quiet()
        .varies(),
    field<&Allow::workload>("workload",
                            "Workload for which the violation is allowed. Default: all workloads.")
        .quiet()
        .varies(),
    only_if,
};

bool check_allow(Decoder& decoder, Fields& fields, Allow& allow)
{
    if (fields.is_sound("because") && allow.because.empty())
        decoder.error(*fields.get("because"), "\"because\" must not be empty");
    if (fields.get("workload") != nullptr && fields.is_sound("workload") && allow.workload.empty())
        decoder.error(*fields.get("workload"), "\"workload\" must not be empty");
    else if (names_unknown_client(allow, decoder.scenario()))
        decoder.warning(fields.node(), "the scenario does not have this workload or group",
                        "correct the name, or the entry allows nothing");
    if (fields.get("cause") == nullptr &&
        fields.need("violation", R"(for example, "lost-write"; or name a "cause" instead)") ==
            nullptr)
        return false;
    if (!allow.cause.empty() && find_word(known_notices(), allow.violation) != nullptr)
        decoder.error(*fields.get("violation"),
                      fmt::format("\"{}\" is a notice, which has no cause", allow.violation),
                      "remove \"cause\" to allow the notice");
    if (allow.cause.empty() && allow.because.find('-') != std::string::npos &&
        find_word(known_causes(), allow.because) != nullptr)
        decoder.warning(
            *fields.get("because"),
            fmt::format("this entry allows {} whatever its cause", allow.violation),
            fmt::format(R"(add "cause": "{}" to accept only that cause)", allow.because));
    return fields.is_sound("cause") && fields.is_sound("violation") && fields.is_sound("onlyIf");
}

constexpr Shape allow_shape =
    shape<Allow, check_allow>("an allowed violation", allow_fields)
        .schema(R"({"anyOf": [ {"required": ["cause"]}, {"required": ["violation"]} ]})");

// The file has one list. Entries with a cause are kept apart, so that no code can mistake one for
// an entry that allows a violation unconditionally.
bool separate_allowed_causes(Decoder&, Fields&, Expect& expect)
{
    for (Allow& entry : std::exchange(expect.allow, {}))
        (entry.cause.empty() ? expect.allow : expect.allow_causes).push_back(std::move(entry));
    return true;
}

void write_allowed_causes(Expect const& expect, Node& written)
{
    for (Allow const& entry : expect.allow_causes)
        member_named(written, "allow").items.push_back(write(allow_shape, &entry));
}

constexpr std::array require_fields{
    field<&Require::violation>("violation",
                               "Name of the violation that must occur, such as \"lost-write\".")
        .as(violation)
        .needed("for example, \"lost-write\""),
    field<&Require::min>("min", "Minimum number of occurrences of the violation.").from(1),
    field<&Require::topic>("topic", "Topic in which the violation must occur. Default: any topic.")
        .as(types::used_topic),
    field<&Require::in_every_seed>("in", "Whether the violation must occur with every seed "
                                         "(\"every-seed\") or with at least one (\"some-seed\").")
        .words("every-seed some-seed")
        .as(types::yes_or_no),
    only_if,
};

bool check_require(Decoder&, Fields& fields, Require&)
{
    return fields.is_sound("violation") && fields.is_sound("onlyIf");
}

constexpr Shape require_shape =
    shape<Require, check_require>("a required violation", require_fields);

// -- sometimes

constexpr std::array sometimes_fields{
    field<&Sometimes::name>("name", "Label of the condition in reports.")
        .needed("give the condition a descriptive label"),
    field<&Sometimes::when>("when", "Condition that must become true with at least one seed.")
        .needed("for example, { \"event\": \"LeaderElected\" }"),
    field<&Sometimes::min>("min", "Minimum number of times that the condition must become true.")
        .from(1),
    field<&Sometimes::optional>(
        "optional", "If true, the condition is only counted, and no run has to reach it.")
        .quiet(),
};

bool check_sometimes(Decoder& decoder, Fields& fields, Sometimes& sometimes)
{
    // The name is only a label, so it is escaped once for all outputs, like that of a variant.
    sometimes.name = sim::one_line(sometimes.name);
    sometimes.source = decoder.source_of(fields.node());
    return fields.is_sound("when");
}

constexpr Shape sometimes_shape =
    shape<Sometimes, check_sometimes>("an entry of \"sometimes\"", sometimes_fields);

// -- never

constexpr std::array never_fields{
    field<&Sometimes::name>("name", "Name of the property, under which reports show a violation.")
        .needed("give the property a descriptive name"),
    field<&Sometimes::when>(
        "when", "Condition that must never become true, unless `notFollowedBy` follows it.")
        .needed("for example, { \"event\": \"UncleanLeaderElected\" }"),
    field<&Sometimes::follow_up>("notFollowedBy",
                                 "Condition that must become true after each occurrence of `when`, "
                                 "by the deadline in `within`."),
    field<&Sometimes::within>(
        "within",
        "Time from an occurrence of `when` to its deadline. Required with `notFollowedBy`."),
    field<&Sometimes::match>(
        "match", "Event fields that must have the same value in `when` and `notFollowedBy`, such "
                 "as [\"partition\"], [\"group\"] or [\"transaction\"].")
        .quiet(),
    field<&Sometimes::min>("min", "Number of times that the condition must become true, or miss "
                                  "its deadline, to break the property.")
        .from(1),
};

bool check_never(Decoder& decoder, Fields& fields, Sometimes& property)
{
    return check_sometimes(decoder, fields, property) && check_follow_up(decoder, fields, property);
}

constexpr Shape never_shape =
    shape<Sometimes, check_never>("an entry of \"never\"", never_fields)
        .schema(R"({"dependencies": {"notFollowedBy": ["within"], "within": ["notFollowedBy"],
    "match": ["notFollowedBy"]}})");

// -- Bounds of metrics: { "metric": "produce.ack.latency", "p99": { "max": "15s" } }

constexpr std::array statistics{Statistic::avg,  Statistic::min,   Statistic::max,
                                Statistic::p50,  Statistic::p95,   Statistic::p99,
                                Statistic::p999, Statistic::total, Statistic::last};

bool read_bound(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    auto& metric_bound = *static_cast<MetricBound*>(into);
    Fields limits{decoder, node, "a bound"};
    Bound& bound = metric_bound.bounds.emplace_back();
    bound.of = *std::find_if(statistics.begin(), statistics.end(), [&](Statistic statistic) {
        return to_string(statistic) == field.name;
    });
    Node const* const min = limits.get("min");
    Node const* const max = limits.get("max");
    if (min == nullptr && max == nullptr && limits.good())
        decoder.error(node, "a bound needs \"min\" or \"max\"");
    auto const limit = [&](Node const* given, std::optional<Quantity>& end) {
        if (given != nullptr && !read_quantity(decoder, *given, metric_bound.metric, end.emplace()))
            end.reset();
    };
    limit(min, bound.min);
    limit(max, bound.max);
    if (bound.min && bound.max && *bound.max < *bound.min)
        decoder.error(node, "max is less than min");
    return true;
}

Node write_bound(FieldRow const& field, void const* from)
{
    Node json;
    for (Bound const& bound : static_cast<MetricBound const*>(from)->bounds)
        if (to_string(bound.of) == field.name) {
            if (bound.min)
                member_named(json, "min") = quantity_node(*bound.min);
            if (bound.max)
                member_named(json, "max") = quantity_node(*bound.max);
        }
    return json;
}

constexpr FieldType bound_type{read_bound, write_bound, "#bound"};

using Window = std::optional<std::pair<sim::Duration, sim::Duration>>;

bool read_window(Decoder& decoder, Node const& node, FieldRow const& field, void* into)
{
    if (!decoder.is_array(node, field.name))
        return false;
    if (node.items.size() != 2) {
        decoder.error(node, "\"window\" must contain a start time and an end time",
                      "for example, [\"10s\", \"30s\"]");
        return false;
    }
    auto const from = decoder.duration(node.items[0]);
    auto const until = decoder.duration(node.items[1]);
    if (from && until && *until <= *from)
        decoder.error(node, "the end of the window must be later than its start");
    else if (from && until)
        *static_cast<Window*>(into) = {*from, *until};
    return true;
}

Node write_window(FieldRow const&, void const* from)
{
    auto const& window = *static_cast<Window const*>(from);
    return window ? array_node({text_node(duration_text(window->first)),
                                text_node(duration_text(window->second))})
                  : Node{};
}

constexpr FieldType window_type{read_window, write_window, R"({"type": "array", "minItems": 2,
    "maxItems": 2, "items": {"$ref": "#/definitions/duration"}})"};

constexpr std::array metric_fields{
    field<&MetricBound::metric>("metric",
                                "Name of the metric to check, such as \"produce.ack.latency\".")
        .as(types::metric)
        .needed("for example, \"produce.ack.latency\""),
    field<&MetricBound::labels>(
        "labels", "Labels that restrict the metric, such as { \"topic\": \"orders\" }.")
        .as(types::metric_labels),
    field<&MetricBound::workload>("workload",
                                  "Workload whose clients are measured. Default: all workloads.")
        .as(types::used_workload),
    field<&MetricBound::window>(
        "window",
        "Start and end of the period to measure, such as [\"10s\", \"30s\"]. Default: the whole "
        "run, including startup. Gauges, such as the consumer lag, are sampled every 100 ms. "
        "Without a window, every statistic of a counter or an offset is its final value.")
        .whole(window_type),
    several("avg", "Bounds on the mean of the metric.", bound_type),
    several("min", "Bounds on the smallest value of the metric.", bound_type),
    several("max", "Bounds on the largest value of the metric.", bound_type),
    several("p50", "Bounds on the median of the metric.", bound_type),
    several("p95", "Bounds on the 95th percentile of the metric.", bound_type),
    several("p99", "Bounds on the 99th percentile of the metric.", bound_type),
    several("p999", "Bounds on the 99.9th percentile of the metric.", bound_type),
    several("total",
            "Bounds on the total of a counter, the sum of all latencies or outages, or the number "
            "of samples of a gauge in a `window`.",
            bound_type),
    several("last",
            "Bounds on the last value of the metric. For latencies and outages, this is the same "
            "as `max`.",
            bound_type),
};

bool check_bounds(Decoder& decoder, Fields& fields, MetricBound& bound)
{
    bound.source = decoder.source_of(fields.node());
    if (bound.bounds.empty())
        decoder.error(fields.node(), "this metric needs a bound on at least one statistic",
                      "for example, \"p99\": { \"max\": \"15s\" }");
    return fields.is_sound("metric") && !bound.bounds.empty();
}

constexpr Shape metric_bound_shape =
    shape<MetricBound, check_bounds>("a metric bound", metric_fields)
        .schema(R"({"anyOf": [ {"required": ["avg"]}, {"required": ["min"]}, {"required": ["max"]},
    {"required": ["p50"]}, {"required": ["p95"]}, {"required": ["p99"]}, {"required": ["p999"]},
    {"required": ["total"]}, {"required": ["last"]} ]})");

// -- expect

constexpr std::array expect_fields{
    several("invariants",
            "Invariants to check: \"all\" for the default set, or an array of names. Optional "
            "invariants must be named, as in [\"all\", \"key-order\"].",
            invariants),
    field<&Expect::skip>("skip", "Invariants to exclude from checking.").as(check_to_skip),
    field<&Expect::allow>("allow", "Violations that do not fail the run, each with a reason.")
        .as(allow_shape),
    field<&Expect::require>("require", "Violations that must occur for the scenario to pass.")
        .as(require_shape),
    field<&Expect::sometimes>(
        "sometimes", "Conditions that must become true with at least one seed. Use them to verify "
                     "that the scenario reaches the situation it is meant to test.")
        .as(sometimes_shape),
    field<&Expect::never>(
        "never", "Your own properties: conditions that must not become true in "
                 "any run. With \"holds\" or \"notFollowedBy\", an entry states a deadline.")
        .as(never_shape)
        .quiet(),
    field<&Expect::in_code>("inCode",
                            "Names of properties that are written in code. A run is inconclusive "
                            "unless a `Simulation` adds each of them.")
        .quiet(),
    field<&Expect::metrics>("metrics", "Bounds on metrics such as latency and unavailability.")
        .as(metric_bound_shape),
    field<&Expect::final_states>(
        "final",
        "States that the cluster must have reached at the end of the run, such as \"isr-full\".")
        .as(final_state),
};

}  // namespace

Shape const expect_shape = shape<Expect, separate_allowed_causes>("expect", expect_fields)
                               .tidied<Expect, write_allowed_causes>();

std::vector<Word> const& known_violations()
{
    static std::vector<Word> const words = [] {
        std::vector<Word> all = known_anomalies();
        all.insert(all.end(), known_invariants().begin(), known_invariants().end());
        all.insert(all.end(), known_notices().begin(), known_notices().end());
        return all;
    }();
    return words;
}

}  // namespace odradek::kafka
