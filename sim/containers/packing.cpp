#include "sim/containers/packing.h"

#include <algorithm>

namespace odradek::sim {

void Packer::object_reference(Shared const* object)
{
    // Search only the latest entries, where a frequently used object is likely to be.
    constexpr std::size_t search_window = 32;
    std::size_t index = objects_.size() - std::min(objects_.size(), search_window);
    while (index < objects_.size() && objects_[index].get() != object)
        ++index;
    if (index == objects_.size())
        objects_.emplace_back(object);
    number(static_cast<std::int64_t>(index));
}

void Packer::text(std::string const& value)
{
    number(static_cast<std::int64_t>(value.size()));
    while (used_ + value.size() > bytes_.size())
        grow();
    used_ += value.copy(bytes_.data() + used_, value.size());
}

std::string Unpacker::text()
{
    auto const size = static_cast<std::size_t>(number());
    at_ += size;
    return bytes_.substr(at_ - size, size);
}

Ref<ShelvedBytes> Packer::finish()
{
    if (used_ == 0)
        return {};
    bytes_.resize(used_ + packed_number::room);
    return shelve(bytes_);
}

void Packer::grow() { bytes_.resize(std::max<std::size_t>(2 * bytes_.size(), 4096)); }

}  // namespace odradek::sim
