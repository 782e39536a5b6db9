// Where the logs of a broker are, and what becomes of their files: opened when the process starts,
// placed in a log directory, checkpointed, flushed, cut by retention, deleted, closed when it
// stops. The replicas are their owner's. Source: kafka.log.LogManager; KIP-112, KIP-858.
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

    // -- Start. Its owner opens what was found, one by one.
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
    bool loading(Env const& env) const { return !loaded_at_ || *loaded_at_ == env.now; }
    void on_read(Env const& env, BrokerConfig const& config, sim::FileId file, Out& out)
    {
        loading_.on_read(env, dirs_, config, file, out);
    }

    // -- Replicas come and go
    // The directory of one that is there or is to be; nothing: it may be in one that is offline.
    std::optional<std::uint32_t> place(ReplicaContext const& at, PartitionState const& state) const;
    // AlterReplicaLogDirs for a replica that does not exist yet. `name`: "orders-0".
    void prefer(std::string const& name, std::uint32_t directory) { preferred_[name] = directory; }
    // A new, empty log; or that of an older topic of the same name, begun anew.
    Log begin_log(ReplicaContext const& at, PartitionState const& state, std::string const& name,
                  std::uint32_t directory, std::optional<Log> old);
    // The log in that directory of the disk, if it is one that is about to be deleted.
    std::optional<Log> take_leaving(std::string_view path);
    // Marked deleted after this input, if it is not used again until then.
    void leave(Log log, Duration delay, Out& out);
    void came(Log const& log) { ++hosted_[log.files().directory]; }
    void went(Log const& log) { --hosted_[log.files().directory]; }
    // KIP-858: with several directories the controller cannot know where a replica went.
    void note_directory(PartitionState const& state, Log const& log);
    std::vector<AssignedReplica> take_assignments() { return std::exchange(assignments_, {}); }

    // -- Directories fail
    // False: that is known.
    bool fail(std::uint32_t directory);
    std::vector<std::uint32_t> take_failed() { return std::exchange(failed_, {}); }
    bool any_failed() const { return !failed_.empty(); }
    // An append may have found it gone.
    void suspect(Log const& log) { suspects_.push_back(log.files().directory); }
    std::vector<std::uint32_t> take_suspects() { return std::exchange(suspects_, {}); }

    // -- Now and then
    void begin_checkpoints(ReplicaContext const& at);
    // True when the log starts later than before.
    bool retain(ReplicaContext const& at, Partition& partition) const;
    // False: it is another's.
    bool on_timer(ReplicaContext const& at, PartitionTable& partitions, Timer which);

    // -- Stop
    void close(Env const& env, PartitionTable& partitions, Out& out);
    bool closed() const { return closing_.empty(); }
    void on_flushed(sim::FileId file) { std::erase(closing_, file); }
    // Nobody waits for its last flush any more.
    void give_up(Log const& log);
    void on_flush_failed(std::uint32_t directory, sim::FileId file);
    void write_clean_shutdown(ReplicaContext const& at, PartitionTable const& partitions);

private:
    void flush_old(ReplicaContext const& at, PartitionTable& partitions) const;
    void delete_leaving(ReplicaContext const& at, PartitionTable const& partitions);

    LogDirs dirs_;
    LogLoading loading_;
    LogCheckpoints checkpoints_;
    std::optional<Instant> loaded_at_;
    bool checkpointing_{false};
    std::vector<std::size_t> hosted_;    // Replicas by directory.
    std::vector<std::uint32_t> failed_;  // Directories, since the broker last looked.
    std::vector<std::uint32_t> suspects_;
    std::vector<AssignedReplica> assignments_;
    std::map<std::string, std::uint32_t> preferred_;
    std::vector<sim::FileId> closing_;  // Logs that are flushed for the last time.
    std::vector<bool> unclean_;         // By directory: a last flush of it failed.
    struct Leaving {
        Log log;
        Duration delay;
    };
    std::vector<Leaving> leaving_;  // Not hosted any more.
};

}  // namespace odradek::kafka
