// Reports workloads that never began their work, or that dropped polled records.
#include <algorithm>

#include <fmt/format.h>

#include "model/cluster/outcome/amount_text.h"
#include "model/cluster/outcome/notices.h"
#include "model/cluster/process.h"

namespace odradek::kafka {

namespace {

// Empty unless another client has used the transactional ID of this one.
std::string shared_id_text(Producer const& producer, Situation const& cluster)
{
    std::string const& id = producer.config().transactional_id;
    for (NodeId const node : cluster.roster.clients())
        if (Producer const* const other = cluster.engine.process(node).as<Producer>();
            !id.empty() && other != nullptr && other != &producer &&
            cluster.engine.incarnation(node) != 0 && other->config().transactional_id == id)
            return fmt::format("{} shares the transactional.id \"{}\" with {}", producer.name(), id,
                               other->name());
    return {};
}

void add_start_notice(Workload const& workload, RunResult const& result, Situation const& cluster,
                      Findings& notices)
{
    bool has_started = false;
    std::uint64_t records = 0;
    std::string shared;
    for (std::size_t i = 0; i < cluster.roster.plans().size(); ++i) {
        Roster::Client const& client = cluster.roster.plans()[i];
        if (&cluster.workload(client) != &workload || cluster.engine.incarnation(client.node) == 0)
            continue;
        has_started = true;
        records += result.clients[i].records_sent + result.clients[i].records_consumed;
        if (Producer const* const producer = cluster.engine.process(client.node).as<Producer>();
            producer != nullptr && shared.empty())
            shared = shared_id_text(*producer, cluster);
    }
    bool const timed_out = std::ranges::any_of(result.client_errors, [&](auto const& error) {
        return error.workload == workload.name && error.call == "initTransactions";
    });
    std::string const reasons =
        (timed_out ? "; initTransactions() timed out after max.block.ms" : "") +
        (shared.empty() ? "" : "; " + shared);
    auto const* const producer = std::get_if<ProducerWorkload>(&workload.is);
    if (!has_started)
        notices.push_back(Finding::doubt(
            "workload-not-started", workload.name,
            fmt::format("no client of {} started before the run ended", workload.name)));
    else if (records == 0 && (producer != nullptr ? producer->records != 0 : timed_out))
        notices.push_back(Finding::doubt("workload-not-started", workload.name,
                                         workload.name + " never sent a record" + reasons));
    else if (timed_out && !shared.empty())
        notices.push_back(Finding::note("transactional-id-shared", workload.name,
                                        workload.name + " was blocked" + reasons));
}

// Explains the number of consumed records, and what a manual commit includes with a worker thread.
void add_unprocessed_notice(Workload const& workload, RunResult const& result,
                            Situation const& cluster, Findings& notices)
{
    auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
    if (reader == nullptr || !reader->group)
        return;
    auto const group = std::ranges::find(result.groups, reader->group->group, &GroupResult::name);
    std::uint64_t polled = 0;
    for (std::size_t i = 0; i < cluster.roster.plans().size(); ++i)
        if (&cluster.workload(cluster.roster.plans()[i]) == &workload)
            polled += result.clients[i].records_consumed;
    if (group == result.groups.end() || polled <= group->records)
        return;
    bool const commits_finished = reader->work != Work::between_polls &&
                                  reader->group->pattern == GroupSpec::Pattern::at_least_once &&
                                  (reader->group->commit == GroupSpec::Commit::synchronous ||
                                   reader->group->commit == GroupSpec::Commit::asynchronous);
    notices.push_back(Finding::note(
        "polled-not-processed", workload.name,
        fmt::format("{} polled {} more than it processed{}", workload.name,
                    count_text(static_cast<std::int64_t>(polled - group->records), "record"),
                    commits_finished ? R"(; it commits only finished work, unlike "pattern": )"
                                       R"("commit-after-poll")"
                                     : "")));
}

}  // namespace

void add_workload_notices(RunResult const& result, Situation const& cluster, Findings& notices)
{
    for (Workload const& workload : cluster.scenario.workloads)
        if (workload.count != 0 && !workload.is_scripted &&
            !std::holds_alternative<ExternalWorkload>(workload.is)) {
            add_start_notice(workload, result, cluster, notices);
            add_unprocessed_notice(workload, result, cluster, notices);
        }
}

}  // namespace odradek::kafka
