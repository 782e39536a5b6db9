// The `schemas` section of a scenario: the Avro, Protobuf and JSON Schema files of its records.
// model/serving/schemas compiles them, so that the base program needs none of their libraries.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/text/text_template.h"
#include "model/scenario/terms.h"

namespace odradek::kafka {

class Decoder;
struct Scenario;
struct Workload;

// The built-in registry gets this name by default. A service with a command replaces it.
inline constexpr char const* registry_service_name = "schema-registry";

enum class SchemaFormat : std::uint8_t { avro, protobuf, json };

// The text of each file, by its name. A saved scenario has them, so a replay needs no file.
using FileContents = std::map<std::string, std::string>;

struct SchemaSpec {
    // The prefix of each record: the schema's ID in the built-in or an external registry, or
    // nothing.
    enum class Framing : std::uint8_t { registry, external, none };

    std::string name;
    std::string subject;
    std::string file;
    std::optional<SchemaFormat> format;  // Never empty after reading.
    std::string message;                 // The Protobuf message type. Empty: the file's first.
    std::vector<std::string> references;
    std::vector<std::string> import_paths;
    Framing framing{Framing::registry};
    std::optional<std::int32_t> id;
    FileContents contents;
    Source source;

    bool operator==(SchemaSpec const&) const = default;
};

// The encoding of a template's key or value.
struct TemplateEncoding {
    std::string schema;  // A SchemaSpec::name. Empty: the text is written as it is.
    std::string json;    // With a schema: the key or value as the file has it.

    bool operator==(TemplateEncoding const&) const = default;
};

// A file of records that a template sends in turn.
struct SampleFile {
    enum class Form : std::uint8_t { values, records };

    std::string file;
    FileContents contents;
    bool has_keys{false};
    // Whether each sample is only a value or a whole record. Empty: detected for each sample.
    std::optional<Form> form{};
    bool is_literal{false};  // Placeholders are not replaced.

    bool operator==(SampleFile const&) const = default;
};

class CompiledSchemas {
public:
    virtual ~CompiledSchemas() = default;
    // Null if the producer's template has neither a schema nor samples.
    virtual std::shared_ptr<RecordSource const> record_source(Scenario const& scenario,
                                                              Workload const& producer) const = 0;
};

// It follows from the other members of a scenario, so comparisons ignore it.
struct CompiledSchemasRef : std::shared_ptr<CompiledSchemas const> {
    bool operator==(CompiledSchemasRef const&) const { return true; }
};

// Reads the files of the decoder's schemas and samples, checks the templates against them, and sets
// Scenario::compiled_schemas. main() sets it once. While it is null, such scenarios are refused.
extern void (*schema_compiler)(Decoder& decoder);

}  // namespace odradek::kafka
