// Records skipped by a reset: a group, or a reader, that has begun to read is put behind records
// that it was never given by auto.offset.reset: because its position was gone, or in a partition
// that came later. Where somebody begins for the first time it skips nothing, whatever was there.
// Judged when a scenario asks for it; else it is only told.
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
        Moment at;  // When it had read so far.
    };
    struct Progress {
        std::optional<Moment> begun;  // Its first poll that gave it something.
        ByPartition<std::optional<Position>> positions;
    };

    void reset(Fact const& fact, OffsetReset const& now, Names const& names, Verdicts& verdicts);

    Readers<Progress> readers_;
    ByPartition<std::optional<Moment>> created_;
};

}  // namespace odradek::kafka::check
