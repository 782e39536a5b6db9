#include "tools/cli/programs/run/query_schedule.h"

#include <csignal>

namespace odradek::cli {

kafka::ExternalInput query_result(std::uint32_t query, CommandOutput const& output)
{
    kafka::ExternalInput result{.kind = kafka::ExternalInput::Kind::query_result, .client = query};
    bool const is_too_long =
        output.standard_output.size() > CommandOutput::max_standard_output_bytes;
    result.status = is_too_long ? -SIGKILL : output.status.value_or(-SIGKILL);
    result.bytes = is_too_long          ? "it printed more than 64 MiB"
                   : result.status == 0 ? output.standard_output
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
    cluster_.submit_input(query_result(query_, output));
    query_ = (query_ + 1) % launches_.query_count();
    next_start_ = cluster_.now() + (query_ == 0 ? interval : sim::Duration{});
}

}  // namespace odradek::cli
