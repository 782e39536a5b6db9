// Caches the replica that a consumer reads each partition from, and the partitions that have
// advanced since the last fetch. The cache is rebuilt only when metadata, or partition state other
// than the offset, changes. The cost of a fetch therefore depends on the partitions read, not on
// the size of the assignment.
// Source: AbstractFetch.{fetchablePartitions, selectReadReplica}; KIP-392.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "model/client/consumer/positions.h"

namespace odradek::kafka {

class ReadReplicas {
public:
    using Place = Positions::Place;
    using Places = std::span<Place const>;  // Ascending.

    struct Replica {
        NodeId node;
        std::vector<Place> places;  // Ascending.
        // The fetch session has exactly `places`, with current offsets except for `moved`.
        bool session_is_complete{false};
        std::vector<Place> moved;
    };

    // The preferred replica if it is unexpired and known, otherwise the leader. Null if the leader
    // is unknown.
    static NodeId const* select(ReaderTurn const& context, AssignedPartition const& partition);

    // Selects replicas for the fetchable partitions, starting at `first` and wrapping around.
    // Defers the choice for `buffered` partitions. Requests metadata while any other has no leader.
    void update(ReaderTurn const& context, Place first, Places buffered);
    // As of the last update.
    std::vector<Replica>& all() { return replicas_; }
    // Whether all future fetches from the node equal the last one, unless an input arrives.
    bool is_unchanged(ReaderTurn const& context, NodeId node) const;
    // Call after Positions::advance().
    void advanced(Positions const& positions, Place place);

private:
    static constexpr std::uint32_t none = UINT32_MAX;

    void rebuild(ReaderTurn const& context, Place first, Places buffered);
    void add(NodeId node, Place place);

    std::vector<Replica> replicas_;          // May include replicas without partitions.
    std::vector<std::uint32_t> replica_of_;  // By place.
    std::vector<Place> leaderless_;
    // The cache is valid while both counters are unchanged, and until `valid_until_`.
    std::uint64_t positions_changes_{0};
    std::uint32_t view_changes_{0};
    Instant valid_until_{INT64_MIN};
};

}  // namespace odradek::kafka
