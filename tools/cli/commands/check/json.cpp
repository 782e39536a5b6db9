#include <algorithm>
#include <iterator>
#include <string_view>

#include <fmt/format.h>

#include "tools/cli/commands/check/report.h"

namespace odradek::cli {

namespace {

using namespace kafka::history;

// Written by hand: a broken history of a million operations has as many anomalies, and each is a
// few numbers and texts that are JSON already.
class Writer {
public:
    Writer(History const& history, std::FILE* file) : history_(history), file_(file) {}
    ~Writer() { flush(); }
    Writer(Writer const&) = delete;
    Writer& operator=(Writer const&) = delete;

    template <class... Values>
    void add(fmt::format_string<Values...> format, Values&&... values)
    {
        fmt::format_to(std::back_inserter(text_), format, std::forward<Values>(values)...);
        if (text_.size() > std::size_t{1} << 20)
            flush();
    }

    std::string_view text(MessageId message) const { return history_.text(message); }
    std::string key(MessageId message) const { return history_.text(history_.key_of(message)); }

    // The completion of an operation; of one that was never completed, the invocation.
    void operation(OperationId id)
    {
        if (id == no_operation) {
            add("null");
            return;
        }
        Operation const& operation = history_[id];
        add(R"({{"index":{},"time":{},"process":{},"type":"{}","f":"{}"}})", operation.index,
            operation.time, history_.process(operation.process),
            operation.completed ? to_string(operation.outcome) : "invoke",
            to_string(operation.function));
    }

    template <class List, class Write>
    void list(List const& list, Write&& write)
    {
        add("[");
        bool first = true;
        for (auto const& one : list) {
            add("{}", first ? "" : ",");
            first = false;
            write(one);
        }
        add("]");
    }
    void messages(std::vector<MessageId> const& all)
    {
        list(all, [&](MessageId message) { add("{}", text(message)); });
    }

private:
    void flush()
    {
        std::fwrite(text_.data(), 1, text_.size(), file_);
        text_.clear();
    }

    History const& history_;
    std::FILE* file_;
    std::string text_;
};

void put(Writer& to, LostWrite const& lost)
{
    to.add(R"({{"key":{},"value":{},"index":{},"max-read-index":{},"writer":)",
           to.key(lost.message), to.text(lost.message), lost.index, lost.max_read_index);
    to.operation(lost.writer);
    to.add(R"(,"max-read":)");
    to.operation(lost.max_read);
    to.add("}}");
}

void put(Writer& to, MessageFault const& fault)
{
    to.add(R"({{"key":{},"value":{})", to.key(fault.message), to.text(fault.message));
    if (fault.writer == fault.reader) {
        to.add(R"(,"op":)");
        to.operation(fault.writer);
    } else {
        if (fault.writer != no_operation) {
            to.add(R"(,"writer":)");
            to.operation(fault.writer);
        }
        if (fault.reader != no_operation) {
            to.add(R"(,"reader":)");
            to.operation(fault.reader);
        }
    }
    to.add("}}");
}

void put(Writer& to, History const& history, InconsistentOffset const& one)
{
    to.add(R"({{"key":{},"offset":{},"index":{},"values":)", history.text(one.key),
           one.offset.value, one.index);
    to.messages(one.values);
    to.add("}}");
}

void put(Writer& to, Duplicate const& duplicate)
{
    to.add(R"({{"key":{},"value":{},"count":{},"offsets":)", to.key(duplicate.message),
           to.text(duplicate.message), duplicate.offsets.size());
    to.list(duplicate.offsets, [&](kafka::Offset offset) { to.add("{}", offset.value); });
    to.add("}}");
}

void put(Writer& to, Jump const& jump)
{
    to.add(R"({{"key":{},"values":[{},{}],"delta":{})", to.key(jump.to), to.text(jump.from),
           to.text(jump.to), jump.delta);
    if (jump.delta > 1) {
        to.add(R"(,"skipped":)");
        to.messages(jump.skipped);
    }
    if (jump.previous == jump.operation) {
        to.add(R"(,"op":)");
        to.operation(jump.operation);
    } else {
        to.add(R"(,"ops":)");
        to.list(std::array{jump.previous, jump.operation},
                [&](OperationId id) { to.operation(id); });
    }
    to.add("}}");
}

void put(Writer& to, History const& history, Cycle const& cycle)
{
    std::vector<OperationId> operations;
    for (Step const& step : cycle.steps)
        operations.push_back(step.from);
    operations.push_back(operations.front());
    to.add(R"({{"type":"{}","cycle":)", to_string(cycle.kind));
    to.list(operations, [&](OperationId id) { to.operation(id); });
    to.add(R"(,"steps":)");
    std::size_t at = 0;
    to.list(cycle.steps, [&](Step const& step) {
        Operation const& next = history[operations[++at]];
        to.add(R"({{"type":"{}")", to_string(step.relation));
        if (step.relation == Relation::process) {
            to.add(R"(,"process":{})", history.process(next.process));
        } else if (step.relation == Relation::realtime) {
            to.add(R"(,"completed":{},"invoked":{})", history[step.from].index, next.invoked_index);
        } else {
            to.add(R"(,"key":{},"value":{})", to.key(step.value), to.text(step.value));
            if (step.relation == Relation::ww)
                to.add(R"(,"value'":{})", to.text(step.next));
            to.add(R"(,"a-mop-index":{},"b-mop-index":{})", step.from_step, step.to_step);
        }
        to.add("}}");
    });
    to.add("}}");
}

void write_all(Writer& to, CheckedHistory const& checked, Kind kind)
{
    Anomalies const& all = checked.anomalies;
    auto const each = [&](auto const& list) {
        to.list(list, [&](auto const& one) {
            to.add("\n      ");
            put(to, one);
        });
    };
    auto const each_of_history = [&](auto const& list) {
        to.list(list, [&](auto const& one) {
            to.add("\n      ");
            put(to, checked.history, one);
        });
    };
    switch (kind) {
    case Kind::lost_write:
        return each(all.lost_writes);
    case Kind::aborted_read:
        return each(all.aborted_reads);
    case Kind::phantom_read:
        return each(all.phantom_reads);
    case Kind::precommitted_read:
        return each(all.precommitted_reads);
    case Kind::inconsistent_offsets:
        return each_of_history(all.inconsistent_offsets);
    case Kind::duplicate:
        return each(all.duplicates);
    case Kind::unseen:
        return each(all.unseen);
    case Kind::empty_transaction_graph:
        return to.add(R"([{{"operations":{}}}])", checked.history.size());
    default:
        break;
    }
    if (!all.of(kind).empty())
        return each(all.of(kind));
    std::vector<Cycle> cycles;
    std::copy_if(all.cycles.begin(), all.cycles.end(), std::back_inserter(cycles),
                 [&](Cycle const& cycle) { return cycle.kind == kind; });
    each_of_history(cycles);
}

void write_progress(Writer& to, CheckedHistory const& checked)
{
    History const& history = checked.history;
    to.add(",\n  \"worst-realtime-lag\": ");
    if (checked.worst_lag)
        to.add(R"({{"time":{},"process":{},"key":{},"lag":{}}})", checked.worst_lag->time,
               history.process(checked.worst_lag->process), history.text(checked.worst_lag->key),
               checked.worst_lag->lag);
    else
        to.add(R"({{"time":0,"lag":0}})");
    to.add(",\n  \"consume-counts\": {{\n    \"distribution\": {{");
    bool first = true;
    for (auto const& [count, messages] : checked.consumed.distribution) {
        to.add(R"({}"{}":{})", first ? "" : ",", count, messages);
        first = false;
    }
    to.add("}},\n    \"dup-counts\": ");
    to.list(checked.consumed.again, [&](ConsumeCounts::Again const& again) {
        to.add(R"({}{{"process":{},"key":{},"value":{},"count":{}}})", "\n      ",
               history.process(again.process), to.key(again.message), to.text(again.message),
               again.count);
    });
    to.add("\n  }}");
}

}  // namespace

void write_json(CheckedHistory const& checked, std::FILE* file)
{
    Writer to(checked.history, file);
    std::vector<Kind> const kinds = checked.anomalies.kinds();
    std::vector<Kind> errors;
    std::copy_if(kinds.begin(), kinds.end(), std::back_inserter(errors),
                 [&](Kind kind) { return !checked.allows(kind); });
    to.add("{{\n  \"schema\": \"odradek/check/1\",\n  \"valid\": {},\n  \"errors\": ",
           errors.empty());
    to.list(errors, [&](Kind kind) { to.add("\"{}\"", to_string(kind)); });
    to.add(",\n  \"anomalies\": {{");
    for (Kind const kind : kinds) {
        to.add("{}\n    \"{}\": ", kind == kinds.front() ? "" : ",", to_string(kind));
        write_all(to, checked, kind);
    }
    to.add("{}}},\n  \"operations\": {}", kinds.empty() ? "" : "\n  ", checked.history.size());
    write_progress(to, checked);
    to.add("\n}}\n");
}

}  // namespace odradek::cli
