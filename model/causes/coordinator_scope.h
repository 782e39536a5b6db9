// Tracks the producers, groups and partitions of each transactional ID, and the partitions of the
// coordinators' topics. They limit the violations that a coordinator's failure can explain.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "model/check/history.h"

namespace odradek::kafka::explain {

class CoordinatorScope {
public:
    void see(check::Fact const& fact);

    // Whether a wrong or missing marker of this transactional ID can have led to the violation.
    bool transaction_affects(std::string const& id, check::Violation const& violation) const;
    // Whether lost state in this partition of __transaction_state can have led to the violation.
    bool transaction_log_affects(TopicPartition log, check::Violation const& violation) const;
    // The same for __consumer_offsets.
    bool group_log_affects(TopicPartition log, check::Violation const& violation) const;
    // The same for __share_group_state.
    bool share_log_affects(TopicPartition log, check::Violation const& violation) const;
    // Whether this partition of a coordinator's topic can hold the key.
    bool stores(TopicPartition log, std::string const& key) const;
    // Empty if the violation involves no known group.
    std::string group_of(check::Subject const& subject) const;

private:
    struct Owner {
        std::set<std::uint32_t> clients;
        std::set<ProducerId> producers;
    };

    bool commits_for(Owner const& owner, std::string const& group) const;

    std::map<std::string, Owner> owners_;  // By transactional ID.
    std::map<std::uint32_t, std::string> group_of_client_;
    std::set<std::pair<ProducerId, std::string>> committed_groups_;
    std::set<std::pair<ProducerId, TopicPartition>> written_partitions_;
    std::map<TopicId, std::int32_t> partition_counts_;
};

}  // namespace odradek::kafka::explain
