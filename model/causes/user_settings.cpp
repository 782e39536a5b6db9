#include "model/causes/user_settings.h"

#include <algorithm>
#include <functional>

#include <fmt/format.h>

#include "model/base/catalog/causes/invariant_sets.h"
#include "model/base/config/keys.h"

namespace odradek::kafka::explain {

namespace {

// Other parts of a scenario refer to these, so it would be invalid without them.
constexpr std::string_view structural_keys =
    "log.dirs log.dir metadata.log.dir broker.rack transactional.id group.id client.id "
    "share.acknowledgement.mode remote.storage.enable remote.log.storage.system.enable";
constexpr std::string_view deliberate_values =
    "min.insync.replicas=2 default.replication.factor=3 auto.offset.reset=earliest "
    "share.auto.offset.reset=earliest isolation.level=read_committed "
    "share.isolation.level=read_committed enable.auto.commit=false group.protocol=consumer";
// Reverting one of these moves a coordinator to another broker, which may just miss the fault.
constexpr std::string_view placement_keys =
    "offsets.topic.num.partitions transaction.state.log.num.partitions "
    "share.coordinator.state.topic.num.partitions "
    "rlmm.config.remote.log.metadata.topic.num.partitions";

// Offers each setting to `reverts`, and reverts it if that returns true.
class SettingVisitor {
public:
    SettingVisitor(Scenario& scenario, std::function<bool(UserSetting const&)> reverts)
        : scenario_(scenario), reverts_(std::move(reverts))
    {
    }

    void visit_all()
    {
        ClusterSpec& cluster = scenario_.cluster;
        visit(cluster.config, Scope::broker, "the cluster");
        for (auto& [id, config] : cluster.broker_config)
            visit(config, Scope::broker, fmt::format("broker {}", id));
        for (auto& [index, config] : cluster.controller_config)
            visit(config, Scope::controller, fmt::format("controller {}", index));
        if (cluster.supervisor) {
            visit(cluster.supervisor->startup_probe, {"startupProbe", "", "the supervisor"});
            visit(cluster.supervisor->liveness_probe, {"livenessProbe", "", "the supervisor"});
        }
        visit(scenario_.network.load_balancer, {"loadBalancer", "", "the network"});
        for (Topic& topic : scenario_.topics)
            visit(topic);
        for (auto& [name, config] : scenario_.groups)
            visit(config, Scope::group, "group " + name);
        for (QuotaSpec& quota : scenario_.quotas)
            visit(quota.config, Scope::quota, "the quotas");
        for (Workload& workload : scenario_.workloads)
            visit(workload);
        for (kafka::Step& step : scenario_.timeline)
            if (auto* const change = std::get_if<ConfigDetails>(&step.action.with))
                visit(change->set, change->topic.empty() ? Scope::broker : Scope::topic,
                      "a config step");
            else if (auto* const creation = std::get_if<CreateTopicDetails>(&step.action.with))
                visit(creation->topic);
    }

private:
    void visit(ConfigMap& config, Scope scope, std::string const& place)
    {
        std::erase_if(config, [&](auto const& entry) {
            auto const& [name, value] = entry;
            ConfigKey const* const key = find_key(name, scope);
            // The default of a topic's key can override another value on the brokers.
            bool const is_inert =
                key != nullptr && (key->fidelity == Fidelity::no_effect ||
                                   (key->default_in(scenario_.run.kafka) == value &&
                                    !scenario_.cluster.config.contains(key->broker_synonym)));
            bool const is_deliberate = lists_name(deliberate_values, name + "=" + value) ||
                                       lists_name(placement_keys, name);
            return !is_inert && !lists_name(structural_keys, name) &&
                   reverts_({name, value, place, is_deliberate});
        });
    }

    template <class Field>
    void visit(Field& field, UserSetting const& setting)
    {
        if (field != Field{} && reverts_(setting))
            field = Field{};
    }

    void visit(Topic& topic)
    {
        constexpr std::int32_t usual_replicas = 3;
        std::string const place = "topic " + topic.name;
        visit(topic.config, Scope::topic, place);
        if (topic.assignment.empty() && topic.replication_factor < usual_replicas &&
            scenario_.cluster.brokers.initial_count() >= usual_replicas &&
            reverts_({"replicationFactor", std::to_string(topic.replication_factor), place}))
            topic.replication_factor = usual_replicas;
    }

    void visit(Workload& workload)
    {
        std::string const place = "workload " + workload.name;
        auto const visit_processing = [&](auto& consumer) {
            visit(consumer.processing,
                  {consumer.per_record ? "processingPerRecord" : "processing", "", place, true});
        };
        if (auto* const producer = std::get_if<ProducerWorkload>(&workload.is)) {
            visit(producer->config, Scope::producer, place);
            visit(producer->transactions.shared_id, {"sharedId", "true", place});
            visit(producer->transactions, {"transactions", "", place, true});
        } else if (auto* const reader = std::get_if<ReaderWorkload>(&workload.is)) {
            visit(reader->config, Scope::consumer, place);
            visit(reader->work, {"work", "", place});
            visit_processing(*reader);
        } else if (auto* const transform = std::get_if<TransformWorkload>(&workload.is)) {
            visit(transform->consumer_config, Scope::consumer, place);
            visit(transform->producer_config, Scope::producer, place);
            visit_processing(*transform);
        }
    }

    Scenario& scenario_;
    std::function<bool(UserSetting const&)> reverts_;
};

bool is_same_setting(UserSetting const& a, UserSetting const& b)
{
    return a.key == b.key && a.value == b.value && (!a.value.empty() || a.place == b.place);
}

}  // namespace

std::vector<UserSetting> user_settings(Scenario scenario)
{
    std::vector<UserSetting> all;
    SettingVisitor(scenario, [&](UserSetting const& found) {
        if (std::ranges::none_of(all, std::bind_front(is_same_setting, found)))
            all.push_back(found);
        return false;
    }).visit_all();
    return all;
}

void revert(UserSetting const& setting, Scenario& scenario)
{
    SettingVisitor(scenario, std::bind_front(is_same_setting, setting)).visit_all();
}

}  // namespace odradek::kafka::explain
