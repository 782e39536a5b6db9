#include "tools/new/plan.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "model/config/check.h"
#include "model/config/values.h"
#include "tools/text/counted.h"
#include "tools/text/user_error.h"

namespace odradek::cli {

namespace {

using kafka::ConfigMap;
using kafka::Scope;

constexpr std::int32_t most_partitions = 100'000;

class ClusterPlanner {
public:
    ClusterPlanner(ClusterOptions const& options, Described const& described)
        : options_(options), described_(described)
    {
    }

    ClusterPlan plan()
    {
        plan_.name = options_.name.empty() ? "my-cluster" : options_.name;
        choose_mode();
        choose_version();
        choose_brokers();
        choose_controllers();
        take_broker_configs();
        if (options_.topics.empty())
            take_topics();
        else
            make_topics();
        return std::move(plan_);
    }

private:
    // What any of the brokers says of itself.
    std::optional<std::string> said(std::string_view key) const
    {
        if (auto const at = described_.all_brokers.find(key); at != described_.all_brokers.end())
            return at->second;
        for (auto const& [id, config] : described_.brokers)
            if (auto const at = config.find(key); at != config.end())
                return at->second;
        return {};
    }

    void choose_mode()
    {
        plan_.zookeeper = said("zookeeper.connect").value_or("").size() > 1 &&
                          said("process.roles").value_or("").empty();
        plan_.combined = said("process.roles").value_or("").find(',') != std::string::npos;
    }

    void choose_version()
    {
        std::vector<kafka::KafkaVersion> const& known = kafka::simulated_versions();
        plan_.kafka = plan_.zookeeper ? kafka::KafkaVersion{3, 9} : known.back();
        if (options_.kafka.empty())
            return;
        std::optional<kafka::KafkaVersion> const wanted = kafka::parse_kafka_version(
            // "4.1.2" is a release of 4.1.
            options_.kafka.substr(0, options_.kafka.find('.', options_.kafka.find('.') + 1)));
        if (!wanted || std::find(known.begin(), known.end(), *wanted) == known.end())
            throw usage_error(fmt::format("--kafka: \"{}\" is not simulated", options_.kafka),
                              fmt::format("use a version from {} to {}", to_string(known.front()),
                                          to_string(known.back())));
        plan_.kafka = *wanted;
        if (plan_.zookeeper && plan_.kafka >= kafka::KafkaVersion{4, 0})
            throw usage_error(
                "--kafka: the cluster sets zookeeper.connect, but Kafka 4.0 removed ZooKeeper mode",
                "use --kafka 3.9");
    }

    // Ids are counted on from the first one here. Where there are gaps they are closed.
    void choose_brokers()
    {
        std::set<std::int32_t> ids;
        for (auto const& [id, config] : described_.brokers)
            ids.insert(id);
        for (auto const& [name, topic] : described_.topics)
            for (auto const& [partition, replicas] : topic.replicas)
                ids.insert(replicas.begin(), replicas.end());
        auto const seen = static_cast<std::int32_t>(ids.size());
        if (options_.brokers != 0 && options_.brokers < seen)
            throw usage_error(fmt::format("--brokers {}: the input already describes {}",
                                          options_.brokers, counted(ids.size(), "broker")),
                              "specify the total number of brokers");
        bool const is_one_file = described_.topics.empty() && seen == 1;
        plan_.brokers = options_.brokers != 0        ? options_.brokers
                        : ids.empty() || is_one_file ? 3
                                                     : seen;
        if (is_one_file && options_.brokers == 0)
            plan_.remarks.emplace_back("the input describes only one broker, so its settings are "
                                       "used for three brokers (change the number with --brokers)");
        if (!ids.empty() && !is_one_file)
            plan_.first_id = *ids.begin();
        std::int32_t next = plan_.first_id;
        std::string moved;
        for (std::int32_t const id : ids) {
            if (id != next && !is_one_file)
                moved += fmt::format("{}{} becomes {}", moved.empty() ? "" : ", ", id, next);
            ids_[id] = next++;
        }
        if (!moved.empty())
            plan_.remarks.push_back("broker IDs are renumbered consecutively: " + moved);
        choose_racks();
    }

    void choose_racks()
    {
        plan_.racks = options_.racks;
        if (static_cast<std::int32_t>(plan_.racks.size()) > plan_.brokers)
            throw usage_error(
                fmt::format("--racks: there are {} racks but only {}", plan_.racks.size(),
                            counted(static_cast<std::uint64_t>(plan_.brokers), "broker")),
                "each rack needs at least one broker");
        std::vector<std::string> described;
        for (auto const& [id, config] : described_.brokers)
            if (auto const rack = config.find("broker.rack"); rack != config.end())
                described.push_back(rack->second);
        if (plan_.racks.empty() && static_cast<std::int32_t>(described.size()) == plan_.brokers)
            plan_.racks = std::move(described);
    }

    void choose_controllers()
    {
        std::string const voters =
            said("controller.quorum.voters")
                .value_or(said("controller.quorum.bootstrap.servers").value_or(""));
        auto const described =
            voters.empty() ? 0 : static_cast<std::int32_t>(kafka::split(voters, ',').size());
        plan_.controllers = options_.controllers != 0 ? options_.controllers
                            : described != 0          ? described
                            : plan_.brokers < 3       ? 1
                                                      : 3;
        constexpr std::int32_t most = 9;
        if (plan_.controllers > most)
            throw usage_error("--controllers: the maximum is 9", "3 or 5 is typical");
        if (plan_.combined && plan_.controllers > plan_.brokers)
            plan_.brokers = plan_.controllers;
    }

    // What is the same for all brokers is said once.
    void take_broker_configs()
    {
        ConfigMap shared = described_.all_brokers;
        for (auto const& [key, value] :
             described_.brokers.empty() ? ConfigMap{} : described_.brokers.begin()->second)
            if (std::all_of(described_.brokers.begin(), described_.brokers.end(),
                            [&, &key = key, &value = value](auto const& broker) {
                                auto const at = broker.second.find(key);
                                return at != broker.second.end() && at->second == value;
                            }))
                shared.insert_or_assign(key, value);
        plan_.config = simulated(shared, {Scope::broker, Scope::controller}, "");
        for (auto const& [id, config] : described_.brokers) {
            ConfigMap own;
            for (auto const& [key, value] : config)
                if (auto const at = shared.find(key); at == shared.end() || at->second != value)
                    own.emplace(key, value);
            own = simulated(own, {Scope::broker, Scope::controller}, fmt::format("broker {}", id));
            if (!own.empty())
                plan_.broker_config[ids_.at(id)] = std::move(own);
        }
    }

    // Without what has no effect here. What is said elsewhere in a scenario is no loss either.
    ConfigMap simulated(ConfigMap const& all, std::vector<Scope> const& scopes,
                        std::string const& whose)
    {
        static std::set<std::string, std::less<>> const said_elsewhere{
            "broker.id",
            "node.id",
            "process.roles",
            "broker.rack",
            "zookeeper.connect",
            "controller.quorum.voters",
            "controller.quorum.bootstrap.servers"};
        ConfigMap kept;
        for (auto const& [key, value] : all) {
            if (said_elsewhere.contains(key))
                continue;
            std::vector<kafka::ConfigProblem> const problems =
                check_config(scopes, plan_.kafka, key, value);
            if (problems.empty()) {
                kept.emplace(key, value);
                continue;
            }
            kafka::ConfigProblem const& problem = problems.front();
            plan_.left_out.push_back(
                {whose, key, problem.message,
                 problem.severity == kafka::Severity::error &&
                     problem.message.find("cannot be set here") == std::string::npos});
        }
        return kept;
    }

    void take_topics()
    {
        for (auto const& [name, described] : described_.topics) {
            std::int32_t partitions = described.partitions;
            if (!described.replicas.empty())
                partitions = std::max(partitions, described.replicas.rbegin()->first + 1);
            if (name.starts_with("__")) {
                take_internal(name, partitions, described);
                continue;
            }
            PlannedTopic topic;
            topic.name = name;
            topic.partitions = std::max(partitions, 1);
            topic.replication_factor = described.replication_factor;
            topic.assignment = assignment_of(name, topic, described);
            if (topic.replication_factor == 0)
                topic.replication_factor = usual_factor();
            topic.config = simulated(described.config, {Scope::topic}, "topic " + name);
            plan_.topics.push_back(std::move(topic));
        }
        if (plan_.topics.empty())
            plan_.topics.push_back(
                {"orders", 1, 6, usual_factor(), {}, usual_config(usual_factor())});
    }

    // Brokers create them by themselves, as their configuration says.
    void take_internal(std::string const& name, std::int32_t partitions,
                       DescribedTopic const& described)
    {
        std::string const prefix = name == "__consumer_offsets"    ? "offsets.topic."
                                   : name == "__transaction_state" ? "transaction.state.log."
                                                                   : "";
        if (prefix.empty())
            return;
        if (partitions > 0)
            plan_.config[prefix + "num.partitions"] = std::to_string(partitions);
        if (described.replication_factor > 0)
            plan_.config[prefix + "replication.factor"] =
                std::to_string(described.replication_factor);
    }

    // As it is there, if all of it is known and each partition has as many replicas.
    std::map<std::int32_t, std::vector<std::int32_t>>
    assignment_of(std::string const& name, PlannedTopic& topic, DescribedTopic const& described)
    {
        std::map<std::int32_t, std::vector<std::int32_t>> assignment;
        std::set<std::size_t> factors;
        for (auto const& [partition, replicas] : described.replicas) {
            factors.insert(replicas.size());
            for (std::int32_t const id : replicas)
                assignment[partition].push_back(ids_.at(id));
        }
        if (static_cast<std::int32_t>(assignment.size()) == topic.partitions &&
            factors.size() == 1) {
            topic.replication_factor = static_cast<std::int32_t>(*factors.begin());
            return assignment;
        }
        if (!factors.empty()) {
            if (topic.replication_factor == 0)
                topic.replication_factor = static_cast<std::int32_t>(*factors.begin());
            plan_.remarks.push_back(
                fmt::format("{}: {}, so its replica assignment is not preserved", name,
                            factors.size() > 1 ? "its partitions have different numbers of replicas"
                                               : "the input does not list all of its partitions"));
        }
        return {};
    }

    std::int32_t usual_factor() const
    {
        std::int32_t const factor = options_.replication_factor != 0 ? options_.replication_factor
                                                                     : std::min(plan_.brokers, 3);
        if (factor > plan_.brokers)
            throw usage_error(
                fmt::format("--rf {}: the cluster has only {}", factor,
                            counted(static_cast<std::uint64_t>(plan_.brokers), "broker")),
                "lower --rf or raise --brokers");
        return factor;
    }

    ConfigMap usual_config(std::int32_t factor) const
    {
        std::int32_t const min_isr =
            options_.min_isr != 0 ? options_.min_isr : std::max(factor - 1, 1);
        if (min_isr > factor)
            throw usage_error(fmt::format("--min-isr {}: each partition has only {}", min_isr,
                                          counted(static_cast<std::uint64_t>(factor), "replica")),
                              "use the replication factor minus 1 to tolerate one broker failure");
        return {{"min.insync.replicas", std::to_string(min_isr)}};
    }

    // "40x12": 40 topics of 12 partitions; "orders:12": one by its name.
    void make_topics()
    {
        std::int32_t const factor = usual_factor();
        std::int64_t partitions = 0;
        for (std::string_view const part : kafka::split(options_.topics, ',')) {
            std::size_t const by = part.find('x');
            std::size_t const colon = part.find(':');
            bool const is_named = colon != std::string_view::npos;
            std::optional<std::int64_t> const count =
                is_named ? std::optional<std::int64_t>{1} : kafka::to_number(part.substr(0, by));
            std::optional<std::int64_t> const each =
                kafka::to_number(part.substr(std::min((is_named ? colon : by) + 1, part.size())));
            bool const is_right = (is_named || by != std::string_view::npos) && count && each &&
                                  *count > 0 && *each > 0 && *count <= most_partitions &&
                                  *each <= most_partitions;
            if (!is_right)
                throw usage_error(fmt::format("--topics: cannot parse \"{}\"", part),
                                  "use 40x12 for 40 topics with 12 partitions each, or "
                                  "orders:12,payments:6 for named topics");
            partitions += *count * *each;
            PlannedTopic topic;
            topic.count = static_cast<std::int32_t>(*count);
            topic.partitions = static_cast<std::int32_t>(*each);
            topic.replication_factor = factor;
            topic.config = usual_config(factor);
            std::string const number =
                plan_.topics.empty() ? "" : std::to_string(plan_.topics.size() + 1);
            topic.name = is_named      ? std::string{part.substr(0, colon)}
                         : *count == 1 ? "topic" + number
                                       : fmt::format("topic{}-[1-{}]", number, *count);
            plan_.topics.push_back(std::move(topic));
        }
        if (partitions > most_partitions)
            throw usage_error(fmt::format("--topics: too many partitions ({})", partitions),
                              fmt::format("the maximum is {}", most_partitions));
    }

    ClusterOptions const& options_;
    Described const& described_;
    std::map<std::int32_t, std::int32_t> ids_;  // There, and here.
    ClusterPlan plan_;
};

}  // namespace

ClusterPlan plan_cluster(ClusterOptions const& options, Described const& described)
{
    return ClusterPlanner(options, described).plan();
}

}  // namespace odradek::cli
