#include "tools/cli/programs/run/query_schedule.h"

#include <algorithm>
#include <csignal>

#include "model/scenario/passwords.h"
#include "model/serving/application/flows/row_text.h"
#include "tools/cli/programs/run/query_rows.h"

namespace odradek::cli {

static std::string recorded_rows(kafka::Scenario const& scenario, std::uint32_t query,
                                 std::string const& output)
{
    auto const hide = kafka::password_hooks().hide;
    std::string const service = scenario.application.queries().at(query).service;
    if (service.empty())
        return hide(output);
    auto const database = std::ranges::find(scenario.workloads, service, &kafka::Workload::name);
    std::string lines;
    for (std::string const& id : first_column(database->service()->type, output))
        lines += kafka::serving::escape_row(hide(id)) + "\n";
    return lines;
}

kafka::ExternalInput query_result(kafka::Scenario const& scenario, std::uint32_t query,
                                  CommandOutput const& output)
{
    kafka::ExternalInput result{.kind = kafka::ExternalInput::Kind::query_result, .client = query};
    bool const is_too_long =
        output.standard_output.size() > CommandOutput::max_standard_output_bytes;
    result.status = is_too_long ? -SIGKILL : output.status.value_or(-SIGKILL);
    result.bytes = is_too_long          ? "it printed more than 64 MiB"
                   : result.status == 0 ? recorded_rows(scenario, query, output.standard_output)
                                        : output.tail();
    return result;
}

QuerySchedule::QuerySchedule(ProgramCluster& cluster, LaunchBuilder const& launches)
    : cluster_(cluster),
      launches_(launches),
      next_start_(launches.query_count() == 0 ? sim::Instant::never()
                                              : cluster.cluster().heal_time())
{
}

std::optional<supervisor::Launch> QuerySchedule::take_due_query()
{
    if (cluster_.now() < next_start_ || !cluster_.is_running())
        return std::nullopt;
    next_start_ = sim::Instant::never();
    return launches_.query(query_);
}

void QuerySchedule::on_result(CommandOutput const& output)
{
    constexpr sim::Duration interval{5'000'000'000};
    cluster_.submit_input(query_result(cluster_.cluster().scenario(), query_, output));
    query_ = (query_ + 1) % launches_.query_count();
    next_start_ = cluster_.now() + (query_ == 0 ? interval : sim::Duration{});
}

}  // namespace odradek::cli
