// Keeps the search's built-in faults (moves; see move.h) within Kafka's guarantees against data
// loss. The rules are in tools/manual/reference/guided-search.md.
#pragma once

#include "model/analysis/guided/move.h"
#include "model/cluster/cluster.h"

namespace odradek::kafka::guided {

inline bool discards_data(Verb verb) { return verb == Verb::power_loss || verb == Verb::disk_wipe; }

class DataLossLimit {
public:
    DataLossLimit() = default;
    // `baseline` has finished a run without moves.
    explicit DataLossLimit(Cluster const& baseline);

    // Whether the move may follow the `earlier` ones. The cluster has run up to the time of the
    // move.
    bool allows(Move const& move, std::vector<Move> const& earlier, Situation const& cluster) const;

private:
    bool endangers(Move const& fault, Move const& loss, Roster const& roster) const;
    bool disturbs_deletion(Move const& fault, Move const& deletion, Roster const& roster) const;

    std::vector<Move> timeline_;  // The scenario's steps that can conflict with a move.
    sim::Duration recovery_time_;
    bool is_exclusive_{false};  // No other fault of a server may accompany a data loss.
};

}  // namespace odradek::kafka::guided
