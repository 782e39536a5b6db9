// Compares the outages, failed sends, delays and repeats of a row with the control.
#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/listed.h"
#include "tools/assess/verdict/round.h"

namespace odradek::cli::assess {

namespace {

using RunValues = std::vector<std::pair<std::int64_t, RunKey>>;

// The cases in which at least half of the runs exceed the limit.
std::set<std::size_t> cases_beyond(RunValues const& values, std::int64_t limit)
{
    std::map<std::size_t, int> balances;
    for (auto const& [value, key] : values)
        balances[key.number] += value > limit ? 1 : -1;
    std::set<std::size_t> cases;
    for (auto const& [number, balance] : balances)
        if (balance >= 0)
            cases.insert(number);
    return cases;
}

}  // namespace

// The control runs only while an excess is possible. Usually its first run rules that out.
std::optional<Finding> Round::suspected_excess(
    std::size_t row, Measure measure,
    std::function<std::optional<std::int64_t>(RunKey const&)> const& control_value)
{
    RunValues values;
    for (RunKey const& key : result_.plan.rows[row].runs)
        if (Sample const& sample = trials({}).sample(key);
            key.repetition % 2 == 0 && sample.counts && !result_.plan.case_of(key).is_costly)
            values.emplace_back(value_of(measure, sample), key);
    std::ranges::sort(values, std::greater{});
    std::int64_t const floor = floor_of(measure, result_.plan.defaults);
    if (cases_beyond(values, floor).empty())
        return std::nullopt;
    Excess excess{measure, floor, values.front().first};
    for (auto const& [value, key] : values) {
        std::optional<std::int64_t> const other = control_value(key);
        if (!other)
            return std::nullopt;
        excess.control = std::max(excess.control, *other);
        excess.limit = excess_limit(excess.control, floor);
        if (cases_beyond(values, excess.limit).empty())
            return std::nullopt;
    }
    Finding finding{.row = row,
                    .harm = excess.harm(),
                    .example = trials({}).sample(values.front().second).scenario,
                    .cases = cases_beyond(values, excess.limit),
                    .excess = excess};
    finding.recurrence = recurrence(finding, {}, result_.plan.rows[row].runs);
    return finding;
}

// The fewest of the control's changes that bring the worst runs below the limit.
void Round::name_settings(Finding& finding)
{
    constexpr std::size_t first_runs = 6;  // As in the first sample of a comparison.
    constexpr std::size_t max_listed = 3;
    std::vector<RunKey> const runs = runs_of(finding, first_runs);
    auto const cures = [&](ChangeSet const& changes) {
        return std::ranges::all_of(runs, [&](RunKey const& key) {
            return !finding.occurs_in(trials({}).sample(key)) ||
                   (trials(changes).is_valid() && recurrence(finding, changes, {key}).hits == 0);
        });
    };
    ChangeSet cure =
        first_cure(std::array{last_named_, harmless_changes(SafeSetting::Tier::revert)}, cures);
    std::vector<std::string> names;
    for (std::size_t const index : cure) {
        SafeSetting const& setting = finding.settings.emplace_back(settings_[index]);
        finding.harm.settings += (names.empty() ? "" : " ") + setting.key;
        names.push_back(setting.text());
    }
    if (!names.empty())
        finding.harm.what += fmt::format(" ({})", kafka::words::listed(names, max_listed));
    last_named_ = std::move(cure);
}

void Round::find_excesses(std::size_t row)
{
    Severity const severity = result_.rows[row].failure->severity;
    // A worse finding explains the figures, and has its own remedy.
    auto const explains = [row](Finding const& other) {
        return other.row == row &&
               (other.status <= Status::tuning ||
                (other.status == Status::accepted && is_about_availability(other.harm)));
    };
    for (Measure const measure : all_measures) {
        if (severity == Severity::own || severity > Severity::no_failover ||
            std::ranges::any_of(result_.findings, explains))
            return;
        std::optional<Finding> finding = suspected_excess(row, measure, [&](RunKey const& key) {
            ChangeSet const& defaults = harmless_changes(SafeSetting::Tier::revert);
            return defaults.empty()
                       ? std::nullopt
                       : std::optional{value_of(measure, trials(defaults).sample(key))};
        });
        if (!finding)
            continue;
        if (auto const decision = decide_excess(evidence_of(*finding), counts_of(*finding))) {
            finding->status = decision->status;
            finding->comparison = decision->comparison;
            name_settings(*finding);
            // If Kafka's defaults do not remove it, no tuning is to blame.
            if (!finding->settings.empty() || !is_tolerable(measure))
                result_.findings.push_back(std::move(*finding));
        }
    }
}

}  // namespace odradek::cli::assess
