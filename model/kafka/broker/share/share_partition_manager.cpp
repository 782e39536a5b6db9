#include "model/kafka/broker/share/share_partition_manager.h"

#include <algorithm>
#include <iterator>

#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/share_leader.h"
#include "model/kafka/broker/image_leaders.h"
#include "model/kafka/broker/share/group_settings.h"
#include "model/kafka/replica/partition.h"
#include "model/kafka/replica/replica_manager.h"

namespace odradek::kafka::share {

namespace {

// Source: SharePartition.fetchPersisterError.
Error client_error_of_state_call(Error error)
{
    switch (error) {
    case Error::none:
    case Error::group_id_not_found:
    case Error::unknown_topic_or_partition:
        return error;
    case Error::not_coordinator:
    case Error::coordinator_not_available:
    case Error::coordinator_load_in_progress:
        return Error::coordinator_not_available;
    case Error::fenced_leader_epoch:
    case Error::fenced_state_epoch:
        return Error::not_leader_or_follower;
    default:
        return Error::unknown_server_error;
    }
}

// Uses the leader epoch with which the share partition was created.
ListOffsetsPartitionResponse look_up_offset(ServiceContext const& at,
                                            SharePartition::Identity const& identity,
                                            std::int64_t timestamp)
{
    TopicPartition const id = identity.key.partition;
    ListOffsetsPartitionResponse found{.partition = id, .error = leadership_error(at, id)};
    if (found.error != Error::none)
        return found;
    Partition const& partition = *at.replicas.partition(id);
    // A lookup by time in a tiered log is asynchronous, and Kafka does not wait for it here.
    bool const is_remote = timestamp >= 0 && at.config.remote_log_storage_system_enable &&
                           partition.topic().remote_storage_enable;
    if (!is_remote)
        partition.list_offsets(at.replicas.context(at.env, at.out), {},
                               {id, identity.leader_epoch, timestamp}, found);
    if (found.error == Error::none && found.offset == no_offset)
        found.error = Error::offset_not_available;
    return found;
}

std::int64_t offset_reset_timestamp(ShareGroupConfig const& config, Instant wall)
{
    if (config.auto_offset_reset == ShareOffsetReset::by_duration)
        return std::max<std::int64_t>(0, wall.ms() - config.auto_offset_reset_duration.ms());
    return config.auto_offset_reset == ShareOffsetReset::latest ? latest_timestamp
                                                                : earliest_timestamp;
}

}  // namespace

Error leadership_error(ServiceContext const& at, TopicPartition partition)
{
    if (Partition const* const hosted = at.replicas.partition(partition))
        return hosted->is_leader() ? Error::none : Error::not_leader_or_follower;
    return at.replicas.partitions().why_missing(
        partition, ImageLeaders(at.image).leader_of(partition), Error::unknown_topic_or_partition);
}

bool SharePartitionManager::Effects::empty() const
{
    return calls.empty() && dead_letters.empty() && acknowledgements.empty() &&
           failed_loads.empty() && woken.empty();
}

// -- Loading and unloading ------------------------------------------------------------------------

std::uint32_t SharePartitionManager::open(ServiceContext const& at, SharePartitionKey const& key,
                                          Waiter waiter)
{
    std::uint32_t& number = current_[key];
    if (number != 0)
        return number;
    number = ++last_instance_;
    Partition const& hosted = *at.replicas.partition(key.partition);
    Instance instance{SharePartition({key, hosted.name(), at.self, number, hosted.leader_epoch()},
                                     group_settings(at, key.group))};
    instance.waiters[0] = waiter;
    call(instance, ShareStateOperation::read, {.leader_epoch = hosted.leader_epoch()});
    instances_.emplace(number, std::move(instance));
    return number;
}

// Returns the outcome, or nothing if the load has made another call.
std::optional<Error> SharePartitionManager::continue_load(ServiceContext const& at,
                                                          Instance& instance,
                                                          Persister::Call const& result)
{
    if (result.data.error != Error::none || instance.unloaded)
        return client_error_of_state_call(result.data.error);
    SharePartition& partition = instance.partition;
    Epoch const epoch = partition.identity().leader_epoch;
    if (result.operation != ShareStateOperation::read) {
        call(instance, ShareStateOperation::read, {.leader_epoch = epoch});
        return std::nullopt;
    }
    ShareState const& stored = result.data.state;
    if (proposed_fix(at.switches[rule::share_truncation_resets_start]) &&
        resets_truncated_state(at, instance, stored))
        return std::nullopt;
    if (stored.start != no_offset)
        return partition.load(leader_context(at), stored, stored.start);
    auto const reset = look_up_offset(at, partition.identity(),
                                      offset_reset_timestamp(partition.config(), at.env.wall));
    if (reset.error != Error::none)
        return reset.error;
    if (!proposed_fix(at.switches[rule::share_start_persisted]))
        return partition.load(leader_context(at), stored, reset.offset);
    call(instance, ShareStateOperation::write, {stored.state_epoch, epoch, reset.offset, 0});
    return std::nullopt;
}

// A proposed fix: earlier leaders cannot have delivered the records of this leader's epoch.
bool SharePartitionManager::resets_truncated_state(ServiceContext const& at,
                                                   Instance const& instance,
                                                   ShareState const& stored)
{
    SharePartitionKey const& key = instance.partition.identity().key;
    if (verified_.contains(key) || leadership_error(at, key.partition) != Error::none)
        return false;
    Offset const epoch_start = at.replicas.partition(key.partition)->leader_role()->epoch_start;
    if ((stored.batches.empty() ? stored.start : stored.batches.back().last + 1) <= epoch_start) {
        verified_.insert(key);
        return false;
    }
    Offset start = stored.start;
    for (ShareStateBatch const& batch : stored.batches)
        if (batch.first == start && is_terminal(batch.state))
            start = batch.last + 1;
    call(instance, ShareStateOperation::initialize,
         {.state_epoch = stored.state_epoch, .start = std::min(start, epoch_start)});
    return true;
}

// As in Kafka, an error of an older instance also unloads the current one.
void SharePartitionManager::unload(ServiceContext const& at, SharePartitionKey const& key,
                                   Error reason)
{
    if (auto const entry = current_.extract(key)) {
        Instance& instance = instances_.at(entry.mapped());
        instance.unloaded = true;
        instance.partition.unload(leader_context(at), reason);
        effects_.woken.insert(entry.mapped());
    }
}

void SharePartitionManager::unload_if_fenced(ServiceContext const& at, SharePartitionKey const& key,
                                             Error error)
{
    if (error == Error::not_leader_or_follower || error == Error::group_id_not_found ||
        error == Error::unknown_topic_or_partition ||
        (error == Error::fenced_leader_epoch &&
         fixed_or_hit(proposed_fix(at.switches[rule::share_stale_epoch_reloads]),
                      "share-stale-epoch-reloads", {key.partition, key.group})))
        unload(at, key, error);
}

void SharePartitionManager::unload_group(ServiceContext const& at, std::string const& group)
{
    for (auto const& [number, instance] : instances_)
        if (instance.partition.identity().key.group == group)
            unload(at, instance.partition.identity().key, Error::none);
}

void SharePartitionManager::unload_all(ServiceContext const& at, Error reason)
{
    for (auto const& [number, instance] : instances_)
        unload(at, instance.partition.identity().key, reason);
}

// -- Requests -------------------------------------------------------------------------------------

SharePartition* SharePartitionManager::active(std::uint32_t instance)
{
    auto const found = instances_.find(instance);
    if (found == instances_.end() || found->second.unloaded || found->second.is_loading())
        return nullptr;
    return &found->second.partition;
}

void SharePartitionManager::wake_after_fetch(std::uint32_t instance)
{
    fetch_locks_.erase(instance);
    effects_.woken.insert(instance);
}

Error SharePartitionManager::on_out_of_range(ServiceContext const& at, std::uint32_t instance,
                                             Offset offset)
{
    SharePartition& partition = instances_.at(instance).partition;
    auto const earliest = look_up_offset(at, partition.identity(), earliest_timestamp);
    if (earliest.error == Error::none) {
        partition.report_read_error(leader_context(at), offset, Error::offset_out_of_range);
        partition.on_log_start(leader_context(at), earliest.offset);
    } else {
        partition.report_read_error(leader_context(at), offset, earliest.error);
        unload_if_fenced(at, partition.identity().key, earliest.error);
    }
    return earliest.error;
}

std::optional<Error>
SharePartitionManager::acknowledge(ServiceContext const& at, SharePartitionKey const& key,
                                   std::string const& member,
                                   std::vector<AcknowledgementBatch> const& batches, Waiter waiter)
{
    auto const found = current_.find(key);
    if (found == current_.end())
        return Error::unknown_topic_or_partition;
    Instance& instance = instances_.at(found->second);
    auto const outcome = instance.partition.acknowledge(leader_context(at), member, batches);
    collect(at, instance);
    if (outcome.write == 0)
        return outcome.error;
    instance.waiters[outcome.write] = waiter;
    return std::nullopt;
}

void SharePartitionManager::release_session(ServiceContext const& at, SharePartitionKey const& key,
                                            std::string const& member)
{
    auto const found = current_.find(key);
    if (found == current_.end() || active(found->second) == nullptr)
        return;
    Instance& instance = instances_.at(found->second);
    if (auto const write = instance.partition.release_session(leader_context(at), member).write)
        instance.waiters[write] = 0;
    collect(at, instance);
}

// -- Effects and their results --------------------------------------------------------------------

void SharePartitionManager::call(Instance const& instance, ShareStateOperation operation,
                                 ShareState state, std::uint32_t number)
{
    SharePartition::Identity const& identity = instance.partition.identity();
    effects_.calls.push_back({.caller = Persister::Caller::leader,
                              .ticket = std::uint64_t{identity.instance} << 32 | number,
                              .operation = operation,
                              .group = identity.key.group,
                              .data = {identity.key.partition, std::move(state)}});
}

void SharePartitionManager::collect(ServiceContext const& at, Instance& instance)
{
    SharePartition::Identity const& identity = instance.partition.identity();
    SharePartition::Effects effects = instance.partition.take_effects();
    for (SharePartition::StateWrite& write : effects.writes) {
        if (at.version < KafkaVersion{4, 2})  // KIP-1226
            write.state.delivery_complete_count = -1;
        call(instance, ShareStateOperation::write, std::move(write.state), write.number);
    }
    for (SharePartition::DeadLetter const& letter : effects.dead_letters)
        effects_.dead_letters.push_back({identity.instance, identity.key, letter});
    if (effects.wakes_fetches)
        effects_.woken.insert(identity.instance);
}

void SharePartitionManager::on_result(ServiceContext const& at, Persister::Call const& result)
{
    Instance& instance = instances_.at(static_cast<std::uint32_t>(result.ticket >> 32));
    SharePartitionKey const& key = instance.partition.identity().key;
    if (auto const number = static_cast<std::uint32_t>(result.ticket)) {
        instance.partition.on_written(leader_context(at), number, result.data.error);
        if (auto const waiter = instance.waiters.extract(number)) {
            Error const error = client_error_of_state_call(result.data.error);
            effects_.acknowledgements.push_back({waiter.mapped(), key.partition, error});
            unload_if_fenced(at, key, error);
        }
    } else if (std::optional<Error> const error = continue_load(at, instance, result)) {
        Waiter const waiter = instance.waiters.extract(0).mapped();
        if (*error != Error::none) {
            effects_.failed_loads.push_back({waiter, key.partition, *error});
            unload(at, key, *error);
        }
    }
    collect(at, instance);
}

void SharePartitionManager::on_result(ServiceContext const& at, DeadLetterWriter::Job const& result)
{
    Instance& instance = instances_.at(result.instance);
    instance.partition.on_dead_letter_done(leader_context(at), result.letter.records, result.error);
    collect(at, instance);
}

void SharePartitionManager::on_metadata(ServiceContext const& at, MetadataDelta const& delta)
{
    std::erase_if(verified_, [&](SharePartitionKey const& key) {
        return leadership_error(at, key.partition) != Error::none;
    });
    if (delta.features || !delta.configs.empty())
        for (auto& [number, instance] : instances_)
            instance.partition.configure(
                group_settings(at, instance.partition.identity().key.group));
}

Instant SharePartitionManager::poll(ServiceContext const& at)
{
    Instant next = Instant::never();
    for (auto it = instances_.begin(); it != instances_.end();) {
        Instance& instance = it->second;
        if (!instance.unloaded) {
            SharePartitionKey const& key = instance.partition.identity().key;
            Partition const* const hosted = at.replicas.partition(key.partition);
            // In a controlled shutdown, ReplicaManager.applyLocalFollowersDelta calls no partition
            // listener. The former leader then accepts acknowledgements until a fetch fails.
            if (hosted == nullptr || (!hosted->is_leader() && !at.replicas.is_shutting_down()))
                unload(at, key, leadership_error(at, key.partition));
            else if (Offset const current =
                         hosted->is_leader() ? hosted->log().high_watermark() : no_offset;
                     std::exchange(instance.high_watermark, current) != current)
                effects_.woken.insert(it->first);
        }
        if (instance.partition.next_lock_check() <= at.env.now) {
            instance.partition.expire_locks(leader_context(at));
            collect(at, instance);
        }
        next = std::min(next, instance.partition.next_lock_check());
        bool const is_finished =
            instance.unloaded && !instance.is_loading() && instance.partition.is_idle();
        it = is_finished ? instances_.erase(it) : std::next(it);
    }
    return next;
}

}  // namespace odradek::kafka::share
