// What clients are told to do while a cluster runs. One that is down, paused or yet to start hears
// of it first thing.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "model/client/admin/admin_request.h"
#include "model/cluster/engine.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka {

// What the application of a consumer is to do: `processing` and `paused` from here on, or this
// once.
struct ConsumerOrder {
    std::optional<DurationSpec> processing;
    bool per_record{false};
    bool paused{false};
    std::optional<SeekDetails> seek;
};
// Of the cluster's own admin, of a producer, of a consumer.
using Order = std::variant<AdminRequest, std::optional<Rate>, ConsumerOrder>;

// A step of the timeline that asks the cluster for something.
struct Asked {
    std::uint32_t step{0};
    sim::Instant at;

    bool operator==(Asked const&) const = default;
};

// Is it told? `request`: the number that the admin has given it.
bool deliver_order(Engine& engine, NodeId node, Order const& order,
                   std::optional<std::uint32_t>& request);

// Those that could not be given yet.
class WaitingOrders {
public:
    struct One {
        NodeId node;
        Order order;
        std::optional<Asked> asked;
    };

    void add(One one) { orders_.push_back(std::move(one)); }
    bool any_for(NodeId node) const
    {
        return !orders_.empty() && std::any_of(orders_.begin(), orders_.end(),
                                               [&](One const& one) { return one.node == node; });
    }
    std::vector<One> take(NodeId node);
    std::size_t size() const { return orders_.size(); }

private:
    std::vector<One> orders_;
};

}  // namespace odradek::kafka
