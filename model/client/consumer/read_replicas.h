// Which replica a consumer reads each of its partitions from, and which of them it has read on in
// since that replica was asked. It is worked out again only when metadata changes, or more of a
// partition than its offset, so a fetch costs what was read and not what is assigned. Source:
// AbstractFetch.{fetchablePartitions, selectReadReplica}; KIP-392.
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
        // Its session has these and no others, at the offsets where they are but for those in
        // `moved`.
        bool knows_all{false};
        std::vector<Place> moved;
    };

    // The preferred one as long as it counts and is known, or else the leader; null: nobody is
    // known to lead.
    static NodeId const* select(ReaderTurn const& at, AssignedPartition const& partition);

    // Of those that may be fetched now, looked at from `first` on and around. Nothing is decided
    // of the `buffered`. Asks for metadata while another one has no leader.
    void update(ReaderTurn const& at, Place first, Places buffered);
    // As of the last update.
    std::vector<Replica>& all() { return replicas_; }
    // Positions::advance() was called for it.
    void advanced(Positions const& positions, Place place);

private:
    static constexpr std::uint32_t none = UINT32_MAX;

    void find_all(ReaderTurn const& at, Place first, Places buffered);
    void add(NodeId node, Place place);

    std::vector<Replica> replicas_;          // Some may have no partition any more.
    std::vector<std::uint32_t> replica_of_;  // By place.
    std::vector<Place> leaderless_;
    // All this holds as long as these are the same, and before then.
    std::uint64_t positions_changes_{0};
    std::uint32_t view_changes_{0};
    Instant until_{INT64_MIN};
};

}  // namespace odradek::kafka
