// Lists the settings, variables, mounts and ports of the brokers that the served cluster lacks.
#pragma once

#include "tools/cli/importer/merge/ledger.h"
#include "tools/cli/importer/served/broker_source.h"

namespace odradek::importer {

// Call it after all lookups in `brokers`. The names are safe to print, and leave out the input
// that `ledger` has as a difference. Security settings become differences in `unserved` instead.
Words unused_input(std::vector<BrokerSource> const& brokers, Ledger const& ledger,
                   Ledger& unserved);

}  // namespace odradek::importer
