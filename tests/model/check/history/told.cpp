#include "tests/model/check/history/told.h"

#include <charconv>
#include <sstream>

#include <fmt/format.h>

#include "tests/model/check/violation_coverage.h"

namespace odradek::kafka::history::test {

namespace {

bool is_number(std::string_view text) { return text.find_first_not_of("0123456789") == text.npos; }

// x@1=a
Touch touch_of(History& history, std::string const& word, std::uint32_t step)
{
    std::size_t const equals = word.find('=');
    std::size_t const at = word.find('@');
    KeyId const key = history.key(word.substr(0, std::min(at, equals)), false);
    std::string const value = word.substr(equals + 1);
    Touch touch;
    touch.step = step;
    touch.message = history.message(key, is_number(value) ? value : '"' + value + '"');
    if (at != word.npos)
        touch.offset = Offset{std::stoll(word.substr(at + 1, equals - at - 1))};
    return touch;
}

Account account_of(History& history, std::istringstream& words)
{
    Account account;
    bool sends = false;
    std::uint32_t step = 0;
    for (std::string word; words >> word;) {
        if (word == "send" || word == "poll") {
            sends = word == "send";
            account.function = sends ? Function::send : Function::poll;
            step += sends ? 0 : 1;
        } else if (word == "assign" || word == "subscribe") {
            account.function = word == "assign" ? Function::assign : Function::subscribe;
        } else if (word == "rebalanced") {
            sends = false;
        } else if (word.find('=') == word.npos) {
            account.keys.push_back(history.key(word, false));
        } else if (sends) {
            account.sends.push_back(touch_of(history, word, step++));
        } else {
            account.polls.push_back(touch_of(history, word, step - 1));
        }
    }
    if (!account.sends.empty() && step > account.sends.size())
        account.function = Function::txn;
    return account;
}

class Found {
public:
    explicit Found(History const& history) : history_(history) {}

    void add(std::string const& line) { text += line + "\n"; }
    std::string of(OperationId id) const { return std::to_string(history_[id].index); }
    std::string value(MessageId message) const
    {
        std::string value{history_.text(message)};
        return value.front() == '"' ? value.substr(1, value.size() - 2) : value;
    }
    std::string name(MessageId message) const
    {
        std::string const key = history_.text(history_.key_of(message));
        return key.substr(1, key.size() - 2) + "=" + value(message);
    }
    std::string values(std::vector<MessageId> const& all) const
    {
        std::string text;
        for (MessageId const message : all)
            text += (text.empty() ? "" : ",") + value(message);
        return text;
    }

    std::string text;

private:
    History const& history_;
};

void add_cycle(Found& found, Cycle const& cycle)
{
    std::string line = to_string(cycle.kind);
    for (Step const& step : cycle.steps) {
        line += fmt::format(" {} {}", found.of(step.from), to_string(step.relation));
        if (step.value != no_message)
            line += " " + found.name(step.value);
    }
    found.add(line);
}

}  // namespace

History told(std::string_view events)
{
    History history;
    std::istringstream lines{std::string{events}};
    std::int64_t number = 0;
    for (std::string line; std::getline(lines, line);) {
        std::istringstream words(line);
        std::int64_t process = 0;
        std::string type;
        if (!(words >> process >> type))
            continue;
        Account account = account_of(history, words);
        account.index = account.time = ++number;
        if (type == "invoke" || history.open(process) == nullptr)
            history.invoke(process, account);
        if (type != "invoke")
            history.complete(process,
                             type == "ok"     ? Outcome::ok
                             : type == "fail" ? Outcome::fail
                                              : Outcome::info,
                             account);
    }
    history.end();
    return history;
}

std::string found(History const& history, Expected const& expected)
{
    Anomalies const all = find_anomalies(history, expected);
    for (Kind const kind : all.kinds())
        tests::violated_in_histories.emplace(to_string(kind));
    Found found(history);
    for (LostWrite const& lost : all.lost_writes)
        found.add(fmt::format("lost-write {} of {}, index {} of {} read by {}",
                              found.name(lost.message), found.of(lost.writer), lost.index,
                              lost.max_read_index, found.of(lost.max_read)));
    for (MessageFault const& read : all.aborted_reads)
        found.add(fmt::format("G1a {} of {} by {}", found.name(read.message), found.of(read.writer),
                              found.of(read.reader)));
    for (MessageFault const& read : all.phantom_reads)
        found.add(
            fmt::format("phantom-read {} by {}", found.name(read.message), found.of(read.reader)));
    for (MessageFault const& read : all.precommitted_reads)
        found.add(fmt::format("precommitted-read {} by {}", found.name(read.message),
                              found.of(read.reader)));
    for (InconsistentOffset const& one : all.inconsistent_offsets)
        found.add(fmt::format("inconsistent-offsets {}@{} index {}: {}", history.text(one.key),
                              one.offset.value, one.index, found.values(one.values)));
    for (Duplicate const& duplicate : all.duplicates) {
        std::string line = "duplicate " + found.name(duplicate.message) + " at";
        for (Offset const offset : duplicate.offsets)
            line += " " + std::to_string(offset.value);
        found.add(line);
    }
    for (MessageFault const& unseen : all.unseen)
        found.add(
            fmt::format("unseen {} of {}", found.name(unseen.message), found.of(unseen.writer)));
    for (Kind const kind : all.kinds())
        for (Jump const& jump : all.of(kind)) {
            std::string line = fmt::format("{} {}..{} {:+}", to_string(kind), found.name(jump.from),
                                           found.value(jump.to), jump.delta);
            if (!jump.skipped.empty())
                line += " past " + found.values(jump.skipped);
            line += " in " + found.of(jump.operation);
            found.add(jump.previous == jump.operation ? line
                                                      : line + " after " + found.of(jump.previous));
        }
    for (Cycle const& cycle : all.cycles)
        add_cycle(found, cycle);
    if (all.empty_transaction_graph)
        found.add("empty-transaction-graph");
    return found.text;
}

std::string found(std::string_view events, Expected const& expected)
{
    return found(told(events), expected);
}

}  // namespace odradek::kafka::history::test
