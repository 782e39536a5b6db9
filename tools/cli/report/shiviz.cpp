#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "tools/cli/report/traces.h"

namespace odradek::report {

namespace {

// ShiViz creates a page element for every event.
constexpr std::size_t max_shiviz_events = 3000;

using VectorClock = std::map<Place, std::uint64_t>;

// Replaces control characters, and also spaces if `in_one_word` is set.
std::string single_line(std::string text, bool in_one_word)
{
    for (char& c : text)
        if (static_cast<unsigned char>(c) < ' ' || (in_one_word && c == ' '))
            c = in_one_word ? '_' : ' ';
    return text;
}

// Writes each step with its host and vector clock. The clocks count only written steps, because
// ShiViz would report the others as missing.
void add_run(RecordedRun const& run, std::string& log)
{
    Place const world = run.processes.size();
    std::vector<std::string> hosts;
    for (RecordedProcess const& process : run.processes)
        hosts.push_back(single_line(process.name, true));
    hosts.emplace_back("world");
    std::uint8_t min_weight = 0;
    auto const weighs_enough = [&](RecordedStep const& step) { return step.weight >= min_weight; };
    while (min_weight < 3 &&
           static_cast<std::size_t>(std::count_if(run.steps.begin(), run.steps.end(),
                                                  weighs_enough)) > max_shiviz_events)
        ++min_weight;
    std::vector<VectorClock> last(hosts.size());
    // By step. An omitted step has the merged clock of its causes.
    std::vector<VectorClock> clocks;
    std::size_t written = 0;
    for (RecordedStep const& step : run.steps) {
        Place const host = step.process.value_or(world);
        bool const is_written = weighs_enough(step) && written < max_shiviz_events;
        VectorClock clock = is_written ? last[host] : VectorClock{};
        for (Place const cause : step.causes)
            for (auto const& [host_index, count] : clocks[cause])
                clock[host_index] = std::max(clock[host_index], count);
        if (is_written) {
            ++written;
            ++clock[host];
            last[host] = clock;
            nlohmann::ordered_json json = nlohmann::ordered_json::object();
            for (auto const& [host_index, count] : clock)
                json[hosts[host_index]] = count;
            log += fmt::format(
                "{} {}\n{} {}\n", sim::to_string(step.at), single_line(step.what, false),
                hosts[host],
                json.dump(-1, ' ', true, nlohmann::ordered_json::error_handler_t::replace));
        }
        clocks.push_back(std::move(clock));
    }
}

}  // namespace

std::string shiviz_log(std::vector<RecordedRun> const& runs)
{
    // The first two lines configure ShiViz's parser: the default event pattern, and the delimiter
    // between runs.
    std::string log = "\n=== (?<trace>.*) ===\n";
    for (RecordedRun const& run : runs) {
        log +=
            fmt::format("=== {}{}{} seed {} ===\n", single_line(run.name, false),
                        run.variant.empty() ? "" : ", ", single_line(run.variant, false), run.seed);
        add_run(run, log);
    }
    return log;
}

}  // namespace odradek::report
