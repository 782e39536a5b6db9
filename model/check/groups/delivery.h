// The outcome of a consumer group's work on its records.
#pragma once

#include <array>
#include <cstdint>

namespace odradek::kafka::check {

// How often each record was processed, among those that the group has moved past.
struct Delivery {
    std::uint64_t once{0};
    std::uint64_t repeated{0};  // Twice or more.
    std::uint64_t lost{0};      // Never, and never will be.
    bool by_results{false};     // Counted in the group's output, not in its members.
};

// Why a group never processes a record. tools/manual/reference/causes.md defines each reason.
enum class SkipReason : std::uint8_t {
    before_start,
    seek,
    deletion,
    compaction,
    retention,
    lost_commit,
    offset_reset,
    early_commit,
    log_diverged,
};
inline constexpr std::array skip_reason_keys{"beforeStart", "seek",        "deletion",
                                             "compaction",  "retention",   "lostCommit",
                                             "offsetReset", "earlyCommit", "logDiverged"};

// Counts the records that a group processed or skipped, among the acknowledged ones that Kafka has
// not lost. The remaining ones are unread.
struct GroupAccount {
    std::uint64_t processed{0};
    std::array<std::uint64_t, skip_reason_keys.size()> skipped{};  // By SkipReason.
    std::uint64_t lost{0};  // The skipped records that violate `lost-processing`.
};

}  // namespace odradek::kafka::check
