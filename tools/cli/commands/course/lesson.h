// What can be run beside a lesson, read from the commands in its page.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/cli/commands/course/markdown.h"
#include "tools/cli/commands/course/pages.h"
#include "tools/cli/output/values.h"
#include "tools/cli/runner/options/arguments.h"

namespace odradek::lessons {

// A value that one of the page's commands changes.
struct Setting {
    std::string name;                // "/topics/orders/partitions"
    std::string value;               // As the scenario has it; empty: it does not say.
    std::vector<std::string> tried;  // By the page.
};

struct LessonScenario {
    std::string name;  // "acks"
    std::string file;  // Where it is.
    std::vector<Setting> settings{};
    std::string options{};  // Those below, as typed: " --seed 7".
    std::optional<cli::SeedRange> seeds{};
    std::optional<sim::Instant> until{};
    cli::ScenarioArguments arguments{};  // Of its first command; the variant only if all agree.
};

struct Lesson {
    Page const* page{nullptr};
    std::string title;
    Node text;
    std::vector<LessonScenario> scenarios;  // In the order in which the page runs them.
    std::vector<std::string> warnings{};    // About commands that are not run as printed.

    LessonScenario const* find(std::string_view name) const;
};

// Each `odradek run FILE` of the page is a scenario, each `--set /NAME=VALUE` a setting of it.
// UserError with the page's name for a command that cannot be understood, or a missing file.
Lesson read_lesson(Course const& course, Page const& page);

}  // namespace odradek::lessons
