#include "tools/assess/output/comparison.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/base/words/listed.h"
#include "tools/assess/findings/result_output.h"
#include "tools/assess/output/sentences.h"

namespace odradek::cli::assess {

namespace {

std::vector<std::string> regressions_of(Assessment const& result)
{
    std::vector<std::string> texts;
    std::set<std::string> seen;
    for (Finding const& finding : result.findings)
        if (finding.is_new && result.fails(finding) &&
            seen.insert(finding.excess ? finding.harm.name : finding.harm.what).second)
            texts.push_back(finding_sentence(finding));
    for (HeadroomRow const& row : result.headroom)
        for (std::string const& text : row.regressions)
            texts.push_back(row.result == HeadroomRow::Result::accepted ? "accepted: " + text
                                                                        : text);
    return texts;
}

// Kafka's settings come first, because a new topic, workload or version has many other values.
std::string changed_values_text(std::vector<ChangedValue> changes)
{
    constexpr std::size_t max_changes = 5;
    std::ranges::stable_sort(changes, {}, [](ChangedValue const& change) {
        return std::pair{!change.pointer.contains("onfig/"),
                         change.pointer.starts_with("/protocol/")};
    });
    std::vector<std::string> texts;
    texts.reserve(changes.size());
    for (auto const& [pointer, before, after] : changes)
        texts.push_back(before.empty()  ? fmt::format("{} to {}", pointer, after)
                        : after.empty() ? fmt::format("{} is removed", pointer)
                                        : fmt::format("{} from {} to {}", pointer, before, after));
    return "Changed: " + kafka::words::listed(texts, max_changes, ", and ");
}

}  // namespace

std::vector<std::string> comparison_lines(Assessment const& result)
{
    constexpr std::size_t max_regressions = 6;
    Reference const* const reference = result.options.reference.get();
    if (reference == nullptr)
        return {};
    if (!reference->scenario)
        return {
            fmt::format("Not compared with {}, because {}.", reference->name, reference->obstacle)};
    if (reference->changes.empty())
        return {fmt::format("The scenario is the same as in {}.", reference->name)};
    std::vector<std::string> lines = regressions_of(result);
    if (std::size_t const count = lines.size(); count > max_regressions) {
        lines.resize(max_regressions - 1);
        lines.push_back(fmt::format("and {} more, which the JSON lists", count - lines.size()));
    }
    char const* const title = !lines.empty()                         ? "Worse than"
                              : result.exit_code() == ExitCode::held ? "No worse than"
                                                                     : "Compared with";
    bool const is_partial = lines.empty() && !result.options.only.empty();
    lines.insert(lines.begin(), fmt::format("{} {}{}:", title, reference->name,
                                            is_partial ? " in the selected rows" : ""));
    lines.push_back(changed_values_text(reference->changes));
    return lines;
}

nlohmann::ordered_json comparison_json(Assessment const& result)
{
    using Json = nlohmann::ordered_json;
    Reference const* const reference = result.options.reference.get();
    if (reference == nullptr)
        return nullptr;
    Json changes = Json::array();
    for (auto const& [pointer, before, after] : reference->changes)
        changes.push_back(
            {{"pointer", pointer}, {"from", null_if_empty(before)}, {"to", null_if_empty(after)}});
    return {{"name", reference->name},
            {"reason", null_if_empty(reference->obstacle)},
            {"changes", changes},
            {"worse", regressions_of(result)}};
}

}  // namespace odradek::cli::assess
