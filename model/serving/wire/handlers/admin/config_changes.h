// Forwards changes of configs or quotas, and merges the results with the broker's own refusals.
#pragma once

#include "model/base/messages/incremental_alter_configs.h"
#include "model/serving/wire/handlers/admin/forwarding.h"

namespace odradek::kafka::serving {

struct ConfigChange {
    AlterConfigsResource resource;
    Problem problem;  // A change that already has one is not forwarded.
};

// Calls `then` with the outcome of each change, in order.
void forward_config_changes(Call& call, std::vector<ConfigChange> changes, bool validate_only,
                            std::function<void(Call&, std::vector<Problem> const&)> then);

}  // namespace odradek::kafka::serving
