// Registers a broker in ZooKeeper with an ephemeral znode, whose czxid is the broker epoch. A znode
// from this process's previous session is replaced, but one from any other session is not. Source:
// KafkaZkClient.registerBroker, CheckedEphemeral; KIP-380, KAFKA-7165.
#pragma once

#include <optional>

#include "model/base/process/out.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::kafka {

class ZkRegistration {
public:
    static constexpr Timer retry_timer = timer(TimerKind::broker_registration, 2);

    // Before KAFKA-7165, the znode of the previous session was accepted as the registration.
    explicit ZkRegistration(bool replaces_previous) : replaces_previous_(replaces_previous) {}

    // Registers in the current session, or in the next one. Abandons any earlier attempt.
    void begin(Env const& env, BrokerIdZNode node, zookeeper::Client& client, Out& out);
    // Returns the broker epoch when the registration completes.
    std::optional<BrokerEpoch> on_zookeeper(Env const& env, zookeeper::Client::Event const& event,
                                            zookeeper::Client& client, Out& out);
    // Retries after the broker ID was found in use (the broker_registration timer).
    void on_timer(Env const& env, zookeeper::Client& client, Out& out);
    bool found_id_taken() const { return found_id_taken_; }

private:
    std::optional<BrokerEpoch> resume(Env const& env, zookeeper::Client& client, Out& out);
    std::optional<BrokerEpoch> create(zookeeper::ResumableTask& task, zookeeper::SessionId session,
                                      Out& out) const;

    bool replaces_previous_;
    bool found_id_taken_{false};
    std::optional<BrokerIdZNode> node_;  // The pending registration.
    zookeeper::SessionId previous_session_{
        zookeeper::no_session};  // The session of the last registration.
    zookeeper::ResumableTask task_;
};

}  // namespace odradek::kafka
