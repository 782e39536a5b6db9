// What the driver of a migration reads and writes in ZooKeeper. It has taken /controller over, and
// each write is a transaction that checks that nobody has done so after it: /controller_epoch and
// /migration are as it left them; the last write of several moves /migration on. Sources:
// ZkMigrationClient, KafkaZkClient (tryRegisterKRaftControllerAsActiveController,
// retryMigrationRequestsUntilConnected); KIP-866.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "model/base/metadata/records.h"
#include "model/base/process/out.h"
#include "model/base/switches/hits.h"
#include "model/base/switches/switches.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::kafka {

// As whom it acts, and what it left in ZooKeeper last (ZkMigrationLeadershipState).
struct MigrationLeadership {
    BrokerId controller{no_broker};
    Epoch kraft_epoch{no_epoch};
    Offset metadata_offset{no_offset};  // Written to ZooKeeper up to here; -1: never copied.
    Epoch metadata_epoch{no_epoch};
    std::int32_t migration_version{0};
    Epoch controller_epoch{0};  // As ZooKeeper counts.
    std::int32_t controller_epoch_version{0};

    bool is_copied() const { return metadata_offset != no_offset; }
};

// Thrown where a write is refused: another controller has taken over, or the answer to a write of
// this one was lost.
struct MigrationFenced {};
// Thrown where the session has ended.
struct MigrationSessionOver {};

// For the length of a run of a task's work. What it learns it leaves in `leadership`.
class MigrationZkClient {
public:
    using Operation = zookeeper::Operation;
    using Code = zookeeper::Code;
    using Result = zookeeper::Result;

    MigrationZkClient(zookeeper::ResumableTask& task, MigrationLeadership& leadership,
                      ProtocolSwitches const& switches)
        : task_(task), leadership_(leadership), switches_(switches)
    {
    }

    // In which the states of partitions are written.
    Epoch epoch_of_states() const
    {
        return leadership_.kraft_epoch == leadership_.controller_epoch ||
                       fixed_or_hit(switches_.states_in_zookeepers_epoch,
                                    "states-in-zookeepers-epoch")
                   ? leadership_.controller_epoch
                   : leadership_.kraft_epoch;
    }

    // -- /migration and /controller ---------------------------------------------------------------
    // How far another one has come, if there was one.
    void recover();
    // Takes the cluster from the controller that it has. Nobody if that is done; else who has it, a
    // KRaft controller of an epoch that is not older.
    BrokerId claim(Instant wall);
    void set_metadata_offset(Offset offset, Epoch epoch);

    // -- Reading ----------------------------------------------------------------------------------
    Result const& read(std::string path);
    // In this order; without contents where there is no such node.
    std::vector<Result> read_all(std::vector<std::string> const& paths);
    std::vector<std::string> children(std::string path);
    // Registered, or named by a topic.
    std::set<BrokerId> brokers();
    // All there is, as records: those of a topic, of a broker, are one group. Topics that are being
    // deleted are left out (KAFKA-15605).
    struct Metadata {
        std::vector<std::vector<MetadataRecord>> groups;
        TopicId next_topic;
    };
    Metadata metadata();

    // -- Writing ----------------------------------------------------------------------------------
    // One after the other, each by itself. Nodes that are there already, or not there, are no
    // mistake; whoever asks looks at the codes.
    std::vector<Code> write(std::vector<Operation> operations);
    // Unlike Kafka, where ids are drawn: ZooKeeper has given the ids of topics up to this one.
    void pass_topic_id(TopicId id);
    // Writes that have changed something.
    std::size_t written() const { return written_; }

private:
    std::vector<zookeeper::ClientResponse> const&
    ask(std::vector<zookeeper::ResumableTask::Request> requests);
    MigrationZNode node() const;

    zookeeper::ResumableTask& task_;
    MigrationLeadership& leadership_;
    ProtocolSwitches const& switches_;
    std::size_t written_{0};
};

}  // namespace odradek::kafka
