#include "model/cluster/outcome/saturation.h"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/cluster/outcome/machine_results.h"

namespace odradek::kafka {

namespace {

// Our choices: queues grow steeply above this utilization, and a shorter peak is only a burst.
constexpr std::int64_t saturated_percent = 90;
constexpr sim::Duration shortest_saturation{2'000'000'000};

}  // namespace

void Saturation::sample(sim::Instant now, Situation const& cluster)
{
    std::int64_t const elapsed_ms = (now - sampled_at_).ms();
    for (NodeId const node : cluster.roster.brokers())
        for (MachineResult::Part const& part : broker_resource_work(cluster, node)) {
            Resource& resource =
                resources_
                    .try_emplace({node, part.name},
                                 Resource{node, {part.name, 0, part.resource}, sampled_at_})
                    .first->second;
            // A disk counts its work when it is queued, so the rest belongs to later intervals.
            std::int64_t const busy_ms =
                std::min(part.thousandths - resource.part.thousandths, elapsed_ms);
            resource.part.thousandths += busy_ms;
            if (busy_ms * 100 < elapsed_ms * saturated_percent) {
                resource.busy_since = now;
            } else if (now - resource.busy_since > resource.to - resource.from) {
                resource.from = resource.busy_since;
                resource.to = now;
            }
        }
    sampled_at_ = now;
}

std::string Saturation::Resource::text(Situation const& cluster) const
{
    return fmt::format("{} was saturated from {} to {}: {} at least {} % busy",
                       cluster.name(broker), to_string(from - sim::Instant{}),
                       to_string(to - sim::Instant{}), part.name, saturated_percent);
}

auto Saturation::longest_first() const -> std::vector<Resource const*>
{
    std::vector<Resource const*> all;
    for (auto const& [key, resource] : resources_)
        if (resource.to - resource.from >= shortest_saturation)
            all.push_back(&resource);
    // Threads that wait for a disk are busy for as long as the disk is.
    std::ranges::stable_sort(all, {}, [](Resource const* one) {
        return std::pair{one->from - one->to, one->part.resource};
    });
    return all;
}

Findings Saturation::notices(Situation const& cluster) const
{
    Findings all;
    std::set<NodeId> reported;
    for (Resource const* const resource : longest_first())
        if (reported.insert(resource->broker).second)
            all.push_back(Finding::note("server-saturated", cluster.name(resource->broker),
                                        resource->text(cluster)));
    return all;
}

void Saturation::add_exhausted(Situation const& cluster,
                               std::map<Hardware, std::string>& exhausted) const
{
    for (Resource const* const resource : longest_first())
        exhausted.try_emplace(resource->part.resource, resource->text(cluster));
}

}  // namespace odradek::kafka
