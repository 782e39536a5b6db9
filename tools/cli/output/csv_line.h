// A line of comma-separated values as spreadsheets and Kafka's tools write it: fields may stand in
// quotes, where two of them are one, and the line may end with a carriage return (RFC 4180).
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace odradek::cli {

// Blanks around a field that is in no quotes do not count. An empty line has no field.
std::vector<std::string> csv_fields(std::string_view line);

// What somebody called something is text, also for a spreadsheet: there it would be a formula.
std::string csv_cell(std::string const& text);

}  // namespace odradek::cli
