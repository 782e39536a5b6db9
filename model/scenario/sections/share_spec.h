// The application behind a `share-group` workload: how it acknowledges the records that it polls.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "model/scenario/terms.h"
#include "sim/time.h"

namespace odradek::kafka {

// Includes both ends.
struct NumberRange {
    std::int64_t first{0};
    std::int64_t last{std::numeric_limits<std::int64_t>::max()};

    bool contains(std::int64_t number) const { return first <= number && number <= last; }
    bool operator==(NumberRange const&) const = default;
};

enum class ShareAction : std::uint8_t {
    accept,
    release,
    reject,
    renew,  // Keeps polling, and renews the lock every `renew_interval`.
    hold,   // Acknowledges and commits the poll's other records, then stops polling.
    crash,  // The process dies when it reaches the record. `onCrash` applies.
    close,  // Calls close() when it reaches the record, and stays down.
};

// Applies to a delivery that meets all of its conditions.
struct ShareRule {
    std::string topic;  // Empty: any.
    std::optional<std::int32_t> partition;
    std::optional<std::int32_t> member;  // The index within the workload.
    NumberRange offsets;
    NumberRange delivery_count;
    std::int64_t every{1};  // (offset + 1) % every == 0
    // Drawn once per record, so all members and deliveries agree, unless `per_delivery` is set.
    Probability probability{1'000'000'000};
    bool per_delivery{false};
    sim::Duration from{};  // Bounds the time at which poll() returns the record.
    std::optional<sim::Duration> until;

    ShareAction action{ShareAction::accept};
    // For `hold` and `renew`. The records of one poll wait concurrently. Nothing: until the end of
    // `run.duration`.
    std::optional<sim::Duration> lasts;
    ShareAction then{ShareAction::accept};  // After `lasts`; neither `hold` nor `renew`.

    bool operator==(ShareRule const&) const = default;
};

struct ShareSpec {
    // The call after each poll. With `none`, the next poll() sends the acknowledgements.
    enum class Commit : std::uint8_t { synchronous, asynchronous, none };

    std::string group;
    Commit commit{Commit::synchronous};
    std::vector<ShareRule> rules;  // The first match applies. Other records are accepted.
    sim::Duration renew_interval{5'000'000'000};
    // A member finishes the poll that reaches either limit, and closes. Empty polls do not count.
    std::optional<std::int64_t> records;
    std::optional<std::int64_t> polls;

    bool operator==(ShareSpec const&) const = default;
};

}  // namespace odradek::kafka
