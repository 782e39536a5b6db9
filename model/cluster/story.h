// Trace events for the actions that are applied to a cluster, and for their effects.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/client/admin/group_reset.h"
#include "model/cluster/engine.h"
#include "model/scenario/action.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// -- Processes
struct ProcessKilled {
    NodeId process;
    bool starts_again{false};  // Immediately.
};
sim::Note words_of(ProcessKilled const& event, sim::Who const& who);

// A step that scales a workload has started or stopped this member.
struct MemberChanged {
    NodeId process;
    bool starts{false};
};
sim::Note words_of(MemberChanged const& event, sim::Who const& who);

struct BackInSync {
    NodeId process;
    std::optional<KafkaVersion> upgraded;
    std::optional<NodeId> next;  // The next server to restart.
};
sim::Note words_of(BackInSync const& event, sim::Who const& who);

// -- Disks
// A power loss discarded part of a file.
struct FileTorn {
    NodeId process;
    std::string path;
    std::uint64_t kept{0};
    std::uint64_t lost{0};
};
sim::Note words_of(FileTorn const& event, sim::Who const& who);

struct DiskReplaced {
    NodeId process;
    std::string directory{};  // Empty: all disks.
};
sim::Note words_of(DiskReplaced const& event, sim::Who const& who);

struct BitFlipped {
    NodeId process;
    std::string path;  // Empty: there was nothing on the disk.
    std::uint64_t byte{0};
};
sim::Note words_of(BitFlipped const& event, sim::Who const& who);

// -- Steps
// A step without a more specific trace event.
struct StepDone {
    bool is_request{false};  // The response arrives later.
};
sim::Note words_of(StepDone const& event, sim::Who const& who);

struct NoRequestNeeded {};
sim::Note words_of(NoRequestNeeded const& event, sim::Who const& who);

// A random fault was skipped because it would exceed the chaos budget.
struct FaultSkipped {};
sim::Note words_of(FaultSkipped const& event, sim::Who const& who);

// The effect of a step has ended.
struct StepEffectEnded {
    Verb verb{};
    std::vector<NodeId> processes;
};
sim::Note words_of(StepEffectEnded const& event, sim::Who const& who);

struct AllHealed {
    sim::Duration settle;  // The time that the cluster now gets to recover.
};
sim::Note words_of(AllHealed const& event, sim::Who const& who);

// Describes the result of an offset reset.
std::vector<sim::Note> notes_of(GroupReset const& reset, sim::Who const& who);

}  // namespace odradek::kafka::words
