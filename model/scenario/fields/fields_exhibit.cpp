// `exhibit` of a scenario file: the bugs that the museum reproduces with the scenario.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "model/base/text/spelling.h"
#include "model/scenario/conditions/metric_table.h"
#include "model/scenario/decoder.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

// "KIP-101", "KAFKA-1211", or "open" for a bug that this project found and that has no ticket.
bool is_ticket(std::string_view text)
{
    if (text == "open")
        return true;
    for (std::string_view prefix : {"KIP-", "KAFKA-"}) {
        std::string_view const number = text.substr(std::min(text.size(), prefix.size()));
        if (text.starts_with(prefix) && !number.empty() &&
            std::all_of(number.begin(), number.end(), [](char c) { return c >= '0' && c <= '9'; }))
            return true;
    }
    return false;
}

bool is_kebab(std::string_view text)
{
    return !text.empty() && text.front() != '-' &&
           std::all_of(text.begin(), text.end(), [](char c) {
               return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
           });
}

// For example, "truncation-high-watermark". An exhibit that disables a fix is named after the fix.
std::string derived_name(Exhibit const& exhibit)
{
    std::string name = exhibit.changed;
    if (exhibit.flaw != Exhibit::Flaw::protocol || exhibit.value != "\"off\"")
        name += "-" + exhibit.value;
    std::string kebab;
    for (char const c : name) {
        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))
            kebab += c;
        else if (c >= 'A' && c <= 'Z')
            kebab += static_cast<char>(c - 'A' + 'a');
        else if (!kebab.empty() && kebab.back() != '-' && c != '"')
            kebab += '-';
    }
    while (!kebab.empty() && kebab.back() == '-')
        kebab.pop_back();
    return kebab;
}

// -- The change that enables the bug

bool read_switch_bug(Decoder& decoder, Node const& name, Node const* value, Exhibit& exhibit)
{
    auto const text = decoder.string(name);
    if (!text)
        return false;
    exhibit.flaw = Exhibit::Flaw::protocol;
    exhibit.changed = *text;
    std::vector<std::string_view> names;
    for (Switch const& known : all_switches())
        names.push_back(known.name);
    Switch const* const found = find_switch(*text);
    if (found == nullptr) {
        std::string const hint = did_you_mean(nearest_names(*text, names));
        decoder.error(name, fmt::format("unknown protocol switch \"{}\"", *text),
                      hint.empty() ? "run `odradek switches` to list the switches" : hint);
        return false;
    }
    std::vector<std::string_view> values;
    for (SwitchValue const& choice : found->values)
        values.push_back(choice.name);
    bool const is_fix = values.size() == 2 && values.front() == "off";
    if (value == nullptr && !is_fix) {
        decoder.error(name, fmt::format("{} is not an on/off switch", *text),
                      fmt::format("set \"value\" to {}", quoted_list(values)));
        return false;
    }
    std::string const wanted = value == nullptr ? "off" : decoder.string(*value).value_or("");
    auto const at = std::find(values.begin(), values.end(), wanted);
    if (at == values.end()) {
        if (value->kind == Node::Kind::string)
            decoder.error(*value, fmt::format("\"{}\" is not a valid value for {}", wanted, *text),
                          choices_text(values, wanted));
        return false;
    }
    auto const index = static_cast<std::size_t>(at - values.begin());
    if (!found->values[index].simulated) {
        decoder.not_simulated(*value, fmt::format("{} \"{}\" ({}) is not simulated yet", *text,
                                                  wanted, found->values[index].source));
        return false;
    }
    exhibit.value = json_quoted(wanted);
    return true;
}

bool read_feature_bug(Decoder& decoder, Node const& name, Node const& value, Exhibit& exhibit)
{
    auto const feature = decoder.word(name, known_features(), "feature");
    if (!feature || !decoder.scalar_text(value))
        return false;
    exhibit.flaw = Exhibit::Flaw::feature;
    exhibit.changed = *feature;
    return true;
}

bool read_config_bug(Decoder& decoder, Node const& name, Node const& value, Node const* topic,
                     Exhibit& exhibit)
{
    auto const key = decoder.string(name);
    if (!key)
        return false;
    exhibit.flaw = Exhibit::Flaw::config;
    exhibit.changed = *key;
    std::vector<Scope> scopes{Scope::broker, Scope::controller};
    if (topic != nullptr) {
        exhibit.topic = decoder.string(*topic).value_or("");
        if (value_at(decoder.root(), "/topics/" + exhibit.topic) == nullptr)
            decoder.error(*topic, fmt::format("the scenario has no topic \"{}\"", exhibit.topic),
                          "use the name exactly as it appears in \"topics\"");
        scopes = {Scope::topic};
    }
    // Validate the key and value as an entry of a configuration map.
    Node map;
    map.kind = Node::Kind::object;
    map.place = name.place;
    map.pointer = name.pointer;
    map.members.push_back({*key, name.place, value});
    return !decoder.config(map, scopes).empty();
}

bool read_field_bug(Decoder& decoder, Node const& pointer, Node const& value, Exhibit& exhibit)
{
    auto const text = decoder.string(pointer);
    if (!text)
        return false;
    exhibit.flaw = Exhibit::Flaw::field;
    exhibit.changed = *text;
    Node copy = decoder.root();
    if (text->empty() || !put_value(copy, *text, value)) {
        decoder.error(pointer, fmt::format("cannot set a value at \"{}\"", *text),
                      "use a JSON pointer into this file, such as \"/cluster/brokers/count\"");
        return false;
    }
    return true;
}

bool read_exhibit_bug(Decoder& decoder, Fields& fields, Exhibit& exhibit)
{
    constexpr std::array kinds{"switch", "feature", "config", "set"};
    Node const* const switch_name = fields.get("switch");
    Node const* const feature = fields.get("feature");
    Node const* const key = fields.get("config");
    Node const* const topic = fields.get("topic");
    Node const* const value = fields.get("value");
    if (std::count_if(kinds.begin(), kinds.end(),
                      [&](char const* kind) { return fields.get(kind) != nullptr; }) != 1) {
        decoder.error(fields.node(), "an exhibit must make exactly one change",
                      "use exactly one of \"switch\", \"feature\", \"config\" and \"set\"");
        return false;
    }
    if (topic != nullptr && key == nullptr)
        decoder.error(*topic, "\"topic\" can be used only with \"config\"");
    exhibit.source = decoder.source_of(value == nullptr ? fields.node() : *value);
    if (switch_name != nullptr)
        return read_switch_bug(decoder, *switch_name, value, exhibit);
    if (value == nullptr) {
        fields.need("value", "specify the value that enables the bug");
        return false;
    }
    exhibit.value = to_json_text(*value);
    if (feature != nullptr)
        return read_feature_bug(decoder, *feature, *value, exhibit);
    return key != nullptr ? read_config_bug(decoder, *key, *value, topic, exhibit)
                          : read_field_bug(decoder, *fields.get("set"), *value, exhibit);
}

// An exhibit must change the scenario, so a sweep variant that already has the bug is not an
// exhibit. A Kafka version with the bug is allowed: the run shows whether it is affected.
bool bug_changes_scenario(Decoder& decoder, Node const& at, Exhibit const& exhibit)
{
    std::string const pointer = exhibit.pointer();
    std::string before;
    Node const* const found = value_at(decoder.root(), pointer);
    if (found != nullptr)
        before = to_json_text(*found);
    else if (exhibit.flaw == Exhibit::Flaw::protocol) {
        Switch const& known = *find_switch(exhibit.changed);
        before = json_quoted(known.values[known.get(decoder.scenario().protocol)].name);
    }
    if (before != exhibit.value)
        return true;
    if (found == nullptr || decoder.source_of(*found).file == "--set") {
        decoder.warning(at, fmt::format("{} is {} {}, so the bug ({}) is present without --exhibit",
                                        exhibit.changed, before,
                                        found == nullptr ? "in Kafka " + to_string(decoder.kafka())
                                                         : "because of --set",
                                        exhibit.ticket));
        return found == nullptr;
    }
    Member const* const sweep = decoder.root().member("sweep");
    if (sweep == nullptr || sweep->value.member(pointer) == nullptr)
        decoder.error(at,
                      fmt::format("{} is already {} without the exhibit", exhibit.changed, before),
                      "the scenario itself must have the bug fixed");
    return false;
}

// -- The checks that must fail

// The scenario must enable the check, or it could never fail.
void read_exhibit_check(Decoder& decoder, Node const& node, std::vector<std::string>& checks)
{
    auto const name = decoder.word(node, known_judges(), "invariant, final state or metric");
    if (!name)
        return;
    auto const contains = [&](std::vector<std::string> const& names) {
        return std::find(names.begin(), names.end(), *name) != names.end();
    };
    Expect const& expect = decoder.scenario().expect;
    if (find_word(known_metrics(), *name) != nullptr) {
        if (std::none_of(expect.metrics.begin(), expect.metrics.end(),
                         [&](MetricBound const& bound) { return bound.metric == *name; }))
            decoder.error(node, fmt::format("{} has no bound", *name), "add one to expect.metrics");
    } else if (find_word(known_final_states(), *name) != nullptr) {
        if (!contains(expect.final_states))
            decoder.error(node,
                          fmt::format("the final state {} is not checked in this scenario", *name),
                          "add it to expect.final");
    } else if (contains(expect.skip) || (!expect.all_invariants && !contains(expect.invariants))) {
        decoder.error(node, fmt::format("the invariant {} is not checked in this scenario", *name),
                      "remove it from expect.skip, or add it to expect.invariants");
    }
    checks.push_back(*name);
}

constexpr FieldType exhibit_checks_type{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        if (node.kind == Node::Kind::array && node.items.empty())
            decoder.error(
                node, "\"judge\" must not be empty",
                "name at least one invariant, final state or metric that detects the bug");
        for (Node const& item :
             node.kind == Node::Kind::array ? std::span{node.items} : std::span{&node, 1})
            read_exhibit_check(decoder, item, *static_cast<std::vector<std::string>*>(into));
        return true;
    },
    [](FieldRow const&, void const* from) {
        Node checks = array_node();
        for (std::string const& name : *static_cast<std::vector<std::string> const*>(from))
            checks.items.push_back(text_node(name));
        return checks;
    },
    R"({"anyOf": [ {"$ref": "#/definitions/judge"},
    {"type": "array", "minItems": 1, "items": {"$ref": "#/definitions/judge"}} ]})"};

// -- An exhibit

// read_exhibit_bug() reads these fields together.
bool defer_bug_field(Decoder&, Node const&, FieldRow const&, void*) { return true; }

template <Exhibit::Flaw Kind>
Node write_changed(FieldRow const&, void const* from)
{
    auto const& exhibit = *static_cast<Exhibit const*>(from);
    return exhibit.flaw == Kind ? text_node(exhibit.changed) : Node{};
}

constexpr FieldType switch_bug_type{defer_bug_field, write_changed<Exhibit::Flaw::protocol>,
                                    "#switch"};
constexpr FieldType feature_bug_type{defer_bug_field, write_changed<Exhibit::Flaw::feature>,
                                     "#feature"};
constexpr FieldType config_bug_type{defer_bug_field, write_changed<Exhibit::Flaw::config>,
                                    R"({"type": "string"})"};
constexpr FieldType field_bug_type{defer_bug_field, write_changed<Exhibit::Flaw::field>,
                                   R"({"type": "string", "pattern": "^/"})"};
constexpr FieldType bug_topic_type{defer_bug_field,
                                   [](FieldRow const&, void const* from) {
                                       auto const& topic = *static_cast<std::string const*>(from);
                                       return topic.empty() ? Node{} : text_node(topic);
                                   },
                                   R"({"type": "string"})"};
constexpr FieldType bug_value_type{defer_bug_field,
                                   [](FieldRow const&, void const* from) {
                                       return node_of(*static_cast<std::string const*>(from));
                                   },
                                   "true"};

constexpr FieldType ticket_type{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto& ticket = *static_cast<std::string*>(into);
        ticket = decoder.string(node).value_or("");
        bool const is_valid = is_ticket(ticket);
        if (node.kind == Node::Kind::string && !is_valid)
            decoder.error(node, fmt::format("invalid ticket \"{}\"", ticket),
                          "use a KIP or Kafka issue, such as \"KIP-101\" or \"KAFKA-1211\", or "
                          "\"open\" if there is none");
        return is_valid;
    },
    name_node, R"({"type": "string", "pattern": "^((KIP|KAFKA)-[0-9]+|open)$"})"};

constexpr FieldType exhibit_name{
    [](Decoder& decoder, Node const& node, FieldRow const&, void* into) {
        auto& name = *static_cast<std::string*>(into);
        name = decoder.string(node).value_or("");
        bool const is_valid = is_kebab(name);
        if (node.kind == Node::Kind::string && !is_valid)
            decoder.error(
                node, fmt::format("invalid exhibit name \"{}\"", name),
                "use lowercase letters, digits and hyphens, such as \"truncation-high-watermark\"");
        return is_valid;
    },
    name_node, R"({"type": "string", "pattern": "^[a-z0-9][a-z0-9-]*$"})"};

constexpr std::array exhibit_fields{
    field<&Exhibit::name>("name", "Name of the exhibit in `odradek museum` and --exhibit. Default: "
                                  "derived from the changed setting and its value.")
        .as(exhibit_name)
        .varies(),
    several("switch",
            "Protocol switch that the exhibit changes to enable the bug. `odradek switches` lists "
            "the switches.",
            switch_bug_type)
        .varies(),
    several("feature", "Kafka feature whose level the exhibit changes to enable the bug.",
            feature_bug_type),
    several("config",
            "Kafka configuration key that the exhibit changes to enable the bug. It applies to all "
            "servers unless `topic` is set.",
            config_bug_type),
    several("set", "JSON pointer to the scenario field that the exhibit changes to enable the bug.",
            field_bug_type),
    field<&Exhibit::topic>("topic", "Topic to which the exhibit's `config` key applies.")
        .as(bug_topic_type),
    field<&Exhibit::value>(
        "value",
        "Value of the changed setting that enables the bug. Default for an on/off switch: \"off\".")
        .as(bug_value_type)
        .varies(),
    field<&Exhibit::judges>("judge", "Invariants, anomalies, final states or bounded metrics that "
                                     "are expected to detect the bug.")
        .whole(exhibit_checks_type)
        .needed("name the invariant that detects the bug, such as \"lost-write\""),
    field<&Exhibit::ticket>("ticket", "KIP or Kafka issue that describes the bug, such as "
                                      "\"KAFKA-1211\", or \"open\" if there is none.")
        .as(ticket_type)
        .needed("for example, \"KIP-101\" or \"KAFKA-1211\""),
    field<&Exhibit::note>("note", "Explanation of the bug, shown by `odradek museum`."),
    field<&Exhibit::control>("control", "One sentence that describes how the control run, which "
                                        "does not trigger the bug, differs."),
    field<&Exhibit::seeds>(
        "seeds", "Number of seeds, starting at `run.seed`, within which the bug must be detected.")
        .within(1, 100'000),
};

bool check_exhibit(Decoder& decoder, Fields& fields, Exhibit& exhibit)
{
    if (!read_exhibit_bug(decoder, fields, exhibit))
        return false;
    if (fields.get("name") == nullptr)
        exhibit.name = derived_name(exhibit);
    std::vector<Exhibit> const& all = decoder.scenario().exhibits;
    if (std::any_of(all.begin(), all.end(), [&](Exhibit const& other) {
            return &other != &exhibit && other.name == exhibit.name;
        }))
        decoder.error(fields.node(), fmt::format("duplicate exhibit name \"{}\"", exhibit.name),
                      "give each exhibit a unique \"name\"");
    return bug_changes_scenario(decoder, fields.node(), exhibit);
}

// Accepts one exhibit or an array.
bool read_exhibits(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& exhibits = *static_cast<std::vector<Exhibit>*>(into);
    for (Node const& item :
         node.kind == Node::Kind::array ? std::span{node.items} : std::span{&node, 1})
        if (!decoder.read(item, exhibit_shape, &exhibits.emplace_back()))
            exhibits.pop_back();
    return true;
}

Node write_exhibits(FieldRow const&, void const* from)
{
    Node list = array_node();
    for (Exhibit const& exhibit : *static_cast<std::vector<Exhibit> const*>(from))
        list.items.push_back(write(exhibit_shape, &exhibit));
    return list;
}

}  // namespace

Shape const exhibit_shape =
    shape<Exhibit, check_exhibit>("an exhibit", exhibit_fields)
        .schema(R"({"oneOf": [ {"required": ["switch"]}, {"required": ["feature", "value"]},
    {"required": ["config", "value"]}, {"required": ["set", "value"]} ]})");

namespace types {
FieldType const exhibits{read_exhibits, write_exhibits,
                         R"({"anyOf": [ {"$ref": "#/definitions/exhibit"},
    {"type": "array", "items": {"$ref": "#/definitions/exhibit"}} ]})"};
}  // namespace types

// All checks that can fail a run: anomalies, invariants, final states and metric bounds.
std::vector<Word> const& known_judges()
{
    static std::vector<Word> const words = [] {
        std::vector<Word> all = known_anomalies();
        all.insert(all.end(), known_invariants().begin(), known_invariants().end());
        all.insert(all.end(), known_final_states().begin(), known_final_states().end());
        all.insert(all.end(), known_metrics().begin(), known_metrics().end());
        return all;
    }();
    return words;
}

}  // namespace odradek::kafka
