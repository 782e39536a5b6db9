// The final state of a simulated cluster.
#include <algorithm>

#include <fmt/format.h>

#include "model/cluster/figures/metrics.h"
#include "model/cluster/outcome/consumer_status.h"
#include "model/cluster/outcome/notices.h"
#include "model/cluster/outcome/results.h"

namespace odradek::kafka {

namespace {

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
    SimulatedState(Situation const& cluster, GroupFigures const& groups, RunResult const& result)
        : cluster_(cluster), groups_(groups)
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
        if (stalled_)
            return stalled_->unread;
        std::optional<std::int64_t> total;
        for (auto const& [name, status] : consumers_)
            if (std::optional<std::int64_t> const own = lag_of(name, status))
                total = total.value_or(0) + *own;
        return total;
    }
    UnmetState describe_largest_lag() const override
    {
        return stalled_ ? stalled_->lack : largest_lag();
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

    // The metric consumer.lag of a group or reader that is still meant to read.
    std::optional<std::int64_t> lag_of(std::string const& name, ConsumerStatus const& status,
                                       Labels labels = {}) const
    {
        labels.emplace(status.is_group ? "group" : "client", name);
        return status.stopped_as_planned && status.is_group
                   ? std::nullopt
                   : consumer_lag(labels, cluster_, groups_);
    }

    UnmetState largest_lag() const
    {
        auto const owner = std::ranges::max_element(consumers_, {}, [&](auto const& consumer) {
            return lag_of(consumer.first, consumer.second).value_or(0);
        });
        auto const& [name, status] = *owner;
        Labels where;
        auto const narrow = [&](char const* label, std::vector<std::string> const& values) {
            where[label] = *std::ranges::max_element(values, {}, [&](std::string const& value) {
                where[label] = value;
                return lag_of(name, status, where).value_or(0);
            });
        };
        std::vector<std::string> values;
        for (TopicView const& topic : cluster_.image().topics())
            values.push_back(topic.name());
        narrow("topic", values);
        values.clear();
        auto const topic = cluster_.image().topic(std::string_view{where.at("topic")});
        for (std::int32_t i = 0; i < topic->partition_count(); ++i)
            values.push_back(std::to_string(i));
        narrow("partition", values);
        std::string const partition = where.at("topic") + "-" + where.at("partition");
        return {fmt::format("the total consumer lag is {} records, including {} for {}{} on {}",
                            lag().value_or(0), lag_of(name, status, where).value_or(0),
                            status.is_group ? "group " : "", name, partition),
                partition};
    }

    Situation const& cluster_;
    GroupFigures const& groups_;
    std::map<std::string, ConsumerStatus> consumers_;
    std::optional<Stalled> stalled_;
};

}  // namespace

std::unique_ptr<FinalState>
simulated_final_state(Situation const& cluster, GroupFigures const& groups, RunResult const& result)
{
    return std::make_unique<SimulatedState>(cluster, groups, result);
}

}  // namespace odradek::kafka
