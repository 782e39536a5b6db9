// The controller's partition state machine. Bringing a partition online writes its initial or newly
// elected leader to ZooKeeper. Source: ZkPartitionStateMachine.
#pragma once

#include <optional>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/kafka/zk/zk_controller/controller_request_batch.h"
#include "model/kafka/zk/zk_controller/controller_thread.h"
#include "model/kafka/zk/zk_controller/leader_election.h"

namespace odradek::kafka {

class PartitionStateMachine {
public:
    using State = ControllerContext::PartitionState;
    struct Election {
        TopicPartition partition;
        Error error{Error::none};  // Set if no leader could be elected.
    };

    explicit PartitionStateMachine(ControllerThread& thread) : thread_(thread) {}

    // Initializes the states after a failover, and elects the missing leaders.
    void start_up();
    // Tries to bring the created and offline partitions of one topic, or of all topics, online.
    std::vector<Election> trigger_online(std::optional<TopicId> topic = {});
    // Skips invalid transitions. `strategy` applies to the target `online`. Requests to the brokers
    // are sent after all writes.
    std::vector<Election> change(std::vector<TopicPartition> const& partitions, State target,
                                 ElectionStrategy strategy = ElectionStrategy::offline);

private:
    struct Candidate {
        TopicPartition partition;
        LeaderAndIsr current;
        bool unclean{false};
    };
    void initialize(std::vector<TopicPartition> const& partitions);
    std::vector<Election> elect(std::vector<TopicPartition> partitions, ElectionStrategy strategy);
    // One attempt. Leaves in `partitions` those that need a retry after a version conflict.
    void elect_once(std::vector<TopicPartition>& partitions, ElectionStrategy strategy,
                    std::vector<Election>& results);
    void allow_unclean(std::vector<Candidate>& candidates, ElectionStrategy strategy);
    void trace_election(Candidate const& candidate, ElectionStrategy strategy,
                        ElectedLeader const& elected);

    ControllerThread& thread_;
    ControllerRequestBatch* batch_{nullptr};  // Set during change().
};

}  // namespace odradek::kafka
