// Asks transaction coordinators, for the leaders on this broker, whether partitions are part of a
// transaction, or to add them: one request per coordinator under way, transactions that come
// meanwhile go with the next. Source: kafka.server.AddPartitionsToTxnManager; KIP-890.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/messages/transactions/add_partitions_to_txn.h"
#include "model/base/network/batched_sender.h"
#include "model/base/network/channel_event.h"
#include "model/base/process/out.h"

namespace odradek::kafka {

class AddPartitionsManager {
public:
    explicit AddPartitionsManager(Duration request_timeout);

    // What came of the question with that number.
    struct Answer {
        std::uint64_t number{0};
        std::vector<AddedPartition> partitions;
    };
    // `coordinator`: nobody is known to be it.
    void ask(Env const& env, std::uint64_t number, AddPartitionsToTxnTransaction asked,
             std::optional<NodeId> coordinator, Out& out);
    bool any_answers() const { return !answers_.empty(); }
    std::vector<Answer> take_answers() { return std::exchange(answers_, {}); }

    void on_channel(Env const& env, ChannelEvent const& event, Out& out);

private:
    struct Question {
        std::uint64_t number{0};
        AddPartitionsToTxnTransaction asked;
    };
    void answer(Question const& question, Error error);
    void send(Env const& env, Out& out);
    void lost(std::vector<Question> const& questions);
    void answered(std::vector<Question> const& questions,
                  AddPartitionsToTxnResponse const& response);

    BatchedSender<Question> sender_;
    std::vector<Answer> answers_;
};

}  // namespace odradek::kafka
