#include "model/analysis/view/nodes.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/protocol/client_quota_entity.h"
#include "model/client/share_consumer.h"
#include "model/cluster/process.h"
#include "model/cluster/situation.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka::view {

Server server(Cluster const& cluster, NodeId node)
{
    Process const& process = cluster.engine().process(node);
    Server state;
    state.image = process.image();
    state.has_migration_driver = process.as<KRaftMigrationDriver>() != nullptr;
    if (auto const* const broker = process.as<Broker>())
        state.broker = {&broker->image(), process.as<KafkaServer>() != nullptr,
                        broker->accepts_clients(), broker->replicas().delayed_produces(),
                        broker->replicas().delayed_fetches()};
    if (auto const* const raft = process.as<RaftClient>())
        state.raft = {raft->log().end_offset(), raft->high_watermark()};
    if (auto const* const peer = process.as<zookeeper::Server>())
        state.zookeeper = {peer->serves(), peer->leads(), peer->tree().last(), peer->tree().size()};
    return state;
}

Client client(Cluster const& cluster, NodeId node)
{
    Process const& process = cluster.engine().process(node);
    Client state;
    state.is_external = process.as<ExternalClient>() != nullptr;
    if (auto const* const producer = process.as<Producer>())
        state.producer = &producer->statistics();
    if (auto const* const member = process.as<ShareConsumer>())
        state.records_consumed = member->records();
    if (auto const* const reader = process.as<Reader>())
        state.records_consumed = reader->statistics().records;
    if (auto const* const admin = process.as<Admin>())
        state.pending_admin_requests = admin->waiting();
    return state;
}

// `lifecycle` is null in ZooKeeper mode.
static std::string broker_activity(Cluster const& cluster, Broker const& broker,
                                   BrokerLifecycle const* lifecycle)
{
    std::size_t leads = 0;
    std::size_t follows = 0;
    PartitionTable const& table = broker.replicas().partitions();
    for (std::uint32_t slot = 0; slot < table.slots(); ++slot)
        if (Partition const* const partition = table.at(slot)) {
            leads += partition->is_leader();
            follows += partition->follower_role() != nullptr;
        }
    std::string state = broker.stopping() ? "SHUTTING_DOWN"
                        : broker.serves() ? "RUNNING"
                                          : "STARTING";
    if (lifecycle != nullptr)
        state = to_string(lifecycle->state());
    if (cluster.image().broker(broker.id()) == nullptr)
        state += ", not registered";
    else if (lifecycle != nullptr && lifecycle->is_fenced())
        state += ", fenced";
    BrokerEpoch const epoch = lifecycle != nullptr ? lifecycle->broker_epoch() : broker.epoch();
    return fmt::format("{}, broker epoch {}, leads {}, follows {}", state, epoch.value, leads,
                       follows);
}

static std::string client_activity(Process const& process)
{
    if (auto const* const external = process.as<ExternalClient>())
        return external->waits_for_program ? "program instance" : "external clients";
    std::string text;
    if (auto const* producer = process.as<Producer>()) {
        ProducerStatistics const& did = producer->statistics();
        text = fmt::format("{} records sent, {} acknowledged, {} failed, {} unknown",
                           did.records_accepted, did.records_acknowledged, did.records_failed,
                           did.records_unknown);
        if (producer->in_transaction())
            text += fmt::format(", in transaction {}", producer->transaction());
    }
    if (auto const* reader = process.as<Reader>())
        text += fmt::format("{}{} records consumed", text.empty() ? "" : ", ",
                            reader->statistics().records);
    if (auto const* admin = process.as<Admin>())
        text = fmt::format("{} calls completed, {} remaining", admin->results().size(),
                           admin->waiting());
    return text;
}

std::string activity(Cluster const& cluster, NodeId node)
{
    Process const& process = cluster.engine().process(node);
    std::string text;
    if (process.image() != nullptr && !cluster.running(node))
        return text;
    if (auto const* controller = process.as<Controller>())
        text = controller->is_active()
                   ? fmt::format("active controller, epoch {}", controller->epoch().value)
                   : "standby controller";
    if (auto const* broker = process.as<Broker>())
        text += (text.empty() ? "" : "; ") +
                broker_activity(cluster, *broker, process.as<BrokerLifecycle>());
    return text.empty() ? client_activity(process) : text;
}

static void add_unsent_records(Cluster const& cluster, Producer const& producer,
                               std::vector<std::string>& lines)
{
    Accumulator const& accumulator = producer.sender().accumulator();
    for (Accumulator::Queue const& queue : accumulator.queues()) {
        if (queue.batches.empty())
            continue;
        std::int64_t records = 0;
        for (BatchId const id : queue.batches)
            records += accumulator.pool()[id].records;
        ProducerBatch const& first = accumulator.pool()[queue.batches.front()];
        lines.push_back(fmt::format("{}: {} records are queued since {}, after {} failed attempts",
                                    cluster.names().partition(queue.partition), records,
                                    sim::to_string(first.created), first.attempts));
    }
    for (NodeId const broker : cluster.brokers())
        for (TopicPartition const id : producer.sender().partitions_in_flight(broker))
            lines.push_back(fmt::format("{}: a batch awaits the response of {}",
                                        cluster.names().partition(id), cluster.name(broker)));
}

static std::string position_text(AssignedPartition const& partition)
{
    switch (partition.state) {
    case AssignedPartition::State::initializing:
        return "it needs the committed offset";
    case AssignedPartition::State::awaits_reset:
        return "it resets its offset";
    case AssignedPartition::State::awaits_validation:
        return fmt::format("it validates offset {}", partition.position.offset.value);
    case AssignedPartition::State::fetching:
        break;
    }
    return fmt::format("it {} at offset {}", partition.fetchable() ? "fetches" : "is paused",
                       partition.position.offset.value);
}

std::vector<std::string> pending_work(Cluster const& cluster, NodeId node)
{
    Process const& process = cluster.engine().process(node);
    std::vector<std::string> lines;
    if (!cluster.running(node))
        return lines;
    if (auto const* const reader = process.as<Reader>())
        for (AssignedPartition const& partition : reader->positions().all())
            lines.push_back(cluster.names().partition(partition.id) + ": " +
                            position_text(partition));
    if (auto const* const producer = process.as<Producer>())
        add_unsent_records(cluster, *producer, lines);
    return lines;
}

std::vector<MessageInFlight> messages_in_flight(Cluster const& cluster)
{
    std::vector<MessageInFlight> all;
    for (sim::Network::InFlight const& transit : cluster.engine().network().in_flight())
        all.push_back({transit, name_of(cluster.engine().message(transit.handle))});
    std::ranges::stable_sort(all, {}, [](MessageInFlight const& one) { return one.transit.sent; });
    return all;
}

std::optional<MachineUse> machine_use(Cluster const& cluster, NodeId node)
{
    Machine const* const machine = cluster.engine().machine(node);
    return machine != nullptr ? std::optional(machine->use(cluster.now())) : std::nullopt;
}

// Adds the quotas of client IDs, or of users and their client IDs.
static void add_quotas(zookeeper::DataTree const& tree, std::string const& entities,
                       MetadataImage& image)
{
    zookeeper::Znode const* const found = tree.find("/config/" + entities);
    if (found == nullptr)
        return;
    for (auto const& [name, entity] : found->children) {
        std::string const path = entities + "/" + name;
        if (entity->data)
            image.set_configs(resource_of(quota_entity_in_zk(path)),
                              read<ConfigEntityZNode>(entity->data).config);
        if (entities == "users")
            add_quotas(tree, path + "/clients", image);
    }
}

MetadataImage image_with_zookeeper_configs(Cluster const& cluster)
{
    MetadataImage image = cluster.image();
    zookeeper::DataTree const* newest = nullptr;
    for (NodeId const node : cluster.situation().roster.zookeepers()) {
        zookeeper::DataTree const& tree =
            cluster.engine().process(node).as<zookeeper::Server>()->tree();
        if (newest == nullptr || tree.last() > newest->last())
            newest = &tree;
    }
    for (std::string const type : {"topic", "broker"}) {
        zookeeper::Znode const* const entities =
            newest->find(ConfigEntityZNode::parent(type + "s"));
        if (entities == nullptr)
            continue;
        for (auto const& [name, entity] : entities->children)
            image.set_configs(type + " " + (name == "<default>" ? "" : name),
                              read<ConfigEntityZNode>(entity->data).config);
    }
    add_quotas(*newest, "clients", image);
    add_quotas(*newest, "users", image);
    return image;
}

}  // namespace odradek::kafka::view
