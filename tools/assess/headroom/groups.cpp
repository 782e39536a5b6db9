#include "tools/assess/headroom/groups.h"

#include <algorithm>
#include <map>
#include <numeric>

#include <fmt/format.h>

#include "model/base/config/client_config.h"
#include "model/scenario/named_subject.h"
#include "sim/wide.h"
#include "tools/assess/headroom/usage.h"

namespace odradek::cli::assess {

namespace {

struct ConsumerWork {
    std::int64_t records{0};
    sim::Wide time_ns{0};
};

ConsumerWork work_for(std::set<kafka::TopicPartition> const& partitions,
                      ConsumerProfile const& profile, sim::Duration commit_time,
                      TrafficCounts const& traffic)
{
    constexpr std::int64_t poll_parts = 1000;
    kafka::ConsumerConfig const& config = profile.config;
    ConsumerWork work;
    sim::Wide polls = 0;
    std::int64_t batches = 0;
    for (kafka::TopicPartition const id : partitions) {
        auto const found = traffic.partitions.find(id);
        if (found == traffic.partitions.end())
            continue;
        PartitionCounts const& counts = found->second;
        std::int64_t records = counts.records;
        if (config.isolation_level == kafka::IsolationLevel::read_committed)
            records -= counts.aborted_ppb / 1'000'000'000;
        work.records += records;
        work.time_ns += sim::Wide{records} * profile.time_of(counts.topic).ns;
        batches += counts.batches;
        // A fetch has at least one batch, and a poll takes one fetch of each partition.
        if (!profile.is_share)
            polls = std::max(polls, std::min(sim::Wide{counts.batches} * poll_parts,
                                             sim::Wide{counts.bytes} * poll_parts /
                                                 std::max(config.max_partition_fetch_bytes, 1)));
    }
    polls = std::max(polls, sim::Wide{work.records} * poll_parts / config.max_poll_records);
    if (profile.is_share && !config.share_record_limit)  // It acquires whole batches.
        polls = std::min(polls, sim::Wide{batches} * poll_parts);
    work.time_ns += polls * (profile.per_poll + commit_time).ns / poll_parts;
    return work;
}

class GroupMeter {
public:
    GroupMeter(kafka::Scenario const& scenario, TrafficCounts const& traffic)
        : scenario_(scenario), traffic_(traffic)
    {
    }

    std::vector<GroupLoad> loads()
    {
        std::map<std::string, std::vector<ConsumerCounts const*>> groups;
        for (ConsumerCounts const& consumer : traffic_.consumers) {
            if (!profiles_.contains(consumer.workload))
                profiles_.emplace(
                    consumer.workload,
                    consumer_profile(scenario_.workloads[consumer.workload], scenario_.run.kafka));
            groups[profiles_.at(consumer.workload).title].push_back(&consumer);
        }
        std::vector<GroupLoad> loads;
        for (auto const& [title, members] : groups) {
            GroupLoad& load = loads.emplace_back(GroupLoad{title});
            for (ConsumerCounts const* const member : members) {
                load.workloads.insert(&scenario_.workloads[member->workload]);
                load.partitions.insert(member->partitions.begin(), member->partitions.end());
                load.states_processing &= profiles_.at(member->workload).states_processing;
            }
            if (profiles_.at(members.front()->workload).is_share)
                add_shared(load, members);
            else
                add_assigned(load, members);
        }
        std::ranges::stable_sort(loads, std::greater{}, &GroupLoad::busiest);
        return loads;
    }

private:
    using Members = std::vector<ConsumerCounts const*>;

    std::int64_t share_of_window(ConsumerWork const& work) const
    {
        return static_cast<std::int64_t>(std::min<sim::Wide>(
            work.time_ns * GroupLoad::full / traffic_.window.ns, GroupLoad::full * 1'000'000));
    }

    // Records can be on their way at either end of the window.
    static bool reads_too_few(std::int64_t read, std::int64_t written, std::int64_t in_polls)
    {
        constexpr std::int64_t min_read_percent = 95;  // Our choice: the rest can be chance.
        return (read + in_polls) * 100 < written * min_read_percent;
    }

    static bool can_lose_member(GroupLoad const& load, Members const& members)
    {
        return members.size() > 1 && load.workloads.size() == 1 &&
               has_group_membership(**load.workloads.begin());
    }

    // Call it before `load.busiest` includes the member. A partition's load omits the time for
    // each poll, which it shares with the others.
    void add_partitions(GroupLoad& load, ConsumerCounts const& member, std::int64_t member_load,
                        std::vector<std::int64_t>& partition_loads) const
    {
        ConsumerProfile profile = profiles_.at(member.workload);
        profile.per_poll = {};
        bool const is_busiest = member_load > load.busiest;
        if (is_busiest)
            load.hot_load = 0;
        for (kafka::TopicPartition const id : member.partitions) {
            std::int64_t const own = share_of_window(work_for({id}, profile, {}, traffic_));
            partition_loads.push_back(own);
            std::int64_t& other = load.other_load[id];
            other = std::max(other, member.partitions.size() > 1 ? member_load - own : 0);
            if (is_busiest && own > load.hot_load) {
                load.hot_load = own;
                load.hot_partition =
                    fmt::format("{}-{}", traffic_.partitions.at(id).topic, id.partition);
            }
        }
    }

    void add_assigned(GroupLoad& load, Members const& members) const
    {
        std::int64_t read = 0;
        std::int64_t written = 0;
        std::int64_t in_polls = 0;
        std::vector<std::int64_t> partition_loads;
        for (ConsumerCounts const* const member : members) {
            ConsumerProfile const& profile = profiles_.at(member->workload);
            ConsumerWork const work =
                work_for(member->partitions, profile, member->commit_time, traffic_);
            add_partitions(load, *member, share_of_window(work), partition_loads);
            load.busiest = std::max(load.busiest, share_of_window(work));
            load.mean += share_of_window(work) / std::ssize(members);
            read += member->records;
            written += work.records;
            in_polls += profile.config.max_poll_records;
        }
        load.is_behind = reads_too_few(read, written, in_polls);
        if (!can_lose_member(load, members))
            return;
        // Some member gets that many partitions, and some member gets the busiest.
        std::int64_t const others = std::ssize(members) - 1;
        std::ranges::sort(partition_loads);
        auto const most = (std::ssize(partition_loads) + others - 1) / others;
        load.without_member =
            std::max({load.mean * (others + 1) / others, most != 0 ? partition_loads.back() : 0,
                      std::accumulate(partition_loads.begin(), partition_loads.begin() + most,
                                      std::int64_t{0})});
    }

    // The members of a share group divide the records of each partition among themselves.
    void add_shared(GroupLoad& load, Members const& members) const
    {
        auto const share_of = [&](std::set<kafka::TopicPartition> const& partitions,
                                  Members const& readers) {
            sim::Wide capacity = 0;  // In parts of `full` of this work.
            for (ConsumerCounts const* const reader : readers)
                capacity += sim::Wide{GroupLoad::full} * GroupLoad::full * 1000 /
                            std::max<std::int64_t>(
                                share_of_window(work_for(partitions, profiles_.at(reader->workload),
                                                         {}, traffic_)),
                                1);
            return static_cast<std::int64_t>(sim::Wide{GroupLoad::full} * GroupLoad::full * 1000 /
                                             capacity);
        };
        ConsumerProfile const& first = profiles_.at(members.front()->workload);
        for (kafka::TopicPartition const id : load.partitions) {
            Members readers = members;
            std::erase_if(readers, [&](auto const* one) { return !one->partitions.contains(id); });
            load.busiest = std::max(load.busiest, share_of({id}, readers));
        }
        // An overloaded group may not get to all partitions.
        for (auto const& [id, partition] : traffic_.partitions)
            for (kafka::Workload const* const workload : load.workloads)
                if (std::ranges::count(std::get<kafka::ReaderWorkload>(workload->is).topics,
                                       partition.topic) != 0)
                    load.partitions.insert(id);
        load.mean = share_of(load.partitions, members);
        load.busiest = std::max(load.busiest, load.mean);
        for (kafka::TopicPartition const id : load.partitions)
            load.other_load[id] = load.partitions.size() > 1 ? load.busiest : 0;
        if (can_lose_member(load, members))
            load.without_member = load.mean * std::ssize(members) / (std::ssize(members) - 1);
        std::int64_t read = 0;
        for (ConsumerCounts const* const member : members)
            read += member->records;
        load.is_behind = reads_too_few(read, work_for(load.partitions, first, {}, traffic_).records,
                                       std::ssize(members) * first.config.max_poll_records);
    }

    kafka::Scenario const& scenario_;
    TrafficCounts const& traffic_;
    std::map<std::uint32_t, ConsumerProfile> profiles_;  // By workload.
};

}  // namespace

ConsumerProfile consumer_profile(kafka::Workload const& workload, kafka::KafkaVersion version)
{
    ConsumerProfile profile;
    auto const read = [&](auto const& spec, kafka::ConfigMap const& config) {
        profile.config = kafka::resolve_consumer_config(version, config);
        profile.states_processing = spec.processing.has_value();
        if (spec.processing)
            (spec.per_record ? profile.per_record : profile.per_poll) =
                mean_duration(*spec.processing);
    };
    if (auto const* const transform = std::get_if<kafka::TransformWorkload>(&workload.is)) {
        read(*transform, transform->consumer_config);
        profile.title = "group " + transform->group;
        return profile;
    }
    auto const& reader = std::get<kafka::ReaderWorkload>(workload.is);
    read(reader, reader.config);
    profile.is_share = reader.share.has_value();
    profile.title = reader.group   ? "group " + reader.group->group
                    : reader.share ? "share group " + reader.share->group
                                   : "reader " + workload.name;
    for (auto const& [topic, time] : reader.processing_by_topic)
        profile.by_topic[topic] = mean_duration(time);
    profile.states_processing = profile.states_processing || !profile.by_topic.empty();
    return profile;
}

bool has_group_membership(kafka::Workload const& workload)
{
    auto const* const reader = std::get_if<kafka::ReaderWorkload>(&workload.is);
    return reader == nullptr || reader->share ||
           (reader->group && !kafka::assigns_partitions(workload));
}

std::vector<GroupLoad> group_loads(kafka::Scenario const& scenario, TrafficCounts const& traffic)
{
    return GroupMeter(scenario, traffic).loads();
}

}  // namespace odradek::cli::assess
