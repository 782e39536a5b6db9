// In which order the lines of a history happened, where they are not written in it: several
// clients' files, put together with `cat`, or lines that were sorted as text.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace odradek::kafka::history {

// When something was begun or completed, as its line says.
struct Moment {
    std::optional<std::int64_t> process;  // None: it is no client's, and its order is of no matter.
    std::optional<std::int64_t> index;
    std::optional<std::int64_t> time;
    bool begins{false};
};

// Thrown when a line happened before one that stands above it.
struct OutOfOrder {};

// What is known of the latest moment when `next` has come too: not every line says all.
Moment joined(Moment const& last, Moment const& next);
// Whether a line may stand right behind another, by what both say.
bool may_follow(Moment const& last, Moment const& next);

struct HistoryLine {
    std::string_view text;   // All of the line.
    std::size_t at{0};       // Where this operation begins in it.
    int line{0};             // From 1 on.
    std::int64_t number{0};  // Among the operations, from 0 on.
    Moment moment;
};

// What keeps lines from being put in order.
struct OrderFault {
    HistoryLine at;
    std::string message;
    std::string suggestion;
};

// By index, where each line has its own; else by time. What happened at the same time counts as
// concurrent as far as the order within each process allows.
std::vector<OrderFault> put_in_order(std::vector<HistoryLine>& lines);

}  // namespace odradek::kafka::history
