#include "sim/containers/packed_blobs.h"

#include <typeinfo>
#include <utility>

namespace odradek::sim {

// The existing pack of exactly these blobs, or null if they do not link to one.
PackedBlobs const* PackedBlobs::existing_pack(std::span<Blob const* const> blobs)
{
    Shared const* const linked = blobs.front() != nullptr ? blobs.front()->pack_.get() : nullptr;
    auto const* const pack = static_cast<PackedBlobs const*>(linked);
    if (pack == nullptr || pack->count_ != blobs.size())
        return nullptr;
    std::uint32_t place = 0;
    for (Blob const* const blob : blobs)
        if (blob == nullptr || blob->pack_.get() != linked || blob->place_ != place++)
            return nullptr;
    return pack;
}

void PackedBlobs::mark(Blob const& blob, std::uint32_t place) const
{
    if (!kept_.empty())
        return;
    if (blob.pack_.get() != this)
        blob.pack_ = Ref<Shared>(this);
    blob.place_ = place;
}

Ref<PackedBlobs> PackedBlobs::of(std::span<Blob const* const> blobs, PackedBlobs const* previous)
{
    if (blobs.empty())
        return {};
    if (PackedBlobs const* const known = existing_pack(blobs))
        return Ref<PackedBlobs>(known);
    for (Blob const* const blob : blobs)
        if (blob != nullptr)
            blob->prefetch_parts();
    Ref<PackedBlobs> result;
    PackedBlobs& pack = own(result);
    Packer packer;
    if (previous != nullptr)
        pack.delta_base_ = previous->delta_base_;
    Blob const* before = pack.delta_base_.get();
    for (Blob const* const blob : blobs) {
        auto const place = static_cast<std::uint32_t>(pack.count_++);
        if (blob == nullptr || !blob->packs() ||
            (before != nullptr && typeid(*blob) != typeid(*before))) {
            pack.kept_.push_back({place, Ref<Blob>(blob)});
            continue;
        }
        if (before == nullptr) {
            pack.delta_base_ = blob->copy();
            before = blob;
        }
        blob->pack_after(*std::exchange(before, blob), packer);
    }
    pack.bytes_ = packer.finish();
    pack.objects_ = packer.take_objects();
    if (pack.kept_.empty())
        for (std::uint32_t place = 0; place < blobs.size(); ++place)
            pack.mark(*blobs[place], place);
    return result;
}

PackedBlobs::Reader::Reader(Ref<PackedBlobs> pack)
    : pack_(std::move(pack)),
      unpacker_(pack_->bytes_, &pack_->objects_),
      previous_(pack_->delta_base_)
{
}

Blob const* PackedBlobs::Reader::next()
{
    std::uint32_t const place = place_++;
    if (kept_ < pack_->kept_.size() && pack_->kept_[kept_].place == place)
        return pack_->kept_[kept_++].blob.get();
    if (!previous_.sole())
        previous_ = previous_->copy();
    const_cast<Blob&>(*previous_).become_next(unpacker_);
    pack_->mark(*previous_, place);
    return previous_.get();
}

}  // namespace odradek::sim
