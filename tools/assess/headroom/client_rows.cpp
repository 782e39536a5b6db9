// The rows that depend on the clients: their processing time, and the expiry of their state.
#include <algorithm>

#include <fmt/format.h>

#include "model/base/config/client_config.h"
#include "model/base/switches/rules/groups.h"
#include "model/scenario/conditions/needs.h"
#include "model/scenario/named_subject.h"
#include "sim/wide.h"
#include "tools/assess/headroom/groups.h"
#include "tools/assess/headroom/margins.h"
#include "tools/assess/headroom/rows.h"

namespace odradek::cli::assess {

namespace {

bool is_simulated_consumer(kafka::Workload const& workload)
{
    return workload.count != 0 && (std::holds_alternative<kafka::ReaderWorkload>(workload.is) ||
                                   std::holds_alternative<kafka::TransformWorkload>(workload.is));
}

bool states_processing_time(kafka::Workload const& workload)
{
    if (auto const* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is))
        return reader->processing || !reader->processing_by_topic.empty();
    auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is);
    return transform != nullptr && transform->processing;
}

std::int64_t load_percent(GroupLoad const& group)
{
    return percent_of(group.busiest, GroupLoad::full);
}

// The mean time between two records of one producer; nothing if it has no rate.
std::optional<std::int64_t> send_interval_seconds(kafka::ProducerWorkload const& producer)
{
    return producer.rate ? std::optional{producer.rate->per.ms() / producer.rate->events / 1000}
                         : std::nullopt;
}

// Whether the file lets a partition of the topic go without records for that long.
bool can_be_quiet(kafka::Scenario const& file, std::string const& topic, std::int64_t partitions,
                  std::int64_t seconds)
{
    auto const declared = std::ranges::find(file.topics, topic, &kafka::Topic::name);
    bool has_records = declared != file.topics.end() && declared->stored;
    sim::Wide records = 0;
    for (kafka::Workload const& workload : file.workloads) {
        if (std::ranges::count(kafka::declared_outputs(workload), topic) == 0)
            continue;
        auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
        if (producer == nullptr || !producer->rate)
            return false;
        has_records = true;
        if (!workload.stop && !producer->records)
            records += sim::Wide{producer->rate->events} * workload.count * seconds *
                       1'000'000'000 / producer->rate->per.ns / std::ssize(producer->topics);
    }
    return has_records && records < partitions;
}

struct OffsetRule {
    bool has_offsets{false};
    // They age from their commit, and only new records cause a commit.
    bool ages_while_quiet{false};
};

// KIP-211 keeps the offsets of a classic group until it has been empty for the retention time. With
// assign() or KIP-848, that time counts from the commit.
OffsetRule offset_rule(kafka::Workload const& workload, kafka::Scenario const& file)
{
    using Commit = kafka::GroupSpec::Commit;
    auto const* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is);
    if (reader != nullptr && (!reader->group || reader->group->commit == Commit::none))
        return {};
    kafka::ConsumerConfig const config = kafka::resolve_consumer_config(
        file.run.kafka,
        reader ? reader->config : std::get<kafka::TransformWorkload>(workload.is).consumer_config);
    bool const ages_from_commit = kafka::assigns_partitions(workload) || config.consumer_protocol ||
                                  !file.protocol[kafka::rule::offsets_of_active_groups_kept];
    return {true,
            ages_from_commit && (reader == nullptr || reader->group->commit != Commit::automatic)};
}

struct ExpiryLimit {
    std::int64_t seconds{unlimited_seconds};
    std::string text{"nothing expires"};
    HeadroomResult result{HeadroomResult::ok};

    // Keeps the worst result, and among those the shortest time.
    void add(ExpiryLimit other)
    {
        if (other.result > result || (other.result == result && other.seconds < seconds))
            *this = std::move(other);
    }
};

class ExpiryCheck {
public:
    explicit ExpiryCheck(Demand& demand) : demand_(demand), usage_(demand.now())
    {
        for (auto const& [id, broker] : usage_.brokers) {
            kafka::BrokerConfig const config = demand.broker_config(id);
            offset_seconds_ = std::min(offset_seconds_, config.offsets_retention.ms() / 1000);
            id_seconds_ = std::min(id_seconds_, config.transactional_id_expiration.ms() / 1000);
            for (ReplicaUsage const& replica : broker.replicas)
                replicas_[replica.topic][replica.partition] = &replica;
        }
    }

    ExpiryLimit tightest(std::vector<GroupLoad> const& groups)
    {
        for (GroupLoad const& group : groups)
            for (kafka::TopicPartition const id : group.partitions)
                if (auto const found = usage_.traffic.partitions.find(id);
                    found != usage_.traffic.partitions.end() &&
                    replicas_[found->second.topic].contains(id.partition))
                    check_partition(group, group.other_load.at(id),
                                    *replicas_[found->second.topic].at(id.partition));
        for (kafka::Workload const& workload : demand_.file.workloads)
            if (auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
                producer != nullptr && producer->config.contains("transactional.id"))
                check_transactional_id(workload.name, *producer);
        return limit_;
    }

private:
    // Once a member reads a partition, its oldest unread record gets younger. At worst, the member
    // first catches up on all its other partitions.
    void add_pause(GroupLoad const& group, std::int64_t other_load, std::int64_t kept,
                   std::int64_t lag, std::string const& setting, char const* harm)
    {
        std::int64_t const left = std::max<std::int64_t>(kept - lag, 0);
        std::int64_t const pause =
            left * std::max<std::int64_t>(GroupLoad::full - other_load, 0) / GroupLoad::full;
        std::int64_t const timeout = demand_.runs.timeout().ms() / 1000;
        bool const is_overloaded = group.busiest >= GroupLoad::full;
        // The age of a lag is only a risk, because an import assumes the age of the stored data.
        HeadroomResult const result = is_overloaded || kept < timeout ? HeadroomResult::failed
                                      : left < timeout                ? HeadroomResult::risk
                                                                      : HeadroomResult::ok;
        limit_.add({pause,
                    fmt::format("{}{} {} ({}){}", group.title,
                                lag == 0 ? "" : " starts " + span_text(lag) + " behind, and",
                                is_overloaded ? "falls behind"
                                              : "can stop for at least " + span_text(pause),
                                setting, result == HeadroomResult::ok ? "" : harm),
                    result});
    }

    void check_partition(GroupLoad const& group, std::int64_t other_load,
                         ReplicaUsage const& replica)
    {
        auto const [kept, key] = retained_seconds(replica);
        if (kept != unlimited_seconds)
            add_pause(
                group, other_load, kept,
                initial_lags(demand_.file, replica.topic,
                             replica.partition)[kafka::group_id_of(**group.workloads.begin())],
                fmt::format("{} of {}", key, replica.topic), ", so it can lose unread records");
        if (replica.config->cleanup_policy.compacts && replica.writers.has_tombstones)
            add_pause(group, other_load,
                      std::min(replica.config->delete_retention.ms() / 1000, unlimited_seconds), 0,
                      "delete.retention.ms of " + replica.topic, ", so it can keep deleted keys");
        for (kafka::Workload const* const workload : group.workloads) {
            if (!rules_.contains(workload))
                rules_.emplace(workload, offset_rule(*workload, demand_.file));
            OffsetRule const rule = rules_.at(workload);
            if (!rule.has_offsets || kept <= offset_seconds_)
                continue;
            bool const fails =
                rule.ages_while_quiet &&
                can_be_quiet(demand_.file, replica.topic, std::ssize(replicas_.at(replica.topic)),
                             offset_seconds_);
            limit_.add(
                {offset_seconds_,
                 fmt::format("{} loses its offsets after {} without {}, but {} keeps the "
                             "records; raise offsets.retention.minutes",
                             group.title, span_text(offset_seconds_),
                             rule.ages_while_quiet ? "new records" : "running", replica.topic),
                 fails ? HeadroomResult::failed : HeadroomResult::risk});
        }
    }

    void check_transactional_id(std::string const& name, kafka::ProducerWorkload const& producer)
    {
        bool const fails = send_interval_seconds(producer) >= id_seconds_;
        limit_.add({id_seconds_,
                    fmt::format("the transactional ID of {} expires after {} without a send{}",
                                name, span_text(id_seconds_),
                                fails ? "; raise transactional.id.expiration.ms" : ""),
                    fails ? HeadroomResult::failed : HeadroomResult::ok});
    }

    Demand& demand_;
    Usage const& usage_;
    std::map<std::string, std::map<std::int32_t, ReplicaUsage const*>> replicas_;
    std::map<kafka::Workload const*, OffsetRule> rules_;
    std::int64_t offset_seconds_{unlimited_seconds};
    std::int64_t id_seconds_{unlimited_seconds};
    ExpiryLimit limit_;
};

std::string group_limit_text(GroupLoad const& group)
{
    if (group.busiest < GroupLoad::full)
        return fmt::format("{} catches up one hour in {}", group.title,
                           span_text(3600 * group.busiest / (GroupLoad::full - group.busiest)));
    return group.title + (group.mean < GroupLoad::full
                              ? " cannot keep up on its busiest partitions"
                              : " cannot keep up; it needs more members or faster processing");
}

bool is_skewed(GroupLoad const& group)
{
    // Our choice, of the mean load. Evenly loaded partitions rarely divide evenly among members.
    constexpr std::int64_t max_even_percent = 150;
    return group.hot_load != 0 && group.busiest * 100 > group.mean * max_even_percent;
}

// Empty unless the group would fall behind after an ordinary event. No member can take a part of
// one partition, so a hot one needs the margin that the CPU has.
std::string group_risk_text(GroupLoad const& group)
{
    constexpr std::int64_t ordinary_growth = 2;  // Our choice, as a factor of the traffic.
    if (group.without_member >= GroupLoad::full)
        return fmt::format("{} cannot keep up with one member less", group.title);
    if (is_skewed(group) && group.hot_load * ordinary_growth > GroupLoad::full)
        return fmt::format("no number of members lets {} handle twice the traffic of {}",
                           group.title, group.hot_partition);
    return "";
}

std::string group_spread_text(GroupLoad const& group)
{
    auto const percent = [](std::int64_t load) { return percent_of(load, GroupLoad::full); };
    std::string text;
    if (is_skewed(group) && percent(group.mean) < load_percent(group))
        text = fmt::format("; the load is skewed: the mean is {} %, and {} alone needs {} %",
                           percent(group.mean), group.hot_partition, percent(group.hot_load));
    if (group.without_member && percent(*group.without_member) > load_percent(group))
        text += fmt::format("; at least {} % with one member less", percent(*group.without_member));
    return text;
}

}  // namespace

std::optional<HeadroomRow> processing_row(Demand& demand)
{
    constexpr std::size_t max_named_groups = 3;
    if (std::ranges::none_of(demand.file.workloads, is_simulated_consumer))
        return std::nullopt;
    if (std::ranges::none_of(demand.file.workloads, states_processing_time))
        return unknown_row(group_processing, "set the consumers' processingPerRecord");
    if (!demand.missing_traffic.empty())
        return unknown_row(group_processing, demand.missing_traffic);
    std::vector<GroupLoad> groups = group_loads(demand.runs.scenario(), demand.now().traffic);
    HeadroomRow row{group_processing};
    if (std::erase_if(groups, [](GroupLoad const& group) {
            return group.busiest < GroupLoad::full &&
                   (!group.states_processing || group.busiest == 0);
        }) != 0)
        row.untested.emplace_back("groups without records or a processing time");
    if (groups.empty())
        return unknown_row(group_processing, "no group with a processing time got records");
    row.now = load_percent(groups.front());
    row.text = group_limit_text(groups.front()) + group_spread_text(groups.front());
    for (std::size_t i = 1; i < std::min(groups.size(), max_named_groups); ++i)
        row.text += fmt::format("; {}: {} %", groups[i].title, load_percent(groups[i]));
    row.result = HeadroomResult::ok;
    if (groups.front().busiest >= GroupLoad::full) {
        row.result = HeadroomResult::failed;
    } else if (auto const behind = std::ranges::find_if(groups, &GroupLoad::is_behind);
               behind != groups.end()) {
        row.result = HeadroomResult::unknown;
        row.text = behind->title + " falls behind, but its processing time does not explain that";
    }
    for (GroupLoad const& group : groups)
        if (std::string const risk = group_risk_text(group);
            row.result == HeadroomResult::ok && !risk.empty()) {
            row.result = HeadroomResult::risk;
            row.text = risk + "; " + row.text;
        }
    return row;
}

std::optional<HeadroomRow> expiry_row(Demand& demand)
{
    if (std::ranges::none_of(demand.file.workloads, [](kafka::Workload const& workload) {
            auto const* const producer = std::get_if<kafka::ProducerWorkload>(&workload.is);
            return is_simulated_consumer(workload) ||
                   (producer != nullptr && producer->config.contains("transactional.id"));
        }))
        return std::nullopt;
    if (!demand.missing_traffic.empty())
        return unknown_row(state_expiry, demand.missing_traffic);
    if (demand.now().brokers.empty())
        return unknown_row(state_expiry, "its run did not finish");
    std::vector<GroupLoad> const groups = group_loads(demand.runs.scenario(), demand.now().traffic);
    ExpiryLimit limit = ExpiryCheck(demand).tightest(groups);
    for (GroupLoad const& group : groups)
        if (limit.result != HeadroomResult::failed && (group.partitions.empty() || group.is_behind))
            return unknown_row(state_expiry, group.title + " does not read all its records");
    return HeadroomRow{state_expiry, limit.result, std::move(limit.text)};
}

}  // namespace odradek::cli::assess
