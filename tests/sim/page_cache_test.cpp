// Tests the effect of a bounded page cache on write and read latency.
#include "sim/disk/page_cache.h"

#include <cstdint>
#include <string>

#include <doctest/doctest.h>

#include "sim/disk/disk.h"
#include "sim/random/chance.h"

namespace odradek::tests::page_cache_test {
namespace {

using namespace odradek::sim;
using namespace odradek::sim::literals;

constexpr std::uint64_t megabyte = 1'000'000;

constexpr Instant at(Duration time) { return Instant{} + time; }

class Bulk final : public Blob {
public:
    explicit Bulk(std::uint64_t size) : size_(size) {}
    std::uint64_t size() const override { return size_; }
    void write_to(std::string& bytes) const override { bytes.append(size_, '.'); }

private:
    std::uint64_t size_;
};

// The device transfers 100 MB/s, and the cache has 1,000 MB. Writeback starts at 100 MB of dirty
// data, and writers are throttled from 150 MB.
struct World {
    Chance chance{1};
    Disk disk{HostId{0}, {.bandwidth = 100 * megabyte}};
    FileId log{disk.open("log")};

    World() { disk.set_page_cache({.memory = 1'000 * megabyte}); }
    // These return the operation's duration.
    Duration write(Instant now, std::uint64_t bytes)
    {
        return disk.append(now, chance, log, share<Bulk>(bytes)).at - now;
    }
    Duration load(Instant now, std::uint64_t from, std::uint64_t bytes)
    {
        return disk.load(now, chance, log, from, bytes).at - now;
    }
    Duration flush(Instant now) { return disk.flush(now, chance, log).at - now; }
};

TEST_CASE("writes are instant up to the dirty limit, and then run at the device's speed")
{
    World world;
    for (int i = 0; i < 15; ++i)
        CHECK(world.write(at(0_s), 10 * megabyte) == 0_s);
    CHECK(world.write(at(0_s), 10 * megabyte) == 100_ms);
    CHECK(world.write(at(0_s), 10 * megabyte) == 200_ms);
    // Meanwhile, writeback has reduced the dirty data to exactly the background threshold.
    CHECK(world.write(at(10_s), 10 * megabyte) == 0_s);
    CHECK(world.disk.dirty_bytes() == 110 * megabyte);
}

TEST_CASE("steady writing below the device's speed never waits")
{
    World world;
    for (int i = 0; i < 3'000; ++i)
        REQUIRE(world.write(at(i * 10_ms), 9 * megabyte / 10) == 0_s);
    CHECK(world.disk.dirty_bytes() <= 101 * megabyte);
}

TEST_CASE("dirty data is written back when it expires, or sooner above the threshold")
{
    World world;
    world.write(at(0_s), 50 * megabyte);
    world.disk.settle(at(29_s));
    CHECK(world.disk.durable_size(at(29_s), world.log) == 0);
    world.write(at(29_s), 100 * megabyte);
    world.disk.settle(at(29'300_ms));  // In that time the device has moved 30 MB.
    CHECK(world.disk.durable_size(at(29'300_ms), world.log) == 0);
    CHECK(world.disk.dirty_bytes() == 120 * megabyte);
    world.disk.settle(at(29'600_ms));
    CHECK(world.disk.durable_size(at(29'600_ms), world.log) == 50 * megabyte);
    world.disk.settle(at(58_s));
    CHECK(world.disk.dirty_bytes() == 100 * megabyte);
    world.disk.settle(at(60_s));
    world.disk.settle(at(61_s));
    CHECK(world.disk.dirty_bytes() == 0);
    CHECK(world.disk.durable_size(at(61_s), world.log) == 150 * megabyte);
}

TEST_CASE("a flush moves only what the kernel has not written yet")
{
    World world;
    world.write(at(0_s), 100 * megabyte);
    world.write(at(1_s), 20 * megabyte);
    CHECK((world.flush(at(3_s)) == 1_s));
    CHECK(world.disk.dirty_bytes() == 0);
    CHECK(world.write(at(4_s), 140 * megabyte) == 0_s);
}

TEST_CASE("writeback pauses while the device serves a read")
{
    World world;
    world.write(at(0_s), 140 * megabyte);
    world.disk.read(at(0_s), world.chance, world.log, 100 * megabyte);
    world.disk.settle(at(1_s));
    CHECK(world.disk.dirty_bytes() == 140 * megabyte);
    world.disk.settle(at(1'100_ms));
    CHECK(world.disk.dirty_bytes() == 130 * megabyte);
    CHECK(world.disk.busy() == 1'100_ms);
}

TEST_CASE("what was written or read last is in the cache, older bytes come from the device")
{
    World world;
    for (int i = 0; i < 20; ++i)
        world.write(at(i * 1_s), 100 * megabyte);
    CHECK(world.load(at(30_s), 1'100 * megabyte, 10 * megabyte) == 0_s);
    Duration const cold = world.load(at(30_s), 500 * megabyte, 10 * megabyte);
    CHECK(cold >= 100_ms);
    CHECK(cold < 103_ms);  // Reads are rounded up to whole chunks.
    CHECK(world.load(at(31_s), 500 * megabyte, 10 * megabyte) == 0_s);
    // Reads evict the least recently used data.
    for (int i = 0; i < 10; ++i)
        world.load(at(40_s), i * 100 * megabyte, 100 * megabyte);
    CHECK(world.load(at(60_s), 1'500 * megabyte, megabyte) > 0_s);

    world.disk.lose_power(at(70_s), world.chance);
    world.disk.settle(at(70_s));
    CHECK(world.load(at(80_s), 900 * megabyte, megabyte) > 0_s);
}

TEST_CASE("without a page cache limit, writes never block and reads never miss")
{
    World world;
    Disk ideal{HostId{0}, {.bandwidth = 1}};
    FileId const log = ideal.open("log");
    CHECK(ideal.append(at(0_s), world.chance, log, share<Bulk>(megabyte)).at == at(0_s));
    CHECK(ideal.load(at(0_s), world.chance, log, 0, megabyte).at == at(0_s));
}

}  // namespace
}  // namespace odradek::tests::page_cache_test
