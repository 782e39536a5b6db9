// How old records were when consumers were given them, and how fast they came. It looks at every
// record, so only where somebody asks; nothing here changes a run.
#pragma once

#include <cstdint>
#include <map>

#include "model/base/observations/clients.h"
#include "model/client/latency_histogram.h"
#include "sim/time.h"

namespace odradek::kafka {

class ReadingFigures {
public:
    struct Client {
        sim::Instant first;  // When it was given its first records,
        sim::Instant last;   // and its last ones.
        std::uint64_t records{0};
        std::uint64_t bytes{0};    // Of keys and values.
        LatencyHistogram latency;  // From the timestamp of a record to the poll() that gave it.
    };

    explicit ReadingFigures(sim::Instant start_date) : start_date_(start_date) {}

    void see(sim::Instant now, RecordsConsumed const& consumed);

    // By client.
    std::map<std::uint32_t, Client> const& clients() const { return clients_; }

private:
    sim::Instant start_date_;
    std::map<std::uint32_t, Client> clients_;
};

}  // namespace odradek::kafka
