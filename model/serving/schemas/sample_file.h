// Reads a file of sample records for a producer, and separates each into its key, value and
// headers.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/scenario/json.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::serving {

struct SamplePart {
    Node json{};
    std::optional<std::string> bytes{};  // Sent as they are, instead of `json`.
};

struct SampleRecord {
    std::string place;  // "line 3 of orders.jsonl"
    SamplePart key{};
    SamplePart value{};
    std::vector<std::pair<std::string, SamplePart>> headers{};
};

struct SampleRecords {
    std::vector<SampleRecord> records;
    std::string ambiguity;  // Describes the first sample that may be meant differently.
};

// The file must be in the template's contents. Throws a FormatError.
SampleRecords read_sample_file(RecordTemplate const& record);

}  // namespace odradek::kafka::serving
