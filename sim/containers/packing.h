// The variable-length integer encoding for the older items of a LongList (long_list.h). The bytes
// never leave the process, so the format need not be stable.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/containers/ref.h"
#include "sim/containers/shelf.h"

namespace odradek::sim {

// The shared objects that packed bytes refer to by index.
using PackedObjects = std::vector<Ref<Shared>>;

// A number is zigzag-encoded, with the count of additional bytes in its lowest three bits, which
// avoids unpredictable branches in the reader. A number that needs more than seven bytes is written
// as the byte 7 and a full word.
namespace packed_number {
constexpr unsigned count_bits = 3;
constexpr unsigned whole_word = 7;
constexpr std::size_t room = 16;  // The buffer space reserved for a number of any length.

constexpr std::uint64_t to_little_endian(std::uint64_t word)
{
    return std::endian::native == std::endian::little ? word : std::byteswap(word);
}
}  // namespace packed_number

class Packer {
public:
    void number(std::int64_t value) { written_to(write(room_for(1), value)); }
    // To write several numbers, call room_for() once, write() for each, and then written_to().
    char* room_for(std::size_t numbers)
    {
        while (used_ + numbers * packed_number::room > bytes_.size())
            grow();
        return bytes_.data() + used_;
    }
    static char* write(char* at, std::int64_t value)
    {
        auto word =
            static_cast<std::uint64_t>(value) << 1 ^ static_cast<std::uint64_t>(value >> 63);
        if (word >> (8 - packed_number::count_bits) == 0) {  // The common case: one byte.
            *at = static_cast<char>(word << packed_number::count_bits);
            return at + 1;
        }
        std::size_t extra_bytes = packed_number::whole_word;
        if (word >> (8 * packed_number::whole_word - packed_number::count_bits) == 0) {
            word <<= packed_number::count_bits;
            extra_bytes = static_cast<std::size_t>(std::bit_width(word | 1) - 1) / 8;
            word |= extra_bytes;
        } else {
            *at++ = packed_number::whole_word;
        }
        word = packed_number::to_little_endian(word);
        std::memcpy(at, &word, sizeof word);
        return at + extra_bytes + 1;
    }
    void written_to(char const* end) { used_ = static_cast<std::size_t>(end - bytes_.data()); }
    void difference(std::int64_t value, std::int64_t before)
    {
        number(static_cast<std::int64_t>(static_cast<std::uint64_t>(value) -
                                         static_cast<std::uint64_t>(before)));
    }
    // Copies the object's bytes. The type must have no padding.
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
    void text(std::string const& value);
    // Stores a reference to the object, which may be null, without packing it.
    void object_reference(Shared const* object);

    // Returns null if nothing was packed.
    Ref<ShelvedBytes> finish();
    PackedObjects take_objects() { return std::move(objects_); }

private:
    void grow();

    std::string bytes_;
    std::size_t used_{0};
    PackedObjects objects_;
};

// Reads values in the order in which the Packer wrote them.
class Unpacker {
public:
    // `objects` must outlive the unpacker.
    explicit Unpacker(Ref<ShelvedBytes> const& packed, PackedObjects const* objects = nullptr)
        : objects_(objects), bytes_(packed ? packed->bytes() : std::string())
    {
    }

    std::int64_t number()
    {
        std::uint64_t word = next_word();
        std::size_t const extra_bytes = word & packed_number::whole_word;
        if (extra_bytes == packed_number::whole_word) {
            ++at_;
            word = next_word();
        } else {
            word =
                (word & ((std::uint64_t{256} << 8 * extra_bytes) - 1)) >> packed_number::count_bits;
        }
        at_ += extra_bytes + 1;
        return static_cast<std::int64_t>(word >> 1 ^ (0 - (word & 1)));
    }
    // Reads a value that Packer::difference() wrote.
    std::int64_t sum(std::int64_t before)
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
    std::string text();
    Shared const* object_reference()
    {
        return (*objects_)[static_cast<std::size_t>(number())].get();
    }

private:
    std::uint64_t next_word() const
    {
        std::uint64_t word = 0;
        std::memcpy(&word, bytes_.data() + at_, sizeof word);
        return packed_number::to_little_endian(word);
    }

    PackedObjects const* objects_;
    std::string bytes_;
    std::size_t at_{0};
};

}  // namespace odradek::sim
