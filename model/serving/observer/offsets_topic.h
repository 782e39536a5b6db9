// Follows the elections of __consumer_offsets, to tell when a group's coordinator may legitimately
// have old state.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "model/check/groups/group_coordinators.h"

namespace odradek::kafka::serving {

class OffsetsTopic {
public:
    void observe(Observation const& observation);

    check::GroupCoordinators const& coordinators() const { return coordinators_; }
    std::optional<TopicPartition> partition_of(std::string const& group) const;
    bool had_unclean_election(std::string const& group) const;
    // True while the high watermark is below the log end with which the coordinator was elected.
    bool is_catching_up(std::string const& group) const;

private:
    check::GroupCoordinators coordinators_;
    std::optional<TopicId> topic_;
    std::set<TopicPartition> uncleanly_elected_;
    std::map<TopicPartition, BecameLeader> catching_up_;
};

}  // namespace odradek::kafka::serving
