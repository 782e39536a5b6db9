#include "sim/disk/path_index.h"

#include <cstring>
#include <utility>

#include "sim/trace/fingerprint.h"

namespace odradek::sim {

// The hash depends on endianness, but cannot affect a run's result.
static std::uint32_t path_hash(std::string_view path)
{
    Fingerprint fingerprint;
    std::uint64_t word = 0;
    for (; path.size() >= sizeof word; path.remove_prefix(sizeof word)) {
        std::memcpy(&word, path.data(), sizeof word);
        fingerprint.add(word);
    }
    fingerprint.add(path);
    fingerprint.add(0);  // Mixes the last bytes into the upper 32 bits.
    return static_cast<std::uint32_t>(fingerprint.word() >> 32);
}

std::size_t PathIndex::probe_index(std::string_view path, std::uint32_t hash,
                                   FileTable const& files) const
{
    std::size_t slot = hash & (entries_.size() - 1);
    while (entries_[slot].file != unused &&
           (entries_[slot].hash != hash || files.path(FileId{entries_[slot].file}) != path))
        slot = next_probe_index(slot);
    return slot;
}

std::optional<FileId> PathIndex::find(std::string_view path, FileTable const& files) const
{
    std::uint32_t const file = entries_[probe_index(path, path_hash(path), files)].file;
    return file != unused ? std::optional(FileId{file}) : std::nullopt;
}

void PathIndex::put(FileId file, FileTable const& files)
{
    if ((used_ + 1) * 8 > entries_.size() * 7)
        grow();
    std::string_view const path = files.path(file);
    std::uint32_t const hash = path_hash(path);
    Entry& entry = entries_[probe_index(path, hash, files)];
    used_ += entry.file == unused ? 1 : 0;
    entry = {hash, file.value};
}

// Knuth's algorithm R: an entry whose probe sequence passed the hole moves into it.
void PathIndex::erase(std::string_view path, FileTable const& files)
{
    std::size_t hole = probe_index(path, path_hash(path), files);
    if (entries_[hole].file == unused)
        return;
    std::size_t const mask = entries_.size() - 1;
    for (std::size_t slot = next_probe_index(hole); entries_[slot].file != unused;
         slot = next_probe_index(slot))
        if (((slot - entries_[slot].hash) & mask) >= ((slot - hole) & mask))
            entries_[std::exchange(hole, slot)] = entries_[slot];
    entries_[hole] = {};
    --used_;
}

void PathIndex::grow()
{
    for (Entry const& entry : std::exchange(entries_, std::vector<Entry>(entries_.size() * 2))) {
        if (entry.file == unused)
            continue;
        std::size_t slot = entry.hash & (entries_.size() - 1);
        while (entries_[slot].file != unused)
            slot = next_probe_index(slot);
        entries_[slot] = entry;
    }
}

}  // namespace odradek::sim
