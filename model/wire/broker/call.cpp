#include "model/wire/broker/call.h"

#include "model/broker/broker.h"
#include "model/protocol/topic_uuid.h"

namespace odradek::kafka::wire {

KafkaVersion Call::release() const { return broker_.config().version; }
MetadataImage const& Call::image() const { return broker_.image(); }

std::optional<TopicId> Call::topic_id(std::string const& name) const
{
    auto const topic = image().topic(name);
    return topic ? std::optional{topic->id()} : std::nullopt;
}

std::optional<TopicId> Call::topic_id(Uuid id) const
{
    for (TopicView const& topic : image().topics())
        if (uuid_of(topic.id()) == id)
            return topic.id();
    return std::nullopt;
}

std::int32_t Call::port(BrokerId broker) const
{
    auto const& ports = payload().setup->ports;
    auto const client = ports.find(payload().origin.client);
    return client != ports.end() && client->second.contains(broker) ? client->second.at(broker)
                                                                    : -1;
}

void Call::reject(std::string reason)
{
    decide(CallState::Next::reject);
    state_.result.bytes = std::move(reason);
}

void Call::decide(CallState::Next next)
{
    ENSURE(state_.next == CallState::Next::undecided, "a wire handler takes one next step");
    state_.next = next;
}

Codec Call::begin_response(ApiKey key)
{
    ENSURE(key == payload().frame.api->key, "a response belongs to the API of its request");
    decide(CallState::Next::respond);
    return wire::begin_response(payload().frame, state_.result.bytes);
}

}  // namespace odradek::kafka::wire
