// Tests a broker's machine model under heap pressure, and when its thread pools are resized.
#include <doctest/doctest.h>

#include <optional>
#include <vector>

#include "model/kafka/machine/broker_machine.h"
#include "sim/containers/ref.h"

namespace odradek::tests::heap_test {

using namespace kafka;
using namespace sim::literals;

namespace {

constexpr std::int64_t megabyte = 1'000'000;

struct Server {
    ThreadConfig threads{.num_network_threads = 3,
                         .num_io_threads = 8,
                         .queued_max_requests = 500,
                         .queued_max_request_bytes = -1,
                         .num_replica_fetchers = 1,
                         .socket_send_buffer_bytes = -1,
                         .socket_receive_buffer_bytes = -1,
                         .replica_socket_receive_buffer_bytes = -1};
    BrokerMachine machine{{.cores = 2, .heap_bytes = 256 * megabyte}, threads, 1};

    // Returns the completion time of a produce request of that size.
    Instant take(Instant at, std::uint32_t connection, std::int64_t bytes,
                 std::optional<Instant> begun = {})
    {
        ProduceRequest request;
        RecordBatch batch;
        batch.record_count = 1;
        batch.size_bytes = static_cast<std::uint32_t>(bytes);
        auto const partition = static_cast<std::int32_t>(connection);
        request.partitions.push_back(
            {{TopicId{1}, partition}, sim::share<RecordBatch>(std::move(batch))});
        Message const message(std::move(request));
        Arriving input;
        input.kind = sim::InputKind::request;
        input.request = {connection, 1, 0, NodeId{9}};
        input.message = &message;
        input.bytes = static_cast<std::uint64_t>(bytes);
        input.begun = begun.value_or(at);
        return machine.takes(at, input);
    }
};

// Counts the collections during ten seconds of small requests.
std::int64_t collections(std::int64_t kept)
{
    Server server;
    server.machine.keep(kept);
    for (Instant now; now < Instant{} + 10_s; now = now + 1_ms)
        server.take(now, 1, 16'000);
    return server.machine.use(Instant{} + 10_s).collections;
}

}  // namespace

TEST_CASE("the fuller the heap, the more often garbage is collected")
{
    CHECK(collections(150 * megabyte) < collections(240 * megabyte));
    CHECK(collections(240 * megabyte) < collections(250 * megabyte));
}

TEST_CASE("a garbage collection delays requests in progress")
{
    Server collects;
    Server never;
    never.machine = BrokerMachine(
        {.cores = 2, .heap_bytes = 256 * megabyte, .collector = Collector::none}, never.threads, 1);
    auto const second = [](Server& server) {
        server.take({}, 1, 10 * megabyte);
        return server.take(Instant{} + 1_ms, 1, 3 * megabyte);  // It waits for the log.
    };
    CHECK(second(collects) > second(never) + 5_ms);
}

TEST_CASE("an allocation without contiguous space waits for a compacting collection")
{
    Server server;
    server.machine.keep(150 * megabyte);
    CHECK(server.take({}, 1, 40 * megabyte) < Instant{} + 150_ms);
    CHECK(server.machine.use(Instant{} + 1_s).paused < 100_ms);
    CHECK(server.take(Instant{} + 1_s, 1, 60 * megabyte) > Instant{} + 1'190_ms);
    CHECK(server.machine.out_of_memory() == 0);
}

TEST_CASE("running out of memory blocks one network thread, and the others continue")
{
    Server server;
    server.machine.keep(187 * megabyte);
    Instant const later = Instant{} + 3600_s;
    CHECK(server.take({}, 1, 80 * megabyte) > later);
    CHECK(server.machine.out_of_memory() == 1);
    CHECK(server.take(Instant{} + 5_s, 2, 1'000) < Instant{} + 6_s);
    CHECK(server.take(Instant{} + 5_s, 3, 1'000) < Instant{} + 6_s);
    // The fourth connection has the first one's thread.
    CHECK(server.take(Instant{} + 10_s, 4, 1'000) > later);
    // The allocation is retried, which pauses all threads.
    CHECK(server.machine.out_of_memory() == 2);
    CHECK(server.take(Instant{} + 10_s, 2, 1'000) > Instant{} + 10'300_ms);

    server.machine.begin_life(Instant{} + 20_s);
    CHECK(server.take(Instant{} + 20_s, 1, 1'000) < Instant{} + 21_s);
}

TEST_CASE("completed requests release their memory")
{
    Server server;
    server.machine.keep(150 * megabyte);
    for (Instant now; now < Instant{} + 20_s; now = now + 1_s)
        server.take(now, 1, 45 * megabyte);
    CHECK(server.machine.out_of_memory() == 0);
    // Three at a time.
    for (std::uint32_t connection = 1; connection < 4; ++connection)
        server.take(Instant{} + 30_s, connection, 45 * megabyte);
    CHECK(server.machine.out_of_memory() != 0);
}

TEST_CASE("a slowly arriving request occupies the heap from its first byte")
{
    Server server;
    server.machine.keep(150 * megabyte);
    Server limited;
    limited.threads.queued_max_request_bytes = 40 * megabyte;
    limited.machine = BrokerMachine({.cores = 2, .heap_bytes = 256 * megabyte}, limited.threads, 1);
    limited.machine.keep(150 * megabyte);
    // The requests arrive in turn, each after a transfer of one second.
    for (Server* const one : {&server, &limited})
        for (std::uint32_t connection = 1; connection < 4; ++connection)
            one->take(Instant{} + 1_s + connection * 300_ms, connection, 45 * megabyte,
                      Instant{} + connection * 300_ms);
    CHECK(server.machine.out_of_memory() == 1);
    CHECK(limited.machine.out_of_memory() == 0);
}

TEST_CASE("added request handlers take effect immediately")
{
    auto const last = [](std::int32_t handlers) {
        Server server;
        server.threads.num_io_threads = 1;
        server.machine.set_threads({}, server.threads);
        server.threads.num_io_threads = handlers;
        server.machine.set_threads(Instant{} + 1_s, server.threads);
        Instant done;
        for (std::uint32_t connection = 0; connection < 16; ++connection)
            done = std::max(done, server.take(Instant{} + 1_s, connection, 100'000));
        return done;
    };
    CHECK(last(2) < last(1));
}

TEST_CASE("removing a network thread closes its connections")
{
    Server server;
    for (std::uint32_t connection = 1; connection <= 6; ++connection)
        server.take({}, connection, 1'000);
    server.threads.num_network_threads = 2;
    std::vector<RequestId> const closed =
        server.machine.set_threads(Instant{} + 1_s, server.threads);
    REQUIRE(closed.size() == 2);
    CHECK(closed[0].connection == 3);
    CHECK(closed[1].connection == 6);
    server.threads.num_network_threads = 4;
    CHECK(server.machine.set_threads(Instant{} + 1_s, server.threads).empty());
}

}  // namespace odradek::tests::heap_test
