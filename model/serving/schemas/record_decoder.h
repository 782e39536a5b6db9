// Turns the keys and values of a topic into JSON, for the flow checks (see FlowChecker),
// explanations and the check command.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/base/record_bytes/batch_reader.h"

namespace odradek::kafka {
struct FlowEndpoint;
struct Scenario;
}  // namespace odradek::kafka

namespace odradek::kafka::serving {

class SchemaRegistry;
struct DeclaredSchema;
struct ScenarioSchemas;

// If both texts are empty, the key or value is null or has no known schema.
struct DecodedPart {
    std::string json{};
    std::string problem{};  // "cannot be decoded as Avro: ..."
    // It contradicts a declared schema. Other problems may only mean that Odradek lacks the schema,
    // or that the record exceeds a limit.
    bool is_invalid{false};
};

struct DecodedRecord {
    DecodedPart key{};
    DecodedPart value{};

    bool has_schema() const;
    std::string problem() const;  // "its value cannot be decoded ...", or empty.
    // "key `...` and value `...`", for a record that has a schema.
    std::string summary(RecordInFile const& record) const;
    // Replaces the key and the value with their JSON, or empties them if they are undecodable.
    void apply_to(RecordInFile& record) const;
};

class RecordDecoder {
public:
    RecordDecoder() = default;  // For printed lines, HTTP calls and rows, which need no decoding.
    RecordDecoder(Scenario const& scenario, std::string const& topic);

    // `registry` is the built-in one, if the run has it.
    DecodedRecord decode(RecordInFile const& record, SchemaRegistry const* registry) const;
    bool has_declared_schema() const { return !key_.declared.empty() || !value_.declared.empty(); }

private:
    struct Part {
        std::string subject;
        std::vector<DeclaredSchema const*> declared;  // The latest is the last.
        // The JSON pointers that flows use for IDs and filters.
        std::vector<std::string> pointers{};
    };

    void add_pointers(FlowEndpoint const& endpoint, std::string const& topic);
    DecodedPart decode(Part const& part, std::optional<std::string> const& bytes,
                       SchemaRegistry const* registry) const;
    DecodedPart decode_with_external_schema_id(Part const& part, std::int32_t id,
                                               std::string_view bytes) const;

    std::shared_ptr<ScenarioSchemas const> schemas_;
    Part key_;
    Part value_;
};

}  // namespace odradek::kafka::serving
