// What a tournament came to.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/commands/museum/tournament.h"
#include "tools/cli/output/terminal.h"

namespace odradek::cli {

struct TournamentResult {
    TournamentPlan plan;
    std::vector<Match> matches;  // By exhibit, then search.
    bool whole_museum{false};    // Then a judge that killed nothing is one that nothing proves.
};

// A line for each exhibit: seeds to catch it, and CPU seconds, of the median start; then which
// judge killed what, and which killed nothing.
std::string tournament_text(TournamentResult const& result, Paint const& paint);
std::string tournament_tsv(TournamentResult const& result);   // A line for each start.
std::string tournament_json(TournamentResult const& result);  // "odradek/tournament/1"

// A bug of ours ended one of the runs.
bool any_error(TournamentResult const& result);

}  // namespace odradek::cli
