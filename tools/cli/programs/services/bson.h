// Decodes MongoDB's documents. nlohmann's BSON reader lacks ObjectIds, dates and timestamps.
#pragma once

#include <string_view>

#include <nlohmann/json_fwd.hpp>

namespace odradek::cli {

// ObjectIds, UUIDs and other binary values become their usual hexadecimal text, and dates become
// milliseconds. Decimals, regular expressions and code become null. Throws a UserError (exit code
// 65).
nlohmann::ordered_json decode_bson(std::string_view document);

}  // namespace odradek::cli
