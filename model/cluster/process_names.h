// The names of processes in the trace: "broker-2", "controller-0", "shop[0]".
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "model/base/protocol/types.h"
#include "sim/trace/note.h"

namespace odradek::kafka {

class ProcessNames final : public sim::Who {
public:
    void add(std::string name) { names_.push_back(std::move(name)); }  // Call in NodeId order.
    void add_server(BrokerId id, sim::NodeId node) { servers_.emplace(id.value, node); }

    std::string process(sim::NodeId node) const override;
    std::string member(std::int32_t id) const override;

private:
    std::vector<std::string> names_;
    std::map<std::int32_t, sim::NodeId> servers_;  // By Kafka's node.id.
};

}  // namespace odradek::kafka
