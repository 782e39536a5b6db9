#include "model/cluster/outcome/network_results.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "model/base/words/listed.h"
#include "model/base/words/name.h"
#include "model/cluster/outcome/amount_text.h"
#include "model/cluster/process.h"

namespace odradek::kafka {

namespace {

// A client that both reads and writes produces what it sends, and consumes what it receives.
std::int64_t& traffic_purpose(NodeId from, NodeId to, Situation const& cluster,
                              CrossRackTraffic& traffic)
{
    Roster const& roster = cluster.roster;
    if (roster.is_broker(from) && roster.is_broker(to))
        return traffic.replication;
    auto const client = roster.client_number(roster.is_broker(from) ? to : from);
    if (!client || (!roster.is_broker(from) && !roster.is_broker(to)))
        return traffic.other;
    auto const& workload = cluster.workload(roster.plans()[*client]).is;
    bool const produces =
        std::holds_alternative<ProducerWorkload>(workload) ||
        (!std::holds_alternative<ReaderWorkload>(workload) && roster.is_broker(to));
    return produces ? traffic.producing : traffic.consuming;
}

void add_load_balancer_notices(Situation const& cluster, Findings& notices)
{
    LoadBalancerSpec const& balancer = *cluster.scenario.network.load_balancer;
    for (std::uint32_t i = 0; i < cluster.scenario.workloads.size(); ++i) {
        sim::FailedConnections all{0, sim::Instant::never()};
        cluster.roster.for_each_of(i, [&](Roster::Client const& client, std::int32_t /*number*/) {
            sim::FailedConnections const own =
                cluster.engine.network().dropped_connections(client.node);
            if (own.count != 0)
                all = {all.count + own.count, std::min(all.first, own.first)};
        });
        std::string const& name = cluster.scenario.workloads[i].name;
        if (all.count != 0)
            notices.push_back(Finding::note(
                "idle-connection-dropped", name,
                fmt::format("{} used {} that the load balancer had dropped as idle, first at {}, "
                            "and {}; set its connections.max.idle.ms below {}",
                            name, count_text(all.count, "connection"),
                            words::brief(all.first - sim::Instant{}),
                            balancer.reset ? "was reset" : "had to wait for request.timeout.ms",
                            balancer.idle_timeout.ms())));
    }
}

void add_address_notice(Situation const& cluster, Findings& notices)
{
    std::vector<std::string> servers;
    sim::FailedConnections all{0, sim::Instant::never()};
    for (NodeId const node : cluster.roster.servers())
        if (auto const own = cluster.engine.network().missed_connections(node); own.count != 0) {
            servers.push_back(cluster.name(node));
            all = {all.count + own.count, std::min(all.first, own.first)};
        }
    notices.push_back(Finding::note(
        "address-unreachable", "",
        servers.empty()
            ? "no new connection needed the unreachable address; open connections kept working"
            : fmt::format("{} to the address of {} (advertised.listeners) failed, first at {}",
                          count_text(all.count, "connection attempt"), words::listed(servers),
                          words::brief(all.first - sim::Instant{}))));
}

}  // namespace

bool has_several_racks(ClusterSpec const& cluster)
{
    return std::set(cluster.brokers.racks.begin(), cluster.brokers.racks.end()).size() > 1;
}

void add_cross_rack_traffic(Situation const& cluster, RunResult& result)
{
    sim::Network const& network = cluster.engine.network();
    std::vector<NodeId> node_on(network.host_count());
    for (NodeId node; node.value < cluster.node_count(); node = node.next())
        node_on[network.host_of(node).value] = node;
    CrossRackTraffic& traffic = result.cross_rack.emplace();
    for (sim::LinkTraffic const& link : network.link_traffic()) {
        std::string const& from = network.rack_of(link.from);
        std::string const& to = network.rack_of(link.to);
        if (from != to && !from.empty() && !to.empty())
            traffic_purpose(node_on[link.from.value], node_on[link.to.value], cluster, traffic) +=
                static_cast<std::int64_t>(link.bytes);
    }
    ResultSection section{"crossRack", "Traffic between racks"};
    section.tables.push_back({"totals",
                              "Bytes",
                              {{"producingBytes", "producing"},
                               {"replicationBytes", "replication"},
                               {"consumingBytes", "consuming"},
                               {"otherBytes", "other"}},
                              {{ResultBytes{traffic.producing}, ResultBytes{traffic.replication},
                                ResultBytes{traffic.consuming}, ResultBytes{traffic.other}}}});
    if (std::ranges::any_of(cluster.scenario.workloads,
                            [](Workload const& workload) { return !workload.rack.empty(); }))
        section.summary.push_back(
            fmt::format("{} for producing, {} for replication and {} for consuming.",
                        byte_text(traffic.producing), byte_text(traffic.replication),
                        byte_text(traffic.consuming)));
    result.sections.push_back(std::move(section));
}

void add_connection_notices(std::vector<Deed> const& applied, Situation const& cluster,
                            Findings& notices)
{
    if (cluster.scenario.network.load_balancer)
        add_load_balancer_notices(cluster, notices);
    if (std::ranges::any_of(applied, [](Deed const& step) {
            return step.action.verb == Verb::unreachable_address && !step.chaos;
        }))
        add_address_notice(cluster, notices);
}

}  // namespace odradek::kafka
