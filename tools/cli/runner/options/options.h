// What can be typed behind a verb, as the verb declares it: each option has a place for its value.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "tools/cli/runner/options/arguments.h"

namespace CLI {
class App;
}

namespace odradek::cli {

class Options {
public:
    // `line`: what stands behind the verb, as typed.
    explicit Options(CLI::App& verb, std::string line = {}) : verb_(verb), line_(std::move(line)) {}

    std::string const& line() const { return line_; }

    // `names`: "-q,--quiet", or, of a word that stands alone, what stands for it: "FILE". `type`:
    // what stands for the value.
    void value(std::string const& names, std::string& value, std::string const& type,
               std::string const& doc);
    // May be repeated.
    void value(std::string const& names, std::vector<std::string>& values, std::string const& type,
               std::string const& doc);
    // The same, where a value may be a list in brackets.
    void json_value(std::string const& names, std::vector<std::string>& values,
                    std::string const& type, std::string const& doc);
    // The value may be left out: an empty text is there.
    void optional_value(std::string const& names, std::vector<std::string>& value,
                        std::string const& type, std::string const& doc);
    // Several values behind one name.
    void several(std::string const& names, std::vector<std::string>& values,
                 std::string const& type, std::string const& doc);
    void flag(std::string const& names, bool& value, std::string const& doc);
    // The words after `--` are a program's command line, and are not parsed.
    void program_command(std::vector<std::string>& words) { program_command_ = &words; }
    std::vector<std::string>* program_command() const { return program_command_; }

    // ---- What several verbs take.
    void format(OutputArguments& a, std::string const& forms = "text|json");
    void quiet(OutputArguments& a, std::string const& what = "progress, warnings or hints");
    void color(OutputArguments& a);
    void exit_code_style(OutputArguments& a);
    void variant(ScenarioArguments& a);
    void set(ScenarioArguments& a);
    void lenient_config(ScenarioArguments& a);
    void jobs(ScenarioArguments& a);
    void seed(ScenarioArguments& a);  // Beside --seeds; see selected_seeds().
    void real(ScenarioArguments& a, std::string const& doc);  // With --virtual-time.
    void time_budget(std::string& time, std::string const& doc);

private:
    CLI::App& verb_;
    std::string line_;
    std::vector<std::string>* program_command_{nullptr};
};

// The value of --seeds, or --seed as a range. Draws and prints the seed for `--seed random`.
std::string selected_seeds(ScenarioArguments const& arguments);
// " --real 4.4.0 --virtual-time", or empty.
std::string real_options_text(ScenarioArguments const& arguments);

}  // namespace odradek::cli
