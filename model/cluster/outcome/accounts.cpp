#include "model/cluster/outcome/accounts.h"

#include <algorithm>

#include "model/cluster/outcome/control_run.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

using check::InputOutcome;

check::Account account_of_sends(Workload const& workload, Probability intended_aborts,
                                check::SendOutcomes const& sends, RunResult const& result)
{
    check::Account account{check::Account::Kind::producer, workload.name};
    std::uint64_t sent = 0;
    for (std::uint32_t client = 0; client < result.clients.size(); ++client) {
        if (result.clients[client].workload != workload.name)
            continue;
        sent += result.clients[client].records_sent;
        if (auto const known = sends.find(client); known != sends.end()) {
            account.inputs += known->second.inputs;
            account.add_attempts(known->second);
        }
    }
    if (sent > account.inputs.total())  // These never left the producer's buffer.
        account.inputs[InputOutcome::unknown] += sent - account.inputs.total();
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
    std::uint64_t most = 0;
    for (ClientErrorResult const& error : result.client_errors)
        if (error.workload == workload.name && error.call != "attempt" && error.count > most) {
            most = error.count;
            account.main_failure = error.error;
        }
    return account;
}

check::Account const* counterpart(check::Account const& account, RunResult const& control)
{
    auto const found = std::ranges::find_if(control.accounts, [&](check::Account const& other) {
        return other.kind == account.kind && other.name == account.name;
    });
    return found == control.accounts.end() ? nullptr : &*found;
}

}  // namespace

void close_accounts(AccountedRun const& run, check::ClusterEnd const& end, check::Judges& checkers,
                    RunResult& result)
{
    Scenario const& scenario = run.scenario;
    check::SendOutcomes const& sends = checkers.send_outcomes();
    std::vector<check::Account>& accounts = result.accounts;
    for (Workload const& workload : scenario.workloads) {
        if (auto const* const producer = std::get_if<ProducerWorkload>(&workload.is))
            accounts.insert(
                std::ranges::find_if(accounts, &check::Account::is_consumer),
                account_of_sends(workload, producer->transactions.abort, sends, result));
        auto const* const transform = std::get_if<TransformWorkload>(&workload.is);
        for (check::Account& account : accounts)
            if (transform != nullptr && account.kind == check::Account::Kind::transform &&
                account.name == transform->group) {
                check::Account const attempts =
                    account_of_sends(workload, transform->abort, sends, result);
                account.add_attempts(attempts);
                account.main_failure = attempts.main_failure;
            }
    }
    std::shared_ptr<RunResult const> control;
    for (check::Account const& account : accounts) {
        // Each failed call of a script has its own finding, unless the script expects it.
        if (account.kind == check::Account::Kind::producer &&
            std::ranges::find(scenario.workloads, account.name, &Workload::name)->is_scripted)
            continue;
        if (!control && account.excused.failed() != 0 && account.mostly_fails() &&
            has_disturbance(run.steps))
            control = run_control(scenario, run.duration);
        check_account(account, end.time, checkers.verdicts(),
                      control ? counterpart(account, *control) : nullptr);
    }
    result.properties = checkers.properties();
}

void ensure_sends_add_up(check::SendOutcomes const& sends, RunResult const& result)
{
    for (std::uint32_t number = 0; number < result.clients.size(); ++number) {
        ClientResult const& client = result.clients[number];
        if (client.external || !client.producer)
            continue;
        std::uint64_t const counted = sends.contains(number) ? sends.at(number).inputs.total() : 0;
        ENSURE(counted <= client.records_sent, "no sent record has two outcomes");
        ENSURE(client.records_sent - counted <= client.records_unsettled + client.records_abandoned,
               "each record with a callback has an outcome");
    }
}

}  // namespace odradek::kafka
