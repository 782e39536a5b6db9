// A broker's handlers for the control requests of ZooKeeper mode. A request with a stale controller
// epoch, broker epoch or leader epoch is rejected. Source: ReplicaManager (becomeLeaderOrFollower,
// stopReplicas, maybeUpdateMetadataCache), KafkaApis, RequestHandlerHelper.onLeadershipChange;
// KIP-380, KIP-570.
#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "model/base/protocol/client_quota_entity.h"
#include "model/base/protocol/list_of_brokers.h"
#include "model/base/switches/rules/migration.h"
#include "model/base/switches/rules/zookeeper_brokers.h"
#include "model/base/words/kafka_server.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/broker/coordinator_room.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka {

namespace {

// Finds a topic's configuration by log name ("orders-0"), since its metadata may arrive later.
class ConfigsByLog final : public TopicConfigs {
public:
    ConfigsByLog(KafkaVersion version, MetadataImage const& image, BrokerConfig const& server)
        : version_(version), image_(image), server_(server)
    {
    }
    sim::Ref<TopicConfig> config_of(TopicId /*topic*/, std::string_view log) const override
    {
        return of_topic(log.substr(0, log.rfind('-')));
    }
    sim::Ref<TopicConfig> of_topic(std::string_view name) const
    {
        return resolve_topic_config(version_, image_.topic_configs(name), server_);
    }

private:
    KafkaVersion version_;
    MetadataImage const& image_;
    BrokerConfig const& server_;
};

// Names of the topics of a request, by id.
class NamesById {
public:
    explicit NamesById(std::vector<NamedTopic> const& topics)
    {
        for (NamedTopic const& topic : topics)
            names_.emplace(topic.topic, &topic.name);
    }
    std::string const& operator[](TopicId id) const
    {
        static std::string const none;
        auto const at = names_.find(id);
        return at != names_.end() ? *at->second : none;
    }

private:
    std::map<TopicId, std::string const*> names_;
};

// The names of all local logs, collected on first use.
class LogNames {
public:
    explicit LogNames(PartitionTable const& partitions) : partitions_(partitions) {}
    bool contains_log(std::string const& topic, std::int32_t partition)
    {
        if (names_.empty())
            for (std::uint32_t slot = 0; slot < partitions_.slots(); ++slot)
                if (Partition const* const replica = partitions_.at(slot))
                    names_.insert(replica->name());
        return names_.contains(topic + "-" + std::to_string(partition));
    }

private:
    PartitionTable const& partitions_;
    std::set<std::string_view, std::less<>> names_;
};

PartitionState state_of(LeaderAndIsrPartition const& requested, std::string const& topic,
                        sim::Ref<TopicConfig> config)
{
    return {.partition = requested.partition,
            .topic_name = topic,
            .leader = requested.leader,
            .leader_epoch = requested.leader_epoch,
            .partition_epoch = requested.partition_epoch,
            .replicas = requested.replicas,
            .isr = requested.isr,
            .recovery = requested.recovery,
            // An existing replica may be in an offline directory.
            .directory = requested.is_new ? unassigned_directory : migrating_directory,
            .topic = std::move(config)};
}

}  // namespace

// Checks the broker epoch and the controller epoch of a control request.
Error Broker::refuses(ControllerHeader const& from) const
{
    ProtocolSwitches const& switches = config_.switches;
    BrokerEpoch const own_epoch = from.is_kraft ? kraft_epoch_ : epoch_;
    if (from.broker_epoch != no_broker_epoch && switches[rule::control_names_broker_epoch] &&
        (from.broker_epoch < own_epoch ||
         (from.broker_epoch > own_epoch && !switches[rule::later_broker_epoch_accepted])))
        return Error::stale_broker_epoch;
    if (from.controller_epoch < controller_epoch_ && switches[rule::controller_epochs_compared])
        return Error::stale_controller_epoch;
    return Error::none;
}

// Accepts the sender as the controller. The broker has separate epochs in ZooKeeper and in KRaft,
// and switches to the one that this controller knows.
void Broker::obey(ControllerHeader const& from)
{
    controller_epoch_ = std::max(controller_epoch_, from.controller_epoch);
    if (from.is_kraft == has_kraft_controller_)
        return;
    has_kraft_controller_ = from.is_kraft;
    auto_topics_.hand_over(!from.is_kraft);
    replicas_.set_broker_epoch(from.is_kraft ? kraft_epoch_ : epoch_);
}

void Broker::set_kraft_epoch(BrokerEpoch epoch)
{
    kraft_epoch_ = epoch;
    if (has_kraft_controller_)
        replicas_.set_broker_epoch(epoch);
}

// -- Startup --------------------------------------------------------------------------------------
// Opens the logs. The replicas have no role until LeaderAndIsr arrives, and stray logs are kept.
void Broker::open_logs(Env const& env, Out& out)
{
    ConfigsByLog const configs(config_.version, image_, *config_.broker);
    replicas_.load(env, configs, out);
    // Retention and cleaning run before LeaderAndIsr arrives, which may take a session timeout.
    std::map<TopicId, std::string> topics;
    for (std::uint32_t slot = 0; slot < replicas_.partitions().slots(); ++slot)
        if (Partition const* const replica = replicas_.partitions().at(slot))
            topics.emplace(replica->id().topic, replica->name());
    for (auto const& [id, log] : topics)
        replicas_.on_topic_config(env, id, configs.config_of(id, log), out);
    look_at_directories(out);
}

void Broker::configure(Env const& env, std::string const& resource, ConfigMap configs, Out& out)
{
    constexpr std::string_view topic_resource = "topic ";
    if (is_quota_resource(resource))
        quotas_.meter_all_types(resource);
    else if (life_ == Life::starting && resource.starts_with(topic_resource))
        startup_topics_.push_back(resource.substr(topic_resource.size()));
    MetadataImage image = image_;
    image.set_configs(resource, std::move(configs));
    MetadataDelta delta;
    delta.configs = {resource};
    on_metadata(env, image, delta, out);
}

// -- LeaderAndIsr ---------------------------------------------------------------------------------
std::vector<std::string> Broker::topics_to_configure(LeaderAndIsrRequest const& message) const
{
    std::vector<std::string> topics;
    if (refuses(message.from) != Error::none)
        return topics;
    std::set<TopicId> new_topics;
    for (LeaderAndIsrPartition const& requested : message.partitions)
        if (contains(requested.replicas, config_.id) &&
            replicas_.partition(requested.partition) == nullptr)
            new_topics.insert(requested.partition.topic);
    for (NamedTopic const& topic : message.topics)
        if (new_topics.contains(topic.topic))
            topics.push_back(topic.name);
    return topics;
}

// Validates one partition of the request. The partition is not in a failed directory.
Error Broker::refuses(LeaderAndIsrPartition const& told, bool is_kraft) const
{
    Partition const* const known = replicas_.partition(told.partition);
    auto const without_log = without_log_.find(told.partition);
    Epoch const epoch = known != nullptr                    ? known->leader_epoch()
                        : without_log != without_log_.end() ? without_log->second
                                                            : no_epoch;
    bool const may_repeat = is_kraft && config_.switches[rule::quorum_obeyed_in_same_epoch];
    if (told.leader_epoch < epoch || (told.leader_epoch == epoch && !may_repeat))
        return Error::stale_controller_epoch;
    return contains(told.replicas, config_.id) ? Error::none : Error::unknown_topic_or_partition;
}

LeaderAndIsrResponse Broker::become_leader_or_follower(Env const& env,
                                                       LeaderAndIsrRequest const& message,
                                                       std::vector<std::string> const& unread,
                                                       Out& out)
{
    LeaderAndIsrResponse response;
    response.error = refuses(message.from);
    if (response.error != Error::none) {
        out.note(words::ControlRefused{"LeaderAndIsr", message.from.controller,
                                       message.from.controller_epoch, response.error});
        return response;
    }
    obey(message.from);
    NamesById const names(message.topics);
    ConfigsByLog const configs(config_.version, image_, *config_.broker);
    LogNames logs(replicas_.partitions());
    sim::Ref<TopicConfig> config;  // Cached for the topic `configured`.
    TopicId configured;
    std::vector<PartitionState> leader_states;
    std::vector<PartitionState> follower_states;
    std::set<TopicPartition> same_epoch;
    for (LeaderAndIsrPartition const& requested : message.partitions) {
        std::string const& topic = names[requested.partition.topic];
        bool const is_new = replicas_.partition(requested.partition) == nullptr;
        Error const error = replicas_.partitions().is_offline(requested.partition)
                                ? Error::kafka_storage_error
                            : is_new && logs.contains_log(topic, requested.partition.partition)
                                ? Error::inconsistent_topic_id
                                : refuses(requested, message.from.is_kraft);
        response.partitions.push_back({requested.partition, error});
        if (error != Error::none)
            continue;
        if (is_new && std::find(unread.begin(), unread.end(), topic) != unread.end()) {
            if (!config_.switches[rule::epoch_taken_with_log])
                without_log_[requested.partition] = requested.leader_epoch;
            continue;
        }
        if (!config || requested.partition.topic != configured)
            config = configs.of_topic(topic);
        configured = requested.partition.topic;
        if (Partition const* const known = replicas_.partition(requested.partition);
            known != nullptr && requested.leader_epoch == known->leader_epoch())
            same_epoch.insert(requested.partition);
        PartitionState state = state_of(requested, topic, config);
        if (requested.leader == config_.id)
            leader_states.push_back(std::move(state));
        else if (image_.broker(requested.leader) != nullptr)
            follower_states.push_back(std::move(state));
        else if (is_new)  // The leader is unknown. An existing replica keeps its state.
            replicas_.make_replica(env, state, out);
    }
    std::move(follower_states.begin(), follower_states.end(), std::back_inserter(leader_states));
    replicas_.apply(env, leader_states, not_named_in(message), out);
    replicas_.take_assignments();  // ZooKeeper mode does not report directory assignments.
    for (auto& result : response.partitions)
        if (result.error == Error::none && replicas_.partitions().is_offline(result.partition))
            result.error = Error::kafka_storage_error;
    // A coordinator whose epoch is unchanged need not reload its log (KIP-866).
    std::erase_if(leader_states, [&](PartitionState const& state) {
        return same_epoch.contains(state.partition);
    });
    change_coordinators(env, leader_states, out);
    settle(env, out);
    look_at_directories(out);
    return response;
}

// Returns the stray replicas: a full request lists all of the broker's replicas (KAFKA-15605).
std::vector<TopicPartition> Broker::not_named_in(LeaderAndIsrRequest const& message) const
{
    std::vector<TopicPartition> strays;
    if (!message.full || !config_.switches[rule::full_requests_remove])
        return strays;
    std::set<TopicPartition> named;
    for (LeaderAndIsrPartition const& requested : message.partitions)
        named.insert(requested.partition);
    for (std::uint32_t slot = 0; slot < replicas_.partitions().slots(); ++slot)
        if (Partition const* const replica = replicas_.partitions().at(slot))
            if (!named.contains(replica->id()))
                strays.push_back(replica->id());
    return strays;
}

void Broker::change_coordinators(Env const& env, std::vector<PartitionState> const& states,
                                 Out& out)
{
    for (Coordinator* const coordinator : coordinators())
        for (PartitionState const& state : states) {
            if (state.topic_name != coordinator->kind().topic)
                continue;
            CoordinatorContext const& at = CoordinatorRoom(*this, *coordinator, env, out).at;
            if (state.leader == config_.id)
                coordinator->on_election(at, state.partition.partition, state.leader_epoch,
                                         state.partition.topic);
            else
                coordinator->on_resignation(at, state.partition.partition);
        }
}

// -- StopReplica ----------------------------------------------------------------------------------
StopReplicaResponse Broker::stop_replicas(Env const& env, StopReplicaRequest const& message,
                                          Out& out)
{
    StopReplicaResponse response;
    response.error = refuses(message.from);
    if (response.error != Error::none) {
        out.note(words::ControlRefused{"StopReplica", message.from.controller,
                                       message.from.controller_epoch, response.error});
        return response;
    }
    obey(message.from);
    ProtocolSwitches const& switches = config_.switches;
    std::vector<TopicPartition> stopped;
    std::vector<TopicPartition> deleted;
    for (StopReplicaPartition const& requested : message.partitions) {
        Partition const* const known = replicas_.partition(requested.partition);
        Error error = Error::none;
        if (replicas_.partitions().is_offline(requested.partition))
            error = Error::kafka_storage_error;
        else if (known != nullptr && requested.leader_epoch >= Epoch{0} &&
                 switches[rule::stop_replica_names_leader_epoch] &&
                 (requested.leader_epoch < known->leader_epoch() ||
                  (requested.leader_epoch == known->leader_epoch() &&
                   !switches[rule::stop_replica_in_same_epoch])))
            error = Error::fenced_leader_epoch;
        response.partitions.push_back({requested.partition, error});
        if (error == Error::none)
            (requested.deletes ? deleted : stopped).push_back(requested.partition);
    }
    replicas_.stop_fetching(env, stopped, out);
    for (Coordinator* const coordinator : coordinators())
        for (TopicPartition const id : deleted)
            if (auto const topic = image_.topic(coordinator->kind().topic);
                topic && topic->id() == id.topic)
                coordinator->on_resignation(CoordinatorRoom(*this, *coordinator, env, out).at,
                                            id.partition);
    replicas_.apply(env, {}, deleted, out);
    settle(env, out);
    look_at_directories(out);
    return response;
}

// -- UpdateMetadata -------------------------------------------------------------------------------
UpdateMetadataResponse Broker::update_metadata(Env const& env, UpdateMetadataRequest const& message,
                                               Out& out)
{
    if (Error const error = refuses(message.from); error != Error::none) {
        out.note(words::ControlRefused{"UpdateMetadata", message.from.controller,
                                       message.from.controller_epoch, error});
        return {error};
    }
    obey(message.from);
    controller_ = message.from.controller;
    MetadataImage const before = image_;
    MetadataDelta delta;
    image_.apply_update(*message.update,
                        message.full && config_.switches[rule::full_requests_remove], delta);
    std::vector<std::string> deleted;
    for (TopicId const id : delta.topics_deleted)
        if (auto const topic = before.topic(id)) {
            deleted.push_back(topic->name());
            image_.set_configs("topic " + topic->name(), {});
        }
    apply_startup_throttles(env, out);
    std::vector<BrokerEntry> changed;
    std::vector<BrokerId> removed;
    for (BrokerId const id : delta.brokers)
        if (BrokerRegistration const* const registration = image_.broker(id))
            changed.push_back(
                {id, registration->node, no_broker_epoch, false, false, registration->rack});
        else
            removed.push_back(id);
    if (!delta.brokers.empty())
        replicas_.on_brokers_changed(env, changed, removed, out);
    BrokerRegistration const* const controller = image_.broker(controller_);
    if (!has_kraft_controller_)
        set_controller(env, controller == nullptr ? std::nullopt : std::optional{controller->node},
                       out);
    forget_topics(env, deleted, out);
    publish_coordinators(env, {}, out);  // A leaderless partition may have a leader now.
    settle(env, out);
    return {};
}

}  // namespace odradek::kafka
