// Who coordinates which group, and whom a group's log has forgotten. A coordinator that was deposed
// and has not heard of it goes on to state things that never come true; what counts is the log.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/coordinator/coordinator_record.h"
#include "model/observations/any.h"

namespace odradek::kafka::check {

class GroupCoordinators {
public:
    void see(Observation const& fact);

    // Of __consumer_offsets; nothing before there is such a topic.
    std::optional<std::int32_t> partition_of(std::string const& group) const;
    // Another broker has its place by now.
    bool is_deposed(BrokerId broker, std::string const& group) const;
    // KIP-848: its coordinator does not count on a member any more that was in that epoch. Others
    // may have what it had, whether it has heard of it or not.
    bool has_forgotten(std::string const& group, std::string const& member,
                       std::int32_t epoch) const;

private:
    struct Leader {
        Epoch epoch;
        BrokerId broker;
    };
    struct Forgotten {
        std::int32_t partition{0};
        Offset at;
        std::int32_t epoch{0};  // The last that it can have been in.
    };

    void on_leader(BecameLeader const& leader);
    void read(std::int32_t partition, RecordBatch const& batch);
    void read_end_of(std::string const& group, std::vector<CoordinatorRecord> const& records);

    std::optional<TopicId> topic_;  // __consumer_offsets
    std::int32_t partitions_{0};
    std::map<std::int32_t, Leader> leaders_;                              // By partition.
    std::map<std::pair<std::string, std::string>, Forgotten> forgotten_;  // By group and member.
    std::map<std::string, std::int32_t> epochs_;                          // Of groups.
};

}  // namespace odradek::kafka::check
