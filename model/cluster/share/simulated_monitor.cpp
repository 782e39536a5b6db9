// Connects the monitor of share groups to a simulated cluster.
#include <algorithm>
#include <map>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include "model/check/judges.h"
#include "model/cluster/extension_monitor.h"
#include "model/cluster/figures/metrics.h"
#include "model/cluster/outcome/consumer_status.h"
#include "model/cluster/process.h"
#include "model/cluster/share/group_monitor.h"
#include "model/scenario/extensions.h"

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
    bool has_subject(Labels const& labels, Situation const& cluster) const override
    {
        return std::ranges::any_of(groups_.partitions(), [&](auto const& entry) {
            TopicPartition const id = entry.first.partition;
            return names_it(labels, "group", entry.first.group) &&
                   names_it(labels, "topic", cluster.names.topic(id.topic)) &&
                   names_it(labels, "partition", std::to_string(id.partition));
        });
    }

    // The final checks know the timeouts of locks and sessions, so they are tried on a copy.
    void add_pending_work(Situation const& cluster, LazyState const& state,
                          std::vector<PendingWork>& work) const override
    {
        using share_check::Backlog;
        if (!uses_share_groups(cluster.scenario) || has_active_producer(cluster))
            return;
        share::GroupMonitor trial = groups_;
        check::Verdicts ignored;
        trial.finish(state(), cluster.names, ignored);
        auto consumers = consumer_statuses(cluster);
        BrokerConfig const& server =
            *cluster.engine.process(cluster.roster.brokers().front()).as<Broker>()->config().broker;
        for (auto const& [key, checks] : trial.partitions()) {
            if (checks.backlog != Backlog::in_progress && checks.backlog != Backlog::undecided)
                continue;
            ShareGroupConfig const config =
                resolve_share_group_config(cluster.image().configs("group " + key.group), server);
            std::string const partition = cluster.names.partition(key.partition);
            std::string const text =
                fmt::format("share group {} has unfinished records in {}", key.group, partition);
            work.push_back(
                {PendingWork::Kind::backlog,
                 text,
                 text,
                 consumers[key.group].timeout +
                     std::max(config.share_record_lock_duration, config.share_session_timeout),
                 -checks.account.count(share_check::Fate::unfinished),
                 {partition, key.group}});
        }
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
        groups_.report(cluster.names, result);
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
