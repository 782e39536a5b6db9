// Validates values against a JSON Schema of draft 4, 6, 7, 2019-09 or 2020-12.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "model/serving/formats/json_schema_document.h"
#include "model/serving/formats/json_schema_strings.h"

namespace odradek::kafka::serving {

struct JsonMismatch {
    std::string pointer;
    std::string problem;
    // The value comes from a placeholder in a record template, such as {key} or {time}, which can
    // be encoded as another type.
    bool is_template_placeholder{false};
};

class JsonSchemaValidator {
public:
    explicit JsonSchemaValidator(std::vector<SchemaFile> const& files);

    // If no alternative fits, the mismatches are those of the closest. Throws a FormatError if the
    // value reaches an invalid part of the schema.
    std::vector<JsonMismatch> validate(Node const& value) const;
    // The schema rules that this validator ignores.
    std::vector<UncheckedRule> unchecked_rules() const;

private:
    class Evaluation;

    std::deque<JsonSchemaDocument> documents_;
    std::map<std::string, PatternSearch> patterns_;
};

}  // namespace odradek::kafka::serving
