// Tests the thread time that a broker spends on serving fetches and on its replica fetchers.
#include <doctest/doctest.h>

#include <vector>

#include "model/kafka/machine/broker_machine.h"
#include "sim/containers/ref.h"

namespace odradek::tests::fetch_machine_test {

using namespace kafka;
using namespace sim::literals;

namespace {

constexpr Peer leader{NodeId{5}, 1};
constexpr std::int64_t megabyte = 1'000'000;

BatchRef batch(std::int64_t bytes)
{
    RecordBatch made;
    made.record_count = 1;
    made.size_bytes = static_cast<std::uint32_t>(bytes);
    return sim::share<RecordBatch>(std::move(made));
}

TopicPartition partition(std::int32_t number) { return {TopicId{2}, number}; }

// One batch per partition.
Message fetched(std::vector<std::int32_t> const& partitions, std::int64_t bytes)
{
    FetchResponse response;
    for (std::int32_t const number : partitions) {
        FetchPartitionResponse& one = response.partitions.emplace_back();
        one.partition = partition(number);
        one.batches.push_back(batch(bytes));
    }
    return Message(std::move(response));
}

struct Server {
    ThreadConfig threads{.num_network_threads = 1,
                         .num_io_threads = 8,
                         .queued_max_requests = 500,
                         .queued_max_request_bytes = -1,
                         .num_replica_fetchers = 1,
                         .socket_send_buffer_bytes = -1,
                         .socket_receive_buffer_bytes = -1,
                         .replica_socket_receive_buffer_bytes = -1};
    BrokerMachine machine;

    explicit Server(std::int32_t fetchers = 1)
        : machine({.cores = 64, .collector = Collector::none}, with(fetchers), 1)
    {
    }
    ThreadConfig const& with(std::int32_t fetchers)
    {
        threads.num_replica_fetchers = fetchers;
        return threads;
    }
    // Returns the request's completion time.
    Instant take(Instant at, std::uint32_t connection, Message const& message)
    {
        return machine.takes(at, {.kind = sim::InputKind::request,
                                  .request = {connection, 1, 0, NodeId{9}},
                                  .message = &message,
                                  .bytes = 100,
                                  .begun = at});
    }
    // Returns the time at which the fetched records are appended.
    Instant append(Instant at, Message const& response)
    {
        return machine.takes(at, {.kind = sim::InputKind::response,
                                  .peer = leader,
                                  .message = &response,
                                  .bytes = 1'000});
    }
    // Returns the time at which the response is sent.
    Instant answer(Instant at, std::uint32_t connection, Message const& message,
                   std::uint64_t bytes)
    {
        return machine.sends(at, {true, {}, {connection, 1, 0, NodeId{9}}, message, bytes});
    }
};

}  // namespace

TEST_CASE("a follower's fetch waits for an append to what it asks for, a consumer's does not")
{
    ProduceRequest produce;
    produce.partitions.push_back({partition(0), batch(10 * megabyte)});
    FetchRequest fetch;
    fetch.partitions.push_back({.partition = partition(0)});
    Message const consumer(fetch);
    fetch.replica = BrokerId{2};
    Message const follower(fetch);

    Server server;
    Instant const appended = server.take({}, 1, Message(produce));
    CHECK(server.take(Instant{} + 1_ms, 2, consumer) < appended);
    CHECK(server.take(Instant{} + 1_ms, 3, follower) >= appended);
}

TEST_CASE("a fetcher blocked in a write holds the log's lock, so the next append waits")
{
    Server server;
    Instant const done = server.append({}, fetched({0}, 1'000));
    server.machine.blocks(done, done + 20_ms);
    CHECK(server.append(done, fetched({1}, 1'000)) < done + 20_ms);
    CHECK(server.append(done, fetched({0}, 1'000)) > done + 20_ms);
}

TEST_CASE("with more fetchers partitions are appended to side by side")
{
    Message const both = fetched({0, 1}, 10 * megabyte);
    Duration const one_by_one = Server(1).append({}, both) - Instant{};
    Duration const side_by_side = Server(2).append({}, both) - Instant{};
    CHECK(side_by_side * 3 < one_by_one * 2);
}

TEST_CASE("a fetch response with records costs handler time, and an empty one does not")
{
    Server server;
    Message const empty{FetchResponse{}};
    Message const records = fetched({0}, megabyte);
    Duration const handlers = server.machine.use({}).threads[1].busy;
    Instant const without = server.answer({}, 1, empty, 100);
    CHECK(server.machine.use({}).threads[1].busy == handlers);
    CHECK(server.answer(Instant{} + 1_s, 1, records, 100) - 1_s > without);
    CHECK(server.machine.use({}).threads[1].busy > handlers);
}

TEST_CASE("a response larger than the socket buffer takes longer to send")
{
    Server kernel;
    Server small;
    small.threads.socket_send_buffer_bytes = 100'000;
    small.machine = BrokerMachine({.cores = 64, .collector = Collector::none}, small.threads, 1);
    Message const records = fetched({0}, 10 * megabyte);
    CHECK(small.answer({}, 1, records, 10 * megabyte) >
          kernel.answer({}, 1, records, 10 * megabyte) + 2_ms);
}

TEST_CASE("a disk read delays the other connections of its network thread")
{
    Server server;
    server.machine.loads({}, Instant{} + 30_ms);
    server.answer({}, 1, fetched({0}, megabyte), megabyte);
    CHECK(server.answer(Instant{} + 1_ms, 2, Message{FetchResponse{}}, 100) > Instant{} + 30_ms);
}

}  // namespace odradek::tests::fetch_machine_test
