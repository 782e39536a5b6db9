// Dispatches a broker's requests to their handlers. Source: kafka.server.KafkaApis.
#include <algorithm>

#include "model/base/messages/any.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/broker/image_leaders.h"
#include "model/kafka/broker/metadata_requests.h"

namespace odradek::kafka {

struct Broker::Answers {
    Broker& broker;
    Env const& env;
    RequestId request;
    Out& out;
    ImageLeaders leaders{broker.image_};

    void operator()(ProduceRequest const& body) const
    {
        broker.replicas_.on_produce(env, request, body, leaders, out);
    }
    void operator()(FetchRequest const& body) const
    {
        broker.replicas_.on_fetch(env, request, body, leaders, out);
    }
    void operator()(ListOffsetsRequest const& body) const
    {
        broker.replicas_.on_list_offsets(env, request, body, leaders, out);
    }
    void operator()(OffsetsForLeaderEpochRequest const& body) const
    {
        broker.replicas_.on_offsets_for_leader_epoch(env, request, body, leaders, out);
    }
    void operator()(DeleteRecordsRequest const& body) const
    {
        broker.replicas_.on_delete_records(env, request, body, leaders, out);
    }
    void operator()(WriteTxnMarkersRequest const& body) const
    {
        broker.replicas_.on_write_txn_markers(env, request, body, leaders, out);
    }
    void operator()(DescribeLogDirsRequest const&) const
    {
        out.reply(request, broker.replicas_.describe_log_dirs());
    }
    // An automatically created topic is reported as unknown at first, and the client retries.
    void operator()(MetadataRequest const& body) const
    {
        if (broker.config_.broker->auto_create_topics_enable)
            for (std::string const& name : body.creates.value)
                if (!broker.image_.topic(name))
                    broker.auto_topics_.create(env, name, *broker.config_.broker, out);
        out.reply(request, answer_metadata(broker.image_, body));
    }
    void operator()(FindCoordinatorRequest const& body) const
    {
        broker.find_coordinator(env, request, body, out);
    }
    void operator()(InitProducerIdRequest const& body) const
    {
        broker.on_init_producer_id(env, request, body, out);
    }
    void operator()(TransactionRequests, Message const& message) const
    {
        broker.ask(broker.transactions_, env, request, message, out);
    }
    // The coordinator gets the request after verification that the transaction includes the group.
    void operator()(TxnOffsetCommitRequest const& body) const
    {
        broker.verify_offset_commit(env, request, body, out);
    }
    void operator()(GroupRequests, Message const& message) const
    {
        broker.ask(broker.groups_, env, request, message, out);
    }
    // No service took it. Kafka closes the connection on a request for a disabled API.
    void operator()(ServiceRequests, Message const& /*message*/) const { out.hang_up(request); }
};

// Limits a consumer's fetch size to the bytes that one quota window allows.
void Broker::answer_within_quota(Message const& message, Answers const& answers)
{
    auto const* const fetch_request = get_if<FetchRequest>(&message);
    if (fetch_request == nullptr)
        return BrokerRequests::answer(message, answers);
    FetchRequest fetch = *fetch_request;
    fetch.max_bytes = quotas_.max_fetch_bytes(answers.request, fetch.max_bytes);
    fetch.min_bytes = std::min(fetch.min_bytes, fetch.max_bytes);
    answers(fetch);
}

void Broker::identify_client(RequestId request, std::string const& user,
                             std::string const& client_id)
{
    if (quotas_.enabled())
        quotas_.identify(request, user, client_id);
}

void Broker::resume_blocked_requests(Env const& env, Out& out)
{
    for (auto const& [request, message] : handlers_.take_if_resumed(env, replicas_, out))
        on_request(env, request, message, out);
}

void Broker::on_request(Env const& env, RequestId request, Message const& message, Out& out)
{
    // The connection was accepted during the first startup, or by the controller's port.
    if (!serves())
        return out.hang_up(request);
    if (env.disk->is_stalled() || handlers_.any()) {
        // Requests that were blocked must not be overtaken.
        if (!env.disk->is_stalled())
            resume_blocked_requests(env, out);
        if (handlers_.keep(env, request, message, replicas_, out))
            return;
    }
    Answers const answers{*this, env, request, out};
    is_in_request_ = true;
    if (quotas_.enabled())
        quotas_.on_request(env, request, message);
    if (services_.empty() || !offer_to_services(env, request, message, out)) {
        if (quotas_.enabled())
            answer_within_quota(message, answers);
        else
            BrokerRequests::answer(message, answers);
    }
    settle(env, out);
    is_in_request_ = false;
    replicas_.complete_actions(env, out);
    look_at_directories(out);
}

}  // namespace odradek::kafka
