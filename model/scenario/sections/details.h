// Declares the parameters (`with`) of each timeline action.
#pragma once

#include <span>

#include "model/scenario/field.h"

namespace odradek::kafka {

struct DetailsRow {
    Verb verb;
    Alternative is;             // The alternative of Details.
    char const* hint{nullptr};  // If set, `with` is required, and this is the error's hint.
};

std::span<DetailsRow const> details_of_faults();  // Nodes, links, disks and clocks.
std::span<DetailsRow const> details_of_partitions();
std::span<DetailsRow const> details_of_admin();    // Configurations, features, registrations.
std::span<DetailsRow const> details_of_clients();  // Workloads and groups.
std::span<DetailsRow const> details_of_calls();
std::span<DetailsRow const> details_of_requests();
std::span<DetailsRow const> details_of_security();
std::span<DetailsRow const> details_of_storage();  // The remote store and replica moves.

// Returns null if the action has no parameters.
DetailsRow const* details_of(Verb verb);

// Reports an error for a step whose `with` is empty.
void require_some_change(Decoder& decoder, Fields& fields, char const* step, char const* example);

}  // namespace odradek::kafka
