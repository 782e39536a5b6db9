#include "tools/cli/runner/campaign/campaign.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include <fmt/format.h>

#include "sim/trace/one_line.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/loading/named_run.h"

namespace odradek::cli {

Campaign::Campaign(std::vector<Sweep> sweeps, std::string command, std::uint64_t runs_per_search)
    : sweeps_(std::move(sweeps)), command_(std::move(command)), runs_per_search_(runs_per_search)
{
    std::size_t runs = 0;
    std::uint64_t most_seeds = 0;
    for (std::size_t s = 0; s < sweeps_.size(); ++s)
        for (std::size_t v = 0; v < sweeps_[s].variants.size(); ++v) {
            parts_.push_back({s, v, runs});
            runs += sweeps_[s].variants[v].seeds;
            most_seeds = std::max(most_seeds, sweeps_[s].variants[v].seeds);
        }
    turn_of_run_.resize(runs);
    run_at_turn_.reserve(runs);
    for (std::uint64_t nth = 0; nth < most_seeds; ++nth) {
        std::size_t const first_turn = run_at_turn_.size();
        for (Part const& part : parts_)
            if (nth < variant_of(part).seeds) {
                std::size_t const run = part.first_run + nth;
                turn_of_run_[run] = static_cast<std::uint32_t>(run_at_turn_.size());
                run_at_turn_.push_back(static_cast<std::uint32_t>(run));
            }
        std::size_t const variants = run_at_turn_.size() - first_turn;
        if (stretches_.empty() || stretches_.back().variants != variants)
            stretches_.push_back({first_turn, variants});
    }
}

bool Campaign::has_programs() const
{
    return std::any_of(parts_.begin(), parts_.end(), [&](Part const& part) {
        return variant_of(part).scenario->has_program_workload();
    });
}

std::size_t Campaign::shard_of(std::size_t turn, Shard const& shard) const
{
    if (shard.dealt == Shard::Dealt::by_turn)
        return turn % shard.of + 1;
    // In a row, and one further whenever a variant would come to a shard that had it before.
    std::size_t dealt = 0;
    for (std::size_t i = 0;; ++i) {
        Stretch const& stretch = stretches_[i];
        bool const is_last = i + 1 == stretches_.size() || turn < stretches_[i + 1].first_turn;
        std::size_t const turns =
            (is_last ? turn : stretches_[i + 1].first_turn) - stretch.first_turn;
        std::size_t const repeats = std::lcm(stretch.variants, shard.of);
        bool const would_alias = repeats != stretch.variants * shard.of;
        dealt += turns + (would_alias ? turns / repeats : 0);
        if (is_last)
            return dealt % shard.of + 1;
    }
}

std::size_t Campaign::part_of(std::size_t run) const
{
    auto const next =
        std::upper_bound(parts_.begin(), parts_.end(), run,
                         [](std::size_t at, Part const& part) { return at < part.first_run; });
    return static_cast<std::size_t>(next - parts_.begin()) - 1;
}

std::uint64_t Campaign::seed_of(std::size_t run) const
{
    Part const& part = parts_[part_of(run)];
    return variant_of(part).seed_at(run - part.first_run);
}

std::string Campaign::command(std::size_t run) const
{
    Part const& part = parts_[part_of(run)];
    Sweep const& sweep = sweep_of(part);
    if (!is_guided())
        return sweep.command(sweep.run_of(part.variant, seed_of(run)));
    Variant const& variant = variant_of(part);
    std::string command = "odradek sweep " + shell_word(sweep.file);
    if (sweep.variants_in_file > 1)
        command += " --variant " + shell_word(variant.name_in_file.value_or(""));
    command += sweep.settings + variant.settings;
    if (sweep.options.find("--lenient-config") != std::string::npos)
        command += " --lenient-config";
    return fmt::format("{0} --seeds {1}..{1} {2} --keep-going", command, seed_of(run),
                       strategy_options(runs_per_search_));
}

std::string Campaign::count_text(std::size_t count) const
{
    return fmt::format("{} {}", count, count != 1 ? units() : is_guided() ? "search" : "run");
}

std::string Campaign::title(std::size_t run) const
{
    return fmt::format("{}, seed {}", title_of(variant_of(parts_[part_of(run)])), seed_of(run));
}

std::string strategy_options(std::uint64_t runs_per_search)
{
    return runs_per_search == 0 ? "--strategy random"
                                : fmt::format("--strategy guided --runs {}", runs_per_search);
}

}  // namespace odradek::cli
