// What `odradek sweep` runs: every variant of many files with every seed. A run has a number, by
// file, variant and seed, under which it is reported; and a turn, by which it is begun: first the
// first seed of every variant, then the second of each. The turns are dealt out among shards, so
// that each has an equal part of every variant.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tools/cli/runner/runs/all_runs.h"

namespace odradek::cli {

struct Shard {
    // Releases up to 0.1.0 gave every N-th turn to a shard, and so, of four variants to four
    // shards, one to each. A folder that was begun so is gone on with so.
    enum class Dealt { evenly, by_turn };

    std::size_t number{1};
    std::size_t of{1};
    Dealt dealt{Dealt::evenly};

    bool operator==(Shard const&) const = default;
};

class Campaign {
public:
    // One of the variants of one of the files.
    struct Part {
        std::size_t sweep;
        std::size_t variant;  // In the sweep.
        std::size_t first_run;
    };

    // `command` repeats it all.
    Campaign(std::vector<Sweep> sweeps, std::string command, std::uint64_t runs_per_search = 0);
    Campaign(Campaign const&) = delete;  // Reports point into it.
    Campaign& operator=(Campaign const&) = delete;

    std::vector<Sweep> const& sweeps() const { return sweeps_; }
    std::vector<Part> const& parts() const { return parts_; }
    std::string const& command() const { return command_; }
    Sweep const& sweep_of(Part const& part) const { return sweeps_[part.sweep]; }
    Variant const& variant_of(Part const& part) const
    {
        return sweeps_[part.sweep].variants[part.variant];
    }
    kafka::Scenario const& scenario_of(std::size_t run) const
    {
        return *variant_of(parts_[part_of(run)]).scenario;
    }
    RunRequest request_of(std::size_t run) const
    {
        return {variant_of(parts_[part_of(run)]).scenario, seed_of(run), {}, {}};
    }
    bool has_programs() const;  // True for `odradek test`.
    bool is_on_real_kafka() const { return sweeps_.front().is_on_real_kafka(); }
    // In a guided sweep, each "run" of the campaign is a search, which makes many runs.
    bool is_guided() const { return runs_per_search_ != 0; }
    std::uint64_t runs_per_search() const { return runs_per_search_; }
    char const* units() const { return is_guided() ? "searches" : "runs"; }
    std::string count_text(std::size_t count) const;  // "1 run", "3 searches"

    std::size_t run_count() const { return run_at_turn_.size(); }
    std::size_t part_of(std::size_t run) const;
    std::uint64_t seed_of(std::size_t run) const;
    std::size_t run_of(std::size_t part, std::uint64_t seed) const
    {
        return parts_[part].first_run + variant_of(parts_[part]).place_of(seed);
    }
    std::string command(std::size_t run) const;  // Repeats this run alone.
    std::string title(std::size_t run) const;    // "leader-crash, acks=1, seed 7"

    std::size_t turn_of(std::size_t run) const { return turn_of_run_[run]; }
    std::size_t run_at(std::size_t turn) const { return run_at_turn_[turn]; }
    // The number of the shard that has this turn, of as many as `shard` is one of.
    std::size_t shard_of(std::size_t turn, Shard const& shard) const;
    bool is_in(Shard const& shard, std::size_t turn) const
    {
        return shard.of == 1 || shard_of(turn, shard) == shard.number;
    }

private:
    // Turns in which as many variants take part: files may have different numbers of seeds.
    struct Stretch {
        std::size_t first_turn;
        std::size_t variants;
    };

    std::vector<Sweep> sweeps_;
    std::string command_;
    std::uint64_t runs_per_search_;
    std::vector<Stretch> stretches_;
    std::vector<Part> parts_;
    std::vector<std::uint32_t> run_at_turn_;
    std::vector<std::uint32_t> turn_of_run_;
};

// "--strategy guided --runs 500", or "--strategy random" for 0.
std::string strategy_options(std::uint64_t runs_per_search);

}  // namespace odradek::cli
