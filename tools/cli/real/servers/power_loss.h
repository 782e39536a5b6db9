// Emulates a power loss by truncating the log segments of a killed server.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "model/scenario/terms.h"

namespace odradek::cli {

// The sizes that a segment had before each of its unflushed writes, ascending.
using UnflushedAppends = std::function<std::vector<std::uint64_t>(std::string const& segment)>;

// Cuts the segments as the model says. Each line describes one file: "orders-0/...979.log keeps
// 524300 of 1047530 bytes".
std::vector<std::string> cut_segments(std::vector<std::string> const& log_dirs,
                                      kafka::PowerLoss model, std::uint64_t seed,
                                      UnflushedAppends const& unflushed);

// In real time, flushes cannot be observed, so a step declares that they have stalled.
class UnflushedFiles {
public:
    // No flush of this server's ends from now on: what its logs hold is durable, what comes is not.
    void begin(std::string const& server, std::vector<std::string> const& log_dirs);
    // Its disk flushes again, and has flushed everything.
    void end(std::string const& server);

    // The server is dead. Cuts its logs as the model says; the metadata log stays, which others
    // count on.
    std::vector<std::string> lose_power(std::string const& server, kafka::PowerLoss model,
                                        std::uint64_t seed);

private:
    struct Disk {
        std::map<std::string, std::uint64_t> durable;  // Bytes of each segment, by its path.
        std::map<std::string, std::string> checkpoints;
        std::vector<std::string> log_dirs;
    };
    std::map<std::string, Disk> disks_;
};

}  // namespace odradek::cli
