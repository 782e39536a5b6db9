// What all trials came to, in the forms that people and their tools read.
#pragma once

#include <string>
#include <vector>

#include "tools/cli/commands/tune/row.h"
#include "tools/cli/output/terminal.h"
#include "tools/cli/runner/trials/grid.h"

namespace odradek::cli {

struct Tuning {
    std::string file;
    kafka::Scenario const* scenario{nullptr};
    std::uint64_t seed{0};
    std::string settings;  // " --set ...": of every row, as a shell takes them.
    Grid grid;
    std::vector<TunedRow> rows;

    std::string command(TunedRow const& row) const;  // That runs it alone.
};

std::string tuning_text(Tuning const& tuning, bool verbose, Paint const& paint);
std::string tuning_json(Tuning const& tuning);  // Schema "odradek/tune/1".
std::string tuning_csv(Tuning const& tuning);

}  // namespace odradek::cli
