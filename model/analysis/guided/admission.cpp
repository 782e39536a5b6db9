#include "model/analysis/guided/admission.h"

#include <algorithm>
#include <set>

#include "model/cluster/actions/sequencer.h"
#include "model/cluster/faults/chaos_budget.h"
#include "model/cluster/steps/selection.h"

namespace odradek::kafka::guided {

namespace {

// Includes the victims of the scenario's timeline.
std::set<NodeId> nodes_with_discarded_data(Cluster const& cluster)
{
    std::set<NodeId> nodes;
    for (Deed const& applied : cluster.deeds())
        if (discards_data(applied.action.verb)) {
            sim::Chance unused(0);
            for (NodeId const node :
                 Selection().resolve(applied.action.target, cluster.situation(), unused))
                nodes.insert(node);
        }
    return nodes;
}

bool fits_budget(Move const& move, std::vector<Move> const& earlier, Cluster const& cluster,
                 Scenario const& searched)
{
    Situation const now = cluster.situation();
    ChaosBudget budget(now.node_count());
    for (NodeId const node : nodes_with_discarded_data(cluster))
        budget.lost_power(node);
    std::multimap<sim::Instant, Impact const*> ends;
    for (Move const& other : earlier)
        if (other.end() < move.at)
            ends.emplace(other.end(), &other.impact);
    for (auto const& [time, impact] : ends)
        budget.ended(*impact, time, now.roster);
    Situation const limited{searched,  now.engine,     now.roster,
                            now.names, now.last_image, now.processes};
    return !overlaps_timeline_data_loss(move.impact, move.end(), limited) &&
           budget.allows(move.action.verb, move.impact, cluster.timeline().active_faults, limited);
}

// Brokers acknowledge before they flush, so losing the data of all replicas is a trivial finding.
bool spares_other_copies(Move const& move, Cluster const& cluster)
{
    Roster const& roster = cluster.situation().roster;
    std::set<NodeId> victims = nodes_with_discarded_data(cluster);
    victims.insert(move.impact.touched.begin(), move.impact.touched.end());
    std::erase_if(victims, [&](NodeId node) { return !roster.is_broker(node); });
    return victims.size() <= 1 && (move.action.verb != Verb::disk_wipe ||
                                   !roster.is_in_quorum(move.impact.touched.front()));
}

}  // namespace

bool is_admitted(Move const& move, std::vector<Move> const& earlier, Cluster const& cluster,
                 Scenario const& searched, DataLossLimit const& limit)
{
    if (move.chaos_fault) {
        auto const uses = std::count_if(earlier.begin(), earlier.end(), [&](Move const& other) {
            return other.chaos_fault == move.chaos_fault;
        });
        if (uses >= searched.chaos->faults[*move.chaos_fault].limit.value_or(INT64_MAX))
            return false;
    } else {
        if (discards_data(move.action.verb) && !spares_other_copies(move, cluster))
            return false;
        bool const has_own_limit = searched.chaos && searched.chaos->budget.keep_in_sync;
        if (!has_own_limit && !limit.allows(move, earlier, cluster.situation()))
            return false;
    }
    return !searched.chaos || fits_budget(move, earlier, cluster, searched);
}

}  // namespace odradek::kafka::guided
