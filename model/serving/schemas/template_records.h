// Generates the records of a producer whose template has a schema or a file of samples. A template
// contains placeholders, such as {id}, which are filled for each record.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/record/record_source.h"
#include "model/scenario/scenario.h"
#include "model/serving/formats/format.h"
#include "model/serving/schemas/sample_file.h"

namespace odradek::kafka::serving {

// A JSON value whose strings and member names have placeholders.
struct JsonTemplate {
    Node::Kind kind{};
    bool truth{false};      // The value of a boolean.
    std::string literal{};  // Used if `text` is empty.
    TextTemplate text{};
    std::vector<JsonTemplate> names{};  // An object's member names, one for each part.
    std::vector<JsonTemplate> parts{};
    bool is_encoded{false};      // `literal` has the final bytes.
    bool keeps_defaults{false};  // It uses RecordSchema::encode_with_defaults().
};

// The template for one whole record.
struct RecordPattern {
    std::string place;  // The location of its sample, or empty.
    std::optional<JsonTemplate> key;
    std::optional<JsonTemplate> value;  // Empty for a tombstone.
    std::vector<std::pair<std::string, std::optional<JsonTemplate>>> headers;
    std::size_t probes{1};  // The trial records needed to cover every choice and bound.
};

// One pattern, or one for each sample. Throws a FormatError.
std::vector<RecordPattern> read_record_patterns(RecordTemplate const& record,
                                                std::vector<SampleRecord> const& samples);

// Encodes a record's key or value.
struct PartEncoder {
    RecordSchemaRef schema;  // Null: a string is written as it is, and other JSON compactly.
    MessageIndexes message;
    std::string prefix;
    std::string schema_name;

    // Throws a FormatError.
    std::string encode(JsonTemplate const& pattern, TextTemplate::Facts const& facts) const;
    // "does not fit the schema orders-value: field /cents: ..."
    std::string describe(FormatError const& error) const;
};

std::shared_ptr<RecordSource const>
make_record_source(std::shared_ptr<std::vector<RecordPattern> const> patterns, PartEncoder key,
                   PartEncoder value);
bool uses_placeholder(JsonTemplate const& pattern, TextTemplate::Fill fill);

}  // namespace odradek::kafka::serving
