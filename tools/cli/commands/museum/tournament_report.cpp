#include "tools/cli/commands/museum/tournament_report.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "model/base/catalog/vocabulary.h"
#include "tools/cli/commands/museum/text.h"
#include "tools/cli/host/build_version.h"
#include "tools/cli/output/json_text.h"
#include "tools/cli/output/paragraph.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t seeds_width = 7;
constexpr std::size_t cpu_width = 7;

std::string cell(Match const& match)
{
    Start const* const median = match.median();
    if (median == nullptr)
        return fmt::format("{:>{}}{:>{}}", "-", seeds_width, "", cpu_width);
    std::string const seeds = fmt::format("{}{}", median->caught ? "" : ">", median->seeds);
    return fmt::format("{:>{}}{:>{}}", seeds, seeds_width, seconds_text(median->cpu_us), cpu_width);
}

// By judge: the exhibits whose flaw it has told from the fix.
using Kills = std::map<std::string, std::set<std::string>>;

Kills kills_of(std::vector<Match> const& matches)
{
    Kills kills;
    for (Match const& match : matches)
        for (std::string const& judge : match.killers)
            kills[judge].insert(match.found.exhibit.name);
    return kills;
}

std::vector<std::string> without_kills(Kills const& kills)
{
    std::vector<std::string> names;
    for (std::vector<kafka::Word> const* const list :
         {&kafka::known_invariants(), &kafka::known_anomalies(), &kafka::known_final_states()})
        for (kafka::Word const& word : *list)
            if (word.simulated && !kills.contains(std::string{word.name}))
                names.emplace_back(word.name);
    std::sort(names.begin(), names.end());
    return names;
}

// How many exhibits the median start of each search has caught.
std::string caught_line(TournamentResult const& result, std::size_t name_width)
{
    std::string text = fmt::format("{:<{}}", "caught", name_width);
    for (Search const search : result.plan.searches) {
        std::int64_t cpu_us = 0;
        std::size_t caught = 0;
        for (Match const& match : result.matches)
            if (Start const* const median = match.search == search ? match.median() : nullptr) {
                caught += median->caught ? 1 : 0;
                cpu_us += median->cpu_us;
            }
        text += fmt::format("{:>{}}{:>{}}", caught, seeds_width, seconds_text(cpu_us), cpu_width);
    }
    return text + "\n";
}

}  // namespace

std::string tournament_text(TournamentResult const& result, Paint const& paint)
{
    std::size_t name_width = std::string_view{"exhibit"}.size();
    for (Match const& match : result.matches)
        name_width = std::max(name_width, match.found.exhibit.name.size());
    std::string text = fmt::format("{:<{}}", "exhibit", name_width);
    for (Search const search : result.plan.searches)
        text += fmt::format("{:>{}}", to_string(search), seeds_width + cpu_width);
    text += fmt::format("\n{:<{}}", "", name_width);
    for (std::size_t i = 0; i < result.plan.searches.size(); ++i)
        text += fmt::format("{:>{}}{:>{}}", "seeds", seeds_width, "CPU s", cpu_width);
    for (Match const& match : result.matches) {
        if (match.search == result.plan.searches.front())
            text += fmt::format("\n{:<{}}", match.found.exhibit.name, name_width);
        text += cell(match);
    }
    text += "\n" + caught_line(result, name_width) + "\n";
    Kills const kills = kills_of(result.matches);
    for (auto const& [judge, exhibits] : kills)
        text += paragraph(fmt::format("{} detected {}:", judge, exhibits.size()), 2,
                          fmt::format("{}", fmt::join(exhibits, ", ")));
    if (std::vector<std::string> const idle = without_kills(kills);
        result.whole_museum && !idle.empty())
        text += "\n" + paragraph(paint.warning("detected no bug:"), 2,
                                 fmt::format("{}", fmt::join(idle, ", ")));
    for (Match const& match : result.matches)
        for (Start const& start : match.starts)
            if (!start.error.empty())
                text += fmt::format("{}: {}\n", paint.bad("internal error"), start.error);
    return text;
}

std::string tournament_tsv(TournamentResult const& result)
{
    std::string text = "exhibit\tsearch\tstart\tcaught\tseeds\tcpuSeconds\tkillers\n";
    for (Match const& match : result.matches)
        for (std::size_t i = 0; i < match.starts.size(); ++i) {
            Start const& start = match.starts[i];
            text += fmt::format("{}\t{}\t{}\t{}\t{}\t{}\t{}\n", match.found.exhibit.name,
                                to_string(match.search), i + 1, start.caught, start.seeds,
                                seconds_text(start.cpu_us), fmt::join(match.killers, ", "));
        }
    return text;
}

std::string tournament_json(TournamentResult const& result)
{
    Json json{{"schema", "odradek/tournament/1"},
              {"build", build},
              {"seeds", result.plan.seeds},
              {"starts", result.plan.starts},
              {"matches", Json::array()}};
    if (result.plan.budget_us)
        json["budgetCpuSeconds"] = static_cast<double>(*result.plan.budget_us) / 1e6;
    for (Match const& match : result.matches) {
        Json item{{"exhibit", match.found.exhibit.name},
                  {"search", to_string(match.search)},
                  {"killers", match.killers},
                  {"starts", Json::array()}};
        for (Start const& start : match.starts) {
            Json each{{"caught", start.caught},
                      {"seeds", start.seeds},
                      {"cpuSeconds", static_cast<double>(start.cpu_us) / 1e6}};
            if (start.caught)
                each["repeat"] = start.repeat;
            if (!start.error.empty())
                each["error"] = start.error;
            item["starts"].push_back(std::move(each));
        }
        json["matches"].push_back(std::move(item));
    }
    Kills const kills = kills_of(result.matches);
    json["kills"] = kills;
    json["withoutKills"] = without_kills(kills);
    return dump(json);
}

bool any_error(TournamentResult const& result)
{
    return std::any_of(result.matches.begin(), result.matches.end(), [](Match const& match) {
        return std::any_of(match.starts.begin(), match.starts.end(),
                           [](Start const& start) { return !start.error.empty(); });
    });
}

}  // namespace odradek::cli
