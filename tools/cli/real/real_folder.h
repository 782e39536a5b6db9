// Writes the run folder of a real run (--out): the usual files, plus the brokers' and controllers'
// data under `servers/`. All read-only commands can open it.
#pragma once

#include <cstdint>
#include <string>

#include "model/scenario/scenario.h"
#include "tools/cli/real/logs/cluster_on_disk.h"
#include "tools/cli/real/verdict/evaluation.h"
#include "tools/cli/real/verdict/journal.h"

namespace odradek::cli {

struct RealOutcome {
    std::string release;      // "4.4.0"
    std::string clients_log;  // What Kafka's clients have logged: a file.
    std::int64_t zero_ms{0};  // MetadataTail::zero_ms()
    std::string result_json;
    bool virtual_time{false};
};

// Before anything starts: UserError (74) if there can be none. The folder of an earlier run goes.
void prepare_real_folder(std::string const& out, kafka::Scenario const& scenario,
                         std::string const& release, bool virtual_time);
// Moves there what servers have left, so that `disks` cannot be read any more. Returns the folder's
// path. UserError (74).
std::string save_real_folder(std::string const& out, kafka::Scenario const& scenario,
                             RealOutcome const& outcome, Evaluation const& evaluation,
                             Journal const& journal, ClusterOnDisk const& disks);

}  // namespace odradek::cli
