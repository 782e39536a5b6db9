// The request manager's handling of responses and disconnections.
#include <algorithm>

#include "model/base/observations/clients.h"
#include "model/client/share/request_manager.h"

namespace odradek::kafka::share_client {

namespace {

RecordRanges take_ranges(RecordRanges& ranges, TopicPartition id)
{
    auto const first =
        std::stable_partition(ranges.begin(), ranges.end(),
                              [&](RecordRange const& each) { return each.partition != id; });
    RecordRanges taken(first, ranges.end());
    ranges.erase(first, ranges.end());
    return taken;
}

bool is_lost_session(Error error)
{
    return error == Error::share_session_not_found || error == Error::invalid_share_session_epoch;
}

void handle_fetch_error(Context const& context, Error error)
{
    switch (error) {
    case Error::not_leader_or_follower:
    case Error::fenced_leader_epoch:
    case Error::kafka_storage_error:
    case Error::offset_not_available:
    case Error::unknown_topic_or_partition:
    case Error::unknown_topic_id:
        return context.metadata.request_update();
    case Error::unknown_leader_epoch:
    case Error::unknown_server_error:
        return;
    default:  // poll() throws. The application logs the exception and polls again.
        context.out.observe(ClientError{context.setup.client, "poll", to_string(error)});
    }
}

}  // namespace

struct RequestManager::Responses {
    RequestManager& manager;
    Context const& context;

    void answered(Metadata::Asked, MetadataResponse const& response) const
    {
        context.metadata.on_response(context.env, response, context.out);
    }
    void answered(Fetch request, ShareFetchResponse const& response) const
    {
        manager.on_fetch(context, request.node, response);
    }
    void answered(Acknowledge request, ShareAcknowledgeResponse const& response) const
    {
        manager.on_acknowledge(context, request.node, response);
    }
    template <class Request>
    void lost(Request, Error) const
    {
    }
    void disconnected(NetworkClient::Lost const& connection) const
    {
        bool lost_metadata = false;
        for (NetworkClient::Request const& request : connection.requests) {
            lost_metadata |= request.cookie == Metadata::cookie;
            manager.requests_.lose(request.cookie, connection.error(), *this);
        }
        manager.on_failure(context, connection.node);
        context.metadata.on_disconnected(context.env, lost_metadata);
    }
};

void RequestManager::on_channel(Context const& context, ChannelEvent const& event)
{
    requests_.on_event(network_, context.env, event, context.out, Responses{*this, context});
}

RequestManager::Session& RequestManager::end_request(NodeId node, Error error)
{
    Session& session = sessions_[node];
    bool const starts_over = is_lost_session(error) || error == Error::network_exception ||
                             error == Error::share_session_limit_reached;
    session.epoch = starts_over ? 0 : session.epoch + 1;
    session.pending = Pending::nothing;
    session.unsent = {};
    if (acquiring_node_ == node)
        acquiring_node_.reset();
    return session;
}

void RequestManager::on_fetch(Context const& context, NodeId node,
                              ShareFetchResponse const& response)
{
    if (response.throttle_time.value != Duration{})
        network_.throttle(context.env, node, response.throttle_time.value, context.out);
    RecordRanges sent = std::exchange(end_request(node, response.error).in_fetch, {});
    if (response.error != Error::none)
        return complete(context, sent,
                        caches_leaders_ && is_lost_session(response.error)
                            ? Error::network_exception
                            : response.error);
    for (ShareFetchPartitionResponse const& result : response.partitions) {
        complete(context, take_ranges(sent, result.partition), result.acknowledge_error);
        if (result.error != Error::none) {
            follow_leader(context, result.partition, result.error, result.current_leader);
            handle_fetch_error(context, result.error);
        } else if (!result.acquired.empty()) {
            buffer_.add(node, result);
            fetching_ = false;
            sessions_[node].fruitless_fetches = 0;
            sessions_[node].next_fetch = {};
        }
    }
    complete(context, sent, Error::invalid_record_state);
}

void RequestManager::on_acknowledge(Context const& context, NodeId node,
                                    ShareAcknowledgeResponse const& response)
{
    Session& session = end_request(node, response.error);
    Commit& commit = session.commits.front();
    RecordRanges sent = std::exchange(commit.ranges, {});
    auto const retry_or_complete = [&](RecordRanges const& ranges, Error error) {
        if (commit.kind != CommitKind::close && error != Error::none && is_retriable(error))
            commit.ranges.insert(commit.ranges.end(), ranges.begin(), ranges.end());
        else
            complete(context, ranges, error);
    };
    if (response.error != Error::none && commit.kind != CommitKind::close)
        retry_or_complete(std::exchange(sent, {}), response.error);
    for (ShareAcknowledgePartitionResponse const& result : response.partitions)
        if (follow_leader(context, result.partition, result.error, result.current_leader))
            complete(context, take_ranges(sent, result.partition), result.error);
        else
            retry_or_complete(take_ranges(sent, result.partition), result.error);
    complete(context, sent, Error::invalid_record_state);
    if (commit.ranges.empty())
        session.commits.erase(session.commits.begin());
    else
        commit.retry_at = context.retry_time(commit.attempts - 1);
}

// Without a pending request, the consumer does not notice that its session has ended.
void RequestManager::on_failure(Context const& context, NodeId node)
{
    Pending const pending = sessions_[node].pending;
    if (pending == Pending::nothing)
        return;
    Session& session = end_request(node, Error::network_exception);
    if (pending == Pending::fetch)
        return complete(context, std::exchange(session.in_fetch, {}), Error::network_exception);
    // DisconnectException has no error code, so Kafka converts it to UNKNOWN_SERVER_ERROR.
    complete(context, session.commits.front().ranges, Error::unknown_server_error);
    session.commits.erase(session.commits.begin());
}

// Returns whether the error means that the broker does not lead the partition.
bool RequestManager::follow_leader(Context const& context, TopicPartition id, Error error,
                                   std::optional<LeaderHint> hint)
{
    if (error != Error::not_leader_or_follower && error != Error::fenced_leader_epoch &&
        error != Error::unknown_topic_or_partition && error != Error::unknown_topic_id)
        return false;
    if (!hint || hint->leader == no_broker) {
        leaders_.erase(id);
        return true;
    }
    context.metadata.update_leader(id, *hint);
    if (hint->leader_epoch > leaders_[id].leader_epoch)
        leaders_[id] = {hint->leader, hint->leader_epoch};
    return true;
}

void RequestManager::complete(Context const& context, RecordRanges const& ranges, Error error)
{
    for (RecordRange const& range : ranges) {
        context.report(ShareConsumerEvent::Kind::completed, range, error);
        if (error != Error::none && range.type == AcknowledgeType::renew)
            failed_renewals_.push_back(range);
    }
    if (error != Error::none && !ranges.empty())
        context.out.observe(ClientError{context.setup.client, "commit", to_string(error)});
}

}  // namespace odradek::kafka::share_client
