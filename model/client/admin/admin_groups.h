// What an admin client asks of the coordinator of a group: whom to ask is looked up first, and
// again when it has moved. Source: org.apache.kafka.clients.admin.internals.{AdminApiDriver,
// CoordinatorStrategy, DescribeConsumerGroupsHandler, ListConsumerGroupOffsetsHandler,
// AlterConsumerGroupOffsetsHandler, DeleteConsumerGroupsHandler,
// DeleteConsumerGroupOffsetsHandler}.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "model/client/admin/admin_request.h"
#include "model/client/admin/admin_turn.h"

namespace odradek::kafka {

class GroupCall {
public:
    // `bootstrap`: brokers to ask first.
    GroupCall(GroupOrder order, std::vector<NodeId> bootstrap);

    // Sends what can be sent. When it is to be called again, if nothing happens before.
    Instant run(AdminTurn const& at);
    void on_coordinator(AdminTurn const& at, FindCoordinatorResponse const& answer);
    void on_answer(AdminTurn const& at, Message const& answer);
    void on_disconnected(AdminTurn const& at, NetworkClient::Lost const& lost);
    bool done() const { return answer_.has_value(); }
    // Its final answer; of the whole request, or the first of a partition.
    Message const& answer() const { return *answer_; }
    Error error() const;

private:
    void again(AdminTurn const& at, Error error, bool look_up);

    GroupOrder order_;
    std::vector<NodeId> bootstrap_;
    std::size_t asked_{0};
    std::optional<NodeId> coordinator_;
    bool under_way_{false};
    NodeId where_;
    Instant retry_at_;
    int failures_{0};
    std::optional<Message> answer_;
};

// "describe group billing".
std::string describe(GroupOrder const& order);

}  // namespace odradek::kafka
