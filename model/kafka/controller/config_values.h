// Validates the config values of admin requests, with Kafka's messages. The validate_* functions
// return an empty string for valid input. Source: ConfigDef, LogConfig, GroupConfig.
#pragma once

#include <optional>
#include <string>

#include "model/base/config/check.h"

namespace odradek::kafka {

// Long.parseLong
std::optional<std::int64_t> parse_java_long(std::string_view text);

std::string unsimulated_config_message(std::string const& name, std::string const& value);

// Compares two valid integers or decimals.
bool is_number_below(std::string_view left, std::string_view right);

// Normalizes a valid value. Also refuses settings whose effect is not simulated.
std::string validate_config_value(KafkaVersion version, Scope scope, std::string const& name,
                                  std::string& value);

std::string validate_group_configs(KafkaVersion version, ConfigMap const& group,
                                   GroupBounds const& server);

}  // namespace odradek::kafka
