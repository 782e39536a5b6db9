// What the clients of a run did and were told, as a history of operations (model/check/history/):
// the same that Jepsen would have written down of a real cluster, for the same judges.
//
// A process of Jepsen's does one thing at a time, and a producer has many batches under way: each
// is an operation, of another process where they overlap. Only batches that the log has in another
// order than they were sent are one operation, so that this can be seen. A transaction is one
// operation, a poll is another, and a reader polls again as soon as it has got something. In the
// end somebody reads every partition from its beginning (Jepsen's final polls), read_committed.
//
// Readers that take what is not committed of transactions are left out: Jepsen's rules are not for
// them.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "model/check/clients/client_history.h"
#include "model/check/history.h"
#include "model/check/history/operations.h"

namespace odradek::kafka::check {

class RunHistory {
public:
    void see(Fact const& fact, Names const& names);
    // `sent`: what became of every batch; `end`: the logs as they are now.
    history::History compose(ClientHistory const& sent, ClusterEnd const& end,
                             Names const& names) const;

private:
    struct Poll {
        std::uint32_t client{0};
        Moment at;
        TopicPartition partition;
        Offset from;
        Offset to;
        std::vector<BatchRef> batches;
        bool read_committed{false};
    };
    // The client goes on somewhere else with a partition.
    struct Change {
        std::uint32_t client{0};
        Moment at;
        TopicPartition partition;
        bool by_group{false};  // Else its position was reset.
    };
    struct Transaction {
        std::uint32_t client{0};
        Moment began;
        Moment ended;
        history::Outcome outcome{history::Outcome::info};
        bool is_over{false};
    };
    class Composer;

    std::vector<Poll> polls_;  // In order, as the others.
    std::vector<Change> changes_;
    std::map<std::pair<std::uint32_t, TopicPartition>, Offset> fetched_to_;  // External clients.
    std::vector<Transaction> transactions_;
};

}  // namespace odradek::kafka::check
