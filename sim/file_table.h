// The files of one disk, by number. Most files of a large cluster are never written to (segments
// and indexes of partitions that nobody uses), and of such a one only the path is kept.
#pragma once

#include <cstddef>
#include <string>
#include <utility>

#include "sim/cached_file.h"
#include "sim/chunks.h"
#include "sim/id.h"
#include "sim/rare.h"

namespace odradek::sim {

class FileTable {
public:
    std::size_t size() const { return entries_.size(); }
    // An empty file; it has the next number.
    void add(std::string path) { entries_.emplace_back(std::move(path)); }

    // In the page cache.
    std::string const& path(FileId id) const
    {
        Entry const& entry = entries_[id.value];
        return entry.file ? entry.file->path() : entry.first_path;
    }
    std::string const& durable_path(FileId id) const
    {
        Entry const& entry = entries_[id.value];
        return entry.file ? entry.file->durable_path() : entry.first_path;
    }

    // It is as it was made: there, empty, and durably so.
    bool is_untouched(FileId id) const { return !entries_[id.value].file; }
    CachedFile const& operator[](FileId id) const
    {
        Entry const& entry = entries_[id.value];
        return entry.file ? *entry.file : untouched();
    }
    // What was told of it before, by reference, does not hold afterwards.
    CachedFile& change(FileId id)
    {
        Entry& entry = entries_[id.value];
        return entry.file ? *entry.file : touch(entry);
    }

private:
    struct Entry {
        explicit Entry(std::string path) : first_path(std::move(path)) {}

        Rare<CachedFile> file;
        std::string first_path;  // Until there is a `file`, which takes it.
    };

    [[gnu::noinline]] static CachedFile const& untouched()
    {
        static CachedFile const file;
        return file;
    }
    [[gnu::noinline]] static CachedFile& touch(Entry& entry)
    {
        CachedFile& file = entry.file.get();
        file.path_ = std::move(entry.first_path);
        return file;
    }

    Chunks<Entry> entries_;
};

}  // namespace odradek::sim
