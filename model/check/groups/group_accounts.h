// Accounts for every acknowledged record in each consumer group: it was processed, was skipped for
// a named reason, or is unread. An unintended skip violates `lost-processing`.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "model/check/clients/client_history.h"
#include "model/check/groups/group_progress.h"
#include "model/check/storage/removals.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class GroupAccounts {
public:
    void see(Fact const& fact) { progress_.see(fact); }
    // `clients` must have finished.
    void finish(ClusterEnd const& end, ClientHistory const& clients, Removals const& removals,
                Names const& names, Verdicts& verdicts);

    // Returns nullopt if the group has external members.
    std::optional<GroupAccount> of(std::string const& group,
                                   std::set<TopicPartition> const& partitions) const;
    // The records of unintended skips that no member received.
    std::uint64_t never_received(std::string const& group) const;

private:
    GroupProgress progress_;
    std::map<std::string, std::map<TopicPartition, GroupAccount>> accounts_;
    std::map<std::string, std::uint64_t> never_received_;
};

}  // namespace odradek::kafka::check
