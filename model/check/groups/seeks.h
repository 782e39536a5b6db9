// The seeks of a group's applications in one partition, and the anomalies that they request. A seek
// back permits one decrease of the committed offset, and one more processing of each record. Both
// must lie between its target and the position that it left.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/check/offset_ranges.h"

namespace odradek::kafka::check {

class Seeks {
public:
    struct Move {
        std::int64_t from{0};
        std::int64_t to{0};
    };

    // Both return the move once its target is known. A seek to the beginning or the end gets its
    // target from a reset. `committed` stands in for the position of a consumer that has none.
    std::optional<Move> on_move(PositionMoved const& moved, std::int64_t committed);
    std::optional<Move> on_reset(OffsetReset const& reset);
    // Returns the last seek if the reset shows that its target was beyond the end of the log. A
    // commit of that target can still be in flight.
    std::optional<Move> take_overshoot(OffsetReset const& reset);

    // These use up a seek's permission, and return false if there is none. A commit without a
    // member ID has no known client.
    bool take_rewind(Move commits, std::optional<std::uint32_t> client);
    bool take_repeat(std::int64_t offset);

    // Whether a commit of that offset can precede a requested decrease.
    bool was_rewound_from(std::int64_t offset) const { return offset <= rewound_from_; }
    bool is_overshoot(std::int64_t offset) const { return overshoots_.has(offset); }

private:
    struct Seek {
        std::uint32_t client{0};
        Move move;
        std::int64_t highest_commit{0};  // Applied or in flight at the time of the seek.
        OffsetRanges repeated{};
    };

    std::vector<Seek> seeks_;
    std::vector<Seek> awaiting_reset_;
    std::size_t first_unused_{0};  // The earlier seeks can no longer lower the committed offset.
    std::int64_t rewound_from_{-1};
    OffsetRanges overshoots_;
};

}  // namespace odradek::kafka::check
