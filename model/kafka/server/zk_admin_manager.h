// Handles the admin requests that write znodes: creating and deleting topics, adding partitions,
// and changing configurations. The controller reacts to the znodes. A topic request completes when
// this broker's metadata cache shows the change, or when it times out. Source: ZkAdminManager,
// AdminZkClient, DelayedCreatePartitions, DelayedDeleteTopics.
#pragma once

#include <cstdint>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "model/base/config/server_config.h"
#include "model/base/messages/alter_client_quotas.h"
#include "model/base/messages/create_partitions.h"
#include "model/base/messages/create_topics.h"
#include "model/base/messages/delete_topics.h"
#include "model/base/messages/incremental_alter_configs.h"
#include "model/base/messages/read_topic_configs.h"
#include "model/base/process/message.h"
#include "model/base/process/out.h"
#include "model/base/switches/switches.h"
#include "model/base/versions/version.h"
#include "model/kafka/controller/assignment.h"
#include "model/kafka/metadata/image.h"
#include "model/kafka/zk/zookeeper/resumable_task.h"

namespace odradek::kafka {

class ZkAdminManager {
public:
    // Valid for the duration of one handler call.
    struct Context {
        Env const& env;
        MetadataImage const& cache;
        zookeeper::Client& client;
        Out& out;
    };

    ZkAdminManager(ControllerConfig config, KafkaVersion version, ProtocolSwitches switches);

    static bool is_for_any_broker(Message const& message)
    {
        return holds_alternative<IncrementalAlterConfigsRequest>(message) ||
               holds_alternative<AlterClientQuotasRequest>(message);
    }
    static Message response_to(Message const& request, Problem const& problem);

    // Starts CreateTopics, DeleteTopics, CreatePartitions, IncrementalAlterConfigs,
    // AlterClientQuotas or ReadTopicConfigs. `request` is empty if the broker itself creates a
    // topic.
    void begin(Context const& at, std::optional<RequestId> request, Message message);
    void on_zookeeper(Context const& at, zookeeper::Client::Event const& event);
    // The metadata cache has changed.
    void on_metadata(Context const& at);
    void on_timer(Context const& at);  // delayed_create

private:
    // A request in progress, with its own ZooKeeper task.
    struct Call {
        std::optional<RequestId> request;
        Message message;
        MetadataImage cache;                              // The cache when the request began.
        std::vector<std::vector<BrokerId>> assignment{};  // For a new topic.
        zookeeper::ResumableTask task{};
    };
    // A change that is in ZooKeeper, but not yet in the metadata cache.
    struct Delayed {
        RequestId request;
        std::string topic;
        std::int32_t partitions{0};   // The number that need a leader; 0 for a deletion.
        bool adds_partitions{false};  // True for CreatePartitions.
        Instant deadline;
        CreatedTopic created{};
    };
    struct Validator;  // zk_admin_manager.cpp
    struct Executor;   // zk_admin_work.cpp

    // Runs the call's task until it blocks. Returns true when it has finished.
    bool resume(Context const& at, Call& call);
    void finish(Context const& at, Call const& call, Message response) const;
    void refuse(Context const& at, Call const& call, Problem const& problem) const;
    void wait_for(Context const& at, Call const& call, std::string topic, std::int32_t partitions,
                  Duration timeout, CreatedTopic created = {});
    static bool is_in_cache(MetadataImage const& cache, Delayed const& delayed);
    void arm(Context const& at) const;

    ControllerConfig config_;
    KafkaVersion version_;
    ProtocolSwitches switches_;
    std::list<Call> calls_;
    std::vector<Delayed> delayed_;
};

}  // namespace odradek::kafka
