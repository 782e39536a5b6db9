// Restores the chronological order of the lines of a history (a log of client operations), for
// example after several clients' files were concatenated or the lines were sorted as text.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace odradek::kafka::history {

// The position in time of an invocation or completion, as given in its line.
struct Moment {
    // Unset if the line is not a client's; its order is then irrelevant.
    std::optional<std::int64_t> process;
    std::optional<std::int64_t> index;
    std::optional<std::int64_t> time;
    bool begins{false};  // True for an invocation.
};

// Thrown when a line is older than a line above it.
struct OutOfOrder {};

// Merges `next` into the latest known moment, because a line may omit its index or time.
Moment joined(Moment const& last, Moment const& next);
// Whether `next` may directly follow `last`, judging by the fields that both have.
bool may_follow(Moment const& last, Moment const& next);

struct HistoryLine {
    std::string_view text;   // The whole line.
    std::size_t at{0};       // The start of this operation in `text`.
    int line{0};             // One-based.
    std::int64_t number{0};  // Zero-based position among the operations.
    Moment moment;
};

// An error that prevents ordering the lines.
struct OrderFault {
    HistoryLine at;
    std::string message;
    std::string suggestion;
};

// Sorts by index if each line has a unique one, and otherwise by time. Operations with equal times
// count as concurrent, as far as the order within each process allows.
std::vector<OrderFault> put_in_order(std::vector<HistoryLine>& lines);

}  // namespace odradek::kafka::history
