// The controller's access to ZooKeeper. Requests are pipelined, by default ten at a time. Each
// write is a transaction that checks the version of /controller_epoch, so a deposed controller
// cannot write (KAFKA-6082). Source: KafkaZkClient.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/kafka/zk/zk_controller/controller_thread.h"

namespace odradek::kafka {

class ControllerZkClient {
public:
    using Operation = zookeeper::Operation;
    using Code = zookeeper::Code;
    struct Written {
        Code code{Code::ok};
        std::int32_t version{0};  // The znode's new version.
    };
    struct PartitionStateRead {
        LeaderAndIsr leader_and_isr;
        Epoch controller_epoch;  // The epoch of the controller that wrote the state.
    };

    explicit ControllerZkClient(ControllerThread& thread) : thread_(thread) {}

    // -- Generic operations -----------------------------------------------------------------------
    // Runs any operation, even a write, without the check of /controller_epoch. Results are valid
    // only during the current execution of the event's handler.
    zookeeper::Result const& read(Operation operation);
    // `make(i)` is called only when the requests are sent, not during a replay.
    std::vector<zookeeper::ClientResponse> const&
    read_all(std::size_t count, std::function<Operation(std::size_t)> const& make);
    // Both throw ControllerMoved if the write is fenced.
    Written write(Operation operation);
    std::vector<Written> write_all(std::size_t count,
                                   std::function<Operation(std::size_t)> const& make);

    // -- Specific znodes --------------------------------------------------------------------------
    // Also sets a watch on the children.
    std::vector<std::string> const& children(std::string const& path);
    // Results are in the order of `partitions`, with nullopt for a missing state.
    std::vector<std::optional<PartitionStateRead>>
    partition_states(std::vector<TopicPartition> const& partitions);
    // Each write is conditional on the state's partition epoch. bad_version means that another
    // writer came first, or that the response to this controller's own write was lost.
    std::vector<Written>
    set_partition_states(std::vector<std::pair<TopicPartition, LeaderAndIsr>> const& states);
    // Also creates the parent znodes.
    std::vector<Written>
    create_partition_states(std::vector<std::pair<TopicPartition, LeaderAndIsr>> const& states);
    void set_topic_assignment(TopicId topic);  // Writes the in-memory assignment.
    void delete_recursive(std::string const& path);

private:
    zookeeper::ResumableTask::Request fenced(Operation operation) const;
    std::string state_path(TopicPartition partition) const;

    ControllerThread& thread_;
};

}  // namespace odradek::kafka
