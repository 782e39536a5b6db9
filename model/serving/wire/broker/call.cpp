#include "model/serving/wire/broker/call.h"

#include "model/base/protocol/topic_uuid.h"
#include "model/kafka/broker/broker.h"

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
    auto const topic = topic_of_uuid(id);
    return topic && image().topic(*topic) ? topic : std::nullopt;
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

void Call::report_refused(Message request, Message response)
{
    sim::Ref<DispatchPayload> refused;
    sim::own(refused).request = state_.result.request;
    sim::own(refused).message = std::move(request);
    sim::own(refused).refused = true;
    state_.result.exchanges.push_back({std::move(refused), std::move(response)});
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
