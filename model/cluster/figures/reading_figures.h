// Measures the end-to-end latency and throughput of consumers. It inspects every record, so it is
// enabled only on demand. It never affects the run.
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
        sim::Instant first;  // The time of the first delivery.
        sim::Instant last;   // The time of the last delivery.
        std::uint64_t records{0};
        std::uint64_t bytes{0};    // Keys and values only.
        LatencyHistogram latency;  // From a record's timestamp to the poll() that returned it.
    };

    explicit ReadingFigures(sim::Instant start_date) : start_date_(start_date) {}

    void observe(sim::Instant now, RecordsConsumed const& consumed);

    // By client.
    std::map<std::uint32_t, Client> const& clients() const { return clients_; }

private:
    sim::Instant start_date_;
    std::map<std::uint32_t, Client> clients_;
};

}  // namespace odradek::kafka
