#include "model/cluster/outcome/saturation.h"

#include <utility>

#include <fmt/format.h>

#include "model/cluster/outcome/machine_results.h"

namespace odradek::kafka {

namespace {

constexpr std::int64_t saturated_percent = 90;
constexpr sim::Duration shortest_saturation{2'000'000'000};

}  // namespace

void Saturation::sample(sim::Instant now, Situation const& cluster)
{
    std::int64_t const elapsed_ms = (now - sampled_at_).ms();
    for (NodeId const node : cluster.roster.brokers())
        for (MachineResult::Part const& part : broker_resource_work(cluster, node)) {
            Server& server = servers_[node];
            Resource& resource =
                server.resources.try_emplace(part.name, Resource{0, sampled_at_}).first->second;
            std::int64_t const busy_ms =
                part.thousandths - std::exchange(resource.work, part.thousandths);
            if (busy_ms * 100 < elapsed_ms * saturated_percent) {
                resource.busy_since = now;
            } else if (now - resource.busy_since > server.to - server.from) {
                server.worst = part.name;
                server.from = resource.busy_since;
                server.to = now;
            }
        }
    sampled_at_ = now;
}

std::vector<Notice> Saturation::notices(Situation const& cluster) const
{
    std::vector<Notice> all;
    for (auto const& [node, server] : servers_)
        if (server.to - server.from >= shortest_saturation)
            all.push_back({"server-saturated", cluster.name(node),
                           fmt::format("{} was saturated from {} to {}: {} at least {} % busy",
                                       cluster.name(node), to_string(server.from - sim::Instant{}),
                                       to_string(server.to - sim::Instant{}), server.worst,
                                       saturated_percent)});
    return all;
}

}  // namespace odradek::kafka
