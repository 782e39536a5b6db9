// The settings of a scenario that differ from their defaults and that a rerun can revert.
#pragma once

#include <string>
#include <vector>

#include "model/scenario/scenario.h"

namespace odradek::kafka::explain {

// Equal values of one key are one setting, in however many topics or workloads they are.
struct UserSetting {
    std::string key;  // Kafka's name, or a field of the scenario.
    std::string value;
    std::string place;  // The first place that sets it: "topic orders".
    // The setting describes the application, protects data, or places coordinators. It can cost
    // time or availability, but is reported as a cause only if no other setting is responsible.
    bool is_deliberate{false};
};

std::vector<UserSetting> user_settings(Scenario scenario);
void revert(UserSetting const& setting, Scenario& scenario);

}  // namespace odradek::kafka::explain
