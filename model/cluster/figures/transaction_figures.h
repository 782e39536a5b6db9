// How long transactions were open: from when their coordinator knew of one until it had told every
// partition how it ends. As long as that may a read_committed consumer have to wait. Counted from
// what coordinators state; nothing here changes a run.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "model/base/observations/any.h"
#include "model/client/latency_histogram.h"
#include "sim/time.h"

namespace odradek::kafka {

class TransactionFigures {
public:
    void see(sim::Instant now, Observation const& fact);

    // Of the transactions of those clients; also of others that had their transactional.id.
    using Wanted = std::function<bool(std::uint32_t client)>;
    LatencyHistogram ended(Wanted const& wanted) const { return times(wanted, std::nullopt); }
    // With what is open still, as long as it is by now.
    LatencyHistogram all(Wanted const& wanted, sim::Instant now) const
    {
        return times(wanted, now);
    }

private:
    struct OfId {
        std::set<std::uint32_t> clients;
        std::optional<sim::Instant> open_since;
        LatencyHistogram ended;
    };

    LatencyHistogram times(Wanted const& wanted, std::optional<sim::Instant> now) const;

    std::map<std::string, OfId> ids_;  // By transactional.id.
};

}  // namespace odradek::kafka
