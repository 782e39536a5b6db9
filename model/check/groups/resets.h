// Detects records that auto.offset.reset skips after a group or standalone consumer has started to
// read, either because its position was lost or because the partition was added later. The initial
// reset does not count. This is a violation only if the scenario enables the invariant; otherwise
// it is a notice.
#pragma once

#include <cstdint>
#include <optional>

#include "model/base/observations/clients.h"
#include "model/check/by_partition.h"
#include "model/check/clients/readers.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class ResetLaws {
public:
    void see(Fact const& fact, Names const& names, Verdicts& verdicts);

private:
    struct Position {
        std::int64_t next{0};
        Moment at;  // When the reader reached `next`.
    };
    struct Progress {
        std::optional<Moment> first_poll;  // The first poll that returned records.
        ByPartition<std::optional<Position>> positions;
    };

    void reset(Fact const& fact, OffsetReset const& event, Names const& names, Verdicts& verdicts);

    Readers<Progress> readers_;
    ByPartition<std::optional<Moment>> created_;
};

}  // namespace odradek::kafka::check
