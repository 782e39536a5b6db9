// Kafka's rules between the keys of tiered storage, and between those of log directories.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/config/check.h"

namespace odradek::kafka {

inline constexpr std::string_view tiered_storage_key = "remote.log.storage.system.enable";

// Whether Kafka passes the key to the storage plug-in, or to the metadata manager's clients.
bool is_remote_plugin_key(std::string_view name);

// The first problem with a topic's new configuration. `before` is empty for a new topic, and
// `server` is the controller's static configuration.
std::optional<ConfigProblem> check_tiered_topic(KafkaVersion version, ConfigMap const& before,
                                                ConfigMap const& topic, ConfigMap const& server);

// The problems that keep a broker from starting.
std::vector<ConfigProblem> check_storage_rules(KafkaVersion version, ConfigMap const& broker);

// Kafka's reason to reject a dynamic update that results in `broker`, or an empty string.
std::string check_storage_update(KafkaVersion version, ConfigMap const& broker);

}  // namespace odradek::kafka
