// What a verb takes under "with".
#pragma once

#include <span>

#include "model/scenario/field.h"

namespace odradek::kafka {

struct DetailsRow {
    Verb verb;
    Alternative is;             // Of Details.
    char const* hint{nullptr};  // It must be there; what is said to who left it out.
};

std::span<DetailsRow const> details_of_faults();  // Nodes, links, disks and clocks.
std::span<DetailsRow const> details_of_partitions();
std::span<DetailsRow const> details_of_admin();    // Configurations, features, registrations.
std::span<DetailsRow const> details_of_clients();  // Workloads and groups.
std::span<DetailsRow const> details_of_requests();
std::span<DetailsRow const> details_of_security();
std::span<DetailsRow const> details_of_storage();  // The remote store and replica moves.

// Null: it takes nothing.
DetailsRow const* details_of(Verb verb);

// A step whose `with` is empty is a mistake.
void refuse_no_change(Decoder& decoder, Fields& fields, char const* step, char const* example);

}  // namespace odradek::kafka
