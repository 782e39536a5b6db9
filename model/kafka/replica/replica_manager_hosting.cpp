// Which replicas are here: opened when the process starts, made and dropped as the metadata says,
// lost with a log directory that fails. Their files are LogManager's. Sources:
// ReplicaManager (applyDelta, handleLogDirFailure, stopPartitions),
// Partition.createLogInAssignedDirectoryId; KIP-112, KIP-858.
#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "model/base/messages/produce.h"
#include "model/base/observations/replicas.h"
#include "model/base/switches/rules/storage.h"
#include "model/base/words/log.h"
#include "model/base/words/replica.h"
#include "model/kafka/log/stored_log.h"
#include "model/kafka/replica/partition.h"
#include "model/kafka/replica/replica_manager.h"

namespace odradek::kafka {

namespace {

// Until the thread that looks after failed log directories has taken one offline; as long as it
// waits for the lock on all replicas (ReplicaManager.handleLogDirFailure).
constexpr Duration handling_of_failed_append{500'000'000};

// Opens the stored data of a new topic as a log that was closed cleanly, and fully replicated.
Log open_stored_log(ReplicaContext const& at, LogDirectory directory, PartitionState const& state,
                    std::string const& name, UnopenedLog const& stored)
{
    directory.last = LastShutdown::clean;
    LogLoading::Opening const opening{stored.directory,
                                      name,
                                      state.partition,
                                      stored.files,
                                      {.recovery_point = stored.end, .high_watermark = stored.end}};
    Log log = LogLoading::open(at, directory, opening, *state.topic).value();
    at.out.replace(log.files().metadata, sim::share<PartitionMetadataFile>(state.partition));
    // Without these checkpoints, an early crash would recover every segment.
    at.out.arm(timer(TimerKind::recovery_point_checkpoint), {});
    at.out.arm(timer(TimerKind::high_watermark_checkpoint), {});
    return log;
}

}  // namespace

// -- Start and stop -------------------------------------------------------------------------------
void ReplicaManager::load(Env const& env, TopicConfigs const& topics, Out& out)
{
    ReplicaContext const at = context(env, out);
    for (LogLoading::Opening const& found : logs_.take_found()) {
        LogDirectory const& directory = logs_.dirs()[found.directory];
        if (!directory.online)
            continue;
        if (Partition const* const twin = partitions_.find(found.partition)) {
            // Made anew elsewhere while this directory was offline. Kafka does not start with two.
            at.out.note(
                words::ReplicaTwice{.partition = found.name,
                                    .directory = logs_.dirs()[twin->log().files().directory].path,
                                    .log_end = twin->log().end()});
            continue;
        }
        if (std::optional<Log> log = LogLoading::open(
                at, directory, found, *topics.config_of(found.partition.topic, found.name)))
            add(Partition(found.partition, std::move(*log)));
        else
            fail_directory(at, found.directory, words::DirectoryFailed::Why::log_unreadable);
    }
    out.arm(timer(TimerKind::isr_check), config_->replica_lag_time_max / 2);
    logs_.set_loaded(at);
    cleaner_.start(at, partitions_);
}

void ReplicaManager::on_shutdown(Env const& env, Out& out)
{
    stopped_ = true;
    cleaner_.stop();
    logs_.close(env, partitions_, out);
    if (logs_.loaded())
        logs_.checkpoints().write_high_watermarks(logs_.dirs(), partitions_, switches_, out);
}

// -- Replicas come and go -------------------------------------------------------------------------
std::uint32_t ReplicaManager::add(Partition partition)
{
    logs_.came(partition.log());
    TopicPartition const id = partition.id();
    std::uint32_t const slot = partitions_.add(std::move(partition));
    fetches_.slot_taken(slot, id);
    logs_.checkpoints().watermarks_moved();
    return slot;
}

void ReplicaManager::remove(ReplicaContext const& at, TopicPartition partition)
{
    std::uint32_t const slot = partitions_.slot_of(partition);
    std::uint32_t const directory = partitions_.at(slot)->log().files().directory;
    cleaner_.abandon(at, partition, logs_.dirs()[directory].online);
    std::vector<FetchSessions::Watch> const watches = fetches_.free_slot(at.env, partitions_, slot);
    logs_.went(partitions_.at(slot)->log());
    partitions_.remove(partition);
    fetches_.on_gone(at, partitions_, watches);
}

// The replica whose log is in that directory of the disk.
std::uint32_t ReplicaManager::slot_of_directory(std::string_view path) const
{
    for (std::uint32_t slot = 0; slot < partitions_.slots(); ++slot)
        if (Partition const* const partition = partitions_.at(slot);
            partition && partition->log().path() == path)
            return slot;
    return PartitionTable::none;
}

std::uint32_t ReplicaManager::host(ReplicaContext const& at, PartitionState const& state)
{
    std::uint32_t const known = partitions_.slot_of(state.partition);
    if (known != PartitionTable::none)
        return known;
    LogDirs const& dirs = logs_.dirs();
    std::string const name = state.topic_name + "-" + std::to_string(state.partition.partition);
    std::optional<UnopenedLog> const stored = find_unopened_log(*at.env.disk, dirs, name);
    std::optional<std::uint32_t> const directory =
        stored ? stored->directory : logs_.place(at, state);
    if (!directory || (stored && !dirs[*directory].online)) {
        at.out.note(words::ReplicaOffline{.partition = name});
        partitions_.set_offline(state.partition);
        return PartitionTable::none;
    }
    if (stored) {
        at.out.arm(timer(TimerKind::open_files), {});
        logs_.begin_checkpoints(at);
        return add(Partition(state.partition,
                             open_stored_log(at, dirs[*directory], state, name, *stored)));
    }
    std::string const path = dirs[*directory].path_of(name);
    // An older topic of that name may have left its replica here (KIP-516).
    std::optional<Log> old = logs_.take_leaving(path);
    bool const used = at.env.disk->find(path + "/partition.metadata").has_value();
    if (std::uint32_t const stray = used ? slot_of_directory(path) : PartitionTable::none;
        stray != PartitionTable::none) {
        at.out.note(words::ReplicaOfOldTopic{.partition = name,
                                             .log_end = partitions_.at(stray)->log().end()});
        old = std::move(partitions_.at(stray)->log());
        remove(at, partitions_.at(stray)->id());
        at.out.arm(timer(TimerKind::log_leaves), {});
        followed_.push_back(stray);
        wake(at, stray);
    }
    Log log = logs_.begin_log(at, state, name, *directory, std::move(old));
    at.out.note(words::NewReplica{.partition = name,
                                  .directory = dirs.several()
                                                   ? std::string_view(dirs[*directory].path)
                                                   : std::string_view{}});
    if (config_->segment_limits.open != 0)
        at.out.arm(timer(TimerKind::open_files), {});
    return add(Partition(state.partition, std::move(log)));
}

void ReplicaManager::stop_hosting(ReplicaContext const& at, TopicPartition partition)
{
    partitions_.forget_offline(partition);
    std::uint32_t const slot = partitions_.slot_of(partition);
    if (slot == PartitionTable::none)
        return;
    Partition& gone = *partitions_.at(slot);
    at.out.note(words::ReplicaGone{.partition = gone.name(), .log_end = gone.log().end()});
    at.out.observe(ReplicaDeleted{self_, partition});
    logs_.leave(std::move(gone.log()), gone.topic().file_delete_delay, at.out);
    remove(at, partition);
    followed_.push_back(slot);
    wake(at, slot);
}

// Partition.createLogIfNotExists (KAFKA-1647): its high watermark is to be in the checkpoint.
void ReplicaManager::make_replica(Env const& env, PartitionState const& state, Out& out)
{
    ReplicaContext const at = context(env, out);
    std::uint32_t const slot = host(at, state);
    if (slot == PartitionTable::none)
        return;
    partitions_.at(slot)->set_topic_config(state.topic);
    // The checkers must learn that the log is empty, even if the partition never gets a leader.
    Log const& log = partitions_.at(slot)->log();
    out.observe(BecameFollower{self_, state.partition, no_broker, state.leader_epoch, log.end(),
                               log.high_watermark()});
}

void ReplicaManager::stop_fetching(Env const& env, std::vector<TopicPartition> const& stopped,
                                   Out& out)
{
    ReplicaContext const at = context(env, out);
    for (TopicPartition const id : stopped) {
        std::uint32_t const slot = partitions_.slot_of(id);
        if (slot == PartitionTable::none)
            continue;
        Partition& partition = *partitions_.at(slot);
        if (FollowerRole const* const role = partition.follower_role();
            role != nullptr && !role->failed && partition.leader() != no_broker)
            partition.fail(at, words::StopsFollowing::Why::told_to_stop);
        followed_.push_back(slot);
    }
    fetchers_.update(at, partitions_, followed_);
    followed_.clear();
}

// -- Failure of a directory -----------------------------------------------------------------------
void ReplicaManager::on_disk_error(Env const& env, std::uint32_t directory, sim::FileId file,
                                   sim::DiskError error, Out& out)
{
    logs_.on_flush_failed(directory, file);
    ReplicaContext const at = context(env, out);
    std::uint32_t const slot = partitions_.slot_of_file(file);
    bool const write =
        logs_.loaded() && (error == sim::DiskError::no_space || error == sim::DiskError::io_error);
    bool const append = write && slot != PartitionTable::none;
    if (append)
        out.observe(AppendFailed{self_, partitions_.at(slot)->id(),
                                 partitions_.at(slot)->log().written_end(env)});
    // KAFKA-10778: nothing may be written behind it until somebody has taken the directory offline.
    if (append && !switches_[rule::appends_fenced_after_error] &&
        partitions_.at(slot)->forget_refused(at)) {
        produces_.check(slot, nullptr, Error::kafka_storage_error, brokers_, out);
        out.arm(timer(TimerKind::failed_append, directory), handling_of_failed_append);
        return;
    }
    // KAFKA-7866: the end of the log moved only behind what the index has of it.
    if (logs_.loaded() && !switches_[rule::log_end_before_index] &&
        !switches_[rule::appends_fenced_after_error])
        if (std::string_view const path = env.disk->path(file); path.ends_with(".txnindex")) {
            std::uint32_t const owner = slot_of_directory(path.substr(0, path.rfind('/')));
            if (owner != PartitionTable::none && partitions_.at(owner)->log().forget_end()) {
                out.note(words::LogFinding{words::LogFinding::What::aborted_not_in_index,
                                           partitions_.at(owner)->name()});
                out.arm(timer(TimerKind::failed_append, directory), handling_of_failed_append);
                return;
            }
        }
    // The appends to other logs that wait behind this write end with it.
    for (std::uint32_t other = 0; write && other < partitions_.slots(); ++other)
        if (Partition const* const partition = partitions_.at(other);
            partition && partition->log().files().directory == directory && other != slot)
            if (Offset const end = partition->log().written_end(env); end < partition->log().end())
                out.observe(AppendFailed{self_, partition->id(), end});
    fail_directory(at, directory, words::DirectoryFailed::Why::disk_error, error);
}

void ReplicaManager::look_at_open_files(ReplicaContext const& at)
{
    using Why = words::DirectoryFailed::Why;
    SegmentLimits const& limits = config_->segment_limits;
    if (limits.open == 0)
        return;
    std::vector<std::int64_t> of_directory(logs_.dirs().all().size());
    std::int64_t segments = 0;
    for (std::uint32_t slot = 0; slot < partitions_.slots(); ++slot)
        if (Partition const* const partition = partitions_.at(slot)) {
            auto const count = static_cast<std::int64_t>(partition->log().segments().size());
            of_directory[partition->log().files().directory] += count;
            segments += count;
        }
    if (segments <= std::min(limits.open, limits.mapped))
        return;
    auto const largest = std::max_element(of_directory.begin(), of_directory.end());
    fail_directory(at, static_cast<std::uint32_t>(largest - of_directory.begin()),
                   segments > limits.open ? Why::too_many_open_files : Why::map_failed);
}

void ReplicaManager::look_at_directories(ReplicaContext const& at)
{
    for (std::uint32_t const directory : logs_.take_suspects())
        fail_directory(at, directory, words::DirectoryFailed::Why::disk_error,
                       sim::DiskError::gone);
}

// For as long as this process lives. Replicas in it are no replicas here: who asks for one gets
// KAFKA_STORAGE_ERROR, and it is in nobody's ISR check (KAFKA-7837).
void ReplicaManager::fail_directory(ReplicaContext const& at, std::uint32_t directory,
                                    words::DirectoryFailed::Why why, sim::DiskError error)
{
    if (!logs_.fail(directory))
        return;
    std::string const& path = logs_.dirs()[directory].path;
    LogDirectoryFailed fact{self_, path, {}};
    std::vector<std::uint32_t> slots;
    std::vector<std::string> names;
    for (std::uint32_t slot = 0; slot < partitions_.slots(); ++slot)
        if (Partition const* const partition = partitions_.at(slot);
            partition && partition->log().files().directory == directory) {
            fact.replicas.push_back(partition->id());
            slots.push_back(slot);
            names.push_back(partition->name());
        }
    at.out.note(words::DirectoryFailed{
        .path = path, .why = why, .error = error, .partitions = std::move(names)});
    for (TopicPartition const id : fact.replicas) {
        logs_.give_up(partitions_.find(id)->log());
        partitions_.set_offline(id);
        remove(at, id);
    }
    fetchers_.update(at, partitions_, slots);
    for (std::uint32_t const slot : slots)
        wake(at, slot, Error::kafka_storage_error);
    at.out.observe(std::move(fact));
}

// -- Retention and cleaning -----------------------------------------------------------------------
void ReplicaManager::retain(ReplicaContext const& at, std::uint32_t slot)
{
    if (logs_.retain(at, *partitions_.at(slot)))
        changed_.push_back(slot);
}

void ReplicaManager::delete_old_segments(ReplicaContext const& at)
{
    for (std::uint32_t slot = 0; slot < partitions_.slots(); ++slot)
        if (Partition const* const partition = partitions_.at(slot);
            partition && !partition->topic().cleanup_policy.compacts)
            retain(at, slot);
    wake_changed(at);
    at.out.arm(timer(TimerKind::log_retention), config_->log_retention_check_interval);
}

// Before KAFKA-13315 nobody had told the scheduler to stop while logs were closed one by one.
void ReplicaManager::retain_closed(ReplicaContext const& at)
{
    for (std::uint32_t slot = 0; slot < partitions_.slots(); ++slot) {
        Partition* const partition = partitions_.at(slot);
        if (partition == nullptr || partition->topic().cleanup_policy.compacts)
            continue;
        std::uint32_t const directory = partition->log().files().directory;
        if (logs_.retain(at, *partition)) {
            changed_.push_back(slot);
            fail_directory(at, directory, words::DirectoryFailed::Why::closed_log_touched);
        }
    }
}

// The cleaner's threads delete old segments of compacted logs, between one log and the next
// (LogCleaner.cleanFilthiestLog).
void ReplicaManager::after_cleaning(ReplicaContext const& at, LogCleaner::Turn turn)
{
    if (turn.checkpoint)
        logs_.checkpoints().write_cleaned(logs_.dirs(), partitions_, at.out);
    if (!turn.looked)
        return;
    for (std::uint32_t slot = 0; slot < partitions_.slots(); ++slot)
        if (Partition const* const partition = partitions_.at(slot);
            partition && partition->topic().cleanup_policy.compacts &&
            !cleaner_.cleans(partition->id()))
            retain(at, slot);
    wake_changed(at);
}

// -- Dynamic configuration ------------------------------------------------------------------------
void ReplicaManager::set_throttled(TopicId topic, ThrottledPartitions leading,
                                   ThrottledPartitions following)
{
    fetches_.quota().set_throttled(topic, std::move(leading));
    follower_quota_.set_throttled(topic, std::move(following));
}

void ReplicaManager::on_topic_deleted(TopicId topic)
{
    set_throttled(topic, {}, {});
    partitions_.forget_offline(topic);
}

void ReplicaManager::set_config(sim::Ref<BrokerConfig> config)
{
    config_ = std::move(config);
    fetches_.quota().set_bound(config_->leader_replication_throttled_rate);
    follower_quota_.set_bound(config_->follower_replication_throttled_rate);
}

}  // namespace odradek::kafka
