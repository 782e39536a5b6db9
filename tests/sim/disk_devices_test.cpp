#include <string>

#include <doctest/doctest.h>

#include "sim/disk/disk.h"
#include "tests/sim/text_blob.h"

namespace odradek::tests::disk_devices_test {

using namespace odradek::sim;
using namespace odradek::sim::literals;
using namespace odradek::sim::test;

namespace {

constexpr Instant start{1'000'000'000};

struct TwoDevices {
    TwoDevices()
    {
        disk.mount("d1", {.bandwidth = 10, .capacity = 10});
        fast = disk.open("d10/a/log");
        slow = disk.open("d1/a/log");
    }
    Completion append(FileId file, char const* bytes)
    {
        return disk.append(start, chance, file, text(bytes));
    }

    Chance chance{7};
    Disk disk{HostId{0}, {}};
    FileId fast;
    FileId slow;
};

}  // namespace

TEST_CASE_FIXTURE(TwoDevices, "a mounted directory has its own capacity and queue")
{
    CHECK(append(fast, "0123456789ab").error == DiskError::none);
    CHECK(append(slow, "0123456789").error == DiskError::none);
    CHECK(append(slow, "a").error == DiskError::no_space);
    CHECK(disk.flush(start, chance, slow).at == start + 1_s);
    CHECK(disk.flush(start, chance, fast).at == start);
    disk.remove(start, chance, slow);
    CHECK(disk.device_state("d1").used == 0);
    CHECK(disk.device_state("d1").peak == 10);
}

TEST_CASE_FIXTURE(TwoDevices, "a device stays stalled when a stall of the whole host ends")
{
    auto const own = disk.add_fault(start, {.under = "d1", .stalled = true});
    CHECK(append(fast, "a").held == 0);
    auto const host = disk.add_fault(start, {.stalled = true});
    append(slow, "b");
    append(fast, "c");
    CHECK(disk.remove_fault(start, host).at(0).file == fast);
    CHECK(disk.remove_fault(start, own).at(0).file == slow);
}

TEST_CASE_FIXTURE(TwoDevices, "a flush does not commit the journal of another device")
{
    disk.rename(start, chance, slow, "d1/a/renamed");
    disk.flush(start, chance, fast);
    disk.lose_power(start + 1_s, chance);
    CHECK(disk.path(slow) == "d1/a/log");
}

TEST_CASE_FIXTURE(TwoDevices, "a renamed directory survives a power loss, unlike its dirty data")
{
    append(slow, "a");
    disk.flush(start, chance, slow);
    append(slow, "b");
    disk.rename_directory(start + 1_s, "d1/a", "d1/b");
    disk.lose_power(start + 1_s, chance);
    CHECK(disk.path(slow) == "d1/b/log");
    CHECK(text_of(disk.extents(slow)) == "a");
    CHECK(disk.first_difference() == std::nullopt);
}

}  // namespace odradek::tests::disk_devices_test
