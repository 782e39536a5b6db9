// The timing effects of Linux's page cache, modelled with byte counts. Written data is dirty until
// the kernel writes it back, which happens in the device's idle time once the data exceeds a size
// or age threshold. With too much dirty data, writers are throttled to the device's speed. Recently
// written or read data can be read without the device.
//
// The disk (sim/disk/disk.h) uses the write-back progress to decide which bytes a power loss
// destroys. The state is updated on each write, read and flush, so the cache needs no events.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/containers/fifo.h"
#include "sim/id.h"
#include "sim/time.h"

namespace odradek::sim {

// The vm.* sysctl settings. Ratios are percentages of `memory`.
struct PageCacheRules {
    std::uint64_t memory{0};                   // Bytes that are free or cache files.
    std::uint32_t dirty_background_ratio{10};  // Write-back starts above this ratio.
    std::uint32_t dirty_ratio{20};             // Writers wait for write-back above this ratio.
    Duration dirty_expire{30'000'000'000};     // Older data is always written back.
};

class PageCache {
public:
    explicit PageCache(PageCacheRules const& rules);

    // Advances write-back to `now`. The device was occupied until `busy`. `bandwidth` is in bytes
    // per second; 0 is unlimited.
    void write_back(Instant now, Instant busy, std::uint64_t bandwidth);
    // All data written at or before this time is on the device.
    Instant written_back() const { return written_back_; }

    // Records a write at offset `from`, and returns the time for which the writer blocks.
    Duration write(Instant now, FileId file, std::uint64_t from, std::uint64_t bytes,
                   std::uint64_t bandwidth);
    // Caches bytes that are written to another device, without making them dirty here.
    void insert(FileId file, std::uint64_t from, std::uint64_t bytes);
    // Excludes dirty bytes from write-back, because an explicit flush writes them.
    void flush(std::uint64_t bytes);
    // Records a read at offset `from`, and returns the number of bytes that miss the cache.
    std::uint64_t read(FileId file, std::uint64_t from, std::uint64_t bytes);
    void lose_power();

    std::uint64_t dirty() const { return dirty_ - flushed_; }
    // The total device time spent on write-back.
    Duration write_back_time() const { return write_back_time_; }

private:
    // Writes from about the same time, merged into one entry.
    struct Written {
        Instant first;
        Instant last;
        std::uint64_t bytes;
    };

    std::uint64_t& last_use(FileId file, std::uint64_t byte);

    PageCacheRules rules_;
    std::uint64_t background_;  // Bytes.
    std::uint64_t limit_;
    Fifo<Written> written_;     // Writes that await write-back.
    std::uint64_t dirty_{0};    // The bytes in `written_`.
    std::uint64_t flushed_{0};  // The part of `dirty_` that explicit flushes cover.
    Instant written_back_{-1};
    Instant updated_at_;  // The time of the last write_back().
    Duration write_back_time_;
    Instant blocked_until_;  // The time at which the last blocked writer resumes.
    // The total bytes that have entered the cache, and that counter's value at the last use of each
    // piece of each file.
    std::uint64_t inserted_bytes_;
    std::vector<std::vector<std::uint64_t>> pieces_;
};

}  // namespace odradek::sim
