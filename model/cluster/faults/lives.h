// What keeps the processes of a cluster down or standing still. Each fault is a reason of its own:
// a process is up again when the last of them has ended.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "model/cluster/engine.h"
#include "model/protocol/types.h"

namespace odradek::kafka {

class Lives {
public:
    explicit Lives(std::size_t processes) : of_(processes) {}

    // One reason more, one less, or none any more, for it to be down.
    void hold_down(NodeId node) { ++of_[node.value].held_down; }
    void let_up(NodeId node);
    void let_up_for_good(NodeId node) { of_[node.value].held_down = 0; }
    // It is no part of the cluster: not yet, or not any more.
    void keep_out(NodeId node) { of_[node.value].is_out = true; }
    void let_in(NodeId node) { of_[node.value].is_out = false; }
    bool is_held_down(NodeId node) const
    {
        return of_[node.value].held_down != 0 || of_[node.value].is_out;
    }
    // The same for standing still. It goes on when there is no reason left.
    void pause(Engine& engine, NodeId node);
    void resume(Engine& engine, NodeId node);
    void resume_for_good(Engine& engine, NodeId node);

    // Asks it to stop in order, if it runs. It exits by itself.
    void shut_down(Engine& engine, NodeId node);
    bool is_stopping(NodeId node) const { return of_[node.value].stopping; }
    // Unless something keeps it from starting: a fault, or that it has not stopped yet.
    enum class Start : std::uint8_t { no, yes, when_it_has_stopped };
    Start start(Engine& engine, NodeId node);
    // Whatever keeps it down; one that runs is killed first. Did it run?
    bool restart(Engine& engine, NodeId node);

private:
    struct Life {
        std::uint32_t held_down{0};
        std::uint32_t held_still{0};
        bool is_out{false};
        bool stopping{false};  // It was asked to, and has not been started since.
    };
    std::vector<Life> of_;  // By node.
};

}  // namespace odradek::kafka
