// Runs a lesson's scenario, with what somebody has changed in the form beside it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/cli/commands/course/lesson.h"
#include "tools/cli/report/report_data.h"

namespace odradek::lessons {

using Values = std::map<std::string, std::string>;  // By the setting's name.

struct SettingError {
    std::string setting;  // Whose value is wrong; empty: none alone.
    std::string text;
};

struct LessonRun {
    report::ReportData data;
    std::vector<SettingError> mistakes;  // Then nothing was run.
};

// All its variants, as `odradek run` has them, for so many seconds at most. A value that is empty,
// or as the scenario has it, changes nothing.
LessonRun run_lesson(LessonScenario const& scenario, Values const& values, unsigned seconds);

}  // namespace odradek::lessons
