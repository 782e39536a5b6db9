// The final state of every record that an application passed to send(). Each record is in exactly
// one state. The state also decides the record's outcome in its producer's Account.
#pragma once

#include <array>
#include <cstdint>

#include "model/check/records/account.h"

namespace odradek::kafka::check {

struct RecordAccount {
    std::uint64_t in_log{0};
    std::uint64_t removed_by_retention{0};
    std::uint64_t removed_by_compaction{0};
    std::uint64_t removed_by_operator{0};  // With delete-records or delete-topic.
    std::uint64_t aborted{0};
    std::uint64_t failed{0};   // The producer was told that they were not written.
    std::uint64_t unknown{0};  // Not committed in the log, and the producer got no definite result.
    std::uint64_t lost{0};     // Acknowledged, and in none of the other states.

    // These two are not states.
    std::uint64_t unreadable{0};  // Acknowledged and in a log, but no consumer can fetch them.
    std::uint64_t duplicated{0};  // Extra copies, as the invariant `duplicate` counts them.

    std::uint64_t sent() const;
    RecordAccount& operator+=(RecordAccount const& other);
};

struct RecordState {
    char const* key;   // In JSON.
    char const* text;  // After a number.
    std::uint64_t RecordAccount::* count;
    InputOutcome outcome{InputOutcome::done};  // For the producer.
};
inline constexpr std::array<RecordState, 8> record_states{{
    {"inLog", "in the log", &RecordAccount::in_log},
    {"removedByRetention", "removed by retention", &RecordAccount::removed_by_retention},
    {"removedByCompaction", "removed by compaction", &RecordAccount::removed_by_compaction},
    {"removedByOperator", "removed by an operator", &RecordAccount::removed_by_operator},
    {"aborted", "aborted", &RecordAccount::aborted, InputOutcome::aborted},
    {"failed", "failed", &RecordAccount::failed, InputOutcome::rejected},
    {"unknown", "unconfirmed", &RecordAccount::unknown, InputOutcome::unknown},
    {"lost", "lost", &RecordAccount::lost, InputOutcome::lost},
}};

inline std::uint64_t RecordAccount::sent() const
{
    std::uint64_t sum = 0;
    for (RecordState const& state : record_states)
        sum += this->*state.count;
    return sum;
}

inline RecordAccount& RecordAccount::operator+=(RecordAccount const& other)
{
    for (RecordState const& state : record_states)
        this->*state.count += other.*state.count;
    unreadable += other.unreadable;
    duplicated += other.duplicated;
    return *this;
}

}  // namespace odradek::kafka::check
