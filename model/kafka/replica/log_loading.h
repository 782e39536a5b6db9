// Finds, recovers and opens a broker's logs at startup. Source: LogManager (loadLogs, loadLog).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/kafka/log/log.h"
#include "model/kafka/log/log_dirs.h"
#include "model/kafka/replica/replica_context.h"

namespace odradek::kafka {

class LogLoading {
public:
    // A log that is about to be opened.
    struct Opening {
        std::uint32_t directory;
        std::string name;  // "orders-0"
        TopicPartition partition;
        std::vector<sim::FileId> files;  // In its directory.
        Log::Checkpoints checkpoints;
    };

    // Finds the logs and starts reading the files that need recovery.
    void begin(Env const& env, LogDirs const& dirs, BrokerConfig const& config, Out& out);
    // A file was read to its end.
    void on_read(Env const& env, LogDirs const& dirs, BrokerConfig const& config, sim::FileId file,
                 Out& out);
    // Abandons the pending reads of a failed directory.
    void abandon_reads(std::uint32_t directory);
    bool all_read() const;
    // Returns the logs that were found, which the caller must open.
    std::vector<Opening> take();
    std::vector<Opening>& found() { return opening_; }
    // Returns nullopt if the log cannot be opened, which fails its directory.
    static std::optional<Log> open(ReplicaContext const& at, LogDirectory const& directory,
                                   Opening const& opening, TopicConfig const& topic);

private:
    // Starts further reads, up to num.recovery.threads.per.data.dir at a time.
    void start_reads(Env const& env, std::uint32_t directory, BrokerConfig const& config, Out& out);

    std::vector<Opening> opening_;
    std::vector<std::vector<sim::FileId>> unread_;  // By directory, the next one last.
    std::vector<std::int32_t> reading_;             // The number of reads in flight, by directory.
};

}  // namespace odradek::kafka
