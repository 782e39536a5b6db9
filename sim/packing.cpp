#include "sim/packing.h"

#include <algorithm>
#include <typeinfo>

namespace odradek::sim {

void Packer::thing(Shared const* kept)
{
    // What many items refer to is among the last ones.
    constexpr std::size_t looked_at = 32;
    std::vector<Ref<Shared>>& things = unpacked_.things;
    std::size_t const first = things.size() - std::min(things.size(), looked_at);
    std::size_t place = first;
    while (place < things.size() && things[place].get() != kept)
        ++place;
    if (place == things.size())
        things.emplace_back(kept);
    number(static_cast<std::int64_t>(place));
}

void Packer::blob(Blob const* blob)
{
    bool const packs = blob != nullptr && blob->packs();
    if (packs && !unpacked_.model) {
        unpacked_.model = Ref<Blob>(blob);
        before_ = blob;
    }
    bool const is_kept = !packs || typeid(*blob) != typeid(*before_);
    plain<std::uint8_t>(is_kept ? 1 : 0);
    if (is_kept) {
        number(static_cast<std::int64_t>(unpacked_.things.size()));
        unpacked_.things.emplace_back(blob);
        return;
    }
    blob->pack_after(*before_, *this);
    before_ = blob;
}

Ref<ShelvedBytes> Packer::finish()
{
    bytes_.resize(used_ + packed_number::room);
    return shelve(bytes_);
}

void Packer::grow() { bytes_.resize(std::max<std::size_t>(2 * bytes_.size(), 512)); }

Unpacker::Unpacker(ShelvedBytes const& packed, Unpacked const& unpacked)
    : unpacked_(unpacked), before_(unpacked.model), bytes_(packed.bytes())
{
}

Shared const* Unpacker::thing()
{
    return unpacked_.things[static_cast<std::size_t>(number())].get();
}

Blob const* Unpacker::blob()
{
    if (plain<std::uint8_t>() != 0)
        return static_cast<Blob const*>(thing());
    if (!before_.sole())
        before_ = before_->copy();
    const_cast<Blob&>(*before_).become_next(*this);
    return before_.get();
}

}  // namespace odradek::sim
