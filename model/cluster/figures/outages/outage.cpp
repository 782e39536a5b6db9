#include "model/cluster/figures/outages/outage.h"

#include <algorithm>
#include <utility>

namespace odradek::kafka {

namespace {

template <class Outages>
auto first_ending_after(Outages& outages, sim::Instant time)
{
    return std::partition_point(outages.begin(), outages.end(),
                                [time](Outage const& outage) { return outage.to <= time; });
}

std::vector<Outage> union_of(std::vector<Outage> outages)
{
    std::stable_sort(outages.begin(), outages.end(),
                     [](Outage const& a, Outage const& b) { return a.from < b.from; });
    std::vector<Outage> joined;
    for (Outage& outage : outages)
        if (!joined.empty() && outage.from < joined.back().to)
            joined.back().to = std::max(joined.back().to, outage.to);
        else
            joined.push_back(std::move(outage));
    return joined;
}

}  // namespace

std::vector<Outage> combine_outages(std::vector<Outage> const& blocked, std::vector<Outage> stalls)
{
    std::vector<Outage> outages = blocked;
    std::vector<Outage> separate;
    for (Outage& stall : stalls) {
        auto const overlapping = first_ending_after(blocked, stall.from);
        if (overlapping == blocked.end() || overlapping->from >= stall.to) {
            separate.push_back(std::move(stall));
            continue;
        }
        // A write that was in flight when the fault struck does not move the start.
        if (overlapping->from - stall.from < shortest_stall)
            stall.from = overlapping->from;
        outages.push_back(std::move(stall));
    }
    outages = union_of(std::move(outages));
    std::stable_sort(separate.begin(), separate.end(),
                     [](Outage const& a, Outage const& b) { return a.length() > b.length(); });
    for (Outage& stall : separate) {
        auto next = first_ending_after(outages, stall.from);
        if (next != outages.end() && next->from <= stall.from)
            stall.from = (next++)->to;
        if (next != outages.end())
            stall.to = std::min(stall.to, next->from);
        if (stall.length() >= shortest_stall)
            outages.insert(next, std::move(stall));
    }
    return outages;
}

}  // namespace odradek::kafka
