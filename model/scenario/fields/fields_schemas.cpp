// The `schemas` section, and the fields of a template that refer to it.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "model/scenario/decoder.h"
#include "model/scenario/schema.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

void (*schema_compiler)(Decoder& decoder) = nullptr;

namespace {

constexpr std::string_view no_schema = "none";

bool read_file_contents(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    if (!decoder.is_object(node, "contents"))
        return false;
    for (Member const& member : node.members)
        (*static_cast<FileContents*>(into))[member.name] =
            decoder.string(member.value).value_or("");
    return true;
}

Node write_file_contents(FieldRow const&, void const* from)
{
    Node json;
    for (auto const& [name, text] : *static_cast<FileContents const*>(from))
        member_named(json, name) = text_node(text);
    return json;
}

constexpr std::array record_schema_fields{
    field<&SchemaSpec::file>("file", "Path of the schema, relative to the scenario.")
        .needed(R"(for example, "order.avsc")"),
    field<&SchemaSpec::format>("format", "Format of the file. Default: by its extension, which is "
                                         ".avsc, .proto or .json.")
        .words("avro protobuf json"),
    field<&SchemaSpec::subject>("subject",
                                "Subject in the registry. Default: the name of this entry. Entries "
                                "with one subject are its versions, in the order of the file."),
    field<&SchemaSpec::message>("message", "Protobuf message type. Default: the file's first."),
    field<&SchemaSpec::references>(
        "references", "Avro files that define the named types which `file` uses. Each can use the "
                      "types of those before it.")
        .quiet(),
    field<&SchemaSpec::import_paths>(
        "importPaths", "Directories with the files that a Protobuf file imports. Its own directory "
                       "is searched last.")
        .quiet(),
    field<&SchemaSpec::framing>(
        "framing", "Prefix of each record: the schema's ID in the built-in \"registry\", its `id` "
                   "in an \"external\" registry, or \"none\".")
        .words("registry external none"),
    field<&SchemaSpec::id>("id", "ID of the schema in the registry. The built-in registry assigns "
                                 "the next free one by default.")
        .within(1, 1'000'000'000),
    field<&SchemaSpec::contents>("contents",
                                 "Text of the schema and of the files that it refers to, by file "
                                 "name. A saved scenario has it in place of the files.")
        .whole(types::file_contents),
};

bool has_own_registry(Node const& root)
{
    return value_at(root, fmt::format("/services/{}/command", registry_service_name)) != nullptr;
}

bool check_record_schema(Decoder& decoder, Fields& fields, SchemaSpec& spec)
{
    spec.source = decoder.source_of(fields.node());
    if (!fields.is_sound())
        return false;
    if (!spec.format && spec.file.ends_with(".avsc"))
        spec.format = SchemaFormat::avro;
    else if (!spec.format && spec.file.ends_with(".proto"))
        spec.format = SchemaFormat::protobuf;
    else if (!spec.format && spec.file.ends_with(".json"))
        spec.format = SchemaFormat::json;
    if (!spec.format) {
        decoder.error(*fields.get("file"), "the file's extension does not show its format",
                      R"(add "format": "avro", "protobuf" or "json")");
        return false;
    }
    if (spec.format != SchemaFormat::protobuf)
        for (char const* const name : {"message", "importPaths"})
            fields.refuse(name, fmt::format("\"{}\" applies only to Protobuf", name), "remove it");
    if (spec.format != SchemaFormat::avro)
        fields.refuse("references", R"("references" applies only to Avro)",
                      "remove it, because imports and $ref name their files");
    if (spec.framing == SchemaSpec::Framing::none)
        fields.refuse("id", "a record without framing has no schema ID", "remove one of them");
    if (spec.framing == SchemaSpec::Framing::registry && has_own_registry(decoder.root()))
        spec.framing = SchemaSpec::Framing::external;
    return true;
}

constexpr Shape record_schema_shape =
    shape<SchemaSpec, check_record_schema>("a schema", record_schema_fields).notes();

bool read_record_schemas(Decoder& decoder, Node const& node, FieldRow const&, void* into)
{
    auto& schemas = *static_cast<std::vector<SchemaSpec>*>(into);
    if (!decoder.is_object(node, "schemas"))
        return false;
    for (Member const& member : node.members) {
        SchemaSpec& spec = schemas.emplace_back();
        spec.name = member.name;
        if (spec.name.empty() || spec.name == no_schema)
            decoder.key_error(member, fmt::format("invalid schema name \"{}\"", spec.name),
                              R"(for example, "orders-value")");
        if (!decoder.read(member.value, record_schema_shape, &spec))
            spec.format.reset();
        if (spec.subject.empty())
            spec.subject = spec.name;
    }
    return true;
}

Node write_record_schemas(FieldRow const&, void const* from)
{
    Node json;
    for (SchemaSpec const& spec : *static_cast<std::vector<SchemaSpec> const*>(from))
        member_named(json, spec.name) = write(record_schema_shape, &spec);
    return json;
}

// Empty if the subject has no schema.
std::string latest_schema_name(std::vector<SchemaSpec> const& schemas, std::string const& subject)
{
    auto const found = std::find_if(schemas.rbegin(), schemas.rend(), [&](SchemaSpec const& spec) {
        return spec.subject == subject;
    });
    return found != schemas.rend() ? found->name : "";
}

// `part` is "key" or "value".
void resolve_template_encoding(Decoder& decoder, Node const& given,
                               std::vector<std::string> const& topics, std::string const& part,
                               TemplateEncoding& encoding)
{
    std::vector<SchemaSpec> const& schemas = decoder.scenario().schemas;
    Member const* const named = given.member(part + "Schema");
    Member const* const content = given.member(part);
    bool const is_written = content != nullptr || given.member("samples") != nullptr;
    if (named == nullptr && is_written && !topics.empty() && !schemas.empty()) {
        encoding.schema = latest_schema_name(schemas, topics.front() + "-" + part);
        if (std::ranges::any_of(topics, [&](std::string const& topic) {
                return latest_schema_name(schemas, topic + "-" + part) != encoding.schema;
            }))
            decoder.error(given,
                          fmt::format("the producer's topics differ in their {} schema", part),
                          fmt::format("choose one with \"{}Schema\"", part));
    } else if (named != nullptr && encoding.schema != no_schema) {
        std::vector<std::string_view> names{no_schema};
        for (SchemaSpec const& spec : schemas)
            names.push_back(spec.name);
        if (std::ranges::count(names, encoding.schema) == 0)
            decoder.error(named->value, fmt::format("unknown schema \"{}\"", encoding.schema),
                          choices_text(names, encoding.schema));
        else if (!is_written)
            decoder.error(named->value, fmt::format("the template has no \"{}\" to encode", part),
                          "add one");
    }
    if (content != nullptr && !encoding.schema.empty() && encoding.schema != no_schema)
        encoding.json = to_json_text(content->value);
}

}  // namespace

namespace types {
FieldType const schemas{read_record_schemas, write_record_schemas, R"({"type": "object",
    "additionalProperties": {"$ref": "#/definitions/recordSchema"}})"};
FieldType const file_contents{read_file_contents, write_file_contents,
                              R"({"type": "object", "additionalProperties": {"type": "string"}})"};
}  // namespace types

Node schema_of_record_schema() { return schema_of({&record_schema_shape}); }

void resolve_template_schemas(Decoder& decoder, Node const& given, ProducerWorkload& producer)
{
    RecordTemplate& record = *producer.record_template;
    resolve_template_encoding(decoder, given, producer.topics, "key", record.key_encoding);
    resolve_template_encoding(decoder, given, producer.topics, "value", record.value_encoding);
    Member const* const samples = given.member("samples");
    if (samples != nullptr && (record.samples.file.empty() || given.member("value") != nullptr))
        decoder.key_error(*samples, R"("samples" must name a file, and replaces "value")",
                          R"(for example, "template": { "samples": "orders.jsonl" })");
    for (char const* const name : {"contents", "sampleForm", "literal"})
        if (Member const* const option = given.member(name);
            option != nullptr && samples == nullptr)
            decoder.key_error(*option, fmt::format(R"("{}" applies only to "samples")", name),
                              "remove it");
}

// Without a schema, the text of a template is enough.
void write_template_schemas(RecordTemplate const& record, Node& json)
{
    if (!record.key_encoding.json.empty())
        member_named(json, "key") = node_of(record.key_encoding.json);
    if (!record.value_encoding.json.empty())
        member_named(json, "value") = node_of(record.value_encoding.json);
}

void add_registry_defaults(Node& root, bool has_clients)
{
    Member const* const schemas = root.member("schemas");
    std::string const pointer = fmt::format("/services/{}", registry_service_name);
    if (schemas == nullptr || value_at(root, pointer) != nullptr)
        return;
    auto const has_type = [&](char const* section, std::string_view type) {
        Member const* const all = root.member(section);
        return all != nullptr && std::ranges::any_of(all->value.members, [&](Member const& member) {
                   Node const* const given = value_at(member.value, "/type");
                   return given != nullptr && given->text == type;
               });
    };
    has_clients = has_clients || root.member("application") != nullptr ||
                  root.member("services") != nullptr || has_type("workloads", "program") ||
                  has_type("workloads", "external");
    bool const is_needed = std::ranges::any_of(schemas->value.members, [](Member const& member) {
        Node const* const framing = value_at(member.value, "/framing");
        return framing == nullptr || framing->text == "registry";
    });
    if (!has_clients || !is_needed || has_type("services", "schema-registry"))
        return;
    Node type = text_node("schema-registry");
    type.place = schemas->place;
    put_value(root, pointer + "/type", std::move(type));
}

void Decoder::check_schemas()
{
    bool const has_samples = std::ranges::any_of(scenario_.workloads, [](Workload const& workload) {
        auto const* const producer = std::get_if<ProducerWorkload>(&workload.is);
        return producer != nullptr && producer->record_template &&
               !producer->record_template->samples.file.empty();
    });
    if ((scenario_.schemas.empty() && !has_samples) || diagnostics_.has_errors())
        return;
    if (schema_compiler != nullptr)
        return schema_compiler(*this);
    error(*value_at(root_, has_samples ? "/workloads" : "/schemas"),
          "the C++ library cannot read schemas and samples", "use the program odradek");
}

}  // namespace odradek::kafka
