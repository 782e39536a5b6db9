// Which file of a disk has which path. Paths of one disk are long and alike, and lie all over
// memory: only their hashes are here, and a path is looked at when its hash fits.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/disk/file_table.h"
#include "sim/id.h"

namespace odradek::sim {

// `files`: of the disk, by number. Each that is in the index has the path that it was put under.
class PathIndex {
public:
    std::optional<FileId> find(std::string_view path, FileTable const& files) const;
    // Under the path that it has now, instead of the file that was there.
    void put(FileId file, FileTable const& files);
    // No effect if no file is there.
    void erase(std::string_view path, FileTable const& files);

private:
    static constexpr std::uint32_t unused = UINT32_MAX;
    struct Entry {
        std::uint32_t hash{0};
        std::uint32_t file{unused};
    };

    // Where that path is, or the unused place where it would be.
    std::size_t place_of(std::string_view path, std::uint32_t hash, FileTable const& files) const;
    std::size_t behind(std::size_t place) const { return (place + 1) & (entries_.size() - 1); }
    void grow();

    // Open addressing, a power of two, at most 7/8 full; looked up in, never walked in order.
    std::vector<Entry> entries_ = std::vector<Entry>(16);
    std::size_t used_{0};
};

}  // namespace odradek::sim
