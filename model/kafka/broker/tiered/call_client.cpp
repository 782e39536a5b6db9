#include "model/kafka/broker/tiered/call_client.h"

#include <utility>

namespace odradek::kafka::tiered {

CallClient::CallClient(Channel channel) : client_({.channel = channel, .max_in_flight = INT32_MAX})
{
}

CallId CallClient::call(ServiceContext const& at, NodeId node, Message request, Duration timeout)
{
    ++last_;
    send(at, last_, calls_.emplace(last_, Call{node, timeout, std::move(request)}).first->second);
    return last_;
}

void CallClient::send(ServiceContext const& at, CallId id, Call& call)
{
    if (call.unsent && client_.make_ready(at.env, call.node, at.out))
        client_.send(at.env, call.node, *std::exchange(call.unsent, std::nullopt), id, at.out,
                     call.timeout);
}

std::optional<CallClient::Reply> CallClient::take(CallId& id)
{
    auto const found = calls_.find(id);
    if (found == calls_.end() || !found->second.reply)
        return std::nullopt;
    id = no_call;
    return std::move(calls_.extract(found).mapped().reply);
}

void CallClient::fail(NodeId node)
{
    for (auto& [id, call] : calls_)
        if (call.node == node && !call.reply) {
            call.unsent.reset();
            call.reply = Reply{};
        }
}

void CallClient::on_channel(ServiceContext const& at, ChannelEvent const& event)
{
    if (!client_.owns(event.peer))
        return;
    switch (event.kind) {
    case ChannelEvent::Kind::response:
        if (auto const request = client_.on_response(at.env, event.peer, event.correlation))
            if (auto const found = calls_.find(request->cookie); found != calls_.end())
                found->second.reply = Reply{*event.message};
        return;
    case ChannelEvent::Kind::connected:
        client_.on_connected(at.env, event.peer, at.out);
        break;
    case ChannelEvent::Kind::disconnected:
        fail(client_.on_disconnected(at.env, event.peer, at.out).node);
        break;
    case ChannelEvent::Kind::timer:
        for (NetworkClient::Lost const& lost : client_.on_timer(at.env, at.out))
            fail(lost.node);
        break;
    }
    for (auto& [id, call] : calls_)
        send(at, id, call);
}

}  // namespace odradek::kafka::tiered
