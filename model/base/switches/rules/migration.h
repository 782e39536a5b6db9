// The switches that model/base/switches/migration.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum MigrationRule : SwitchId {
    next_producer_ids_copied = first_switch_of(SwitchTable::migration),
    deleted_topics_not_copied,
    changes_refused_in_takeover,
    new_driver_compares_zookeeper,
    new_driver_writes_first,
    driver_survives_errors,
    early_leadership_counts,
    quorum_tells_brokers_first,
    added_partitions_told,
    replaced_replicas_deleted,
    shrink_raises_epoch_in_migration,
    quorum_obeyed_in_same_epoch,
    full_requests_remove,
};

}  // namespace odradek::kafka::rule
