// The pages of a course as the browser sees them: each lesson beside its run.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <utility>

#include "tools/cli/commands/course/lesson.h"
#include "tools/cli/commands/course/lesson_run.h"
#include "tools/cli/commands/course/local_server.h"
#include "tools/cli/commands/course/pages.h"

namespace odradek::lessons {

class LessonSite {
public:
    // A run takes so many seconds at most.
    LessonSite(Course const& course, unsigned seconds) : course_(course), seconds_(seconds) {}

    // "/03-acks?scenario=acks"; a POST has the settings with which it is run again.
    // Thread-safe. Runs take turns; a page that needs no run does not wait for one.
    WebResponse answer(WebRequest const& request);

private:
    report::LessonBeside beside(Lesson const& lesson, LessonScenario const* shown,
                                Values const& values) const;
    WebResponse page_of(Lesson const& lesson, LessonScenario const* shown);
    WebResponse run_again(Lesson const& lesson, LessonScenario const& shown,
                          std::string const& body) const;

    Course const& course_;
    unsigned seconds_;
    mutable std::mutex run_mutex_;
    std::mutex made_mutex_;
    std::map<std::string, std::string> made_;  // Pages, by lesson and scenario.
};

}  // namespace odradek::lessons
