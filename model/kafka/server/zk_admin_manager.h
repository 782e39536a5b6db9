// What operators ask of a cluster with ZooKeeper that is done by writing znodes: topics are made,
// deleted and given more partitions, configurations changed. The controller sees the znodes and
// does the rest; who has asked is answered when this broker's metadata cache shows it, or when it
// takes too long. Source: ZkAdminManager, AdminZkClient, DelayedCreatePartitions,
// DelayedDeleteTopics.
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
    // What it may look at while a handler runs: the broker's metadata cache, and ZooKeeper.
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

    // CreateTopics, DeleteTopics, CreatePartitions, IncrementalAlterConfigs, AlterClientQuotas or
    // ReadTopicConfigs. Without a request nobody waits: the broker itself needs the topic.
    void begin(Context const& at, std::optional<RequestId> request, Message message);
    void on_zookeeper(Context const& at, zookeeper::Client::Event const& event);
    // The metadata cache is another.
    void on_metadata(Context const& at);
    void on_timer(Context const& at);  // delayed_create

private:
    // A request that is being carried out, in a thread of its own.
    struct Call {
        std::optional<RequestId> request;
        Message message;
        MetadataImage cache;                              // As it was when this was begun.
        std::vector<std::vector<BrokerId>> assignment{};  // Of a new topic.
        zookeeper::ResumableTask task{};
    };
    // Written, and not seen yet.
    struct Delayed {
        RequestId request;
        std::string topic;
        std::int32_t partitions{0};  // That are to have a leader; 0: the topic is to be gone.
        bool grows{false};           // It was there before.
        Instant deadline;
        CreatedTopic created{};
    };
    struct Begin;  // zk_admin_manager.cpp
    struct Work;   // zk_admin_work.cpp

    // Runs its work as far as it gets; true when it is over.
    bool go_on(Context const& at, Call& call);
    void finish(Context const& at, Call const& call, Message response) const;
    void refuse(Context const& at, Call const& call, Problem const& problem) const;
    void wait_for(Context const& at, Call const& call, std::string topic, std::int32_t partitions,
                  Duration timeout, CreatedTopic created = {});
    static bool is_seen(MetadataImage const& cache, Delayed const& delayed);
    void arm(Context const& at) const;

    ControllerConfig config_;
    KafkaVersion version_;
    ProtocolSwitches switches_;
    std::list<Call> calls_;
    std::vector<Delayed> delayed_;
};

}  // namespace odradek::kafka
