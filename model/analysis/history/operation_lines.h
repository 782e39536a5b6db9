// One operation as a line of JSON:
//
//   {"index":0,"time":0,"process":0,"type":"invoke","f":"txn","value":[["send","x","a"],["poll"]]}
//
// and when it completes, with what became of it:
//
//   {"index":1,"time":9,"process":0,"type":"ok","f":"txn","value":[["send","x",[7,"a"]],
//    ["poll",{"y":[[3,"b"],[4,"c"]]}]],"rebalance_log":[{"keys":["y"]}]}
//
// `type` is invoke, ok, fail or info; `f` is send, poll, txn, subscribe or assign (both with a list
// of keys), or crash. What was sent stands with its offset, or alone; the offset may be null. What
// is no client's (its process is no number, such as Jepsen's nemesis) and fields that are not named
// here are passed over. Without an index, the line's own number counts. Two objects may share a
// line: files without a last line end were put together.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "model/analysis/history/json_tokens.h"
#include "model/analysis/history/line_order.h"
#include "model/check/history/operations.h"

namespace odradek::kafka::history {

// What a line says of its moment, and nothing else of it. `at`: where the object begins, and then
// where it ends. Throws Malformed (malformed.h).
Moment read_moment(std::string_view line, std::size_t& at);

class OperationLines {
public:
    explicit OperationLines(History& history) : history_(history) {}

    // The order in which lines come is right, whatever their moments say.
    void trust_order() { trusts_order_ = true; }

    // Adds the operation that begins at `at` to the history, and says where it ends. `number`: its
    // index, if it names none. Throws Malformed, and then it is not there, or OutOfOrder.
    std::size_t read(std::string_view line, std::size_t at, std::int64_t number);
    // What was read last came later by its index and earlier by its time.
    bool is_disputed() const { return disputed_; }

private:
    History& history_;
    JsonTokens json_;
    bool trusts_order_{false};
    Moment last_;
    bool disputed_{false};
    Account account_;  // Kept for its room.
    std::vector<KeyId> rebalanced_;
};

}  // namespace odradek::kafka::history
