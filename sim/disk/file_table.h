// The files of one disk, by number. Most files of a large cluster are never written to (segments
// and indexes of partitions that nobody uses), and of such a one only the path is kept.
#pragma once

#include <cstddef>
#include <deque>
#include <string>
#include <utility>

#include "sim/containers/boxed.h"
#include "sim/containers/numbered.h"
#include "sim/containers/rare.h"
#include "sim/disk/cached_file.h"
#include "sim/id.h"

namespace odradek::sim {

class FileTable {
public:
    std::size_t size() const { return files_.size(); }
    // An empty file; it has the next number.
    void add(std::string path)
    {
        files_.add();
        first_paths_->emplace_back(std::move(path));
    }

    // In the page cache.
    std::string const& path(FileId id) const
    {
        return is_untouched(id) ? (*first_paths_)[id.value] : files_[id.value]->path();
    }
    std::string const& durable_path(FileId id) const
    {
        return is_untouched(id) ? (*first_paths_)[id.value] : files_[id.value]->durable_path();
    }

    // It is as it was made: there, empty, and durably so.
    bool is_untouched(FileId id) const { return !files_[id.value]; }
    CachedFile const& operator[](FileId id) const
    {
        return is_untouched(id) ? untouched() : *files_[id.value];
    }
    // What was told of it before, by reference, does not hold afterwards.
    CachedFile& change(FileId id) { return is_untouched(id) ? touch(id) : *files_[id.value]; }

private:
    static CachedFile const& untouched()
    {
        static CachedFile const file;
        return file;
    }
    CachedFile& touch(FileId id)
    {
        CachedFile& file = files_[id.value].get();
        file.path_ = std::move((*first_paths_)[id.value]);
        return file;
    }

    Numbered<Rare<CachedFile>> files_;
    // Paths of untouched files. Boxed, because moving a std::deque may throw.
    Boxed<std::deque<std::string>> first_paths_{std::in_place};
};

}  // namespace odradek::sim
