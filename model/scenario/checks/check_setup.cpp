// Detects setups that Kafka is certain to reject, so that the scenario would test nothing: topics
// that cannot be created, groups without a coordinator, and records that no log accepts.
#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/check_storage.h"
#include "model/base/config/server_config.h"
#include "model/scenario/conditions/needs.h"
#include "model/scenario/decoder.h"

namespace odradek::kafka {

namespace {

// The limit for one controller operation, in which the topic, each partition and each configuration
// entry is a record (QuorumController.MAX_RECORDS_PER_USER_OP).
constexpr std::size_t topic_creation_record_limit = 10'000;

// The topic's name as it appears in metric names (Topic.unifyCollisionChars).
std::string metric_name(std::string topic)
{
    std::replace(topic.begin(), topic.end(), '.', '_');
    return topic;
}

// Static members that run at the same time need distinct IDs within their group.
void check_instance_ids(Decoder& decoder)
{
    constexpr char const* key = "group.instance.id";
    std::map<std::pair<std::string, std::string>, Workload const*> owners;  // By group and ID.
    for (Workload const& workload : decoder.scenario().workloads) {
        auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
        auto const* const transform = std::get_if<TransformWorkload>(&workload.is);
        ConfigMap const* const config = reader != nullptr      ? &reader->config
                                        : transform != nullptr ? &transform->consumer_config
                                                               : nullptr;
        Node const* const at = value_at(decoder.root(), workload.source.pointer);
        if (config == nullptr || !config->contains(key) || at == nullptr)
            continue;
        Node const* place = at;
        for (Member const& field : at->members)
            if (Member const* const given = field.value.member(key))
                place = &given->value;
        std::string const& id = config->at(key);
        for (std::int32_t member = 0; member < workload.count + workload.later; ++member) {
            Workload const* const other = std::exchange(
                owners[{group_id_of(workload), with_member_number(id, member)}], &workload);
            if (other == nullptr || (other->stop && *other->stop <= workload.start) ||
                (workload.stop && *workload.stop <= other->start))
                continue;
            if (other == &workload)
                decoder.warning(*place,
                                "all members share one group.instance.id, so only one of them "
                                "can be in the group",
                                fmt::format("use {}", json_quoted(id + "-{member}")));
            else
                decoder.warning(*place,
                                fmt::format("the workload {} has the same group.instance.id, so "
                                            "only one of the two can be in the group",
                                            other->name),
                                fmt::format("use {}", json_quoted(workload.name + "-{member}")));
            break;
        }
    }
}

}  // namespace

// Whether the scenario allows, requires or skips this violation, so the setup is intentional.
bool Decoder::expects(std::string_view notice) const
{
    Expect const& expect = scenario_.expect;
    auto const matches = [&](auto const& entry) { return entry.violation == notice; };
    return std::any_of(expect.allow.begin(), expect.allow.end(), matches) ||
           std::any_of(expect.require.begin(), expect.require.end(), matches) ||
           std::find(expect.skip.begin(), expect.skip.end(), notice) != expect.skip.end();
}

void Decoder::check_creation(Topic const& topic, Node const& at)
{
    if (expects("topic-not-created"))
        return;
    if (auto problem = check_tiered_topic(kafka(), {}, topic.config,
                                          scenario_.cluster.config_of_controller(0))) {
        if (problem->message.ends_with('.'))
            problem->message.pop_back();
        tell_config_problems(at.member("config")->value, {*problem});
    }
    std::size_t const partitions = topic.assignment.empty()
                                       ? static_cast<std::size_t>(std::max(topic.partitions, 0))
                                       : topic.assignment.size();
    Member const* const count = at.member("partitions");
    if (1 + topic.config.size() + partitions > topic_creation_record_limit)
        later_setup_error(
            count == nullptr ? at : count->value,
            fmt::format("Kafka cannot create a topic with {} partitions in one request",
                        partitions),
            fmt::format("create at most {}, then use an \"add-partitions\" step",
                        topic_creation_record_limit - 1 - topic.config.size()));
}

void Decoder::check_collisions()
{
    if (expects("topic-not-created"))
        return;
    Member const* const all = root_.member("topics");
    std::map<std::string, std::string_view> names;
    for (Topic const& topic : scenario_.topics) {
        auto const [known, is_new] = names.emplace(metric_name(topic.name), topic.name);
        if (is_new)
            continue;
        Member const* const own = all == nullptr ? nullptr : all->value.member(topic.name);
        later_setup_error(
            own != nullptr   ? own->value
            : all != nullptr ? all->value
                             : root_,
            fmt::format("the topic names {} and {} collide, so Kafka rejects the second",
                        known->second, topic.name),
            "rename one, because '.' and '_' are equivalent in Kafka's metric names");
    }
}

// The broker that receives FindCoordinator must be able to create __consumer_offsets.
void Decoder::check_groups()
{
    check_instance_ids(*this);
    std::int32_t const factor = broker_config()->offsets_topic_replication_factor;
    std::int32_t const brokers = scenario_.cluster.brokers.initial_count();
    if (brokers == 0 || factor <= brokers || expects("nothing-received"))
        return;
    for (Workload const& workload : scenario_.workloads) {
        auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
        if (!std::holds_alternative<TransformWorkload>(workload.is) &&
            (reader == nullptr || !(reader->group || reader->share)))
            continue;
        Node const* const at = value_at(root_, workload.source.pointer + "/group");
        later_setup_error(
            at == nullptr ? root_ : *at,
            fmt::format("consumer groups cannot work: __consumer_offsets needs {} replicas, but "
                        "there {} only {} broker{}",
                        factor, brokers == 1 ? "is" : "are", brokers, brokers == 1 ? "" : "s"),
            fmt::format(
                "set \"cluster\": {{ \"config\": {{ \"offsets.topic.replication.factor\": {} }} }}",
                brokers));
        return;
    }
    if (Node const* const at = value_at(root_, "/cluster/brokers");
        at != nullptr && scenario_.has_external_workload())
        warning(*at,
                fmt::format("external clients cannot use consumer groups, because "
                            "__consumer_offsets needs {} replicas",
                            factor),
                "lower offsets.topic.replication.factor in cluster.config, and for transactions "
                "also transaction.state.log.replication.factor and transaction.state.log.min.isr");
}

// A compacted log rejects records without keys (LogValidator).
void Decoder::check_keys()
{
    if (expects("nothing-acknowledged"))
        return;
    auto const is_reconfigured = [&](std::string const& topic) {
        return std::any_of(
            scenario_.timeline.begin(), scenario_.timeline.end(), [&](Step const& step) {
                auto const* const config = std::get_if<ConfigDetails>(&step.action.with);
                return config != nullptr && (config->topic.empty() || config->topic == topic);
            });
    };
    for (Workload const& workload : scenario_.workloads) {
        auto const* const producer = std::get_if<ProducerWorkload>(&workload.is);
        if (producer == nullptr || producer->key.gen != KeySpec::Gen::none)
            continue;
        for (std::string const& name : producer->topics) {
            Topic const* const topic = topic_named(name);
            if (topic == nullptr || is_reconfigured(name) ||
                !resolve_topic_config(scenario_.run.kafka, topic->config, *broker_config())
                     ->cleanup_policy.compacts)
                continue;
            Node const* const at = value_at(root_, workload.source.pointer);
            later_setup_error(
                at == nullptr ? root_ : *at,
                fmt::format("topic {} is compacted and requires keys, but workload {} sends "
                            "records without keys",
                            name, workload.name),
                "add keys, such as \"key\": { \"gen\": \"uniform\", \"cardinality\": 100 }");
            break;
        }
    }
}

}  // namespace odradek::kafka
