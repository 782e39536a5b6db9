// The final state of a simulated cluster.
#include <algorithm>

#include <fmt/format.h>

#include "model/cluster/figures/metrics.h"
#include "model/cluster/outcome/consumer_status.h"
#include "model/cluster/outcome/notices.h"
#include "model/cluster/outcome/results.h"

namespace odradek::kafka {

namespace {

FinalState::UnmetState largest_lag(Situation const& cluster)
{
    auto const lag_of = [&](Labels const& labels) {
        return consumer_lag(labels, cluster).value_or(0);
    };
    Labels where;
    auto const narrow = [&](char const* label, std::vector<std::string> const& candidates) {
        std::int64_t most = 0;
        std::string furthest;
        for (std::string const& candidate : candidates) {
            where[label] = candidate;
            if (std::int64_t const lag = lag_of(where); lag > most) {
                most = lag;
                furthest = candidate;
            }
        }
        where[label] = furthest;
    };
    std::vector<std::string> clients;
    for (NodeId const client : cluster.roster.clients())
        clients.push_back(cluster.name(client));
    narrow("client", clients);
    std::vector<std::string> topics;
    for (TopicView const& topic : cluster.image().topics())
        topics.push_back(topic.name());
    narrow("topic", topics);
    std::vector<std::string> partitions;
    if (auto const topic = cluster.image().topic(std::string_view{where.at("topic")}))
        for (std::int32_t i = 0; i < topic->partition_count(); ++i)
            partitions.push_back(std::to_string(i));
    narrow("partition", partitions);
    std::string const partition = where.at("topic") + "-" + where.at("partition");
    return {fmt::format("the total consumer lag is {} records, including {} for {} on {}",
                        lag_of({}), lag_of(where), where.at("client"), partition),
            partition};
}

bool had_fatal_error(std::string const& group, Scenario const& scenario, RunResult const& result)
{
    return std::ranges::any_of(result.client_errors, [&](ClientErrorResult const& error) {
        auto const workload =
            std::ranges::find(scenario.workloads, error.workload, &Workload::name);
        return error.fatal && workload != scenario.workloads.end() && group_of(*workload) == group;
    });
}

class SimulatedState final : public FinalState {
public:
    SimulatedState(Situation const& cluster, RunResult const& result) : cluster_(cluster)
    {
        if (!cluster.scenario.expect.final_states.empty())
            consumers_ = consumer_statuses(cluster);
        for (check::Account const& account : result.consumers()) {
            auto const unread = account.consumption.missed.find(check::MissReason::not_yet);
            if (unread == account.consumption.missed.end() || !consumers_.contains(account.name))
                continue;
            ConsumerStatus const& status = consumers_.at(account.name);
            if (status.stopped_as_planned &&
                !had_fatal_error(account.name, cluster.scenario, result))
                continue;
            std::string const reason = status.instability      ? status.instability->what
                                       : !status.is_running    ? "it is no longer running"
                                       : status.lacks_position ? "it cannot read all its partitions"
                                                               : "";
            if (!reason.empty())
                stalled_ = Stalled{static_cast<std::int64_t>(unread->second),
                                   {fmt::format("{}{} has not read {} of {} records; {}",
                                                account.is_group() ? "group " : "", account.name,
                                                unread->second, account.inputs.total(), reason)}};
        }
    }
    MetadataImage const& image() const override { return cluster_.image(); }
    bool has_topic(std::string const& name) const override
    {
        // An external client may have deleted it.
        return has_topics({name}, cluster_) ||
               (cluster_.scenario.external && cluster_.names.topic_id(name) != metadata_topic);
    }
    bool has_controller() const override { return cluster_.controllers().active().has_value(); }
    std::optional<std::int64_t> lag() const override
    {
        return stalled_ ? std::optional(stalled_->unread) : consumer_lag({}, cluster_);
    }
    UnmetState describe_largest_lag() const override
    {
        return stalled_ ? stalled_->lack : largest_lag(cluster_);
    }
    std::optional<UnmetState> unstable_group() const override
    {
        std::vector<std::string> const names = unstable_group_names();
        return names.empty() ? std::nullopt : consumers_.at(names.front()).instability;
    }
    std::vector<std::string> unstable_group_names() const override
    {
        std::vector<std::string> names;
        for (auto const& [name, status] : consumers_)
            if (status.instability)
                names.push_back(name);
        return names;
    }
    std::vector<TopicPartition> lagging_partitions(std::string const& consumer) const override
    {
        auto const found = consumers_.find(consumer);
        return found == consumers_.end() || found->second.instability
                   ? std::vector<TopicPartition>{}
                   : found->second.lagging;
    }
    bool has_group_members() const override
    {
        return std::ranges::any_of(consumers_, [](auto const& entry) {
            return entry.second.is_group && entry.second.is_running;
        });
    }

private:
    // Unread records in partitions without a consumer position, which consumer_lag() omits.
    struct Stalled {
        std::int64_t unread;
        UnmetState lack;
    };

    Situation const& cluster_;
    std::map<std::string, ConsumerStatus> consumers_;
    std::optional<Stalled> stalled_;
};

}  // namespace

std::unique_ptr<FinalState> simulated_final_state(Situation const& cluster, RunResult const& result)
{
    return std::make_unique<SimulatedState>(cluster, result);
}

}  // namespace odradek::kafka
