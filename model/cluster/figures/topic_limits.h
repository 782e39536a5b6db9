// Records the effects of the topics' limits: deletions, compaction, rejected writes, write rates.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>

#include "model/base/config/server_config.h"
#include "model/base/observations/replicas.h"
#include "model/base/process/out.h"
#include "model/base/protocol/errors.h"

namespace odradek::kafka {

struct TopicLimitFigures {
    struct Deletions {
        std::map<std::int32_t, Offset> up_to;            // By partition.
        std::map<DeletionReason, std::int64_t> offsets;  // Each counts once, for its first replica.
        std::set<sim::Instant> times;                    // The first few.
    };
    struct Writes {
        std::int64_t bytes{0};
        sim::Instant first;
        sim::Instant last;
        bool is_interrupted{false};  // An outage after a disk failure would lower the mean rate.
    };

    void observe(sim::Instant now, Observation const& observation);
    void observe_append(sim::Instant now, RecordsAppended const& append);

    std::map<TopicId, Deletions> deletions;
    std::set<TopicId> compacted;
    std::map<TopicId, std::size_t> initial_replication_factors;
    std::map<TopicId, std::set<BrokerId>> brokers;  // Those that have ever had a replica.
    std::map<TopicId, std::size_t> smallest_isrs;   // Of the partitions that had a leader.
    // The errors that brokers returned, each with the topic's configuration when it first occurred.
    std::map<std::pair<Error, TopicId>, sim::Ref<TopicConfig>> rejections;
    std::set<std::pair<Error, TopicId>> failures;  // Failed sends.
    bool counts_writes{false};  // Enables `writes`. Set if the scenario limits disk space.
    std::map<TopicPartition, Writes> writes;
};

}  // namespace odradek::kafka
