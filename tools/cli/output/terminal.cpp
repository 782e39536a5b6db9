#include "tools/cli/output/terminal.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdlib>
#include <new>
#include <utility>

#include <fmt/format.h>
#include <sys/mman.h>
#include <unistd.h>

namespace odradek::cli {

namespace {

std::string_view environment(char const* name)
{
    char const* value = std::getenv(name);
    return value == nullptr ? std::string_view{} : std::string_view{value};
}

bool is_terminal(std::FILE* stream) { return isatty(fileno(stream)) != 0; }

std::int64_t now_ms()
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(
               std::chrono::steady_clock::now().time_since_epoch())
        .count();
}

// "3.1M", "820k": a progress line is read at a glance.
std::string rounded(std::uint64_t number)
{
    if (number >= 10'000'000)
        return fmt::format("{}M", number / 1'000'000);
    if (number >= 1'000'000)
        return fmt::format("{}.{}M", number / 1'000'000, number % 1'000'000 / 100'000);
    return number >= 10'000 ? fmt::format("{}k", number / 1'000) : std::to_string(number);
}

// Null if there is no memory for it.
std::atomic<std::int64_t>* shared_virtual_ns()
{
    using Counter = std::atomic<std::int64_t>;
    static Counter* const counter = [] {
        void* const memory = mmap(nullptr, sizeof(Counter), PROT_READ | PROT_WRITE,
                                  MAP_SHARED | MAP_ANONYMOUS, -1, 0);
        return memory != MAP_FAILED ? new (memory) Counter{0} : nullptr;
    }();
    return counter;
}

}  // namespace

void report_virtual_time(sim::Instant now)
{
    if (auto* const counter = shared_virtual_ns())
        counter->store(now.ns, std::memory_order_relaxed);
}

std::string virtual_time_text()
{
    std::int64_t const ns = shared_virtual_ns() != nullptr ? shared_virtual_ns()->load() : 0;
    return ns == 0 ? "" : fmt::format(", at {} s of virtual time", ns / 1'000'000'000);
}

bool shows_color(std::string_view when, std::FILE* stream)
{
    if (when != "auto")
        return when == "always";
    if (!environment("NO_COLOR").empty())
        return false;
    std::string_view const force = environment("CLICOLOR_FORCE");
    if (!force.empty() && force != "0")
        return true;
    return environment("TERM") != "dumb" && is_terminal(stream);
}

std::string Paint::painted(std::string_view text, char const* code) const
{
    return on ? fmt::format("\033[{}m{}\033[0m", code, text) : std::string{text};
}

std::string paint_diagnostics(std::string text, Paint const& paint)
{
    if (!paint.on)
        return text;
    std::string result;
    std::size_t begin = 0;
    while (begin < text.size()) {
        std::size_t const end = std::min(text.find('\n', begin), text.size() - 1) + 1;
        std::string line = text.substr(begin, end - begin);
        begin = end;
        // A line of the file itself begins with a blank; the head of a diagnostic does not.
        if (!line.starts_with(' ')) {
            std::size_t const error = line.find(" error: ");
            std::size_t const warning = line.find(" warning: ");
            if (error < warning)
                line.replace(error + 1, 6, paint.bad("error:"));
            else if (warning != std::string::npos)
                line.replace(warning + 1, 8, paint.warning("warning:"));
        }
        result += line;
    }
    return result;
}

Stopwatch::Stopwatch() : begun_(now_ms()) {}

std::int64_t Stopwatch::milliseconds() const { return now_ms() - begun_; }

ProgressLine::ProgressLine(bool wanted)
    : wanted_(wanted),
      overwrites_(is_terminal(stderr) && environment("CI").empty() &&
                  environment("TERM") != "dumb"),
      next_ms_(overwrites_ ? 500 : 5'000)
{
    shared_virtual_ns();  // Before any worker is forked.
}

ProgressLine::~ProgressLine() { clear(); }

bool ProgressLine::is_due() const { return wanted_ && watch_.milliseconds() >= next_ms_; }

void ProgressLine::show(Progress const& progress)
{
    if (!is_due())
        return;
    std::int64_t const elapsed = watch_.milliseconds();
    auto const per_second = progress.events * 1000 / static_cast<std::uint64_t>(elapsed);
    std::string line = fmt::format("{}/{} runs", progress.runs_done, progress.runs);
    auto const tenths = progress.runs_done * 10'000 / static_cast<std::uint64_t>(elapsed);
    if (progress.runs_done > 1)
        line += tenths < 100 ? fmt::format(" ({}.{}/s)", tenths / 10, tenths % 10)
                             : fmt::format(" ({}/s)", rounded(tenths / 10));
    if (progress.failed != 0)
        line += fmt::format(", {} failed", progress.failed);
    // The virtual time says nothing while many short runs go by.
    if (std::exchange(shown_runs_, progress.runs_done) == progress.runs_done)
        line += virtual_time_text();
    if (progress.events != 0)
        line += fmt::format(", {}x real time, {} events/s",
                            progress.virtual_ns / 1'000'000 / elapsed, rounded(per_second));
    if (progress.runs_done != 0 && progress.runs_done < progress.runs) {
        auto const done = static_cast<std::int64_t>(progress.runs_done);
        auto const left = static_cast<std::int64_t>(progress.runs - progress.runs_done);
        line += fmt::format(", about {} s left", (elapsed * left / done + 999) / 1000);
    }
    say(line);
}

void ProgressLine::say(std::string const& line)
{
    if (!is_due())
        return;
    std::int64_t const elapsed = watch_.milliseconds();
    next_ms_ = elapsed + (overwrites_ ? 200 : std::min<std::int64_t>(elapsed, 30'000));
    if (overwrites_)
        fmt::print(stderr, "\r\033[K{}", line.substr(0, 78));
    else
        fmt::print(stderr, "odradek: {}\n", line);
    std::fflush(stderr);
    visible_ = overwrites_;
}

void ProgressLine::clear()
{
    if (visible_)
        fmt::print(stderr, "\r\033[K");
    visible_ = false;
}

}  // namespace odradek::cli
