// The migration driver's access to ZooKeeper. After the driver has claimed /controller, each write
// is a transaction that checks the versions of /controller_epoch and /migration, so a successor
// fences it. The last write of a series also updates /migration. Sources: ZkMigrationClient,
// KafkaZkClient (tryRegisterKRaftControllerAsActiveController,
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
#include "model/base/switches/proposed.h"
#include "model/base/switches/switches.h"
#include "model/kafka/metadata/zk_data.h"
#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::kafka {

// The driver's identity and the last state that it wrote to ZooKeeper (ZkMigrationLeadershipState).
struct MigrationLeadership {
    BrokerId controller{no_broker};
    Epoch kraft_epoch{no_epoch};
    Offset metadata_offset{no_offset};  // The last offset in ZooKeeper; -1 before the copy.
    Epoch metadata_epoch{no_epoch};
    std::int32_t migration_version{0};
    Epoch controller_epoch{0};  // The epoch in /controller_epoch.
    std::int32_t controller_epoch_version{0};

    bool is_copied() const { return metadata_offset != no_offset; }
};

// Thrown if a write is rejected: another controller has taken over, or the response to an earlier
// write was lost.
struct MigrationFenced {};
// Thrown if the session has expired.
struct MigrationSessionExpired {};

// Lives for one execution of a task's function, and updates `leadership`.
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

    // The controller epoch to write into partition states.
    Epoch partition_state_controller_epoch() const;

    // -- /migration and /controller ---------------------------------------------------------------
    // Reads a previous driver's progress from /migration, and creates that znode if it is missing.
    void recover();
    // Takes over /controller. Returns no_broker on success, and otherwise the current owner, a
    // KRaft controller of the same or a later epoch.
    BrokerId claim(Instant wall);
    void set_metadata_offset(Offset offset, Epoch epoch);

    // -- Reading ----------------------------------------------------------------------------------
    Result const& read(std::string path);
    // Results are in the order of `paths`. The result for a missing znode has no contents.
    std::vector<Result> read_all(std::vector<std::string> const& paths);
    std::vector<std::string> children(std::string path);
    // The brokers that are registered or appear in a topic's assignment.
    std::set<BrokerId> brokers();
    // All metadata as records, with one group per topic or broker. Topics that are being deleted
    // are omitted (KAFKA-15605).
    struct Metadata {
        std::vector<std::vector<MetadataRecord>> groups;
        TopicId next_topic;
    };
    Metadata metadata();

    // -- Writing ----------------------------------------------------------------------------------
    // Writes in order, with one transaction per operation. An existing or missing znode does not
    // throw; the caller checks the returned codes.
    std::vector<Code> write(std::vector<Operation> operations);
    // Advances ZooKeeper's topic ID counter to `id`. Unlike Kafka, where topic IDs are random.
    void advance_topic_id(TopicId id);
    // The number of successful writes.
    std::size_t written() const { return written_; }

private:
    std::vector<zookeeper::ClientResponse> const&
    call(std::vector<zookeeper::ResumableTask::Request> requests);
    MigrationZNode node() const;

    zookeeper::ResumableTask& task_;
    MigrationLeadership& leadership_;
    ProtocolSwitches const& switches_;
    std::size_t written_{0};
};

}  // namespace odradek::kafka
