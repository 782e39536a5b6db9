// Which file of a disk has which path, and when a new name is durable. The rest is in disk.cpp.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/backend.h"
#include "sim/disk.h"
#include "sim/ensure.h"

namespace odradek::sim {

namespace {

std::uint32_t path_hash(std::string_view path)
{
    return static_cast<std::uint32_t>(Site::key_of(path) >> 24);
}

}  // namespace

Disk::PathPlace Disk::place_of(std::string_view path) const
{
    std::uint32_t const hash = path_hash(path);
    auto const at = std::partition_point(by_path_.begin(), by_path_.end(), [&](Listed const& one) {
        return one.hash != hash ? one.hash < hash : files_[one.file.value].path() < path;
    });
    bool const is_there =
        at != by_path_.end() && at->hash == hash && files_[at->file.value].path() == path;
    return {at - by_path_.begin(), hash, is_there ? std::optional(at->file) : std::nullopt};
}

FileId Disk::open(std::string_view path)
{
    ENSURE(!path.empty(), "a file has a path");
    PathPlace const place = place_of(path);
    if (place.file) {
        FileId const id = *place.file;
        CachedFile& found = files_[id.value];
        if (!found.exists()) {
            // The new directory entry is durable, so the removal before it is.
            found.make_durable(found.changes(), backend_.get(), name_of(id));
            found.make_again();
            backend_.get()->create(name_of(id));
            note_new_name(id);
        }
        return id;
    }
    FileId const id{static_cast<std::uint32_t>(files_.size())};
    free_path(path);
    by_path_.insert(by_path_.begin() + place.index, {place.hash, id});
    files_.emplace_back(std::string(path));
    backend_.get()->create(name_of(id));
    note_new_name(id);
    return id;
}

void Disk::note_new_name(FileId id)
{
    if (!conditions_.loses_names || files_[id.value].changes() != 0)
        return;
    new_names_.push_back({id, journal_end()});
    journal_.push({id, 0, true, true});
}

// A new directory entry is durable at once, so the renaming that left its path free is.
void Disk::free_path(std::string_view path)
{
    if (!renamed_)
        return;
    for (std::size_t i = 0; i < journal_.size(); ++i) {
        FileId const id = journal_[i].file;
        if (files_[id.value].durable_path() == path && files_[id.value].path() != path) {
            force_journal(journal_begin_ + i + 1);
            return;
        }
    }
}

// After a power loss, which may have undone renamings.
void Disk::list_paths()
{
    by_path_.clear();
    for (std::uint32_t i = 0; i < files_.size(); ++i)
        by_path_.push_back({path_hash(files_[i].path()), FileId{i}});
    std::sort(by_path_.begin(), by_path_.end(), [this](Listed const& a, Listed const& b) {
        if (a.hash != b.hash)
            return a.hash < b.hash;
        CachedFile const& left = files_[a.file.value];
        CachedFile const& right = files_[b.file.value];
        if (int const order = left.path().compare(right.path()); order != 0)
            return order < 0;
        return left.exists() != right.exists() ? left.exists() : a.file < b.file;
    });
    auto const same = [this](Listed const& a, Listed const& b) {
        return a.hash == b.hash && files_[a.file.value].path() == files_[b.file.value].path();
    };
    by_path_.erase(std::unique(by_path_.begin(), by_path_.end(), same), by_path_.end());
    renamed_ = false;
}

std::optional<FileId> Disk::find(std::string_view path) const
{
    std::optional<FileId> const known = place_of(path).file;
    return known && files_[known->value].exists() ? known : std::nullopt;
}

}  // namespace odradek::sim
