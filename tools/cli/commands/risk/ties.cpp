#include "tools/cli/commands/risk/ties.h"

#include <algorithm>
#include <limits>

#include <fmt/format.h>

#include "tools/cli/runner/trials/interval.h"

namespace odradek::cli {

namespace {

// Even scripted faults can cause a loss in only some seeds, so the bound is always stated.
std::string tie_caveat(FaultSummary const& faults, std::uint64_t seeds)
{
    return fmt::format(
        "This does not show that they are equally safe: after {} seed{}, each could still differ "
        "in up to {} of runs. {}",
        seeds, seeds == 1 ? "" : "s", percentage(interval_of(0, seeds).high),
        faults.random || faults.varied
            ? "More seeds may reveal a difference."
            : "More seeds only repeat the same timeline with different jitter.");
}

// Whether the rows differ in failed sends, and only in the producer's retry and buffer settings.
// With other settings, failed sends may just be rejected unsafe writes, so they do not break a tie.
bool differs_in_delivery(RiskCounts const& row, Grid const& grid)
{
    for (std::size_t i = 0; i < grid.keys.size(); ++i)
        if (grid.trials[row.index].values[i] != grid.trials.front().values[i] &&
            !grid.keys[i].ends_with("retries") && !grid.keys[i].ends_with("delivery.timeout.ms") &&
            !grid.keys[i].ends_with("max.block.ms") &&
            !grid.keys[i].ends_with("retry.backoff.ms") && !grid.keys[i].ends_with("buffer.memory"))
            return false;
    return row.of(RiskColumn::failed_sends).differing != 0;
}

}  // namespace

std::uint64_t seeds_before_warning(FaultSummary const& faults)
{
    // With random faults, a few equal seeds are common even if the settings matter.
    return faults.random ? 20 : 3;
}

TieWarning tie_warning(Risks const& risks, QuoteText quote)
{
    std::vector<std::string> equal;
    std::vector<std::string> equal_loss;
    RiskCounts const* example = nullptr;
    std::uint64_t seeds = std::numeric_limits<std::uint64_t>::max();
    for (RiskCounts const& row : risks.rows) {
        // A tie in loss alone counts too: with fewer outages, an unsafe setting even looks better.
        if (row.compared == 0 || row.of(RiskColumn::loss).differing != 0 ||
            differs_in_delivery(row, risks.grid))
            continue;
        bool const differs = std::ranges::any_of(row.hits, &Hits::differing);
        (differs ? equal_loss : equal).push_back(risks.name(row.index));
        seeds = std::min(seeds, row.compared);
        if (example == nullptr)
            example = &row;
    }
    if (example == nullptr)
        return {};
    std::string text =
        fmt::format("These faults did not tell the following settings apart from {}.",
                    quote(risks.name(0, "the baseline")));
    if (!equal.empty())
        text += fmt::format(" Tied in every column: {}.", abridged_list(equal, quote));
    if (!equal_loss.empty())
        text += fmt::format(" Tied in data loss: {}.", abridged_list(equal_loss, quote));
    return {fmt::format("{} {} To search for faults that break {}, run:", text,
                        tie_caveat(risks.faults, seeds), quote(risks.name(example->index))),
            risks.explore_command(example->index)};
}

}  // namespace odradek::cli
