// The directory of a cluster's processes: the roles of each server and the workload of each client.
#pragma once

#include <array>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <vector>

#include "model/base/protocol/types.h"
#include "model/cluster/engine.h"
#include "sim/time.h"

namespace odradek::kafka {

class Roster {
public:
    // A combined node has both the broker and the controller role.
    enum class Role : std::uint8_t { controller, broker, zookeeper };
    // A client and its planned lifetime, which timeline steps can override.
    struct Client {
        NodeId node;
        std::uint32_t workload{0};
        sim::Instant start;
        std::optional<sim::Instant> stop;
        bool later{false};  // Only a step starts it.
        bool is_scripted{false};
    };

    explicit Roster(BrokerId first_broker = BrokerId{1}) : first_broker_(first_broker) {}
    void add_server(NodeId node, std::initializer_list<Role> roles);  // A broker gets the next ID.
    void add_client(Client const& client);
    void set_remote_store(NodeId node) { remote_store_ = node; }
    void set_admin(NodeId node) { admin_ = node; }
    void set_zookeeper_shell(NodeId node) { zookeeper_shell_ = node; }

    std::vector<NodeId> const& servers() const { return servers_; }
    std::vector<NodeId> const& all(Role role) const
    {
        return by_role_[static_cast<std::size_t>(role)];
    }
    std::vector<NodeId> const& controllers() const { return all(Role::controller); }
    std::vector<NodeId> const& brokers() const { return all(Role::broker); }
    std::vector<NodeId> const& zookeepers() const { return all(Role::zookeeper); }
    // The nodes that replicate the metadata: the ZooKeeper ensemble, or else the controllers.
    std::vector<NodeId> const& quorum() const
    {
        return zookeepers().empty() ? controllers() : zookeepers();
    }
    std::vector<NodeId> const& clients() const { return clients_; }
    std::vector<Client> const& plans() const { return plans_; }  // In the order of clients().
    NodeId admin() const { return admin_; }                      // The built-in admin client.
    std::optional<NodeId> remote_store() const { return remote_store_; }  // With tiered storage.
    // The client that rolls back a migration, if the scenario has a rollback.
    std::optional<NodeId> zookeeper_shell() const { return zookeeper_shell_; }

    bool is_server(NodeId node) const;
    bool is_broker(NodeId node) const { return broker_id(node) != no_broker; }
    bool is_in_quorum(NodeId node) const
    {
        return node.value < in_quorum_.size() && in_quorum_[node.value] != 0;
    }
    // The node's index among the servers with that role, if it has the role.
    std::optional<std::int32_t> number_of(Role role, NodeId node) const;
    std::optional<NodeId> broker_node(BrokerId id) const;
    BrokerId broker_id(NodeId node) const;  // no_broker for others.
    // The node's index in clients(), if it is a client.
    std::optional<std::uint32_t> client_number(NodeId node) const;
    // Calls visit(Client const&, its number in the workload).
    template <class Visit>
    void for_each_of(std::uint32_t workload, Visit&& visit) const
    {
        std::int32_t number = 0;
        for (Client const& client : plans_)
            if (client.workload == workload)
                visit(client, number++);
    }

private:
    BrokerId first_broker_;
    std::vector<NodeId> servers_;
    std::array<std::vector<NodeId>, 3> by_role_;
    std::vector<std::uint8_t> in_quorum_;  // By node. Cached, because every event queries it.
    std::vector<NodeId> clients_;
    std::vector<Client> plans_;
    NodeId admin_;
    std::optional<NodeId> remote_store_;
    std::optional<NodeId> zookeeper_shell_;
};

}  // namespace odradek::kafka
