#include "tools/assess/output/reasons.h"

#include <algorithm>
#include <array>
#include <functional>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/words/listed.h"
#include "tools/assess/output/sentences.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli::assess {

namespace {

constexpr std::size_t max_row_reasons = 2;

struct RowReason {
    std::string qualifier;  // Its status, as a prefix.
    std::string text;
    Finding const* finding{nullptr};  // Null for a gap.

    bool operator==(RowReason const& other) const
    {
        return qualifier == other.qualifier && text == other.text;
    }
};

RowReason reason_of_finding(Finding const& finding)
{
    Harm const& harm = finding.harm;
    std::string const label = status_label(finding.status);
    return {!finding.exhausted.empty() ? fmt::format("a resource is exhausted ({}), so ",
                                                     finding.exhausted.begin()->second)
            : label.empty()            ? ""
                                       : label + ": ",
            harm.what + (harm.cause.empty() ? "" : " (" + harm.cause + ")"), &finding};
}

std::vector<RowReason> all_row_reasons(Assessment const& result, std::size_t row)
{
    Row const& own = result.rows[row];
    if (own.runs != 0 && !own.gap.empty() && row_result(result, row) != RowResult::fails)
        return {{"incomplete: ", own.gap}};
    std::vector<RowReason> reasons;
    for (Finding const* finding : deciding_findings(result, row))
        if (RowReason reason = reason_of_finding(*finding); !std::ranges::contains(reasons, reason))
            reasons.push_back(std::move(reason));
    return reasons;
}

// One for each harm, whatever its other causes.
std::vector<RowReason> main_row_reasons(Assessment const& result, std::size_t row)
{
    std::vector<RowReason> reasons;
    std::set<std::string> harms;
    for (RowReason& reason : all_row_reasons(result, row))
        if (reasons.size() < max_row_reasons &&
            (reason.finding == nullptr || harms.insert(reason.finding->harm.what).second))
            reasons.push_back(std::move(reason));
    return reasons;
}

std::string joined_reasons(std::vector<RowReason> const& reasons)
{
    std::string text;
    for (RowReason const& reason : reasons)
        text += (text.empty() ? reason.qualifier : "; ") + reason.text;
    return text;
}

std::vector<std::string> rows_with_reason(Assessment const& result, RowReason const& reason)
{
    std::vector<std::string> names;
    for (std::size_t row = 0; row < result.rows.size(); ++row)
        if (std::ranges::contains(all_row_reasons(result, row), reason))
            names.emplace_back(result.rows[row].failure->name);
    return names;
}

// Each with the first of its rows.
std::vector<std::pair<RowReason, std::size_t>> reasons_of_several_rows(Assessment const& result)
{
    std::vector<std::pair<RowReason, std::size_t>> found;
    for (std::size_t row = 0; row < result.rows.size(); ++row)
        for (RowReason& reason : main_row_reasons(result, row))
            if (std::ranges::none_of(found, [&](auto const& one) { return one.first == reason; }) &&
                rows_with_reason(result, reason).size() > 1)
                found.emplace_back(std::move(reason), row);
    std::ranges::stable_sort(found, std::greater{},
                             [&](auto const& one) { return row_result(result, one.second); });
    return found;
}

// Empty unless the scenario has accepted the finding, and no option.
std::string acceptance_source(Output const& output, Finding const& finding)
{
    auto const names_it = [&](std::string const& value) {
        return is_named_by(finding.harm, value);
    };
    if (finding.status != Status::accepted ||
        std::ranges::any_of(output.result.options.accepted, names_it))
        return "";
    return output.is_imported ? ", because an import allows known Kafka bugs"
                              : " by the scenario's expect.allow";
}

// Sentences with a leading space. A tested remedy makes them needless.
std::string cause_advice(Assessment const& result, Harm const& harm)
{
    kafka::explain::Cause const* const cause = cause_of(harm);
    if (cause == nullptr || std::ranges::any_of(result.findings, [&](Finding const& other) {
            return other.remedy && other.harm.cause == harm.cause;
        }))
        return "";
    return fmt::format("{} See `odradek causes {}`{}.", workaround_sentence(*cause, " "),
                       cause->name, cause->title.empty() ? "" : " (" + cause->title + ")");
}

std::string short_risk_text(Harm const& harm)
{
    kafka::explain::Cause const* const cause = cause_of(harm);
    return cause == nullptr || cause->title.empty() ? harm.what : cause->title;
}

std::string risk_note(Output const& output, Finding const& finding)
{
    return as_sentence(fmt::format("{}{}: {}", status_label(finding.status),
                                   acceptance_source(output, finding), finding_sentence(finding))) +
           cause_advice(output.result, finding.harm);
}

}  // namespace

std::string status_label(Status status)
{
    constexpr std::array<char const*, status_names.size()> labels{
        "",     "in doubt", "not yet compared with safe settings", "your tuning", "Kafka's own",
        "rare", "accepted"};
    return labels.at(static_cast<std::size_t>(status));
}

std::string row_reason(Assessment const& result, std::size_t row)
{
    return joined_reasons(main_row_reasons(result, row));
}

std::string unshared_row_reason(Assessment const& result, std::size_t row)
{
    std::vector<RowReason> reasons = main_row_reasons(result, row);
    std::erase_if(reasons, [&](RowReason const& reason) {
        return rows_with_reason(result, reason).size() > 1;
    });
    return joined_reasons(reasons);
}

std::vector<SharedReason> shared_reasons(Output const& output)
{
    constexpr std::size_t max_names = 8;
    Assessment const& result = output.result;
    std::vector<SharedReason> shared;
    std::set<std::string> advised;
    for (auto const& [reason, row] : reasons_of_several_rows(result)) {
        std::vector<std::string> const names = rows_with_reason(result, reason);
        Finding const* const finding = reason.finding;
        std::string const source = finding == nullptr ? "" : acceptance_source(output, *finding);
        std::string text = fmt::format(
            "{}{}, in {} rows: {}.",
            source.empty() ? reason.qualifier : status_label(finding->status) + source + ": ",
            reason.text, names.size(), kafka::words::listed(names, max_names));
        if (finding != nullptr && advised.insert(finding->harm.cause).second)
            text += cause_advice(result, finding->harm);
        shared.push_back({row_result(result, row), std::move(text)});
    }
    return shared;
}

std::vector<std::string> risk_notes(Output const& output)
{
    Assessment const& result = output.result;
    std::vector<std::string> notes;
    for (std::string const& accepted : result.options.accepted)
        if (!accepted.starts_with(headroom_name) &&
            std::ranges::none_of(result.findings, [&](Finding const& finding) {
                return is_named_by(finding.harm, accepted);
            }))
            notes.push_back(fmt::format("--accept {} matches no finding.", accepted));
    bool const is_compared = result.options.reference && result.options.reference->scenario;
    auto const shared = reasons_of_several_rows(result);
    std::vector<std::string> known;
    for (Status const status : risk_statuses)
        for (Finding const* finding : with_status(result, status)) {
            if (result.fails(*finding) || std::ranges::any_of(shared, [&](auto const& one) {
                    return one.first == reason_of_finding(*finding);
                }))
                continue;
            if (!is_compared || status == Status::accepted)
                notes.push_back(risk_note(output, *finding));
            else if (!std::ranges::contains(known, short_risk_text(finding->harm)))
                known.push_back(short_risk_text(finding->harm));
        }
    if (!known.empty())
        notes.push_back(fmt::format("Risks that are rare or not new: {}.", fmt::join(known, "; ")));
    return notes;
}

}  // namespace odradek::cli::assess
