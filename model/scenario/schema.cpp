// The JSON schema of scenario files, made of the same rows by which they are read. Names of events,
// metrics, verdicts and switches come from model/base/catalog/vocabulary.h and
// model/base/switches/switches.h.
#include "model/scenario/schema.h"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "model/base/switches/switches.h"
#include "model/base/versions/version.h"
#include "model/scenario/chaos_profiles.h"
#include "model/scenario/conditions/event_table.h"
#include "model/scenario/conditions/metric_table.h"
#include "model/scenario/reader.h"
#include "model/scenario/shapes.h"
#include "model/scenario/verbs.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

// What is described once and referred to.
struct NamedShape {
    std::string_view name;
    Shape const* shape;
};

constexpr std::array named_shapes{
    NamedShape{"link", &link_shape},       NamedShape{"disk", &disk_shape},
    NamedShape{"topic", &topic_shape},     NamedShape{"key", &key_shape},
    NamedShape{"value", &value_shape},     NamedShape{"cond", &condition_shape},
    NamedShape{"exhibit", &exhibit_shape}, NamedShape{"machine", &machine_shape},
};

constexpr std::string_view value_definitions = R"json({
  "duration": {"type": "string", "pattern": "^[0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d)$"},
  "signedDuration": {"type": "string", "pattern": "^-?[0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d)$"},
  "size": {"type": "string", "pattern": "^[0-9]+(\\.[0-9]+)?(B|KB|MB|GB|TB|KiB|MiB|GiB|TiB)$"},
  "bytes": {"oneOf": [ {"type": "integer", "minimum": 0}, {"$ref": "#/definitions/size"} ]},
  "bandwidth": {"type": "string",
    "pattern": "^[0-9]+(\\.[0-9]+)?(bit|Kbit|Mbit|Gbit|B|KB|MB|GB|KiB|MiB|GiB)/s$"},
  "rate": {"type": "string", "pattern": "^([0-9]+(\\.[0-9]+)?/(ms|s|m|h)|unlimited)$"},
  "prob": {"type": "number", "minimum": 0, "maximum": 1},
  "scalar": {"type": ["string", "number", "boolean"]},
  "quantity": {"oneOf": [ {"type": "integer"}, {"$ref": "#/definitions/duration"} ]},
  "bound": {"type": "object", "additionalProperties": false, "minProperties": 1, "properties": {
    "min": {"$ref": "#/definitions/quantity",
      "description": "Inclusive lower bound: an integer or a duration, depending on the metric."},
    "max": {"$ref": "#/definitions/quantity",
      "description": "Inclusive upper bound: an integer or a duration, depending on the metric."}}},
  "onlyIf": {"type": "object", "propertyNames": {"pattern": "^/"},
    "additionalProperties": {"$ref": "#/definitions/scalar"}},
  "seekTo": {"anyOf": [ {"enum": ["beginning", "end"]}, {"type": "integer", "minimum": 0} ]},
  "deletedBefore": {"anyOf": [ {"type": "integer", "minimum": -1}, {"const": "high-watermark"} ]},
  "replicas": {"type": "array", "minItems": 1, "uniqueItems": true,
    "items": {"type": "integer", "minimum": 0}},
  "selector": {"oneOf": [ {"$ref": "#/definitions/selector1"},
    {"type": "array", "minItems": 1, "items": {"$ref": "#/definitions/selector1"}} ]},
  "selector1": {"type": "string", "pattern":
    "^!?(all|majority|minority|minority-third|primaries|brokers|controllers|zookeepers|clients|there|programs|services|requester|(service|broker|controller|zk|client|rack|leader|follower|isr|preferred|coordinator|txn-coordinator|share-coordinator|remote-metadata|directory):[A-Za-z0-9._*/\\[\\]-]+)(\\([1-9][0-9]*\\))?$"}
})json";

Node reference(std::string_view name)
{
    return object_node({{"$ref", text_node(fmt::format("#/definitions/{}", name))}});
}

Node strings(std::vector<std::string_view> const& texts)
{
    Node list = array_node();
    for (std::string_view const text : texts)
        list.items.push_back(text_node(std::string{text}));
    return list;
}

Node required(std::vector<std::string_view> const& names)
{
    return object_node({{"required", strings(names)}});
}

// -- Fields

Node schema_of_type(FieldType const& type)
{
    Node schema =
        type.schema.starts_with('#') ? reference(type.schema.substr(1)) : node_of(type.schema);
    if (type.or_object == nullptr)
        return schema;
    return object_node({{"anyOf", array_node({std::move(schema), schema_of(*type.or_object)})}});
}

Node schema_of_field(FieldRow const& field, Shape const& shape)
{
    auto const named = std::find_if(named_shapes.begin(), named_shapes.end(),
                                    [&](NamedShape one) { return one.shape == field.shape; });
    Node schema = field.shape == nullptr        ? schema_of_type(*field.type)
                  : named != named_shapes.end() ? reference(named->name)
                                                : schema_of(*field.shape);
    if (field.least != FieldRow{}.least)
        member_named(schema, "minimum") = number_node(field.least);
    if (field.most != FieldRow{}.most)
        member_named(schema, "maximum") = number_node(field.most);
    if (!field.names.empty()) {
        std::vector<std::string_view> names = names_of_choice(field);
        std::erase(names, "-");  // Of values that have no name.
        member_named(schema, "enum") = strings(names);
    }
    if (field.type == &types::thousandths)  // Which counts in them.
        for (char const* const end : {"minimum", "maximum"})
            member_named(schema, end) =
                decimal_node(end == std::string_view{"minimum"} ? field.least : field.most, 1'000);
    if (field.holder != nullptr && field.holder->many)
        schema = object_node({{"type", text_node("array")}, {"items", std::move(schema)}});
    if (field.hint == nullptr && field.has_default && shape.fresh != nullptr) {
        Node by_default = write(field, shape.fresh());
        if (by_default.kind == Node::Kind::boolean || by_default.kind == Node::Kind::number ||
            by_default.kind == Node::Kind::string)
            member_named(schema, "default") = std::move(by_default);
    }
    member_named(schema, "description") = text_node(std::string{field.doc});
    return schema;
}

// -- Objects

class ObjectSchema {
public:
    void add(Shape const& shape)
    {
        has_notes_ = has_notes_ || shape.has_notes;
        for (FieldRow const& field : shape.fields)
            if (field.name.empty())
                add(*field.shape);
            else if (field.has_effect)
                add(field, shape);
        if (shape.by_kind)
            add_needs_by_kind(shape);
        if (!shape.ways.empty())
            add_ways(shape);
        if (!shape.rules.empty())
            rules_.items.push_back(node_of(shape.rules));
    }

    Node take()
    {
        Node schema = object_node({{"type", text_node("object")},
                                   {"additionalProperties", truth_node(false)},
                                   {"properties", std::move(properties_)}});
        if (!required_.empty())
            member_named(schema, "required") = strings(required_);
        if (has_notes_)
            member_named(schema, "patternProperties") = node_of(R"json({"^(x-|_)": true})json");
        if (!rules_.items.empty())
            member_named(schema, "allOf") = std::move(rules_);
        return schema;
    }

private:
    void add(FieldRow const& field, Shape const& shape)
    {
        if (properties_.member(field.name) == nullptr)
            member_named(properties_, field.name) = schema_of_field(field, shape);
        if (field.hint != nullptr && field.kinds == FieldRow{}.kinds)
            required_.push_back(field.name);
    }

    void add_needs_by_kind(Shape const& shape)
    {
        FieldRow const& kind = shape.fields.front();
        auto const names = names_of_choice(kind);
        for (std::size_t i = 0; i < names.size(); ++i) {
            std::vector<std::string_view> needs;
            for (FieldRow const& field : shape.fields)
                if (field.hint != nullptr && field.kinds != FieldRow{}.kinds &&
                    (field.kinds >> i & 1U) != 0)
                    needs.push_back(field.name);
            if (needs.empty())
                continue;
            Node is = object_node({{"const", text_node(std::string{names[i]})}});
            Node properties = object_node({{std::string{kind.name}, std::move(is)}});
            rules_.items.push_back(
                object_node({{"if", object_node({{"properties", std::move(properties)}})},
                             {"then", required(needs)}}));
        }
    }

    // Exactly one of them, told by its first field; the other fields belong to some.
    void add_ways(Shape const& shape)
    {
        Node heads = array_node();
        Node dependencies = object_node();
        for (Alternative const& way : shape.ways) {
            std::span<FieldRow const> const fields = way.shape->fields;
            heads.items.push_back(required({fields.front().name}));
            std::vector<std::string_view> needs;
            for (FieldRow const& field : fields) {
                member_named(properties_, field.name) = schema_of_field(field, *way.shape);
                if (&field == &fields.front())
                    continue;
                if (field.hint != nullptr)
                    needs.push_back(field.name);
                Node& owners = member_named(dependencies, field.name);
                member_named(owners, "anyOf").kind = Node::Kind::array;
                member_named(owners, "anyOf").items.push_back(required({fields.front().name}));
            }
            if (!needs.empty())
                member_named(dependencies, fields.front().name) = strings(needs);
        }
        rules_.items.push_back(
            object_node({{"oneOf", std::move(heads)}, {"dependencies", std::move(dependencies)}}));
    }

    Node properties_{object_node()};
    Node rules_{array_node()};
    std::vector<std::string_view> required_;
    bool has_notes_{false};
};

// -- Names

Node word_enum(std::vector<Word> const& words)
{
    Node names = array_node();
    Node docs = array_node();
    for (Word const& word : words) {
        names.items.push_back(text_node(std::string{word.name}));
        docs.items.push_back(
            text_node(std::string{word.doc} + (word.simulated ? "" : " (not simulated yet)")));
    }
    return object_node({{"enum", std::move(names)}, {"enumDescriptions", std::move(docs)}});
}

Node event_field_schema(EventField const& field)
{
    Node values = array_node();
    for (EventField::Choice const& choice : field.choices)
        if (choice.need != Need::unsupported)
            values.items.push_back(text_node(choice.name));
    return object_node({{"name", text_node(std::string{field.name})},
                        {"description", text_node(std::string{field.doc})},
                        {"values", std::move(values)}});
}

// The manual reads these two lists, which have an entry for each name.
Node events_schema()
{
    Node fields = array_node();
    Node needs = array_node();
    for (EventRow const& row : event_rows()) {
        Node& own = fields.items.emplace_back(array_node());
        for (EventField const& field : row.fields)
            own.items.push_back(event_field_schema(field));
        needs.items.push_back(text_node(std::string{need_text(row.need)}));
    }
    Node schema = word_enum(known_events());
    member_named(schema, "x-fields") = std::move(fields);
    member_named(schema, "x-needs") = std::move(needs);
    return schema;
}

Node metrics_schema()
{
    Node labels = array_node();
    Node needs = array_node();
    for (MetricRow const& row : metric_rows()) {
        labels.items.push_back(strings({row.labels.begin(), row.labels.end()}));
        needs.items.push_back(text_node(std::string{need_text(row.need)}));
    }
    Node schema = word_enum(known_metrics());
    member_named(schema, "x-labels") = std::move(labels);
    member_named(schema, "x-needs") = std::move(needs);
    return schema;
}

Node labels_schema(std::vector<Word> const& names)
{
    return object_node({{"type", text_node("object")},
                        {"propertyNames", object_node({{"enum", strings(names_of(names))}})},
                        {"additionalProperties", reference("scalar")}});
}

Node features_schema()
{
    Node features = object_node();
    for (Word const& feature : known_features()) {
        Node& one = member_named(features, feature.name) = reference("scalar");
        member_named(one, "description") = text_node(std::string{feature.doc});
    }
    return object_node({{"type", text_node("object")},
                        {"additionalProperties", truth_node(false)},
                        {"properties", std::move(features)}});
}

Node switches_schema()
{
    Node switches = object_node();
    for (Switch const& known : all_switches()) {
        std::vector<std::string> docs;
        std::vector<Word> values;
        docs.reserve(2 * known.values.size());  // Words only refer to them.
        for (SwitchValue const& value : known.values) {
            docs.push_back(fmt::format("{}: {}", value.source, value.rule));
            values.push_back({value.name, docs.back(), value.simulated});
            if (value.also.empty())
                continue;
            docs.push_back(fmt::format("Alias for {}.", value.name));
            values.push_back({value.also, docs.back()});
        }
        Node& one = member_named(switches, known.name) = word_enum(values);
        member_named(one, "description") = text_node(std::string{known.doc});
    }
    return object_node({{"type", text_node("object")},
                        {"additionalProperties", truth_node(false)},
                        {"properties", std::move(switches)}});
}

void add_names(Node& definitions)
{
    auto const add = [&](std::string_view name, Node schema) {
        member_named(definitions, name) = std::move(schema);
    };
    std::vector<std::string> versions;
    for (KafkaVersion const version : simulated_versions())
        versions.push_back(to_string(version));
    add("kafkaVersion", object_node({{"enum", strings({versions.begin(), versions.end()})}}));
    std::vector<Word> profiles{
        {"none", "No predefined faults. Only the entries of `faults` are injected."}};
    for (ChaosProfile const& known : chaos_profiles())
        profiles.push_back({known.name, known.doc});
    add("chaosProfile", word_enum(profiles));
    std::vector<std::string_view> switches;
    for (Switch const& known : all_switches())
        switches.push_back(known.name);
    add("switch", object_node({{"enum", strings(switches)}}));
    add("feature", object_node({{"enum", strings(names_of(known_features()))}}));
    add("verb", word_enum(known_verbs()));
    add("event", events_schema());
    add("api", object_node({{"enum", strings(names_of(known_apis()))}}));
    add("where", labels_schema(known_event_fields()));
    add("metric", metrics_schema());
    add("labels", labels_schema(known_metric_labels()));
    add("violation", word_enum(known_violations()));
    add("finalState", word_enum(known_final_states()));
    add("judge", word_enum(known_judges()));
    add("features", features_schema());
    add("switches", switches_schema());
    add("serverConfig", schema_of_config({Scope::broker, Scope::controller}));
    add("topicConfig", schema_of_config({Scope::topic}));
    add("groupConfig", schema_of_config({Scope::group}));
    add("quotaConfig", schema_of_config({Scope::quota}));
    add("producerConfig", schema_of_config({Scope::producer}));
    add("consumerConfig", schema_of_config({Scope::consumer}));
}

}  // namespace

Node schema_of(std::vector<Shape const*> const& shapes)
{
    ObjectSchema schema;
    for (Shape const* const shape : shapes)
        schema.add(*shape);
    return schema.take();
}

std::string scenario_schema()
{
    Node definitions = node_of(value_definitions);
    for (NamedShape const& one : named_shapes)
        member_named(definitions, one.name) = schema_of(*one.shape);
    member_named(definitions, "durDist") =
        object_node({{"oneOf", array_node({reference("duration"), schema_of(spec_shape)})}});
    member_named(definitions, "workload") = schema_of_workload();
    member_named(definitions, "service") = schema_of_service();
    member_named(definitions, "recordSchema") = schema_of_record_schema();
    member_named(definitions, "user") = schema_of_user();
    member_named(definitions, "action") = schema_of_actions();
    add_names(definitions);
    Node schema = object_node({{"$schema", text_node("http://json-schema.org/draft-07/schema#")},
                               {"title", text_node("odradek scenario, version 1")}});
    Node whole = schema_of(scenario_shape);
    std::move(whole.members.begin(), whole.members.end(), std::back_inserter(schema.members));
    member_named(schema, "definitions") = std::move(definitions);
    allow_changes(schema);
    return laid_out(schema);
}

}  // namespace odradek::kafka
