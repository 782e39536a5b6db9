#include "tools/real/logs/migration_log.h"

#include <charconv>
#include <ctime>
#include <fstream>
#include <optional>
#include <string_view>

namespace odradek::cli {

namespace {

constexpr std::int64_t ms_of_day = 86'400'000;

// "17:00:31.822 [main] ..."
std::optional<std::int64_t> time_of_day_in(std::string_view line)
{
    struct Part {
        std::size_t at;
        std::size_t digits;
        std::int64_t ms;
    };
    std::int64_t time = 0;
    for (Part const part : {Part{0, 2, 3'600'000}, {3, 2, 60'000}, {6, 2, 1'000}, {9, 3, 1}}) {
        std::int64_t number = 0;
        if (line.size() < part.at + part.digits)
            return std::nullopt;
        char const* const begin = line.data() + part.at;
        auto const [end, error] = std::from_chars(begin, begin + part.digits, number);
        if (error != std::errc{} || end != begin + part.digits)
            return std::nullopt;
        time += number * part.ms;
    }
    return time;
}

std::int64_t time_of_day(std::int64_t since_1970_ms)
{
    std::time_t const seconds = since_1970_ms / 1'000;
    std::tm here{};
    localtime_r(&seconds, &here);
    return ((here.tm_hour * 60 + here.tm_min) * 60 + here.tm_sec) * std::int64_t{1'000} +
           since_1970_ms % 1'000;
}

// From time 0 on, by the time of day alone: a run may go past midnight, and a server has begun a
// little before it.
sim::Instant moment_of(std::int64_t time, std::int64_t zero)
{
    std::int64_t const since = (time - zero + ms_of_day) % ms_of_day;
    return sim::Instant{(since > ms_of_day / 2 ? since - ms_of_day : since) * 1'000'000};
}

// Calls see(line, moment) for each line with that text.
template <class See>
void for_each_line(std::string const& log_file, std::string_view text, std::int64_t zero_ms,
                   See&& see)
{
    std::int64_t const zero = time_of_day(zero_ms);
    std::ifstream log(log_file);
    for (std::string line; std::getline(log, line);)
        if (line.find(text) != std::string::npos)
            if (auto const time = time_of_day_in(line))
                see(line, moment_of(*time, zero));
}

}  // namespace

std::vector<DriverEntry> driver_entries(std::string const& log_file, std::int64_t zero_ms)
{
    std::vector<DriverEntry> entries;
    for_each_line(log_file, " transitioning from ", zero_ms,
                  [&](std::string const& line, sim::Instant at) {
                      if (auto const states = driver_states_in(line))
                          entries.push_back({at, *states});
                  });
    return entries;
}

std::optional<sim::Instant> ready_as_controller(std::string const& log_file, std::int64_t zero_ms,
                                                sim::Instant from)
{
    std::optional<sim::Instant> first;
    for_each_line(log_file, "Ready to serve as the new controller", zero_ms,
                  [&](std::string const&, sim::Instant at) {
                      if (!first && at >= from)
                          first = at;
                  });
    return first;
}

}  // namespace odradek::cli
