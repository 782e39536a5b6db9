// The museum as a tournament: how soon each way of searching comes upon each flaw, and which judge
// it was that spoke.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/commands/museum/search_log.h"
#include "tools/cli/runner/loading/exhibits.h"
#include "tools/cli/runner/runs/one_run.h"

namespace odradek::cli {

// All but the first leave out of the scenario what it breaks itself; what its operators do stays.
enum class Search : std::uint8_t {
    story,       // The exhibit as it hangs: who made it knew where to look.
    uniform,     // Chaos profile "moderate", all of it with every seed.
    swarm,       // The same, of which each seed has its own part, and another one every 20 s.
    priorities,  // Chaos profile "priorities".
    triggers,    // Chaos profile "triggers".
    guided,      // The search of model/analysis/guided/.
    unguided,    // The same; scripts may still name it.
};
std::string_view to_string(Search search);
inline bool is_guided(Search search)
{
    return search == Search::guided || search == Search::unguided;
}
// Reads the comma-separated value of --strategy.
std::vector<Search> read_searches(std::string const& names);

// One search, from a seed on.
struct Start {
    bool caught{false};
    std::uint64_t seeds{0};  // Tried, the one that caught it among them.
    std::int64_t cpu_us{0};
    std::uint64_t seed{0};  // That caught it.
    std::string error;      // A bug of ours has ended it.
    std::string repeat;     // The command that repeats the detection.

    std::uint64_t events{0};  // Includes the runs with the fix.
    // With TournamentPlan::explains_misses.
    std::optional<MissReason> miss;
    std::uint64_t runs_with_hits{0};
};

// An exhibit under one way of searching.
struct Match {
    FoundExhibit found;
    Search search{Search::story};
    // None: the flaw is in what this search leaves out.
    std::vector<Start> starts;
    // Who spoke of the flaw, and not of the fix under the same seed: of the first catch.
    std::vector<std::string> killers;

    // By seeds to catch; one that was not caught needs more than any other. Null without starts.
    Start const* median() const;
};

struct TournamentPlan {
    std::uint64_t seeds{50};  // Of a start, at most.
    std::uint64_t starts{3};
    std::optional<std::int64_t> budget_us;  // The CPU time of a start.
    std::optional<std::uint64_t> budget_events;
    bool explains_misses{false};
    std::vector<Search> searches{Search::story, Search::uniform, Search::swarm, Search::priorities,
                                 Search::triggers};
};

// A start has seeds that no other start of the match has.
Match play(FoundExhibit const& found, Search search, TournamentPlan const& plan, Watch& watch);

}  // namespace odradek::cli
