#include "tools/assess/headroom/regressions.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "model/base/words/listed.h"
#include "tools/assess/headroom/disks.h"

namespace odradek::cli::assess {

namespace {

// Our choice: a time in the wrong unit is off by at least 24, whereas a day instead of a week, a
// factor of 7, is tuning.
constexpr std::int64_t sharp_time_factor = 10;

// Our assumption: no consumer stops for longer, so any longer time is as good as no limit.
constexpr std::int64_t ample_seconds = year_seconds;

// Our choices: a use is worse if it leaves less than half of the free capacity. It must also grow
// by a tenth, because near the limit, the free capacity is no larger than the error of the figure.
bool is_sharply_higher(std::int64_t percent, std::int64_t before)
{
    constexpr std::int64_t min_kept_percent = 50;
    constexpr std::int64_t min_grown_percent = 110;
    return 100 * (100 - percent) < min_kept_percent * (100 - before) &&
           100 * percent >= min_grown_percent * before;
}

// Finds the margin with which another is compared.
class MarginIndex {
public:
    explicit MarginIndex(std::span<Margin const> margins)
    {
        for (Margin const& margin : margins) {
            by_subject_[margin.subject] = margin.seconds;
            values_.emplace(margin.setting, margin.seconds);
        }
    }

    std::optional<std::int64_t> seconds_of(Margin const& own) const
    {
        if (auto const same = by_subject_.find(own.subject); same != by_subject_.end())
            return same->second;
        // A renamed or further subject is no worse than one that had the same value.
        return values_.contains({own.setting, own.seconds}) ? std::optional{own.seconds}
                                                            : std::nullopt;
    }

private:
    std::map<std::string_view, std::int64_t> by_subject_;
    std::set<std::pair<std::string_view, std::int64_t>> values_;
};

// Empty unless the margin is sharply worse than `before`.
std::string sharp_change(Margin const& own, std::int64_t before, char const* source)
{
    if (own.resource == client_stall
            ? own.seconds <= before * sharp_time_factor
            : own.seconds * sharp_time_factor >= std::min(before, ample_seconds))
        return "";
    return fmt::format("{} {} instead of {}{} ({})", own.subject, span_text(own.seconds),
                       before > DiskUsage::horizon_seconds ? "an unlimited time"
                                                           : span_text(before),
                       source, own.setting);
}

// Empty unless the row has a new risk, or has lost over half of its free capacity.
std::string worse_result(HeadroomRow const& own, std::vector<HeadroomRow> const& reference)
{
    auto const other = std::ranges::find(reference, own.resource, &HeadroomRow::resource);
    // An input that the reference did not state has not become worse.
    if (other != reference.end() && other->result == HeadroomResult::unknown && !other->now)
        return "";
    if (own.is_harmful() && (other == reference.end() || !other->is_harmful()))
        return fmt::format("{}: {}", own.resource.title, own.text);
    if (other == reference.end())
        return "";
    for (auto const column : {&HeadroomRow::projected, &HeadroomRow::without_zone,
                              &HeadroomRow::without_broker, &HeadroomRow::now})
        if (auto const now = own.*column, before = (*other).*column;
            now && before && is_sharply_higher(*now, *before))
            return fmt::format("{}: up to {} % instead of {} %", own.resource.title, *now, *before);
    return "";
}

void raise_result(HeadroomRow& row, HeadroomResult result, std::vector<std::string> reasons)
{
    constexpr std::size_t max_reasons = 2;
    if (row.result == HeadroomResult::failed)
        return;
    if (row.result == HeadroomResult::unknown && !row.text.empty())
        row.untested.push_back(fmt::format("the {} with the real traffic", row.resource.title));
    row.has_only_margins |= row.result == HeadroomResult::unknown;
    std::string const text = kafka::words::listed(reasons, max_reasons, ", and ");
    row.text = row.has_only_margins ? text : text + "; " + row.text;
    row.result = result;
}

}  // namespace

std::vector<HeadroomRow> compared_rows(Headroom own, std::vector<Margin> const& defaults,
                                       std::optional<Headroom> const& reference)
{
    MarginIndex const usual{defaults};
    MarginIndex const earlier{reference ? std::span{reference->margins}
                                        : std::span<Margin const>{}};
    for (HeadroomRow& row : own.rows)
        if (std::string text = reference ? worse_result(row, reference->rows) : ""; !text.empty()) {
            row.result = HeadroomResult::failed;
            row.regressions.push_back(std::move(text));
        }
    for (Resource const resource : {state_expiry, client_stall}) {
        std::vector<std::string> risks;
        std::vector<std::string> worse;
        for (Margin const& margin : own.margins) {
            if (margin.resource != resource)
                continue;
            std::int64_t const by_default = usual.seconds_of(margin).value_or(margin.seconds);
            std::string const risk = sharp_change(margin, by_default, " by default");
            std::string change = reference ? risk : "";  // A new subject is held to the defaults.
            if (std::optional<std::int64_t> const before = earlier.seconds_of(margin))
                change = resource == client_stall && margin.seconds <= by_default
                             ? ""
                             : sharp_change(margin, *before, "");
            if (!change.empty())
                worse.push_back(change);
            else if (!risk.empty())
                risks.push_back(risk);
        }
        if (!worse.empty()) {
            HeadroomRow& row = row_for(resource, own.rows);
            raise_result(row, HeadroomResult::failed, worse);
            row.regressions.append_range(worse);
        } else if (!risks.empty()) {
            raise_result(row_for(resource, own.rows), HeadroomResult::risk, risks);
        }
    }
    return std::move(own.rows);
}

}  // namespace odradek::cli::assess
