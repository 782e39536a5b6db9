// The result of a row in either table, and its form in each format.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "tools/assess/verdict/assessment.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/report/campaign/junit.h"

namespace odradek::cli::assess {

// `risk`: it has harm that does not fail. The worst comes last.
enum class RowResult : std::uint8_t { skipped, ok, risk, undecided, fails };
RowResult row_result(Assessment const& result, std::size_t row);
RowResult row_result(HeadroomRow const& row);

std::string mark_of(RowResult result);  // "FAIL", "?", "risk", "ok", or nothing.
// Colored, and padded to the width of its column.
std::string terminal_mark(RowResult result, Paint const& paint);
std::string markdown_mark(RowResult result);
char const* json_result(RowResult result);
JunitCase::Status junit_status(RowResult result);

inline constexpr std::size_t mark_width = 5;

}  // namespace odradek::cli::assess
