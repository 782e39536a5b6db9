// Counts the clients or topics that a bound selects. Without any, a count of zero is no evidence.
#include <algorithm>
#include <string>

#include "model/cluster/figures/metrics.h"
#include "model/cluster/process.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka {

namespace {

bool has_selected_partition(TopicView const& topic, Labels const& labels)
{
    for (std::int32_t i = 0; i < topic.partition_count(); ++i)
        if (names_it(labels, "partition", std::to_string(i)))
            return true;
    return false;
}

Measure::Subjects selected_topics(Labels const& labels, Situation const& cluster)
{
    Measure::Subjects topics{0, 0};
    for (std::uint32_t id = 1; id < cluster.names.topics().size(); ++id) {
        if (!names_it(labels, "topic", cluster.names.topics()[id]))
            continue;
        auto const topic = cluster.image().topic(TopicId{id});
        topics.started += !topic || has_selected_partition(*topic, labels) ? 1 : 0;
        topics.ended += topic ? 0 : 1;
    }
    return topics;
}

bool contributes_to(MetricBound const& bound, Roster::Client const& client,
                    Situation const& cluster)
{
    Workload const& workload = cluster.workload(client);
    Process const& process = cluster.engine.process(client.node);
    if ((!bound.workload.empty() && bound.workload != workload.name) ||
        !names_it(bound.labels, "workload", workload.name))
        return false;
    if (std::holds_alternative<ExternalWorkload>(workload.is))
        return cluster.scenario.external && !bound.metric.starts_with("produce.") &&
               (!bound.labels.contains("client") ||
                cluster.names.has_client(bound.labels.at("client")));
    if (!names_it(bound.labels, "client", cluster.name(client.node)))
        return false;
    if (bound.metric.starts_with("produce."))
        return process.as<Producer>() != nullptr;
    if (bound.metric.starts_with("share."))
        return share_spec_of(workload) != nullptr &&
               names_it(bound.labels, "group", share_spec_of(workload)->group);
    Reader const* const reader = process.as<Reader>();
    return !bound.metric.starts_with("group.") ||
           (reader != nullptr && reader->group() != nullptr &&
            names_it(bound.labels, "group", reader->group()->group()));
}

Measure::Subjects selected_clients(MetricBound const& bound, Situation const& cluster,
                                   Figures const& figures)
{
    Measure::Subjects clients{0, 0};
    for (Roster::Client const& client : cluster.roster.plans()) {
        if (cluster.engine.incarnation(client.node) == 0 || !contributes_to(bound, client, cluster))
            continue;
        bool const running = cluster.engine.running(client.node);
        bool const has_ended =
            std::holds_alternative<ProducerWorkload>(cluster.workload(client).is)
                ? running && cluster.engine.process(client.node).as<Producer>()->finished()
                : !running && client.stop && *client.stop <= cluster.now();
        ++clients.started;
        clients.ended += has_ended ? 1 : 0;
    }
    for (auto const& [name, client] : figures.external().clients()) {
        std::string const& workload = workload_name_of(client.index, cluster);
        if (bound.metric.starts_with("produce.") && client.counts.records_sent != 0 &&
            names_it(bound.labels, "client", name) &&
            names_it(bound.labels, "workload", workload) &&
            (bound.workload.empty() || bound.workload == workload))
            ++clients.started;
    }
    return clients;
}

}  // namespace

Measure::Subjects subjects_of(MetricBound const& bound, Situation const& cluster,
                              Figures const& figures)
{
    std::string const& metric = bound.metric;
    for (auto const& monitor : figures.monitors())
        if (monitor->has_metric(metric) && !monitor->has_subject(bound.labels, cluster))
            return {0, 0};
    if (is_outage(bound) ||
        (metric.starts_with("directory.") && bound.labels.contains("partition")))
        return selected_topics(bound.labels, cluster);
    if (metric.starts_with("produce.records.") || metric.starts_with("client.") ||
        metric.starts_with("group.") ||
        (metric.starts_with("share.") && metric != "share.lag" && metric != "share.start-offset"))
        return selected_clients(bound, cluster, figures);
    return {};  // The other metrics have no value without a subject.
}

}  // namespace odradek::kafka
