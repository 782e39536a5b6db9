#include "model/kafka/broker/auto_topics.h"

#include <algorithm>
#include <string>

#include "model/base/protocol/internal_topics.h"
#include "model/base/protocol/remote_log_metadata.h"
#include "model/base/protocol/share_state.h"
#include "model/base/protocol/transaction_state.h"
#include "model/base/words/broker.h"

namespace odradek::kafka {

namespace {

// DefaultAutoTopicCreationManager.creatableTopic
CreateTopicsRequest creatable(std::string_view name, BrokerConfig const& config)
{
    CreateTopicsRequest create;
    create.name = name;
    if (name == consumer_offsets_topic_name) {
        create.partitions = config.offsets_topic_num_partitions;
        create.replication_factor =
            static_cast<std::int16_t>(config.offsets_topic_replication_factor);
        create.configs = {{"cleanup.policy", "compact"},
                          {"compression.type", "producer"},
                          {"segment.bytes", std::to_string(config.offsets_topic_segment_bytes)}};
    } else if (name == remote_log_metadata_topic_name && config.remote_log_storage_system_enable) {
        RemoteLogMetadataConfig const& metadata = config.remote_log_metadata;
        create.partitions = metadata.topic_num_partitions;
        create.replication_factor = static_cast<std::int16_t>(metadata.topic_replication_factor);
        for (auto const& [key, value] : metadata.topic_config)
            create.configs.push_back({key, value});
    } else if (name == share_state_topic_name &&
               config.share_coordinator_state_topic_num_partitions > 0) {
        create.partitions = config.share_coordinator_state_topic_num_partitions;
        create.replication_factor =
            static_cast<std::int16_t>(config.share_coordinator_state_topic_replication_factor);
        for (auto const& [key, value] : share_state_topic_config(config))
            create.configs.push_back({key, value});
    } else if (name == transaction_state_topic_name) {
        create.partitions = config.transaction_state_log_num_partitions;
        create.replication_factor =
            static_cast<std::int16_t>(config.transaction_state_log_replication_factor);
        create.configs = {
            {"unclean.leader.election.enable", "false"},
            {"compression.type", "uncompressed"},
            {"cleanup.policy", "compact"},
            {"min.insync.replicas", std::to_string(config.transaction_state_log_min_isr)},
            {"segment.bytes", std::to_string(config.transaction_state_log_segment_bytes)}};
    } else {
        create.partitions = config.asked_topic_partitions;
        create.replication_factor = config.asked_topic_replicas;
    }
    return create;
}

}  // namespace

AutoTopics::AutoTopics(Duration request_timeout) : channel_(Channel::auto_topics, request_timeout)
{
}

void AutoTopics::set_controller(Env const& env, std::optional<NodeId> controller, Out& out)
{
    if (channel_.set_leader(controller))
        send(env, out);
}

void AutoTopics::create(Env const& env, std::string_view name, BrokerConfig const& config, Out& out)
{
    create(env, creatable(name, config), out);
}

void AutoTopics::create(Env const& env, CreateTopicsRequest request, Out& out)
{
    std::string_view const name = request.name;
    drop_expired(env, out);
    // Unlike Kafka, the queue is bounded. Clients repeat their requests.
    constexpr std::size_t max_queued = 10'000;
    if (wanted_.size() >= max_queued && !is_internal_topic_name(name)) {
        out.note(words::TopicNotCreated{std::string{name}, Error::policy_violation});
        return;
    }
    for (Queued const& known : wanted_)
        if (known.request.name == name)
            return;  // Under way.
    out.note(words::TopicMissing{request.name, request.partitions});
    if (hands_over_) {
        handed_.push_back(std::move(request));
        return;
    }
    wanted_.push_back({std::move(request), env.now});
    send(env, out);
}

void AutoTopics::drop_expired(Env const& env, Out& out)
{
    // A constant of the forwarding channel (BrokerServer.startup).
    constexpr Duration forwarding_timeout{60'000'000'000};
    while (!wanted_.empty() && !channel_.in_flight() &&
           env.now - wanted_.front().since >= forwarding_timeout) {
        out.note(words::TopicNotCreated{wanted_.front().request.name, Error::request_timed_out});
        wanted_.pop_front();
        channel_.rest();
    }
}

void AutoTopics::send(Env const& env, Out& out)
{
    drop_expired(env, out);
    if (wanted_.empty() || channel_.in_flight() || !channel_.make_ready(env, out))
        return;
    channel_.send(env, wanted_.front().request, out);
}

void AutoTopics::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    if (channel_.on_event(env, event, out) == ControllerChannel::Answer::final) {
        Error const error = get<CreateTopicsResponse>(*event.message).error;
        if (error != Error::none)
            out.note(words::TopicNotCreated{wanted_.front().request.name, error});
        wanted_.pop_front();
    }
    send(env, out);
}

}  // namespace odradek::kafka
