// What the story says of what is done to a cluster from outside, and of what comes of it: all of
// these words have their one place here.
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
    bool starts_again{false};  // At once.
};
sim::Note words_of(ProcessKilled const& is, sim::Who const& who);

// A member of a workload, as a step wants more or fewer of them.
struct MemberChanged {
    NodeId process;
    bool starts{false};
};
sim::Note words_of(MemberChanged const& is, sim::Who const& who);

struct BackInSync {
    NodeId process;
    std::optional<KafkaVersion> upgraded;
    std::optional<NodeId> next;  // Whose turn it is.
};
sim::Note words_of(BackInSync const& is, sim::Who const& who);

// -- Disks
// What was left of a file when the power went.
struct FileTorn {
    NodeId process;
    std::string path;
    std::uint64_t kept{0};
    std::uint64_t lost{0};
};
sim::Note words_of(FileTorn const& is, sim::Who const& who);

struct DiskReplaced {
    NodeId process;
    std::string directory{};  // Empty: all disks.
};
sim::Note words_of(DiskReplaced const& is, sim::Who const& who);

struct BitTurned {
    NodeId process;
    std::string path;  // Empty: there was nothing on the disk.
    std::uint64_t byte{0};
};
sim::Note words_of(BitTurned const& is, sim::Who const& who);

// -- Steps
// Nothing else is to be said of it.
struct StepDone {
    bool is_request{false};  // The answer comes later.
};
sim::Note words_of(StepDone const& is, sim::Who const& who);

struct NothingToAsk {};
sim::Note words_of(NothingToAsk const& is, sim::Who const& who);

// A fault of chaos that would break its budget.
struct FaultLeftOut {};
sim::Note words_of(FaultLeftOut const& is, sim::Who const& who);

// What a step did is over.
struct DeedOver {
    Verb verb{};
    std::vector<NodeId> processes;
};
sim::Note words_of(DeedOver const& is, sim::Who const& who);

struct AllHealed {
    sim::Duration settle;
};
sim::Note words_of(AllHealed const& is, sim::Who const& who);

// What came of a reset of offsets.
std::vector<sim::Note> notes_of(GroupReset const& reset, sim::Who const& who);

}  // namespace odradek::kafka::words
