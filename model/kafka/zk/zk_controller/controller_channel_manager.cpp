#include "model/kafka/zk/zk_controller/controller_channel_manager.h"

#include <algorithm>
#include <utility>

#include "model/base/messages/zk/update_metadata.h"

namespace odradek::kafka {

namespace {

constexpr Duration controller_retry_backoff{100'000'000};

// Only deletions need a confirmation, so other StopReplica responses produce no event.
std::optional<ControllerEvent> deletion_event_for(BrokerId broker,
                                                  StopReplicaRequest const& request,
                                                  StopReplicaResponse const& response)
{
    controller_event::TopicDeletionStopReplicaResponseReceived event{broker, response.error, {}};
    // Responses are normally in request order, so try the next position first.
    auto next = response.partitions.begin();
    for (StopReplicaPartition const& requested : request.partitions) {
        auto const matches = [&](LeaderAndIsrPartitionError const& result) {
            return result.partition == requested.partition;
        };
        if (next == response.partitions.end() || !matches(*next))
            next = std::find_if(response.partitions.begin(), response.partitions.end(), matches);
        bool const has_result = next != response.partitions.end();
        if (requested.deletes)
            event.partitions.push_back(
                {requested.partition, has_result ? next->error : Error::none});
        if (has_result)
            ++next;
    }
    if (event.partitions.empty())
        return std::nullopt;
    return event;
}

}  // namespace

ControllerChannelManager::ControllerChannelManager()
    : network_({.channel = Channel::control,
                .reconnect_backoff = controller_retry_backoff,
                .reconnect_backoff_max = controller_retry_backoff,
                .max_in_flight = 1})
{
}

void ControllerChannelManager::add_broker(BrokerId broker, NodeId node)
{
    brokers_.insert({broker, Queue{node, {}}});
}

void ControllerChannelManager::remove_broker(BrokerId broker, Out& out)
{
    auto const at = brokers_.find(broker);
    if (at == brokers_.end())
        return;
    NodeId const node = at->second.node;
    for (Item& item : at->second.requests)
        reply(item, out);
    brokers_.erase(at);
    network_.close(node, out);
}

void ControllerChannelManager::shut_down(Out& out)
{
    while (!brokers_.empty())
        remove_broker(brokers_.begin()->first, out);
}

void ControllerChannelManager::send(Env const& env, BrokerId broker, Message request, Out& out)
{
    auto const at = brokers_.find(broker);
    if (at == brokers_.end())
        return;
    at->second.requests.push_back({std::move(request)});
    send_next(env, at->second, out);
}

void ControllerChannelManager::reply(Item& item, Out& out)
{
    for (auto& [request, response] : item.replies)
        out.reply(request, std::move(response));
}

void ControllerChannelManager::reply_after(BrokerId broker, RequestId request, Message response,
                                           Out& out)
{
    auto const at = brokers_.find(broker);
    if (at == brokers_.end() || at->second.requests.empty())
        out.reply(request, std::move(response));
    else
        at->second.requests.back().replies.emplace_back(request, std::move(response));
}

std::size_t ControllerChannelManager::waiting() const
{
    std::size_t total = 0;
    for (auto const& [broker, queue] : brokers_)
        total += queue.requests.size();
    return total;
}

void ControllerChannelManager::send_next(Env const& env, Queue& queue, Out& out)
{
    if (!queue.requests.empty() && network_.make_ready(env, queue.node, out))
        network_.send(env, queue.node, Message(queue.requests.front().request), 0, out);
}

std::optional<ControllerEvent>
ControllerChannelManager::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    std::optional<ControllerEvent> result;
    switch (event.kind) {
    case ChannelEvent::Kind::connected:
        network_.on_connected(env, event.peer, out);
        break;
    case ChannelEvent::Kind::disconnected:
        network_.on_disconnected(env, event.peer, out);
        break;
    case ChannelEvent::Kind::timer:
        network_.on_timer(env, out);
        break;
    case ChannelEvent::Kind::response: {
        if (!network_.on_response(env, event.peer, event.correlation))
            return result;
        auto const at = std::find_if(brokers_.begin(), brokers_.end(), [&](auto const& entry) {
            return entry.second.node == event.peer.node;
        });
        if (at == brokers_.end() || at->second.requests.empty())
            return result;
        Item item = std::move(at->second.requests.front());
        at->second.requests.pop_front();
        reply(item, out);
        if (auto const* response = get_if<LeaderAndIsrResponse>(event.message))
            result = controller_event::LeaderAndIsrResponseReceived{at->first, *response};
        else if (auto const* stopped = get_if<StopReplicaResponse>(event.message))
            result = deletion_event_for(at->first, get<StopReplicaRequest>(item.request), *stopped);
        send_next(env, at->second, out);
        return result;
    }
    }
    for (auto& [broker, queue] : brokers_)
        send_next(env, queue, out);
    return result;
}

}  // namespace odradek::kafka
