#include "tools/cli/runner/results/outcome_figures.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "tools/cli/output/counted.h"
#include "tools/cli/runner/results/words.h"

namespace odradek::cli {

namespace {

using kafka::RunResult;

struct Figure {
    std::string name;
    std::string value;
};

std::vector<Figure> counts_of(RunResult const& result)
{
    std::vector<Figure> figures;
    auto const add = [&](std::string name, std::uint64_t value) {
        figures.push_back({std::move(name), std::to_string(value)});
    };
    if (result.records)
        add("records lost", result.records->lost);
    add("elections", result.elections);
    add("unclean elections", result.unclean_elections);
    add("ISR shrinks", result.isr_shrinks);
    add("ISR expansions", result.isr_expansions);
    add("truncations", result.truncations);
    add("crashes", result.process_crashes);
    add("power losses", result.power_losses);
    add("faults", result.faults);
    for (kafka::ClientResult const& client : result.clients) {
        if (client.producer) {
            add(client.name + ": records sent", client.records_sent);
            add(client.name + ": acknowledged", client.records_acknowledged);
            add(client.name + ": failed", client.records_failed);
            add(client.name + ": unknown", client.records_unknown);
        }
        if (client.consumer)
            add(client.name + (client.external ? ": records fetched" : ": records consumed"),
                client.records_consumed);
        if (client.producer && client.records_acknowledged != 0)
            figures.push_back({client.name + ": latency p99",
                               sim::to_string(sim::Duration{client.latency_p99_us * 1000})});
    }
    for (kafka::GroupResult const& group : result.groups)
        add(group.name + ": rebalances", group.rebalances);
    return figures;
}

std::vector<Figure> figures_of(RunRecord const& run)
{
    std::vector<Figure> figures{{"verdict", std::string{to_string(run.outcome)}}};
    if (run.outcome == Outcome::broken) {
        figures.push_back({"internal error", run.error.substr(0, run.error.find('\n'))});
        return figures;
    }
    for (BrokenLaw const& law : broken_laws({&run}))
        figures.push_back({law.name, counted(law.count, law.unit)});
    for (kafka::Finding const& each :
         std::views::filter(run.result.findings, &kafka::Finding::is_expect_entry))
        figures.push_back({each.name, each.is_met()       ? "held"
                                      : each.what.empty() ? "not met"
                                                          : each.what});
    for (Figure& figure : counts_of(run.result))
        figures.push_back(std::move(figure));
    return figures;
}

}  // namespace

std::vector<FigurePair> compare_outcomes(RunRecord const& left, RunRecord const& right)
{
    std::vector<FigurePair> pairs;
    for (Figure& figure : figures_of(left))
        pairs.push_back({std::move(figure.name), std::move(figure.value), "-"});
    auto place = pairs.begin();
    for (Figure& figure : figures_of(right)) {
        auto const same = std::find_if(pairs.begin(), pairs.end(), [&](FigurePair const& pair) {
            return pair.name == figure.name;
        });
        if (same == pairs.end()) {
            place = pairs.insert(place, {std::move(figure.name), "-", std::move(figure.value)});
            ++place;
        } else {
            same->right = std::move(figure.value);
            place = std::next(same);
        }
    }
    std::erase_if(pairs, [&](FigurePair const& pair) {
        return &pair != &pairs.front() && pair.left == pair.right;
    });
    return pairs;
}

std::string figures_text(std::vector<FigurePair> const& figures, std::string const& left,
                         std::string const& right)
{
    TextRows rows{{"", left, right}};
    auto const shown = [](std::string const& value) { return value == "held" ? "ok" : value; };
    for (FigurePair const& figure : figures)
        rows.push_back({figure.name, shown(figure.left), shown(figure.right)});
    return aligned_text(rows, "l");
}

Table figures_table(std::vector<FigurePair> const& figures)
{
    using Is = TableColumn::Is;
    Table table{.title = "Differences between the two results",
                .columns = {{"", "figure", Is::text},
                            {"left", "left", Is::text},
                            {"right", "right", Is::text}},
                .rows = {}};
    for (FigurePair const& figure : figures)
        table.rows.push_back({.cells = {figure.name, figure.left, figure.right}});
    return table;
}

}  // namespace odradek::cli
