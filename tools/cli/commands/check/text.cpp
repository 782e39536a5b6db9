#include <algorithm>
#include <cstdlib>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/time.h"
#include "tools/cli/commands/check/report.h"
#include "tools/cli/output/counted.h"
#include "tools/cli/output/paragraph.h"

namespace odradek::cli {

namespace {

using namespace kafka::history;

constexpr std::ptrdiff_t lines_of_a_screen = 24;
constexpr std::size_t all_of_them = static_cast<std::size_t>(-1);

// How people call what is in a history: `"a" at offset 7 of key "x"`, `operation 7 (process 0,
// 1.5 s)`.
class Words {
public:
    explicit Words(History const& history)
        : history_(history), offsets_(history.messages(), kafka::no_offset)
    {
        for (OperationId id{0}; id.value < history.size(); id = id.next()) {
            has_times_ |= history[id].time != 0;
            for (auto const& touches : {history.sends(id), history.polls(id)})
                for (Touch const& touch : touches)
                    if (offsets_[touch.message.value] == kafka::no_offset)
                        offsets_[touch.message.value] = touch.offset;
        }
    }

    std::string message(MessageId message) const
    {
        kafka::Offset const offset = offsets_[message.value];
        return fmt::format("{}{} of key {}", history_.text(message),
                           offset == kafka::no_offset ? ""
                                                      : fmt::format(" at offset {}", offset.value),
                           history_.text(history_.key_of(message)));
    }
    std::string operation(OperationId id) const
    {
        Operation const& operation = history_[id];
        return fmt::format(
            "operation {} (process {}{})", operation.index, history_.process(operation.process),
            has_times_ ? ", " + sim::to_string(sim::Instant{operation.time}) : std::string{});
    }

    std::string say(LostWrite const& lost) const
    {
        KeyId const key = history_.key_of(lost.message);
        kafka::Offset furthest = kafka::no_offset;
        for (Touch const& poll : history_.polls(lost.max_read))
            if (history_.key_of(poll.message) == key)
                furthest = std::max(furthest, poll.offset);
        return fmt::format("{} was sent by {}; {} read this log up to offset {}",
                           message(lost.message), operation(lost.writer), operation(lost.max_read),
                           furthest.value);
    }
    std::string say(MessageFault const& fault) const
    {
        std::string text = message(fault.message);
        if (fault.writer == fault.reader)
            return text + " was sent and read by " + operation(fault.reader);
        if (fault.writer != no_operation)
            text += " was sent by " + operation(fault.writer);
        if (fault.reader != no_operation)
            text += fmt::format("{} read by {}", fault.writer == no_operation ? " was" : " and",
                                operation(fault.reader));
        return text;
    }
    std::string say(InconsistentOffset const& one) const
    {
        return fmt::format("offset {} of key {} contained different values: {}", one.offset.value,
                           history_.text(one.key), texts(one.values, " and "));
    }
    std::string say(Duplicate const& duplicate) const
    {
        std::string text =
            fmt::format("{} of key {} appears at offsets ", history_.text(duplicate.message),
                        history_.text(history_.key_of(duplicate.message)));
        for (kafka::Offset const offset : duplicate.offsets)
            text +=
                fmt::format("{}{}", offset == duplicate.offsets.front() ? "" : ", ", offset.value);
        return text;
    }
    std::string say(Jump const& jump) const
    {
        std::string const of = history_.text(history_.key_of(jump.to));
        std::string text =
            jump.delta > 1
                ? fmt::format("the log of key {} has {} between {} and {}", of,
                              texts(jump.skipped, ", "), place(jump.from), place(jump.to))
            : jump.delta == 0
                ? fmt::format("{} of key {} is repeated", place(jump.to), of)
                : fmt::format("{} of key {} follows {}, which is {} later in the log",
                              place(jump.to), of, place(jump.from),
                              counted(static_cast<std::size_t>(-jump.delta), "message"));
        text += ": " + operation(jump.operation);
        if (jump.previous != jump.operation)
            text += ", after " + operation(jump.previous);
        return text;
    }
    std::string say(Cycle const& cycle) const
    {
        std::string text;
        for (std::size_t at = 0; at < cycle.steps.size(); ++at) {
            Step const& step = cycle.steps[at];
            OperationId const next = cycle.steps[(at + 1) % cycle.steps.size()].from;
            text +=
                fmt::format("{}{} {}", at == 0 ? "" : "; ", operation(step.from), why(step, next));
        }
        return text;
    }

private:
    // "3 (offset 7)"
    std::string place(MessageId message) const
    {
        kafka::Offset const offset = offsets_[message.value];
        return fmt::format("{}{}", history_.text(message),
                           offset == kafka::no_offset ? ""
                                                      : fmt::format(" (offset {})", offset.value));
    }
    std::string why(Step const& step, OperationId next) const
    {
        std::string const then = fmt::format("operation {}", history_[next].index);
        switch (step.relation) {
        case Relation::ww:
            return fmt::format("sent {}, and {} sent a later message in that log",
                               message(step.value), then);
        case Relation::wr:
            return fmt::format("sent {}, which {} read", message(step.value), then);
        case Relation::process:
            return fmt::format("preceded {} in the same process", then);
        case Relation::realtime:
            return fmt::format("completed before {} started at {}", then,
                               sim::to_string(sim::Instant{history_[next].invoked_time}));
        }
        return {};
    }
    std::string texts(std::vector<MessageId> const& all, std::string_view between) const
    {
        constexpr std::size_t most = 5;
        std::string text;
        for (std::size_t at = 0; at < std::min(all.size(), most); ++at)
            text += fmt::format("{}{}", at == 0 ? "" : between, history_.text(all[at]));
        return all.size() > most ? fmt::format("{} and {} more", text, all.size() - most) : text;
    }

    History const& history_;
    std::vector<kafka::Offset> offsets_;  // By message: the first that anybody was told.
    bool has_times_{false};
};

// Says `most` of that kind; the worst first, where one is worse than another.
std::vector<std::string> examples_of(CheckedHistory const& checked, Words const& words, Kind kind,
                                     std::size_t most)
{
    std::vector<std::string> said;
    auto const say = [&](auto const& list) {
        for (auto const& one : list) {
            if (said.size() == most)
                break;
            said.push_back(words.say(one));
        }
    };
    Anomalies const& all = checked.anomalies;
    switch (kind) {
    case Kind::lost_write:
        say(all.lost_writes);
        break;
    case Kind::aborted_read:
        say(all.aborted_reads);
        break;
    case Kind::phantom_read:
        say(all.phantom_reads);
        break;
    case Kind::precommitted_read:
        say(all.precommitted_reads);
        break;
    case Kind::inconsistent_offsets:
        say(all.inconsistent_offsets);
        break;
    case Kind::duplicate:
        say(all.duplicates);
        break;
    case Kind::unseen:
        say(all.unseen);
        break;
    case Kind::empty_transaction_graph:
        break;
    default: {
        std::vector<Jump> jumps = all.of(kind);
        std::stable_sort(jumps.begin(), jumps.end(), [](Jump const& a, Jump const& b) {
            return std::abs(a.delta - 1) > std::abs(b.delta - 1);
        });
        say(jumps);
        for (Cycle const& cycle : all.cycles)
            if (cycle.kind == kind && said.size() < most)
                said.push_back(words.say(cycle));
    }
    }
    return said;
}

std::string progress_text(CheckedHistory const& checked)
{
    History const& history = checked.history;
    std::string text;
    if (checked.worst_lag)
        text += fmt::format("maximum lag: {} for key {} in process {} at {}\n",
                            sim::to_string(sim::Duration{checked.worst_lag->lag}),
                            history.text(checked.worst_lag->key),
                            history.process(checked.worst_lag->process),
                            sim::to_string(sim::Instant{checked.worst_lag->time}));
    if (!checked.consumed.again.empty())
        text += fmt::format("redelivered: {} to a subscribed process that had already read {}\n",
                            counted(checked.consumed.again.size(), "message"),
                            checked.consumed.again.size() == 1 ? "it" : "them");
    return text;
}

// Every kind with what it means and so many examples.
std::string kinds_text(CheckedHistory const& checked, Words const& words, std::size_t examples,
                       Paint const& paint)
{
    std::string text;
    for (Kind const kind : checked.anomalies.kinds()) {
        bool const allowed = checked.allows(kind);
        std::size_t const count = checked.anomalies.count(kind);
        std::string const name = allowed ? to_string(kind) : paint.bad(to_string(kind));
        text += paragraph(
            "", 0,
            fmt::format("{} x{}{}: {}", name, count, allowed ? ", allowed" : "", meaning(kind)));
        if (allowed && examples != all_of_them)
            continue;
        std::vector<std::string> const said = examples_of(checked, words, kind, examples);
        for (std::string const& example : said)
            text += paragraph("  -", 4, example);
        if (!said.empty() && said.size() < count)
            text += fmt::format("    and {} more\n", count - said.size());
    }
    return text;
}

}  // namespace

std::string check_text(CheckedHistory const& checked, bool all, Paint const& paint)
{
    History const& history = checked.history;
    std::string const head =
        fmt::format("{}: {} by {}, {} in {}\n", checked.name, counted(history.size(), "operation"),
                    counted(history.processes(), "process"), counted(history.messages(), "message"),
                    counted(history.keys(), "key"));
    std::string verdict;
    for (Kind const kind : checked.anomalies.kinds())
        if (!checked.allows(kind))
            verdict += (verdict.empty() ? "" : ", ") + std::string{to_string(kind)};
    verdict = verdict.empty() ? paint.good("VALID") + "\n"
                              : paragraph(paint.bad("INVALID") + ":", 0, verdict);

    std::string const tail = progress_text(checked) + verdict;
    Words const words(history);
    if (all)
        return head + kinds_text(checked, words, all_of_them, paint) + tail;
    std::string text;
    for (std::size_t examples = 4; examples > 0; --examples) {
        text = head + kinds_text(checked, words, examples - 1, paint) + tail;
        if (std::count(text.begin(), text.end(), '\n') <= lines_of_a_screen)
            break;
    }
    return text;
}

}  // namespace odradek::cli
