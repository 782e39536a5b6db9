// What the flaw of an exhibit does in one run: where it decides otherwise than the fix would have.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/analysis/explain/chronicle.h"
#include "model/analysis/explain/explanation.h"
#include "model/scenario/scenario.h"
#include "tools/cli/runner/loading/exhibits.h"

namespace odradek::cli {

// As people are told it.
struct FlawWords {
    std::string name;     // `truncation "high-watermark" instead of "kip-320" (KIP-101)`
    std::string subject;  // What the rule is about, or why the flaw is one.
    std::string flawed;   // What is done, and what would be done with the fix; may be empty.
    std::string fixed;
};
FlawWords words_of_flaw(FoundExhibit const& found);

// A run with a flaw and the same with the fix: all that is done to the cluster is the same.
struct FlawedRun {
    std::shared_ptr<kafka::Scenario const> flawed;
    std::shared_ptr<kafka::Scenario const> fixed;
    std::uint64_t seed{0};
};

// The first event that is another one with the fix, by its number on either side; 0: it is nothing
// that both have, or comes after `end`.
struct Parting {
    std::uint64_t flawed{0};
    std::uint64_t fixed{0};
    bool in_silence{false};  // Nobody says anything else in it.
};
Parting where_it_parts(FlawedRun const& run, sim::Instant end);

// A step that is another one with the fix, or that there is with the fix only.
struct OtherWithFix {
    std::optional<std::size_t> step;  // Of the steps that are told; nothing: none of them.
    std::vector<kafka::explain::Saying>
        instead;                          // What is said there with the fix; empty: nothing.
    std::optional<sim::Instant> later{};  // With the fix it happens too, but then.
    sim::Instant time{};                  // Of what there is with the fix only,
    std::string process{};                // and who says it.
};

// Where the runs part; without words, the first step that matters and that never happens with the
// fix; else the first decision that there is with the fix only. The notes of that step are then
// those that make the difference.
std::optional<OtherWithFix> find_other(FlawedRun const& run, Parting const& parting,
                                       kafka::explain::Chronicle const& chronicle,
                                       std::vector<kafka::explain::ToldStep>& told);

}  // namespace odradek::cli
