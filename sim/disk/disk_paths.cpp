// Which file of a disk has which path, and when a new name is durable. The rest is in disk.cpp.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/disk/disk.h"
#include "sim/ensure.h"
#include "sim/storage/backend.h"

namespace odradek::sim {

FileId Disk::open(std::string_view path)
{
    ENSURE(!path.empty(), "a file path must not be empty");
    if (put_off_)
        settle(*put_off_);
    if (std::optional<FileId> const known = by_path_.find(path, files_)) {
        FileId const id = *known;
        if (!files_[id].exists()) {
            CachedFile& found = files_.change(id);
            // The new directory entry is durable, so the removal before it is.
            found.make_durable(found.changes(), backend_.get(), name_of(id));
            found.make_again();
            note_new_name(id);
        }
        return id;
    }
    FileId const id{static_cast<std::uint32_t>(files_.size())};
    free_path(path);
    files_.add(std::string(path));
    by_path_.put(id, files_);
    note_new_name(id);
    return id;
}

void Disk::note_new_name(FileId id)
{
    if (backend_.get() != nullptr)
        backend_.get()->create(name_of(id));
    if (!conditions_.loses_names || files_[id].changes() != 0)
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
        if (files_.durable_path(id) == path && files_.path(id) != path) {
            force_journal(journal_begin_ + i + 1);
            return;
        }
    }
}

// After a power loss, which may have undone renamings.
void Disk::list_paths()
{
    by_path_ = {};
    for (std::uint32_t i = 0; i < files_.size(); ++i) {
        std::optional<FileId> const known = by_path_.find(files_.path(FileId{i}), files_);
        if (!known || (files_[FileId{i}].exists() && !files_[*known].exists()))
            by_path_.put(FileId{i}, files_);
    }
    renamed_ = false;
}

std::optional<FileId> Disk::find(std::string_view path) const
{
    std::optional<FileId> const known = by_path_.find(path, files_);
    return known && files_[*known].exists() ? known : std::nullopt;
}

}  // namespace odradek::sim
