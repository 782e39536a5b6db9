// What keeps the processes of a real cluster down or standing still, counted as in a simulated one
// (model/cluster/faults/lives.h): one is up again when the last fault of it has ended.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "tools/real/servers/cast.h"
#include "tools/real/timeline/actors.h"

namespace odradek::cli {

class RealLives {
public:
    RealLives(kafka::Scenario const& scenario, Cast const& cast, Actors& processes);

    // Every client that is there from the beginning.
    void begin();

    bool is_running(kafka::NodeId node);
    bool is_held_down(kafka::NodeId node) const { return of_[node.value].held_down != 0; }
    bool is_stopping(kafka::NodeId node) const { return of_[node.value].stopping; }

    void hold_down(kafka::NodeId node) { ++of_[node.value].held_down; }
    void let_up(kafka::NodeId node);
    void let_up_for_good(kafka::NodeId node) { of_[node.value].held_down = 0; }
    // A KRaft controller that a migration from ZooKeeper has not come to, or has given up.
    void keep_out(kafka::NodeId node) { of_[node.value].is_out = true; }
    void let_in(kafka::NodeId node) { of_[node.value].is_out = false; }
    bool is_out(kafka::NodeId node) const { return of_[node.value].is_out; }

    bool kill(kafka::NodeId node);  // Did it run?
    void shut_down(kafka::NodeId node);
    // Unless something keeps it from starting: a fault, or that it has not stopped yet.
    enum class Start : std::uint8_t { no, yes, when_it_has_stopped };
    Start start(kafka::NodeId node, std::optional<kafka::KafkaVersion> version = std::nullopt);

    void pause(kafka::NodeId node);
    void resume(kafka::NodeId node);
    void resume_for_good(kafka::NodeId node);

private:
    struct Life {
        std::uint32_t held_down{0};
        std::uint32_t held_still{0};
        bool is_out{false};    // Nothing starts it.
        bool stopping{false};  // It was asked to, or killed, and has not been started since.
        // -- Of a client: its number in the workload, and whether it lives.
        std::uint32_t workload{0};
        std::int32_t number{-1};
        bool runs{false};
    };

    void go_on(kafka::NodeId node);

    kafka::Scenario const& scenario_;
    Cast const& cast_;
    Actors& processes_;
    std::vector<Life> of_;  // By node.
};

}  // namespace odradek::cli
