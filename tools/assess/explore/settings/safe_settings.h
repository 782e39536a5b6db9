// The changes that can make a scenario safer: the candidates for remedies, and for the control with
// which `assess` compares a cluster.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/causes/experiment.h"
#include "model/scenario/named_subject.h"

namespace odradek::cli::explore {

// Some changes are valid only together, as three replicas need three brokers.
struct SafeSetting : kafka::explain::Change {
    enum class Tier : std::uint8_t {
        usual,        // Three replicas across racks, a minimum ISR of 2, acks=all, and so on.
        revert,       // Restores a default of Kafka.
        further,      // Goes beyond the usual settings, as flush.messages=1 does.
        application,  // Removes a property of the application, such as its processing time.
        hardware,     // Only for an exhausted resource; safe_settings() has none.
    };

    Tier tier{Tier::usual};
    std::string price{};            // A cost that runs do not show: "needs more disk space".
    std::string operation{};        // Set if a running cluster needs more than a new value.
    kafka::NamedSubject subject{};  // The topic or workload that has it; otherwise empty.

    std::string text() const { return value.empty() ? key : key + "=" + value; }
};

// One change that makes all of the `parts`. It has the description of the first.
SafeSetting merge_settings(std::vector<SafeSetting> parts);

bool writes_transactions(kafka::Workload const& workload);

// In the order of their tiers. Includes those of user_settings() that weaken no durability.
std::vector<SafeSetting> safe_settings(kafka::Scenario const& scenario);

}  // namespace odradek::cli::explore
