// Which operation of a history has to come before which other (Elle's graph): it wrote what the
// other read, or what stands before the other's message; the same process did it earlier; it was
// over before the other began.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "model/analysis/history/anomalies.h"
#include "model/analysis/history/evidence.h"

namespace odradek::kafka::history {

// Some of the four.
struct Relations {
    std::uint8_t bits{0};

    constexpr Relations() = default;
    constexpr Relations(Relation one) : bits(static_cast<std::uint8_t>(one)) {}
    constexpr Relations operator|(Relations other) const
    {
        Relations both;
        both.bits = bits | other.bits;
        return both;
    }
    constexpr bool has(Relations other) const { return (bits & other.bits) != 0; }
};

class Dependencies {
public:
    Dependencies(History const& history, Evidence const& evidence, bool ww_deps);

    struct Edge {
        OperationId from;
        OperationId to;
        Relations why;  // Never realtime: of these there are too many to be listed.
    };
    std::span<Edge const> out_of(OperationId id) const
    {
        std::uint32_t const begin = begins_[id.value];
        return {edges_.data() + begin, begins_[id.value + 1] - begin};
    }
    bool is_before(OperationId a, OperationId b) const;  // Realtime.
    bool empty() const;

    // Groups of operations each of which comes before each other, by way of these relations: two or
    // more in a group, in order. An operation that is in none is in no cycle.
    std::vector<std::vector<OperationId>> circles(Relations relations) const;

private:
    // Sends and polls; those that are ok, in order.
    bool takes_part(OperationId id) const { return !history_[id].subscribes(); }

    History const& history_;
    std::vector<Edge> edges_;            // By `from`, then `to`; of two there may be several.
    std::vector<std::uint32_t> begins_;  // By operation: where its edges begin.
    std::vector<OperationId> oks_;       // Sends and polls that happened, in order.
};

}  // namespace odradek::kafka::history
