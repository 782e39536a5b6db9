#include "tools/assess/verdict/assessment.h"

#include <algorithm>
#include <utility>

#include "tools/assess/findings/conclusion.h"
#include "tools/assess/headroom/margins.h"
#include "tools/assess/headroom/regressions.h"
#include "tools/assess/verdict/precautions.h"
#include "tools/assess/verdict/remedies.h"
#include "tools/cli/host/signals.h"

namespace odradek::cli::assess {

namespace {

void rank_findings(Assessment& result)
{
    std::ranges::stable_sort(result.findings, std::mem_fn(&Finding::is_worse_than));
}

bool is_in_doubt(Row const& row, kafka::Doubt const& doubt)
{
    if (!row.skipped.empty())
        return false;
    switch (doubt.scope) {
    case kafka::DoubtScope::all:
        break;
    case kafka::DoubtScope::faults:
        return row.failure->severity != Severity::none;
    case kafka::DoubtScope::rolling_restart:
        return row.failure->name == "rolling-restart";
    case kafka::DoubtScope::zones:
        return row.failure->name == "zone-loss";
    }
    return true;
}

bool is_tested(HeadroomRow const& row)
{
    return row.result != HeadroomRow::Result::unknown && !row.has_only_margins;
}

void add_doubts(Assessment& result)
{
    for (Row& row : result.rows)
        for (kafka::Doubt const& doubt : result.options.doubts)
            if (row.gap.empty() && is_in_doubt(row, doubt))
                row.gap = doubt.reason;
}

void add_headroom(Assessment& result, Workers& workers)
{
    AssessOptions const& options = result.options;
    if (!options.only.empty() && !options.only.contains(headroom_name))
        return;
    auto const measure = [&](kafka::Scenario file, bool has_disk_rate) {
        if (options.has_placeholder_traffic)
            file.assumptions.reasons.emplace("/workloads", "a placeholder");
        return measure_headroom(file, {options.first_seed, has_disk_rate}, workers);
    };
    Headroom const own = measure(result.file, options.states_disk_rate);
    std::optional<Headroom> earlier;
    if (kafka::Scenario const* const reference = options.changed_reference()) {
        RecordScaling const scaling =
            std::exchange(workers.scaling, options.scales_records
                                               ? measure_scaling(*reference, options.first_seed)
                                               : RecordScaling{});
        earlier = measure(*reference, options.reference->states_disk_rate);
        workers.scaling = scaling;
    } else if (options.reference && !options.reference->scenario) {
        earlier = {own.rows, {}};  // All its topics and clients are new.
    }
    result.headroom = compared_rows(own, default_margins(result.file), earlier);
    std::string const all{headroom_name};
    for (HeadroomRow& row : result.headroom) {
        using enum HeadroomRow::Result;
        if (!row.is_harmful())
            continue;
        if (options.accepted.contains(all) ||
            options.accepted.contains(all + ":" + std::string{row.resource.name}))
            row.result = accepted;
        else if (options.is_strict)
            row.result = failed;
    }
}

// The search for races costs more than the table. So while the table has a remedy, it waits for the
// round with that remedy.
void run_round(Round& round, Workers& workers)
{
    Assessment& result = round.result();
    auto const treat_findings = [&] {
        rank_findings(result);
        workers.phase = "searching for remedies";
        if (result.options.finds_remedies)
            find_remedies(round);
    };
    round.run_table();
    bool const is_treated = result.exit_code() == ExitCode::violated;
    if (is_treated)
        treat_findings();
    if (!result.fixed && round.decide_unfinished())
        treat_findings();
    if (Row& races = result.rows.back(); result.fixed && races.skipped.empty()) {
        races = {races.failure, "it is searched only with the remedies"};
        return;
    }
    std::size_t const known = result.findings.size();
    round.search_races();
    if (!is_treated || result.findings.size() != known)
        treat_findings();
}

void assess_file(Assessment& result, Workers& workers)
{
    Round round(result, workers);
    add_headroom(result, workers);
    std::ranges::copy_if(
        round.settings(), std::back_inserter(result.unusual),
        [](SafeSetting const& setting) { return setting.tier == SafeSetting::Tier::usual; });
    run_round(round, workers);
    add_doubts(result);
    if (result.options.finds_remedies && !result.fixed)
        result.precautions = find_precautions(round, workers);
}

// One weakness can hide another, so the whole assessment is repeated with the remedies.
void verify_remedies(Assessment& result, Workers& workers)
{
    // Our choice, which bounds the time. After that, the fixed scenario is not reported to pass.
    constexpr int max_rounds = 6;
    for (int i = 0; i < max_rounds; ++i) {
        Assessment next{*result.fixed, result.options};
        next.options.symptom.clear();
        Round round(next, workers);
        workers.phase = "with the remedies, ";
        run_round(round, workers);
        if (next.remedies.empty()) {
            add_headroom(next, workers);
            add_doubts(next);
            result.fixed_passes = next.exit_code() == ExitCode::held;
            std::ranges::copy_if(
                next.findings, std::back_inserter(result.remaining), [&](Finding const& finding) {
                    return next.fails(finding) || finding.status == Status::undecided;
                });
            std::ranges::copy_if(next.findings, std::back_inserter(result.remaining_risks),
                                 [&](Finding const& finding) {
                                     return finding.status >= Status::tuning &&
                                            !next.fails(finding);
                                 });
            result.precautions = find_precautions(round, workers);
            return;
        }
        for (Remedy& remedy : next.remedies)
            result.remedies.emplace_back(std::move(remedy)).is_follow_up = true;
        result.fixed = next.fixed;
    }
}

}  // namespace

bool Finding::occurs_in(Sample const& sample) const
{
    return excess ? excess->occurs_in(sample) : sample.has(harm);
}

bool Finding::is_worse_than(Finding const& other) const
{
    auto const rank = [](Finding const& one, Finding const& rival) {
        return std::tuple{one.status, one.exhausted.empty(), one.harm.kind,
                          all_failures()[one.row].severity,
                          std::uint64_t{rival.recurrence.hits} * std::max(one.recurrence.runs, 1U)};
    };
    return rank(*this, other) < rank(other, *this);
}

bool Assessment::fails(Finding const& finding) const
{
    return finding.status == Status::fails ||
           (options.is_strict && finding.status >= Status::tuning &&
            finding.status <= Status::rare);
}

bool Assessment::lacks_headroom() const
{
    return std::ranges::count(headroom, HeadroomRow::Result::failed, &HeadroomRow::result) != 0;
}

std::vector<std::string> Assessment::open_doubts() const
{
    std::vector<std::string> reasons;
    for (kafka::Doubt const& doubt : options.doubts)
        if (doubt.scope == kafka::DoubtScope::all ||
            std::ranges::any_of(rows, [&](Row const& row) { return is_in_doubt(row, doubt); }))
            reasons.push_back(doubt.reason);
    if (std::ranges::none_of(rows, &Row::runs))  // Otherwise the runs report them.
        reasons.append_range(file.ignored.texts);
    return reasons;
}

ExitCode Assessment::exit_code() const
{
    bool const has_failure =
        lacks_headroom() ||
        std::ranges::any_of(findings, [&](Finding const& finding) { return fails(finding); });
    bool const has_doubt =
        !open_doubts().empty() ||
        std::ranges::count(findings, Status::undecided, &Finding::status) != 0 ||
        std::ranges::any_of(rows, [](Row const& row) { return !row.gap.empty(); }) ||
        (std::ranges::none_of(rows, &Row::runs) && std::ranges::none_of(headroom, is_tested));
    return Conclusion{.is_interrupted = interrupted_flag(),
                      .has_failure = has_failure,
                      .has_internal_error = internal_error.has_value(),
                      .is_complete = !has_doubt && !is_stopped}
        .exit_code();
}

Assessment run_assessment(kafka::Scenario file, AssessOptions options, Workers& workers)
{
    options.doubts = std::exchange(file.doubts, {});
    Assessment result{std::move(file), std::move(options)};
    result.is_stopped = !within_budget([&] {
        assess_file(result, workers);
        if (result.fixed)
            verify_remedies(result, workers);
    });
    if (result.fixed && !result.options.doubts.empty()) {  // Its saved file must not pass either.
        auto fixed = std::make_shared<kafka::Scenario>(*result.fixed);
        fixed->doubts = result.options.doubts;
        result.fixed = std::move(fixed);
    }
    result.internal_error = workers.runner->internal_error();
    if (auto& error = result.internal_error) {
        auto seeded = std::make_shared<kafka::Scenario>(*error->scenario);
        seeded->run.seed = error->seed;
        error->scenario = std::move(seeded);
    }
    rank_findings(result);
    for (Remedy const& remedy : result.remedies)
        for (SafeSetting const& change : remedy.changes)
            std::erase_if(result.unusual, [&](SafeSetting const& other) {
                return other.pointer == change.pointer;
            });
    return result;
}

}  // namespace odradek::cli::assess
