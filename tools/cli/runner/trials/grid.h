// The combinations of settings to try. A setting is a Kafka configuration key, a shorthand such as
// "partitions", or a JSON pointer into the scenario.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/scenario/scenario.h"

namespace odradek::cli {

// A setting and the values to try for it: "linger.ms=0,5,50".
struct Knob {
    std::string key;
    std::vector<std::string> values;
    std::vector<std::string> pointers{};  // The fields that get each value.
};

// One row of the grid: its differences from the scenario file.
struct Trial {
    std::vector<std::string> values;  // By knob; an empty string keeps the file's value.
    std::vector<std::string> sets;    // In the syntax of --set.
};

struct Grid {
    std::vector<std::string> keys;  // By knob.
    std::vector<Trial> trials;
    bool one_at_a_time{false};  // If set, the first trial is the unchanged file.

    // "acks=1, linger.ms=0"; empty for the unchanged file.
    std::string name(Trial const& trial, std::string_view separator) const;
};

// Parses a --try argument. Throws UserError (64) if the setting applies to nothing in the scenario.
Knob read_knob(std::string const& text, kafka::Scenario const& scenario);
// The last knob changes fastest. Throws UserError (64), which names `option`, above the limit.
Grid every_combination(std::vector<Knob> const& knobs, std::string_view option, std::size_t limit);

// The unchanged file, followed by one trial for each value that differs from the file's.
Grid one_by_one(std::vector<Knob> const& knobs, kafka::Scenario const& scenario);
// The settings that matter most for speed.
Grid default_tuning_grid(kafka::Scenario const& scenario);

// The --set arguments that give the default machine to each process without one. Otherwise, its
// computation would take no time.
std::vector<std::string> machines_for_all(kafka::Scenario const& scenario);

}  // namespace odradek::cli
