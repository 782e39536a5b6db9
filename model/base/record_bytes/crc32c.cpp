#include "model/base/record_bytes/crc32c.h"

#include <cstddef>
#include <cstring>

namespace odradek::kafka {

namespace {

constexpr std::size_t crc_slices = 16;

// of[n][byte] is the remainder of that byte followed by n zero bytes.
struct CrcSliceTables {
    std::uint32_t of[crc_slices][256]{};

    constexpr CrcSliceTables()
    {
        for (std::uint32_t byte = 0; byte < 256; ++byte) {
            std::uint32_t crc = byte;
            for (int bit = 0; bit < 8; ++bit)
                crc = crc >> 1 ^ (crc & 1) * 0x82f63b78;
            of[0][byte] = crc;
        }
        for (std::size_t n = 1; n < crc_slices; ++n)
            for (std::size_t byte = 0; byte < 256; ++byte)
                of[n][byte] = of[n - 1][byte] >> 8 ^ of[0][of[n - 1][byte] & 0xff];
    }
};
constexpr CrcSliceTables crc_slice_tables;

#ifdef __x86_64__
// Consumes the whole 8-byte words of `bytes`.
[[gnu::target("sse4.2")]] std::uint32_t crc_by_instruction(std::uint64_t crc,
                                                           std::string_view& bytes)
{
    std::uint64_t word = 0;
    std::size_t at = 0;
    for (; at + sizeof word <= bytes.size(); at += sizeof word) {
        std::memcpy(&word, bytes.data() + at, sizeof word);
        crc = __builtin_ia32_crc32di(crc, word);
    }
    bytes.remove_prefix(at);
    return static_cast<std::uint32_t>(crc);
}
#endif

}  // namespace

// Slicing-by-16. Boost.CRC takes one byte per step, which would dominate the cost of a Produce.
std::uint32_t crc32c(std::string_view bytes)
{
    std::uint32_t crc = 0xffffffff;
#ifdef __x86_64__
    // Short inputs use the tables, so that tests cover both methods on one machine.
    if (bytes.size() > 4 * crc_slices && __builtin_cpu_supports("sse4.2"))
        crc = crc_by_instruction(crc, bytes);
#endif
    for (; bytes.size() >= crc_slices; bytes.remove_prefix(crc_slices)) {
        char const* const block = bytes.data();
        std::uint32_t next = 0;
#pragma GCC unroll 16
        for (std::size_t n = 0; n < crc_slices; ++n) {
            std::size_t const at = crc_slices - 1 - n;
            std::uint32_t const carry = at < sizeof crc ? crc >> 8 * at & 0xff : 0;
            next ^= crc_slice_tables.of[n][static_cast<unsigned char>(block[at]) ^ carry];
        }
        crc = next;
    }
    for (char const byte : bytes)
        crc = crc >> 8 ^ crc_slice_tables.of[0][(crc ^ static_cast<unsigned char>(byte)) & 0xff];
    return ~crc;
}

}  // namespace odradek::kafka
