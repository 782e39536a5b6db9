// Tests the completion times that a broker's machine model computes for requests, without a
// cluster.
#include "model/kafka/machine/broker_machine.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "sim/containers/ref.h"

namespace odradek::tests::broker_machine_test {

using namespace kafka;
using namespace sim::literals;

namespace {

struct Server {
    MachineSpec spec{.cores = 64, .collector = Collector::none};
    ThreadConfig threads{.num_network_threads = 3,
                         .num_io_threads = 8,
                         .queued_max_requests = 500,
                         .queued_max_request_bytes = -1,
                         .num_replica_fetchers = 1,
                         .socket_send_buffer_bytes = -1,
                         .socket_receive_buffer_bytes = -1,
                         .replica_socket_receive_buffer_bytes = -1};
};

// One batch per partition, each with `records` records of 1 KB.
Message produce(std::vector<std::int32_t> const& partitions, std::int32_t records = 1)
{
    ProduceRequest request;
    for (std::int32_t const partition : partitions) {
        RecordBatch batch;
        batch.record_count = records;
        batch.size_bytes = static_cast<std::uint32_t>(61 + records * 1'000);
        request.partitions.push_back(
            {{TopicId{1}, partition}, sim::share<RecordBatch>(std::move(batch))});
    }
    return Message(std::move(request));
}

class Broker {
public:
    explicit Broker(Server const& server = {}) : machine_(server.spec, server.threads, 1)
    {
        machine_.begin_life({});
    }

    // Returns the time at which the request is processed.
    Instant take(Instant at, std::uint32_t connection, Message const& message)
    {
        Arriving input;
        input.kind = sim::InputKind::request;
        input.request = {connection, 1, 0, NodeId{9}};
        input.message = &message;
        input.bytes = wire_size(message);
        return machine_.takes(at, input);
    }
    // Returns the time at which the response is written.
    Instant answer(Instant at, std::uint32_t connection)
    {
        Message const message{ProduceResponse{}};
        return machine_.sends(at, {true, {}, {connection, 1, 0, NodeId{9}}, message, 60});
    }
    // Sends `count` requests sequentially on one connection, and returns their mean duration.
    Duration one_by_one(std::uint32_t connection, Message const& message, std::int64_t count = 100)
    {
        Instant now;
        for (std::int64_t i = 0; i < count; ++i)
            now = answer(take(now, connection, message), connection);
        return (now - Instant{}) / count;
    }
    // Sends all requests at once on separate connections, and returns the time until the last ends.
    Duration at_once(std::vector<Message> const& messages)
    {
        Instant last;
        for (std::size_t i = 0; i < messages.size(); ++i)
            last = std::max(last, take({}, static_cast<std::uint32_t>(i), messages[i]));
        return last - Instant{};
    }
    MachineUse use() const { return machine_.use({}); }

private:
    BrokerMachine machine_;
};

std::vector<Message> requests(int count, bool same_partition)
{
    std::vector<Message> made;
    for (int i = 0; i < count; ++i)
        made.push_back(produce({same_partition ? 0 : i}, 50));
    return made;
}

}  // namespace

// Measured where broker and producer shared two virtual cores with others.
TEST_CASE("a single-record produce request takes 0.35 ms, within 20 %")
{
    Server shared;
    shared.spec.speed_thousandths = 570;
    Duration const each = Broker(shared).one_by_one(1, produce({0}));
    CHECK(each >= 280_us);
    CHECK(each <= 420_us);
}

TEST_CASE("a machine of half the speed takes twice as long")
{
    Server slow;
    slow.spec.speed_thousandths = 500;
    Duration const usual = Broker().one_by_one(1, produce({0}, 16));
    Duration const twice = Broker(slow).one_by_one(1, produce({0}, 16));
    CHECK(twice > usual * 5 / 3);  // The wake-up latency does not scale.
    CHECK(twice <= usual * 2);
}

TEST_CASE("appends to one partition follow one another, however many handlers there are")
{
    Server usual;
    usual.threads.num_network_threads = 32;
    Server more = usual;
    more.threads.num_io_threads = 32;
    Duration const one = Broker(usual).at_once(requests(32, true));
    CHECK(Broker(more).at_once(requests(32, true)) == one);
    // Each partition has its own lock.
    Duration const few = Broker(usual).at_once(requests(32, false));
    CHECK(Broker(more).at_once(requests(32, false)) < few);
    CHECK(few < one);
}

TEST_CASE("threads that are busy together share the cores")
{
    Server small;
    small.spec.cores = 2;
    CHECK(Broker(small).at_once(requests(32, false)) > Broker().at_once(requests(32, false)) * 2);
}

TEST_CASE("when the request queue is full, the connections of a network thread wait for each other")
{
    Server narrow;
    narrow.threads.num_network_threads = 1;
    narrow.threads.num_io_threads = 1;
    Server full = narrow;
    full.threads.queued_max_requests = 1;
    // Another connection's response needs a network thread that is blocked on the full queue.
    auto const answered = [](Server const& server) {
        Broker broker(server);
        broker.at_once(std::vector<Message>(20, produce({0, 1, 2, 3, 4, 5})));
        return broker.answer(Instant{} + 1_us, 100) - Instant{};
    };
    CHECK(answered(full) > answered(narrow) * 2);
}

TEST_CASE("with queued.max.request.bytes a request is read when there is memory for it")
{
    Server tight;
    tight.threads.queued_max_request_bytes = 60'000;
    // The memory limit serializes requests that could otherwise run in parallel.
    CHECK(Broker(tight).at_once(requests(20, false)) > Broker().at_once(requests(20, false)) * 2);
}

TEST_CASE("a broker that was started anew is slow for a minute")
{
    BrokerMachine machine(Server{}.spec, Server{}.threads, 1);
    Message const message = produce({0}, 500);
    auto const takes = [&](Instant at) {
        Arriving input;
        input.kind = sim::InputKind::request;
        input.request = {1, 1, 0, NodeId{9}};
        input.message = &message;
        return machine.takes(at, input) - at;
    };
    machine.begin_life({});
    Duration const warm = takes(Instant{} + 1_s);
    machine.begin_life(Instant{} + 10_s);
    CHECK(takes(Instant{} + 11_s) > warm * 2);
    CHECK(takes(Instant{} + 71_s) == warm);
}

TEST_CASE("requests queued behind a blocked handler each wait for one more slow write")
{
    Server one;
    one.threads.num_io_threads = 1;
    BrokerMachine machine(one.spec, one.threads, 1);
    // Separate partitions avoid lock contention.
    std::vector<Message> const messages = requests(4, false);
    Arriving input;
    input.kind = sim::InputKind::request;
    auto const take = [&](Instant at, std::uint32_t connection) {
        input.request = {connection, 1, 0, NodeId{9}};
        input.message = &messages[connection];
        return machine.takes(at, input);
    };
    Instant const first = take({}, 1);
    machine.blocks(first, first + 5_ms);
    Instant const second = take(first + 1_ms, 2);
    CHECK(second > first + 5_ms);
    CHECK(take(first + 1_ms, 3) > second + 5_ms);
}

TEST_CASE("a handler that waits for the disk holds the lock of the log")
{
    BrokerMachine machine(Server{}.spec, Server{}.threads, 1);
    Message const message = produce({0});
    Arriving input;
    input.kind = sim::InputKind::request;
    input.request = {1, 1, 0, NodeId{9}};
    input.message = &message;
    Instant const done = machine.takes({}, input);
    machine.blocks(done, done + 5_ms);
    input.request.connection = 2;
    CHECK(machine.takes(done, input) > done + 5_ms);
}

}  // namespace odradek::tests::broker_machine_test
