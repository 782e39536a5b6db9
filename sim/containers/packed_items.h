// Delta encoding for similar items: each field is stored as its difference from the previous item.
// The fields come from DESCRIBE, so none is missed.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/containers/packed_blobs.h"
#include "sim/containers/packing.h"
#include "sim/containers/ref.h"
#include "sim/containers/shelf.h"
#include "sim/disk/extent.h"
#include "sim/ensure.h"
#include "sim/trace/describe.h"

namespace odradek::sim {

// A member is null if the items have no such fields. Equal packs contain equal items.
struct PackedItems {
    Ref<ShelvedBytes> numbers;
    Ref<PackedBlobs> blobs;

    bool operator==(PackedItems const&) const = default;
    // Like ==, but also true if equal numbers were packed separately.
    bool is_copy_of(PackedItems const& other) const
    {
        return blobs == other.blobs &&
               (numbers == other.numbers ||
                (numbers && other.numbers && numbers->bytes() == other.numbers->bytes()));
    }
};

// The field values of the previous item.
using PackedColumns = std::array<std::int64_t, 16>;

class ItemPacker {
public:
    // `previous` is another pack of the same list.
    template <class T>
    static PackedItems pack(std::span<T const> items, PackedItems const& previous = {})
    {
        ItemPacker packer;
        packer.add(items);
        return {packer.numbers_.finish(), PackedBlobs::of(packer.blobs_, previous.blobs.get())};
    }

private:
    // The write position within an item. It is not a member, because each char write could alias
    // it.
    struct Cursor {
        char* byte;
        std::size_t column;
    };

    template <class T>
    void add(std::span<T const> items)
    {
        for (T const& item : items) {
            Cursor at{numbers_.room_for(columns_.size()), 0};
            field(item, at);
            numbers_.written_to(at.byte);
        }
    }
    template <class T>
    void field(T const& value, Cursor& at)
    {
        if constexpr (std::is_same_v<T, Extent>) {
            blobs_.push_back(value.blob.get());
            field(value.blob->size() - value.valid, at);
        } else if constexpr (detail::is_ref<T>) {
            blobs_.push_back(value.get());
        } else if constexpr (Described<T>) {
            describe_fields(value, [&](char const*, auto const& member) { field(member, at); });
        } else if constexpr (detail::is_id<T>) {
            field(value.value, at);
        } else if constexpr (std::is_same_v<T, Instant>) {
            field(value.ns, at);
        } else {
            auto const current = static_cast<std::int64_t>(value);
            auto const last =
                static_cast<std::uint64_t>(std::exchange(columns_[at.column++], current));
            at.byte = Packer::write(
                at.byte, static_cast<std::int64_t>(static_cast<std::uint64_t>(current) - last));
        }
    }

    Packer numbers_;
    std::vector<Blob const*> blobs_;
    PackedColumns columns_{};
};

class ItemUnpacker {
public:
    explicit ItemUnpacker(PackedItems const& packed) : numbers_(packed.numbers)
    {
        if (packed.blobs)
            blobs_.emplace(packed.blobs);
    }

    // Appends `count` items.
    template <class T>
    static void unpack(PackedItems const& packed, std::size_t count, std::vector<T>& items)
    {
        for (ItemUnpacker unpacker(packed); count != 0; --count)
            unpacker.item(items.emplace_back());
    }
    // Overwrites `value` with the next item.
    template <class T>
    void item(T& value)
    {
        std::size_t column = 0;
        field(value, column);
    }

private:
    Blob const* blob()
    {
        ENSURE(blobs_, "items must be unpacked with the type that they were packed with");
        return blobs_->next();
    }
    template <class T>
    void field(T& value, std::size_t& column)
    {
        if constexpr (std::is_same_v<T, Extent>) {
            value.blob = {};
            value.blob = Ref<Blob>(blob());
            std::uint64_t missing = 0;
            field(missing, column);
            value.valid = value.blob->size() - missing;
        } else if constexpr (detail::is_ref<T>) {
            value = {};
            value = T(static_cast<decltype(value.get())>(blob()));
        } else if constexpr (Described<T>) {
            // DESCRIBE exposes the fields as const, but the object is mutable.
            describe_fields(value, [&]<class Field>(char const*, Field const& member) {
                field(const_cast<Field&>(member), column);
            });
        } else if constexpr (detail::is_id<T>) {
            field(value.value, column);
        } else if constexpr (std::is_same_v<T, Instant>) {
            field(value.ns, column);
        } else {
            std::int64_t& last = columns_[column++];
            last = numbers_.sum(last);
            value = static_cast<T>(last);
        }
    }

    Unpacker numbers_;
    std::optional<PackedBlobs::Reader> blobs_;
    PackedColumns columns_{};
};

}  // namespace odradek::sim
