// Detects consumers that act on a membership that their coordinator no longer has.
#pragma once

#include <cstdint>
#include <map>
#include <string>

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
    void on_commit(sim::Instant time, OffsetCommitted const& commit);
    void on_error(sim::Instant time, ClientError const& error);

    Names const& names_;
    Evidence& evidence_;
    SettingIncidents settings_;
    std::map<std::uint32_t, std::string> group_of_client_;
    std::map<std::string, std::uint32_t> client_of_member_;
    // By group: a member's fatal error, unless a member has received an assignment since.
    std::map<std::string, Incident> fatal_errors_;
};

}  // namespace odradek::kafka::explain
