// Manages the files of a broker's logs: loading, placement in log directories, checkpoints,
// flushes, retention, deletion and shutdown. The caller owns the replicas. Source:
// kafka.log.LogManager; KIP-112, KIP-858.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/messages/assign_replicas_to_dirs.h"
#include "model/kafka/log/log_dirs.h"
#include "model/kafka/replica/log_checkpoints.h"
#include "model/kafka/replica/log_loading.h"
#include "model/kafka/replica/partition_state.h"
#include "model/kafka/replica/partition_table.h"

namespace odradek::kafka {

class LogManager {
public:
    LogManager(BrokerId self, BrokerConfig const& config);

    LogDirs const& dirs() const { return dirs_; }
    LogCheckpoints& checkpoints() { return checkpoints_; }

    // -- Startup; the caller opens each log that is found
    void open_directories(Env const& env, Out& out, std::string const& cluster,
                          std::optional<DirectoryId> metadata_id)
    {
        dirs_.open(env, out, cluster, metadata_id);
    }
    void begin_load(Env const& env, BrokerConfig const& config, Out& out);
    bool may_load() const { return !loaded_at_ && loading_.all_read(); }
    std::vector<LogLoading::Opening> take_found() { return loading_.take(); }
    std::vector<LogLoading::Opening>& found() { return loading_.found(); }
    void set_loaded(ReplicaContext const& at);
    bool loaded() const { return loaded_at_.has_value(); }
    std::optional<Instant> loaded_at() const { return loaded_at_; }
    bool loading(Env const& env) const { return !loaded_at_ || *loaded_at_ == env.now; }
    void on_read(Env const& env, BrokerConfig const& config, sim::FileId file, Out& out)
    {
        loading_.on_read(env, dirs_, config, file, out);
    }

    // -- Creating and removing replicas
    // Chooses the replica's directory. Returns nullopt if the replica may be in an offline one.
    std::optional<std::uint32_t> place(ReplicaContext const& at, PartitionState const& state) const;
    // AlterReplicaLogDirs for a replica that does not exist yet. `name`: "orders-0".
    void prefer(std::string const& name, std::uint32_t directory) { preferred_[name] = directory; }
    // Creates an empty log, or resets `old`, the log of an earlier topic with the same name.
    Log begin_log(ReplicaContext const& at, PartitionState const& state, std::string const& name,
                  std::uint32_t directory, std::optional<Log> old);
    // Takes back the log at this path if it is scheduled for deletion.
    std::optional<Log> take_leaving(std::string_view path);
    // Marks the log as deleted after the current input, unless it is reused before then. `delay` is
    // file.delete.delay.ms.
    void leave(Log log, Duration delay, Out& out);
    // These two count a log that was added to its directory or removed from it.
    void came(Log const& log) { ++hosted_[log.files().directory]; }
    void went(Log const& log) { --hosted_[log.files().directory]; }
    // Queues an entry for take_assignments() if the metadata does not name the log's directory.
    // With several directories, the controller cannot know where a replica went (KIP-858).
    void note_directory(PartitionState const& state, Log const& log);
    std::vector<AssignedReplica> take_assignments() { return std::exchange(assignments_, {}); }

    // -- Directory failures
    // Returns false if the directory is already offline.
    bool fail(std::uint32_t directory);
    std::vector<std::uint32_t> take_failed() { return std::exchange(failed_, {}); }
    bool any_failed() const { return !failed_.empty(); }
    // The log is not writable. Queues its directory, which the caller of take_suspects() fails.
    void suspect(Log const& log) { suspects_.push_back(log.files().directory); }
    std::vector<std::uint32_t> take_suspects() { return std::exchange(suspects_, {}); }

    // -- Periodic tasks
    void begin_checkpoints(ReplicaContext const& at);
    // Applies retention. Returns true if the log start offset has advanced.
    bool retain(ReplicaContext const& at, Partition& partition) const;
    // Returns false if the timer belongs to another component.
    bool on_timer(ReplicaContext const& at, PartitionTable& partitions, Timer which);

    // -- Shutdown
    void close(Env const& env, PartitionTable& partitions, Out& out);
    bool closed() const { return closing_.empty(); }
    void on_flushed(sim::FileId file) { std::erase(closing_, file); }
    // Stops waiting for the log's final flush.
    void give_up(Log const& log);
    void on_flush_failed(std::uint32_t directory, sim::FileId file);
    void write_clean_shutdown(ReplicaContext const& at, PartitionTable const& partitions);

private:
    void flush_overdue_logs(ReplicaContext const& at, PartitionTable& partitions) const;
    void delete_removed_logs(ReplicaContext const& at, PartitionTable const& partitions);

    LogDirs dirs_;
    LogLoading loading_;
    LogCheckpoints checkpoints_;
    std::optional<Instant> loaded_at_;
    bool checkpointing_{false};
    std::vector<std::size_t> hosted_;    // The number of replicas in each directory.
    std::vector<std::uint32_t> failed_;  // Directories that failed since take_failed().
    std::vector<std::uint32_t> suspects_;
    std::vector<AssignedReplica> assignments_;
    std::map<std::string, std::uint32_t> preferred_;
    std::vector<sim::FileId> closing_;  // Files whose final flush is in flight.
    std::vector<bool> unclean_;         // By directory: whether a final flush failed.
    struct RemovedLog {
        Log log;
        Duration delay;
    };
    std::vector<RemovedLog> removed_logs_;  // Logs that are scheduled for deletion.
};

}  // namespace odradek::kafka
