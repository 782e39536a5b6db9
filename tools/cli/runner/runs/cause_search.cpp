#include "tools/cli/runner/runs/cause_search.h"

#include <utility>

#include <fmt/format.h>

#include "model/causes/acceptance.h"
#include "model/causes/setting_search.h"
#include "tools/cli/host/signals.h"

namespace odradek::cli {

namespace {

bool is_cause_search_interrupted() { return interrupted_flag().load(); }

Attributions warn_if_search_fails(std::uint64_t seed, std::function<Attributions()> const& search)
{
    Attributions found;
    RunRecord reruns;
    keep_failure(reruns, [&] { found = search(); });
    if (reruns.outcome == Outcome::broken)
        fmt::print(stderr, "warning: the search for causes failed for seed {}: {}\n", seed,
                   reruns.error);
    return found;
}

}  // namespace

Attributions causes_of(kafka::explain::FailedRun const& run,
                       std::vector<std::string> const& invariants)
{
    return warn_if_search_fails(run.seed, [&] {
        Attributions all =
            kafka::explain::attribute_violations(run, invariants, is_cause_search_interrupted);
        for (kafka::explain::Attribution& found : all)
            found.set_causes(found.causes());
        return all;
    });
}

void accept_causes(RunRecord& record, kafka::explain::FailedRun const& run,
                   std::function<bool()> const& must_stop)
{
    if (record.causes || !kafka::explain::is_repeatable(*run.scenario) ||
        !kafka::explain::needs_causes(run.scenario->expect, record.result))
        return;
    record.causes = warn_if_search_fails(run.seed, [&] {
        return kafka::explain::find_and_accept_causes(
            run, record.violation_partitions, record.result,
            [&] { return is_cause_search_interrupted() || (must_stop && must_stop()); });
    });
    if (!run.scenario->expect.allow_causes.empty() && record.outcome != Outcome::broken &&
        record.outcome != Outcome::interrupted)
        record.outcome = outcome_of(record.result);
    if (record.outcome == Outcome::held)  // Only a final state failed, and it was accepted.
        record.outcome = Outcome::expected;
}

void name_causes(RunRecord& record, kafka::explain::FailedRun const& run,
                 std::function<bool()> const& must_stop)
{
    accept_causes(record, run, must_stop);
    if ((record.outcome != Outcome::violated && record.outcome != Outcome::inconclusive) ||
        run.scenario->external || std::exchange(record.has_searched_settings, true))
        return;
    kafka::explain::find_setting_causes(
        run, record.violation_partitions, record.result,
        record.causes ? *record.causes : record.causes.emplace(),
        [&] { return is_cause_search_interrupted() || (must_stop && must_stop()); });
}

}  // namespace odradek::cli
