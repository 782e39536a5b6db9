// Tracks the commits, reads and writes of the user's programs, so that the flow checks
// (flow_checker.h) can tell a lost input from an unfinished one.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/base/process/message.h"
#include "model/scenario/sections/application.h"
#include "model/serving/application/flows/flow_item.h"
#include "model/serving/application/flows/id_trail.h"
#include "model/serving/observer/observer_context.h"

namespace odradek::kafka::serving {

class GroupCommits {
public:
    struct Commit {
        std::string group;
        Offset offset;
        check::Moment at;
        std::optional<std::uint32_t> client;  // Empty if no program requested it.
    };
    // Whether committed offsets have moved past a record. Only groups for which programs commit
    // offsets of the record's topic count.
    struct CommitPastRecord {
        Commit const* commit{nullptr};  // The commit of the last group to pass the record.
        bool by_all_groups{false};
    };

    void on_dispatched(ObserverContext const& context, Message const& request);
    void observe(ObserverContext const& context, Observation const& observation);
    CommitPastRecord commit_past(FlowItem const& record) const;

private:
    struct Position {
        std::map<Offset, std::uint32_t> requesters;
        std::map<Offset, Commit> commits;  // By the end of the offsets that each one passed.
    };

    std::map<TopicId, std::map<std::string, std::map<std::int32_t, Position>>> positions_;
};

struct ProgramActivity {
    GroupCommits commits;
    IdTrail trail;
    std::set<std::uint32_t> consumers;  // The instances that have sent a Fetch request.
    std::map<std::string, std::set<std::uint32_t>> writers;  // The instances, by topic.
    // In the drain phase, the faults have ended and the programs get time to catch up.
    sim::Instant drain_start{sim::Instant::never()};
    sim::Instant drain_end{sim::Instant::never()};       // Never, if the run was cut short.
    sim::Instant recovery_start{sim::Instant::never()};  // When the first recovery input was sent.
    bool were_stopped{false};  // False if all programs had exited before `drain_end`.
    bool has_services{false};  // A service may keep an input after an instance has exited.

    // A topic outside the flow that this instance (or any) writes, or an empty string. An item may
    // be waiting there for a later stage, or in a changelog.
    std::string topic_outside_flow(Flow const& flow,
                                   std::optional<std::uint32_t> writer = {}) const;
};

}  // namespace odradek::kafka::serving
