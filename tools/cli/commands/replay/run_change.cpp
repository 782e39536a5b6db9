#include "tools/cli/commands/replay/run_change.h"

#include <algorithm>

#include "tools/cli/host/user_error.h"
#include "tools/cli/output/values.h"

namespace odradek::cli {

std::optional<FaultEdit> read_fault_edit(std::string const& change)
{
    auto const [command, rest] = first_word_and_rest(change);
    if (command == "skip") {
        if (rest.empty())
            throw usage_error("skip needs the number of a fault",
                              "`show faults` in `odradek debug` lists them");
        return FaultEdit{read_count(command, rest), {}};
    }
    if (command != "move")
        return std::nullopt;
    auto const [number, time] = first_word_and_rest(rest);
    if (time.empty())
        throw usage_error("move needs the number of a fault, and a time", "as in `move 2 15s`");
    return FaultEdit{read_count(command, number), printed_time(command, time)};
}

std::string steps_in_change(std::string const& change)
{
    auto const [command, rest] = first_word_and_rest(change);
    if (command != "do")
        return change;
    if (rest.empty())
        throw usage_error("do needs a step", R"(such as {"do":"crash","target":"broker:2"})");
    return rest;
}

std::pair<std::string, std::string> first_word_and_rest(std::string const& line)
{
    constexpr char const* blank = " \t\r";
    std::size_t const begin = std::min(line.find_first_not_of(blank), line.size());
    std::size_t const end = std::min(line.find_first_of(blank, begin), line.size());
    std::size_t const rest = line.find_first_not_of(blank, end);
    return {line.substr(begin, end - begin),
            rest == std::string::npos ? ""
                                      : line.substr(rest, line.find_last_not_of(blank) + 1 - rest)};
}

sim::Instant printed_time(std::string_view command, std::string text)
{
    std::erase(text, ' ');
    return read_time(command, text);
}

}  // namespace odradek::cli
