#include "model/cluster/differences.h"

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <string>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/base/config/values.h"
#include "model/cluster/process.h"
#include "model/kafka/coordinator/legacy_coordinator.h"
#include "model/scenario/conditions/metric_table.h"
#include "model/scenario/conditions/needs.h"
#include "model/scenario/extensions.h"
#include "model/scenario/properties/condition_parts.h"
#include "model/scenario/sections/verdict_impact.h"
#include "model/scenario/verbs.h"

namespace odradek::kafka {

namespace {

struct TopicHistory {
    std::int32_t partitions{0};  // 0 if the scenario does not define the topic.
    std::int32_t replicas{0};
    std::optional<sim::Instant> deleted{};  // Empty again once a step recreates the topic.
};

bool subscribes_or_produces(Workload const& workload, std::string const& topic)
{
    auto const has = [&](std::vector<std::string> const& topics) {
        return std::find(topics.begin(), topics.end(), topic) != topics.end();
    };
    if (auto const* const transform = std::get_if<TransformWorkload>(&workload.is))
        return has(transform->topics) || has(transform->to);
    if (auto const* const reader = std::get_if<ReaderWorkload>(&workload.is))
        return has(reader->topics);
    auto const* const producer = std::get_if<ProducerWorkload>(&workload.is);
    return producer != nullptr && has(producer->topics);
}

// Unlike Need::consumer_protocol, this includes a consumer that uses assign() and joins no group.
bool has_consumer_protocol(Workload const& workload)
{
    auto const is_set = [](ConfigMap const& config) {
        auto const found = config.find("group.protocol");
        return found != config.end() && lower(found->second) == "consumer";
    };
    if (auto const* const transform = std::get_if<TransformWorkload>(&workload.is))
        return is_set(transform->consumer_config);
    auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
    return reader != nullptr && is_set(reader->config);
}

// Empty if the kind has a row in "Kinds of fault" in tests/real/README.md, or is no fault.
std::string uncompared_fault_kind(Action const& action)
{
    if (auto const* const disk = std::get_if<DiskDetails>(&action.with)) {
        DiskDetails compared;
        compared.is.write = disk->is.write;
        compared.is.fsync = disk->is.fsync;
        compared.stall = disk->stall;
        return compared == *disk ? "" : "disk with other fields than write, fsync and stall";
    }
    if (auto const* const clock = std::get_if<ClockDetails>(&action.with))
        return clock->freeze ? "a frozen clock" : "";
    return action.verb == Verb::disk_corrupt || action.verb == Verb::unreachable_address ||
                   action.verb == Verb::hold
               ? std::string{to_string(action.verb)}
               : "";
}

bool is_measured_bound(MetricBound const& bound)
{
    return bound.metric != "partition.single-failure.time";
}

bool is_in_scope(DoubtScope scope, Action const& action)
{
    auto const names_rack = [](Selector const& selector) {
        return std::ranges::contains(selector.terms, SelectorKind::rack, &SelectorTerm::kind);
    };
    if (scope == DoubtScope::zones)
        return names_rack(action.target) || std::ranges::any_of(action.between, names_rack);
    return scope == DoubtScope::rolling_restart ? action.verb == Verb::rolling_restart
                                                : action.verb != Verb::note;
}

class DifferenceReview {
public:
    DifferenceReview(RunHistory const& run_history, RunResult const& result,
                     Situation const& cluster)
        : run_history_(run_history), result_(result), cluster_(cluster), scenario_(cluster.scenario)
    {
    }

    Findings notices()
    {
        for (Topic const& topic : scenario_.topics)
            topics_[topic.name] = {topic.partitions, topic.replication_factor};
        for (Deed const& step : run_history_.steps.applied)
            review_step(step);
        for (auto const& [name, history] : topics_)
            review_topic(name, history);
        review_features();
        review_startups();
        review_timed_out_commits();
        review_librdkafka_transactions();
        review_fault_kinds();
        review_doubts();
        if (scenario_.cluster.has_machines() &&
            std::ranges::any_of(scenario_.expect.metrics, is_measured_bound))
            review_performance();
        return std::move(notices_);
    }

private:
    // Whether a deadline exists, or a bound applies to more than a metric's final value.
    bool has_bounds_over_time() const
    {
        if (std::ranges::any_of(scenario_.expect.never, [](Sometimes const& property) {
                return property.follow_up || uses_metric(property.when, "");
            }))
            return true;
        auto const is_final = [](Bound const& limit) { return limit.of == Statistic::last; };
        return std::ranges::any_of(scenario_.expect.metrics, [&](MetricBound const& bound) {
            return is_measured_bound(bound) &&
                   (bound.window || metric_row(bound.metric).is_distribution() ||
                    !std::ranges::all_of(bound.bounds, is_final));
        });
    }

    // An applied step has lost its selectors, so the timeline is searched.
    bool concerns_run(DoubtScope scope) const
    {
        return scope == DoubtScope::all ||
               (scenario_.chaos && scope != DoubtScope::rolling_restart) ||
               std::ranges::any_of(scenario_.timeline,
                                   [&](auto& step) { return is_in_scope(scope, step.action); }) ||
               std::ranges::any_of(run_history_.steps.applied,
                                   [&](auto& step) { return is_in_scope(scope, step.action); });
    }

    void review_doubts()
    {
        for (auto const& [index, doubt] : std::views::enumerate(scenario_.doubts))
            if (concerns_run(doubt.scope))
                notices_.push_back(
                    Finding::doubt("scenario-in-doubt", fmt::format("/doubts/{}", index),
                                   fmt::format("{}; or correct the scenario, and delete /doubts/{}",
                                               doubt.reason, index)));
    }

    void add_difference(std::string about, std::string const& text, VerdictImpact impact)
    {
        Finding notice = Finding::notice("model-differs", std::move(about),
                                         "the model differs from Kafka: " + text,
                                         impact.scope() && concerns_run(*impact.scope()));
        if (notice.is_doubt() && !impact.text().empty())
            notice.what += fmt::format("; {}", impact.text());
        if (std::none_of(notices_.begin(), notices_.end(),
                         [&](Finding const& known) { return known.what == notice.what; }))
            notices_.push_back(std::move(notice));
    }

    BrokerConfig const& broker_config() const
    {
        return *cluster_.engine.process(cluster_.roster.brokers().front())
                    .as<Broker>()
                    ->config()
                    .broker;
    }

    bool succeeded(Deed const& step) const
    {
        auto const& results =
            cluster_.engine.process(cluster_.roster.admin()).as<Admin>()->results();
        for (auto const& [number, request_step] : run_history_.operators.requests())
            if (request_step == Asked{step.step, step.at})
                return number < results.size() && results[number].error == Error::none;
        return true;  // The requests of random faults are not recorded.
    }

    void review_step(Deed const& step)
    {
        auto const& details = step.action.with;
        if (auto const* const created = std::get_if<CreateTopicDetails>(&details);
            created && succeeded(step)) {
            Topic const& topic = created->topic;
            if (!topics_.contains(topic.name))
                review_first_creation(topic.name, step.at);
            topics_[topic.name] = {topic.partitions, topic.replication_factor};
        } else if (auto const* const added = std::get_if<AddPartitionsDetails>(&details);
                   added && !topics_[added->topic].deleted && succeeded(step)) {
            topics_[added->topic].partitions = added->partitions;
        } else if (auto const* const deleted = std::get_if<DeleteTopicDetails>(&details);
                   deleted && succeeded(step)) {
            topics_[deleted->topic].deleted = step.at;
        } else if (auto const* const config = std::get_if<ConfigDetails>(&details)) {
            review_config_change(config->set);
        } else if ((step.action.verb == Verb::delete_offsets ||
                    step.action.verb == Verb::delete_group) &&
                   has_legacy_coordinator(scenario_.run.kafka, broker_config()) &&
                   !succeeded(step)) {
            add_difference(
                std::string{to_string(step.action.verb)},
                "a deletion of offsets or of a group waits for replication, as in Kafka 4",
                VerdictImpact::harmless("both append the tombstone at once, so the wait can only "
                                        "make the step fail"));
        }
    }

    void review_first_creation(std::string const& topic, sim::Instant at)
    {
        for (Workload const& workload : scenario_.workloads)
            if (sim::Instant{} + workload.start < at && subscribes_or_produces(workload, topic) &&
                broker_config().auto_create_topics_enable)
                return add_difference(
                    topic,
                    fmt::format(
                        "{} waited for the step that creates topic {}, but a "
                        "Kafka client would auto-create it first; start the workload later, or set "
                        "auto.create.topics.enable=false",
                        workload.name, topic),
                    VerdictImpact::doubt(DoubtScope::all));
    }

    void review_config_change(ConfigMap const& changed)
    {
        for (auto const& [key, value] : changed)
            if (key == "segment.index.bytes" || key == "log.index.size.max.bytes" ||
                key.ends_with("index.interval.bytes"))
                add_difference(key, "the change of " + key + " also applied to active segments",
                               VerdictImpact::harmless("a segment may roll at any offset"));
            else if (key == "producer.id.expiration.ms")
                add_difference(key, "the change of " + key + " can take effect one check early",
                               VerdictImpact::harmless("an earlier expiry can only add failures"));
            else if (key == "num.recovery.threads.per.data.dir" &&
                     scenario_.run.kafka >= KafkaVersion{4, 1})
                add_difference(
                    key, "log recovery ignores a dynamic " + key,
                    scenario_.expect.metrics.empty()
                        ? VerdictImpact::harmless("it changes only the duration of a restart")
                        : VerdictImpact::doubt(DoubtScope::all, "set it in cluster.config"));
    }

    void review_topic(std::string const& name, TopicHistory const& history)
    {
        auto const topic = cluster_.image().topic(std::string_view(name));
        if (!topic)
            return;
        if (broker_config().remote_log_storage_system_enable) {
            auto const config = resolve_topic_config(
                scenario_.run.kafka, cluster_.image().topic_configs(name), broker_config());
            if (config->remote_storage_enable && config->retention_bytes >= 0)
                add_difference(
                    "retention.bytes",
                    "retention.bytes deletes tiered records too early more often in Kafka "
                    "(finished-upload-counts-twice)",
                    VerdictImpact::harmless(
                        "the model has the same race, and no single seed excludes a race"));
        }
        std::vector<std::string> const& names = cluster_.names.topics();
        if (std::count(names.begin(), names.end(), name) < 2)
            return;
        if (history.deleted)
            notices_.push_back(Finding::note(
                "topic-recreated", name,
                fmt::format(
                    "topic {} was deleted at {}, but a client recreated it "
                    "(auto.create.topics.enable): its partition count is now {}{}, and "
                    "its replication factor {}{}",
                    name, to_string(*history.deleted), topic->partition_count(),
                    instead_of_text(history.partitions, topic->partition_count()),
                    topic->partition(0).replicas.size(),
                    instead_of_text(history.replicas, std::ssize(topic->partition(0).replicas)))));
        for (Workload const& workload : scenario_.workloads) {
            if (!subscribes_or_produces(workload, name))
                continue;
            if (scenario_.run.kafka >= KafkaVersion{4, 2} && has_consumer_protocol(workload))
                add_difference(
                    name,
                    "offsets of the recreated topic " + name +
                        " are committed and deleted as in Kafka 4.1",
                    VerdictImpact::doubt(DoubtScope::all, "confirm the result with --real"));
            if (!transactional_id_of(workload).empty())
                add_difference(name,
                               "a transaction that was open when topic " + name +
                                   " was recreated can block for longer",
                               VerdictImpact::harmless("a longer block can only add failures"));
        }
    }

    static std::string instead_of_text(std::int64_t before, std::int64_t now)
    {
        return before == 0 || before == now ? "" : fmt::format(" instead of {}", before);
    }

    void review_features()
    {
        if (scenario_.run.kafka < KafkaVersion{4, 0} &&
            std::any_of(scenario_.workloads.begin(), scenario_.workloads.end(),
                        has_consumer_protocol))
            add_difference("group.protocol", "group.protocol=consumer uses the client of Kafka 4.0",
                           VerdictImpact::harmless(
                               "that client works with these brokers, and replaced their preview"));
        if (scenario_.run.kafka < KafkaVersion{4, 4} && uses_share_groups(scenario_) &&
            !run_history_.steps.applied.empty())
            add_difference(
                "share-group",
                "share groups retry state writes and fail pending commits as in Kafka 4.4",
                VerdictImpact::harmless(
                    "a commit that fails or is retried leads to a redelivery in both"));
        for (Finding const& incident : run_history_.incidents.notices())
            if (scenario_.cluster.zookeeper && incident.name == "server-halted" &&
                incident.about().starts_with("controller"))
                add_difference(
                    "migrate",
                    "a controller that halts during a migration is restarted, and "
                    "brokers that Kafka leaves fenced after a failed metadata copy are unfenced",
                    VerdictImpact::doubt(DoubtScope::all, "confirm the result with --real"));
    }

    void review_startups()
    {
        for (auto const& [node, reason, at] : run_history_.incidents.retried_startups())
            add_difference(
                cluster_.name(node),
                fmt::format("{} retried its startup where Kafka would exit at {}: {}",
                            cluster_.name(node), to_string(at), reason),
                at < run_history_.heal_time && has_bounds_over_time()
                    ? VerdictImpact::doubt(DoubtScope::all,
                                           "start it when ZooKeeper is available and "
                                           "zookeeper.session.timeout.ms has passed")
                    : VerdictImpact::harmless(
                          "Kafka does the same if the broker is started again, and the step or "
                          "the settle phase asks for a running broker"));
    }

    void review_timed_out_commits()
    {
        auto const is_limited = [&](std::string_view prefix) {
            Expect const& expect = scenario_.expect;
            return std::ranges::any_of(expect.metrics,
                                       [&](MetricBound const& bound) {
                                           return bound.metric.starts_with(prefix);
                                       }) ||
                   std::ranges::any_of(expect.never, [&](Sometimes const& property) {
                       return uses_metric(whole_condition(property), prefix);
                   });
        };
        bool const bounds_progress = is_limited("consume") || is_limited("group.records.repeated");
        for (ClientErrorResult const& error : result_.client_errors)
            if (error.call == "commit" && error.error == to_string(Error::request_timed_out) &&
                has_legacy_coordinator(scenario_.run.kafka, broker_config()))
                add_difference(
                    error.workload,
                    "a commit that timed out takes effect when it is replicated, as in Kafka 4",
                    bounds_progress
                        ? VerdictImpact::doubt(DoubtScope::all, "confirm the result with --real")
                        : VerdictImpact::harmless(
                              "the invariants allow both outcomes of a commit that failed"));
    }

    void review_librdkafka_transactions()
    {
        constexpr char const* remedy = "run the real library with `odradek test`";
        for (NodeId const node : cluster_.roster.clients()) {
            auto const* const producer = cluster_.engine.process(node).as<Producer>();
            if (producer == nullptr)
                continue;
            auto const add = [&](std::string const& event, VerdictImpact impact) {
                add_difference(producer->name(),
                               fmt::format("{} {} by the rules of the Java client instead of "
                                           "librdkafka's",
                                           producer->name(), event),
                               impact);
            };
            if (Error const error = producer->java_rules().fatal_error; error != Error::none)
                add(fmt::format("stopped after {}", to_string(error)),
                    VerdictImpact::doubt(DoubtScope::all, remedy));
            if (producer->java_rules().has_sent_offsets)
                add("sent the offsets of a transaction",
                    VerdictImpact::doubt(DoubtScope::faults, remedy));
        }
    }

    void review_fault_kinds()
    {
        std::vector<check::Violation> const& violations = run_history_.judges.violations();
        std::set<std::string> kinds;
        for (Deed const& step : run_history_.steps.applied)
            if (std::ranges::any_of(violations, [&](auto& found) { return found.time >= step.at; }))
                kinds.insert(uncompared_fault_kind(step.action));
        kinds.erase("");
        if (!kinds.empty())
            notices_.push_back(
                Finding::note("fault-not-compared", "",
                              fmt::format("a violation followed a kind of fault that was never "
                                          "compared with real Kafka: {}",
                                          fmt::join(kinds, "; "))));
    }

    void review_performance()
    {
        if (uses_share_groups(scenario_))
            add_difference(
                "machine", "the CPU costs of share group requests are not calibrated",
                VerdictImpact::doubt(DoubtScope::all, "measure the bounds on a real cluster"));
        if (broker_config().remote_log_storage_system_enable)
            add_difference(
                "machine", "the threads of tiered storage use no CPU time or heap",
                VerdictImpact::doubt(DoubtScope::all, "measure the bounds on a real cluster"));
    }

    RunHistory const& run_history_;
    RunResult const& result_;
    Situation const& cluster_;
    Scenario const& scenario_;
    std::map<std::string, TopicHistory> topics_;
    Findings notices_;
};

}  // namespace

Findings difference_notices(RunHistory const& run_history, RunResult const& result,
                            Situation const& cluster)
{
    return DifferenceReview(run_history, result, cluster).notices();
}

}  // namespace odradek::kafka
