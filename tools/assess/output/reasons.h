// The reasons why rows are not "ok", and the notes about risks. A report states each reason once.
#pragma once

#include <string>
#include <vector>

#include "tools/assess/output/marks.h"
#include "tools/assess/output/output.h"

namespace odradek::cli::assess {

// "Kafka's own", "rare". Empty for a finding that fails by itself.
std::string status_label(Status status);

// Why the row is not "ok"; empty if it is, or if it did not run.
std::string row_reason(Assessment const& result, std::size_t row);
// The same, without the reasons that other rows have too.
std::string unshared_row_reason(Assessment const& result, std::size_t row);

struct SharedReason {
    RowResult result;  // Of its rows.
    std::string text;  // With its rows, and a workaround unless it has a remedy.
};
// The worst comes first.
std::vector<SharedReason> shared_reasons(Output const& output);

// The other risks, in the order of their importance.
std::vector<std::string> risk_notes(Output const& output);

}  // namespace odradek::cli::assess
