// The state of servers and clients as plain values, so that commands need none of their headers.
// A process that is down shows its last state. Pointers are valid until the next event.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/client/producer/producer_statistics.h"
#include "model/cluster/cluster.h"
#include "model/kafka/machine/use.h"
#include "sim/network/network.h"

namespace odradek::kafka::view {

struct BrokerRole {
    MetadataImage const* image;
    bool zookeeper_mode;
    bool accepts_clients;
    std::size_t delayed_produces;
    std::size_t delayed_fetches;
};

struct RaftRole {
    Offset log_end;
    Offset high_watermark;
};

struct ZooKeeperRole {
    bool serves;
    bool leads;
    std::int64_t zxid;
    std::size_t znodes;
};

struct Server {
    MetadataImage const* image{nullptr};  // Null unless it is a broker or a controller.
    bool has_migration_driver{false};     // KIP-866.
    std::optional<BrokerRole> broker;
    std::optional<RaftRole> raft;
    std::optional<ZooKeeperRole> zookeeper;
};

struct Client {
    bool is_external{false};
    ProducerStatistics const* producer{nullptr};
    std::optional<std::uint64_t> records_consumed;
    std::size_t pending_admin_requests{0};
};

struct MessageInFlight {
    sim::Network::InFlight transit;
    std::string name;  // "ProduceRequest"
};

// Both accept any node, and leave the roles that it lacks empty.
Server server(Cluster const& cluster, NodeId node);
Client client(Cluster const& cluster, NodeId node);
// A one-line summary, such as "active controller, epoch 2". Empty for a server that is down.
std::string activity(Cluster const& cluster, NodeId node);
// One line for each queue of a producer, and for each partition of a consumer.
std::vector<std::string> pending_work(Cluster const& cluster, NodeId node);
std::vector<MessageInFlight> messages_in_flight(Cluster const& cluster);  // The oldest first.
// Empty unless the scenario gives the server a machine.
std::optional<MachineUse> machine_use(Cluster const& cluster, NodeId node);
// In ZooKeeper mode: the controller's image, with the configurations that only ZooKeeper stores.
MetadataImage image_with_zookeeper_configs(Cluster const& cluster);

}  // namespace odradek::kafka::view
