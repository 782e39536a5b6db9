// Reads a history that is written as one JSON object a line (NDJSON); operation_lines.h has what
// stands in them. Line ends may be those of Windows, a byte-order mark may come first, and empty
// lines count for nothing. Lines may stand in any order: their index or time says when they
// happened.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/analysis/history/malformed.h"
#include "model/analysis/history/operation_lines.h"
#include "model/check/history/operations.h"
#include "model/scenario/diagnostics.h"

namespace odradek::kafka::history {

class Reader {
public:
    // `name`: what the text is called in complaints.
    Reader(std::string name, History& history)
        : name_(std::move(name)), history_(history), lines_(history)
    {
    }

    // The next piece of the text, cut wherever it may be. False: no more needs to be read; there is
    // so much wrong with it, or it is out of order.
    bool read(std::string_view bytes);
    // There is no more.
    void end();
    // Then another reader, with an empty history, has to be given all of the text at once.
    bool is_out_of_order() const { return out_of_order_; }
    void read_in_any_order(std::string_view text);

    // Errors, and one warning when the text breaks off in the middle of its last line.
    std::vector<Diagnostic> const& complaints() const { return complaints_; }
    bool good() const { return errors_ == 0; }

private:
    void take(std::string_view line, bool is_last);
    // What begins at `at`; says where it ends.
    std::size_t read_operation(std::string_view line, std::size_t at, bool is_last);
    void complain(Severity severity, std::string_view line, Malformed const& malformed);

    static constexpr std::size_t most_errors = 10;

    std::string name_;
    History& history_;
    OperationLines lines_;
    std::vector<Diagnostic> complaints_;
    std::size_t errors_{0};
    std::string begun_;  // A line of which the end has yet to come.
    int line_{0};
    std::int64_t operations_{0};
    bool out_of_order_{false};
    bool disputed_{false};  // An index and a time contradict each other, which has been said.
};

}  // namespace odradek::kafka::history
