// The text output of `odradek tune`: an 80-column table with the bottleneck below each row.
#include <algorithm>
#include <array>
#include <functional>
#include <set>

#include <fmt/format.h>

#include "model/cluster/outcome/amount_text.h"
#include "sim/trace/one_line.h"
#include "tools/cli/commands/tune/table.h"
#include "tools/cli/output/paragraph.h"
#include "tools/cli/output/table.h"

namespace odradek::cli {

namespace {

// About three significant digits: "0.83", "12.4", "1520".
std::string short_number(double value)
{
    return fmt::format("{:.{}f}", value, value < 9.995 ? 2 : value < 99.95 ? 1 : 0);
}

std::string ms_text(std::int64_t us) { return short_number(static_cast<double>(us) / 1000); }

std::string share_text(std::int64_t thousandths)
{
    return fmt::format("{}%", (thousandths + 5) / 10);
}

struct TuneColumn {
    std::string_view title;
    std::size_t width;
    std::function<double(TunedRow const&)> value;
    std::function<std::string(TunedRow const&)> text;
    int better{0};  // 1: higher is better; -1: lower is better; 0: neither.
};

std::vector<TuneColumn> const& tune_columns()
{
    static std::vector<TuneColumn> const columns{
        {"MB/s", 6, [](TunedRow const& row) { return row.bytes_per_second; },
         [](TunedRow const& row) { return short_number(row.bytes_per_second / 1e6); }, 1},
        {"p50", 6, [](TunedRow const& row) { return static_cast<double>(row.p50_us); },
         [](TunedRow const& row) { return ms_text(row.p50_us); }, -1},
        {"p99", 6, [](TunedRow const& row) { return static_cast<double>(row.p99_us); },
         [](TunedRow const& row) { return ms_text(row.p99_us); }, -1},
        {"p99.9", 6, [](TunedRow const& row) { return static_cast<double>(row.p999_us); },
         [](TunedRow const& row) { return ms_text(row.p999_us); }, -1},
        {"max", 6, [](TunedRow const& row) { return static_cast<double>(row.max_us); },
         [](TunedRow const& row) { return ms_text(row.max_us); }, -1},
        {"CPU", 4, {}, [](TunedRow const& row) { return share_text(row.busiest().cpu); }},
        {"net", 5, {}, [](TunedRow const& row) { return share_text(row.busiest().network); }},
        {"disk", 5, {}, [](TunedRow const& row) { return share_text(row.busiest().disk); }},
    };
    return columns;
}

// The best and worst values of a column, if they differ by more than 1 %.
struct Extremes {
    double best{0};
    double worst{0};
    bool differ{false};
};

Extremes extremes_of(TuneColumn const& column, std::vector<TunedRow> const& rows)
{
    Extremes extremes;
    if (column.better == 0)
        return extremes;
    bool first = true;
    for (TunedRow const& row : rows) {
        if (!row.error.empty())
            continue;
        double const value = column.value(row) * column.better;
        extremes.best = first ? value : std::max(extremes.best, value);
        extremes.worst = first ? value : std::min(extremes.worst, value);
        first = false;
    }
    extremes.differ =
        extremes.best - extremes.worst > 0.01 * std::max(extremes.best, -extremes.worst);
    return extremes;
}

std::string cell(TuneColumn const& column, Extremes const& extremes, TunedRow const& row,
                 Paint const& paint)
{
    std::string const text = fmt::format("{:>{}}", column.text(row), column.width);
    if (column.better == 0)
        return text;
    double const value = column.value(row) * column.better;
    if (extremes.differ && value == extremes.best)
        return paint.good(text + "+");
    if (extremes.differ && value == extremes.worst)
        return paint.bad(text + "-");
    return text + " ";
}

// The cells with a row's changed settings: one per key, or a single cell if keys vary one at a
// time.
std::vector<std::string> heads_of(Tuning const& tuning, TunedRow const* row)
{
    std::vector<std::string> heads;
    if (!tuning.grid.one_at_a_time) {
        for (std::size_t i = 0; i < tuning.grid.keys.size(); ++i)
            heads.push_back(
                sim::one_line(row == nullptr ? tuning.grid.keys[i] : row->trial.values[i]));
        return heads;
    }
    heads.emplace_back(row == nullptr ? "" : "baseline");
    for (std::size_t i = 0; row != nullptr && i < tuning.grid.keys.size(); ++i)
        if (!row->trial.values[i].empty())
            heads.front() = fmt::format("{}={}", tuning.grid.keys[i], row->trial.values[i]);
    return heads;
}

std::string hosts_text(TunedRow const& row)
{
    std::string text;
    for (HostUse const& host : row.hosts)
        text += fmt::format("    {:<16} CPU {:>4}  network {:>4}  disk {:>4}\n",
                            sim::one_line(host.name), share_text(host.cpu),
                            share_text(host.network), share_text(host.disk));
    return text;
}

}  // namespace

std::string tuning_text(Tuning const& tuning, bool verbose, Paint const& paint)
{
    TextRows rows{heads_of(tuning, nullptr)};
    std::string& titles = rows.back().emplace_back();
    std::vector<Extremes> extremes;
    for (TuneColumn const& column : tune_columns()) {
        titles +=
            fmt::format("{:>{}}{}", column.title, column.width, column.better == 0 ? "" : " ");
        extremes.push_back(extremes_of(column, tuning.rows));
    }
    for (TunedRow const& row : tuning.rows) {
        std::string metrics;
        for (std::size_t i = 0; row.error.empty() && i < extremes.size(); ++i)
            metrics += cell(tune_columns()[i], extremes[i], row, paint);
        rows.push_back(heads_of(tuning, &row));
        rows.back().push_back(row.error.empty() ? metrics : paint.bad(sim::one_line(row.error)));
    }
    std::vector<std::string> const lines = aligned_lines(rows, "l", 0);
    auto line = lines.begin();
    std::string text = *line++;
    for (TunedRow const& row : tuning.rows) {
        text += *line++;
        if (!row.error.empty())
            continue;
        text += paragraph("  ", 4, row.bottleneck);
        if (!row.violated.empty())
            text += "  " + paint.warning("violated: " + row.violated) + "\n";
        if (row.read_p50_us)
            text += fmt::format("  end-to-end latency p50 {} ms, p99 {} ms\n",
                                ms_text(*row.read_p50_us), ms_text(*row.read_p99_us));
        if (row.cross_rack)
            text += fmt::format("  between racks: producing {}, replication {}, consuming {}\n",
                                kafka::byte_text(row.cross_rack->producing),
                                kafka::byte_text(row.cross_rack->replication),
                                kafka::byte_text(row.cross_rack->consuming));
        if (verbose)
            text += hosts_text(row) + "    " + tuning.command(row) + "\n";
    }
    return text + "\n" +
           paragraph("", 0,
                     "+ best, - worst. Latencies are in ms, from send() to the acknowledgement. "
                     "CPU, net and disk show the utilization of the busiest broker.");
}

}  // namespace odradek::cli
