// Explains the course of a passing run: its summary, the most important steps, the causes of
// repeated processing, and the delays of the slowest record.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/analysis/explain/repeated_work.h"
#include "model/cluster/delays/delay_account.h"
#include "model/scenario/scenario.h"
#include "sim/time.h"
#include "tools/cli/runner/results/complaint.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

// The maximum number of steps shown, unless the user requests all.
inline constexpr std::size_t course_in_short = 10;

struct CourseStep {
    sim::Instant time;
    std::string process;  // Empty for a fault or another action.
    std::string what;
    std::size_t rank{0};  // 0 is the most important.
};

struct RepeatedInGroup {
    std::string group;
    std::uint64_t records{0};  // Records processed more than once.
    kafka::explain::RepeatedWork first;
};

struct Course {
    std::vector<std::string> summary;
    std::vector<CourseStep> steps;  // In chronological order.
    std::vector<RepeatedInGroup> repeated;
    std::optional<kafka::RecordDelay> slowest{};  // The slowest acknowledged write.
    std::optional<kafka::RecordDelay> longest{};  // The record that the text follows.
    std::string longest_title{};
};

// A run without a failure, and the inputs that repeat it.
struct RunThatWentWell {
    std::shared_ptr<kafka::Scenario const> scenario;
    std::uint64_t seed{0};
    std::optional<sim::Instant> until;  // The requested stop time.
    RunRecord record;
};

std::optional<kafka::RecordDelay> slowest_write(kafka::RunResult const& result);

// Whether the failure is a violated latency bound.
bool asks_where_time_went(kafka::Scenario const& scenario, Complaint const& complaint);

// Repeats the run.
Course course_of(RunThatWentWell const& run);
// Makes the first run, to its end, and sets `run.record`. Returns its course if it has no finding.
std::optional<Course> run_with_course(RunThatWentWell& run);

}  // namespace odradek::cli
