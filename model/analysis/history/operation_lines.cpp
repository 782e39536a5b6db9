#include "model/analysis/history/operation_lines.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/base/text/spelling.h"

namespace odradek::kafka::history {

namespace {

enum class Type : std::uint8_t { invoke, ok, fail, info };
constexpr std::array<std::pair<std::string_view, Type>, 4> types{{
    {"invoke", Type::invoke},
    {"ok", Type::ok},
    {"fail", Type::fail},
    {"info", Type::info},
}};

constexpr std::array<std::pair<std::string_view, Function>, 5> functions{{
    {"send", Function::send},
    {"poll", Function::poll},
    {"txn", Function::txn},
    {"subscribe", Function::subscribe},
    {"assign", Function::assign},
}};
// What no client does, and Jepsen does not know: a log gives messages up.
constexpr std::string_view dropped = "dropped";
// What Jepsen's clients do beside it: it says nothing of messages.
constexpr std::array<std::string_view, 2> silent{"crash", "debug-topic-partitions"};

constexpr std::array<std::pair<std::string_view, bool>, 2> steps{{{"send", true}, {"poll", false}}};

enum class Field : std::uint8_t { index, time, process, type, f, value, rebalance_log, other };
constexpr std::array<std::pair<std::string_view, Field>, 8> fields{{
    {"index", Field::index},
    {"time", Field::time},
    {"process", Field::process},
    {"type", Field::type},
    {"f", Field::f},
    {"value", Field::value},
    {"rebalance_log", Field::rebalance_log},
    {"rebalance-log", Field::rebalance_log},  // As Jepsen spells it.
}};

// What the table has under that name.
template <class T, std::size_t size>
T one_of(std::array<std::pair<std::string_view, T>, size> const& table, std::string_view name,
         char const* what, std::size_t at)
{
    for (auto const& [known, value] : table)
        if (known == name)
            return value;
    std::vector<std::string_view> names;
    for (auto const& row : table)
        names.push_back(row.first);
    std::string suggestion = did_you_mean(nearest_names(name, names));
    if (suggestion.empty())
        suggestion = "valid values are " + quoted_list(names, "and");
    throw Malformed{at, fmt::format("unknown {} \"{}\"", what, name), std::move(suggestion)};
}

constexpr char const* in_a_send = R"(as in ["send","x","a"])";
constexpr char const* in_a_poll = R"(as in ["poll",{"x":[[3,"b"]]}])";
constexpr char const* in_dropped = R"(as in {"x":["a"]}, listing the values removed from log x)";
constexpr char const* in_rebalances = R"(as in [{"keys":["x"]}])";

// Parses the object at `at`, and returns the position of the next one, or the line's end.
std::size_t parse_operation(JsonTokens& json, std::string_view line, std::size_t at)
{
    at = std::min(line.find_first_not_of(" \t\r", at), line.size());
    if (line.substr(at).starts_with('['))
        throw Malformed{at, "found a list, but expected one object per line",
                        "convert a JSON array with `jq -c '.[]'`"};
    if (!line.substr(at).starts_with('{'))
        throw Malformed{at,
                        fmt::format("found {}, but expected '{{' at the start of an operation",
                                    describe_json_token(line, at)),
                        {},
                        at == line.size()};
    std::size_t const end = json.parse(line, at);
    if (end < line.size() && line[end] != '{')
        throw Malformed{end,
                        "found " + describe_json_token(line, end) + " after the end of the object",
                        "write one object per line"};
    return end;
}

// One line on its way.
class Line {
public:
    Line(JsonTokens& json, std::size_t begin, History& history, Account& account,
         std::vector<KeyId>& rebalanced)
        : json_(json), begin_(begin), history_(history), account_(account), rebalanced_(rebalanced)
    {
        account_.told = false;
        account_.sends.clear();
        account_.polls.clear();
        account_.keys.clear();
        rebalanced_.clear();
    }

    void read()
    {
        json_.take('{');
        while (!json_.take('}')) {
            std::size_t const at = json_.here();
            std::string_view const name = json_.text("a field name");
            auto const known = std::find_if(fields.begin(), fields.end(),
                                            [&](auto const& row) { return row.first == name; });
            Field const field = known != fields.end() ? known->second : Field::other;
            if (has(field) && field != Field::other)
                throw Malformed{at, fmt::format("duplicate field \"{}\"", name)};
            seen_ |= 1U << static_cast<unsigned>(field);
            read_field(field);
        }
    }

    Moment moment() const { return {process_, index_, given_time_, type_ == Type::invoke}; }

    // Everything is read: it becomes an event of the history.
    void tell(std::int64_t number, bool was_sorted)
    {
        if (!has(Field::process))
            throw Malformed{begin_, "the operation has no \"process\" field",
                            R"(add "process":0 for the first client)"};
        if (!process_) {
            if (unknown_function_ == dropped && value_at_) {
                json_.go_to(*value_at_);
                read_dropped();
            }
            return;
        }
        if (!has(Field::type))
            throw Malformed{begin_, "the operation has no \"type\" field",
                            R"(use "type":"invoke" to start, then "ok", "fail" or "info")"};
        if (!has(Field::f))
            throw Malformed{begin_, "the operation has no \"f\" field",
                            R"(add the operation name, such as "f":"send" or "f":"poll")"};
        if (!function_) {
            if (std::find(silent.begin(), silent.end(), unknown_function_) == silent.end())
                one_of(functions, unknown_function_, "operation", function_at_);
            return;
        }
        if (value_at_) {
            json_.go_to(*value_at_);
            read_value();
        }
        if (Account const* const open = history_.open(*process_)) {
            if (type_ == Type::invoke)
                throw Malformed{process_at_,
                                fmt::format("process {} invokes an operation before its operation "
                                            "at index {} has completed",
                                            *process_, open->index),
                                was_sorted
                                    ? "when merging files, give each client its own process numbers"
                                    : "a process runs one operation at a time; use a new process "
                                      "number after a crash"};
            if (open->function != *function_)
                throw Malformed{function_at_,
                                fmt::format("process {} completes a {} operation, but its "
                                            "invocation at index {} was a {} operation",
                                            *process_, to_string(*function_), open->index,
                                            to_string(open->function)),
                                "use the same \"f\" for an invocation and its completion"};
        }
        account_.function = *function_;
        account_.index = index_.value_or(number);
        account_.time = given_time_.value_or(0);
        if (!is_subscription())
            account_.keys = rebalanced_;
        if (type_ == Type::invoke)
            history_.invoke(*process_, account_);
        else
            history_.complete(*process_,
                              type_ == Type::ok     ? Outcome::ok
                              : type_ == Type::fail ? Outcome::fail
                                                    : Outcome::info,
                              account_);
    }

private:
    bool has(Field field) const { return ((seen_ >> static_cast<unsigned>(field)) & 1U) != 0; }
    bool is_subscription() const
    {
        return function_ == Function::subscribe || function_ == Function::assign;
    }

    void read_field(Field field)
    {
        std::size_t const at = json_.here();
        switch (field) {
        case Field::index:
            index_ = json_.integer("the index");
            return;
        case Field::time:
            given_time_ = json_.integer("the time in ns");
            return;
        case Field::process:
            process_at_ = at;
            if (char const next = json_.peek(); next == '"' || next == 'n')
                json_.scalar("the process");
            else
                process_ = json_.integer("the process");
            return;
        case Field::type:
            type_ = one_of(types, json_.text("the type"), "type", at);
            return;
        case Field::f:
            read_function(at);
            return;
        case Field::value:
            // What it means depends on others, which mostly stand before it.
            if (function_ && process_) {
                read_value();
            } else {
                value_at_ = at;
                json_.skip();
            }
            return;
        case Field::rebalance_log:
            read_rebalances();
            return;
        case Field::other:
            json_.skip();
        }
    }

    void read_function(std::size_t at)
    {
        std::string_view const name = json_.text("the operation name");
        auto const known = std::find_if(functions.begin(), functions.end(),
                                        [&](auto const& row) { return row.first == name; });
        if (known != functions.end())
            function_ = known->second;
        else
            unknown_function_ = name;
        function_at_ = at;
    }

    void read_value()
    {
        if (json_.take_null())
            return;
        account_.told = true;
        json_.expect('[', is_subscription() ? "at the start of the list of keys"
                                            : "at the start of the list of sends and polls");
        for (std::uint32_t step = 0; !json_.take(']'); ++step)
            if (is_subscription())
                account_.keys.push_back(read_key());
            else
                read_step(step);
    }

    void read_step(std::uint32_t step)
    {
        json_.expect('[', R"(as in ["send","x","a"] or ["poll"])");
        std::size_t const at = json_.here();
        bool const sends = one_of(steps, json_.text("send or poll"), "step", at);
        if (sends) {
            json_.expect_another_element(in_a_send);
            KeyId const key = read_key();
            json_.expect_another_element(in_a_send);
            account_.sends.push_back(json_.peek() == '['
                                         ? read_pair(key, step)
                                         : Touch{no_offset, read_message(key), step});
        } else if (json_.peek() != ']' && !json_.take_null()) {
            read_polled(step);
        }
        json_.expect(']', sends ? "at the end of the send" : "at the end of the poll");
    }

    void read_polled(std::uint32_t step)
    {
        json_.expect('{', in_a_poll);
        while (!json_.take('}')) {
            KeyId const key = history_.key(json_.text("a key"), false);
            json_.expect('[', in_a_poll);
            while (!json_.take(']'))
                account_.polls.push_back(read_pair(key, step));
        }
    }

    // {"x":["a","b"]}
    void read_dropped()
    {
        json_.expect('{', in_dropped);
        while (!json_.take('}')) {
            KeyId const key = history_.key(json_.text("a key"), false);
            json_.expect('[', in_dropped);
            while (!json_.take(']'))
                history_.drop(read_message(key));
        }
    }

    // Offset and value.
    Touch read_pair(KeyId key, std::uint32_t step)
    {
        Touch touch;
        touch.step = step;
        json_.expect('[', R"(as in [3,"b"], an offset and a value)");
        std::size_t const at = json_.here();
        if (!json_.take_null())
            touch.offset = Offset{json_.integer("the offset")};
        if (touch.offset < no_offset)
            throw Malformed{at, fmt::format("invalid offset {}", touch.offset.value),
                            "use null for an unknown offset"};
        json_.expect_another_element("between an offset and its value");
        touch.message = read_message(key);
        json_.expect(']', "after an offset and its value");
        return touch;
    }

    MessageId read_message(KeyId key) { return history_.message(key, json_.scalar("a value")); }

    KeyId read_key()
    {
        bool const is_text = json_.peek() == '"';
        return history_.key(is_text ? json_.text("a key") : json_.scalar("a key"), !is_text);
    }

    void read_rebalances()
    {
        if (json_.take_null())
            return;
        json_.expect('[', in_rebalances);
        while (!json_.take(']')) {
            json_.expect('{', in_rebalances);
            while (!json_.take('}')) {
                bool const names_keys = json_.text("a field name") == "keys";
                if (!names_keys) {
                    json_.skip();
                    continue;
                }
                json_.expect('[', in_rebalances);
                while (!json_.take(']'))
                    rebalanced_.push_back(read_key());
            }
        }
    }

    JsonTokens& json_;
    std::size_t begin_;
    History& history_;
    Account& account_;
    std::vector<KeyId>& rebalanced_;
    std::uint32_t seen_{0};  // Fields, by bit.
    std::optional<std::int64_t> index_;
    std::optional<std::int64_t> given_time_;
    std::optional<std::int64_t> process_;  // Of a client, if there is one.
    std::size_t process_at_{0};
    Type type_{Type::invoke};
    std::optional<Function> function_;
    std::string unknown_function_;
    std::size_t function_at_{0};
    std::optional<std::size_t> value_at_;  // It is yet to be read.
};

}  // namespace

Moment read_moment(std::string_view line, std::size_t& at)
{
    JsonTokens json;
    at = parse_operation(json, line, at);
    Moment moment;
    json.take('{');
    while (!json.take('}')) {
        std::string_view const name = json.text("a field name");
        bool const is_process = name == "process";
        bool const is_index = name == "index";
        bool const is_time = name == "time";
        bool const is_type = name == "type";
        char const next = json.peek();
        bool const is_number = next == '-' || (next >= '0' && next <= '9');
        if (is_number && (is_process || is_index || is_time))
            (is_process ? moment.process
             : is_index ? moment.index
                        : moment.time) = json.integer("a number");
        else if (is_type && next == '"')
            moment.begins = json.text("the type") == "invoke";
        else
            json.skip();
    }
    return moment;
}

std::size_t OperationLines::read(std::string_view text, std::size_t at, std::int64_t number)
{
    std::size_t const end = parse_operation(json_, text, at);
    Line line(json_, at, history_, account_, rebalanced_);
    line.read();
    disputed_ = false;
    if (Moment const moment = line.moment(); moment.process) {
        if (!trusts_order_ && !may_follow(last_, moment))
            throw OutOfOrder{};
        bool const both = last_.index && moment.index && last_.time && moment.time;
        disputed_ = both && (*moment.index > *last_.index) && (*moment.time < *last_.time);
        last_ = joined(last_, moment);
    }
    line.tell(number, trusts_order_);
    return end;
}

}  // namespace odradek::kafka::history
