// What a fact rests on and what it changes, so that decisions can be followed back through the
// state that they relied on, as a dynamic program slice follows variables (Korel, Laski: Dynamic
// Program Slicing, 1988).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/analysis/explain/saying.h"
#include "model/base/observations/observation.h"
#include "model/base/protocol/types.h"
#include "model/base/words/group.h"
#include "model/base/words/matter.h"
#include "model/cluster/cluster.h"

namespace odradek::kafka::explain {

// How much a step matters to who asks why something went wrong.
enum class Weight : std::uint8_t {
    routine,   // Happens all the time.
    minor,     // Somebody noticed.
    change,    // Somebody has another role or state.
    decision,  // Others follow it.
    turn,      // Something is gone, or is somebody else's.
    deed,      // What was done to the cluster from outside.
};

struct Bearing {
    std::vector<Matter> rests_on;
    std::vector<Matter> changes;
    Weight weight{Weight::routine};
    std::vector<Saying> sayings;  // Of what only those know who have seen it all.
};

// A value; remembers how partitions were registered, to say whose part in them has changed.
class Bearings {
public:
    // Adds what a fact means that `process` has stated. Routine facts change nothing, and what they
    // rest on is added only when they are `asked` for: that is what the question is about which
    // they help to answer, else null.
    void add(Observation const& fact, std::string const& process, Cluster const& cluster,
             std::set<sim::Subject> const* asked, Bearing& to);

private:
    struct Registered {
        BrokerId leader{no_broker};
        std::vector<BrokerId> isr;
    };
    class Reader;

    std::map<TopicPartition, Registered> registered_;
    std::map<std::uint32_t, std::string> transactional_ids_;  // By client.
    std::map<std::string, std::string> members_;              // Of groups, by id: whose they are.
    std::map<std::pair<std::string, TopicPartition>, words::Commit> committed_;  // By group.
    std::set<std::string> assigned_;  // Groups whose coordinator assigns: they count epochs.
};

}  // namespace odradek::kafka::explain
