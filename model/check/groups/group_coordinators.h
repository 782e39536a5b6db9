// Who coordinates which group, and whom a group's log has forgotten. A coordinator that was deposed
// and has not heard of it goes on to state things that never come true; what counts is the log.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/any.h"
#include "model/kafka/coordinator/coordinator_record.h"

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
    // The part of a log that one leader wrote. It continues the log of `parent` at `start`.
    struct Branch {
        Epoch parent{no_epoch};
        Offset start;
        std::vector<BatchRef> membership_changes;
    };
    // All versions of one partition's log. An uncommitted branch can be abandoned by one leader
    // and continued by a later one.
    struct LogTree {
        std::map<Epoch, Branch> branches;
        std::map<BrokerId, std::map<Offset, Epoch>> epoch_starts;  // By replica.

        Epoch epoch_before(BrokerId replica, Offset offset) const;
    };

    void on_leader(BecameLeader const& leader);
    void on_append(RecordsAppended const& append);
    void read(RecordBatch const& batch);
    void read_end_of(std::string const& group, std::vector<CoordinatorRecord> const& records);

    std::optional<TopicId> topic_;  // __consumer_offsets
    std::int32_t partitions_{0};
    std::map<std::int32_t, Leader> leaders_;  // By partition.
    std::map<std::int32_t, LogTree> logs_;    // By partition.
    // By group and member: the last epoch that a removed member can have been in.
    std::map<std::pair<std::string, std::string>, std::int32_t> forgotten_;
    std::map<std::string, std::int32_t> epochs_;  // Of groups.
};

}  // namespace odradek::kafka::check
