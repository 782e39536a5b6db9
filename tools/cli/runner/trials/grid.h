// Which settings are tried, by the names that people have for them: a key of Kafka's, a word such
// as "partitions", or the place in the file.
#pragma once

#include <string>
#include <vector>

#include "model/scenario/scenario.h"

namespace odradek::cli {

// "linger.ms=0,5,50"
struct Knob {
    std::string key;
    std::vector<std::string> values;
};

// A row: what differs from the file in it.
struct Trial {
    std::vector<std::string> values;  // By knob; empty: as the file has it.
    std::vector<std::string> sets;    // As --set takes them.
};

struct Grid {
    std::vector<std::string> keys;  // Of the knobs.
    std::vector<Trial> trials;
    bool one_at_a_time{false};  // Then the first trial is the file as it is.
};

// Of --try; UserError (64) where nobody has such a setting.
Knob read_knob(std::string const& text, kafka::Scenario const& scenario);
Grid every_combination(std::vector<Knob> const& knobs, kafka::Scenario const& scenario);

// The file as it is, then each value that it does not have, changed alone.
Grid one_by_one(std::vector<Knob> const& knobs, kafka::Scenario const& scenario);
// The settings that matter most for speed.
Grid usual_changes(kafka::Scenario const& scenario);

// Whoever has no machine is given a small real server, as --set takes it: without one nothing takes
// time.
std::vector<std::string> machines_for_all(kafka::Scenario const& scenario);

}  // namespace odradek::cli
