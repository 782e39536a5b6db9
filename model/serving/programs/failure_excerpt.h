// The lines that best explain why a program has failed: the end of its stderr, and the message of
// its last exception or panic, which a stack trace pushes out of view.
#pragma once

#include <deque>
#include <string>
#include <string_view>

#include "model/base/text/message_parts.h"
#include "sim/time.h"

namespace odradek::kafka::serving {

class FailureExcerpt {
public:
    void add(std::string_view line, bool is_stderr, sim::Instant now);
    MessageParts message(std::string title, sim::Instant now) const;
    std::string exception_type() const;  // Empty unless the last line of stderr begins with one.

private:
    std::deque<std::string> stderr_tail_;
    std::string error_;
    std::string root_cause_;  // Java's last "Caused by".
    sim::Instant error_time_;
};

}  // namespace odradek::kafka::serving
