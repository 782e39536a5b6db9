#include "model/analysis/history/anomalies.h"

#include <algorithm>

#include "model/analysis/history/searches.h"

namespace odradek::kafka::history {

std::size_t Anomalies::count(Kind kind) const
{
    switch (kind) {
    case Kind::lost_write:
        return lost_writes.size();
    case Kind::aborted_read:
        return aborted_reads.size();
    case Kind::phantom_read:
        return phantom_reads.size();
    case Kind::precommitted_read:
        return precommitted_reads.size();
    case Kind::inconsistent_offsets:
        return inconsistent_offsets.size();
    case Kind::duplicate:
        return duplicates.size();
    case Kind::unseen:
        return unseen.size();
    case Kind::empty_transaction_graph:
        return empty_transaction_graph ? 1 : 0;
    default:
        return of(kind).size() + static_cast<std::size_t>(std::count_if(
                                     cycles.begin(), cycles.end(),
                                     [&](Cycle const& cycle) { return cycle.kind == kind; }));
    }
}

std::vector<Kind> Anomalies::kinds() const
{
    std::vector<Kind> kinds;
    for (std::size_t number = 0; number < kind_count; ++number)
        if (Kind const kind{static_cast<std::uint8_t>(number)}; count(kind) != 0)
            kinds.push_back(kind);
    return kinds;
}

Anomalies find_anomalies(History const& history, Expected const& expected)
{
    Evidence const evidence(history);
    Anomalies anomalies;
    find_message_faults(history, evidence, anomalies);
    find_jumps(history, evidence, anomalies);
    find_cycles(history, evidence, expected.ww_deps, anomalies);
    return anomalies;
}

}  // namespace odradek::kafka::history
