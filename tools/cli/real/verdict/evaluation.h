// Evaluates a real run with the simulator's invariants, expectations and metrics.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/check/history/operations.h"
#include "model/cluster/faults/fault_periods.h"
#include "sim/time.h"
#include "tools/cli/real/logs/cluster_on_disk.h"
#include "tools/cli/real/verdict/journal.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

// How a real run came to its end.
struct EndOfRun {
    sim::Instant at;                         // What is said of later moments does not count.
    sim::Duration settled_for{};             // How long nothing was broken any more.
    std::vector<std::string> running;        // Servers that served until the end.
    std::string interrupted{};               // Why it ended before its time; empty: it did not.
    std::vector<std::uint64_t> sometimes{};  // How often each of the scenario was the case.
    std::set<std::string> failed_clients{};  // Clients that stopped with an error.
    std::optional<kafka::FaultPeriods> faults{};
};

struct Evaluation {
    RunRecord record;
    kafka::history::History history;  // For `odradek check`.
    kafka::Offset metadata_end;       // What was committed of the metadata at that moment.
};

// `disks` is as of the end afterwards.
Evaluation evaluate_run(Journal& journal, ClusterOnDisk& disks, EndOfRun const& end);

}  // namespace odradek::cli
