// The folder of --out, with the scenario files that repeat the findings of `assess` or `explore`.
#pragma once

#include <cstdint>
#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "model/scenario/scenario.h"

namespace odradek::cli {

class FindingFolder {
public:
    enum class Form : std::uint8_t { resolved, concise };  // A large scenario is always resolved.

    // `scenario` is the name that begins the name of each file.
    FindingFolder(std::string const& folder, std::string const& scenario);

    std::string file_name(std::string const& suffix) const;  // "NAME-SUFFIX"
    // Throws before the runs if this file could not be written. Leaves no empty folder behind.
    void check(std::string const& name) const;
    // These two return the path that they have written.
    std::string write(std::string const& name, std::string const& text) const;
    // Names the scenario after its file. The concise form has `notes` beside the steps.
    std::string save(kafka::Scenario scenario, std::string const& suffix, Form form,
                     std::vector<std::string> const& notes = {});

private:
    std::filesystem::path folder_;
    std::string scenario_;
    std::set<std::string> saved_;
};

// The command that repeats a saved scenario. `options` is empty, or begins with a space.
std::string repeat_command(std::string const& file, std::string const& options);

}  // namespace odradek::cli
