#include "model/scenario/extensions.h"

#include <algorithm>
#include <variant>

#include "model/base/config/check_storage.h"
#include "model/base/config/values.h"
#include "model/scenario/properties/condition_parts.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

bool uses_tiered_storage(Scenario const& scenario)
{
    // The parser requires that all brokers agree.
    ConfigMap const config = scenario.cluster.config_of_broker(scenario.cluster.brokers.first_id);
    return ConfigValues{scenario.run.kafka, Scope::broker, config}.truth(tiered_storage_key);
}

bool uses_share_groups(Scenario const& scenario)
{
    return std::any_of(scenario.workloads.begin(), scenario.workloads.end(), share_spec_of);
}

bool uses_replica_moves(Scenario const& scenario)
{
    auto const moves = [](auto const& step) {
        if (auto const* const reassign = std::get_if<ReassignDetails>(&step.action.with))
            for (ReassignDetails::Partition const& partition : reassign->partitions)
                if (!partition.log_dirs.empty())
                    return true;
        return step.action.verb == Verb::move_replica;
    };
    return std::any_of(scenario.timeline.begin(), scenario.timeline.end(), moves) ||
           (scenario.chaos &&
            std::any_of(scenario.chaos->faults.begin(), scenario.chaos->faults.end(), moves));
}

bool tracks_log_directories(Scenario const& scenario)
{
    auto const measures = [](MetricBound const& bound) {
        return bound.metric.starts_with("directory.");
    };
    return uses_replica_moves(scenario) || !scenario.storage.directories.empty() ||
           scenario.has_external_workload() || scenario.storage.moves_added_later ||
           std::any_of(scenario.expect.metrics.begin(), scenario.expect.metrics.end(), measures) ||
           std::ranges::any_of(scenario.expect.never, [](Sometimes const& property) {
               return uses_metric(whole_condition(property), "directory.");
           });
}

bool hosts_share_groups(Scenario const& scenario)
{
    return uses_share_groups(scenario) ||
           (scenario.has_external_workload() && scenario.run.kafka >= KafkaVersion{4, 1});
}

ShareSpec const* share_spec_of(Workload const& workload)
{
    auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
    return reader != nullptr && reader->share ? &*reader->share : nullptr;
}

bool is_share_group(Scenario const& scenario, std::string_view group)
{
    for (Workload const& workload : scenario.workloads)
        if (ShareSpec const* const share = share_spec_of(workload);
            share != nullptr && share->group == group)
            return true;
    return false;
}

}  // namespace odradek::kafka
