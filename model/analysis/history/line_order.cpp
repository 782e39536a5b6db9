#include "model/analysis/history/line_order.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include <fmt/format.h>

namespace odradek::kafka::history {

namespace {

using Lines = std::vector<HistoryLine>;
using LineAt = Lines::iterator;

auto of_process(HistoryLine const& line)
{
    Moment const& moment = line.moment;
    return std::tuple{*moment.process, moment.index.value_or(0), line.number};
}

bool is_same_text(HistoryLine const& a, HistoryLine const& b)
{
    return a.text.substr(a.at) == b.text.substr(b.at);
}

OrderFault duplicate_line_fault(HistoryLine const& line, HistoryLine const& again)
{
    return {again, fmt::format("this operation duplicates line {}", line.line),
            "remove one of the two lines"};
}

// Whether the indexes of a history can order its lines.
struct Numbering {
    bool defines_order{true};     // Each line has a unique index.
    HistoryLine const* first{};   // Lines of two operations that share an index.
    HistoryLine const* second{};  // If set, the lines can be ordered only by time.
    std::vector<OrderFault> faults;
};

Numbering numbering_of(LineAt begin, LineAt end)
{
    Numbering found;
    std::vector<HistoryLine const*> all;
    for (LineAt at = begin; at != end; ++at)
        if (at->moment.index)
            all.push_back(&*at);
        else
            found.defines_order = false;
    auto const key = [](HistoryLine const* line) {
        return std::tuple{*line->moment.index, *line->moment.process, !line->moment.begins,
                          line->text.substr(line->at), line->number};
    };
    std::sort(all.begin(), all.end(),
              [&](auto const* a, auto const* b) { return key(a) < key(b); });
    for (std::size_t i = 1; i < all.size(); ++i) {
        HistoryLine const& previous = *all[i - 1];
        HistoryLine const& next = *all[i];
        if (previous.moment.index != next.moment.index)
            continue;
        found.defines_order = false;
        bool const is_one_operation = previous.moment.process == next.moment.process &&
                                      previous.moment.begins && !next.moment.begins;
        if (is_same_text(previous, next)) {
            found.faults.push_back(duplicate_line_fault(previous, next));
        } else if (!is_one_operation && found.first == nullptr) {
            bool const in_order = previous.number < next.number;
            found.first = in_order ? &previous : &next;
            found.second = in_order ? &next : &previous;
        }
    }
    return found;
}

// Among lines with equal times, puts invocations before completions, but preserves the order within
// each process.
void settle_tie(LineAt begin, LineAt end)
{
    std::vector<std::pair<int, HistoryLine>> ranked;
    for (LineAt at = begin; at != end; ++at) {
        bool const is_first = at == begin || (at - 1)->moment.process != at->moment.process;
        bool const is_last = at + 1 == end || (at + 1)->moment.process != at->moment.process;
        int const rank = at->moment.begins ? (is_first ? 0 : 1) : (is_last ? 2 : 1);
        ranked.emplace_back(rank, *at);
    }
    std::stable_sort(ranked.begin(), ranked.end(),
                     [](auto const& a, auto const& b) { return a.first < b.first; });
    std::transform(ranked.begin(), ranked.end(), begin,
                   [](auto const& entry) { return entry.second; });
}

std::vector<OrderFault> put_by_time(LineAt begin, LineAt end)
{
    auto const by_time = [](HistoryLine const& a, HistoryLine const& b) {
        return *a.moment.time < *b.moment.time;
    };
    bool const is_sorted_by_time = std::is_sorted(begin, end, by_time);
    Lines as_written;
    if (is_sorted_by_time)
        as_written.assign(begin, end);
    std::sort(begin, end, [](HistoryLine const& a, HistoryLine const& b) {
        return std::tuple{*a.moment.time, of_process(a)} <
               std::tuple{*b.moment.time, of_process(b)};
    });
    std::vector<OrderFault> faults;
    for (LineAt at = begin; at != end; ++at)
        if (at != begin && (at - 1)->moment.process == at->moment.process &&
            is_same_text(*(at - 1), *at))
            faults.push_back(duplicate_line_fault(*(at - 1), *at));
    if (is_sorted_by_time)
        std::copy(as_written.begin(), as_written.end(), begin);
    for (LineAt at = begin; !is_sorted_by_time && at != end;) {
        LineAt const next = std::upper_bound(at, end, *at, by_time);
        if (next - at > 1)
            settle_tie(at, next);
        at = next;
    }
    return faults;
}

}  // namespace

Moment joined(Moment const& last, Moment const& next)
{
    return {next.process, next.index ? next.index : last.index, next.time ? next.time : last.time,
            next.begins};
}

bool may_follow(Moment const& last, Moment const& next)
{
    bool const is_one_process = last.process == next.process;
    if (last.index && next.index)
        return *next.index > *last.index ||
               (*next.index == *last.index && is_one_process && last.begins && !next.begins);
    if (last.time && next.time)
        return *next.time > *last.time ||
               (*next.time == *last.time && !(is_one_process && last.begins == next.begins));
    return true;
}

std::vector<OrderFault> put_in_order(std::vector<HistoryLine>& lines)
{
    LineAt const end = lines.end();
    LineAt const begin = std::stable_partition(
        lines.begin(), end, [](HistoryLine const& line) { return !line.moment.process; });
    Moment last;
    bool const is_in_order = std::all_of(begin, end, [&](HistoryLine const& line) {
        return may_follow(std::exchange(last, joined(last, line.moment)), line.moment);
    });
    if (is_in_order)
        return {};
    Numbering numbering = numbering_of(begin, end);
    if (!numbering.faults.empty())
        return std::move(numbering.faults);
    if (numbering.defines_order) {
        std::sort(begin, end, [](HistoryLine const& a, HistoryLine const& b) {
            return *a.moment.index < *b.moment.index;
        });
        return {};
    }
    LineAt const timeless =
        std::find_if(begin, end, [](HistoryLine const& line) { return !line.moment.time; });
    if (timeless == end)
        return put_by_time(begin, end);
    if (numbering.first != nullptr)
        return {{*numbering.second,
                 fmt::format("index {} is also used on line {}, and the order cannot be determined "
                             "unless every line has a time",
                             *numbering.second->moment.index, numbering.first->line),
                 "add \"time\" to every line, in nanoseconds from a single clock"}};
    auto const no_index =
        std::find_if(begin, end, [](HistoryLine const& line) { return !line.moment.index; });
    if (no_index == end)
        return {};  // The indexes number operations, not lines, so keep the file's order.
    return {{*no_index, "the lines are not in chronological order, and this line has no index",
             "add \"index\" or \"time\" to every line"}};
}

}  // namespace odradek::kafka::history
