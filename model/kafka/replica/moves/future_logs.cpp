#include "model/kafka/replica/moves/future_logs.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/switches/hits.h"
#include "model/base/switches/proposed.h"
#include "model/base/switches/rules/replica_moves.h"
#include "model/base/words/moves/move_words.h"
#include "model/kafka/replica/partition.h"
#include "model/kafka/replica/truncation.h"
#include "sim/ensure.h"

namespace odradek::kafka {

ReplicaManager::FutureLogs::FutureLogs(ReplicaManager& replicas, Env const& env, Out& out)
    : replicas_(replicas), at_(replicas.context(env, out))
{
}

Log* ReplicaManager::FutureLogs::future(TopicPartition id) const
{
    auto& logs = replicas_.partitions_.future_logs();
    auto const entry = logs.find(id);
    return entry == logs.end() ? nullptr : &entry->second;
}

void ReplicaManager::FutureLogs::prefer(std::string const& name, std::uint32_t directory)
{
    replicas_.logs_.prefer(name, directory);
}

// -- Directories ----------------------------------------------------------------------------------

// Kafka puts a random UUID in the name.
std::string ReplicaManager::FutureLogs::unused_path(std::uint32_t index, std::string const& name,
                                                    char const* suffix) const
{
    for (std::int64_t unique = at_.env.world.ns;; ++unique) {
        std::string path =
            directory(index).path_of(fmt::format("{}.{:032x}-{}", name, unique, suffix));
        if (!at_.env.disk->find(path + "/partition.metadata"))
            return path;
    }
}

void ReplicaManager::FutureLogs::delete_directory(std::uint32_t index, std::string const& path,
                                                  std::string const& name)
{
    for (sim::FileId const file :
         at_.env.disk->rename_directory(at_.env.world, path, unused_path(index, name, "delete")))
        at_.out.arm(timer(TimerKind::log_file_delete, file.value),
                    at_.config.topic->file_delete_delay);
    write_checkpoints(index);
}

void ReplicaManager::FutureLogs::write_checkpoints(std::uint32_t index)
{
    replicas_.logs_.checkpoints().read_inherited(at_.env, replicas_.directories(), index);
    at_.out.arm(timer(TimerKind::log_leaves), {});
}

bool ReplicaManager::FutureLogs::check_directories(TopicPartition id)
{
    for (Log const* const log : {&current(id)->log(), future(id)})
        if (!log->writable(at_.env)) {
            replicas_.fail_directory(at_, log->files().directory,
                                     words::DirectoryFailed::Why::disk_error, sim::DiskError::gone);
            return false;
        }
    return true;
}

// -- Startup --------------------------------------------------------------------------------------

std::string ReplicaManager::FutureLogs::partition_name(LogLoading::Opening const& log)
{
    return is_future(log) ? log.name.substr(0, log.name.rfind('.')) : log.name;
}

void ReplicaManager::FutureLogs::promote(LogLoading::Opening& log)
{
    std::string const name = partition_name(log);
    std::string const path = directory(log.directory).path_of(name);
    delete_directory(log.directory, path, name);  // Leftovers of an earlier replica.
    at_.env.disk->rename_directory(at_.env.world, directory(log.directory).path_of(log.name), path);
    log.name = name;
}

void ReplicaManager::FutureLogs::discard(LogLoading::Opening const& log)
{
    delete_directory(log.directory, directory(log.directory).path_of(log.name),
                     partition_name(log));
}

void ReplicaManager::FutureLogs::open(LogLoading::Opening const& found, TopicConfig const& topic)
{
    std::string const path = directory(found.directory).path_of(found.name);
    Log::Files files = Log::files_of(at_.env, path);
    files.directory = found.directory;
    if (Log::epochs_unreadable(at_.env, files))
        return replicas_.fail_directory(at_, found.directory,
                                        words::DirectoryFailed::Why::log_unreadable);
    Log log(found.partition, sim::share<PartitionName>(partition_name(found)),
            sim::share<PartitionName>(path), files);
    log.follow(at_.switches);
    log.load(at_.env, found.files, directory(found.directory).last, found.checkpoints, topic,
             at_.switches, at_.out);
    replicas_.logs_.came(log);
    replicas_.partitions_.future_logs().emplace(found.partition, std::move(log));
}

// -- Copying --------------------------------------------------------------------------------------

void ReplicaManager::FutureLogs::create(TopicPartition id, std::uint32_t directory)
{
    Partition const& partition = *current(id);
    ENSURE(future(id) == nullptr, "a replica has at most one future log");
    std::string const path = unused_path(directory, partition.name(), "future");
    Log::Files files = Log::files_of(at_.env, path);
    files.directory = directory;
    Log log(id, partition.log().shared_name(), sim::share<PartitionName>(path), files);
    log.follow(at_.switches);
    log.begin(at_.env, partition.topic(), at_.out);
    at_.out.replace(files.metadata, sim::share<PartitionMetadataFile>(id));
    replicas_.logs_.came(log);
    replicas_.partitions_.future_logs().emplace(id, std::move(log));
    write_checkpoints(directory);  // They may still describe an earlier log of the partition.
}

void ReplicaManager::FutureLogs::attach(TopicPartition id)
{
    current(id)->move() = {.cleaning_paused = true, .future_start = future(id)->start()};
    abort_cleaning(id);
}

bool ReplicaManager::FutureLogs::abort_cleaning(TopicPartition id)
{
    if (!replicas_.cleaner_.cleans(id))
        return true;
    if (current(id)->log().swapping())
        return false;
    replicas_.cleaner_.abandon(at_, id, true);
    return true;
}

// Unlike Kafka: the epochs are compared before every fetch, not only after a truncation.
void ReplicaManager::FutureLogs::truncate(TopicPartition id)
{
    Partition const& partition = *current(id);
    Log const& source = partition.log();
    Log& log = *future(id);
    Offset const before = log.end();
    for (TruncationPoint point{before, false}; !point.complete;) {
        std::optional<Epoch> const own = log.epochs().latest_epoch();
        std::optional<Epoch> const latest = source.epochs().latest_epoch();
        point = own && latest && at_.switches[rule::future_log_truncation]
                    ? truncation_point(source.end_offset_for(std::min(*own, *latest)), log.epochs(),
                                       log.end())
                    : TruncationPoint{source.end()};
        if (point.offset >= log.end())
            break;
        log.truncate_to(at_.env, point.offset, partition.topic(), at_.out);
    }
    if (log.end() == before)
        return;
    at_.out.note(
        words::FutureLogEvent{log.name(), words::FutureLogEvent::What::truncated, log.end()});
    write_checkpoints(log.files().directory);
}

void ReplicaManager::FutureLogs::restart(Log& log, Partition const& partition, Offset start)
{
    // Unlike Kafka: the epochs and producer state of tiered offsets come from the current log
    // instead of the files that were downloaded.
    if (partition.log().start() < partition.log().local_start())
        log.start_like(at_.env, partition.log(), partition.topic(), at_.out);
    else
        log.truncate_fully_and_start_at(at_.env, start, partition.topic(), at_.out);
    at_.out.note(
        words::FutureLogEvent{log.name(), words::FutureLogEvent::What::restarted, log.end()});
}

ReplicaManager::FutureLogs::Copied ReplicaManager::FutureLogs::copy(TopicPartition id)
{
    Partition const& partition = *current(id);
    Log const& source = partition.log();
    Log& log = *future(id);
    Copied copied{std::max({log.end(), source.start(), source.local_start()})};
    auto const limit =
        std::min(at_.config.replica_fetch_max_bytes, at_.config.replica_fetch_response_max_bytes);
    std::vector<BatchRef> batches;
    source.read(at_.env, copied.from, source.end(), static_cast<std::uint64_t>(limit), true,
                batches);
    for (BatchRef const& batch : batches)
        if (batch->damaged)
            return {copied.from, 0, batch->base_offset};
    // The log start offset can be inside the first batch (KAFKA-6975).
    Offset const first =
        batches.empty() ? copied.from : std::min(copied.from, batches.front()->base_offset);
    if (first < log.end() && log.start() != log.end())
        return {copied.from};  // The logs have diverged.
    if (first != log.end())
        restart(log, partition, first);
    for (BatchRef const& batch : batches) {
        // A failed append is reported after this input, so a roll behind it could leave a gap.
        if (copied.bytes != 0 &&
            log.segments().back().full_for(*batch, partition.topic(), at_.env.wall) != nullptr)
            break;
        log.append_as_follower(at_.env, batch, partition.topic(), at_.out);
        copied.bytes += batch->size_bytes;
    }
    ENSURE(batches.empty() || log.end() <= source.end(),
           "copying does not take a future log beyond the current log");
    follow_offsets(id);
    return copied;
}

void ReplicaManager::FutureLogs::follow_offsets(TopicPartition id)
{
    Partition& partition = *current(id);
    Log& log = *future(id);
    log.set_high_watermark(partition.log().high_watermark());
    log.raise_start(std::min(partition.log().start(), log.high_watermark()), at_.out);
    replicas_.logs_.checkpoints().watermarks_moved();
    if (std::exchange(partition.move().future_start, log.start()) != log.start())
        wake(id);
}

sim::FileId ReplicaManager::FutureLogs::charge_disks(TopicPartition id, Copied const& copied)
{
    Log const& source = current(id)->log();
    if (at_.env.disk->has_page_cache()) {
        source.load(copied.from, copied.bytes, at_.out);
    } else {
        auto const segment = std::find_if(
            source.segments().begin(), source.segments().end(), [&](LogSegment const& candidate) {
                return !candidate.empty() && candidate.end() > copied.from;
            });
        at_.out.read(segment->file(), std::min(copied.bytes, at_.env.disk->size(segment->file())));
    }
    // An empty read completes after the operations before it, and after the destination's queue.
    sim::FileId const last = future(id)->files().metadata;
    at_.out.read(last, 0);
    return last;
}

void ReplicaManager::FutureLogs::on_flushed(sim::FileId file)
{
    for (auto& [id, log] : replicas_.partitions_.future_logs())
        if (log.owns(file))
            log.on_flushed();
}

// -- The end of a move ----------------------------------------------------------------------------

bool ReplicaManager::FutureLogs::is_written(TopicPartition id) const
{
    sim::Disk const& disk = *at_.env.disk;
    Log const& log = *future(id);
    return !disk.device_state(log.path()).stalled &&
           !disk.device_state(current(id)->log().path()).stalled &&
           log.flushes_done() >= log.flush_ticket() && disk.size(log.files().metadata) != 0 &&
           std::all_of(log.segments().begin(), log.segments().end(),
                       [&](LogSegment const& segment) {
                           return disk.size(segment.file()) >= segment.size_bytes();
                       });
}

// Kafka neither flushes the future log nor copies the leader epoch cache (KAFKA-15608).
void ReplicaManager::FutureLogs::promote(TopicPartition id)
{
    Partition& partition = *current(id);
    Log& source = partition.log();
    Log& log = *future(id);
    ENSURE(log.end() == source.end(),
           "a running broker promotes only a future log that has caught up");
    std::string const path = directory(log.files().directory).path_of(log.name());
    delete_directory(log.files().directory, path, log.name());  // Leftovers of an earlier replica.
    at_.env.disk->rename_directory(at_.env.world, log.path(), path);
    delete_directory(source.files().directory, source.path(), log.name());
    log.take_over(source, sim::share<PartitionName>(path));
    follow_offsets(id);
    if (partition.is_leader() &&
        fixed_or_hit(proposed_fix(at_.switches[rule::promotion_keeps_leader_epoch]),
                     "promotion-keeps-leader-epoch", {id}))
        log.begin_epoch(partition.leader_epoch(), at_.out);
    replicas_.logs_.went(source);
    source = std::move(log);
    replicas_.partitions_.future_logs().erase(id);
    partition.move() = {};
    replicas_.fetchers_.update(at_, replicas_.partitions_, {replicas_.partitions_.slot_of(id)});
    wake(id);
}

void ReplicaManager::FutureLogs::discard(TopicPartition id)
{
    Log const& log = *future(id);
    std::uint32_t const index = log.files().directory;
    if (!log.writable(at_.env))
        replicas_.fail_directory(at_, index, words::DirectoryFailed::Why::disk_error,
                                 sim::DiskError::gone);
    if (directory(index).online)
        delete_directory(index, log.path(), log.name());
    replicas_.logs_.went(log);
    replicas_.partitions_.future_logs().erase(id);
    if (Partition* const partition = current(id)) {
        // KAFKA-14824, unresolved: cleaning stays paused after the destination has failed.
        partition->move() = {.cleaning_paused = !directory(index).online};
        wake(id);
    }
}

void ReplicaManager::FutureLogs::wake(TopicPartition id)
{
    replicas_.changed_.push_back(replicas_.partitions_.slot_of(id));
    replicas_.wake_changed(at_);
}

}  // namespace odradek::kafka
