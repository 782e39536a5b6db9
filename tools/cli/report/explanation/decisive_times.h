// The times at which a violation was decided, and the selection of the events nearest to them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "sim/time.h"
#include "tools/cli/runner/results/findings/run_findings.h"

namespace odradek::cli {

using DecisiveTimes = std::set<sim::Instant>;

DecisiveTimes evidence_times(kafka::Finding const& violation);  // Also that of its detection.
// Never empty. A check at or after `end` only notices a violation, so `end` is returned only if
// there is no earlier time.
DecisiveTimes decisive_times(DecisiveTimes evidence, sim::Instant end);

// Nanoseconds from an interval to the nearest time. Causes precede their effects, so the distance
// of an interval after that time counts several times.
std::int64_t weighted_distance(DecisiveTimes const& times, sim::Instant from, sim::Instant to);

// Keeps the items with the smallest distances, in bounded memory. The later item wins a tie.
template <class Item>
class NearestItems {
public:
    explicit NearestItems(std::size_t limit) : limit_(limit) {}

    void offer(std::int64_t distance, std::uint64_t position, Item item)
    {
        kept_.emplace(std::pair{distance, ~position}, std::move(item));
        if (kept_.size() > limit_)
            kept_.erase(std::prev(kept_.end()));
    }

    std::map<std::uint64_t, Item> by_position() const
    {
        std::map<std::uint64_t, Item> items;
        for (auto const& [key, item] : kept_)
            items.emplace(~key.second, item);
        return items;
    }

private:
    std::size_t limit_;
    std::map<std::pair<std::int64_t, std::uint64_t>, Item> kept_;
};

}  // namespace odradek::cli
