// The web pages of a course, which show each lesson beside its run.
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
    // `seconds` limits the duration of each run.
    LessonSite(Course const& course, unsigned seconds) : course_(course), seconds_(seconds) {}

    // Serves paths such as "/03-acks?scenario=acks". A POST reruns with new settings. Thread-safe.
    // Runs are serialized, but a page that needs no run does not wait.
    WebResponse respond(WebRequest const& request);

private:
    report::EmbeddedLesson embed_lesson(Lesson const& lesson, LessonScenario const* shown,
                                        Values const& values) const;
    WebResponse page_of(Lesson const& lesson, LessonScenario const* shown);
    WebResponse run_again(Lesson const& lesson, LessonScenario const& shown,
                          std::string const& body) const;

    Course const& course_;
    unsigned seconds_;
    mutable std::mutex run_mutex_;
    std::mutex cache_mutex_;
    std::map<std::string, std::string> page_cache_;  // Pages, by lesson and scenario.
};

}  // namespace odradek::lessons
