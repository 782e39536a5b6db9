// A history of operations: what clients asked for and what they were told, in the order in which it
// happened, as Jepsen's workload for Kafka records it (jepsen.tests.kafka). A process does one
// operation at a time: it invokes it, and it completes as ok (it happened), fail (it did not) or
// info (nobody knows). What clients do to records are messages: a value under a key, which is
// unique there; a key stands for a partition.
//
// A million operations are a few flat vectors, and everything in them has a number.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/types.h"
#include "model/check/history/text_table.h"
#include "sim/id.h"

namespace odradek::kafka::history {

using KeyId = sim::Id<struct HistoryKeyTag, std::uint32_t>;
using MessageId = sim::Id<struct HistoryMessageTag, std::uint32_t>;
// Operations are numbered in the order in which they completed.
using OperationId = sim::Id<struct HistoryOperationTag, std::uint32_t>;
inline constexpr MessageId no_message{0xffffffff};
inline constexpr OperationId no_operation{0xffffffff};

enum class Outcome : std::uint8_t { ok, info, fail };
enum class Function : std::uint8_t { send, poll, txn, subscribe, assign };
char const* to_string(Outcome outcome);
char const* to_string(Function function);

// A message that an operation has sent, or was given by a poll.
struct Touch {
    Offset offset{no_offset};  // None: nobody was told.
    MessageId message;
    std::uint32_t step{0};  // In which of its operation's sends and polls.
};

struct Operation {
    std::int64_t index{0};  // As the history numbers its completion.
    std::int64_t time{0};   // ns
    std::int64_t invoked_index{0};
    std::int64_t invoked_time{0};
    // Where invocation and completion stand among all events of the history.
    std::uint32_t invoked_at{0};
    std::uint32_t completed_at{0};
    std::uint32_t process{0};  // Its number; History::process() has the name.
    Outcome outcome{Outcome::ok};
    Function function{Function::send};
    bool invoked{false};    // The history has its invocation.
    bool completed{false};  // And its completion: else it was open at the end.
    // Its own begin here in the lists of all; they end where those of the next one begin.
    std::uint32_t sends{0};
    std::uint32_t polls{0};
    std::uint32_t keys{0};

    bool subscribes() const
    {
        return function == Function::subscribe || function == Function::assign;
    }
};

// What is known of an operation when it is invoked, or when it completes.
struct Account {
    Function function{Function::send};
    std::int64_t index{0};
    std::int64_t time{0};
    bool told{true};  // False: it does not say what was sent and polled; as its invocation has it.
    std::vector<Touch> sends;
    std::vector<Touch> polls;
    // Of subscribe and assign: all that it is to have from now on. Of others: what a rebalance has
    // given or taken meanwhile.
    std::vector<KeyId> keys;
};

class History {
public:
    // -- Making one. Events come in their order.
    // `name`: as JSON writes it between quotes. A number and a text of the same digits name the
    // same key, for JSON's objects have texts only.
    KeyId key(std::string_view name, bool is_number);
    // `json`: the value, as JSON writes it without blanks.
    MessageId message(KeyId key, std::string_view json);
    // What this process has invoked and not completed; null when there is none.
    Account const* open(std::int64_t process);
    void invoke(std::int64_t process, Account const& account);
    void complete(std::int64_t process, Outcome outcome, Account const& account);
    // Its log has given it up, as it may: it was too old, compacted, or deleted on request. Nobody
    // has to see it.
    void drop(MessageId message);
    // No more will come: nobody knows what became of what is open.
    void end();

    // -- Looking.
    std::uint32_t size() const { return static_cast<std::uint32_t>(operations_.size() - 1); }
    std::uint32_t events() const { return events_; }
    std::uint32_t keys() const { return keys_.size(); }
    std::uint32_t messages() const { return messages_.size(); }
    std::uint32_t processes() const { return static_cast<std::uint32_t>(processes_.size()); }
    Operation const& operator[](OperationId id) const { return operations_[id.value]; }
    std::span<Operation const> operations() const { return {operations_.data(), size()}; }
    // Messages of one key stand together, in the order sent or polled.
    std::span<Touch const> sends(OperationId id) const { return of(id, &Operation::sends, sends_); }
    std::span<Touch const> polls(OperationId id) const { return of(id, &Operation::polls, polls_); }
    std::span<KeyId const> keys(OperationId id) const
    {
        return of(id, &Operation::keys, key_lists_);
    }
    KeyId key_of(MessageId message) const { return KeyId{messages_.owner(message.value)}; }
    bool drops_any() const { return !dropped_.empty(); }
    bool is_dropped(MessageId message) const
    {
        return message.value < dropped_.size() && dropped_[message.value];
    }
    std::int64_t process(std::uint32_t number) const { return processes_[number].name; }
    std::string_view name(KeyId key) const { return keys_.text(key.value); }
    // As JSON: 11 or "x".
    std::string text(KeyId key) const;
    std::string_view text(MessageId message) const { return messages_.text(message.value); }

private:
    struct Process {
        std::int64_t name{0};
        bool open{false};
        std::uint32_t invoked_at{0};
        Account invocation;
    };

    template <class T>
    std::span<T const> of(OperationId id, std::uint32_t Operation::*begin,
                          std::vector<T> const& all) const
    {
        Operation const& operation = operations_[id.value];
        Operation const& next = operations_[id.value + 1];
        return {all.data() + operation.*begin, next.*begin - operation.*begin};
    }
    Process* find_process(std::int64_t name);
    Process& process_named(std::int64_t name);
    void add(Process const& process, Outcome outcome, Account const* completion);

    TextTable keys_;
    std::vector<bool> key_is_number_;
    TextTable messages_;
    std::vector<bool> dropped_;  // By message, as far as there is any.
    std::map<std::int64_t, std::uint32_t> process_numbers_;
    std::vector<Process> processes_;
    std::uint32_t last_process_{0};  // That was asked for; mostly it is asked for again.
    std::vector<Operation> operations_{Operation{}};  // And one behind the last.
    std::vector<Touch> sends_;
    std::vector<Touch> polls_;
    std::vector<KeyId> key_lists_;
    std::uint32_t events_{0};
};

}  // namespace odradek::kafka::history
