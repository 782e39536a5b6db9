#include "model/causes/user_settings.h"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <limits>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/config/keys.h"
#include "model/base/config/librdkafka.h"
#include "model/base/versions/metadata_version.h"

namespace odradek::kafka::explain {

namespace {

// Other parts of a scenario refer to these, so it would be invalid without them.
constexpr std::string_view structural_keys =
    "log.dirs log.dir metadata.log.dir broker.rack transactional.id group.id client.id "
    "share.acknowledgement.mode remote.storage.enable remote.log.storage.system.enable";
constexpr std::string_view deliberate_values =
    "min.insync.replicas=2 default.replication.factor=3 auto.offset.reset=earliest "
    "share.auto.offset.reset=earliest isolation.level=read_committed "
    "share.isolation.level=read_committed enable.auto.commit=false group.protocol=consumer "
    "enable.idempotence=true enable.auto.offset.store=false";
// Reverting one of these moves a coordinator to another broker, which may just miss the fault.
constexpr std::string_view placement_keys =
    "offsets.topic.num.partitions transaction.state.log.num.partitions "
    "share.coordinator.state.topic.num.partitions "
    "rlmm.config.remote.log.metadata.topic.num.partitions";
// The periods of background tasks, in time or in bytes. Unlike a timeout or a retention limit, a
// period decides when something happens, but not whether.
constexpr std::string_view period_keys =
    "auto.commit.interval.ms metadata.max.age.ms log.initial.task.delay.ms log.cleaner.backoff.ms "
    "log.retention.check.interval.ms log.segment.delete.delay.ms file.delete.delay.ms "
    "segment.ms log.roll.ms log.roll.hours segment.bytes log.segment.bytes "
    "offsets.topic.segment.bytes transaction.state.log.segment.bytes "
    "share.coordinator.state.topic.segment.bytes metadata.log.segment.bytes "
    "metadata.log.segment.ms metadata.log.max.snapshot.interval.ms "
    "metadata.log.max.record.bytes.between.snapshots offsets.retention.check.interval.ms "
    "leader.imbalance.check.interval.seconds unclean.leader.election.interval.ms "
    "transaction.abort.timed.out.transaction.cleanup.interval.ms "
    "transaction.remove.expired.transaction.cleanup.interval.ms "
    "remote.log.manager.task.interval.ms share.coordinator.state.topic.prune.interval.ms "
    "share.coordinator.cold.partition.snapshot.interval.ms "
    "group.consumer.regex.refresh.interval.ms "
    "replica.high.watermark.checkpoint.interval.ms log.flush.offset.checkpoint.interval.ms "
    "log.flush.start.offset.checkpoint.interval.ms";

// The settings that are fields of the scenario, and have no row among Kafka's keys.
constexpr std::pair<std::string_view, std::string_view> field_mechanisms[] = {
    {"loadBalancer", "the address through which clients reach the brokers"},
    {"startupProbe", "how long a broker may take to start before the supervisor kills it"},
    {"livenessProbe", "when the supervisor kills a broker that does not respond"},
    {"replicationFactor", "how many brokers have a copy of each partition"},
    {"sharedId", "whether the producers use one transactional.id, and so fence each other"},
    {"transactions", "when the producer ends a transaction, and how"},
    {"work", "whether a consumer goes on polling while its records are processed"},
    {"processing", "how long a consumer works between two polls"},
    {"processingPerRecord", "how long a consumer works on each record"},
    {"processingByTopic", "how long a consumer works on the records of each topic"},
};

// Turns the description of a key into a part of a sentence.
std::string mechanism_of(ConfigKey const& key)
{
    std::string text{key.doc.substr(0, std::min(key.doc.find("; "), key.doc.rfind('.')))};
    if (text.size() > 1 && text[0] >= 'A' && text[0] <= 'Z' && (text[1] < 'A' || text[1] > 'Z'))
        text[0] = static_cast<char>(text[0] - 'A' + 'a');
    return text;
}

// A part of a scenario. `find` locates it in any copy, and returns null if the copy lacks it.
template <class Part>
struct ScenarioPart {
    std::string place;
    std::string pointer;
    std::function<Part*(Scenario&)> find;
    NamedSubject subject{};

    template <class Select>
    auto select(std::string const& path, Select selected) const
    {
        using Inner = std::remove_pointer_t<std::invoke_result_t<Select, Part&>>;
        return ScenarioPart<Inner>{place, pointer + path,
                                   [outer = find, selected](Scenario& in) {
                                       Part* const part = outer(in);
                                       return part == nullptr ? nullptr : selected(*part);
                                   },
                                   subject};
    }

    template <class Member>
    auto field(std::string const& name, Member member) const
    {
        return select("/" + name, [member](Part& part) { return &(part.*member); });
    }
};

template <class Item>
Item* item_at(std::vector<Item>& items, std::size_t index)
{
    return index < items.size() ? &items[index] : nullptr;
}

template <class Item>
Item* item_named(std::vector<Item>& items, std::string const& name, std::size_t likely_index)
{
    if (Item* const item = item_at(items, likely_index); item != nullptr && item->name == name)
        return item;
    auto const found = std::ranges::find(items, name, &Item::name);
    return found == items.end() ? nullptr : &*found;
}

template <class Key>
ConfigMap* config_at(std::map<Key, ConfigMap>& configs, Key const& key)
{
    auto const found = configs.find(key);
    return found == configs.end() ? nullptr : &found->second;
}

std::string escaped_for_pointer(std::string const& name)
{
    std::string escaped;
    for (char const c : name)
        escaped += c == '~' ? "~0" : c == '/' ? "~1" : std::string(1, c);
    return escaped;
}

class SettingCollector {
public:
    explicit SettingCollector(Scenario scenario) : scenario_(std::move(scenario)) {}

    std::vector<UserSetting> collect() &&
    {
        add_cluster();
        add_field(ScenarioPart<kafka::Network>{"the network", "/network",
                                               [](Scenario& in) { return &in.network; }},
                  "loadBalancer", &kafka::Network::load_balancer);
        for (std::size_t i = 0; i < scenario_.topics.size(); ++i) {
            std::string const& name = scenario_.topics[i].name;
            std::string const& pointer = scenario_.topics[i].source.pointer;
            add_topic({"", pointer.empty() ? "/topics/" + name : pointer,
                       [name, i](Scenario& in) { return item_named(in.topics, name, i); }});
        }
        for (auto const& group : scenario_.groups)
            add_config({"group " + group.first,
                        "/groups/" + escaped_for_pointer(group.first) + "/config",
                        [name = group.first](Scenario& in) { return config_at(in.groups, name); },
                        {.group = group.first}},
                       Scope::group);
        for (std::size_t i = 0; i < scenario_.quotas.size(); ++i) {
            ScenarioPart<QuotaSpec> const quota{
                "the quotas", fmt::format("/quotas/{}", i),
                [i](Scenario& in) { return item_at(in.quotas, i); }};
            add_config(quota.field("config", &QuotaSpec::config), Scope::quota);
        }
        for (std::size_t i = 0; i < scenario_.workloads.size(); ++i) {
            std::string const& name = scenario_.workloads[i].name;
            add_workload({"workload " + name,
                          "/workloads/" + name,
                          [name, i](Scenario& in) { return item_named(in.workloads, name, i); },
                          {.workload = name}});
        }
        for (std::size_t i = 0; i < scenario_.timeline.size(); ++i)
            add_step({"a config step", fmt::format("/timeline/{}/with", i),
                      [i](Scenario& in) { return item_at(in.timeline, i); }});
        return std::move(settings_);
    }

private:
    template <class Part, class Revert>
    UserSetting& add(ScenarioPart<Part> const& part, std::string const& key,
                     std::string const& value, Revert revert)
    {
        auto const apply = [find = part.find, revert](Scenario& in) {
            if (Part* const found = find(in))
                revert(*found);
        };
        UserSetting& setting = settings_.emplace_back(UserSetting{
            {key, value, "", part.place, part.pointer + "/" + key, apply}, false, part.subject});
        for (auto const& [field, mechanism] : field_mechanisms)
            if (field == key)
                setting.mechanism = mechanism;
        return setting;
    }

    UserSetting& add_key(ScenarioPart<ConfigMap> const& part, std::string const& key,
                         std::string const& value)
    {
        return add(part, key, value, [key](ConfigMap& config) { config.erase(key); });
    }

    template <class Part, class Field>
    void add_field(ScenarioPart<Part> const& part, std::string const& name, Field Part::* member,
                   bool is_deliberate = false)
    {
        Part const* const found = part.find(scenario_);
        if (found == nullptr || found->*member == Field{})
            return;
        auto const reset = [member](Part& in) { in.*member = Field{}; };
        add(part, name, std::is_same_v<Field, bool> ? "true" : "", reset).is_deliberate =
            is_deliberate;
    }

    void add_config(ScenarioPart<ConfigMap> const& part, Scope scope)
    {
        ConfigMap const* const config = part.find(scenario_);
        if (config == nullptr)
            return;
        for (auto const& [name, value] : *config) {
            ConfigKey const* const key = find_key(name, scope);
            // The default of a topic's key can override another value on the brokers.
            bool const is_inert =
                key != nullptr && (key->fidelity == Fidelity::no_effect ||
                                   (key->default_in(scenario_.run.kafka) == value &&
                                    !scenario_.cluster.config.contains(key->broker_synonym)));
            if (is_inert || lists_name(structural_keys, name))
                continue;
            UserSetting& setting = add_key(part, name, value);
            setting.is_deliberate =
                is_deliberate_value(name, value) || lists_name(placement_keys, name);
            if (key != nullptr)
                describe_key(setting, *key, part);
        }
    }

    template <class Client>
    void add_client_config(ScenarioPart<Client> const& client, Scope scope)
    {
        Client const* const found = client.find(scenario_);
        if (found == nullptr)
            return;
        auto const part = client.field(config_field_of(found->config), &Client::config);
        if (!uses_librdkafka(found->config))
            return add_config(part, scope);
        for (auto const& [name, value] : ConfigMap{found->config}) {
            LibrdkafkaConfigKey const* const key = find_librdkafka_config_key(name, scope);
            if (key == nullptr || lists_name(structural_keys, name))
                continue;
            ConfigMap others = found->config;
            others.erase(name);
            std::string const usual = librdkafka_value(others, scope, name);
            if (usual == value)
                continue;
            UserSetting& setting = add_key(part, name, value);
            setting.is_deliberate = is_deliberate_value(key->name(), value);
            setting.mechanism = key->mechanism;
            setting.default_value = usual;
        }
    }

    void describe_key(UserSetting& setting, ConfigKey const& key,
                      ScenarioPart<ConfigMap> const& part) const
    {
        setting.mechanism = mechanism_of(key);
        setting.default_value = key.default_in(scenario_.run.kafka).value_or("");
        if (!lists_name(period_keys, setting.key))
            return;
        std::int64_t const period = std::max(std::atoll(setting.value.c_str()), 1LL);
        std::int64_t const usual = setting.default_value.empty()
                                       ? std::numeric_limits<std::int32_t>::max()
                                       : std::atoll(setting.default_value.c_str());
        if (period < usual)
            setting.slow_down = [find = part.find, name = setting.key, period,
                                 usual](Scenario& in, std::int64_t factor) {
                if (ConfigMap* const config = find(in))
                    (*config)[name] = std::to_string(std::min(period * factor, usual));
            };
    }

    void add_cluster()
    {
        ScenarioPart<ClusterSpec> const cluster{"the cluster", "/cluster",
                                                [](Scenario& in) { return &in.cluster; }};
        add_config(cluster.field("config", &ClusterSpec::config), Scope::broker);
        add_features(cluster.field("features", &ClusterSpec::features));
        auto const add_nodes = [&](std::string_view role, auto configs, Scope scope) {
            for (auto const& node : scenario_.cluster.*configs)
                add_config({fmt::format("{} {}", role, node.first),
                            fmt::format("/cluster/nodeConfig/{}:{}", role, node.first),
                            [configs, id = node.first](Scenario& in) {
                                return config_at(in.cluster.*configs, id);
                            }},
                           scope);
        };
        add_nodes("broker", &ClusterSpec::broker_config, Scope::broker);
        add_nodes("controller", &ClusterSpec::controller_config, Scope::controller);
        ScenarioPart<SupervisorSpec> const supervisor{
            "the supervisor", "/cluster/supervisor",
            [](Scenario& in) { return in.cluster.supervisor ? &*in.cluster.supervisor : nullptr; }};
        add_field(supervisor, "startupProbe", &SupervisorSpec::startup_probe);
        add_field(supervisor, "livenessProbe", &SupervisorSpec::liveness_probe);
    }

    // Only levels below the default count: the scenario can depend on a feature that it enables.
    void add_features(ScenarioPart<ConfigMap> const& part)
    {
        ConfigMap const& features = scenario_.cluster.features;
        MetadataVersion const latest = latest_metadata_version(scenario_.run.kafka);
        for (auto const& [name, level] : feature_levels(scenario_.run.kafka, features))
            if (features.contains(name) && level < default_feature_level(latest, name))
                add_key(part, name, features.at(name)).mechanism =
                    "which version of that protocol the cluster uses";
    }

    void add_topic(ScenarioPart<Topic> part)
    {
        constexpr std::int32_t usual_replicas = 3;
        Topic const* const topic = part.find(scenario_);
        if (topic == nullptr)
            return;
        part.place = "topic " + topic->name;
        part.subject.topic = topic->name;
        add_config(part.field("config", &Topic::config), Scope::topic);
        auto const replicate = [](Topic& in) { in.replication_factor = usual_replicas; };
        if (topic->assignment.empty() && topic->replication_factor < usual_replicas &&
            scenario_.cluster.brokers.initial_count() >= usual_replicas)
            add(part, "replicationFactor", std::to_string(topic->replication_factor), replicate)
                .replacement = std::to_string(usual_replicas);
    }

    template <class Kind>
    static ScenarioPart<Kind> of_kind(ScenarioPart<Workload> const& workload)
    {
        return workload.select("", [](Workload& in) { return std::get_if<Kind>(&in.is); });
    }

    template <class Consumer>
    void add_processing(ScenarioPart<Consumer> const& part)
    {
        if (Consumer const* const consumer = part.find(scenario_))
            add_field(part, consumer->per_record ? "processingPerRecord" : "processing",
                      &Consumer::processing, true);
    }

    void add_workload(ScenarioPart<Workload> const& workload)
    {
        auto const producer = of_kind<ProducerWorkload>(workload);
        add_client_config(producer, Scope::producer);
        add_field(producer.field("transactions", &ProducerWorkload::transactions), "sharedId",
                  &TransactionsSpec::shared_id);
        add_field(producer, "transactions", &ProducerWorkload::transactions, true);

        auto const reader = of_kind<ReaderWorkload>(workload);
        add_client_config(reader, Scope::consumer);
        add_field(reader, "work", &ReaderWorkload::work);
        add_processing(reader);
        add_field(reader, "processingByTopic", &ReaderWorkload::processing_by_topic, true);

        auto const transform = of_kind<TransformWorkload>(workload);
        add_config(transform.field("consumerConfig", &TransformWorkload::consumer_config),
                   Scope::consumer);
        add_config(transform.field("producerConfig", &TransformWorkload::producer_config),
                   Scope::producer);
        add_processing(transform);
    }

    void add_step(ScenarioPart<kafka::Step> const& step)
    {
        auto config = step.select(
            "", [](kafka::Step& in) { return std::get_if<ConfigDetails>(&in.action.with); });
        if (ConfigDetails const* const details = config.find(scenario_)) {
            config.subject = {details->topic, details->group};
            if (!details->topic.empty())
                config.place += " for topic " + details->topic;
            add_config(config.field("set", &ConfigDetails::set),
                       details->topic.empty() ? Scope::broker : Scope::topic);
        }
        add_topic(step.select("", [](kafka::Step& in) {
            auto* const creation = std::get_if<CreateTopicDetails>(&in.action.with);
            return creation == nullptr ? nullptr : &creation->topic;
        }));
    }

    Scenario scenario_;
    std::vector<UserSetting> settings_;
};

}  // namespace

bool is_deliberate_value(std::string_view key, std::string_view value)
{
    return lists_name(deliberate_values, fmt::format("{}={}", key, value));
}

std::vector<UserSetting> user_settings(Scenario scenario)
{
    return SettingCollector(std::move(scenario)).collect();
}

}  // namespace odradek::kafka::explain
