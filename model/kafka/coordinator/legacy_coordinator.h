// The group coordinator that Kafka 4.0 removed, which writes through ReplicaManager.appendRecords.
// Source: kafka.coordinator.group.GroupMetadataManager (appendForGroup, cleanupGroupMetadata).
#pragma once

#include <algorithm>
#include <cstdint>

#include "model/base/config/server_config.h"
#include "model/base/versions/version.h"
#include "model/kafka/coordinator/coordinator.h"

namespace odradek::kafka {

// Whether Kafka would run kafka.coordinator.group.GroupCoordinator.
inline bool has_legacy_coordinator(KafkaVersion version, BrokerConfig const& config)
{
    return version < KafkaVersion{4, 0} && !config.group_consumer_protocol;
}

inline bool is_legacy_coordinator(Coordinator::Kind const& kind, CoordinatorContext const& at)
{
    return kind.type == CoordinatorType::group && has_legacy_coordinator(at.version, at.config);
}

// The legacy coordinator appends commits and group metadata with offsets.commit.required.acks=-1,
// so they are refused below min.insync.replicas. Its tombstones bypass that check.
inline std::int16_t required_acks(Coordinator::Kind const& kind, CoordinatorContext const& at,
                                  RecordBatch const& batch)
{
    if (!is_legacy_coordinator(kind, at))
        return kind.acks;
    bool const only_deletes =
        std::ranges::none_of(coordinator_records_of(batch)->records,
                             [](CoordinatorRecord const& record) { return bool{record.value}; });
    return only_deletes ? 1 : -1;
}

}  // namespace odradek::kafka
