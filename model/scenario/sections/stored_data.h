// The data with which a topic starts: the sizes that follow from its `stored` field, and the checks
// of that field against the whole scenario.
#pragma once

#include <cstdint>
#include <vector>

#include "model/scenario/scenario.h"

namespace odradek::kafka {

class Decoder;

// The log of one partition at the start of a run.
struct StoredLayout {
    std::int64_t records{0};
    std::int64_t segment_records{1};  // The last segment can have fewer.

    std::int64_t segments() const { return (records + segment_records - 1) / segment_records; }
};

// The layouts of all partitions of a topic that has stored data.
std::vector<StoredLayout> stored_layouts(Scenario const& scenario, Topic const& topic);

bool has_stored_data(Scenario const& scenario);

// Derives the omitted fields, and refuses the features that cannot handle stored records.
void resolve_stored_data(Decoder& decoder);

}  // namespace odradek::kafka
