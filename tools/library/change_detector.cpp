#include "tools/library/change_detector.h"

#include <algorithm>
#include <utility>

#include "model/analysis/view/health.h"
#include "model/cluster/situation.h"
#include "sim/engine/agenda.h"
#include "tools/library/client_history.h"

namespace odradek {

// Images are copied on write, so a topic at the same address has not changed. A KRaft controller
// also writes an empty record twice per second.
static bool have_same_brokers_and_topics(kafka::MetadataImage const& one,
                                         kafka::MetadataImage const& other)
{
    auto const address = [](kafka::TopicView const& topic) { return &topic.name(); };
    return one.brokers() == other.brokers() &&
           std::ranges::equal(one.topics(), other.topics(), {}, address, address);
}

ChangeDetector::ChangeDetector(kafka::Cluster const& cluster)
    : roles_(cluster.node_count()),
      has_machines_(cluster.scenario().cluster.has_machines()),
      states_(cluster.node_count())
{
    kafka::Roster const& roster = cluster.situation().roster;
    for (sim::NodeId const node : roster.servers())
        roles_[node.value] = static_cast<std::uint8_t>(
            server | (roster.is_broker(node) ? broker : 0) |
            (roster.is_in_quorum(node) || !roster.zookeepers().empty() ? metadata_owner : 0));
}

void ChangeDetector::add_client()
{
    roles_.emplace_back();
    states_.emplace_back();
}

void ChangeDetector::watch(unsigned parts, ViewSource const& source)
{
    kafka::Cluster const& cluster = source.cluster;
    unsigned const added = parts & ~std::exchange(watched_, parts);
    if ((added & state_part::processes) != 0)
        update_processes(cluster);
    if ((added & state_part::history) != 0)
        history_size_ = source.history->size();
}

unsigned ChangeDetector::after_event(ViewSource const& source)
{
    kafka::Cluster const& cluster = source.cluster;
    sim::Happening const& last = cluster.last();
    auto const kind = static_cast<sim::EventKind>(last.event.kind);
    // Other events affect one process. But a server that runs out of memory also wakes its peers.
    bool const is_global =
        kind == sim::EventKind::fault || kind == sim::EventKind::tick || has_machines_;
    unsigned const roles = is_global         ? server | broker | metadata_owner
                           : last.to_process ? roles_[last.node.value]
                                             : 0;
    unsigned changed = state_part::other | state_part::clock;
    if (is_global || (roles & server) == 0)
        changed |= state_part::clients;
    if ((roles & broker) != 0)
        changed |= state_part::brokers;
    if ((roles & metadata_owner) != 0 && update_metadata(cluster))
        changed |= state_part::metadata;
    if ((watched_ & state_part::processes) != 0 && (roles & server) != 0 &&
        (is_global ? update_processes(cluster) : update_process(cluster, last.node)))
        changed |= state_part::processes;
    if ((watched_ & state_part::history) != 0 &&
        std::exchange(history_size_, source.history->size()) != source.history->size())
        changed |= state_part::history;
    return changed & watched_;
}

bool ChangeDetector::update_metadata(kafka::Cluster const& cluster)
{
    kafka::Controllers const controllers = cluster.situation().controllers();
    std::optional<sim::NodeId> const controller = controllers.active();
    bool const has_new_controller = std::exchange(controller_, controller) != controller;
    kafka::MetadataImage const& image = controllers.image();
    if (image.shares_memory_with(image_))
        return has_new_controller;
    bool const is_same = have_same_brokers_and_topics(image, image_);
    image_ = image;
    return has_new_controller || !is_same;
}

bool ChangeDetector::update_process(kafka::Cluster const& cluster, sim::NodeId node)
{
    std::string_view const state = kafka::view::server_state(cluster, node);
    return std::exchange(states_[node.value], state) != state;
}

bool ChangeDetector::update_processes(kafka::Cluster const& cluster)
{
    std::size_t const present = cluster.situation().present_brokers().size();
    bool changed = std::exchange(present_brokers_, present) != present;
    for (sim::NodeId const node : cluster.situation().roster.servers())
        changed = update_process(cluster, node) || changed;
    return changed;
}

}  // namespace odradek
