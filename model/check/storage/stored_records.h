// Accounts for the records with which a topic starts (model/base/record/stored_records.h). They
// count as acknowledged with acks=all. Their batch boundaries differ between replicas, so the other
// checkers skip those batches, and this one compares ranges of offsets.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "model/check/offset_ranges.h"
#include "model/check/records/record_account.h"
#include "model/check/replication/ledger.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class StoredRecords {
public:
    // Records with the same final state.
    struct Range {
        Offset from;
        Offset to;
        std::uint64_t RecordAccount::* state;
    };
    struct Partition {
        std::uint32_t client{0};
        Offset end;
        std::vector<Range> ranges{};  // After finish(): all records, in order.

        Epoch leader_epoch{no_epoch};
        Offset leader_end{end};  // The newest leader was elected without the records from here on.
        std::optional<Proof> short_leader{};  // The first leader that lacked some.
        OffsetRanges expired{};
        OffsetRanges deleted{};
    };

    void add(TopicPartition id, std::uint32_t client, Offset end);
    // The ledger must have seen the fact.
    void see(Fact const& fact, Ledger& ledger, Names const& names);
    // Returns the lost and the unreadable records; the others are in no account of sends.
    RecordAccount finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts);

    std::map<TopicPartition, Partition> const& partitions() const { return partitions_; }

private:
    std::map<TopicPartition, Partition> partitions_;
};

}  // namespace odradek::kafka::check
