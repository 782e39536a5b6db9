#include "model/cluster/share/group_monitor.h"

#include <algorithm>
#include <numeric>
#include <set>

namespace odradek::kafka::share {

void GroupMonitor::see(check::Fact const& fact, Names const& names, check::Verdicts& verdicts)
{
    now_ = fact.time;
    checker_.observe(fact, names, verdicts);
    if (auto const* client = get_if<ShareConsumerEvent>(&fact.is))
        count(*client);
    else if (auto const* leader = get_if<SharePartitionChanged>(&fact.is))
        count(*leader);
}

void GroupMonitor::finish(check::ClusterEnd const& end, Names const& names,
                          check::Verdicts& verdicts)
{
    now_ = end.time;
    finished_ = true;
    checker_.finish(end, names, verdicts);
}

void GroupMonitor::count(ShareConsumerEvent const& event)
{
    using Kind = ShareConsumerEvent::Kind;
    if (event.kind == Kind::started || event.kind == Kind::closed)
        return;
    SharePartitionKey const key{event.group, event.partition};
    PartitionStatistics& partition = statistics_[key];
    ClientStatistics& client = partition.clients[event.client];
    std::int64_t const size = event.last - event.first + 1;
    partition.highest_lag = std::max(partition.highest_lag, lag(key).value_or(0));
    if (event.kind == Kind::delivered) {
        client.deliveries += size;
        client.highest_count = std::max<std::int64_t>(client.highest_count, event.delivery_count);
        partition.longest_pause =
            std::max(partition.longest_pause, now_ - partition.last_delivery.value_or(now_));
        partition.last_delivery = now_;
    } else if (event.kind == Kind::completed) {
        client.longest_commit = std::max(client.longest_commit, checker_.last_commit_time());
        if (event.error != Error::none)
            client.failed += size;
        else if (event.type == ShareConsumerEvent::Type::renew)
            client.renewals += size;
    } else if (event.kind == Kind::crashed) {
        ++client.crashes;
    }
}

void GroupMonitor::count(SharePartitionChanged const& event)
{
    SharePartitionKey const key{event.group, event.partition};
    PartitionStatistics& partition = statistics_[key];
    partition.highest_lag = std::max(partition.highest_lag, lag(key).value_or(0));
    if (event.change == ShareChange::window_full) {
        partition.full_since = partition.full_since.value_or(now_);
    } else if (event.change == ShareChange::unloaded ||
               event.end_offset - event.start_offset < event.window_limit) {
        partition.window_full = window_full_time(key);
        partition.full_since.reset();
    }
}

GroupMonitor::PartitionStatistics const&
GroupMonitor::statistics(SharePartitionKey const& key) const
{
    static PartitionStatistics const none{};
    auto const found = statistics_.find(key);
    return found == statistics_.end() ? none : found->second;
}

sim::Duration GroupMonitor::window_full_time(SharePartitionKey const& key) const
{
    PartitionStatistics const& partition = statistics(key);
    return partition.window_full + (now_ - partition.full_since.value_or(now_));
}

// As kafka-share-groups reports it (KIP-1226). It is unknown until the first write.
std::optional<std::int64_t> GroupMonitor::lag(SharePartitionKey const& key) const
{
    ShareState const* const state = checker_.partitions().at(key).stored.state();
    if (state == nullptr || state->start == no_offset || state->delivery_complete_count < 0)
        return std::nullopt;
    return checker_.high_watermark(key.partition) - state->start - state->delivery_complete_count;
}

std::optional<std::int64_t> GroupMonitor::partition_metric(std::string_view name,
                                                           SharePartitionKey const& key) const
{
    using share_check::Fate;
    share_check::PartitionChecks const& checks = checker_.partitions().at(key);
    if (name == "share.lag")
        return lag(key);
    if (name == "share.start-offset") {
        ShareState const* const state = checks.stored.state();
        return state == nullptr ? std::nullopt : std::optional(state->start.value);
    }
    if (name == "share.window.full.time")
        return window_full_time(key).ns;
    if (name == "share.pause.time")
        return statistics(key).longest_pause.ns;
    auto const& redeliveries = checks.account.redeliveries();
    if (name == "share.redeliveries")
        return std::accumulate(redeliveries.begin(), redeliveries.end(), std::int64_t{0});
    if (!name.starts_with("share.records."))
        return std::nullopt;
    return checks.account.count(name.ends_with("accepted")   ? Fate::accepted
                                : name.ends_with("rejected") ? Fate::rejected
                                                             : Fate::exhausted);
}

std::optional<std::int64_t> GroupMonitor::metric(std::string_view name, Labels const& labels,
                                                 Names const& names) const
{
    auto const selects = [&](std::string_view label, std::string const& value) {
        auto const found = labels.find(label);
        return found == labels.end() || found->second == value;
    };
    bool const is_maximum =
        name.ends_with(".time") || name == "share.delivery-count" || name == "share.start-offset";
    std::optional<std::int64_t> total;
    if (name != "share.lag" && name != "share.start-offset")
        total = 0;
    auto const add = [&](std::optional<std::int64_t> value) {
        if (value)
            total = !total ? *value : is_maximum ? std::max(*total, *value) : *total + *value;
    };
    std::set<std::string> groups;
    std::set<std::uint32_t> clients;
    for (auto const& [client, member] : checker_.members())
        if (selects("workload", member.workload) && selects("client", names.client(client))) {
            clients.insert(client);
            groups.insert(member.group);
        }
    bool const by_member = labels.contains("workload") || labels.contains("client");
    // Labels that select no group, such as a misspelled name, must not satisfy a bound with 0.
    bool has_group = !by_member && !labels.contains("group");
    for (std::string const& group : groups)
        has_group |= selects("group", group);
    std::string previous_group;
    for (auto const& [key, checks] : checker_.partitions()) {
        if (!selects("group", key.group) || (by_member && !groups.contains(key.group)) ||
            !selects("topic", names.topic(key.partition.topic)) ||
            !selects("partition", std::to_string(key.partition.partition)))
            continue;
        if (name == "share.dead-letters" && std::exchange(previous_group, key.group) != key.group)
            add(checker_.dead_letters(key.group, names));
        has_group = true;
        add(partition_metric(name, key));
        for (auto const& [client, counts] : statistics(key).clients)
            if (clients.contains(client))
                add(counts.metric(name));
    }
    return has_group ? total : std::nullopt;
}

std::optional<std::int64_t> GroupMonitor::ClientStatistics::metric(std::string_view name) const
{
    if (name == "share.deliveries")
        return deliveries;
    if (name == "share.delivery-count")
        return highest_count;
    if (name == "share.acknowledgements.failed")
        return failed;
    return name == "share.commit.time" ? std::optional(longest_commit.ns) : std::nullopt;
}

}  // namespace odradek::kafka::share
