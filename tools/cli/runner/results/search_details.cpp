#include "tools/cli/runner/results/search_details.h"

#include <algorithm>
#include <utility>

#include <nlohmann/json.hpp>

#include "tools/cli/output/counted.h"
#include "tools/cli/runner/results/violation_causes.h"

namespace odradek::cli {

SearchDetails const& search_details(RunRecord const& record)
{
    static SearchDetails const none;
    return record.search ? *record.search : none;
}

void set_search_details(RunRecord& record, SearchDetails details)
{
    record.search = std::make_shared<SearchDetails const>(std::move(details));
}

void set_cut_short(RunRecord& record, bool cut_short)
{
    SearchDetails details = search_details(record);
    details.cut_short = cut_short;
    set_search_details(record, std::move(details));
}

nlohmann::ordered_json search_counts_json(SearchCounts const& counts)
{
    return {{"runs", counts.runs},
            {"failedRuns", counts.failed_runs},
            {"inconclusiveRuns", counts.inconclusive_runs},
            {"states", counts.states}};
}

nlohmann::ordered_json search_details_json(SearchDetails const& details)
{
    nlohmann::ordered_json json = search_counts_json(details.counts);
    json["cutShort"] = details.cut_short;
    json["findings"] = nlohmann::ordered_json::array();
    for (SearchFinding const& finding : details.findings) {
        json["findings"].push_back({{"name", finding.name},
                                    {"error", finding.error},
                                    {"run", finding.run},
                                    {"steps", finding.steps},
                                    {"digest", finding.digest},
                                    {"scenario", finding.scenario}});
        if (finding.cause)
            json["findings"].back()["cause"] = cause_json(*finding.cause);
    }
    json["causes"] = cause_counts_json(details.causes);
    return json;
}

SearchDetails read_search_details(nlohmann::ordered_json const& json)
{
    SearchDetails details;
    details.counts = {json.at("runs"), json.at("failedRuns"), json.at("inconclusiveRuns"),
                      json.at("states")};
    details.cut_short = json.at("cutShort");
    for (auto const& entry : json.at("findings")) {
        details.findings.push_back({entry.at("name"), entry.at("error"), entry.at("run"),
                                    entry.at("steps"), entry.at("digest"), entry.at("scenario")});
        if (entry.contains("cause"))
            details.findings.back().cause = read_cause(entry["cause"]).cause;
    }
    if (json.contains("causes"))
        details.causes = read_cause_counts(json["causes"]);
    return details;
}

// Different searches reach many of the same states, so their state counts cannot be added.
SearchCounts combined_counts(std::vector<RunRecord const*> const& searches)
{
    SearchCounts total;
    for (RunRecord const* search : searches) {
        SearchCounts const& counts = search_details(*search).counts;
        total.runs += counts.runs;
        total.failed_runs += counts.failed_runs;
        total.inconclusive_runs += counts.inconclusive_runs;
        total.states = std::max(total.states, counts.states);
    }
    return total;
}

std::string search_counts_text(std::vector<RunRecord const*> const& searches)
{
    SearchCounts const counts = combined_counts(searches);
    return fmt::format("{}, {} failed, up to {} per search", counted(counts.runs, "run"),
                       counts.failed_runs, counted(counts.states, "state"));
}

}  // namespace odradek::cli
