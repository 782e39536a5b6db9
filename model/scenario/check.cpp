// What only shows when a whole scenario is read: names that nothing has, clusters that cannot be,
// times that never come, and intentions that look mistaken.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "model/base/config/client_config.h"
#include "model/base/config/librdkafka.h"
#include "model/base/config/server_config.h"
#include "model/base/text/spelling.h"
#include "model/scenario/checks/check_labels.h"
#include "model/scenario/checks/check_scaling.h"
#include "model/scenario/checks/check_unused_fields.h"
#include "model/scenario/conditions/check_conditions.h"
#include "model/scenario/decoder.h"
#include "model/scenario/extensions.h"
#include "model/scenario/selector.h"
#include "model/scenario/sections/stored_data.h"

namespace odradek::kafka {

void Decoder::check_all()
{
    check_schemas();
    add_internal_topics();
    check_topics();
    check_topic_names();
    check_racks();
    check_selectors();
    check_times();
    check_after();
    check_transactions();
    check_groups();
    check_extensions();
    check_quotas();
    check_keys();
    check_intent();
    check_programs();
    check_sizes();
    check_expectation_labels(*this);
    check_conditions(*this);
    check_scaling(*this, root_);
    resolve_stored_data(*this);
    check_unused_fields(*this);
}

Topic const* Decoder::topic_named(std::string_view name) const
{
    auto const found = std::partition_point(scenario_.topics.begin(), scenario_.topics.end(),
                                            [&](Topic const& topic) { return topic.name < name; });
    if (found != scenario_.topics.end() && found->name == name)
        return &*found;
    for (auto const& [topic, at] : made_topics_) {
        if (topic.name == name)
            return &topic;
    }
    for (Topic const& topic : topics_by_asking_) {
        if (topic.name == name)
            return &topic;
    }
    return nullptr;
}

sim::Ref<BrokerConfig> Decoder::broker_config(ConfigMap const& told)
{
    if (!broker_configs_)
        broker_configs_.emplace(kafka());
    return broker_configs_->resolved(told);
}

void Decoder::check_topics()
{
    for (auto const& [topic, at] : made_topics_)
        check_topic(topic, *at);
    for (auto const& [topic, at] : made_topics_)
        check_creation(topic, *at);
    check_collisions();
}

void Decoder::check_topic(Topic const& topic, Node const& at)
{
    // A step can create its topic after the spare brokers have joined.
    std::int32_t const brokers = at.pointer.starts_with("/topics")
                                     ? scenario_.cluster.brokers.initial_count()
                                     : scenario_.cluster.brokers.count;
    Member const* const factor = at.member("replicationFactor");
    if (brokers > 0 && topic.replication_factor > brokers && topic.assignment.empty()) {
        error(factor == nullptr ? at : factor->value,
              fmt::format("replication factor {} exceeds the number of brokers: there {} only {}",
                          topic.replication_factor, brokers == 1 ? "is" : "are", brokers),
              factor == nullptr ? "the value comes from default.replication.factor" : "");
    }
    Member const* const configured = at.member("config");
    std::vector<ConfigProblem> problems =
        check_topic_rules(scenario_.run.kafka, topic.config, scenario_.cluster.config);
    for (ConfigProblem& problem : problems)
        problem.severity = severity_of_later_checks();
    tell_config_problems(configured == nullptr ? at : configured->value, problems);
    sim::Ref<TopicConfig> const config =
        resolve_topic_config(scenario_.run.kafka, topic.config, *broker_config());
    if (config->min_insync_replicas > topic.replication_factor) {
        Member const* const own = at.member("config");
        Member const* const key =
            own == nullptr ? nullptr : own->value.member("min.insync.replicas");
        warning(
            key == nullptr ? at : key->value,
            fmt::format("min.insync.replicas ({}) exceeds the {} replica{} of topic {}",
                        config->min_insync_replicas, topic.replication_factor,
                        topic.replication_factor == 1 ? "" : "s", topic.name),
            fmt::format(
                "the effective value is {}, whereas Kafka before 3.7 rejects writes with acks=all",
                topic.replication_factor));
    }
}

// Whether the file has it, though it may have been refused: one mistake, one message.
bool Decoder::is_declared(std::string_view part, std::string_view name) const
{
    Member const* const all = root_.member(part);
    return all != nullptr && all->value.member(name) != nullptr;
}

void Decoder::check_creation_by_asking(std::string_view name, Node const& at,
                                       std::string const& hint)
{
    sim::Ref<BrokerConfig> const config = broker_config();
    std::int32_t const brokers = scenario_.cluster.brokers.count;
    std::int32_t const replicas = config->default_replication_factor;
    Topic& topic = topics_by_asking_.emplace_back();
    topic.name = name;
    topic.partitions = config->num_partitions;
    topic.replication_factor = replicas;
    if (brokers > 0 && replicas > brokers)
        error(at,
              fmt::format("topic \"{}\" cannot be auto-created: replication factor {} exceeds the "
                          "number of brokers (there {} only {})",
                          name, replicas, brokers == 1 ? "is" : "are", brokers),
              "lower \"default.replication.factor\", or add brokers");
    else if (!hint.empty())
        warning(at,
                fmt::format("topic \"{}\" is not defined, so it will be auto-created when a client "
                            "first uses it",
                            name),
                hint);
}

// External clients create topics that the scenario does not know.
bool Decoder::is_external_topic(std::string_view name, Node const& at, std::string const& hint)
{
    if (!scenario_.has_external_workload())
        return false;
    if (!hint.empty())
        warning(
            at,
            fmt::format("topic \"{}\" is not defined, so an external client must create it", name),
            hint);
    return true;
}

void Decoder::check_topic_names()
{
    std::vector<std::string_view> names;
    for (Topic const& topic : scenario_.topics)
        names.push_back(topic.name);
    std::set<std::string_view> seen(names.begin(), names.end());
    for (auto const& [topic, at] : made_topics_) {
        if (seen.insert(topic.name).second)
            names.push_back(topic.name);
    }
    // What clients ask for is created then, where the file says that brokers do so.
    ConfigMap const& server = scenario_.cluster.config;
    bool const creates = server.find("auto.create.topics.enable") != server.end() &&
                         broker_config()->auto_create_topics_enable;
    for (auto const& [name, at] : asked_topics_) {
        if (topic_named(name) != nullptr)
            continue;
        if (creates)
            check_creation_by_asking(name, *at, did_you_mean(nearest_names(name, names)));
        else
            used_topics_.emplace_back(name, at);
    }
    for (auto const& [name, at] : used_topics_) {
        if (topic_named(name) != nullptr)
            continue;
        if (name.empty() && at->pointer.find("/with/") != std::string::npos) {
            later_error(*at, "the topic name is empty", "specify a topic name");
            continue;
        }
        std::string const hint = did_you_mean(nearest_names(name, names));
        if (is_external_topic(name, *at, hint))
            continue;
        error(*at, fmt::format("unknown topic \"{}\"", name),
              !hint.empty()              ? hint
              : scenario_.topics.empty() ? "define it in \"topics\", or set "
                                           "\"auto.create.topics.enable\": true in cluster.config"
              : names.size() <= 8 ? listed(names.size() == 1 ? "the only topic" : "topics", names)
                                  : "define it in \"topics\"");
    }
    std::vector<std::string_view> workloads;
    for (Workload const& workload : scenario_.workloads)
        workloads.push_back(workload.name);
    for (auto const& [name, at] : used_workloads_) {
        if (std::find(workloads.begin(), workloads.end(), name) == workloads.end() &&
            !is_declared("workloads", name)) {
            std::string const hint = did_you_mean(nearest_names(name, workloads));
            error(*at, fmt::format("unknown workload \"{}\"", name),
                  hint.empty() && !workloads.empty()
                      ? listed(workloads.size() == 1 ? "the only workload" : "workloads", workloads)
                      : hint);
        }
    }
}

std::vector<std::string_view> Decoder::all_racks() const
{
    std::vector<std::string_view> racks;
    ClusterSpec const& cluster = scenario_.cluster;
    static std::vector<std::string> const none;
    for (auto const* list : {&cluster.brokers.racks, &cluster.controllers.racks,
                             cluster.zookeeper ? &cluster.zookeeper->racks : &none}) {
        for (std::string const& rack : *list) {
            if (!rack.empty() && std::find(racks.begin(), racks.end(), rack) == racks.end())
                racks.push_back(rack);
        }
    }
    return racks;
}

void Decoder::check_racks()
{
    auto const racks = all_racks();
    for (auto const& [name, at] : used_racks_) {
        if (std::find(racks.begin(), racks.end(), name) == racks.end())
            error(*at, fmt::format("unknown rack \"{}\"", name),
                  racks.empty() ? "define racks in cluster.brokers.racks"
                                : listed(racks.size() == 1 ? "the only rack" : "racks", racks));
    }
}

void Decoder::check_selectors()
{
    for (auto const& [term, at] : used_selectors_)
        if (term.kind == SelectorKind::remote_metadata && !uses_tiered_storage(scenario_))
            error(*at, "the selector \"remote-metadata\" requires tiered storage");
        else if (term.kind == SelectorKind::share_coordinator &&
                 !is_share_group(scenario_, term.group) && !scenario_.has_external_workload())
            error(*at, fmt::format("no share-group workload has the group \"{}\"", term.group));
        else
            check_selector(term, *at);
}

void Decoder::check_selector(SelectorTerm const& term, Node const& at)
{
    ClusterSpec const& cluster = scenario_.cluster;
    std::string const text = to_string(term);
    auto const in_range = [&](std::int32_t first, std::int32_t count, std::string_view what) {
        if (!term.first || count == 0)
            return;
        if (*term.first < first || *term.last >= first + count)
            error(at, fmt::format("{} does not exist", text),
                  count == 1
                      ? fmt::format("the only {} is {}", what, first)
                      : fmt::format("{}s are numbered {} to {}", what, first, first + count - 1));
    };
    switch (term.kind) {
    case SelectorKind::broker:
        in_range(cluster.brokers.first_id, cluster.brokers.count, "broker");
        break;
    case SelectorKind::controller:
        if (cluster.zookeeper && !term.active)
            error(at, fmt::format("{} does not exist", text),
                  "in ZooKeeper mode, use \"controller:active\" for the broker that acts as the "
                  "controller");
        in_range(0, cluster.controllers.count, "controller");
        break;
    case SelectorKind::rack: {
        auto const racks = all_racks();
        if (std::find(racks.begin(), racks.end(), term.name) == racks.end())
            error(at, fmt::format("unknown rack \"{}\"", term.name),
                  racks.empty() ? "define racks in cluster.brokers.racks"
                                : listed(racks.size() == 1 ? "the only rack" : "racks", racks));
        break;
    }
    case SelectorKind::service:
    case SelectorKind::services: {
        std::vector<std::string_view> names;
        for (Workload const& workload : scenario_.workloads)
            if (workload.service() != nullptr)
                names.push_back(workload.name);
        Member const* const all = root_.member("services");
        if (term.name.empty() ? !term.negated && (all == nullptr || all->value.members.empty())
                              : !is_declared("services", term.name))
            error(at, fmt::format("{} matches no service", text),
                  names.empty() ? R"(declare one in "services")"
                  : names.size() == 1 ? listed("the only service", names)
                                      : listed("services", names));
        break;
    }
    case SelectorKind::client: {
        if (term.name.empty())
            break;
        std::vector<std::string_view> names;
        Workload const* found = nullptr;
        for (Workload const& workload : scenario_.workloads) {
            names.push_back(workload.name);
            if (workload.name == term.name)
                found = &workload;
        }
        bool const refused = found == nullptr && is_declared("workloads", term.name);
        if (found == nullptr && !refused) {
            std::string const hint = did_you_mean(nearest_names(term.name, names));
            error(at, fmt::format("unknown workload \"{}\"", term.name),
                  hint.empty() && !names.empty()
                      ? listed(names.size() == 1 ? "the only workload" : "workloads", names)
                      : hint);
        } else if (!refused && term.last && *term.last >= found->count) {
            error(at, fmt::format("{} does not exist", text),
                  found->count == 1 ? fmt::format("{} has one client: {}[0]", term.name, term.name)
                                    : fmt::format("the clients are {}[0] to {}[{}]", term.name,
                                                  term.name, found->count - 1));
        }
        break;
    }
    case SelectorKind::share_coordinator:
    case SelectorKind::remote_metadata:
    case SelectorKind::leader:
    case SelectorKind::follower:
    case SelectorKind::isr:
    case SelectorKind::preferred: {
        Topic const* const topic = topic_named(term.name);
        std::vector<std::string_view> names;
        for (Topic const& known : scenario_.topics)
            names.push_back(known.name);
        if (topic == nullptr) {
            std::string const hint = did_you_mean(nearest_names(term.name, names));
            if (is_external_topic(term.name, at, hint))
                break;
            error(at, fmt::format("unknown topic \"{}\"", term.name),
                  hint.empty() && !names.empty() && names.size() <= 8
                      ? listed(names.size() == 1 ? "the only topic" : "topics", names)
                      : hint);
        } else if (term.last && *term.last >= topic->partitions &&
                   !scenario_.has_external_workload()) {
            error(at, fmt::format("partition {}-{} does not exist", term.name, *term.last),
                  topic->partitions == 1
                      ? fmt::format("{} has one partition: {}-0", term.name, term.name)
                      : fmt::format("the partitions are {}-0 to {}-{}", term.name, term.name,
                                    topic->partitions - 1));
        }
        break;
    }
    case SelectorKind::zookeepers:
    case SelectorKind::zookeeper:
        if (!cluster.zookeeper)
            error(at, fmt::format("{} does not exist", text),
                  "a cluster in KRaft mode has controllers instead of ZooKeeper servers");
        else
            in_range(0, cluster.zookeeper->count, "ZooKeeper server");
        break;
    case SelectorKind::directory:
        check_directory(term, text, at);
        break;
    default:
        break;
    }
    if (term.count && term.kind != SelectorKind::rack) {
        std::int32_t available = 0;
        if (term.kind == SelectorKind::broker && term.first)
            available = *term.last - *term.first + 1;
        else if (term.kind == SelectorKind::broker || term.kind == SelectorKind::brokers)
            available = cluster.brokers.count;
        else if (term.kind == SelectorKind::controller || term.kind == SelectorKind::controllers)
            available = cluster.controllers.count;
        else if (term.kind == SelectorKind::zookeeper || term.kind == SelectorKind::zookeepers)
            available = cluster.zookeeper ? cluster.zookeeper->count : 0;
        if (available > 0 && *term.count > available)
            error(at, fmt::format("\"{}\" selects {} processes out of only {}", text, *term.count,
                                  available));
    }
}

// A directory is one of several that a broker has.
void Decoder::check_directory(SelectorTerm const& term, std::string_view text, Node const& at)
{
    auto const& brokers = scenario_.cluster.brokers;
    std::int32_t const last = brokers.first_id + brokers.count - 1;
    std::int32_t const from = term.first.value_or(brokers.first_id);
    std::int32_t const to = term.last.value_or(last);
    if (from < brokers.first_id || to > last) {
        error(at, fmt::format("broker {} does not exist", from < brokers.first_id ? from : to),
              fmt::format("broker IDs range from {} to {}", brokers.first_id, last));
        return;
    }
    for (std::int32_t id = from; id <= to; ++id) {
        std::size_t const count =
            broker_config(scenario_.cluster.config_of_broker(id))->log_dirs.size();
        if (count == 1)
            error(at, fmt::format("\"{}\": broker {} has only one log directory", text, id),
                  fmt::format("target the broker, or configure several directories with "
                              "\"log.dirs\": \"d0,d1\""));
        else if (static_cast<std::size_t>(term.directory.value_or(0)) >= count)
            error(at, fmt::format("\"{}\": broker {} has only {} log directories", text, id, count),
                  fmt::format("use {}/0 to {}/{}", id, id, count - 1));
    }
}

void Decoder::check_times()
{
    sim::Duration const duration = scenario_.run.duration;
    sim::Duration const whole = duration + scenario_.run.settle;
    for (auto const& [moment, at] : moments_) {
        if (moment > whole)
            warning(*at,
                    fmt::format("{} is after the end of the run (duration {}, settle phase {})",
                                duration_text(moment), duration_text(duration),
                                duration_text(scenario_.run.settle)),
                    "use an earlier time, or increase run.duration");
        else if (moment >= duration && at->pointer.find("/timeline/") == 0)
            warning(*at,
                    fmt::format("{} is at or after the end of run.duration ({})",
                                duration_text(moment), duration_text(duration)),
                    "steps do not fire in the settle phase, so use an earlier time or increase "
                    "run.duration");
    }
}

void Decoder::check_after()
{
    std::vector<std::string_view> ids;
    for (Step const& step : scenario_.timeline) {
        if (!step.id.empty())
            ids.push_back(step.id);
    }
    auto const named = [&](std::string_view id) -> Step const* {
        for (Step const& step : scenario_.timeline) {
            if (step.id == id)
                return &step;
        }
        return nullptr;
    };
    auto const complain = [&](Step const& step, std::string_view field, std::string_view id) {
        Node const* const at = value_at(root_, step.source.pointer + std::string{field});
        std::string const hint = did_you_mean(nearest_names(id, ids));
        error(at == nullptr ? root_ : *at, fmt::format("no step has the ID \"{}\"", id),
              hint.empty() && !ids.empty() ? listed(ids.size() == 1 ? "the only ID" : "IDs", ids)
                                           : hint);
    };
    for (Step const& step : scenario_.timeline) {
        if (auto const* heal = std::get_if<HealDetails>(&step.action.with);
            heal != nullptr && !heal->step.empty() && named(heal->step) == nullptr)
            complain(step, "/with/step", heal->step);
        // Follows the chain of `after`; a step met again waits for itself.
        std::set<std::string, std::less<>> seen;
        Step const* at = &step;
        while (at != nullptr) {
            auto const* after = std::get_if<After>(&at->trigger);
            if (after == nullptr)
                break;
            Step const* const next = named(after->step);
            if (next == nullptr && at == &step)
                complain(step, "/after", after->step);
            if (!at->id.empty() && !seen.insert(at->id).second) {
                Node const* const where = value_at(root_, step.source.pointer + "/after");
                if (at == &step)
                    error(where == nullptr ? root_ : *where,
                          fmt::format("step \"{}\" depends on itself through \"after\"", step.id));
                break;
            }
            at = next;
        }
    }
}

// Without __transaction_state nobody could ever begin: a cluster that is too small for it is told.
void Decoder::check_transactions()
{
    for (Workload const& workload : scenario_.workloads) {
        auto const* producer = std::get_if<ProducerWorkload>(&workload.is);
        auto const* transform = std::get_if<TransformWorkload>(&workload.is);
        ConfigMap const* const given = producer != nullptr    ? &producer->config
                                       : transform != nullptr ? &transform->producer_config
                                                              : nullptr;
        if (given == nullptr || !given->contains("transactional.id"))
            continue;
        sim::Ref<BrokerConfig> const broker = broker_config();
        std::int32_t const factor = broker->transaction_state_log_replication_factor;
        Node const* const at =
            value_at(root_, producer != nullptr
                                ? fmt::format("{}/{}/transactional.id", workload.source.pointer,
                                              config_field_of(*given))
                                : workload.source.pointer + "/type");
        Node const& where = at == nullptr ? root_ : *at;
        if (factor > scenario_.cluster.brokers.count)
            error(where,
                  fmt::format("__transaction_state needs {} replicas, but the broker count is {}",
                              factor, scenario_.cluster.brokers.count),
                  fmt::format("set \"cluster\": {{ \"config\": {{ "
                              "\"transaction.state.log.replication.factor\": {}, "
                              "\"transaction.state.log.min.isr\": 1 }} }}",
                              scenario_.cluster.brokers.count));
        ProducerConfig const config = resolve_producer_config(scenario_.run.kafka, *given);
        if (config.transaction_timeout > broker->transaction_max_timeout)
            error(where,
                  fmt::format("transaction.timeout.ms ({}) exceeds transaction.max.timeout.ms ({})",
                              config.transaction_timeout.ms(),
                              broker->transaction_max_timeout.ms()),
                  "the broker rejects it with INVALID_TRANSACTION_TIMEOUT");
        if (transform != nullptr)
            check_transform(*transform, where);
    }
}

void Decoder::check_transform(TransformWorkload const& transform, Node const& where)
{
    ConsumerConfig const consumer =
        resolve_consumer_config(scenario_.run.kafka, transform.consumer_config);
    bool const aborted_input =
        std::any_of(scenario_.workloads.begin(), scenario_.workloads.end(), [&](Workload const& w) {
            auto const* producer = std::get_if<ProducerWorkload>(&w.is);
            return producer != nullptr && producer->config.contains("transactional.id") &&
                   std::any_of(producer->topics.begin(), producer->topics.end(),
                               [&](std::string const& topic) {
                                   return std::count(transform.topics.begin(),
                                                     transform.topics.end(), topic) != 0;
                               });
        });
    if (aborted_input && consumer.isolation_level != IsolationLevel::read_committed)
        warning(where, "this workload can read records from transactions that are later aborted",
                "set \"consumerConfig\": { \"isolation.level\": \"read_committed\" }");
}

void Decoder::check_intent()
{
    // A loss that the settings invite is the user's lesson or the user's mistake: say which.
    Expect const& expect = scenario_.expect;
    auto const mentions = [&](std::string_view name) {
        bool const skipped =
            std::find(expect.skip.begin(), expect.skip.end(), name) != expect.skip.end();
        bool const allowed = std::any_of(expect.allow.begin(), expect.allow.end(),
                                         [&](Allow const& a) { return a.violation == name; });
        bool const required = std::any_of(expect.require.begin(), expect.require.end(),
                                          [&](Require const& r) { return r.violation == name; });
        return skipped || allowed || required || !expect.all_invariants;
    };
    bool const faults =
        !scenario_.timeline.empty() || (scenario_.chaos && !scenario_.chaos->faults.empty());
    for (Workload const& workload : scenario_.workloads) {
        auto const* producer = std::get_if<ProducerWorkload>(&workload.is);
        if (producer == nullptr || !faults || mentions("lost-write"))
            continue;
        ProducerConfig const config =
            resolve_producer_config(scenario_.run.kafka, producer->config);
        std::string const cause = fmt::format("acks-{}", static_cast<int>(config.acks));
        if (config.acks == Acks::all ||
            std::ranges::count(scenario_.expect.allow_causes, cause, &Allow::cause) != 0)
            continue;
        Node const* const at = value_at(root_, fmt::format("{}/{}/acks", workload.source.pointer,
                                                           config_field_of(producer->config)));
        if (at != nullptr)
            warning(*at,
                    fmt::format("with acks={}, a failover can lose acknowledged records, which is "
                                "reported as a violation",
                                static_cast<int>(config.acks)),
                    fmt::format("if this is intended, add the cause {} to expect.allow", cause));
    }
}

}  // namespace odradek::kafka
