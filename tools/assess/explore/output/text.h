// The result of `explore` as text. The other formats reuse its sentences.
#pragma once

#include <string>
#include <vector>

#include "tools/assess/explore/search/exploration.h"

namespace odradek::cli::explore {

// "2 faults", or "not found with up to 2 faults".
std::string category_summary(Exploration const& all, Category category);
std::string finding_title(Finding const& finding);
std::string confirmation_line(Finding const& finding);  // Printed during the search.
std::string recurrence_text(Finding const& finding);    // "3 of 200 random timings"
std::string remedy_sentence(Finding const& finding);
std::string finding_text(Exploration const& all, Finding const& finding);
// The failures that `expect.allow` accepts, each with its number of runs.
std::vector<std::string> accepted_lines(Exploration const& all);
// These two list the cases that the search did and did not test.
std::vector<std::string> covered(Exploration const& all);
std::vector<std::string> not_covered(Exploration const& all);
std::string coverage_text(Exploration const& all, Paint const& paint);
// An interrupted search still states its result so far.
struct SearchVerdict {
    ExitCode code;
    std::string sentence;
};
SearchVerdict search_verdict(Exploration const& all);

std::string exploration_text(Exploration const& all, bool verbose, Paint const& paint);

}  // namespace odradek::cli::explore
