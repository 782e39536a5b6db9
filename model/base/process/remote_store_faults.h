// The remote store, as the `remote-store` action sees it.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/base/process/extension_process.h"
#include "model/scenario/action.h"

namespace odradek::kafka {

class RemoteStoreFaults : public ExtensionProcess {
public:
    // Affects the calls of `brokers`. Returns the fault's number.
    virtual std::uint32_t add_fault(RemoteStoreDetails const& details, std::vector<NodeId> brokers,
                                    std::uint32_t step) = 0;
    virtual void end_fault(std::uint32_t number) = 0;
    // Ends the faults of a step, or of all steps, for some brokers, or for all if none is given.
    virtual void heal(std::vector<NodeId> const& brokers, std::optional<std::uint32_t> step) = 0;
};

}  // namespace odradek::kafka
