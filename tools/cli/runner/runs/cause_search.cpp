#include "tools/cli/runner/runs/cause_search.h"

#include <utility>

#include <fmt/format.h>

#include "model/base/config/keys.h"
#include "model/base/config/values.h"
#include "model/causes/acceptance.h"
#include "model/causes/findings.h"
#include "model/causes/setting_search.h"
#include "tools/cli/host/signals.h"

namespace odradek::cli {

namespace {

bool is_cause_search_interrupted() { return interrupted_flag().load(); }

void warn_if_search_fails(std::uint64_t seed, std::function<void()> const& search)
{
    RunRecord reruns;
    keep_failure(reruns, search);
    if (reruns.outcome == Outcome::broken)
        fmt::print(stderr, "warning: the search for causes failed for seed {}: {}\n", seed,
                   reruns.error);
}

// The places in a scenario that can enable the cause.
std::vector<std::string> enabling_pointers(kafka::explain::Cause const& cause)
{
    if (!cause.pointer.empty())
        return {cause.pointer};
    if (cause.kind == kafka::explain::Cause::Kind::known_bug)
        return {"/run/kafka"};
    std::vector<std::string> pointers;
    for (std::string_view const key : kafka::split(cause.settings, ' ')) {
        bool const is_field = key.find('.') == std::string_view::npos && key != "acks";
        std::string const path = fmt::format("{}/{}", is_field ? "" : "/config", key);
        if (!cause.origin.topic.empty() &&
            kafka::find_key(key, kafka::Scope::producer) == nullptr &&
            kafka::find_key(key, kafka::Scope::consumer) == nullptr)
            pointers.push_back("/topics/" + cause.origin.topic + path);
        else if (!cause.origin.workload.empty())
            pointers.push_back("/workloads/" + cause.origin.workload + path);
        if (!cause.origin.workload.empty() && !is_field)
            pointers.push_back(
                fmt::format("/workloads/{}/librdkafkaConfig/{}", cause.origin.workload, key));
        pointers.push_back("/cluster" + path);
    }
    return pointers;
}

void mark_assumption(kafka::explain::Cause& cause, kafka::Assumptions const& assumptions)
{
    for (std::string const& pointer : enabling_pointers(cause))
        if (cause.assumption.empty())
            cause.assumption = assumptions.text_for(pointer);
}

void mark_assumptions(RunRecord& record, kafka::Assumptions const& assumptions)
{
    for (kafka::Finding& finding : record.result.findings) {
        if (!finding.attribution || assumptions.reasons.empty())
            continue;
        kafka::explain::Attribution found = *finding.attribution;
        mark_assumption(found.cause, assumptions);
        for (kafka::explain::Cause& other : found.other_causes)
            mark_assumption(other, assumptions);
        kafka::explain::set_attribution(finding, std::move(found));
    }
}

}  // namespace

Attributions causes_of(kafka::explain::FailedRun const& run,
                       std::vector<std::string> const& invariants)
{
    Attributions all;
    warn_if_search_fails(run.seed, [&] {
        all = kafka::explain::attribute_violations(run, invariants, is_cause_search_interrupted);
        for (kafka::explain::Attribution& found : all)
            found.set_causes(found.causes());
    });
    return all;
}

void accept_causes(RunRecord& record, kafka::explain::FailedRun const& run,
                   std::function<bool()> const& must_stop)
{
    if (record.has_searched_causes || !kafka::explain::is_repeatable(*run.scenario) ||
        !kafka::explain::needs_causes(run.scenario->expect, record.result))
        return;
    record.has_searched_causes = true;
    warn_if_search_fails(run.seed, [&] {
        kafka::explain::find_and_accept_causes(run, record.result, [&] {
            return is_cause_search_interrupted() || (must_stop && must_stop());
        });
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
    record.has_searched_causes = true;
    kafka::explain::find_setting_causes(run, record.result, [&] {
        return is_cause_search_interrupted() || (must_stop && must_stop());
    });
    mark_assumptions(record, run.scenario->assumptions);
}

}  // namespace odradek::cli
