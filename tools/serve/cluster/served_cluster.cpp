#include "tools/serve/cluster/served_cluster.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/scenario/input/passwords.h"
#include "sim/ensure.h"
#include "tools/cli/host/signals.h"
#include "tools/cli/host/user_error.h"
#include "tools/cli/runner/loading/more_steps.h"
#include "tools/cli/runner/runs/stepping.h"

namespace odradek::cli {

using kafka::ExternalInput;

ServedCluster::ServedCluster(std::shared_ptr<kafka::Scenario const> const& scenario,
                             std::uint64_t seed, sim::Storage* storage, ServedData& data,
                             InputRecorder& recorder)
    : RecordedCluster(scenario, seed, storage, recorder, Ports::real),
      scenario_(scenario),
      storage_(storage),
      data_(data)
{
    data_.follow(cluster_);
    cluster_.track_delays();
}

bool ServedCluster::advance(sim::Instant time)
{
    constexpr int max_events = 1024;
    time = std::min(std::max(time, now()), cluster_.settle_begin());
    int events = 0;
    auto const step = [&] {
        cluster_.step();
        return ++events < max_events;
    };
    if (!step_until(cluster_, time, step))
        return false;
    if (!has_ended())
        cluster_.run_until(time);
    recorder_.flush_if_due(now());
    return true;
}

std::vector<kafka::ExternalOutput> ServedCluster::take_outputs()
{
    // A client must not get an acknowledgement that a restart would take back.
    data_.save(now());
    if (!data_.failure().empty())
        return {};
    std::vector<kafka::ExternalOutput> outputs = take_gateway_outputs();
    auto const is_of_stream = [](kafka::ExternalOutput const& output) {
        return output.is_of_stream();
    };
    std::ranges::copy_if(outputs, std::back_inserter(stream_outputs_), is_of_stream);
    std::erase_if(outputs, is_of_stream);
    return outputs;
}

std::vector<std::string> ServedCluster::add_steps(std::string const& given)
{
    std::string const json_array = kafka::hide_step_passwords(given);
    ENSURE(json_array.starts_with('['), "live steps must be a JSON array, never a file name");
    std::vector<std::string> warnings;
    auto const longer = with_more_steps(*scenario_, json_array, now(), "", &warnings);
    if (longer->timeline.size() > cluster_.scenario().timeline.size() + max_added_steps)
        throw UserError{ExitCode::invalid, "",
                        fmt::format("at most {} steps can be added to a run", max_added_steps),
                        "repeat a step with \"every\", or use chaos"};
    scenario_ = longer;
    submit({.kind = ExternalInput::Kind::steps, .bytes = json_array, .timeline = longer});
    // Each of many simultaneous steps causes events. The bound is for steps that trigger each
    // other.
    for (int round = 0; round < 100 && !advance(now()); ++round) {
    }
    return warnings;
}

void ServedCluster::settle(RunRecord& record, Watch& progress)
{
    // A run that failed with an internal error records this input too, so that a replay gets that
    // far.
    ExternalInput const input{.kind = ExternalInput::Kind::settle, .time = now()};
    recorder_.append(input);
    recorder_.flush();
    if (record.outcome == Outcome::broken)
        return;
    RunRequest request;
    request.storage = storage_;
    keep_failure(record, [&] {
        cluster_.submit(input);
        finish_run(cluster_, request, progress, record);
        data_.finish();
    });
    if (!data_.failure().empty())
        record.storage_failure = data_.failure();
}

std::optional<RunRecord> ServedCluster::settle_copy() const
{
    if (storage_ != nullptr)
        return std::nullopt;
    RunRecord record;
    Watch progress{interrupted_flag()};
    keep_failure(record, [&] {
        kafka::Cluster copy = cluster_;
        copy.submit({.kind = ExternalInput::Kind::settle, .time = now()});
        finish_run(copy, {}, progress, record);
    });
    return record;
}

}  // namespace odradek::cli
