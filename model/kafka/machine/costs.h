// What the threads of Kafka take on one core of speed 1, in nanoseconds: fitted to runs of a warm
// Kafka 4.1 on virtual EPYC cores, with records of 100 bytes to 10 KiB in batches of one record to
// 256 KiB; long runs weigh more. Batches decide everything: a request costs as much as 100 KB.
#pragma once

#include <cstdint>

#include "model/base/protocol/codec.h"
#include "sim/time.h"

namespace odradek::kafka::costs {

using sim::Duration;
using sim::Instant;

// What is to be worked on.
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
    std::int64_t kilobyte{0};  // Of 1000 bytes.

    constexpr Duration of(Load const& load) const
    {
        return {request * load.requests + batch * load.batches + record * load.records +
                load.bytes * kilobyte / 1'000};
    }
};

// -- A broker
// A network thread reads a request, and writes its answer.
inline constexpr Cost read_request{.request = 40'000, .kilobyte = 880};
inline constexpr Cost write_answer{.request = 27'000, .kilobyte = 640};
inline constexpr Cost write_fetched{.request = 67'000, .kilobyte = 640};
// A handler: a Produce request outside the locks of logs, and a batch inside. The first append
// takes longer: nothing that it needs is in the core's caches.
inline constexpr Cost produce{.request = 13'000};
inline constexpr Duration first_append{27'000};
inline constexpr Cost append{.batch = 32'000, .record = 75, .kilobyte = 1'000};
// A Fetch request, and what it is answered with, by whoever has something for it.
inline constexpr Cost fetch{.request = 39'000};
inline constexpr Cost find_fetched{.request = 39'000, .kilobyte = 90};
inline constexpr Cost find_consumed{.request = 39'000, .kilobyte = 420};
inline constexpr Cost other_request{.request = 30'000, .kilobyte = 800};
// What a controller with ZooKeeper says of each partition. A new log is a folder with files, two of
// them flushed; one that is deleted gets another name.
inline constexpr Duration take_partition{20'000};
inline constexpr Duration make_log{3'500'000};
inline constexpr Duration delete_log{450'000};
// A follower's fetcher: asks, receives, appends.
inline constexpr Cost ask_leader{.request = 30'000};
inline constexpr Cost receive_fetched{.request = 73'000, .kilobyte = 150};
inline constexpr Cost append_fetched{.batch = 36'000, .kilobyte = 1'200};

// -- Clients
// The thread that calls send(). `record` is also what compressing it takes beside its bytes.
inline constexpr Cost send_record{.batch = 1'300, .record = 420, .kilobyte = 430};
// The sender's thread, for a request and for an answer.
inline constexpr Cost send_batches{
    .request = 33'000, .batch = 12'000, .record = 245, .kilobyte = 970};
inline constexpr Cost take_answer{.request = 15'000};
// The thread in poll().
inline constexpr Cost ask_records{.request = 20'000};
inline constexpr Cost poll_records{
    .request = 40'000, .batch = 4'000, .record = 300, .kilobyte = 1'620};

// Of records before they were compressed, in nanoseconds for 1000 bytes.
struct CodecCost {
    std::int64_t compress{0};
    std::int64_t compress_record{0};  // For each record, whatever its size.
    std::int64_t decompress{0};       // By a consumer.
    std::int64_t validate{0};         // By a broker, which looks into every batch.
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

// How long a thread that slept takes to run, on a core of any speed. When nobody in its process has
// run for a millisecond, the core sleeps deeply, and its caches hold what others needed: so a
// broker answers slower when it has little to do. Fitted to how long whole requests took.
inline constexpr Duration wake_up{30'000};
// When all cores are busy it waits for one that runs, by the statistics of Linux's scheduler.
inline constexpr Duration wake_up_crowded{115'000};
inline constexpr Duration wake_up_deeply{250'000};
inline constexpr Duration deep_sleep{1'000'000};

}  // namespace odradek::kafka::costs
