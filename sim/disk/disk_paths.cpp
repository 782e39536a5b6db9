// A disk's path lookup and renames, and the durability of directory entries. See also disk.cpp.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/disk/disk.h"
#include "sim/ensure.h"
#include "sim/storage/backend.h"

namespace odradek::sim {

bool Disk::is_below(std::string_view path, std::string_view directory)
{
    return directory.empty() ||
           (path.starts_with(directory) && path.substr(directory.size()).starts_with('/'));
}

FileId Disk::open(std::string_view path)
{
    ENSURE(!path.empty(), "a file path must not be empty");
    if (put_off_)
        settle(*put_off_);
    if (std::optional<FileId> const known = by_path_.find(path, files_)) {
        FileId const id = *known;
        if (!files_[id].exists()) {
            CachedFile& found = files_.change(id);
            // The new directory entry is durable, so the earlier removal must be too.
            found.make_durable(found.changes(), backend_.get(), name_of(id));
            found.make_again();
            note_new_name(id);
        }
        return id;
    }
    FileId const id{static_cast<std::uint32_t>(files_.size())};
    free_path(path);
    files_.add(std::string(path));
    if (devices_.size() > 1)
        mounts_.push_back(static_cast<std::uint32_t>(device_index(path)));
    by_path_.put(id, files_);
    note_new_name(id);
    return id;
}

// Records a new directory entry. With `loses_names`, a power loss can still remove it.
void Disk::note_new_name(FileId id)
{
    Device& device = device_of(id);
    if (backend_.get() != nullptr)
        backend_.get()->create(name_of(id));
    if (!device.conditions.loses_names || files_[id].changes() != 0)
        return;
    new_names_.push_back({id, device.journal_end()});
    device.journal.push({id, 0, true, true});
}

// A new directory entry is durable at once, so the rename that freed its path must be too.
void Disk::free_path(std::string_view path)
{
    if (!renamed_)
        return;
    Device& device = devices_[device_index(path)];
    for (std::size_t i = 0; i < device.journal.size(); ++i) {
        FileId const id = device.journal[i].file;
        if (files_.durable_path(id) == path && files_.path(id) != path) {
            force_journal(device, device.journal_begin + i + 1);
            return;
        }
    }
}

void Disk::set_path(Instant now, FileId id, std::string path)
{
    ENSURE(device_index(path) == device_index(id), "a file must be renamed within its device");
    by_path_.erase(files_.path(id), files_);
    files_.change(id).rename(std::move(path));
    by_path_.put(id, files_);  // May replace a removed file.
    renamed_ = true;
    changed(now, id);
    enter(id, false);
}

std::vector<FileId> Disk::rename_directory(Instant now, std::string const& from,
                                           std::string const& to)
{
    settle(now);
    Device& device = devices_[device_index(from)];
    // The flushes in progress are ahead of the rename in the journal.
    for (std::size_t i = 0; i < device.flushes.size(); ++i) {
        Flush const& flush = device.flushes[i];
        force_journal(device, flush.journal);
        files_.change(flush.file).make_durable(flush.changes, backend_.get(), name_of(flush.file));
    }
    std::vector<FileId> renamed;
    for (FileId id; id.value < files_.size(); id = id.next()) {
        if (!files_[id].exists() || !is_below(files_.path(id), from))
            continue;
        std::string path = to + files_.path(id).substr(from.size());
        ENSURE(!find(path), "a directory must be renamed to an unused path");
        set_path(now, id, std::move(path));
        renamed.push_back(id);
    }
    force_journal(device, device.journal_end());
    // A pending file replacement can keep force_journal() from making a rename durable. A directory
    // rename is atomic, so the remaining files are made durable here.
    for (FileId const id : renamed)
        if (files_.durable_path(id) != files_.path(id))
            files_.change(id).make_durable(files_[id].changes(), backend_.get(), name_of(id));
    return renamed;
}

// Rebuilds the path index after a power loss, which may have undone renames.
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
