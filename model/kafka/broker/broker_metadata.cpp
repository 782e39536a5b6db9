// Applies metadata changes to a broker. Source: BrokerMetadataPublisher, DynamicBrokerConfig.
#include "model/kafka/broker/broker.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include "model/base/config/keys.h"
#include "model/base/config/reconfiguration.h"
#include "model/base/protocol/client_quota_entity.h"
#include "model/base/protocol/list_of_brokers.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/open.h"
#include "model/base/words/broker.h"

namespace odradek::kafka {

namespace {

// Resolves topic configurations from the broker's metadata image.
class ImageTopics final : public TopicConfigs {
public:
    ImageTopics(KafkaVersion version, MetadataImage const& image, BrokerConfig const& server)
        : version_(version), image_(image), server_(server)
    {
    }
    sim::Ref<TopicConfig> config_of(TopicId id, std::string_view /*log*/) const override
    {
        auto const topic = image_.topic(id);
        return topic ? config_of(*topic) : server_.topic;
    }
    sim::Ref<TopicConfig> config_of(TopicView const& topic) const
    {
        ConfigMap const& overrides = image_.topic_configs(topic.name());
        sim::Ref<TopicConfig>& config = resolved_[overrides];
        if (!config)
            config = resolve_topic_config(version_, overrides, server_);
        return config;
    }

private:
    KafkaVersion version_;
    MetadataImage const& image_;
    BrokerConfig const& server_;
    mutable std::map<ConfigMap, sim::Ref<TopicConfig>>
        resolved_;  // Many topics have equal settings.
};

BrokerEntry entry_of(BrokerRegistration const& broker)
{
    return {broker.id,  broker.node, broker.epoch, broker.fenced, broker.in_controlled_shutdown,
            broker.rack};
}

}  // namespace

struct Broker::MetadataPublisher {
    Broker& broker;
    Env const& env;
    Out& out;
    MetadataImage const& image{broker.image_};
    ReplicaManager& replicas{broker.replicas_};
    BrokerId self{broker.config_.id};

    // Applies the whole image at startup.
    void publish_all()
    {
        replicas.load(env, topics(), out);
        reconfigure();
        BrokerDirectory known;
        for (BrokerRegistration const& registration : image.brokers())
            known.put(entry_of(registration));
        replicas.on_brokers_changed(env, known, out);
        for (TopicView const& topic : image.topics())
            throttle(topic);
        publish_roles();
    }

    void publish_roles()
    {
        replicas.apply(env, states_of(image.replicas_of(self).list()), {}, out);
        if (broker.may_lead())
            return replicas.delete_strays(env, out);
        // The logs that this broker led have no role yet, but are kept and subject to retention.
        std::vector<TopicPartition> strays;
        for_each_replica([&](TopicPartition const partition) {
            PartitionRegistration const* const registration = image.partition(partition);
            if (registration == nullptr || !registration->has_replica(self))
                strays.push_back(partition);
        });
        replicas.apply(env, {}, strays, out);
        configure_logs();
    }

    void publish(MetadataDelta const& delta)
    {
        if (!delta.brokers.empty())
            publish_brokers(delta.brokers);
        publish_partitions(delta);
        if (!delta.configs.empty())
            publish_configs(delta.configs);
        for (TopicId const deleted : delta.topics_deleted)
            replicas.on_topic_deleted(deleted);
    }

private:
    // Uses the broker's current configuration for the defaults.
    ImageTopics topics() const { return {broker.config_.version, image, *broker.config_.broker}; }

    PartitionState state_of(TopicPartition partition, PartitionRegistration const& registration,
                            TopicView const& topic, sim::Ref<TopicConfig> const& config) const
    {
        return {.partition = partition,
                .topic_name = topic.name(),
                .leader = registration.leader,
                .leader_epoch = registration.leader_epoch,
                .partition_epoch = registration.partition_epoch,
                .replicas = registration.replicas,
                .isr = registration.isr,
                .recovery = registration.recovery,
                .directory = registration.directory_of(self),
                .topic = config};
    }

    void publish_brokers(std::vector<BrokerId> const& changed)
    {
        std::vector<BrokerEntry> known;
        std::vector<BrokerId> removed;
        for (BrokerId const id : changed)
            if (BrokerRegistration const* const registration = image.broker(id))
                known.push_back(entry_of(*registration));
            else
                removed.push_back(id);
        replicas.on_brokers_changed(env, known, removed, out);
    }

    // Skips partitions that are neither hosted by this broker nor assigned to it.
    std::vector<PartitionState> states_of(std::vector<TopicPartition> const& partitions) const
    {
        std::vector<PartitionState> states;
        states.reserve(partitions.size());
        std::optional<TopicView> topic;  // Cached between partitions, like `config`.
        ImageTopics const configs = topics();
        sim::Ref<TopicConfig> config;
        for (TopicPartition const partition : partitions) {
            PartitionRegistration const* const registration = image.partition(partition);
            if (registration == nullptr ||
                (!registration->has_replica(self) && replicas.partition(partition) == nullptr))
                continue;
            if (registration->leader == self && !broker.may_lead())
                continue;
            if (!topic || topic->id() != partition.topic) {
                topic = image.topic(partition.topic);
                config = configs.config_of(*topic);
            }
            states.push_back(state_of(partition, *registration, *topic, config));
        }
        return states;
    }

    // The partitions that are hosted by this broker or assigned to it, in ascending order.
    std::vector<TopicPartition> own_partitions() const
    {
        PartitionTable const& table = replicas.partitions();
        std::vector<TopicPartition> own = image.replicas_of(self).list();
        auto const hosted = std::count_if(own.begin(), own.end(), [&](TopicPartition partition) {
            return table.slot_of(partition) != PartitionTable::none;
        });
        if (static_cast<std::size_t>(hosted) == table.size())
            return own;
        for_each_replica([&](TopicPartition const partition) { own.push_back(partition); });
        std::sort(own.begin(), own.end());
        own.erase(std::unique(own.begin(), own.end()), own.end());
        return own;
    }

    // The changed partitions among own_partitions(). A small delta is returned unfiltered.
    std::vector<TopicPartition> changed_partitions(MetadataDelta const& delta) const
    {
        if (delta.partitions.size() <= replicas.partitions().size() / 8)
            return delta.partitions;
        std::vector<TopicPartition> own = own_partitions();
        std::erase_if(own, [&](TopicPartition partition) { return !delta.changes(partition); });
        return own;
    }

    void publish_partitions(MetadataDelta const& delta)
    {
        std::vector<PartitionState> const changed = states_of(changed_partitions(delta));
        std::vector<TopicPartition> removed;
        for (TopicId const topic : delta.topics_deleted)
            for (TopicPartition const partition : replicas.partitions().ids_of(topic))
                removed.push_back(partition);
        if (!changed.empty() || !removed.empty())
            replicas.apply(env, changed, removed, out);
    }

    template <class F>
    void for_each_replica(F f) const
    {
        replicas.partitions().for_each_id(f);
    }

    // -- Dynamic configuration --------------------------------------------------------------------
    // The cluster-wide default resource, then this broker's resource.
    std::array<std::string, 2> own_resources() const
    {
        return {"broker ", "broker " + std::to_string(self.value)};
    }

    void publish_configs(std::vector<std::string> const& resources)
    {
        auto const own = own_resources();
        if (std::find_first_of(resources.begin(), resources.end(), own.begin(), own.end()) !=
            resources.end())
            reconfigure();
        if (std::any_of(resources.begin(), resources.end(), is_quota_resource))
            broker.configure_quotas(env, out);
        for (std::string const& resource : resources) {
            static constexpr std::string_view prefix = "topic ";
            if (!std::string_view(resource).starts_with(prefix))
                continue;
            if (auto const topic = image.topic(std::string_view(resource).substr(prefix.size()))) {
                replicas.on_topic_config(env, topic->id(), topics().config_of(*topic), out);
                throttle(*topic);
            }
        }
    }

public:
    void reconfigure()
    {
        KafkaVersion const version = broker.config_.version;
        auto const own = own_resources();
        ConfigMap merged = with_dynamic(version, broker.config_.server, image.configs(own[0]),
                                        image.configs(own[1]));
        if (merged == broker.server_)
            return;
        // A change is validated when it is requested. A restarted broker validates it again,
        // against its static configuration, and may then apply none of it (KAFKA-20890). ZooKeeper
        // mode has no such validation at startup.
        // Unlike Kafka, which then still applies the number of network threads, and validates
        // against the broker's metadata snapshot if one was written after the change.
        if (std::string const objection = reconfiguration_error(version, broker.server_, merged);
            !objection.empty() && !broker.config_.zookeeper) {
            out.note(words::NotReconfigured{objection});
            return;
        }
        // A dynamic value may equal the value that is already in effect.
        auto const previous_value = [&](std::string const& key) {
            auto const found = broker.server_.find(key);
            return found != broker.server_.end()
                       ? found->second
                       : find_key(key, Scope::broker)->default_in(version).value_or("");
        };
        bool const differs =
            merged.size() < broker.server_.size() ||
            std::any_of(
                merged.begin(), merged.end(),
                [&](auto const& entry) { return previous_value(entry.first) != entry.second; });
        broker.server_ = std::move(merged);
        BrokerConfig changed = resolve_broker_config(version, broker.server_);
        changed.segment_limits = broker.config_.broker->segment_limits;  // Set by the machine.
        broker.config_.broker = sim::share<BrokerConfig>(std::move(changed));
        replicas.set_config(broker.config_.broker);
        if (differs)
            out.note(words::BrokerStep::reconfigured);
        configure_logs();  // The broker's configuration is their default.
    }

    void configure_logs()
    {
        std::vector<TopicId> hosted;
        for_each_replica(
            [&](TopicPartition const partition) { hosted.push_back(partition.topic); });
        std::sort(hosted.begin(), hosted.end());
        hosted.erase(std::unique(hosted.begin(), hosted.end()), hosted.end());
        for (TopicId const id : hosted)
            if (auto const topic = image.topic(id))
                replicas.on_topic_config(env, id, topics().config_of(*topic), out);
    }

    void throttle(TopicView const& topic)
    {
        ConfigMap const& configs = image.topic_configs(topic.name());
        auto const list = [&](std::string_view key) {
            auto const found = configs.find(key);
            return found == configs.end() ? ThrottledPartitions{}
                                          : throttled_on(self, found->second);
        };
        replicas.set_throttled(topic.id(), list("leader.replication.throttled.replicas"),
                               list("follower.replication.throttled.replicas"));
    }
};

void Broker::configure_quotas(Env const& env, Out& out)
{
    quotas_.configure(image_);
    if (quotas_.enabled())
        replicas_.on_client_quotas(env, out);
}

void Broker::apply_broker_config(Env const& env, Out& out)
{
    MetadataPublisher{*this, env, out}.reconfigure();
}

// ZkConfigManager.startup
void Broker::apply_startup_throttles(Env const& env, Out& out)
{
    std::erase_if(startup_topics_, [&](std::string const& name) {
        auto const topic = image_.topic(name);
        if (topic)
            MetadataPublisher{*this, env, out}.throttle(*topic);
        return topic.has_value();
    });
}

// Applies the first image once the metadata has caught up and the logs have been read.
void Broker::maybe_publish_first(Env const& env, Out& out)
{
    if (life_ == Life::unregistered && may_serve_) {
        life_ = Life::serving;
        replicas_.open_port(env, out);
        MetadataPublisher{*this, env, out}.publish_roles();
        send_assignments_of_change(env, out);
        return begin_serving(env, out);
    }
    if (life_ != Life::recovering || !replicas_.may_load())
        return;
    life_ = may_serve_ ? Life::serving : Life::unregistered;
    configure_quotas(env, out);
    for (auto& service : services_)
        service->before_load(service_context(env, out));
    if (config_.zookeeper) {
        open_logs(env, out);
        start_services(env, out);
        return settle_services(env, out);
    }
    if (!serves())
        replicas_.close_port();
    MetadataPublisher{*this, env, out}.publish_all();
    if (serves())
        return begin_serving(env, out);
    // The image can still name this broker as leader, in the epochs of its previous session.
    publish_coordinators(env, out);
    // The controller accepts these with the previous broker epoch. If the disk was replaced, that
    // registration lacks the new directory, so the replicas go offline at once.
    send_assignments(env, out);
    look_at_directories(out);
}

void Broker::begin_serving(Env const& env, Out& out)
{
    start_services(env, out);
    publish_coordinators(env, out);
    settle_services(env, out);
    send_assignments(env, out);
    look_at_directories(out);
}

void Broker::on_metadata(Env const& env, MetadataImage const& image, MetadataDelta const& delta,
                         Out& out)
{
    for (auto& service : services_)
        if (serves() && service->defers_metadata(service_context(env, out), image, delta))
            return settle_services(env, out);
    std::vector<std::string> deleted;
    if (groups_.coordinates_anything())
        for (TopicId const id : delta.topics_deleted)
            if (auto const topic = image_.topic(id))
                deleted.emplace_back(topic->name());
    image_ = image;
    if (!has_roles())
        return;
    forget_topics(env, deleted, out);
    MetadataPublisher{*this, env, out}.publish(delta);
    if (!delta.partitions.empty())
        publish_coordinators(env, delta.partitions, out);
    if (serves())
        for (auto& service : services_)
            service->on_metadata(service_context(env, out), delta);
    settle(env, out);
    send_assignments_of_change(env, out);
    look_at_directories(out);
}

// TopicDelta.localChanges omits the directory of a replica that a reassignment has added. The
// record that completes the reassignment makes up for it.
void Broker::send_assignments_of_change(Env const& env, Out& out)
{
    for (AssignedReplica const& replica : replicas_.take_assignments()) {
        PartitionRegistration const* const partition = image_.partition(replica.partition);
        if (partition == nullptr)
            continue;
        if (!contains(partition->adding, config_.id) ||
            (!partition->directory_of(config_.id).reserved() &&
             proposed_fix(config_.switches[rule::reassignment_keeps_leader])))
            assignments_.assign(replica.partition, replica.directory);
    }
    assignments_.send(env, image_, out);
}

}  // namespace odradek::kafka
