// How logs are kept on disks: what is flushed is there again, checkpoints are not ahead of the log,
// retention takes nothing too early, indexes agree with the log.
#pragma once

#include <map>
#include <optional>
#include <utility>

#include "model/base/observations/replicas.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class StorageLaws {
public:
    void see(Fact const& fact, Names const& names, Verdicts& verdicts);
    void truncated(LogTruncated const& cut, OffsetRanges const& removed);
    void finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts) const;

private:
    // Of one replica.
    struct Durable {
        Offset end{0};  // All before it was said to be durable, and was not cut since.
        Moment at;
        // The lowest place it was cut to in this life: a power loss may find the checkpoint of
        // before, and the cut.
        std::optional<Offset> cut{};
        Offset gap_end{no_offset};  // A log end offset that no file records.
    };
    void recovered(Fact const& fact, LogRecovered const& log, Names const& names,
                   Verdicts& verdicts);
    void check_epochs(Fact const& fact, LogRecovered const& log, Names const& names,
                      Verdicts& verdicts) const;
    void check_fenced(Fact const& fact, RecordsAppended const& appended, Names const& names,
                      Verdicts& verdicts) const;
    void deleted(Fact const& fact, SegmentDeleted const& segment, Names const& names,
                 Verdicts& verdicts) const;

    std::map<std::pair<BrokerId, TopicPartition>, Durable> durable_;
    // Where a log has started: a crash may bring back what lies before, of which the epochs are
    // cut.
    std::map<std::pair<BrokerId, TopicPartition>, Offset> started_;
    // Logs of which the disk has refused a part in this life of their broker, and when.
    std::map<std::pair<BrokerId, TopicPartition>, Moment> refused_;
};

}  // namespace odradek::kafka::check
