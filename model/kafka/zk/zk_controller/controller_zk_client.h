// What the controller reads and writes in ZooKeeper. Many things are asked at once, ten of them
// under way; each write is a transaction of its own, with a check that /controller_epoch is as this
// controller has left it: who was deposed writes nothing (KAFKA-6082). Source: KafkaZkClient.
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
        std::int32_t version{0};  // That the node has now.
    };
    struct PartitionStateRead {
        LeaderAndIsr is;
        Epoch controller_epoch;  // Who wrote it.
    };

    explicit ControllerZkClient(ControllerThread& thread) : thread_(thread) {}

    // -- Anything ---------------------------------------------------------------------------------
    // What is read is valid until the event goes on.
    zookeeper::Result const& read(Operation operation);
    // `make(i)` is called only for what is really asked.
    std::vector<zookeeper::ClientResponse> const&
    read_all(std::size_t count, std::function<Operation(std::size_t)> const& make);
    // Throw ControllerMoved.
    Written write(Operation operation);
    std::vector<Written> write_all(std::size_t count,
                                   std::function<Operation(std::size_t)> const& make);

    // -- By name ----------------------------------------------------------------------------------
    // Watched from now on.
    std::vector<std::string> const& children(std::string const& path);
    // In the order of the partitions; nothing where there is none.
    std::vector<std::optional<PartitionStateRead>>
    partition_states(std::vector<TopicPartition> const& partitions);
    // Conditional on the version in it. bad_version: somebody else has written, or this controller
    // has, and has not heard so.
    std::vector<Written>
    set_partition_states(std::vector<std::pair<TopicPartition, LeaderAndIsr>> const& states);
    // With the znodes above them.
    std::vector<Written>
    create_partition_states(std::vector<std::pair<TopicPartition, LeaderAndIsr>> const& states);
    void set_topic_assignment(TopicId topic);  // As the controller has it in memory.
    void delete_recursive(std::string const& path);

private:
    zookeeper::ResumableTask::Request fenced(Operation operation) const;
    std::string state_path(TopicPartition partition) const;

    ControllerThread& thread_;
};

}  // namespace odradek::kafka
