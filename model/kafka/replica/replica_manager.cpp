// Life, metadata and routing; requests are in replica_manager_requests.cpp.
#include "model/kafka/replica/replica_manager.h"

#include <algorithm>
#include <utility>

#include "model/base/messages/alter_partition.h"
#include "model/base/observations/replicas.h"
#include "model/base/switches/rules/replication.h"
#include "model/base/switches/rules/storage.h"
#include "model/base/switches/rules/transactions.h"
#include "model/base/words/replica.h"
#include "model/kafka/replica/partition.h"
#include "sim/ensure.h"

namespace odradek::kafka {

ReplicaManager::ReplicaManager(BrokerId self, sim::Ref<BrokerConfig> config,
                               ProtocolSwitches switches)
    : self_(self),
      config_(std::move(config)),
      switches_(switches),
      fetches_(*config_, switches),
      fetchers_(*config_),
      logs_(self, *config_),
      cleaner_(*config_),
      follower_quota_(config_->follower_replication_throttled_rate,
                      config_->replication_quota_window_num, config_->replication_quota_window_size)
{
}

ReplicaContext ReplicaManager::context(Env const& env, Out& out)
{
    return {self_,    broker_epoch_,
            *config_, switches_,
            brokers_, env,
            out,      follower_quota_.any_throttled() ? &follower_quota_ : nullptr,
            &cut_,    is_listening_};
}

void ReplicaManager::open_port(Env const& env, Out& out)
{
    is_listening_ = true;
    for (std::uint32_t slot = 0; slot < partitions_.slots(); ++slot)
        if (Partition const* const partition = partitions_.at(slot);
            partition != nullptr && partition->is_leader())
            partition->report_leadership(context(env, out));
}

void ReplicaManager::set_controller(Env const& env, std::optional<NodeId> controller, Out& out)
{
    alter_partition_.set_controller(context(env, out), controller);
}

// -- Metadata ---------------------------------------------------------------------------------
void ReplicaManager::on_brokers_changed(Env const& env, BrokerDirectory const& brokers, Out& out)
{
    brokers_ = brokers;
    fetchers_.on_brokers_changed(context(env, out), partitions_);
}

void ReplicaManager::on_brokers_changed(Env const& env, std::vector<BrokerEntry> const& changed,
                                        std::vector<BrokerId> const& removed, Out& out)
{
    for (BrokerEntry const& entry : changed)
        brokers_.put(entry);
    for (BrokerId const broker : removed)
        brokers_.remove(broker);
    fetchers_.on_brokers_changed(context(env, out), partitions_);
}

static void update_codec(std::map<TopicId, Codec>& codecs, TopicId topic, TopicConfig const& config)
{
    if (config.compression_type)
        codecs[topic] = *config.compression_type;
    else
        codecs.erase(topic);
}

void ReplicaManager::apply(Env const& env, std::vector<PartitionState> const& changed,
                           std::vector<TopicPartition> const& removed, Out& out)
{
    ReplicaContext const at = context(env, out);
    for (PartitionState const& state : changed) {
        if (std::find(state.replicas.begin(), state.replicas.end(), self_) ==
            state.replicas.end()) {
            stop_hosting(at, state.partition);
            continue;
        }
        if (partitions_.is_offline(state.partition))
            continue;
        // KAFKA-14296: a broker on its way out would not hear that others lead.
        if (shutting_down_ && !switches_[rule::demoted_while_shutting_down] &&
            state.leader != self_)
            continue;
        std::uint32_t const slot = host(at, state);
        if (slot == PartitionTable::none)
            continue;
        Partition& partition = *partitions_.at(slot);
        update_codec(topic_codecs_, state.partition.topic, *state.topic);
        logs_.note_directory(state, partition.log());
        Partition::Changed const what = state.leader == self_
                                            ? partition.become_leader(at, state)
                                            : partition.become_follower(at, state);
        // ReplicaManager.makeFollowers. Its leader would wait for it, and for nothing.
        // applyLocalFollowersDelta does the same once the broker has left the ISR (KIP-841).
        bool const is_leaving = shutting_down_ && std::ranges::count(state.isr, self_) == 0;
        if ((!follows_anew_ || is_leaving) && partition.follower_role() != nullptr &&
            state.leader != no_broker)
            partition.fail(at, words::StopsFollowing::Why::shuts_down);
        if (what.role || what.high_watermark)
            changed_.push_back(slot);
        else
            fetches_.touch(at, partitions_, slot);  // Who is in sync may be another.
        followed_.push_back(slot);
        if (partition.topic().cleanup_policy.compacts)
            cleaner_.wake(at);
    }
    for (TopicPartition const partition : removed)
        stop_hosting(at, partition);
    fetchers_.update(at, partitions_, followed_);
    followed_.clear();
    wake_changed(at);
    look_at_directories(at);
    logs_.begin_checkpoints(at);
}

void ReplicaManager::on_topic_config(Env const& env, TopicId topic,
                                     sim::Ref<TopicConfig> const& config, Out& out)
{
    std::vector<TopicPartition> const hosted = partitions_.ids_of(topic);
    if (hosted.empty())
        return;
    for (TopicPartition const id : hosted)
        partitions_.find(id)->set_topic_config(config);
    update_codec(topic_codecs_, topic, *config);
    if (config->cleanup_policy.compacts)
        cleaner_.wake(context(env, out));
}

void ReplicaManager::delete_strays(Env const& env, Out& out)
{
    ReplicaContext const at = context(env, out);
    for (std::uint32_t slot = 0; slot < partitions_.slots(); ++slot)
        if (Partition const* const partition = partitions_.at(slot);
            partition && !partition->is_leader() && partition->follower_role() == nullptr)
            stop_hosting(at, partition->id());
    followed_.clear();  // Nobody followed them.
}

// -- What wakes whom --------------------------------------------------------------------------
void ReplicaManager::wake(ReplicaContext const& at, std::uint32_t slot, Error gone)
{
    logs_.checkpoints().watermarks_moved();
    produces_.check(slot, partitions_.at(slot), gone, brokers_, at.out);
    check_deletes(at, slot);
    fetches_.wake(at, partitions_, slot);
}

void ReplicaManager::wake_changed(ReplicaContext const& at)
{
    for (std::uint32_t const slot : changed_)
        wake(at, slot);
    changed_.clear();
    fetches_.answer_ready(at, partitions_);
    // LogCleanerManager.maybeTruncateCheckpoint
    if (std::exchange(cut_, false))
        logs_.checkpoints().write_cleaned(logs_.dirs(), partitions_, at.out);
}

void ReplicaManager::on_log_changed(Env const& env, TopicPartition partition, Out& out)
{
    changed_.push_back(partitions_.slot_of(partition));
    wake_changed(context(env, out));
}

void ReplicaManager::on_rebuilt(Env const& env, RebuildRequest const& rebuild, Error error,
                                Out& out)
{
    fetchers_.on_rebuilt(context(env, out), partitions_, rebuild, error);
}

void ReplicaManager::take_proposal(ReplicaContext const& at, Partition& partition)
{
    IsrProposal const& proposal = *partition.leader_role()->pending;
    if (alter_partition_.submit(at, proposal)) {
        alter_partition_.send(at);
        return;
    }
    at.out.note(words::IsrWithdrawn{.partition = partition.name()});
    partition.withdraw_proposal(at);
}

// -- Its channels -----------------------------------------------------------------------------
void ReplicaManager::on_connected(Env const& env, Peer peer, Out& out)
{
    ReplicaContext const at = context(env, out);
    if (fetchers_.owns(peer))
        fetchers_.on_connected(at, partitions_, peer);
    else
        alter_partition_.on_connected(at, peer);
}

void ReplicaManager::on_disconnected(Env const& env, Peer peer, Out& out)
{
    ReplicaContext const at = context(env, out);
    if (fetchers_.owns(peer))
        fetchers_.on_disconnected(at, partitions_, peer);
    else
        alter_partition_.on_disconnected(at, peer);
}

void ReplicaManager::on_response(Env const& env, Peer peer, std::int32_t correlation,
                                 Message const& message, Out& out)
{
    if (stopped_)
        return;  // The fetchers stop before the logs are closed (BrokerServer.shutdown).
    ReplicaContext const at = context(env, out);
    if (auto const* fetched = get_if<FetchResponse>(&message)) {
        if (logs_.dirs().several()) {
            for (FetchPartitionResponse const& part : fetched->partitions)
                if (Partition const* const partition = partitions_.find(part.partition);
                    partition && !part.batches.empty() && !partition->log().writable(env))
                    logs_.suspect(partition->log());
            look_at_directories(at);
        }
        fetchers_.on_fetch_response(at, partitions_, peer, correlation, *fetched, changed_);
    } else if (auto const* offsets = get_if<ListOffsetsResponse>(&message)) {
        fetchers_.on_list_offsets_response(at, partitions_, peer, correlation, *offsets, changed_);
    } else if (auto const* epochs = get_if<OffsetsForLeaderEpochResponse>(&message)) {
        fetchers_.on_epochs_response(at, partitions_, peer, correlation, *epochs, changed_);
    } else if (auto const* altered = get_if<AlterPartitionResponse>(&message)) {
        for (AlterPartitionManager::Answer const& answer :
             alter_partition_.on_response(at, peer, correlation, *altered)) {
            std::uint32_t const slot = partitions_.slot_of(answer.response.partition);
            if (slot == PartitionTable::none)
                continue;
            Partition& partition = *partitions_.at(slot);
            Partition::Decided const decided =
                partition.on_alter_partition(at, answer.number, answer.response);
            if (decided.resend)
                take_proposal(at, partition);
            if (decided.high_watermark)
                changed_.push_back(slot);
            else
                fetches_.touch(at, partitions_, slot);
        }
        alter_partition_.send(at);
    }
    wake_changed(at);
    look_at_directories(at);
}

void ReplicaManager::on_timer(Env const& env, Timer which, Out& out)
{
    ReplicaContext const at = context(env, out);
    if (stopped_) {
        if (which == timer(TimerKind::log_retention) && !closed() &&
            !switches_[rule::retention_ends_before_logs])
            retain_closed(at);
        return;
    }
    switch (static_cast<TimerKind>(which.kind)) {
    case TimerKind::replica_fetch:
        return fetchers_.on_timer(at, partitions_,
                                  BrokerId{static_cast<std::int32_t>(which.index)});
    case TimerKind::isr_check:
        return check_isrs(at);
    case TimerKind::delayed_produce:
        // KAFKA-14034: it is there, and may be replicated later.
        return produces_.on_timer(env,
                                  switches_[rule::appended_is_not_refused]
                                      ? Error::request_timed_out
                                      : Error::unknown_server_error,
                                  out);
    case TimerKind::add_partitions_retry:
        return verification_.ask_again(at, partitions_);
    case TimerKind::delayed_fetch:
        return fetches_.on_timer(at, partitions_);
    case TimerKind::delayed_delete_records:
        return deletes_.on_timer(env, out);
    case TimerKind::alter_partition:
        return alter_partition_.on_timer(at);
    case TimerKind::network_client:
        if (which.index == static_cast<std::uint32_t>(Channel::replica_fetcher))
            return fetchers_.on_client_timer(at, partitions_);
        return alter_partition_.on_client_timer(at);
    case TimerKind::failed_append:
        return fail_directory(at, which.index, words::DirectoryFailed::Why::append_failed);
    case TimerKind::log_cleaner:
        return after_cleaning(at, cleaner_.on_timer(at, partitions_, which.index));
    case TimerKind::log_retention:
        return delete_old_segments(at);
    case TimerKind::open_files:
        return look_at_open_files(at);
    default:
        ENSURE(logs_.on_timer(at, partitions_, which),
               "the replica manager receives only its own timers");
        if (which.kind == timer(TimerKind::log_rolled).kind)
            look_at_open_files(at);
    }
}

void ReplicaManager::on_read(Env const& env, sim::FileId file, Out& out)
{
    if (!logs_.loaded())
        return logs_.on_read(env, *config_, file, out);
    ReplicaContext const at = context(env, out);
    after_cleaning(at, cleaner_.on_read(at, partitions_, file));
}

void ReplicaManager::on_flushed(Env const& env, sim::FileId file, Out& out)
{
    logs_.on_flushed(file);
    if (cleaner_.writes(file)) {
        ReplicaContext const at = context(env, out);
        return after_cleaning(at, cleaner_.on_flushed(at, partitions_, file));
    }
    std::uint32_t const slot = partitions_.slot_of_file(file);
    if (slot == PartitionTable::none)
        return;
    Partition& partition = *partitions_.at(slot);
    Log& log = partition.log();
    bool const awaited = log.append_awaits_flush();
    if (log.on_flushed())
        out.observe(LogFlushed{self_, partition.id(), log.recovery_point()});
    if (awaited && partition.is_leader() && partition.advance_high_watermark(context(env, out)))
        return on_log_changed(env, partition.id(), out);
    produces_.check(slot, partitions_.at(slot), Error::unknown_topic_or_partition, brokers_, out);
}

// -- Periodic ---------------------------------------------------------------------------------
void ReplicaManager::check_isrs(ReplicaContext const& at)
{
    // A blocked append holds leaderIsrUpdateLock, which Partition.maybeShrinkIsr needs.
    bool const has_stall = at.env.disk->is_stalled();
    for (std::uint32_t slot = 0; slot < partitions_.slots(); ++slot)
        if (Partition* const partition = partitions_.at(slot);
            partition && !(has_stall && would_block(at.env, partition->id(), 1)) &&
            partition->check_isr(at).isr_wanted)
            take_proposal(at, *partition);
    at.out.arm(timer(TimerKind::isr_check), config_->replica_lag_time_max / 2);
}

}  // namespace odradek::kafka
