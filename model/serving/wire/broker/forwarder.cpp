#include "model/serving/wire/broker/forwarder.h"

#include <utility>

namespace odradek::kafka::serving {

void Forwarder::enqueue(Env const& env, RequestId id, Message request)
{
    queue_.push_back({id, std::move(request), env.now + retry_timeout});
}

std::optional<RequestId> Forwarder::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    if (channel_.on_event(env, event, out) != ControllerChannel::Answer::final)
        return std::nullopt;
    RequestId const id = queue_.front().id;
    queue_.pop_front();
    return id;
}

std::optional<RequestId> Forwarder::take_expired(Env const& env)
{
    if (queue_.empty() || channel_.in_flight() || env.now < queue_.front().deadline)
        return std::nullopt;
    RequestId const id = queue_.front().id;
    queue_.pop_front();
    if (queue_.empty())
        channel_.rest();
    return id;
}

void Forwarder::send(Env const& env, std::optional<NodeId> controller, Out& out)
{
    if (queue_.empty() || channel_.in_flight())
        return;
    channel_.set_leader(controller);
    if (channel_.make_ready(env, out))
        channel_.send(env, queue_.front().request, out);
}

}  // namespace odradek::kafka::serving
