// The logs of a broker that starts: which are there, what of them has to be recovered from the
// device, and how each is opened. Source: LogManager (loadLogs, loadLog).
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

    // Finds them, and reads what has to be recovered.
    void begin(Env const& env, LogDirs const& dirs, BrokerConfig const& config, Out& out);
    // A file was read to its end.
    void on_read(Env const& env, LogDirs const& dirs, BrokerConfig const& config, sim::FileId file,
                 Out& out);
    // Nothing more is read of that directory, so nobody waits for it.
    void give_up(std::uint32_t directory);
    bool all_read() const;
    // What was found, to be opened one by one.
    std::vector<Opening> take();
    std::vector<Opening>& found() { return opening_; }
    // Nothing if it cannot be opened: then its directory is no good.
    static std::optional<Log> open(ReplicaContext const& at, LogDirectory const& directory,
                                   Opening const& opening, TopicConfig const& topic);

private:
    // As many at a time as there are threads for it.
    void read_on(Env const& env, std::uint32_t directory, BrokerConfig const& config, Out& out);

    std::vector<Opening> opening_;
    std::vector<std::vector<sim::FileId>> unread_;  // By directory, the next one last.
    std::vector<std::int32_t> reading_;             // By directory, how many are being read.
};

}  // namespace odradek::kafka
