// The switches that model/base/switches/broker.cpp describes.
#pragma once

#include "model/base/switches/switches.h"

namespace odradek::kafka::rule {

enum BrokerRule : SwitchId {
    preferred_replica_in_isr = first_switch_of(SwitchTable::broker),
    preferred_replica_unfenced,
    no_recreate_while_dir_offline,
    clean_marker_needs_loaded_logs,
    clean_marker_needs_flushed_logs,
    deletes_where_nothing_cleans,
};

}  // namespace odradek::kafka::rule
