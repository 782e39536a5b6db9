// How large records are when a codec has compressed them: a function of sizes and of what fills the
// values, in integers, so that a run means the same whatever version of a codec's library is
// installed. Calibrated from above against the libraries (tests/model/base/record_bytes holds it
// there): real bytes are never more, and are brought to exactly this size when they are made.
#pragma once

#include <cstdint>

#include "model/base/record/record.h"

namespace odradek::kafka {

struct Compressible {
    std::uint64_t raw_bytes{0};    // Of the records in format v2.
    std::uint64_t value_bytes{0};  // Of these: values.
    std::uint64_t records{0};
    std::uint64_t name_bytes{0};  // What values begin with, at most.
    RecordShape::Filling filling{RecordShape::Filling::random};
    // Of texts: what is the same in each, and how many places differ.
    std::uint64_t plain_bytes{0};
    std::uint64_t places{0};
    std::uint64_t text_bytes{0};  // As written, with all alternatives of its placeholders.
    bool has_tombstones{false};
};

// Bytes behind the batch header. With Codec::none: raw_bytes.
std::uint64_t compressed_bytes(Codec codec, Compressible const& is);

// Of a sender's records.
Compressible compressible(RecordShape const* shape, std::uint64_t raw_bytes,
                          std::uint64_t value_bytes, std::int32_t records);

}  // namespace odradek::kafka
