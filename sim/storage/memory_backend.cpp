#include "sim/storage/memory_backend.h"

#include "sim/ensure.h"

namespace odradek::sim {

MemoryBackend::Content& MemoryBackend::content(FileName const& file)
{
    ENSURE(exists(file), "the file must exist in the backend");
    return contents_[file.file.value].get();
}

MemoryBackend::Content const* MemoryBackend::written(FileName const& file) const
{
    return exists(file) && contents_[file.file.value] ? &*contents_[file.file.value] : nullptr;
}

void MemoryBackend::create(FileName const& file)
{
    ENSURE(!exists(file), "a file must not exist before it is created");
    while (file.file.value >= contents_.size()) {
        exists_.push_back(false);
        contents_.emplace_back();
    }
    exists_[file.file.value] = true;
}

void MemoryBackend::append(FileName const& file, Extent const& extent)
{
    Content& kept = content(file);
    if (extent.torn())
        kept.torn.get().push_back({static_cast<std::uint32_t>(kept.blobs.size()), extent.valid});
    kept.size += extent.blob->size();
    kept.blobs.push_back(extent.blob);
}

void MemoryBackend::cut(Content& kept, std::size_t extents)
{
    ENSURE(extents <= kept.blobs.size(), "a file must not be truncated beyond its last extent");
    LongList<Ref<Blob>> const gone = kept.blobs.split(extents);
    for (Ref<Blob> const& blob : gone.one_by_one())
        kept.size -= blob->size();
    if (kept.torn)
        std::erase_if(*kept.torn, [extents](Torn const& torn) { return torn.extent >= extents; });
}

void MemoryBackend::truncate(FileName const& file, std::size_t extents, std::uint64_t bytes)
{
    Content& kept = content(file);
    cut(kept, extents);
    ENSURE(kept.size == bytes,
           "the disk and its backend must agree on the size of a truncated file");
}

void MemoryBackend::replace(FileName const& file, Extent const& extent)
{
    cut(content(file), 0);
    append(file, extent);
}

void MemoryBackend::remove(FileName const& file)
{
    ENSURE(exists(file), "the file must exist in the backend");
    exists_[file.file.value] = false;
    contents_[file.file.value] = {};
}

void MemoryBackend::rename(FileName const& file, std::string_view)
{
    ENSURE(exists(file), "a file must exist to be renamed");  // It goes by the number.
}

bool MemoryBackend::exists(FileName const& file) const
{
    return file.file.value < contents_.size() && exists_[file.file.value];
}

std::uint64_t MemoryBackend::size(FileName const& file) const
{
    Content const* const kept = written(file);
    return kept != nullptr ? kept->size : 0;
}

std::vector<Extent> MemoryBackend::extents(FileName const& file) const
{
    std::vector<Extent> result;
    if (written(file) == nullptr)
        return result;
    Content const& kept = *written(file);
    result.reserve(kept.blobs.size());
    for (Ref<Blob> const& blob : kept.blobs.one_by_one())
        result.push_back({blob, blob->size()});
    if (kept.torn)
        for (Torn const& torn : *kept.torn)
            result[torn.extent].valid = torn.valid;
    return result;
}

void MemoryBackend::read(FileName const& file, std::string& bytes) const
{
    for (Extent const& extent : extents(file))
        extent.write_to(bytes);
}

std::unique_ptr<Backend> MemoryBackend::clone() const
{
    return std::make_unique<MemoryBackend>(*this);
}

}  // namespace odradek::sim
