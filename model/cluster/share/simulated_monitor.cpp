// Connects the monitor of share groups to a simulated cluster.
#include <map>
#include <memory>
#include <utility>

#include "model/check/judges.h"
#include "model/cluster/extension_monitor.h"
#include "model/cluster/process.h"
#include "model/cluster/share/group_monitor.h"

namespace odradek::kafka {

namespace {

class SimulatedShareMonitor final : public ExtensionMonitor {
public:
    explicit SimulatedShareMonitor(Scenario const& scenario)
        : groups_(scenario, share::GroupMonitor::View::complete)
    {
    }
    std::unique_ptr<ExtensionMonitor> clone() const override
    {
        return std::make_unique<SimulatedShareMonitor>(*this);
    }

    void see(check::Fact const& fact, NodeId node, Situation const& cluster,
             check::Judges& checkers) override
    {
        // A broker that shut down or halted has not reported the end of its share partitions.
        std::uint32_t const incarnation = cluster.engine.incarnation(node);
        if (std::exchange(incarnations_[node], incarnation) != incarnation)
            on_crash(node, cluster);
        groups_.see(fact, cluster.names, checkers.verdicts());
    }
    void on_crash(NodeId node, Situation const& cluster) override
    {
        if (auto const client = cluster.roster.client_number(node))
            groups_.stopped(*client);
        else
            groups_.stopped(cluster.roster.broker_id(node));
    }

    bool has_metric(std::string_view name) const override
    {
        return share::GroupMonitor::has_metric(name);
    }
    std::optional<std::int64_t> metric(std::string_view name, Labels const& labels,
                                       Situation const& cluster) const override
    {
        return groups_.metric(name, labels, cluster.names);
    }

    void finish(check::ClusterEnd const& end, Situation const& cluster,
                check::Judges& checkers) override
    {
        for (check::NodeEnd const& node : end.nodes)
            if (!node.running)
                groups_.stopped(node.broker);
        groups_.finish(end, cluster.names, checkers.verdicts());
    }
    void report(check::ClusterEnd const& /*end*/, Situation const& cluster,
                check::Judges const& /*checkers*/, RunResult& result) const override
    {
        groups_.report(cluster.scenario, cluster.names, result);
    }

private:
    share::GroupMonitor groups_;
    std::map<NodeId, std::uint32_t> incarnations_;
};

}  // namespace

std::unique_ptr<ExtensionMonitor> make_share_monitor(Situation const& cluster)
{
    return std::make_unique<SimulatedShareMonitor>(cluster.scenario);
}

}  // namespace odradek::kafka
