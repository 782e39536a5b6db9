// The CPU costs of Kafka's threads in nanoseconds, on one core of speed 1. They are fitted to runs
// of a warm Kafka 4.1 on virtual EPYC cores, with records of 100 bytes to 10 KiB in batches of one
// record to 256 KiB; long runs weigh more. Batching dominates: a request costs as much as 100 KB.
//
// Recompression on a broker costs the same as compression in a producer; it was not fitted
// separately.
#pragma once

#include <cstdint>

#include "model/base/protocol/codec.h"
#include "sim/time.h"

namespace odradek::kafka::costs {

using sim::Duration;
using sim::Instant;

// An amount of work.
struct Load {
    std::int64_t requests{1};
    std::int64_t batches{0};
    std::int64_t records{0};
    std::int64_t bytes{0};
};

struct Cost {
    std::int64_t request{0};
    std::int64_t batch{0};
    std::int64_t record{0};
    std::int64_t kilobyte{0};  // Per 1000 bytes.

    constexpr Duration of(Load const& load) const
    {
        return {request * load.requests + batch * load.batches + record * load.records +
                load.bytes * kilobyte / 1'000};
    }
};

// -- Brokers
// A network thread reads a request and writes its response.
inline constexpr Cost read_request{.request = 40'000, .kilobyte = 880};
inline constexpr Cost write_response{.request = 27'000, .kilobyte = 640};
inline constexpr Cost write_fetched{.request = 67'000, .kilobyte = 640};
// A handler processes a Produce request outside the log locks, and appends each batch under a lock.
// The first append takes longer because the CPU caches are cold.
inline constexpr Cost produce{.request = 13'000};
inline constexpr Duration first_append{27'000};
inline constexpr Cost append{.batch = 32'000, .record = 75, .kilobyte = 1'000};
// Handling a Fetch request, and reading its records in the thread that completes it.
inline constexpr Cost fetch{.request = 39'000};
inline constexpr Cost read_for_follower{.request = 39'000, .kilobyte = 90};
inline constexpr Cost read_for_consumer{.request = 39'000, .kilobyte = 420};
inline constexpr Cost other_request{.request = 30'000, .kilobyte = 800};
// The cost per partition of a ZooKeeper controller's requests. Creating a log creates a directory
// and its files, and flushes two of them. Deleting a log renames it.
inline constexpr Duration update_partition{20'000};
inline constexpr Duration create_log{3'500'000};
inline constexpr Duration delete_log{450'000};
// A follower's fetcher sends a fetch, receives the response and appends it.
inline constexpr Cost send_replica_fetch{.request = 30'000};
inline constexpr Cost receive_fetched{.request = 73'000, .kilobyte = 150};
inline constexpr Cost append_fetched{.batch = 36'000, .kilobyte = 1'200};

// -- Clients
// The thread that calls send(). See CodecCost for the additional cost of compression.
inline constexpr Cost send_record{.batch = 1'300, .record = 420, .kilobyte = 430};
// The sender thread, per request and per response.
inline constexpr Cost send_batches{
    .request = 33'000, .batch = 12'000, .record = 245, .kilobyte = 970};
inline constexpr Cost receive_response{.request = 15'000};
// The thread in poll().
inline constexpr Cost send_consumer_fetch{.request = 20'000};
inline constexpr Cost poll_records{
    .request = 40'000, .batch = 4'000, .record = 300, .kilobyte = 1'620};

// In nanoseconds per 1000 uncompressed bytes.
struct CodecCost {
    std::int64_t compress{0};
    std::int64_t compress_record{0};  // For each record, whatever its size.
    std::int64_t decompress{0};       // By a consumer.
    std::int64_t validate{0};         // By a broker, which validates every batch.
};
constexpr CodecCost cost_of(Codec codec)
{
    switch (codec) {
    case Codec::none:
        return {};
    case Codec::gzip:
        return {23'800, 240, 3'000, 3'000};
    case Codec::snappy:
        return {1'960, 240, 1'050, 600};
    case Codec::lz4:
        return {1'860, 240, 570, 330};
    case Codec::zstd:
        return {5'260, 240, 1'030, 1'800};
    }
    return {};
}

// The wake-up latency of a sleeping thread, independent of core speed. After a millisecond without
// activity in the process, the core is in deep sleep and its caches are cold, so a lightly loaded
// broker responds more slowly. Fitted to total request latencies.
inline constexpr Duration wake_up{30'000};
// The latency when all cores are busy, from the statistics of Linux's scheduler.
inline constexpr Duration wake_up_contended{115'000};
inline constexpr Duration wake_up_from_deep_sleep{250'000};
inline constexpr Duration deep_sleep{1'000'000};

}  // namespace odradek::kafka::costs
