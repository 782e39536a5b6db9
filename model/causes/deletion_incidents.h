// Detects the causes of violations (see incidents.h) that follow from the removal of records:
// deleted records that return, retries that a broker no longer recognizes, and compaction of
// records without a key.
#pragma once

#include <map>
#include <optional>

#include "model/causes/incidents.h"
#include "model/check/replication/ledger.h"

namespace odradek::kafka::explain {

class DeletionIncidents {
public:
    DeletionIncidents(Names const& names, Evidence& evidence) : names_(names), evidence_(evidence)
    {
    }
    void see(check::Fact const& fact);

private:
    struct MissedDeletion {
        sim::Instant fenced;
        sim::Instant acknowledged;
        Offset low_watermark;
    };
    struct Replica {
        Offset start{0};
        Offset highest_start{0};  // A crash can lower `start`.
        Offset rebuilt_from{0};   // The log start offset when the producer state was last rebuilt.
        std::optional<MissedDeletion> missed;
        // The log end offset at which a crash undid the deletion of all records. Such a log has no
        // leader epoch. Cleared when the log grows to that offset, or the replica is elected.
        std::optional<Offset> restored_end;
        bool has_rewound{false};  // It has truncated that log.

        void set_start(Offset offset);
        void on_growth(Offset end);
    };
    struct Written {
        Offset end;
        std::int16_t producer_epoch{0};
        sim::Instant time;
    };
    struct Partition {
        std::map<BrokerId, Replica> replicas;
        std::map<check::BatchIdentity, Written> written;  // Without truncated batches.
        // By client: when a send last ended with an unknown outcome.
        std::map<std::uint32_t, sim::Instant> given_up;
        // The batches with a record without a key that no cleaner has reached, by base offset.
        std::map<Offset, BatchRef> keyless;
        Epoch epoch{no_epoch};
        Offset committed{0};
        std::optional<BecameLeader> leader;
    };

    void on_compaction(sim::Instant time, LogCompacted const& compaction);
    void track_log_start(check::Fact const& fact);
    void on_truncation(sim::Instant time, LogTruncated const& truncation);
    Incident rewind_incident(sim::Instant time, TopicPartition id, BrokerId broker, Offset end);
    void on_rewound_leader(sim::Instant time, BecameLeader const& leader);
    void on_deletion(sim::Instant time, RecordsDeleted const& deletion);
    void on_leader(sim::Instant time, BecameLeader const& leader);
    void check_leader(sim::Instant time, BecameLeader const& leader);
    void on_append(sim::Instant time, RecordsAppended const& append);

    Names const& names_;
    Evidence& evidence_;
    std::map<TopicPartition, Partition> partitions_;
    std::map<BrokerId, sim::Instant> last_fenced_;
};

}  // namespace odradek::kafka::explain
