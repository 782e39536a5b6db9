// The observations of a real run in order of time, as judges want them. Of a record in a log it is
// known only between which two looks it came there; what else is known says more: who acknowledges
// it has it, and so has whoever is elected with it.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/time.h"
#include "tools/real/verdict/journal_facts.h"

namespace odradek::cli {

struct OrderedFact {
    sim::Instant at;
    std::uint64_t event{0};  // From 1; the same for all that is said at once.
    kafka::Observation is;
};

// Until `end`. Adds who became leader, and where its log ended then.
std::vector<OrderedFact> facts_in_order(std::vector<Journal::Facts::Stated> stated,
                                        std::map<Journal::Facts::Reign, std::int64_t> const& reigns,
                                        RecordsOnDisk const& records, sim::Instant end);

}  // namespace odradek::cli
