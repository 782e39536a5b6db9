#include "tools/programs/starter/flow_verification.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/cluster/findings/finding_list.h"
#include "tools/programs/starter/partition_coverage.h"

namespace odradek::cli {

namespace {

// `failure_of` returns an empty string for a flow to keep.
void drop_flows(StarterFindings& found, ScenarioDraft& draft,
                std::function<std::string(std::size_t)> const& failure_of)
{
    std::vector<ProposedFlow> kept;
    for (std::size_t i = 0; ProposedFlow const& flow : found.flows)
        if (std::string const failure = failure_of(i++); failure.empty()) {
            kept.push_back(flow);
        } else {
            found.partial_stores.push_back(flow.json["output"].value("topic", flow.store));
            draft.remark(fmt::format("The flow {}to the {} does not hold without faults: {}",
                                     flow.source.empty() ? "" : "from the " + flow.source + " ",
                                     flow.store, failure));
        }
    found.flows = std::move(kept);
}

// Only a failure that the totals do not explain needs a probe for each flow.
void drop_failing_flows(StarterFindings& found, ScenarioDraft& draft, FlowVerifier const& verify)
{
    Probe const all = verify("the flows", found.flows);
    remark_on_idle_partitions(found.flows, all, draft);
    std::string const failure = probe_failure(all);
    if (failure.empty())
        return;
    found.obstacle = "The test fails even without faults: " + failure;
    auto const& totals = all.run.record.result.external->flows;
    if (found.flows.size() == 1)
        return drop_flows(found, draft, [&](std::size_t) { return std::string{failure}; });
    if (std::ranges::all_of(totals, [](auto const& flow) { return flow.missing == 0; }))
        return drop_flows(found, draft, [&](std::size_t i) {
            return probe_failure(verify("the " + found.flows[i].store, {found.flows[i]}));
        });
    drop_flows(found, draft, [&](std::size_t i) {
        return totals.at(i).missing == 0 ? ""
                                         : fmt::format("{} of {} inputs have no output.",
                                                       totals[i].missing, totals[i].inputs);
    });
    if (!found.flows.empty())
        drop_failing_flows(found, draft, verify);
}

}  // namespace

std::string probe_failure(Probe const& probe)
{
    kafka::RunResult const& result = probe.run.record.result;
    if (probe.run.record.outcome == Outcome::held)
        return {};
    if (has_violation(result.findings))
        return std::ranges::find_if(result.findings, &kafka::Finding::is_violation)->what;
    auto const doubt = std::ranges::find_if(result.findings, kafka::is_inconclusive);
    return doubt != result.findings.end() && result.inconclusive_because.empty()
               ? doubt->what
               : "inconclusive: " + result.inconclusive_because;
}

void keep_flows_that_hold(StarterFindings& found, ScenarioDraft& draft, FlowVerifier const& verify)
{
    // Our choice: most inputs. A statement that fails only at the start may belong to a migration.
    constexpr std::size_t min_failures = probe_input_count * 2 / 3;
    for (FailingOperation const& operation : found.probe.failing_operations)
        if (operation.is_invalid_sql && operation.failures >= min_failures &&
            (found.probe.programs.at(operation.program).fetches || found.flows.empty())) {
            found.flows.clear();
            found.obstacle = fmt::format(
                "The SQL of {0} fails even without faults. That is a bug, unless its tables "
                "must be created first. Put their CREATE TABLE statements into schema.sql, or "
                "run a tool with --program '{0}=MIGRATE && exec START'.",
                operation.program);
        }
    if (!found.flows.empty())
        drop_failing_flows(found, draft, verify);
    if (!found.flows.empty())
        draft.json["application"]["findDeadLetters"] = true;
    for (ProposedFlow const& flow : found.flows)
        draft.json["application"]["flows"].push_back(flow.json);
}

}  // namespace odradek::cli
