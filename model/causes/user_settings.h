// The settings of a scenario that differ from their defaults and that a rerun can revert.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "model/causes/experiment.h"
#include "model/scenario/named_subject.h"
#include "model/scenario/scenario.h"

namespace odradek::kafka::explain {

// One key in one place. `apply` reverts it, and leaves a scenario without that place unchanged.
// Each topic of a range has its own settings, with the same `pointer`.
struct UserSetting : Change {
    // The setting describes the application, protects data, or places coordinators. It can cost
    // time or availability, but is reported as a cause only if no other setting is responsible.
    bool is_deliberate{false};
    NamedSubject subject{};       // Empty for a setting of the servers, the network or a quota.
    std::string mechanism{};      // What it controls: "how often a consumer auto-commits".
    std::string default_value{};  // Empty if it has none with a short form.
    // Set if the value makes a periodic task, such as a cleaning or a roll, run more often than the
    // default. Multiplies the period, up to the default.
    std::function<void(Scenario&, std::int64_t factor)> slow_down{};
};

std::vector<UserSetting> user_settings(Scenario scenario);
// The value protects data, or describes the application, as min.insync.replicas=2 does.
bool is_deliberate_value(std::string_view key, std::string_view value);

}  // namespace odradek::kafka::explain
