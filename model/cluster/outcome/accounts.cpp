#include "model/cluster/outcome/accounts.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/law_table.h"
#include "model/check/verdicts.h"

namespace odradek::kafka {

namespace {

using check::InputOutcome;

// Whether the scenario bounds the workload's failed sends. That bound replaces `work-mostly-fails`.
bool bounds_failures(Expect const& expect, std::string const& workload)
{
    return std::ranges::any_of(expect.metrics, [&](MetricBound const& bound) {
        return (bound.metric == "produce.records.failed" ||
                bound.metric == "produce.records.unknown") &&
               (bound.workload.empty() || bound.workload == workload);
    });
}

check::Account account_of_sends(Workload const& workload, Probability intended_aborts,
                                check::SendOutcomes const& sends, Expect const& expect,
                                RunResult const& result)
{
    check::Account account{check::Account::Kind::producer, workload.name};
    std::uint64_t sent = 0;
    for (std::uint32_t client = 0; client < result.clients.size(); ++client) {
        if (result.clients[client].workload != workload.name)
            continue;
        sent += result.clients[client].records_sent;
        if (auto const known = sends.find(client); known != sends.end()) {
            account.inputs += known->second.inputs;
            account.without_faults += known->second.without_faults;
        }
    }
    account.inputs[InputOutcome::unknown] += sent - std::min(sent, account.inputs.total());
    // If transactions have also failed, only the declared share of the aborts is intended.
    std::uint64_t intended = account.without_faults[InputOutcome::aborted];
    if (intended_aborts.ppb == 0 ||
        std::ranges::any_of(result.client_errors, [&](ClientErrorResult const& error) {
            return error.workload == workload.name && error.call == "transaction";
        }))
        intended =
            std::min(intended, account.without_faults.total() *
                                   static_cast<std::uint64_t>(intended_aborts.ppb) / 1'000'000'000);
    account.without_faults[InputOutcome::aborted] -= intended;
    account.without_faults[InputOutcome::done] += intended;
    if (bounds_failures(expect, workload.name))
        account.without_faults = {};
    std::uint64_t most = 0;
    for (ClientErrorResult const& error : result.client_errors)
        if (error.workload == workload.name && error.call != "attempt" && error.count > most) {
            most = error.count;
            account.main_failure = error.error;
        }
    return account;
}

// A group's inputs are the acknowledged records that Kafka has kept. A record with several
// outcomes, such as one that was processed and whose output is lost, counts for the worst one.
check::OutcomeCounts outcomes_of_group(ReceiptResult const& receipt,
                                       check::GroupAccount const& records,
                                       check::Delivery const& delivery)
{
    check::OutcomeCounts outcomes;
    auto const count = [&](InputOutcome outcome, std::uint64_t inputs) {
        outcomes[outcome] = std::min(inputs, receipt.acknowledged - outcomes.total());
    };
    count(InputOutcome::lost, delivery.lost);
    count(InputOutcome::skipped,
          std::accumulate(records.skipped.begin(), records.skipped.end(), std::uint64_t{0}) -
              records.lost);
    count(InputOutcome::repeated, delivery.repeated);
    count(InputOutcome::done,
          delivery.by_results ? delivery.once
                              : records.processed - std::min(records.processed, delivery.repeated));
    count(InputOutcome::unknown, receipt.acknowledged);
    return outcomes;
}

void add_group_accounts(Scenario const& scenario, check::SendOutcomes const& sends,
                        RunResult& result)
{
    for (ReceiptResult const& receipt : result.receipts) {
        if (!receipt.account)
            continue;
        auto const group = std::ranges::find(result.groups, receipt.name, &GroupResult::name);
        check::Account account{
            check::Account::Kind::group, receipt.name,
            outcomes_of_group(receipt, *receipt.account,
                              group != result.groups.end() ? group->delivery : check::Delivery{})};
        for (Workload const& workload : scenario.workloads)
            if (auto const* const transform = std::get_if<TransformWorkload>(&workload.is);
                transform != nullptr && transform->group == receipt.name) {
                check::Account const attempts =
                    account_of_sends(workload, transform->abort, sends, scenario.expect, result);
                account.kind = check::Account::Kind::transform;
                account.without_faults += attempts.without_faults;
                account.main_failure = attempts.main_failure;
            }
        result.accounts.push_back(std::move(account));
    }
}

// Reports records that a group committed but never processed. The group checker finds them only
// when a member resumes after them, which may never happen.
void report_abandoned_records(check::Account const& group, sim::Instant end,
                              check::Verdicts& verdicts)
{
    constexpr std::string_view loss = "lost-processing";
    check::Violation const* precursor = nullptr;
    for (check::Violation const& violation : verdicts.violations()) {
        if (violation.subject.group != group.name)
            continue;
        if (violation.name == loss)
            return;
        if (precursor == nullptr && covers_invariant(loss, violation.name))
            precursor = &violation;
    }
    std::uint64_t const lost = group.inputs[InputOutcome::lost];
    if (lost == 0 || precursor == nullptr)
        return;
    verdicts.violated(
        law("lost-processing"),
        concerning({.group = group.name},
                   check::violation_of(precursor->partition, {end, 0}, lost,
                                       fmt::format("group {}: its members stopped before they had "
                                                   "processed the records that they had committed",
                                                   group.name))));
}

}  // namespace

void close_accounts(Scenario const& scenario, check::ClusterEnd const& end, check::Judges& checkers,
                    RunResult& result)
{
    // Exempt a share group from `work-mostly-fails` if the scenario has its own bound, or after any
    // fault: its outcomes have no times, so the failures during faults cannot be told apart.
    for (check::Account& account : result.accounts)
        if (account.kind == check::Account::Kind::share_group &&
            (end.had_fault({}, end.time) ||
             std::ranges::count(scenario.expect.metrics, "share.records.exhausted",
                                &MetricBound::metric) != 0))
            account.without_faults = {};
    for (Workload const& workload : scenario.workloads)
        if (auto const* const producer = std::get_if<ProducerWorkload>(&workload.is))
            result.accounts.push_back(account_of_sends(workload, producer->transactions.abort,
                                                       checkers.send_outcomes(), scenario.expect,
                                                       result));
    add_group_accounts(scenario, checkers.send_outcomes(), result);
    for (check::Account const& account : result.accounts) {
        check_account(account, end.time, checkers.verdicts());
        if (account.kind == check::Account::Kind::group)
            report_abandoned_records(account, end.time, checkers.verdicts());
    }
    result.violations = checkers.violations();
    result.properties = checkers.properties();
}

}  // namespace odradek::kafka
