// Operations on future logs: the copies that replace a broker's logs in another directory.
// Sources: LogManager, Partition, AbstractFetcherThread; KIP-113.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/kafka/replica/replica_manager.h"

namespace odradek::kafka {

// A view of the replica manager, valid for one input.
class ReplicaManager::FutureLogs {
public:
    FutureLogs(ReplicaManager& replicas, Env const& env, Out& out);

    Partition* current(TopicPartition id) const { return replicas_.partitions_.find(id); }
    Log* future(TopicPartition id) const;
    // Places a replica that does not exist yet. `name`: "orders-0".
    void prefer(std::string const& name, std::uint32_t directory);

    // -- Startup, before and after the current logs are loaded
    std::vector<LogLoading::Opening>& found() { return replicas_.logs_.found(); }
    static bool is_future(LogLoading::Opening const& log) { return log.name.ends_with("-future"); }
    static std::string partition_name(LogLoading::Opening const& log);
    void promote(LogLoading::Opening& log);
    void discard(LogLoading::Opening const& log);
    void open(LogLoading::Opening const& found, TopicConfig const& topic);

    // -- A move. All but discard() need the current log.
    void create(TopicPartition id, std::uint32_t directory);
    // Pauses retention and compaction.
    void attach(TopicPartition id);
    // False: the cleaner is replacing segments, which cannot be interrupted.
    bool abort_cleaning(TopicPartition id);
    // Truncates the records that the current log does not have.
    void truncate(TopicPartition id);
    struct Copied {
        Offset from;
        std::uint64_t bytes{0};
        std::optional<Offset> corrupt{};
    };
    // Copies one fetch.
    Copied copy(TopicPartition id);
    // Asks the disks for the time that the copy takes. Returns the file whose read ends last.
    sim::FileId charge_disks(TopicPartition id, Copied const& copied);
    bool caught_up(TopicPartition id) const
    {
        return future(id)->end() == replicas_.partitions_.log(id)->end();
    }
    // No write is stalled or has failed, and flush.messages is satisfied.
    bool is_written(TopicPartition id) const;
    // Replaces the current log with the future log. Must come before all other file operations of
    // its input.
    void promote(TopicPartition id);
    // Deletes the future log, or only forgets it if its directory is offline.
    void discard(TopicPartition id);
    // False: one of the two directories has just failed.
    bool check_directories(TopicPartition id);
    void on_flushed(sim::FileId file);

private:
    LogDirectory const& directory(std::uint32_t index) const
    {
        return replicas_.directories()[index];
    }
    std::string unused_path(std::uint32_t index, std::string const& name, char const* suffix) const;
    void delete_directory(std::uint32_t index, std::string const& path, std::string const& name);
    void restart(Log& log, Partition const& partition, Offset start);
    void follow_offsets(TopicPartition id);
    void write_checkpoints(std::uint32_t index);
    void wake(TopicPartition id);

    ReplicaManager& replicas_;
    ReplicaContext at_;
};

}  // namespace odradek::kafka
