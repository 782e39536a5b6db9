// Detects consumers that act on a membership that their coordinator no longer has, and commits that
// reach a new coordinator late. Adds each case to the Evidence (incidents.h).
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/base/observations/groups.h"
#include "model/causes/incidents.h"
#include "model/causes/setting_incidents.h"

namespace odradek::kafka::explain {

class GroupIncidents {
public:
    GroupIncidents(Names const& names, Evidence& evidence)
        : names_(names), evidence_(evidence), settings_(names, evidence)
    {
    }
    void see(check::Fact const& fact);
    void finish();

private:
    // The commits of one member for one partition, within one generation.
    struct CommitSeries {
        OffsetCommitted highest;
        sim::Instant first_applied;
    };

    // A commit that overwrote a higher offset. Its incident lasts until the group has committed the
    // overwritten offset again.
    struct LateCommit {
        OffsetCommitted overwritten;
        std::size_t incident{0};
    };

    void find_late_commit(sim::Instant time, OffsetCommitted const& commit, std::uint32_t client);
    void on_commit(sim::Instant time, OffsetCommitted const& commit);
    void on_error(sim::Instant time, ClientError const& error);

    Names const& names_;
    Evidence& evidence_;
    SettingIncidents settings_;
    std::map<std::uint32_t, std::string> group_of_client_;
    std::map<std::string, std::uint32_t> client_of_member_;
    std::map<std::pair<std::uint32_t, TopicPartition>, CommitSeries> commits_;  // By client.
    std::map<std::pair<std::uint32_t, TopicPartition>, sim::Instant> position_set_;
    std::map<std::pair<std::string, TopicPartition>, OffsetCommitted> last_commits_;  // By group.
    std::vector<LateCommit> late_commits_;
    // By group: a member's fatal error, unless a member has received an assignment since.
    std::map<std::string, Incident> fatal_errors_;
};

}  // namespace odradek::kafka::explain
