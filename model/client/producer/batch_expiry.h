// When a batch without an outcome expires.
#pragma once

#include "model/base/config/client_config.h"
#include "model/client/producer/producer_batch.h"

namespace odradek::kafka {

// librdkafka looks for expired records and requests at this interval.
inline constexpr Duration librdkafka_scan_interval{1'000'000'000};

inline Instant expiry_of(Instant created, ProducerConfig const& config)
{
    Instant const deadline = created + config.delivery_timeout;
    if (!config.is_librdkafka)
        return deadline;
    std::int64_t const scans = (deadline.ns - 1) / librdkafka_scan_interval.ns + 1;
    return Instant{} + librdkafka_scan_interval * scans;
}

inline Instant expiry_of(ProducerBatch const& batch, ProducerConfig const& config)
{
    return expiry_of(batch.created, config);
}

}  // namespace odradek::kafka
