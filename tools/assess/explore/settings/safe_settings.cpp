#include "tools/assess/explore/settings/safe_settings.h"

#include <algorithm>
#include <cmath>
#include <concepts>
#include <cstdlib>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/keys.h"
#include "model/base/config/librdkafka.h"
#include "model/base/config/server_config.h"
#include "model/base/versions/metadata_version.h"
#include "model/causes/user_settings.h"
#include "model/scenario/extensions.h"
#include "model/scenario/named_subject.h"
#include "model/scenario/units.h"
#include "tools/assess/explore/settings/consumer_load.h"
#include "tools/assess/explore/settings/safe_layout.h"

namespace odradek::cli::explore {

namespace {

using kafka::ConfigMap;
using kafka::Scenario;
using Tier = SafeSetting::Tier;

constexpr char const* reassignment = "a running cluster needs a reassignment";

// Where a group of settings is. `edit` does nothing in a scenario without that place.
template <class Part>
struct SettingsPlace {
    std::string name;
    std::string pointer;
    std::function<void(Scenario&, std::function<void(Part&)> const&)> edit;
    kafka::NamedSubject subject{};

    template <class Member>
    SettingsPlace<ConfigMap> config(char const* field, Member member) const
    {
        return {name, pointer + "/" + field,
                [outer = edit, member](Scenario& in, auto const& change) {
                    outer(in, [&](Part& part) { change(std::invoke(member, part)); });
                },
                subject};
    }
};

template <class Item>
SettingsPlace<Item> place_of_item(std::string const& kind, Item const& item,
                                  std::vector<Item> Scenario::* list)
{
    kafka::NamedSubject subject;
    (std::same_as<Item, kafka::Topic> ? subject.topic : subject.workload) = item.name;
    return {kind + " " + item.name,
            item.source.pointer.empty() ? fmt::format("/{}s/{}", kind, item.name)
                                        : item.source.pointer,
            [name = item.name, list](Scenario& in, auto const& change) {
                if (auto found = std::ranges::find(in.*list, name, &Item::name);
                    found != (in.*list).end())
                    change(*found);
            },
            subject};
}

template <class Kind>
SettingsPlace<Kind> place_of_kind(SettingsPlace<kafka::Workload> const& workload)
{
    return {workload.name, workload.pointer,
            [outer = workload.edit](Scenario& in, auto const& change) {
                outer(in, [&](kafka::Workload& found) {
                    if (auto* const kind = std::get_if<Kind>(&found.is))
                        change(*kind);
                });
            },
            workload.subject};
}

// Most settings are too low. One that is too high has the opposite price.
std::string price_of_change(std::string const& key, std::string const& value,
                            std::string const& wanted, std::string const& price_of_raising)
{
    if (std::atoll(value.c_str()) <= std::atoll(wanted.c_str()))
        return price_of_raising;
    if (key == "min.insync.replicas" || key.ends_with(".min.isr"))
        return fmt::format("an acknowledged write can have only {} copies instead of {}", wanted,
                           value);
    if (key.ends_with(".replication.factor"))
        return fmt::format("a record has {} copies instead of {}", wanted, value);
    return price_of_raising;
}

class SafeSettingList {
public:
    explicit SafeSettingList(Scenario const& scenario) : scenario_(scenario)
    {
        for (kafka::Workload const& workload : scenario.workloads)
            for (std::string const& topic : kafka::declared_outputs(workload)) {
                if (writes_transactions(workload))
                    transactional_topics_.insert(topic);
                if (std::ranges::count(scenario.topics, topic, &kafka::Topic::name) == 0)
                    creates_topics_ = true;
            }
    }

    std::vector<SafeSetting> collect() &&
    {
        add_servers();
        Scenario grown = scenario_;
        for (SafeSetting const& setting : settings_)
            setting.apply(grown);
        add_server_config();
        for (kafka::Topic const& topic : scenario_.topics)
            add_topic(topic, grown.cluster);
        for (kafka::Workload const& workload : scenario_.workloads)
            add_workload(workload);
        add_features();
        for (kafka::explain::UserSetting& setting : kafka::explain::user_settings(scenario_))
            if (!decided_.contains(setting.pointer) &&
                (!setting.is_deliberate || setting.value.empty()))
                settings_.push_back(
                    {setting,
                     setting.is_deliberate || setting.key.ends_with("cleanup.policy")
                         ? Tier::application
                         : Tier::revert,
                     "", "", setting.subject});
        std::ranges::stable_sort(settings_, {}, &SafeSetting::tier);
        return std::move(settings_);
    }

private:
    template <class Part, class Edit>
    SafeSetting& add(SettingsPlace<Part> const& place, std::string const& key, std::string value,
                     std::string replacement, Edit edit)
    {
        return settings_.emplace_back(SafeSetting{
            {key, std::move(value), std::move(replacement), place.name, place.pointer + "/" + key,
             [outer = place.edit, edit](Scenario& in) { outer(in, edit); }},
            Tier::usual,
            "",
            "",
            place.subject});
    }

    // Adds a change unless the key has the wanted value. Either way, the key is never reverted.
    void require(SettingsPlace<ConfigMap> const& place, std::string const& key,
                 std::string const& value, std::string const& wanted,
                 SafeSetting const& traits = {})
    {
        if (traits.tier == Tier::usual)
            decided_.insert(place.pointer + "/" + key);
        if (value == wanted)
            return;
        SafeSetting& setting = add(place, key, value, wanted,
                                   [key, wanted](ConfigMap& config) { config[key] = wanted; });
        setting.tier = traits.tier;
        setting.price = price_of_change(key, value, wanted, traits.price);
        setting.operation = traits.operation;
    }

    std::string value_of(ConfigMap const& config, std::string const& key, kafka::Scope scope) const
    {
        if (kafka::uses_librdkafka(config))
            return kafka::librdkafka_value(config, scope, key);
        auto const found = config.find(key);
        return found != config.end()
                   ? found->second
                   : kafka::find_key(key, scope)->default_in(scenario_.run.kafka).value_or("");
    }

    static SettingsPlace<kafka::ClusterSpec> cluster_place(std::string name,
                                                           std::string const& path)
    {
        return {std::move(name), "/cluster" + path,
                [](Scenario& in, auto const& change) { change(in.cluster); }};
    }

    template <class Select>
    void add_role(std::string const& name, std::string const& path, std::int32_t count,
                  bool needs_racks, Select role)
    {
        auto const place = cluster_place(name, path);
        auto const& spec = role(scenario_.cluster);
        if (std::int32_t const more = spec.count + usual_copies - count; count < usual_copies)
            add(place, "count", std::to_string(spec.count), std::to_string(more),
                [role, more](kafka::ClusterSpec& in) { role(in).count = more; })
                .operation = path.ends_with("controllers")
                                 ? "a running cluster needs more voters, which a static quorum, "
                                   "such as Strimzi's, cannot get"
                                 : "a running cluster needs more servers";
        auto const text = [](RackNames const& racks) {
            return fmt::format("[{}]", fmt::join(racks, ","));
        };
        if (RackNames const racks = three_racks(scenario_.cluster); needs_racks)
            add(place, "racks", text(spec.racks), text(racks),
                [role, racks](kafka::ClusterSpec& in) { role(in).racks = racks; })
                .operation = "a running cluster must move servers and their data";
    }

    void add_servers()
    {
        kafka::ClusterSpec const& cluster = scenario_.cluster;
        auto const& brokers = cluster.brokers;
        auto const& controllers = cluster.controllers;
        auto const racks =
            std::ssize(servers_by_rack(brokers.racks, std::max(brokers.count, usual_copies)));
        add_role("the brokers", "/brokers", brokers.initial_count(),
                 (racks != 0 && racks < usual_copies) ||
                     (controllers.combined && has_rack_with_half(brokers.racks, controllers.count)),
                 [](auto& in) -> auto& { return in.brokers; });
        if (auto const& ensemble = cluster.zookeeper)
            add_role("ZooKeeper", "/zookeeper", ensemble->count,
                     has_rack_with_half(ensemble->racks, ensemble->count),
                     [](auto& in) -> auto& { return *in.zookeeper; });
        else
            add_role("the controllers", "/controllers", controllers.count,
                     has_rack_with_half(controllers.racks, controllers.count),
                     [](auto& in) -> auto& { return in.controllers; });
        if (controllers.initial_voters.value_or(usual_copies) < usual_copies)
            add(cluster_place("the controllers", "/controllers"), "initialVoters",
                std::to_string(*controllers.initial_voters), "",
                [](kafka::ClusterSpec& in) { in.controllers.initial_voters.reset(); })
                .operation = "a running cluster must add the voters";
    }

    // Covers the cluster's configuration, and each server that overrides the key.
    void require_on_servers(std::string const& key, std::string const& wanted,
                            SafeSetting const& traits = {})
    {
        if (!kafka::find_key(key, kafka::Scope::broker)->exists_in(scenario_.run.kafka))
            return;
        kafka::ClusterSpec const& cluster = scenario_.cluster;
        require(cluster_place("the cluster", "").config("config", &kafka::ClusterSpec::config), key,
                value_of(cluster.config, key, kafka::Scope::broker), wanted, traits);
        for (auto const& role : {std::pair{"broker", &kafka::ClusterSpec::broker_config},
                                 {"controller", &kafka::ClusterSpec::controller_config}})
            for (auto const& node : cluster.*role.second)
                if (node.second.contains(key))
                    require(
                        {fmt::format("{} {}", role.first, node.first),
                         fmt::format("/cluster/nodeConfig/{}:{}", role.first, node.first),
                         [nodes = role.second, id = node.first](Scenario& in, auto const& change) {
                             change((in.cluster.*nodes)[id]);
                         }},
                        key, node.second.at(key), wanted, traits);
    }

    void add_server_config()
    {
        SafeSetting const replicas{{}, Tier::usual, "more disk space", reassignment};
        auto const require_internal = [&](std::string const& prefix) {
            require_on_servers(prefix + ".replication.factor", "3", replicas);
            require_on_servers(prefix + ".min.isr", "2",
                               {{},
                                Tier::usual,
                                min_isr_.price,
                                "in a running cluster, also alter the existing internal topic"});
        };
        require_on_servers("min.insync.replicas", "2", min_isr_);
        require_on_servers("unclean.leader.election.enable", "false", clean_elections_);
        require_on_servers("offsets.topic.replication.factor", "3", replicas);
        decided_.insert("/cluster/config/default.replication.factor");
        if (creates_topics_)
            require_on_servers("default.replication.factor", "3", replicas);
        require_internal("transaction.state.log");
        if (kafka::uses_share_groups(scenario_))
            require_internal("share.coordinator.state.topic");
        if (kafka::uses_tiered_storage(scenario_))
            require_internal("rlmm.config.remote.log.metadata.topic");
    }

    void add_topic(kafka::Topic const& topic, kafka::ClusterSpec const& grown)
    {
        auto const place = place_of_item("topic", topic, &Scenario::topics);
        kafka::Topic spread = topic;
        spread_assignment(spread, grown);
        decided_.insert(place.pointer + "/replicationFactor");
        if (spread != topic) {
            auto const edit = [grown](kafka::Topic& in) { spread_assignment(in, grown); };
            bool const grows = topic.replication_factor < usual_copies;
            SafeSetting& setting =
                grows ? add(place, "replicationFactor", std::to_string(topic.replication_factor),
                            "3", edit)
                      : add(place, "assignment", "", "spread over the racks", edit);
            setting.price = grows ? "more disk space" : "traffic between racks";
            setting.operation = reassignment;
        }
        auto const config = place.config("config", &kafka::Topic::config);
        for (auto const& [key, value] : topic.config)
            if (key == "min.insync.replicas")
                require(config, key, value, "2", min_isr_);
            else if (key == "unclean.leader.election.enable")
                require(config, key, value, "false", clean_elections_);
    }

    void add_producer(SettingsPlace<ConfigMap> const& place, ConfigMap const& overrides)
    {
        // Kafka's limit for an idempotent producer: a broker remembers five of its batches.
        constexpr std::int32_t max_in_flight = 5;
        auto const config = kafka::resolve_producer_config(scenario_.run.kafka, overrides);
        auto const spelling = [&](char const* key) {
            return kafka::librdkafka_spelling(overrides, kafka::Scope::producer, key);
        };
        auto const set = [&](char const* key, char const* wanted) {
            require(place, spelling(key), value_of(overrides, key, kafka::Scope::producer), wanted);
        };
        decided_.insert(place.pointer + "/" + spelling("acks"));
        if (config.acks != kafka::Acks::all)
            set("acks", "all");
        set("enable.idempotence", "true");
        if (config.retries == 0)
            set("retries", "2147483647");
        // With idempotence, librdkafka lowers its default by itself.
        if (config.max_in_flight_requests_per_connection > max_in_flight &&
            overrides.contains(spelling("max.in.flight.requests.per.connection")))
            set("max.in.flight.requests.per.connection", "5");
    }

    // librdkafka sends a backlog in batches of this size, and never splits a refused one.
    void add_batch_size(SettingsPlace<ConfigMap> const& place,
                        kafka::ProducerWorkload const& producer)
    {
        if (!kafka::uses_librdkafka(producer.config))
            return;
        kafka::KafkaVersion const version = scenario_.run.kafka;
        kafka::BrokerConfig const broker =
            kafka::resolve_broker_config(version, scenario_.cluster.config);
        std::int32_t const size =
            kafka::resolve_producer_config(version, producer.config).batch_size;
        std::int32_t limit = size;
        for (std::string const& name : producer.topics) {
            auto const topic = std::ranges::find(scenario_.topics, name, &kafka::Topic::name);
            ConfigMap const own = topic == scenario_.topics.end() ? ConfigMap{} : topic->config;
            limit = std::min(limit,
                             kafka::resolve_topic_config(version, own, broker)->max_message_bytes);
        }
        if (limit < size && limit > 0)
            require(place, "batch.size", std::to_string(size), std::to_string(limit));
    }

    void add_read_rules(SettingsPlace<ConfigMap> const& place, ConfigMap const& config,
                        kafka::Scope scope, std::vector<std::string> const& topics)
    {
        auto const set = [&](char const* name, char const* wanted, char const* price) {
            std::string const key =
                std::string{scope == kafka::Scope::group ? "share." : ""} + name;
            if (kafka::find_key(key, scope)->exists_in(scenario_.run.kafka))
                require(place, key, value_of(config, key, scope), wanted, {{}, Tier::usual, price});
        };
        set("auto.offset.reset", "earliest", "a new group reads the whole topic");
        if (std::ranges::any_of(transactional_topics_, [&](std::string const& topic) {
                return topics.empty() || std::ranges::count(topics, topic) != 0;
            }))
            set("isolation.level", "read_committed", "an open transaction delays the reads");
    }

    void add_partitions(std::vector<std::string> const& topics, std::int32_t wanted)
    {
        for (kafka::Topic const& topic : scenario_.topics) {
            if (std::ranges::count(topics, topic.name) == 0 || topic.partitions >= wanted)
                continue;
            auto const place = place_of_item("topic", topic, &Scenario::topics);
            std::erase_if(settings_, [&](SafeSetting const& other) {
                return other.pointer == place.pointer + "/partitions" &&
                       std::stoi(other.replacement) <= wanted;
            });
            if (std::ranges::count(settings_, place.pointer + "/partitions",
                                   &SafeSetting::pointer) != 0)
                continue;  // Another group needs even more.
            SafeSetting& setting =
                add(place, "partitions", std::to_string(topic.partitions), std::to_string(wanted),
                    [wanted](kafka::Topic& in) { grow_topic(in, wanted); });
            setting.tier = Tier::further;
            setting.price = "keys move to other partitions, which interrupts their order";
            setting.operation = "a running cluster must add the partitions";
        }
    }

    // For a group that cannot keep up. The changes aim at members that are busy half of the time,
    // which leaves room for uneven partitions and for a backlog.
    template <class Consumer>
    void add_capacity(kafka::Workload const& workload, Consumer const& consumer,
                      SettingsPlace<ConfigMap> const& place, ConfigMap const& config)
    {
        constexpr std::int32_t max_members = 100;
        constexpr std::int32_t small_poll = 10;
        if (!consumer.processing)
            return;
        auto const own = place_of_item("workload", workload, &Scenario::workloads);
        std::string const poll = value_of(config, "max.poll.records", kafka::Scope::consumer);
        sim::Duration const each = mean_of(*consumer.processing);
        double const needed = 2 * records_per_second(scenario_, consumer.topics) *
                              static_cast<double>(each.ns) / 1e9 /
                              (consumer.per_record ? 1 : std::stod(poll));
        auto const wanted =
            static_cast<std::int32_t>(std::ceil(std::min<double>(needed, max_members)));
        // The members of a share group need no partitions of their own.
        bool const shares = kafka::share_spec_of(workload) != nullptr;
        if (!shares)
            add_partitions(consumer.topics, wanted);
        std::int32_t const partitions = most_partitions(scenario_, consumer.topics);
        if (std::int32_t const members = std::min(std::max(partitions, wanted), max_members);
            workload.count < members) {
            SafeSetting& setting =
                add(own, "members", std::to_string(workload.count), std::to_string(members),
                    [members](kafka::Workload& in) { in.count = members; });
            setting.tier = Tier::further;
            setting.price = "more instances";
        }
        if (consumer.per_record && std::stoll(poll) > small_poll)
            require(place, "max.poll.records", poll, std::to_string(small_poll),
                    {{}, Tier::further, "more polls"});
        double const working = shares ? workload.count : std::min(workload.count, partitions);
        if (needed <= working)
            return;
        sim::Duration const shorter = scaled_roughly(each, working / needed);
        add(place_of_kind<Consumer>(own),
            consumer.per_record ? "processingPerRecord" : "processing",
            consumer.processing->kind == kafka::DurationSpec::Kind::constant
                ? kafka::duration_text(each)
                : "",
            kafka::duration_text(shorter),
            [shorter](Consumer& in) {
                if (in.processing)
                    in.processing = kafka::DurationSpec::constant(shorter);
            })
            .tier = Tier::application;
    }

    void add_reader(kafka::Workload const& workload, kafka::ReaderWorkload const& reader)
    {
        using Pattern = kafka::GroupSpec::Pattern;
        auto const place = place_of_kind<kafka::ReaderWorkload>(
            place_of_item("workload", workload, &Scenario::workloads));
        auto const config =
            place.config(kafka::config_field_of(reader.config), &kafka::ReaderWorkload::config);
        if (kafka::uses_librdkafka(reader.config) && reader.group &&
            reader.group->commit == kafka::GroupSpec::Commit::automatic)
            require(config, "enable.auto.offset.store",
                    value_of(reader.config, "enable.auto.offset.store", kafka::Scope::consumer),
                    "false",
                    {{}, Tier::usual, "the application must store each offset after processing"});
        if (reader.share) {
            std::string const& group = reader.share->group;
            auto const found = scenario_.groups.find(group);
            add_read_rules(
                {"group " + group, "/groups/" + group + "/config",
                 [group](Scenario& in, auto const& change) { change(in.groups[group]); }},
                found == scenario_.groups.end() ? ConfigMap{} : found->second, kafka::Scope::group,
                reader.topics);
        } else {
            add_read_rules(config, reader.config, kafka::Scope::consumer, reader.topics);
        }
        if (reader.group || reader.share)
            add_capacity(workload, reader, config, reader.config);
        if (reader.group && reader.group->pattern != Pattern::at_least_once)
            add(place, "pattern",
                reader.group->pattern == Pattern::at_most_once ? "at-most-once"
                                                               : "commit-after-poll",
                "at-least-once",
                [](kafka::ReaderWorkload& in) { in.group->pattern = Pattern::at_least_once; })
                .price = "records are repeated after a crash";
    }

    void add_workload(kafka::Workload const& workload)
    {
        using Transform = kafka::TransformWorkload;
        auto const place = place_of_item("workload", workload, &Scenario::workloads);
        if (!workload.bootstrap.empty() && std::ssize(workload.bootstrap) < usual_copies)
            add(place, "bootstrap", fmt::format("[{}]", fmt::join(workload.bootstrap, ",")), "",
                [](kafka::Workload& in) { in.bootstrap.clear(); })
                .operation = "list at least three brokers in bootstrap.servers";
        if (auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is)) {
            auto const config = place_of_kind<kafka::ProducerWorkload>(place).config(
                kafka::config_field_of(producer->config), &kafka::ProducerWorkload::config);
            add_producer(config, producer->config);
            add_batch_size(config, *producer);
        }
        if (auto const* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is))
            add_reader(workload, *reader);
        auto const* const transform = std::get_if<Transform>(&workload.is);
        if (transform == nullptr)
            return;
        auto const own = place_of_kind<Transform>(place);
        auto const consumer = own.config("consumerConfig", &Transform::consumer_config);
        add_producer(own.config("producerConfig", &Transform::producer_config),
                     transform->producer_config);
        add_read_rules(consumer, transform->consumer_config, kafka::Scope::consumer,
                       transform->topics);
        add_capacity(workload, *transform, consumer, transform->consumer_config);
        if (transform->pattern == Transform::Pattern::at_most_once)
            add(own, "pattern", "at-most-once", "at-least-once", [](Transform& in) {
                in.pattern = Transform::Pattern::at_least_once;
            }).price = "records are repeated after a crash";
        if (!transform->rewinds)
            add(own, "afterAbort", "go-on", "rewind", [](Transform& in) { in.rewinds = true; });
    }

    void add_features()
    {
        ConfigMap const& features = scenario_.cluster.features;
        auto const cluster = cluster_place("the cluster", "");
        kafka::FeatureLevels levels = kafka::feature_levels(scenario_.run.kafka, features);
        for (std::string const name : {"kraft.version", "eligible.leader.replicas.version"})
            if (!scenario_.cluster.zookeeper &&
                kafka::supported_feature_level(scenario_.run.kafka, name).value_or(0) >= 1)
                require(cluster.config("features", &kafka::ClusterSpec::features), name,
                        features.contains(name) ? features.at(name) : std::to_string(levels[name]),
                        "1", {{}, Tier::further, "", "a running cluster needs a feature upgrade"});
        require_on_servers("log.flush.interval.messages", "1",
                           {{}, Tier::further, "every write waits for the disk"});
    }

    SafeSetting min_isr_{{}, Tier::usual, "writes stop while only one replica is in sync"};
    SafeSetting clean_elections_{{}, Tier::usual, "a partition waits for an in-sync replica"};
    Scenario const& scenario_;
    std::set<std::string> transactional_topics_;
    bool creates_topics_{false};
    std::set<std::string> decided_;  // The pointers of settings that must not be reverted.
    std::vector<SafeSetting> settings_;
};

}  // namespace

SafeSetting merge_settings(std::vector<SafeSetting> parts)
{
    SafeSetting merged = parts.front();
    merged.apply = [all = std::move(parts)](Scenario& scenario) {
        for (SafeSetting const& part : all)
            part.apply(scenario);
    };
    return merged;
}

bool writes_transactions(kafka::Workload const& workload)
{
    auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
    auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is);
    return (producer != nullptr && producer->config.contains("transactional.id")) ||
           (transform != nullptr &&
            transform->pattern == kafka::TransformWorkload::Pattern::exactly_once);
}

std::vector<SafeSetting> safe_settings(Scenario const& scenario)
{
    return SafeSettingList(scenario).collect();
}

}  // namespace odradek::cli::explore
