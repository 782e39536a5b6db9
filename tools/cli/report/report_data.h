// What a report holds, whatever it is about, and its JSON: schema "odradek/report/1", which
// tools/manual/reference/results.md describes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/cli/output/table.h"
#include "tools/cli/report/recorded_run.h"

namespace odradek::report {

// A text beside the run, and settings with which the server that the page came from runs it again.
struct LessonBeside {
    struct Setting {
        std::string name;
        std::string label;
        std::string value;
        std::string help;
    };
    struct Scenario {
        std::string name;
        std::string address;
        bool is_shown{false};
    };
    std::string title;
    std::string html;
    std::string action;  // Who is asked to run it again.
    std::vector<Setting> settings;
    std::vector<Scenario> scenarios;  // That one can choose from.
};

struct ReportData {
    std::string kind;  // "run", "sweep", "diff", "explain", "museum"
    std::string title;
    std::string command;                 // Repeats it.
    std::string text;                    // What the terminal shows.
    std::vector<std::string> summary{};  // Of several runs: what they show together.
    std::vector<cli::Table> tables{};
    std::vector<RecordedRun> runs{};
    std::optional<LessonBeside> lesson{};
};

// In one line.
std::string report_json(ReportData const& data);

}  // namespace odradek::report
