// Dynamic configurations of topics, brokers (KIP-339, KIP-226) and groups (KIP-848, KAFKA-14511),
// and quotas.
// Source: ConfigurationControlManager, ControllerConfigurationValidator; KAFKA-16540 for what
// eligible leader replicas demand of min.insync.replicas.
#pragma once

#include <vector>

#include "model/base/config/keys.h"
#include "model/base/messages/alter_client_quotas.h"
#include "model/base/messages/incremental_alter_configs.h"
#include "model/kafka/controller/assignment.h"
#include "model/kafka/controller/decision.h"

namespace odradek::kafka {

// `value` is the key's value before and after the operation; null if the key is not set.
Problem apply_config_operation(KafkaVersion version, Scope scope, AlterableConfig const& wanted,
                               std::optional<std::string>& value);

Decision<IncrementalAlterConfigsResponse>
decide_alter_configs(ControllerView const& cluster, IncrementalAlterConfigsRequest const& request,
                     Out& out);

// Quotas of users and client ids (KIP-546). Source: ClientQuotaControlManager.
Decision<AlterClientQuotasResponse>
decide_alter_client_quotas(ControllerView const& cluster, AlterClientQuotasRequest const& request,
                           Out& out);

// Who was eligible under another minimum need not be under this one: a record for each change of
// min.insync.replicas among these, also where a topic begins with one.
void clear_elr_where_needed(ControllerView const& cluster, std::vector<MetadataRecord>& records);

// With eligible leader replicas every node must agree on who is below its minimum: the cluster gets
// a default of min.insync.replicas, and no broker has its own. Said when the feature is turned on,
// and when a cluster begins with it.
void add_elr_safety_records(ControllerView const& cluster, std::vector<MetadataRecord>& records,
                            Out& out);

}  // namespace odradek::kafka
