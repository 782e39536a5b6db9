// Handles control requests in arrival order. A request that creates a log first reads the topic's
// configuration from ZooKeeper. Source: KafkaApis, ReplicaManager, ZkConfigRepository.
#include <algorithm>
#include <utility>

#include "model/base/words/kafka_server.h"
#include "model/kafka/server/kafka_server.h"
#include "model/kafka/server/zk_requests.h"

namespace odradek::kafka {

void KafkaServer::enqueue_control(Env const& env, RequestId request, Message const& message,
                                  Out& out)
{
    control_.push_back({request, message});
    if (control_.size() == 1)
        process_control_queue(env, out);
}

void KafkaServer::process_control_queue(Env const& env, Out& out)
{
    while (!control_.empty()) {
        Control& first = control_.front();
        auto const* const leader_and_isr = get_if<LeaderAndIsrRequest>(&first.message);
        if (leader_and_isr != nullptr && !control_task_.waits_for_responses() &&
            first.topics.empty())
            first.topics = broker_.topics_to_configure(*leader_and_isr);
        if (!control_task_.run(env, client_, out, [&](zookeeper::ResumableTask& task) {
                handle_control(env, first, task, out);
            }))
            return;
        control_.pop_front();
    }
}

void KafkaServer::handle_control(Env const& env, Control const& control,
                                 zookeeper::ResumableTask& task, Out& out)
{
    if (auto const* const update = get_if<UpdateMetadataRequest>(&control.message)) {
        out.reply(control.request, broker_.update_metadata(env, *update, out));
        return admin_.on_metadata(admin(env, out));
    }
    if (auto const* const stop = get_if<StopReplicaRequest>(&control.message))
        return out.reply(control.request, broker_.stop_replicas(env, *stop, out));
    // Unlike Kafka, which reads the configuration once per partition, sequentially.
    std::vector<zk::Request> reads;
    for (std::string const& topic : control.topics)
        reads.push_back(zk::get_data(ConfigEntityZNode::path("topics", topic)));
    std::vector<zookeeper::ClientResponse> const& responses = task.call(std::move(reads));
    std::vector<std::string> unread;
    for (std::size_t i = 0; i < responses.size(); ++i) {
        std::string const& topic = control.topics[i];
        if (responses[i].code == zk::Code::session_expired) {
            out.note(words::ConfigUnread{topic});
            unread.push_back(topic);
        } else {
            broker_.configure(env, "topic " + topic, zk::config_in(responses[i]), out);
        }
    }
    out.reply(control.request, broker_.become_leader_or_follower(
                                   env, get<LeaderAndIsrRequest>(control.message), unread, out));
}

}  // namespace odradek::kafka
