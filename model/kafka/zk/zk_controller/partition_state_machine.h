// Partitions between the states that the controller knows. To bring one online is to write who
// leads it: for the first time, or by an election. Source: ZkPartitionStateMachine.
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
        Error error{Error::none};  // Nobody could be elected.
    };

    explicit PartitionStateMachine(ControllerThread& thread) : thread_(thread) {}

    // As a new controller finds them; then leaders for those that have none.
    void start_up();
    // Created and offline partitions, of one topic or of all (nothing). What came of elections.
    std::vector<Election> trigger_online(std::optional<TopicId> topic = {});
    // Those that may not go there stay where they are. `strategy`: on the way online. Brokers are
    // told when all of it is written.
    std::vector<Election> change(std::vector<TopicPartition> const& partitions, State target,
                                 ElectionStrategy strategy = ElectionStrategy::offline);

private:
    struct Candidate {
        TopicPartition partition;
        LeaderAndIsr now;
        bool unclean{false};
    };
    void initialize(std::vector<TopicPartition> const& partitions);
    std::vector<Election> elect(std::vector<TopicPartition> partitions, ElectionStrategy strategy);
    // One round; leaves in `partitions` those that somebody else has written meanwhile.
    void elect_once(std::vector<TopicPartition>& partitions, ElectionStrategy strategy,
                    std::vector<Election>& done);
    void allow_unclean(std::vector<Candidate>& candidates, ElectionStrategy strategy);
    void tell(Candidate const& candidate, ElectionStrategy strategy, ElectedLeader const& elected);

    ControllerThread& thread_;
    ControllerRequestBatch* batch_{nullptr};  // Of the change that is made now.
};

}  // namespace odradek::kafka
