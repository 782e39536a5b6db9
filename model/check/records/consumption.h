// The part of an Account that only consumers have: the reasons behind the outcomes of its inputs.
//
// Both copies of a duplicate are the same record. The records of deleted topics count, and so do
// those that a worker thread finishes after a revocation.
#pragma once

#include <array>
#include <cstdint>
#include <map>

namespace odradek::kafka::check {

// Why a consumer never receives a record.
enum class MissReason : std::uint8_t { reset, passed, deleted, compacted, not_yet, skipped };
inline constexpr std::array miss_reason_keys{"reset",     "passed", "deleted",
                                             "compacted", "notYet", "skipped"};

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

struct Consumption {
    // Each input is received or missed.
    std::uint64_t received{0};
    std::map<MissReason, std::uint64_t> missed{};
    std::uint64_t missed_tombstones{0};  // Among the compacted records.

    // Each input is processed, skipped or still unread. Share groups do not set these counts.
    std::uint64_t processed{0};
    std::map<SkipReason, std::uint64_t> skipped{};
    // The `skipped` outcomes whose records retention removed while the consumer still needed them.
    std::uint64_t expired{0};
    std::uint64_t reprocessed{0};     // Processed more than once, even if only one output remains.
    std::uint64_t committed_once{0};  // The inputs that are `done` and below the committed offset.

    bool by_output{false};  // The outcomes are those of a transform's output.
    // External members do not report their processing, so their inputs count as `unknown`.
    bool has_external_members{false};
};

}  // namespace odradek::kafka::check
