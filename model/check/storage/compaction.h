// What compaction may take: the latest committed record of each key stays (a tombstone for as long
// as delete.retention.ms says), order and content stay, and what a tombstone has deleted does not
// come back when the tombstone goes. What was aborted goes at once; a marker stays as long as
// anything that it ends, and then as long as a tombstone. Source: Kafka's documentation of log
// compaction; KIP-534.
#pragma once

#include <algorithm>
#include <map>
#include <string>

#include "model/check/replication/ledger.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class CompactionLaws {
public:
    // Before the ledger sees the fact: it has the log as it was.
    void see(Fact const& fact, Ledger& ledger, Names const& names, Verdicts& verdicts);
    // A follower's high watermark can go back while its cleaner runs. The records stay committed.
    void see(HighWatermarkAdvanced const& moved)
    {
        if (moved.to < moved.from) {
            Offset& peak = replicas_[{moved.partition, moved.broker}].peak;
            peak = std::max(peak, moved.from);
        }
    }

private:
    struct Replica {
        Offset peak{0};   // The highest high watermark that it has gone back from.
        Offset first{0};  // Earlier segments are deleted, although the ledger still has them.
        Offset start{0};  // Earlier records are invisible, and the cleaner does not map their keys.
        // A running cleaner may have relied on a commit marker that is now truncated. The
        // producer's unmarked records below this offset are committed all the same.
        std::map<ProducerId, Offset> committed_below{};
    };
    void track_replica(Fact const& fact, Ledger& ledger);
    Replica const& replica_of(LogCompacted const& compacted) const
    {
        return replicas_.at({compacted.partition, compacted.broker});
    }
    // `who`: has compacted what, in words.
    void check_records(Fact const& fact, LogCompacted const& compacted, Mirror const& mirror,
                       std::string const& who, Names const& names, Verdicts& verdicts) const;
    void check_markers(Fact const& fact, LogCompacted const& compacted, Mirror const& mirror,
                       std::string const& who, Verdicts& verdicts) const;
    void check_empty(Fact const& fact, LogCompacted const& compacted, std::string const& who,
                     Verdicts& verdicts) const;

    std::map<std::pair<TopicPartition, BrokerId>, Replica> replicas_;
};

}  // namespace odradek::kafka::check
