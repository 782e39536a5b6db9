// How a broker registers with ZooKeeper: an ephemeral znode, whose making is its broker epoch. One
// that its own former session has left goes; another's is respected. Source:
// KafkaZkClient.registerBroker, CheckedEphemeral; KIP-380, KAFKA-7165.
#pragma once

#include <optional>

#include "model/base/process/out.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::kafka {

class ZkRegistration {
public:
    static constexpr Timer start_again = timer(TimerKind::broker_registration, 2);

    // Before KAFKA-7165 a node of the former session was taken for its own.
    explicit ZkRegistration(bool replaces_former) : replaces_former_(replaces_former) {}

    // In the client's session, or the next if it has none. What was begun before is given up.
    void begin(Env const& env, BrokerIdZNode node, zookeeper::Client& client, Out& out);
    // The broker epoch, once it is registered.
    std::optional<BrokerEpoch> on_zookeeper(Env const& env, zookeeper::Client::Event const& event,
                                            zookeeper::Client& client, Out& out);
    // broker_registration: its id was taken.
    void on_timer(Env const& env, zookeeper::Client& client, Out& out);
    bool found_id_taken() const { return found_id_taken_; }

private:
    std::optional<BrokerEpoch> go_on(Env const& env, zookeeper::Client& client, Out& out);
    std::optional<BrokerEpoch> create(zookeeper::ResumableTask& task, zookeeper::SessionId session,
                                      Out& out) const;

    bool replaces_former_;
    bool found_id_taken_{false};
    std::optional<BrokerIdZNode> node_;                   // To be made.
    zookeeper::SessionId former_{zookeeper::no_session};  // In which it was registered last.
    zookeeper::ResumableTask task_;
};

}  // namespace odradek::kafka
