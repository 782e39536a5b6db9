// What a sweep came to, in the forms that people and their tools read. None of them says anything
// that depends on the machine or on how many processes there were.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/output/table.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/campaign/result.h"

namespace odradek::cli {

// What its variants came to, for who has to choose one: every form begins with it or has it, too.
Table campaign_table(CampaignResult const& result);

// The table, a line for each variant, then why runs failed and what was never reached. `verbose`:
// every failure in full, what happened in numbers, and the names of laws.
std::string campaign_text(CampaignResult const& result, bool verbose, Paint const& paint);

// What there is to run, before anything is.
std::string campaign_plan(CampaignResult const& nothing_done);

// The same as a table, for the summary of a step on GitHub and for comments.
std::string campaign_markdown(CampaignResult const& result);

// One object, schema "odradek/sweep-result/1", with every run that failed.
std::string campaign_json(CampaignResult const& result);

// A row for each run; that for each variant is table_csv().
std::string campaign_csv(CampaignResult const& result);
// The end of the header and of a row, with the line break.
inline constexpr char const* cause_columns = ",causes,causeCategories,acceptedCauses\n";
std::string cause_cells(RunRecord const& run);

// A test case for each variant, each thing that it must show and each law, and one for each run
// that failed.
std::string campaign_junit(CampaignResult const& result);
std::string campaign_tap(CampaignResult const& result);

// By name: "text", "json", ... UserError (64) if there is none.
void check_sweep_format(std::string_view option, std::string_view format);
std::string campaign_in_format(CampaignResult const& result, std::string_view format, bool verbose,
                               Paint const& paint);

// What the whole sweep has shown, and what it has not.
struct NeverReached {
    std::string scenario;
    std::string name;  // Of the `sometimes` or step.
    std::size_t runs;
    bool counts;  // All runs were done, so it is a verdict; else there may be more to come.
    std::string detail;  // With its place and remedy.
};
std::vector<NeverReached> never_reached(CampaignResult const& result);

}  // namespace odradek::cli
