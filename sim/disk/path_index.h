// Maps the paths of a disk to its files. Paths are long, similar and scattered in memory, so the
// index stores only hashes, and compares a path only if its hash matches.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/disk/file_table.h"
#include "sim/id.h"

namespace odradek::sim {

// Each indexed file must keep, in `files`, the path under which it was inserted.
class PathIndex {
public:
    std::optional<FileId> find(std::string_view path, FileTable const& files) const;
    // Inserts the file under its current path, replacing any other file with that path.
    void put(FileId file, FileTable const& files);
    // Ignores an unknown path.
    void erase(std::string_view path, FileTable const& files);

private:
    static constexpr std::uint32_t unused = UINT32_MAX;
    struct Entry {
        std::uint32_t hash{0};
        std::uint32_t file{unused};
    };

    // The index of the path's entry, or of the free entry where it would be inserted.
    std::size_t probe_index(std::string_view path, std::uint32_t hash,
                            FileTable const& files) const;
    std::size_t next_probe_index(std::size_t slot) const
    {
        return (slot + 1) & (entries_.size() - 1);
    }
    void grow();

    // Open addressing; the size is a power of two and the load at most 7/8. Its order is never
    // used.
    std::vector<Entry> entries_ = std::vector<Entry>(16);
    std::size_t used_{0};
};

}  // namespace odradek::sim
