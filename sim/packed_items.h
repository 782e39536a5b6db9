// Items that are much like each other, in few bytes: of each field what it is more than in the item
// before. The fields are those of DESCRIBE, so none is forgotten.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <type_traits>
#include <vector>

#include "sim/describe.h"
#include "sim/ensure.h"
#include "sim/extent.h"
#include "sim/packed_blobs.h"
#include "sim/packing.h"
#include "sim/ref.h"
#include "sim/shelf.h"

namespace odradek::sim {

// Either is null where the items have none. Two that are equal are of equal items.
struct PackedItems {
    Ref<ShelvedBytes> numbers;
    Ref<PackedBlobs> blobs;

    bool operator==(PackedItems const&) const = default;
};

// The numbers of the item before, field by field.
using PackedColumns = std::array<std::int64_t, 16>;

class ItemPacker {
public:
    // `like`: another pack of the list.
    template <class T>
    static PackedItems pack(std::span<T const> items, PackedItems const& like = {})
    {
        ItemPacker packer;
        for (T const& item : items) {
            packer.column_ = 0;
            packer.field(item);
        }
        return {packer.numbers_.finish(), PackedBlobs::of(packer.blobs_, like.blobs.get())};
    }

private:
    template <class T>
    void field(T const& value)
    {
        if constexpr (std::is_same_v<T, Extent>) {
            blobs_.push_back(value.blob.get());
            numbers_.number(static_cast<std::int64_t>(value.blob->size() - value.valid));
        } else if constexpr (detail::is_ref<T>) {
            blobs_.push_back(value.get());
        } else if constexpr (Described<T>) {
            describe_fields(value, [this](char const*, auto const& one) { field(one); });
        } else if constexpr (detail::is_id<T>) {
            field(value.value);
        } else if constexpr (std::is_same_v<T, Instant>) {
            field(value.ns);
        } else {
            std::int64_t& last = columns_[column_++];
            numbers_.difference(static_cast<std::int64_t>(value), last);
            last = static_cast<std::int64_t>(value);
        }
    }

    Packer numbers_;
    std::vector<Blob const*> blobs_;
    PackedColumns columns_{};
    std::size_t column_{0};
};

class ItemUnpacker {
public:
    explicit ItemUnpacker(PackedItems const& packed) : numbers_(packed.numbers)
    {
        if (packed.blobs)
            blobs_.emplace(packed.blobs);
    }

    // Appends so many.
    template <class T>
    static void unpack(PackedItems const& packed, std::size_t count, std::vector<T>& items)
    {
        for (ItemUnpacker unpacker(packed); count != 0; --count)
            unpacker.item(items.emplace_back());
    }
    // Becomes the next one.
    template <class T>
    void item(T& value)
    {
        column_ = 0;
        field(value);
    }

private:
    Blob const* blob()
    {
        ENSURE(blobs_, "items are unpacked as what they were");
        return blobs_->next();
    }
    template <class T>
    void field(T& value)
    {
        if constexpr (std::is_same_v<T, Extent>) {
            value.blob = {};
            value.blob = Ref<Blob>(blob());
            value.valid = value.blob->size() - static_cast<std::uint64_t>(numbers_.number());
        } else if constexpr (detail::is_ref<T>) {
            value = {};
            value = T(static_cast<decltype(value.get())>(blob()));
        } else if constexpr (Described<T>) {
            // DESCRIBE shows fields as constant; these are not.
            describe_fields(value, [this]<class Field>(char const*, Field const& one) {
                field(const_cast<Field&>(one));
            });
        } else if constexpr (detail::is_id<T>) {
            field(value.value);
        } else if constexpr (std::is_same_v<T, Instant>) {
            field(value.ns);
        } else {
            std::int64_t& last = columns_[column_++];
            last = numbers_.sum(last);
            value = static_cast<T>(last);
        }
    }

    Unpacker numbers_;
    std::optional<PackedBlobs::Reader> blobs_;
    PackedColumns columns_{};
    std::size_t column_{0};
};

}  // namespace odradek::sim
