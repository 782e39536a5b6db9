#include "tools/assess/output/marks.h"

#include <array>
#include <utility>

namespace odradek::cli::assess {

namespace {

struct RowResultForms {
    char const* mark;
    char const* json;
    JunitCase::Status junit;
};

RowResultForms const& forms_of(RowResult result)
{
    using enum JunitCase::Status;
    // In the order of RowResult. In JUnit, a row in doubt must not look like one that does not
    // apply.
    static constexpr auto forms = std::to_array<RowResultForms>({{"", "skipped", skipped},
                                                                 {"ok", "survived", passed},
                                                                 {"risk", "risk", passed},
                                                                 {"?", "inconclusive", failed},
                                                                 {"FAIL", "failed", failed}});
    return forms.at(std::to_underlying(result));
}

}  // namespace

RowResult row_result(Assessment const& result, std::size_t row)
{
    using enum RowResult;
    if (!result.rows[row].skipped.empty())
        return skipped;
    RowResult found = result.rows[row].gap.empty() ? ok : undecided;
    for (Finding const& finding : result.findings)
        if (finding.row == row) {
            if (result.fails(finding))
                return fails;
            found = found == undecided || finding.status <= Status::deferred ? undecided : risk;
        }
    return found;
}

RowResult row_result(HeadroomRow const& row)
{
    switch (row.result) {
    case HeadroomRow::Result::ok:
        return RowResult::ok;
    case HeadroomRow::Result::risk:
    case HeadroomRow::Result::accepted:
        return RowResult::risk;
    case HeadroomRow::Result::failed:
        return RowResult::fails;
    case HeadroomRow::Result::unknown:
        break;
    }
    return RowResult::skipped;
}

std::string mark_of(RowResult result) { return forms_of(result).mark; }

std::string terminal_mark(RowResult result, Paint const& paint)
{
    std::string const mark = mark_of(result);
    return (result == RowResult::fails ? paint.bad(mark)
            : result == RowResult::ok  ? paint.good(mark)
                                       : paint.warning(mark)) +
           std::string(mark_width - mark.size(), ' ');
}

std::string markdown_mark(RowResult result)
{
    return result == RowResult::fails ? "**" + mark_of(result) + "**" : mark_of(result);
}

char const* json_result(RowResult result) { return forms_of(result).json; }

JunitCase::Status junit_status(RowResult result) { return forms_of(result).junit; }

}  // namespace odradek::cli::assess
