#include "model/serving/programs/failure_excerpt.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/serving/formats/program_text.h"

namespace odradek::kafka::serving {

namespace {

constexpr std::size_t stderr_tail_lines = 5;
constexpr std::size_t excerpt_line_bytes = 300;
// A framework may shut down for this long after its error. An older error was probably handled.
constexpr sim::Duration max_error_age{60'000'000'000};

// "java.io.IOException: closed", "Error [ERR_X]: no" or "panic: nil map". Frames and nested errors
// are indented.
bool is_error_headline(std::string_view line)
{
    for (char const* const start : {"panic: ", "fatal error: ", "Exception in thread "})
        if (line.starts_with(start))
            return true;
    if (line.starts_with("thread '") && line.find(" panicked at ") != line.npos)
        return true;
    std::string_view const type = line.substr(0, line.find_first_of(": "));
    std::string_view const rest = line.substr(type.size());
    if (rest.starts_with(" [") && rest.substr(0, rest.find(':')).ends_with("Error]"))
        return !type.empty();  // Node.js names the class, and then the error.
    return (type.ends_with("Error") || type.ends_with("Exception")) &&
           (rest.empty() || rest.starts_with(':') || rest.starts_with(" ["));
}

}  // namespace

void FailureExcerpt::add(std::string_view line, bool is_stderr, sim::Instant now)
{
    if (is_error_headline(line)) {
        error_ = printable_line(line, excerpt_line_bytes);
        root_cause_.clear();
        error_time_ = now;
    } else if (line.starts_with("Caused by: ")) {
        root_cause_ = printable_line(line, excerpt_line_bytes);
    }
    if (!is_stderr || line.empty())
        return;
    stderr_tail_.push_back(printable_line(line, excerpt_line_bytes));
    if (stderr_tail_.size() > stderr_tail_lines)
        stderr_tail_.pop_front();
}

std::string FailureExcerpt::exception_type() const
{
    std::string const line = stderr_tail_.empty() ? "" : stderr_tail_.back();
    std::string const word = line.substr(0, line.find_first_of(" :"));
    return word.ends_with("Error") || word.ends_with("Exception") ? word : "";
}

MessageParts FailureExcerpt::message(std::string title, sim::Instant now) const
{
    std::string text;
    if (!error_.empty() && now <= error_time_ + max_error_age &&
        std::ranges::count(stderr_tail_, error_) == 0)
        text = fmt::format("its last error was `{}`{}", error_,
                           root_cause_.empty() ? "" : " (`" + root_cause_ + "`)");
    if (!stderr_tail_.empty())
        text += fmt::format("{}its stderr ends with:", text.empty() ? "" : "; ");
    return {std::move(title), std::move(text), {stderr_tail_.begin(), stderr_tail_.end()}};
}

}  // namespace odradek::kafka::serving
