// A disk without a backend computes durability for many appends at once. These tests compare it
// with a disk that has a backend, and computes it for each append.
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "sim/disk/disk.h"
#include "sim/random/words.h"
#include "tests/sim/text_blob.h"

namespace odradek::tests::disk_without_backend_test {

using namespace odradek::sim;
using namespace odradek::sim::literals;
using namespace odradek::sim::test;

DiskQuality quality()
{
    return {.write = Uniform{1_us, 9_us},
            .flush = Uniform{1_ms, 40_ms},
            .power_loss = PowerLoss::torn_tail,
            .write_back = 60_ms};
}

std::string stored_bytes(Disk const& disk, FileId file)
{
    FileName const name{HostId{0}, file, {}};
    std::string bytes;
    disk.backend().read(name, bytes);
    return disk.backend().exists(name) ? bytes : "(none)";
}

// Performs random operations, and returns all observable results.
std::vector<std::string> results_of(Disk disk, std::uint64_t seed)
{
    Words words(seed);
    Chance chance(seed);
    Instant now;
    std::vector<std::string> seen;
    auto const see = [&](Completion const& done) {
        seen.push_back(fmt::format("{} {}", done.at.ns, to_string(done.error)));
    };
    auto const any_path = [&] { return fmt::format("d/{}", words.below(5)); };
    std::optional<std::uint32_t> fault;
    for (int step = 0; step < 400; ++step) {
        FileId const file = disk.open(any_path());
        now = now + 1_ms * static_cast<std::int64_t>(words.below(20));
        switch (words.below(24)) {
        case 0:
            see(disk.flush(now, chance, file));
            break;
        case 1:
            see(disk.truncate(now, chance, file, words.below(disk.extents(file).size() + 1)));
            break;
        case 2:
            see(disk.replace(now, chance, file, text("whole")));
            break;
        case 3:
            see(disk.remove(now, chance, file));
            break;
        case 4:
        case 5:
            see(disk.rename(now, chance, file, fmt::format("d/old-{}", step)));
            break;
        case 6:
            for (LostBytes const& lost : disk.lose_power(now, chance))
                seen.push_back(fmt::format("lost {} {} {}", lost.kept, lost.lost, lost.restored));
            break;
        case 7:
            if (words.below(4) == 0 && !fault)
                fault = disk.add_fault(now, {.flush_errors = {1, 2}, .loses_names = true});
            else if (fault)
                disk.remove_fault(now, *std::exchange(fault, std::nullopt));
            break;
        default:
            see(disk.append(now, chance, file, text(fmt::format("[{}]", step))));
        }
        seen.push_back(fmt::format("{} of {}", disk.durable_size(now, file), disk.used_bytes()));
    }
    disk.settle(now);
    for (FileId file; file.value < disk.file_count(); file = file.next())
        seen.push_back(disk.path(file) + ": " + stored_bytes(disk, file));
    disk.unmount(now);
    CHECK(disk.first_difference() == std::nullopt);
    return seen;
}

TEST_CASE("a disk behaves the same with and without a backend")
{
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        CAPTURE(seed);
        REQUIRE(results_of(Disk(HostId{0}, quality(), nullptr), seed) ==
                results_of(Disk(HostId{0}, quality()), seed));
    }
}

TEST_CASE("truncated data does not become durable when its writeback is due")
{
    auto const durable_sizes = [](Disk disk) {
        Chance chance(1);
        FileId const file = disk.open("log");
        Instant now;
        for (char const* const content : {"a", "bb", "cccc", "dddddddd"}) {
            disk.append(now, chance, file, text(content));
            now = now + 1_ms;
        }
        disk.truncate(now, chance, file, 3);
        disk.flush(now, chance, disk.open("other"));  // Journals the truncation before the appends.
        std::vector<std::uint64_t> sizes;
        for (; now < Instant{} + 100_ms; now = now + 1_ms) {
            disk.settle(now);
            sizes.push_back(disk.durable_size(now, file));
        }
        return sizes;
    };
    std::vector<std::uint64_t> const sizes = durable_sizes(Disk(HostId{0}, quality(), nullptr));
    CHECK(sizes == durable_sizes(Disk(HostId{0}, quality())));
    CHECK(sizes.back() == 7);
}

TEST_CASE("a copy of a disk without a backend is independent")
{
    Chance chance(1);
    Disk disk(HostId{0}, quality(), nullptr);
    FileId const file = disk.open("log");
    disk.append({}, chance, file, text("one"));
    Disk copy = disk;
    copy.append({}, chance, file, text(" more"));
    disk.unmount({});
    copy.unmount({});
    CHECK(stored_bytes(disk, file) == "one");
    CHECK(stored_bytes(copy, file) == "one more");
}

}  // namespace odradek::tests::disk_without_backend_test
