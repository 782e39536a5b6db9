// Detects consumers that act on a membership that their coordinator no longer has.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/explain/incidents.h"
#include "model/explain/setting_incidents.h"
#include "model/observations/groups.h"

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
    void on_commit(sim::Instant time, OffsetCommitted const& commit);
    void on_processed(sim::Instant time, RecordsProcessed const& done);
    void on_error(sim::Instant time, ClientError const& error);

    Names const& names_;
    Evidence& evidence_;
    SettingIncidents settings_;
    std::map<std::uint32_t, std::string> group_of_client_;
    std::map<std::string, std::uint32_t> client_of_member_;
    // By at-most-once client: the offsets of its last successful commit.
    std::map<std::uint32_t, std::vector<CommitOffset>> last_commits_;
    std::set<std::pair<std::uint32_t, TopicPartition>> polled_;  // And not yet processed.
    // By group: a member's fatal error, unless a member has received an assignment since.
    std::map<std::string, Incident> fatal_errors_;
};

}  // namespace odradek::kafka::explain
