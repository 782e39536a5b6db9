// Commands to clients during a run. A client that is down, paused or not yet started receives its
// commands as soon as it runs.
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

// A command to a consumer application. `processing` and `paused` persist; `seek` applies once.
struct ConsumerCommand {
    std::optional<DurationSpec> processing;  // The time that the application takes for each poll,
    bool per_record{false};                  // or for each record.
    bool paused{false};
    std::optional<SeekDetails> seek;
};
// The call of a step to a scripted client.
struct CallCommand {
    std::uint64_t id{0};  // A CallId.
    CallDetails details;
};
// A command to the built-in admin client, a producer, a consumer or a scripted client.
using Order = std::variant<AdminRequest, std::optional<Rate>, ConsumerCommand, CallCommand>;

// The timeline step that issued a request, and the time of issue.
struct Asked {
    std::uint32_t step{0};
    sim::Instant at;

    bool operator==(Asked const&) const = default;
};

// Returns whether the command was delivered. `request` receives the number of an admin request.
bool deliver_command(Engine& engine, NodeId node, Order const& order,
                     std::optional<std::uint32_t>& request);

// Commands that could not be delivered yet.
class QueuedCommands {
public:
    struct Entry {
        NodeId node;
        Order order;
        std::optional<Asked> origin;
    };

    void add(Entry entry) { orders_.push_back(std::move(entry)); }
    bool any_for(NodeId node) const
    {
        return !orders_.empty() &&
               std::any_of(orders_.begin(), orders_.end(),
                           [&](Entry const& entry) { return entry.node == node; });
    }
    std::vector<Entry> take(NodeId node);
    std::size_t size() const { return orders_.size(); }

private:
    std::vector<Entry> orders_;
};

}  // namespace odradek::kafka
