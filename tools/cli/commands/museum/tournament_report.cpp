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
#include "tools/cli/output/table.h"

namespace odradek::cli {

namespace {

using Json = nlohmann::ordered_json;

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

// The median start of each search. The last row counts the exhibits that it caught.
std::string matches_table(TournamentResult const& result)
{
    TextRows rows{{"exhibit"}, {""}};
    for (Match const& match : result.matches) {
        if (match.search == result.plan.searches.front())
            rows.push_back({match.found.exhibit.name});
        Start const* const median = match.median();
        rows.back().push_back(median ? fmt::format("{}{}", median->caught ? "" : ">", median->seeds)
                                     : "-");
        rows.back().push_back(median ? seconds_text(median->cpu_us) : "");
    }
    rows.push_back({"caught"});
    for (Search const search : result.plan.searches) {
        std::int64_t cpu_us = 0;
        std::size_t caught = 0;
        for (Match const& match : result.matches)
            if (Start const* const median = match.search == search ? match.median() : nullptr) {
                caught += median->caught ? 1 : 0;
                cpu_us += median->cpu_us;
            }
        rows[0].insert(rows[0].end(), {std::string{to_string(search)}, ""});
        rows[1].insert(rows[1].end(), {"seeds", "CPU s"});
        rows.back().insert(rows.back().end(), {std::to_string(caught), seconds_text(cpu_us)});
    }
    return aligned_text(rows, "lr", 0);
}

std::string misses_text(std::vector<Match> const& matches)
{
    std::map<MissReason, std::set<std::string>> misses;
    for (Match const& match : matches)
        if (Start const* const median = match.median(); median != nullptr && median->miss)
            misses[*median->miss].insert(match.found.exhibit.name);
    std::string text;
    for (auto const& [reason, exhibits] : misses)
        text += paragraph(fmt::format("missed {} ({}):", exhibits.size(), to_string(reason)), 2,
                          fmt::format("{}", fmt::join(exhibits, ", ")));
    return text;
}

}  // namespace

std::string tournament_text(TournamentResult const& result, Paint const& paint)
{
    std::string text = matches_table(result) + "\n" + misses_text(result.matches);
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
    if (result.plan.budget_events)
        json["budgetEvents"] = *result.plan.budget_events;
    for (Match const& match : result.matches) {
        Json item{{"exhibit", match.found.exhibit.name},
                  {"search", to_string(match.search)},
                  {"killers", match.killers},
                  {"starts", Json::array()}};
        for (Start const& start : match.starts) {
            Json each{{"caught", start.caught},
                      {"seeds", start.seeds},
                      {"events", start.events},
                      {"cpuSeconds", static_cast<double>(start.cpu_us) / 1e6}};
            if (start.caught)
                each["repeat"] = start.repeat;
            if (start.miss) {
                each["miss"] = to_string(*start.miss);
                each["runsWithHits"] = start.runs_with_hits;
            }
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
