// The keywords "pattern" and "format" of JSON Schema.
#pragma once

#include <string>
#include <string_view>

#include "model/serving/formats/backtracking_pattern.h"

namespace odradek::kafka::serving {

// The expression has JavaScript's syntax. If RE2 can read it, the search takes linear time.
PatternSearch compile_json_schema_pattern(std::string_view expression);

// Checks "date", "time" and "date-time" by RFC 3339. Other formats accept any text.
bool has_json_schema_format(std::string const& text, std::string_view format);

}  // namespace odradek::kafka::serving
