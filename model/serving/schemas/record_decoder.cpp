#include "model/serving/schemas/record_decoder.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/serving/formats/json_values.h"
#include "model/serving/formats/program_text.h"
#include "model/serving/schemas/framing.h"
#include "model/serving/schemas/scenario_schemas.h"

namespace odradek::kafka::serving {

namespace {

// Without `message`, the bytes begin with the schema's ID.
DecodedPart decode_with_schema(RecordSchema const& schema, SchemaFormat format,
                               std::string const& name, std::string_view bytes,
                               MessageIndexes const* message = nullptr)
try {
    if (bytes.size() > max_encoded_bytes)
        throw FormatLimitError("it is larger than the limit of 2 MiB");
    if (message != nullptr)
        return {schema.decode(bytes, *message)};
    bytes.remove_prefix(schema_id_prefix_bytes);
    MessageIndexes const indexes =
        format == SchemaFormat::protobuf ? take_message_indexes(bytes) : MessageIndexes{};
    return {schema.decode(bytes, indexes)};
} catch (FormatError const& error) {
    return {.problem = fmt::format(
                "cannot be decoded with the {} {}: {}{}",
                format == SchemaFormat::json ? "JSON schema"
                                             : fmt::format("{} schema", format_name(format)),
                printable_line(name, 200),
                error.pointer.empty() ? "" : "field " + printable_line(error.pointer, 200) + ": ",
                error.what()),
            .is_invalid = dynamic_cast<FormatLimitError const*>(&error) == nullptr};
}

// Nothing in the record says which version wrote it, so the latest that fits is used.
DecodedPart decode_unframed(std::vector<DeclaredSchema const*> const& declared,
                            std::string_view bytes)
{
    DecodedPart result;
    for (auto candidate = declared.rbegin(); candidate != declared.rend() && result.json.empty();
         ++candidate)
        if (auto const& [spec, sources, schema, message] = **candidate;
            spec.framing == SchemaSpec::Framing::none)
            if (DecodedPart attempt =
                    decode_with_schema(*schema, *spec.format, spec.name, bytes, &message);
                result.problem.empty() || attempt.problem.empty())
                result = std::move(attempt);
    return result;
}

// A flow must not take a field within an opaque payload for an absent one.
DecodedPart require_readable(DecodedPart part, std::vector<std::string> const& pointers)
try {
    if (pointers.empty() || part.json.find(opaque_bytes_member) == std::string::npos)
        return part;
    Node const root = parse_json_value(part.json, "it");
    for (std::string const& pointer : pointers) {
        std::string found = pointer;
        while (value_at(root, found) == nullptr)
            found.erase(found.rfind('/'));
        if (Node const& any = *value_at(root, found);
            found != pointer && any.member(opaque_bytes_member) != nullptr)
            return {.problem = fmt::format("has {} in an Any of the unknown type {}; import that "
                                           "type's file in the schema",
                                           printable_line(pointer, 200),
                                           printable_line(json_member_text(any, "@type"), 200))};
    }
    return part;
} catch (FormatError const& error) {
    return {.problem = fmt::format("cannot be decoded: {}", error.what())};
}

}  // namespace

// The schemas of the topic's subject count, and those that templates write to the topic.
RecordDecoder::RecordDecoder(Scenario const& scenario, std::string const& topic)
    : schemas_(schemas_of(scenario)), key_{topic + "-key", {}}, value_{topic + "-value", {}}
{
    for (Flow const& flow : scenario.application.flows) {
        add_pointers(flow.input, topic);
        add_pointers(flow.output, topic);
        if (flow.dead_letter)
            add_pointers(*flow.dead_letter, topic);
    }
    if (!schemas_)
        return;
    auto const is_written = [&](std::string const& name, TemplateEncoding RecordTemplate::* part) {
        return std::ranges::any_of(scenario.workloads, [&](Workload const& workload) {
            auto const* const producer = std::get_if<ProducerWorkload>(&workload.is);
            return producer != nullptr && producer->record_template &&
                   (*producer->record_template.*part).schema == name &&
                   std::ranges::count(producer->topics, topic) != 0;
        });
    };
    for (auto const& [part, encoding] : {std::pair{&key_, &RecordTemplate::key_encoding},
                                         std::pair{&value_, &RecordTemplate::value_encoding}})
        for (DeclaredSchema const& declared : schemas_->declared)
            if (declared.spec.subject == part->subject || is_written(declared.spec.name, encoding))
                part->declared.push_back(&declared);
}

void RecordDecoder::add_pointers(FlowEndpoint const& endpoint, std::string const& topic)
{
    auto const add = [&](std::string const& location) {
        for (auto const& [prefix, part] : {std::pair{"key:/", &key_}, {"json:/", &value_}})
            if (endpoint.topic == topic && location.starts_with(prefix))
                part->pointers.emplace_back(
                    without_id_pattern(location).substr(location.find('/')));
    };
    add(endpoint.id);
    for (auto const& [location, values] : endpoint.filter)
        add(location);
}

DecodedRecord RecordDecoder::decode(RecordInFile const& record,
                                    SchemaRegistry const* registry) const
{
    if (registry == nullptr && schemas_)
        registry = &schemas_->registry;
    if (registry == nullptr)
        return {};
    return {require_readable(decode(key_, record.key, registry), key_.pointers),
            require_readable(decode(value_, record.value, registry), value_.pointers)};
}

DecodedPart RecordDecoder::decode(Part const& part, std::optional<std::string> const& bytes,
                                  SchemaRegistry const* registry) const
{
    using Framing = SchemaSpec::Framing;
    if (!bytes)
        return {};
    bool const is_declared = !part.declared.empty();
    Framing const framing = is_declared ? part.declared.back()->spec.framing : Framing::registry;
    std::optional<std::int32_t> const id = framed_schema_id(*bytes);
    if (framing == Framing::none)
        return decode_unframed(part.declared, *bytes);
    if (!id && is_declared)
        return {.problem = "cannot be decoded: it does not begin with a zero byte and a schema ID",
                .is_invalid = true};
    if (framing == Framing::external)
        return decode_with_external_schema_id(part, *id, *bytes);
    // Without a subject, the bytes may only look like a frame, as a binary integer key does.
    bool const has_subject = is_declared || registry->subjects().contains(part.subject);
    if (!id || (!has_subject && &part == &key_))
        return {};
    RegisteredSchema const* const schema = registry->find(*id);
    DecodedPart result =
        schema != nullptr
            ? decode_with_schema(*schema->compiled, schema->format, std::to_string(*id), *bytes)
            : DecodedPart{
                  "",
                  fmt::format("cannot be decoded: the registry has no schema with its ID {}", *id),
                  true};
    result.is_invalid = result.is_invalid && is_declared;
    return has_subject || result.problem.empty() ? result : DecodedPart{};
}

// Odradek cannot ask an external registry, so an unknown ID is assumed to mean the latest schema.
DecodedPart RecordDecoder::decode_with_external_schema_id(Part const& part, std::int32_t id,
                                                          std::string_view bytes) const
{
    auto const known =
        std::ranges::find_if(schemas_->declared, [&](DeclaredSchema const& candidate) {
            return candidate.spec.framing == SchemaSpec::Framing::external &&
                   candidate.spec.id == id;
        });
    bool const is_known = known != schemas_->declared.end();
    DeclaredSchema const& declared = is_known ? *known : *part.declared.back();
    DecodedPart result =
        decode_with_schema(*declared.schema, *declared.spec.format, declared.spec.name, bytes);
    if (!is_known && result.is_invalid) {
        result.is_invalid = false;
        result.problem += fmt::format(" (no schema of the scenario has its ID {})", id);
    }
    return result;
}

bool DecodedRecord::has_schema() const
{
    return !key.json.empty() || !value.json.empty() || !problem().empty();
}

std::string DecodedRecord::problem() const
{
    if (!value.problem.empty() && (value.is_invalid || !key.is_invalid))
        return "its value " + value.problem;
    return key.problem.empty() ? "" : "its key " + key.problem;
}

std::string DecodedRecord::summary(RecordInFile const& record) const
{
    auto const shown = [](DecodedPart const& part, std::optional<std::string> const& bytes) {
        if (!bytes)
            return std::string{"null"};
        return "`" + printable_line(part.json.empty() ? *bytes : part.json, 240) + "`" +
               (part.problem.empty() ? "" : " (undecodable)");
    };
    return fmt::format("key {} and value {}", shown(key, record.key), shown(value, record.value));
}

void DecodedRecord::apply_to(RecordInFile& record) const
{
    if (!key.json.empty() || !key.problem.empty())
        record.key = key.json;
    if (!value.json.empty() || !value.problem.empty())
        record.value = value.json;
}

}  // namespace odradek::kafka::serving
