// The interface to the cause detectors of tiered storage, which are built on first use.
#pragma once

#include <memory>

#include "model/causes/incidents.h"

namespace odradek::kafka::explain {

class TieredIncidents {
public:
    virtual ~TieredIncidents() = default;
    virtual void see(check::Fact const& fact) = 0;
    virtual void attribute(check::Violation const& violation) = 0;  // After the run.
};

std::unique_ptr<TieredIncidents>
make_tiered_incidents(Names const& names, ProtocolSwitches const& switches, Evidence& evidence);

}  // namespace odradek::kafka::explain
