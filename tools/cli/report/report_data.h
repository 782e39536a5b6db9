// The contents of any report, and their JSON form. README.md in this folder describes the
// schema, "odradek/report/1".
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/cli/output/table.h"
#include "tools/cli/report/recorded_run.h"

namespace odradek::report {

// A lesson shown beside the run, with settings that the course server accepts for a rerun.
struct EmbeddedLesson {
    struct Setting {
        std::string name;
        std::string label;
        std::string value;
        std::string help;
    };
    struct Link {
        std::string name;
        std::string address;
        bool is_shown{false};
    };
    std::string title;
    std::string language;  // "fr"
    std::string html;
    std::string action;  // The URL for rerun requests.
    std::vector<Setting> settings;
    std::vector<Link> scenarios;  // The selectable scenarios.
    std::vector<Link> lessons;    // The whole course.
};

struct ReportData {
    std::string kind;  // "run", "sweep", "diff", "explain", "museum"
    std::string title;
    std::string command;                 // Reproduces the result.
    std::string text;                    // The terminal output.
    std::vector<std::string> summary{};  // The combined summary of several runs.
    std::vector<cli::Table> tables{};
    std::vector<RecordedRun> runs{};
    std::optional<EmbeddedLesson> lesson{};
};

// Returns a single line.
std::string report_json(ReportData const& data);

}  // namespace odradek::report
