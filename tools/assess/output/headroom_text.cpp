#include "tools/assess/output/headroom_text.h"

#include <set>

#include <fmt/format.h>

namespace odradek::cli::assess {

std::vector<std::string> headroom_cells(HeadroomRow const& row)
{
    constexpr std::array prefixes{"", "", "", "accepted: ", "unknown: "};
    auto const cell = [](std::optional<std::int64_t> percent) {
        return percent ? fmt::format("{} %", *percent) : "-";
    };
    return {fmt::format("{}{}{}", row.resource.title, row.broker.empty() ? "" : ", ", row.broker),
            cell(row.now), cell(row.without_broker), cell(row.without_zone),
            prefixes.at(static_cast<std::size_t>(row.result)) + row.text};
}

std::vector<std::string> untested_parts(Assessment const& result)
{
    std::vector<std::string> parts;
    std::vector<std::string> const& racks = result.file.cluster.brokers.racks;
    if (std::set<std::string>(racks.begin(), racks.end()).size() < 2 &&
        (!result.headroom.empty() || result.options.only.contains("zone-loss")))
        parts.emplace_back("zones");
    for (HeadroomRow const& row : result.headroom)
        if (row.result == HeadroomRow::Result::unknown)
            parts.emplace_back(row.resource.title);
        else
            parts.insert(parts.end(), row.untested.begin(), row.untested.end());
    if (auto const& reference = result.options.reference; reference && !reference->scenario)
        parts.push_back("what is worse than " + reference->name);
    if (result.has_uncompared_race)
        parts.emplace_back("whether the races are new");
    return parts;
}

}  // namespace odradek::cli::assess
