// The stalls that writes to one partition met, whatever caused them: the leader had records above a
// high watermark that did not advance, or a producer got no response from the leader.
//
// A new leader ends all stalls. A producer that still waits for the old one is held up by its own
// request.timeout.ms, which shows in its latency.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/base/observations/clients.h"
#include "model/base/observations/replicas.h"
#include "model/cluster/figures/outages/outage.h"

namespace odradek::kafka {

class WriteStalls {
public:
    void see(sim::Instant now, BecameLeader const& fact);
    void see(sim::Instant now, LogRecovered const& fact);
    void see(sim::Instant now, MaximalIsr const& fact);
    void see(sim::Instant now, RecordsAppended const& fact);
    void see(sim::Instant now, HighWatermarkAdvanced const& fact);
    void see(sim::Instant now, RecordsSent const& fact);
    void see(sim::Instant now, RecordsAcknowledged const& fact);
    void see(sim::Instant now, RecordsFailed const& fact);
    void see(sim::Instant now, ProduceError const& fact);

    // Ends the waits of the producers for which gone(client) is true, and ignores these producers
    // until their next acknowledgement.
    template <class Predicate>
    void drop_producers(sim::Instant now, Predicate&& gone)
    {
        std::erase_if(producers_, [&](ProducerWait& wait) {
            bool const is_gone = gone(wait.client);
            if (is_gone)
                end(wait.since, now, true);
            return is_gone;
        });
    }
    // The wait was imposed by a quota, so it is no outage.
    void excuse(std::uint32_t client);
    // The partition has lost its leader, or was deleted.
    void end_all(sim::Instant now);

    // Including the stalls that still last.
    std::vector<Outage> until(sim::Instant now) const;

private:
    // A producer that the current leader has acknowledged at least once.
    struct ProducerWait {
        std::uint32_t client{0};
        std::uint64_t last_sent{0};  // The first record of its newest batch.
        std::optional<sim::Instant> since{};
    };

    ProducerWait* find(std::uint32_t client);
    void end(std::optional<sim::Instant>& since, sim::Instant now, bool of_producer);

    BrokerId leader_{no_broker};
    Epoch epoch_{no_epoch};
    Offset log_end_{0};
    std::optional<sim::Instant> uncommitted_since_;
    std::vector<BrokerId> replicas_;       // The leader, and every replica that it has waited for.
    std::vector<ProducerWait> producers_;  // By client.
    std::vector<Outage> ended_;
};

}  // namespace odradek::kafka
