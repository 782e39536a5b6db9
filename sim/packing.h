// Items that are much like each other, in few bytes: of each field what it is more than in the item
// before, in as many bytes as that takes. The fields are those of DESCRIBE, so none is forgotten.
// The bytes never leave the process that made them, and are no format.
#pragma once

#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string>
#include <type_traits>
#include <vector>

#include "sim/describe.h"
#include "sim/extent.h"
#include "sim/ref.h"
#include "sim/shelf.h"

namespace odradek::sim {

// What packed bytes refer to. It only grows.
struct Unpacked {
    Ref<Blob> model;  // The first blob of each pack is told by how it differs from this one.
    std::vector<Ref<Shared>> things;
};

// A number is zigzagged, and written with the count of its further bytes in its lowest three bits:
// so neither side has a branch to guess. One that takes more than seven bytes follows a 7.
namespace packed_number {
constexpr unsigned count_bits = 3;
constexpr unsigned whole_word = 7;
constexpr std::size_t room = 16;  // That is touched, however short it is.

constexpr std::uint64_t lowest_first(std::uint64_t word)
{
    return std::endian::native == std::endian::little ? word : __builtin_bswap64(word);
}
}  // namespace packed_number

class Packer {
public:
    explicit Packer(Unpacked& unpacked) : unpacked_(unpacked), before_(unpacked.model.get()) {}

    [[gnu::always_inline]] void number(std::int64_t value)
    {
        if (used_ + packed_number::room > bytes_.size())
            grow();
        auto word =
            static_cast<std::uint64_t>(value) << 1 ^ static_cast<std::uint64_t>(value >> 63);
        std::size_t at = used_;
        std::size_t further = packed_number::whole_word;
        if (word >> (8 * packed_number::whole_word - packed_number::count_bits) == 0) {
            word <<= packed_number::count_bits;
            further = static_cast<std::size_t>(std::bit_width(word | 1) - 1) / 8;
            word |= further;
        } else {
            bytes_[at++] = packed_number::whole_word;
        }
        word = packed_number::lowest_first(word);
        std::memcpy(bytes_.data() + at, &word, sizeof word);
        used_ = at + further + 1;
    }
    [[gnu::always_inline]] void difference(std::int64_t value, std::int64_t before)
    {
        number(static_cast<std::int64_t>(static_cast<std::uint64_t>(value) -
                                         static_cast<std::uint64_t>(before)));
    }
    // As it is in memory; it has no padding.
    template <class Plain>
    void plain(Plain const& value)
    {
        static_assert(std::has_unique_object_representations_v<Plain> &&
                      sizeof value <= packed_number::room);
        if (used_ + sizeof value > bytes_.size())
            grow();
        std::memcpy(bytes_.data() + used_, &value, sizeof value);
        used_ += sizeof value;
    }
    // It stays as it is; may be null.
    void thing(Shared const* kept);
    void blob(Blob const* blob);

    template <class T>
    void item(T const& value)
    {
        column_ = 0;
        field(value);
    }
    Ref<ShelvedBytes> finish();

private:
    void grow();

    template <class T>
    void field(T const& value)
    {
        if constexpr (std::is_same_v<T, Extent>) {
            blob(value.blob.get());
            number(static_cast<std::int64_t>(value.blob->size() - value.valid));
        } else if constexpr (detail::is_ref<T>) {
            blob(value.get());
        } else if constexpr (Described<T>) {
            describe_fields(value, [this](char const*, auto const& one) { field(one); });
        } else if constexpr (detail::is_id<T>) {
            field(value.value);
        } else if constexpr (std::is_same_v<T, Instant>) {
            field(value.ns);
        } else {
            std::int64_t& last = columns_[column_++];
            difference(static_cast<std::int64_t>(value), last);
            last = static_cast<std::int64_t>(value);
        }
    }

    Unpacked& unpacked_;
    Blob const* before_;
    std::string bytes_;
    std::size_t used_{0};
    std::array<std::int64_t, 16> columns_{};
    std::size_t column_{0};
};

// Is asked for what the Packer was told, in the same order.
class Unpacker {
public:
    Unpacker(ShelvedBytes const& packed, Unpacked const& unpacked);

    bool at_end() const { return at_ + packed_number::room >= bytes_.size(); }
    [[gnu::always_inline]] std::int64_t number()
    {
        std::uint64_t word = next_word();
        std::size_t const further = word & packed_number::whole_word;
        if (further == packed_number::whole_word) {
            ++at_;
            word = next_word();
        } else {
            word = (word & ((std::uint64_t{256} << 8 * further) - 1)) >> packed_number::count_bits;
        }
        at_ += further + 1;
        return static_cast<std::int64_t>(word >> 1 ^ (0 - (word & 1)));
    }
    [[gnu::always_inline]] std::int64_t sum(std::int64_t before)
    {
        return static_cast<std::int64_t>(static_cast<std::uint64_t>(before) +
                                         static_cast<std::uint64_t>(number()));
    }
    template <class Plain>
    Plain plain()
    {
        Plain value;
        std::memcpy(&value, bytes_.data() + at_, sizeof value);
        at_ += sizeof value;
        return value;
    }
    Shared const* thing();
    // Becomes the next one, unless somebody has a Ref to it then.
    Blob const* blob();

    template <class T>
    void item(T& value)
    {
        column_ = 0;
        field(value);
    }

private:
    std::uint64_t next_word() const
    {
        std::uint64_t word = 0;
        std::memcpy(&word, bytes_.data() + at_, sizeof word);
        return packed_number::lowest_first(word);
    }

    template <class T>
    void field(T& value)
    {
        if constexpr (std::is_same_v<T, Extent>) {
            value.blob = {};
            value.blob = Ref<Blob>(blob());
            value.valid = value.blob->size() - static_cast<std::uint64_t>(number());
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
            last = sum(last);
            value = static_cast<T>(last);
        }
    }

    Unpacked const& unpacked_;
    Ref<Blob> before_;
    std::string bytes_;
    std::size_t at_{0};
    std::array<std::int64_t, 16> columns_{};
    std::size_t column_{0};
};

template <class T>
Ref<ShelvedBytes> pack(std::span<T const> items, Unpacked& unpacked)
{
    Packer packer(unpacked);
    for (T const& item : items)
        packer.item(item);
    return packer.finish();
}

// Appends them.
template <class T>
void unpack(ShelvedBytes const& packed, Unpacked const& unpacked, std::vector<T>& items)
{
    for (Unpacker unpacker(packed, unpacked); !unpacker.at_end();)
        unpacker.item(items.emplace_back());
}

}  // namespace odradek::sim
