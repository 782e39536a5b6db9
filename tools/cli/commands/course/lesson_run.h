// Runs a lesson's scenario with the settings from the page's form.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/cli/commands/course/lesson.h"
#include "tools/cli/report/report_data.h"

namespace odradek::lessons {

using Values = std::map<std::string, std::string>;  // By the setting's name.

struct SettingError {
    std::string setting;  // Empty if no single setting caused the error.
    std::string text;
};

struct LessonRun {
    report::ReportData data;
    std::vector<SettingError> errors;  // If not empty, nothing was run.
};

// Runs all variants like `odradek run`, for at most `seconds`. Ignores values that are empty or
// equal to the scenario's.
LessonRun run_lesson(LessonScenario const& scenario, Values const& values, unsigned seconds);

}  // namespace odradek::lessons
