// Decides when the user's programs have caught up, which ends the drain phase early. That phase is
// the time that they get after the faults to finish their work.
//
// The weaker the evidence that they are done, the longer they must have been quiet.
//
// The cluster must be healthy, the groups must have fetched all records, and no output may be
// missing. The programs must then be quiet for:
// - 5 s if all records are committed, and the flows are complete or a group commits;
// - 350 s if no flow requires outputs, and a group that commits has members and lag;
// - 45 s otherwise.
// With endless input, 90 undisturbed seconds suffice if no record has waited for 45 s.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>

#include "model/serving/application/progress/group_backlog.h"

namespace odradek::kafka::serving {

// The state of the outputs that the scenario's flows require (see FlowChecker).
struct ExpectedOutputs {
    enum class State : std::uint8_t { undeclared, complete, missing } state{};
    sim::Instant last_line{};  // See FlowChecker::last_output_line().
    std::set<std::string> input_topics{};
    // A committed input may be waiting for a lease, a timer or a later stage. This is false only
    // under ProgramRules::original, which gave up on such an input before the drain phase was over.
    bool may_come_late{true};
};

class DrainMonitor {
public:
    struct Context {
        Consumption const& consumption;
        ExpectedOutputs const& outputs;
        check::ClusterEnd const& cluster;
        sim::Instant not_before;  // The quiet time counts from here at the earliest.
        sim::Instant now;
    };

    // These track Produce requests. A request without a response may be retried later, and write a
    // duplicate.
    void on_write(ObserverContext const& context, bool expects_response);
    void on_write_response(ObserverContext const& context, bool has_failed);
    void on_closed(ObserverContext const& context);

    bool has_caught_up(Context const& context) const;

private:
    sim::Instant last_disturbance(Context const& context) const;

    std::map<ConnectionId, std::deque<sim::Instant>> writes_in_flight_;
    std::map<std::uint32_t, sim::Instant> last_writes_;  // By client.
    sim::Instant last_failed_write_{};
};

}  // namespace odradek::kafka::serving
