// What there is to say of one run, or of some, in words; the same under every verb.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

std::string word(Outcome outcome, Paint const& paint);
// A run that is not deterministic is an error, whatever its outcome.
std::string word(RunRecord const& run, Paint const& paint);

// How much was wrong by one law; see kafka::check::Violation.
struct BrokenLaw {
    std::string name;
    std::uint64_t count{0};
    std::string unit;
};

// In the order in which they were first noticed.
std::vector<BrokenLaw> broken_laws(std::vector<RunRecord const*> const& runs);

// "lost-write (412 records), isr-has-committed (3 times)".
std::string violations_text(std::vector<RunRecord const*> const& runs);

// What one run has to add to the word for its outcome.
std::string remark(RunRecord const& run);

// "98 ok, 2 VIOLATED, 100 not run  lost-write (3 records)".
std::string outcomes_text(std::vector<RunRecord const*> const& runs, std::uint64_t planned,
                          Paint const& paint);

// Why a run is not simply ok: its violations with their facts, and what was expected in vain.
// Ends with an empty line; empty if there is nothing to say.
std::string explanation(RunRecord const& run, std::string const& whose, Paint const& paint);

// The counts of outcomes_text(), without the violations.
std::string outcome_counts(std::vector<RunRecord const*> const& runs, std::uint64_t planned,
                           Paint const& paint);

// Follows the name of an unmet expectation: " is not met".
char const* unmet_text(kafka::Finding const& expectation);

// Describes an internal error or nondeterminism; empty if the run has neither.
std::string internal_failure_text(RunRecord const& run, std::string const& whose,
                                  Paint const& paint);

}  // namespace odradek::cli
