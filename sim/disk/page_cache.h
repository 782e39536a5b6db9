// What Linux's page cache does to who writes and reads, reckoned in bytes. What is written is dirty
// until the kernel has written it to the device, which it does in the background when there is much
// of it or when it is old, as far as the device has nothing else to do. When there is too much,
// writers go on only as fast as the device does. What was written or read last can be read again
// without the device.
//
// Which bytes a power loss takes, the disk knows (sim/disk/disk.h); it asks here how far the kernel
// has come. Worked out whenever somebody writes, reads or flushes: there are no events.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/containers/fifo.h"
#include "sim/id.h"
#include "sim/time.h"

namespace odradek::sim {

// As in sysctl's vm: percentages are of the memory that is free or holds files.
struct PageCacheRules {
    std::uint64_t memory{0};                   // Bytes: free, or holding files.
    std::uint32_t dirty_background_ratio{10};  // Beyond it the kernel writes.
    std::uint32_t dirty_ratio{20};             // Beyond it writers wait until it has.
    Duration dirty_expire{30'000'000'000};     // What is older is written, however little it is.
};

class PageCache {
public:
    explicit PageCache(PageCacheRules const& rules);

    // The device had something else to do until `busy`, and moves so many bytes per second; 0 is
    // unlimited.
    void write_back(Instant now, Instant busy, std::uint64_t bandwidth);
    // All that was written until then, that moment included, is on the device.
    Instant written_back() const { return written_back_; }

    // Bytes `from`.. of the file are written. How long does the writer stand?
    Duration write(Instant now, FileId file, std::uint64_t from, std::uint64_t bytes,
                   std::uint64_t bandwidth);
    // Caches bytes that are written to another device, without making them dirty here.
    void insert(FileId file, std::uint64_t from, std::uint64_t bytes);
    // A flush has taken charge of so many dirty bytes.
    void flush(std::uint64_t bytes);
    // Bytes `from`.. of the file are read. How many of them must come from the device?
    std::uint64_t read(FileId file, std::uint64_t from, std::uint64_t bytes);
    void lose_power();

    std::uint64_t dirty() const { return dirty_ - flushed_; }
    // How long the device has written for the kernel so far.
    Duration moving() const { return moving_; }

private:
    // What was written at about the same time.
    struct Written {
        Instant first;
        Instant last;
        std::uint64_t bytes;
    };

    std::uint64_t& used(FileId file, std::uint64_t byte);

    PageCacheRules rules_;
    std::uint64_t background_;  // Bytes.
    std::uint64_t limit_;
    Fifo<Written> written_;     // Until it is written back.
    std::uint64_t dirty_{0};    // Bytes of these,
    std::uint64_t flushed_{0};  // and how many of them flushes have taken charge of.
    Instant written_back_{-1};
    Instant seen_;  // The last time that somebody asked how far the kernel has come.
    Duration moving_;
    Instant stands_;  // Writers that stand go on one after the other, the last one then.
    // How many bytes have come into the cache so far; and how many had when a piece of a file was
    // used last, by file and piece.
    std::uint64_t came_;
    std::vector<std::vector<std::uint64_t>> pieces_;
};

}  // namespace odradek::sim
