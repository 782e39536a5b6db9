// Log compaction: threads that look for the dirtiest log, clean it, and look again; when there is
// nothing to clean they sleep for log.cleaner.backoff.ms. A broker without a compacted topic has no
// such timer. Source: LogCleaner, LogCleanerManager.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "model/kafka/log/cleaning.h"
#include "model/kafka/replica/partition_table.h"

namespace odradek::kafka {

class LogCleaner {
public:
    explicit LogCleaner(BrokerConfig const& config);

    // The logs are loaded: threads look from here on, should there be anything to look at.
    void start(ReplicaContext const& at, PartitionTable const& partitions);
    // A topic may be compacted now that was not.
    void wake(ReplicaContext const& at);
    // The process stops; what is being written is left where it is.
    void stop() { stopped_ = true; }

    // What the owner is to do after a turn.
    struct Turn {
        bool checkpoint{false};  // How far some log is cleaned is another now.
        bool looked{false};      // A thread is between two logs: now is the time for retention.
    };
    Turn on_timer(ReplicaContext const& at, PartitionTable& partitions, std::uint32_t thread);
    // What a thread has read of a log has come.
    Turn on_read(ReplicaContext const& at, PartitionTable& partitions, sim::FileId file);
    // Is a thread writing that file? Then it waits for its flush.
    bool writes(sim::FileId file) const;
    Turn on_flushed(ReplicaContext const& at, PartitionTable& partitions, sim::FileId file);

    // Is that log being cleaned?
    bool cleans(TopicPartition partition) const;
    // It is hosted no more, or its directory has failed (then nothing in it can be changed).
    void abandon(ReplicaContext const& at, TopicPartition partition, bool directory_works);

private:
    struct Thread {
        std::optional<Cleaning> cleaning;
        std::optional<sim::FileId> reads;  // At most one of the two is waited for.
        std::optional<sim::FileId> writes;
        bool waits() const { return reads || writes; }
    };
    // LogCleaner.RECONFIGURABLE_CONFIGS
    struct Settings {
        explicit Settings(BrokerConfig const& config);
        bool operator==(Settings const&) const = default;

        std::size_t threads;
        std::int64_t dedupe_buffer_size;
        sim::Ratio load_factor;
        std::int32_t io_buffer_size;
        std::int32_t max_message_bytes;
        std::int64_t max_bytes_per_second;
        Duration backoff;
    };
    bool restart_due(BrokerConfig const& config) const;
    Turn go_on(ReplicaContext const& at, PartitionTable& partitions, std::uint32_t thread);
    // The dirtiest of those that are due; none is in the hands of another thread.
    bool pick(ReplicaContext const& at, PartitionTable& partitions, Thread& thread, Turn& turn);
    void arm(ReplicaContext const& at, std::uint32_t thread, Duration delay);
    void charge(ReplicaContext const& at, std::uint64_t bytes);

    Settings settings_;
    std::vector<Thread> threads_;
    std::set<TopicPartition> uncleanable_;  // Something in them is no batch (KAFKA-7215).
    Instant started_;
    bool running_{false};  // Timers of threads that do not clean are armed.
    bool started_once_{false};
    bool stopped_{false};
    Instant may_move_;  // log.cleaner.io.max.bytes.per.second: no more bytes before.
};

}  // namespace odradek::kafka
