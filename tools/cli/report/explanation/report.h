// What `explain` has found out, ready to be told as text, JSON or a graph.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/analysis/explain/chronicle.h"
#include "model/analysis/explain/explanation.h"
#include "model/analysis/explain/likelihood.h"
#include "model/analysis/explain/record_life.h"
#include "model/analysis/explain/waits.h"
#include "model/cluster/result.h"
#include "sim/time.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/report/explanation/course.h"
#include "tools/cli/report/explanation/flaw.h"
#include "tools/cli/report/explanation/program_trace.h"
#include "tools/cli/runner/results/findings/run_findings.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli {

struct ProbableMoment {
    sim::Instant at;
    kafka::explain::Odds odds;
};

struct ExplainReport {
    std::string title;              // "leader-crash, seed 7"
    std::optional<FlawWords> flaw;  // Of an exhibit: what is done otherwise than it should be.
    std::string repeat;             // The command that repeats the run.
    kafka::Findings complaints;
    std::size_t chosen{0};  // Which of them is explained.
    sim::Instant end;       // Of the run.

    std::unique_ptr<kafka::explain::Chronicle> chronicle;  // Null: nothing went wrong.
    std::vector<kafka::explain::ToldStep> steps;
    std::vector<kafka::explain::Wait> waits;
    std::optional<ProgramTrace> program_trace;  // Replaces `steps` in the text.
    std::string shrink_command;                 // For a run with programs.

    bool served{false};     // The run has external clients, so it cannot be rerun with changes.
    bool by_itself{false};  // Nothing had to be done to the cluster for it.
    bool undecided{false};  // What it took of all that was done would take too many runs to find.
    std::optional<OtherWithFix> other;  // Where the flaw decides.
    // Of `steps`: from there on it came to it, even if the cluster was left alone and everything
    // was mended. Nothing: it did not depend on what was done.
    std::optional<std::size_t> turn;
    std::uint32_t futures{0};             // That were tried at each of these:
    std::vector<ProbableMoment> moments;  // Empty: nobody asked.

    // Of the run that is explained; of the first one when nothing went wrong.
    kafka::Findings notices;
    std::optional<kafka::check::RecordAccount> account;
    // What happened when nothing went wrong, or only a bound of a latency.
    std::optional<Course> course;

    std::vector<kafka::explain::RecordLife> lives;  // With --record, instead of all above.
};

// `full`: all of it, else what fits a screen.
std::string explain_text(ExplainReport const& report, bool full, Paint const& paint);
std::string explain_json(ExplainReport const& report);
std::string explain_dot(ExplainReport const& report);

}  // namespace odradek::cli
