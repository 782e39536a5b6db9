// Counts the clients or topics that a bound selects. Without any, a count of zero is no evidence.
#include <algorithm>
#include <string>

#include "model/cluster/figures/metrics.h"
#include "model/cluster/process.h"
#include "model/scenario/conditions/metric_table.h"

namespace odradek::kafka {

namespace {

bool has_selected_partition(TopicView const& topic, Labels const& labels)
{
    for (std::int32_t i = 0; i < topic.partition_count(); ++i)
        if (names_it(labels, "partition", std::to_string(i)))
            return true;
    return false;
}

bool contributes_to(MetricBound const& bound, Roster::Client const& client,
                    Situation const& cluster)
{
    Workload const& workload = cluster.workload(client);
    Need const need = metric_row(bound.metric).need;
    if ((!bound.workload.empty() && bound.workload != workload.name) ||
        !names_it(bound.labels, "workload", workload.name))
        return false;
    if (std::holds_alternative<ExternalWorkload>(workload.is))
        return cluster.scenario.external && meets(workload, need) && need != Need::producer &&
               (!bound.labels.contains("client") ||
                cluster.names.has_client(bound.labels.at("client")));
    return meets(workload, need) && names_it(bound.labels, "client", cluster.name(client.node)) &&
           (!metric_row(bound.metric).has_label("group") ||
            names_it(bound.labels, "group", group_id_of(workload)));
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
        if (metric_row(bound.metric).need == Need::producer && client.counts.records_sent != 0 &&
            names_it(bound.labels, "client", name) &&
            names_it(bound.labels, "workload", workload) &&
            (bound.workload.empty() || bound.workload == workload))
            ++clients.started;
    }
    return clients;
}

}  // namespace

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

Measure::Subjects subjects_of(MetricBound const& bound, Situation const& cluster,
                              Figures const& figures)
{
    std::string const& metric = bound.metric;
    for (auto const& monitor : figures.monitors())
        if (monitor->has_metric(metric) && !monitor->has_subject(bound.labels, cluster))
            return {0, 0};
    MetricRow const& row = metric_row(metric);
    if (row.kind == MetricKind::outage ||
        (row.has_label("directory") && bound.labels.contains("partition")))
        return selected_topics(bound.labels, cluster);
    if (is_workload_need(row.need) && row.kind != MetricKind::gauge && !row.is_distribution())
        return selected_clients(bound, cluster, figures);
    return {};  // The other metrics have no value without a subject.
}

}  // namespace odradek::kafka
