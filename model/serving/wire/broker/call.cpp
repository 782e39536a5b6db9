#include "model/serving/wire/broker/call.h"

#include "model/base/protocol/topic_uuid.h"
#include "model/kafka/broker/broker.h"

namespace odradek::kafka::serving {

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

std::string const& Call::host() const { return payload().setup->host_for(payload().origin.client); }

std::int32_t Call::port(BrokerId broker) const
{
    auto const& ports = payload().setup->ports;
    auto const client = ports.find(payload().origin.client);
    return client != ports.end() && client->second.contains(broker) ? client->second.at(broker)
                                                                    : -1;
}

std::optional<std::string> Call::topic_name(Uuid id) const
{
    auto const topic = image().topic(topic_id(id).value_or(metadata_topic));
    return topic ? std::optional{topic->name()} : std::nullopt;
}

// -- Authorization

Error Call::authorize(AclOperation operation, AclResource resource, std::string_view name) const
{
    if (!payload().authorizer.is_consulted())
        return Error::none;
    std::vector<AccessCheck>& checks = state_.result.access_checks;
    // Handlers ask for each partition of a topic.
    if (checks.empty() || checks.back().operation != operation ||
        checks.back().resource != resource || checks.back().name != name)
        checks.push_back({operation, resource, std::string{name},
                          payload().authorizer.decide(operation, resource, name)});
    if (checks.back().decision == AclDecision::allowed)
        return Error::none;
    return resource == AclResource::topic     ? Error::topic_authorization_failed
           : resource == AclResource::group   ? Error::group_authorization_failed
           : resource == AclResource::cluster ? Error::cluster_authorization_failed
                                              : Error::transactional_id_authorization_failed;
}

Error Call::authorize_topic(AclOperation operation, std::string_view name) const
{
    return authorize(operation, AclResource::topic, name);
}

Error Call::authorize_cluster(AclOperation operation) const
{
    return authorize(operation, AclResource::cluster, cluster_resource_name);
}

// KIP-679: the permission to write to some topic is enough.
Error Call::authorize_idempotence() const
{
    if (!payload().authorizer.is_unrestricted() && payload().authorizer.may_write_any_topic())
        return Error::none;
    return authorize_cluster(AclOperation::idempotent_write);
}

bool Call::permits(AclOperation operation, AclResource resource, std::string_view name) const
{
    return payload().authorizer.decide(operation, resource, name) == AclDecision::allowed;
}

std::vector<TopicId> Call::denied_topics(AclOperation operation) const
{
    std::vector<TopicId> denied;
    if (payload().authorizer.is_unrestricted())
        return denied;
    for (TopicView const& topic : image().topics())
        if (!permits(operation, AclResource::topic, topic.name()))
            denied.push_back(topic.id());
    std::ranges::sort(denied);
    return denied;
}

bool Call::is_granted_on_cluster(AclOperation operation) const
{
    return !payload().authorizer.is_unrestricted() &&
           permits(operation, AclResource::cluster, cluster_resource_name);
}

std::int32_t Call::authorized_operations(AclResource resource, std::string_view name) const
{
    constexpr unsigned of_topics = 0b0'1101'1111'1000;
    constexpr unsigned of_cluster = 0b1'1111'1010'0000;
    unsigned const of_groups =
        release() >= KafkaVersion{4, 0} ? 0b0'1101'0100'1000 : 0b0'0001'0100'1000;
    unsigned bits = resource == AclResource::topic   ? of_topics
                    : resource == AclResource::group ? of_groups
                                                     : of_cluster;
    if (resource == AclResource::cluster && !permits(AclOperation::describe, resource, name))
        return 0;
    for (unsigned code = 0; bits >> code != 0; ++code)
        if (!permits(static_cast<AclOperation>(code), resource, name))
            bits &= ~(1U << code);
    return static_cast<std::int32_t>(bits);
}

void Call::change_security(std::function<void(SecurityState&)> change)
{
    state_.result.security_change = std::move(change);
}

// -- The next step

void Call::respond_without_header(std::string bytes)
{
    decide(CallState::Next::respond);
    state_.result.bytes = std::move(bytes);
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

bool Call::can_batch() const { return !broker_.config().zookeeper; }

void Call::decide(CallState::Next next)
{
    ENSURE(state_.next == CallState::Next::undecided, "a wire handler takes one next step");
    state_.next = next;
}

Codec Call::begin_response(ApiKey key)
{
    ENSURE(key == payload().frame.api->key, "a response belongs to the API of its request");
    decide(CallState::Next::respond);
    return serving::begin_response(payload().frame, state_.result.bytes);
}

}  // namespace odradek::kafka::serving
