#include "model/check/share/checker.h"

#include "model/base/config/client_config.h"
#include "model/base/observations/clients.h"

namespace odradek::kafka::share_check {

Checker::Checker(Scenario const& scenario, View view)
    : view_(view),
      window_(scenario.run.kafka >= KafkaVersion{4, 2}
                  ? LeaderChecker::Window::limits_fetch
                  : LeaderChecker::Window::limits_first_offset),
      has_external_clients_(scenario.has_external_workload()),
      broker_config_(resolve_broker_config(
          scenario.run.kafka, scenario.cluster.config_of_broker(scenario.cluster.brokers.first_id)))
{
    for (auto const& [name, overrides] : scenario.groups)
        groups_[name] = {overrides, resolve_share_group_config(overrides, broker_config_)};
    std::uint32_t client = 0;
    for (Workload const& workload : scenario.workloads) {
        std::uint32_t const first = client;
        client += static_cast<std::uint32_t>(workload.count + workload.later);
        auto const* const reader = std::get_if<ReaderWorkload>(&workload.is);
        if (reader == nullptr || !reader->share)
            continue;
        ConsumerConfig const config = resolve_consumer_config(scenario.run.kafka, reader->config);
        for (std::uint32_t index = first; index < client; ++index)
            members_[index] = {workload.name, reader->share->group, reader->topics,
                               config.default_api_timeout + config.request_timeout};
    }
}

Checker::Group& Checker::group(std::string const& name)
{
    auto const [entry, is_new] = groups_.try_emplace(name);
    if (is_new)
        entry->second.config = resolve_share_group_config({}, broker_config_);
    return entry->second;
}

Scope Checker::scope_of(Reporter const& reporter)
{
    TopicPartition const id = reporter.key.partition;
    return {reporter, logs_[id], removals_.of(id), group(reporter.key.group).config,
            removals_.expired(id)};
}

void Checker::observe(check::Fact const& fact, Names const& names, check::Verdicts& verdicts)
{
    Stamp const now{{fact.time, fact.event}};
    if (!members_.empty() || !partitions_.empty())
        verdicts.enable(Law::Judged::with_share_groups);
    if (auto const* client = get_if<ShareConsumerEvent>(&fact.is)) {
        on_client({{client->group, client->partition}, now, names, verdicts}, *client);
    } else if (auto const* leader = get_if<SharePartitionChanged>(&fact.is)) {
        on_leader({{leader->group, leader->partition}, now, names, verdicts}, *leader);
    } else if (auto const* stored = get_if<ShareStateStored>(&fact.is)) {
        on_stored({{stored->group, stored->partition}, now, names, verdicts}, *stored);
    } else if (auto const* event = get_if<ShareGroupEvent>(&fact.is)) {
        if (event->kind == ShareGroupEvent::Kind::resetting ||
            event->kind == ShareGroupEvent::Kind::deleting)
            for (TopicPartition const id : event->partitions)
                partitions_[{event->group, id}].stored.on_operator_request();
    } else if (auto const* error = get_if<ClientError>(&fact.is)) {
        if (error->fatal && members_.contains(error->client))
            members_[error->client].fatal_error = error->name;
    } else if (auto const* change = get_if<ConfigChanged>(&fact.is)) {
        on_config(*change);
    } else {
        removals_.see(fact);
        observe_log(fact.is, now);
    }
}

void Checker::observe_log(Observation const& observation, Stamp now)
{
    if (auto const* append = get_if<RecordsAppended>(&observation)) {
        // The records that a served cluster restores precede the first leader.
        if (!append->as_leader && logs_[append->partition].has_had_leader())
            return;
        logs_[append->partition].on_append(*append->batch);
        if (view_ == View::from_outside)
            for (auto& [key, checks] : partitions_)
                if (key.partition == append->partition)
                    checks.account.on_append(append->batch->base_offset, now);
    } else if (auto const* advance = get_if<HighWatermarkAdvanced>(&observation)) {
        if (advance->as_leader)
            logs_[advance->partition].on_high_watermark(*advance);
    } else if (auto const* leader = get_if<BecameLeader>(&observation)) {
        on_election(*leader, now);
    } else if (auto const* change = get_if<PartitionChanged>(&observation)) {
        on_partition(change->partition, now);
    } else if (auto const* deleted = get_if<TopicDeleted>(&observation)) {
        deleted_topics_.insert(deleted->topic);
    }
}

void Checker::on_election(BecameLeader const& leader, Stamp now)
{
    if (!logs_[leader.partition].on_leader(leader, now))
        return;
    for (auto const& [name, settings] : groups_)
        if (auto const found = partitions_.find({name, leader.partition});
            found != partitions_.end())
            found->second.account.on_truncation(leader.log_end);
}

// A group that already consumes a topic must receive all records of an added partition.
void Checker::on_partition(TopicPartition id, Stamp now)
{
    std::int32_t& count = partition_counts_[id.topic];
    if (id.partition < count)
        return;
    count = id.partition + 1;
    for (auto const& [name, settings] : groups_)
        if (auto const first = partitions_.find({name, {id.topic, 0}});
            first != partitions_.end() && first->second.account.has_start())
            partitions_[{name, id}].account.expect_from(
                Offset{0}, {now, "the partition is added to a topic that the group consumes"});
}

void Checker::on_config(ConfigChanged const& change)
{
    constexpr std::string_view prefix = "group ";
    if (!change.resource.starts_with(prefix))
        return;
    Group& changed = group(change.resource.substr(prefix.size()));
    std::string const topic = changed.config.errors_deadletterqueue_topic_name;
    if (change.value.empty())
        changed.overrides.erase(change.key);
    else
        changed.overrides[change.key] = change.value;
    changed.config = resolve_share_group_config(changed.overrides, broker_config_);
    changed.has_fixed_dead_letter_topic &=
        topic == changed.config.errors_deadletterqueue_topic_name;
}

void Checker::on_client(Reporter const& reporter, ShareConsumerEvent const& event)
{
    using Kind = ShareConsumerEvent::Kind;
    Member& member = members_[event.client];
    last_commit_time_ = member.observe(event, reporter.now);
    if (event.kind == Kind::started || event.kind == Kind::closed)
        return;
    PartitionChecks& checks = partitions_[reporter.key];
    Scope const scope = scope_of(reporter);
    if (event.kind == Kind::delivered)
        checks.last_delivery = reporter.now;
    if (view_ == View::from_outside) {
        checks.account.on_first_fetch(reporter.now.time);
        if (scope.config.auto_offset_reset == ShareOffsetReset::earliest)
            checks.account.expect_from(Offset{0}, {});
    }
    checks.account.on_client(scope, event, member.started);
}

void Checker::on_leader(Reporter const& reporter, SharePartitionChanged const& event)
{
    PartitionChecks& checks = partitions_[reporter.key];
    Scope const scope = scope_of(reporter);
    std::pair const id{event.broker, event.instance};
    if (event.change == ShareChange::loaded) {
        bool const is_stale = event.state_epoch < checks.reset_epoch;
        checks.leaders.insert_or_assign(id,
                                        PartitionChecks::Leader{LeaderChecker{window_}, is_stale});
        if (!is_stale)
            checks.stored.on_leader_loaded();
    }
    auto const leader = checks.leaders.find(id);
    if (leader == checks.leaders.end())
        return;
    if (event.change == ShareChange::acquired)
        checks.deadlock_at_exit.reset();
    if (event.change == ShareChange::unloaded && event.error == Error::none)
        if (auto const deadlock = leader->second.checker.deadlock();
            deadlock && deadlock->at.time + deadlock_timeout <= reporter.now.time)
            checks.deadlock_at_exit = deadlock;
    leader->second.checker.observe(scope, event);
    if (leader->second.checker.is_loaded())
        return checks.account.on_leader(scope, event, has_external_clients_);
    if (leader->second.predates_reset)
        return;
    // The timers of an unloaded instance affect its successor only through their writes.
    SharePartitionChanged write = event;
    write.change = ShareChange::writing;
    checks.account.on_leader(scope, event.change == ShareChange::session_released ? event : write,
                             has_external_clients_);
}

void Checker::on_stored(Reporter const& reporter, ShareStateStored const& event)
{
    PartitionChecks& checks = partitions_[reporter.key];
    Scope const scope = scope_of(reporter);
    StateChecker::Result const result = checks.stored.observe(scope, event);
    if (result == StateChecker::Result::ignored)
        return;
    ShareState const& state = *checks.stored.state();
    if (result == StateChecker::Result::reset) {
        checks.account.on_reset(state.start);
        checks.reset_epoch = state.state_epoch;
        for (auto& [id, leader] : checks.leaders)
            leader.predates_reset = true;
        if (view_ == View::complete && event.kind == ShareStateStored::Kind::initialized)
            checks.stored.expect_load(reporter.now);
    }
    if (view_ == View::complete)
        return;
    checks.account.on_stored(scope, state);
    if (event.kind != ShareStateStored::Kind::read)
        return;
    checks.account.on_first_fetch(reporter.now.time);
    if (scope.config.auto_offset_reset == ShareOffsetReset::earliest)
        checks.account.expect_from(Offset{0}, {});
}

void Checker::on_client_stopped(std::uint32_t client)
{
    if (auto const found = members_.find(client); found != members_.end())
        found->second.running = false;
}

void Checker::on_broker_stopped(BrokerId broker)
{
    for (auto& [key, checks] : partitions_)
        std::erase_if(checks.leaders,
                      [&](auto const& entry) { return entry.first.first == broker; });
}

Offset Checker::high_watermark(TopicPartition id) const
{
    auto const found = logs_.find(id);
    return found == logs_.end() ? Offset{0} : found->second.high_watermark();
}

std::int64_t Checker::dead_letters(std::string const& group, Names const& names) const
{
    std::int64_t count = 0;
    if (auto const found = groups_.find(group); found != groups_.end())
        for (auto const& [id, log] : logs_)
            if (names.topic(id.topic) == found->second.config.errors_deadletterqueue_topic_name)
                count += log.high_watermark().value;
    return count;
}

}  // namespace odradek::kafka::share_check
