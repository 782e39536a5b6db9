#include "tools/cli/report/campaign/github.h"

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <set>
#include <string>
#include <string_view>
#include <system_error>

#include <fmt/format.h>

#include "tools/cli/report/campaign/formats.h"
#include "tools/cli/report/campaign/test_text.h"

namespace odradek::cli {

namespace {

// GitHub shows no more than these of a step.
constexpr std::size_t annotations = 10;

std::string environment_text(char const* name)
{
    char const* const value = std::getenv(name);
    return value == nullptr ? "" : value;
}

// `::error title=...::...` has its own rules; a value of a property has more of them.
std::string escaped(std::string_view text, bool is_property)
{
    std::string result;
    for (char const c : text) {
        bool const plain =
            c != '%' && c != '\r' && c != '\n' && (!is_property || (c != ':' && c != ','));
        result +=
            plain ? std::string{c}
                  : fmt::format("%{:02X}", static_cast<unsigned>(static_cast<unsigned char>(c)));
    }
    return result;
}

void annotate(std::string_view level, std::string const& file, std::string const& title,
              std::string const& message)
{
    std::error_code error;
    std::string const where = std::filesystem::exists(file, error)
                                  ? fmt::format("file={},", escaped(file, true))
                                  : std::string{};
    fmt::print(stderr, "::{} {}title={}::{}\n", level, where, escaped(title, true),
               escaped(message, false));
}

}  // namespace

void tell_github(CampaignResult const& result)
{
    if (environment_text("GITHUB_ACTIONS") != "true")
        return;
    Campaign const& campaign = *result.campaign;
    std::size_t told = 0;
    // The first run of each cause comes first, so that a frequent cause cannot hide a rare one.
    for (bool const firsts : {true, false})
        for (std::size_t part = 0; part < campaign.parts().size(); ++part) {
            std::set<std::uint64_t> first_seeds;
            for (CauseCount const& each : count_causes(result.of_part(part)))
                if (!each.accepted)
                    first_seeds.insert(each.first_seed);
            for (RunRecord const* run : result.of_part(part))
                if (has_failed(*run) && first_seeds.contains(run->seed) == firsts &&
                    told++ < annotations)
                    annotate("error", campaign.sweep_of(campaign.parts()[part]).file,
                             campaign.title(campaign.run_of(part, run->seed)),
                             fmt::format("{}\nrepeat: {}", failed_run_headline(*run),
                                         repeat_command(campaign, part, *run)));
        }
    for (NeverReached const& each : never_reached(result))
        if (each.counts && told++ < annotations)
            annotate(
                "warning", {}, each.scenario,
                fmt::format("{}: never reached in {}", each.name, campaign.count_text(each.runs)));
    add_github_summary(campaign_markdown(result));
}

void add_github_summary(std::string const& markdown)
{
    std::string const summary = environment_text("GITHUB_STEP_SUMMARY");
    if (summary.empty() || environment_text("GITHUB_ACTIONS") != "true")
        return;
    if (std::FILE* const file = std::fopen(summary.c_str(), "ab")) {
        fmt::print(file, "{}", markdown);
        std::fclose(file);
    }
}

}  // namespace odradek::cli
