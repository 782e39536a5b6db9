// Tests how the engine executes disk effects, and the sends that follow them.
#include <algorithm>
#include <cstdint>

#include <doctest/doctest.h>

#include "tests/sim/probe_pair.h"
#include "tests/sim/text_blob.h"

namespace odradek::sim {
namespace {

using namespace literals;
using probe::at;
using probe::Log;
using probe::Pair;

TEST_CASE("what is sent after disk work waits for it, what is sent before does not")
{
    Pair pair;
    pair.connect(pair.a, pair.b);
    pair.log(pair.b);
    pair.has(pair.a, [](auto&, Env const& env, probe::Out& out) {
        FileId const file = env.open("file");
        out.send({NodeId{1}, 0}, 0, "before");
        out.append(file, test::text("x"));
        out.flush(file, true);
        out.send({NodeId{1}, 0}, 1, "after");
    });
    Instant const begin = pair.engine.now();
    pair.engine.run({.until = begin + 2_ms});
    CHECK(pair.log(pair.b) == Log{"request before"});
    pair.log(pair.a);
    pair.engine.run({.until = begin + 9_ms});
    CHECK(pair.log(pair.a) == Log{});
    pair.engine.run({.until = begin + 10_ms});
    CHECK(pair.log(pair.a) == Log{"flushed 0"});
    pair.engine.run({.until = begin + 11_ms});
    CHECK(pair.log(pair.b) == Log{"request after"});
}

TEST_CASE("a process is notified when its disk read completes")
{
    Pair pair;
    pair.has(pair.a, [](auto&, Env const& env, probe::Out& out) {
        FileId const file = env.open("file");
        out.append(file, test::text("x"));
        out.read(file, 1);
    });
    pair.log(pair.a);
    Instant const begin = pair.engine.now();
    pair.engine.run({.until = begin + 2_ms});
    pair.log(pair.a);
    pair.engine.run({.until = begin + 3_ms});
    CHECK(pair.log(pair.a) == Log{"read 0"});
}

TEST_CASE("one handler can remove and recreate a file")
{
    Pair pair;
    pair.has(pair.a, [](auto&, Env const& env, probe::Out& out) {
        FileId const file = env.open("file");
        out.append(file, test::text("old"));
        out.remove(file);
        out.create(file);
        out.append(file, test::text("new"));
        out.rename(file, "other");
    });
    pair.engine.run({.until = pair.engine.now() + 1_ms});
    Disk const& disk = pair.engine.disk(HostId{0});
    REQUIRE(disk.find("other"));
    CHECK(test::text_of(disk.extents(*disk.find("other"))) == "new");
    CHECK_FALSE(disk.find("file"));
}

TEST_CASE("a disk error drops requests after it and what concerns the same file, and only those")
{
    Pair pair;
    pair.connect(pair.a, pair.b);
    pair.log(pair.a);
    pair.log(pair.b);
    pair.engine.disk(pair.engine.host_of(pair.a)).add_fault(pair.engine.now(), {.full = true});
    pair.has(pair.a, [](auto&, Env const& env, probe::Out& out) {
        FileId const file = env.open("file");
        out.send({NodeId{1}, 0}, 0, "before");
        out.append(file, test::text("x"));
        out.flush(file, true);
        out.send({NodeId{1}, 0}, 1, "after");
        out.arm({1}, 1_ms);
        out.flush(env.open("other"), true);
    });
    pair.until(1_s);
    Log const log = pair.log(pair.a);
    CHECK(log.size() == 4);
    for (char const* line : {"file 0: no space left", "flushed 1", "response before"})
        CHECK(std::find(log.begin(), log.end(), line) != log.end());
    CHECK(pair.log(pair.b) == Log{"request before"});
    pair.engine.check_messages();
}

TEST_CASE("a disk error before a response closes the client's connection")
{
    Pair pair;
    pair.connect(pair.a, pair.b);
    pair.has(pair.b, [](auto& process, Env const&, probe::Out&) { process.answers = false; });
    pair.send(pair.a, pair.b, "keep this");
    pair.until(50_ms);
    pair.log(pair.a);
    pair.log(pair.b);
    pair.engine.disk(pair.engine.host_of(pair.b)).add_fault(pair.engine.now(), {.full = true});
    pair.has(pair.b, [](auto& process, Env const& env, probe::Out& out) {
        out.append(env.open("file"), test::text("x"));
        out.reply(process.asked.at(0), "kept");
    });
    pair.until(1_s);
    CHECK(pair.log(pair.a) == Log{"disconnected 1 closed"});
    pair.engine.check_messages();
}

TEST_CASE("while a disk is stalled what depends on it waits, and a connection keeps its order")
{
    Pair pair;
    pair.connect(pair.a, pair.b);
    HostId const host = pair.engine.host_of(pair.a);
    Disk& disk = pair.engine.disk(host);
    std::uint32_t const stall = disk.add_fault(pair.engine.now(), {.stalled = true});
    pair.has(pair.a, [](auto&, Env const& env, probe::Out& out) {
        FileId const file = env.open("file");
        out.append(file, test::text("x"));
        out.flush(file, true);
        out.send({NodeId{1}, 0}, 0, "first");
        out.connect({NodeId{1}, 1});
        out.arm({1}, 10_ms);
    });
    pair.send(pair.a, pair.b, "second");  // Independent of the disk, but queued behind it.
    pair.log(pair.a);
    pair.log(pair.b);
    pair.until(500_ms);
    CHECK(pair.log(pair.a) == Log{"timer 1.0 at 16 ms"});
    CHECK(pair.log(pair.b).empty());
    SUBCASE("it goes on when the stall ends")
    {
        pair.engine.remove_disk_fault(host, stall);
        pair.until(1_s);
        CHECK(pair.log(pair.a) ==
              Log{"flushed 0", "response first", "connected 1", "response second"});
        CHECK(pair.log(pair.b) == Log{"request first", "request second"});
    }
    SUBCASE("a device lost during the stall is reported once, and other effects proceed")
    {
        disk.add_fault(pair.engine.now(), {.gone = true});
        pair.engine.remove_disk_fault(host, stall);
        pair.until(1_s);
        // The request depended on the disk write, but the connection attempt did not.
        CHECK(pair.log(pair.a) == Log{"file 0: device gone", "connected 1", "response second"});
        CHECK(pair.log(pair.b) == Log{"request second"});
    }
    SUBCASE("nothing of it is left when the process dies")
    {
        pair.engine.crash(pair.a);
        pair.engine.start(pair.a);
        pair.engine.remove_disk_fault(host, stall);
        pair.until(1_s);
        CHECK(pair.log(pair.a) == Log{"start 2"});
        CHECK(pair.log(pair.b).empty());
    }
    CHECK(pair.engine.messages_under_way() == 0);
    pair.engine.check_messages();
}

TEST_CASE("an operation that fails on a stalled disk is told when the stall ends")
{
    Pair pair;
    HostId const host = pair.engine.host_of(pair.a);
    Disk& disk = pair.engine.disk(host);
    pair.log(pair.a);
    std::uint32_t const stall = disk.add_fault(pair.engine.now(), {.stalled = true, .full = true});
    pair.has(pair.a, [](auto&, Env const& env, probe::Out& out) {
        out.append(env.open("file"), test::text("x"));
    });
    pair.until(500_ms);
    CHECK(pair.log(pair.a).empty());
    pair.engine.remove_disk_fault(host, stall);
    pair.until(1_s);
    CHECK(pair.log(pair.a) == Log{"file 0: no space left"});
}

}  // namespace
}  // namespace odradek::sim
