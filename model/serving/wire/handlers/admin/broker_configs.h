// A broker validates a change of its own or the cluster's dynamic configs before it forwards it.
// Source: ConfigAdminManager.validateBrokerConfigChange, DynamicBrokerConfig.validate.
#pragma once

#include "model/base/messages/incremental_alter_configs.h"
#include "model/serving/wire/handlers/admin/forwarding.h"

namespace odradek::kafka::serving {

Problem check_broker_config_change(Call const& call, AlterConfigsResource const& change);

}  // namespace odradek::kafka::serving
