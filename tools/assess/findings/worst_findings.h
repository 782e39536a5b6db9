// Reduces the findings of one run to those that no worse finding explains.
#pragma once

#include <algorithm>
#include <functional>
#include <utility>

#include "model/causes/same_finding.h"

namespace odradek::cli {

using IsEffect = std::function<bool(kafka::Finding const& finding, kafka::Finding const& worse)>;

// Puts the worst kind first, and keeps the order within a kind. Only a finding that is reported can
// hide another, so the worst one always stays.
inline kafka::Findings without_effects(kafka::Findings all,
                                       IsEffect const& is_effect_of = kafka::follows_from)
{
    std::ranges::stable_sort(all, {}, &kafka::Finding::kind);
    kafka::Findings kept;
    for (kafka::Finding& finding : all)
        if (std::ranges::none_of(
                kept, [&](kafka::Finding const& worse) { return is_effect_of(finding, worse); }))
            kept.push_back(std::move(finding));
    return kept;
}

}  // namespace odradek::cli
