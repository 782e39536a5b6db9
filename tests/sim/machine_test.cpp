// Tests the engine's guarantees for processes whose work takes time, and its calls to their machine
// models.
#include "sim/engine/machine.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "sim/engine/engine_impl.h"
#include "tests/support/probe.h"

namespace odradek::tests::machine_test {
namespace {

using namespace sim;
using namespace sim::literals;

// A machine with one worker thread and one sender thread.
struct Machine {
    Duration per_byte{1_ms};
    Duration per_sending{};
    Duration until_timers{};
    Instant free{};
    Instant sender_free{};
    std::vector<std::string> told{};

    Instant takes(Instant now, Arriving<std::string> const& input)
    {
        if (input.kind == InputKind::timer)
            return now + until_timers;
        if (input.kind == InputKind::disconnected)
            return now;
        free = std::max(free, now) + per_byte * static_cast<std::int64_t>(input.bytes);
        return free;
    }
    Instant sends(Instant now, Sending<std::string> const&)
    {
        sender_free = std::max(sender_free, now) + per_sending;
        return sender_free;
    }
    std::size_t busy(Instant now) const { return free > now ? 1 : 0; }
    void set_competing_threads(std::size_t threads)
    {
        told.push_back(fmt::format("{} beside", threads));
    }
    void begin_life(Instant now)
    {
        free = sender_free = now;
        told.push_back(fmt::format("life at {} ms", now.ms()));
    }
    void paused(Instant from, Instant to)
    {
        free = free + (to - from);
        told.push_back(fmt::format("paused from {} to {} ms", from.ms(), to.ms()));
    }
    void loads(Instant now, Instant until)
    {
        told.push_back(fmt::format("loads from {} to {} ms", now.ms(), until.ms()));
    }
    void blocks(Instant now, FileId file, Instant until)
    {
        told.push_back(
            fmt::format("file {} blocks from {} to {} ms", file.value, now.ms(), until.ms()));
    }
};

constexpr std::uint16_t flushes = 7;  // The timer kind that triggers a flush.

// A probe that also records the time of each request.
struct Process : probe::Process {
    std::vector<std::int64_t> times;

    void on_timer(Env const& env, Timer timer, probe::Out& out)
    {
        probe::Process::on_timer(env, timer, out);
        if (timer.kind == flushes)
            out.flush(env.open("log"));
    }
    void on_request(Env const& env, RequestId request, std::string message, probe::Out& out)
    {
        times.push_back(env.now.ms());
        probe::Process::on_request(env, request, std::move(message), out);
    }
    void on_response(Env const& env, Peer peer, std::int32_t correlation, std::string message,
                     probe::Out& out)
    {
        times.push_back(env.now.ms());
        probe::Process::on_response(env, peer, correlation, std::move(message), out);
    }
};

struct Model : probe::Model {
    using Process = machine_test::Process;
    using Machine = machine_test::Machine;

    static Process reborn(Process const&, Process const& dead) { return dead; }
};
using Engine = sim::Engine<Model>;

constexpr NodeId server{0};
constexpr NodeId client{1};
constexpr NodeId other{2};

Instant at(Duration time) { return Instant{} + time; }

void run(Engine& engine, Duration until) { engine.run({.until = at(until)}); }

void ask(Engine& engine, NodeId from, std::vector<std::string> const& texts)
{
    engine.call(from, "asks", [&](Process&, Env const&, probe::Out& out) {
        for (std::string const& text : texts)
            out.send({server}, 0, text);
    });
}

// A server and two clients, on links with 1 ms latency. begin() connects them and runs to 100 ms.
Engine world(DiskQuality const& disk = {})
{
    Engine engine(1);
    engine.network().set_default_quality({.latency = 1_ms});
    for (char const* name : {"server", "client", "other"})
        engine.add_process(engine.add_host(name, "", disk), name, {});
    return engine;
}
void begin(Engine& engine)
{
    for (NodeId const node : {server, client, other})
        engine.start(node);
    engine.run({.until = at(50_ms)});
    for (NodeId const node : {client, other})
        engine.call(node, "connects",
                    [](Process&, Env const&, probe::Out& out) { out.connect({server}); });
    engine.run({.until = at(100_ms)});
}

TEST_CASE("a process answers when its machine has worked on the request, one after the other")
{
    Engine engine = world();
    engine.set_machine(server, {});
    begin(engine);
    ask(engine, client, {"12345"});
    ask(engine, other, {"1234567890"});
    run(engine, 200_ms);
    CHECK(engine.process(server).times == std::vector<std::int64_t>{106, 116});
    CHECK(engine.process(client).times == std::vector<std::int64_t>{107});
    CHECK(engine.process(other).times == std::vector<std::int64_t>{117});
    engine.check_messages();
}

TEST_CASE("sending time delays both the response and the read of the next request")
{
    Engine engine = world();
    engine.set_machine(server, {.per_byte = {}, .per_sending = 3_ms});
    begin(engine);
    ask(engine, client, {"a", "b"});
    run(engine, 200_ms);
    CHECK(engine.process(server).times == std::vector<std::int64_t>{101, 104});
    CHECK(engine.process(client).times == std::vector<std::int64_t>{105, 108});
}

TEST_CASE("processes that share cores know how busy the others are")
{
    Engine engine = world();
    engine.set_machine(server, {});
    engine.set_machine(other, {});
    engine.share_cores({server, other});
    begin(engine);
    ask(engine, other, {"12345"});
    ask(engine, client, {"1234567890"});
    // The server is still busy when the first response arrives, at 107 ms.
    run(engine, 200_ms);
    std::vector<std::string> const& told = engine.machine(other)->told;
    CHECK(std::find(told.begin(), told.end(), "1 beside") != told.end());
    CHECK(engine.machine(server)->told.back() == "0 beside");
}

TEST_CASE("a machine without delays leaves the digest unchanged if no request is parked")
{
    Engine without = world();
    Engine with = world();
    with.set_machine(server, {.per_byte = {}});
    for (Engine* engine : {&without, &with}) {
        begin(*engine);
        ask(*engine, client, {"a", "b"});
        run(*engine, 1_s);
    }
    CHECK(with.digest() == without.digest());
}

TEST_CASE("a disconnect is delivered after the connection's earlier messages")
{
    Engine engine = world();
    engine.set_machine(client, {});
    begin(engine);
    ask(engine, client, {"12345"});
    run(engine, 102_ms);  // The response has arrived, and is processed until 107 ms.
    engine.crash(server);
    run(engine, 200_ms);
    std::vector<std::string> const& log = engine.process(client).log;
    REQUIRE(log.size() == 4);
    CHECK(log[2] == "response 12345");
    CHECK(log[3] == "disconnected 0 closed");
}

TEST_CASE("what a process works on is forgotten when it dies or closes the connection")
{
    Engine engine = world();
    engine.set_machine(server, {});
    engine.set_machine(client, {.per_byte = 10_ms});
    begin(engine);
    ask(engine, client, {"12345"});
    run(engine, 103_ms);
    SUBCASE("dies")
    {
        engine.crash(server);
        engine.check_messages();
        engine.start(server);
        run(engine, 300_ms);
        CHECK(engine.process(server).times.empty());
        CHECK(engine.machine(server)->told ==
              std::vector<std::string>{"life at 0 ms", "life at 103 ms"});
    }
    SUBCASE("closes")
    {
        run(engine, 110_ms);
        engine.call(client, "closes",
                    [](Process&, Env const&, probe::Out& out) { out.close({server}); });
        engine.check_messages();
        run(engine, 300_ms);
        CHECK(engine.process(server).times.size() == 1);
        CHECK(engine.process(client).times.empty());
    }
    engine.check_messages();
}

TEST_CASE("a pause delays a process's work by its duration")
{
    Engine engine = world();
    engine.set_machine(server, {});
    begin(engine);
    ask(engine, client, {"1234567890"});
    run(engine, 105_ms);
    engine.pause(server);
    ask(engine, other, {"12345"});
    run(engine, 155_ms);
    engine.resume(server);
    run(engine, 300_ms);
    CHECK(engine.process(server).times == std::vector<std::int64_t>{161, 166});
    CHECK(engine.machine(server)->told.back() == "paused from 105 to 155 ms");
}

TEST_CASE("a timer that waits for its machine can still be cancelled")
{
    Engine engine = world();
    engine.set_machine(server, {.until_timers = 20_ms});
    begin(engine);
    engine.call(server, "arms", [](Process&, Env const&, probe::Out& out) {
        out.arm({1}, 10_ms);
        out.arm({2}, 10_ms);
    });
    run(engine, 120_ms);
    engine.call(server, "cancels", [](Process&, Env const&, probe::Out& out) { out.cancel({2}); });
    run(engine, 300_ms);
    CHECK(engine.process(server).log == std::vector<std::string>{"start 1", "timer 1.0 at 130 ms"});
}

TEST_CASE("a machine is notified when its handler blocks in a write or a flush")
{
    Engine engine = world({.write = 2_ms, .flush = 5_ms});
    engine.set_machine(server, {});
    begin(engine);
    engine.call(server, "writes", [](Process&, Env const& env, probe::Out& out) {
        FileId const file = env.open("log");
        out.flush(file);
        out.read(file, 0);  // A read does not block this thread.
    });
    CHECK(engine.machine(server)->told.back() == "file 0 blocks from 100 to 105 ms");
}

TEST_CASE("a flush from a timer blocks no handler thread")
{
    Engine engine = world({.flush = 5_ms});
    engine.set_machine(server, {});
    begin(engine);
    engine.call(server, "arms",
                [](Process&, Env const&, probe::Out& out) { out.arm({flushes}, 10_ms); });
    run(engine, 200_ms);
    CHECK(engine.process(server).log.back() == "timer 7.0 at 110 ms");
    CHECK(engine.machine(server)->told == std::vector<std::string>{"life at 0 ms"});
}

TEST_CASE("a page cache miss delays the response and is reported to the machine")
{
    Engine engine = world({.read = 7_ms});
    engine.set_machine(server, {.per_byte = {}});
    engine.disk(engine.host_of(server)).set_page_cache({.memory = 1'000'000});
    begin(engine);
    engine.process(server).answers = false;
    ask(engine, client, {"old", "and again"});
    for (Duration const then : {110_ms, 150_ms}) {
        run(engine, then);
        engine.call(server, "answers", [](Process& process, Env const& env, probe::Out& out) {
            out.load(env.open("log"), 0, 100);
            out.reply(process.asked.back(), "data");
        });
    }
    run(engine, 200_ms);
    CHECK(engine.process(client).times == std::vector<std::int64_t>{118, 151});
    CHECK(engine.machine(server)->told.back() == "loads from 110 to 117 ms");
}

TEST_CASE("a copy of a world with machines runs on independently, to the same end")
{
    Engine engine = world();
    engine.set_machine(server, {});
    begin(engine);
    ask(engine, client, {"12345", "123"});
    run(engine, 103_ms);
    Engine copy = engine;
    run(engine, 1_s);
    CHECK(copy.process(server).times.empty());
    run(copy, 1_s);
    CHECK(copy.digest() == engine.digest());
    CHECK(copy.process(client).times == engine.process(client).times);
}

}  // namespace
}  // namespace odradek::tests::machine_test
