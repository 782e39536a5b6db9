// Dispatches observations to the checker and the statistics of their partition.
#include <algorithm>
#include <memory>

#include <fmt/format.h>

#include "model/check/tiered/tier_checker.h"
#include "model/cluster/extension_monitor.h"
#include "model/cluster/figures/metrics.h"
#include "model/cluster/process.h"
#include "model/cluster/tiered/tier_results.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka::tiered {

namespace {

ReplicaLookup lookup_in(Situation const& cluster)
{
    return [&cluster](BrokerId broker, TopicPartition id) {
        return view_replica(cluster, broker, id);
    };
}

// Two rounds of the slowest task. After a process or network fault, a request of the metadata
// clients may first have to time out.
sim::Duration task_grace(Situation const& cluster)
{
    constexpr sim::Duration second{1'000'000'000};
    sim::Duration interval;
    for (NodeId const node : cluster.roster.brokers())
        interval = std::max(interval, cluster.engine.process(node)
                                          .as<Broker>()
                                          ->config()
                                          .broker->remote_log_manager_task_interval);
    auto const& steps = cluster.scenario.timeline;
    bool const disrupted =
        cluster.scenario.chaos || std::any_of(steps.begin(), steps.end(), [](Step const& step) {
            return step.action.verb != Verb::remote_store &&
                   (step.action.target != Selector{} || !step.action.between.empty());
        });
    return std::min(interval, open_ended_duration) * 2 + second * (disrupted ? 40 : 10);
}

// A failed lookup of the metadata topic's end offsets takes a minute, and is retried after five.
constexpr sim::Duration longest_metadata_load{360'000'000'000};

bool is_loading_metadata(ReplicaView const& replica, TopicPartition id)
{
    return replica.manager != nullptr && replica.manager->metadata().started() &&
           replica.manager->metadata().is_assigned(id) && !replica.manager->metadata().is_ready(id);
}

class TierMonitor final : public ExtensionMonitor {
public:
    std::unique_ptr<ExtensionMonitor> clone() const override
    {
        return std::make_unique<TierMonitor>(*this);
    }

    void see(check::Fact const& fact, NodeId /*node*/, Situation const& cluster,
             check::Judges& checkers) override
    {
        checkers.verdicts().enable(Law::Judged::with_tiering);
        // The settle phase drains every backlog, so the state before it is the informative one.
        if (!local_segments_ && fact.time >= sim::Instant{} + cluster.scenario.run.duration)
            local_segments_ = local_segment_table(partitions_, cluster);
        dispatch<RecordsAppended, HighWatermarkAdvanced, LogTruncated, LogRecovered, BecameFollower,
                 BecameLeader, PartitionChanged, TieredLogChanged, RemoteSegmentChanged,
                 LogStartRaised, SegmentDeleted, RemoteRead>(fact, cluster, checkers);
        if (auto const* segment = get_if<RemoteSegmentChanged>(&fact.is)) {
            if (segment->step == RemoteSegmentChanged::Step::removed)
                last_deletion_ = fact.time;
            else if (segment->step != RemoteSegmentChanged::Step::applied)
                sample_backlog(segment->partition, cluster);
        } else if (auto const* log = get_if<TieredLogChanged>(&fact.is)) {
            sample_backlog(log->partition, cluster);
        } else if (auto const* config = get_if<ConfigChanged>(&fact.is)) {
            on_config(*config, fact, cluster, checkers);
        } else if (auto const* topic = get_if<TopicDeleted>(&fact.is)) {
            for (auto& [id, partition] : partitions_)
                partition.tiers.deleted |= id.topic == topic->topic;
            reconfigured_ = fact.time;
        } else if (holds_alternative<PartitionChanged>(fact.is) ||
                   holds_alternative<BecameLeader>(fact.is) ||
                   holds_alternative<BecameFollower>(fact.is)) {
            reconfigured_ = fact.time;
        }
    }

    bool has_metric(std::string_view name) const override { return name.starts_with("tiered."); }
    std::optional<std::int64_t> metric(std::string_view name, Labels const& labels,
                                       Situation const& cluster) const override
    {
        return tier_metric(name, labels, partitions_, cluster);
    }
    bool has_subject(Labels const& labels, Situation const& cluster) const override
    {
        return std::ranges::any_of(partitions_, [&](auto const& entry) {
            return entry.second.tiers.ever_tiered &&
                   names_it(labels, "topic", cluster.names.topic(entry.first.topic)) &&
                   names_it(labels, "partition", std::to_string(entry.first.partition));
        });
    }

    // The timeout matches the quiet period that the liveness invariants need.
    void add_pending_work(Situation const& cluster, LazyState const& /*state*/,
                          std::vector<PendingWork>& work) const override
    {
        if (has_active_producer(cluster))
            return;
        for (auto const& [id, partition] : partitions_) {
            std::string task = pending_work(partition, view_leader(cluster, id));
            sim::Duration load;
            for (auto const& [broker, state] : partition.tiers.replicas) {
                auto const replica = view_replica(cluster, broker, id);
                if (replica && is_loading_metadata(*replica, id)) {
                    task = "a replica that is loading its remote log metadata";
                    load = longest_metadata_load;
                } else if (replica && task.empty() && state.failed_rebuilds > 0) {
                    task = "a replica that is retrying its rebuild";
                }
            }
            if (task.empty())
                continue;
            std::string const name = cluster.names.partition(id);
            work.push_back(
                {PendingWork::Kind::background, "tiering " + name,
                 fmt::format("{} has {}", name, task), task_grace(cluster) + load,
                 std::max({partition.tiers.changed_at, reconfigured_, last_deletion_}).ns});
        }
    }

    void complete(check::ClusterEnd& end, Situation const& cluster) const override
    {
        auto const extend = [&](check::ReplicaEnd& replica) {
            auto const found = partitions_.find(replica.partition);
            if (found == partitions_.end() || found->second.tiers.segments().empty())
                return;
            auto const view = view_replica(cluster, replica.broker, replica.partition);
            add_remote_records(replica, found->second.tiers, view ? &*view : nullptr);
        };
        for (check::ReplicaEnd& replica : end.replicas)
            extend(replica);
        for (auto& [id, replica] : end.unloaded) {
            auto const found = partitions_.find(id);
            if (replica.batches.empty() && found != partitions_.end())
                replica.log_end = replica.high_watermark =
                    found->second.tiers.history(replica.broker).end();
            extend(replica);
        }
    }

    void finish(check::ClusterEnd const& end, Situation const& cluster,
                check::Judges& checkers) override
    {
        QuietPeriod quiet{std::min(end.settled_for, end.time - reconfigured_),
                          end.time - last_deletion_, task_grace(cluster)};
        // The errors of cluster.remoteStore are never healed.
        if (cluster.scenario.cluster.remote_store.errors.value_or(Probability{}) != Probability{})
            quiet.length = {};
        ReplicaLookup const lookup = lookup_in(cluster);
        std::map<TopicPartition, check::PartitionEnd const*> states;
        for (check::PartitionEnd const& state : end.partitions)
            states[state.partition] = &state;
        for (auto& [id, partition] : partitions_)
            if (partition.tiers.ever_tiered)
                TierChecker{id, partition.tiers, {end.time, 0}, lookup, cluster.names, checkers}
                    .finish(states[id], quiet);
    }

    void report(check::ClusterEnd const& /*end*/, Situation const& cluster,
                check::Judges const& checkers, RunResult& result) const override
    {
        add_tier_results(partitions_,
                         local_segments_ ? *local_segments_
                                         : local_segment_table(partitions_, cluster),
                         cluster, checkers.violations(), result);
    }

private:
    template <class Kind>
    bool deliver(check::Fact const& fact, Situation const& cluster, check::Judges& checkers)
    {
        Kind const* const observed = get_if<Kind>(&fact.is);
        if (observed == nullptr)
            return false;
        MonitoredPartition& partition = partitions_[observed->partition];
        ReplicaLookup const lookup = lookup_in(cluster);
        TierChecker{observed->partition, partition.tiers, {fact.time, fact.event}, lookup,
                    cluster.names,       checkers}
            .observe(*observed);
        if constexpr (requires { partition.statistics.observe(*observed, fact.time); })
            partition.statistics.observe(*observed, fact.time);
        return true;
    }
    template <class... Kinds>
    bool dispatch(check::Fact const& fact, Situation const& cluster, check::Judges& checkers)
    {
        return (deliver<Kinds>(fact, cluster, checkers) || ...);
    }

    // Until its copy task has started, a new leader takes all its segments for a backlog.
    void sample_backlog(TopicPartition id, Situation const& cluster)
    {
        auto const leader = view_leader(cluster, id);
        if (leader && leader->uploads() && leader->is_ready() && leader->partition.is_leader() &&
            (leader->copy_status() != CopyStatus::idle ||
             leader->log.highest_remote_offset() != no_offset))
            partitions_[id].statistics.sample_backlog(*leader, cluster.now());
    }

    void on_config(ConfigChanged const& change, check::Fact const& fact, Situation const& cluster,
                   check::Judges& checkers)
    {
        reconfigured_ = fact.time;
        if (change.key != "remote.storage.enable")
            return;
        ReplicaLookup const lookup = lookup_in(cluster);
        for (auto& [id, partition] : partitions_) {
            if (change.resource != "topic " + cluster.names.topic(id.topic))
                continue;
            // Kafka accepts "true" in any case and with spaces; a removed key is empty.
            partition.tiers.disabled = change.value.find_first_of("tT") == std::string::npos;
            if (partition.tiers.disabled)
                TierChecker{id,     partition.tiers, {fact.time, fact.event},
                            lookup, cluster.names,   checkers}
                    .release_remote_tier();
        }
    }

    MonitoredPartitions partitions_;  // Any topic can become tiered later.
    std::optional<ResultTable> local_segments_;
    sim::Instant reconfigured_;
    sim::Instant last_deletion_;
};

}  // namespace

}  // namespace odradek::kafka::tiered

namespace odradek::kafka {

std::unique_ptr<ExtensionMonitor> make_tiered_monitor(Situation const& /*cluster*/)
{
    return std::make_unique<tiered::TierMonitor>();
}

}  // namespace odradek::kafka
