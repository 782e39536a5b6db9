// Who is who among the processes of a cluster: which servers have which role, and which client
// belongs to which workload.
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
    // What a server is there for. One that is a broker and a controller in one has both roles.
    enum class Role : std::uint8_t { controller, broker, zookeeper };
    // A client, and when it lives unless a step of the timeline says otherwise.
    struct Client {
        NodeId node;
        std::uint32_t workload{0};
        sim::Instant start;
        std::optional<sim::Instant> stop;
        bool later{false};  // Only a step starts it.
    };

    explicit Roster(BrokerId first_broker = BrokerId{1}) : first_broker_(first_broker) {}
    void add_server(NodeId node, std::initializer_list<Role> roles);  // A broker: of the next id.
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
    // A majority of them keeps the metadata: the ensemble, or else controllers.
    std::vector<NodeId> const& quorum() const
    {
        return zookeepers().empty() ? controllers() : zookeepers();
    }
    std::vector<NodeId> const& clients() const { return clients_; }
    std::vector<Client> const& plans() const { return plans_; }  // In the order of clients().
    NodeId admin() const { return admin_; }                      // The cluster's own.
    std::optional<NodeId> remote_store() const { return remote_store_; }  // With tiered storage.
    // For who gives a migration up; nothing where nobody does.
    std::optional<NodeId> zookeeper_shell() const { return zookeeper_shell_; }

    bool is_server(NodeId node) const;
    bool is_broker(NodeId node) const { return broker_id(node) != no_broker; }
    bool is_in_quorum(NodeId node) const
    {
        return node.value < in_quorum_.size() && in_quorum_[node.value] != 0;
    }
    // Its place among those of that role; nothing for others.
    std::optional<std::int32_t> number_of(Role role, NodeId node) const;
    // By Kafka's id; nothing when there is no such broker.
    std::optional<NodeId> broker_node(BrokerId id) const;
    BrokerId broker_id(NodeId node) const;  // no_broker for others.
    // Its place among the clients; nothing for others.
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
    std::vector<std::uint8_t> in_quorum_;  // By node: it is asked after every event.
    std::vector<NodeId> clients_;
    std::vector<Client> plans_;
    NodeId admin_;
    std::optional<NodeId> remote_store_;
    std::optional<NodeId> zookeeper_shell_;
};

}  // namespace odradek::kafka
