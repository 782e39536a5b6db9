// A random UUID as Kafka's members and clients draw one for themselves: 22 characters of base64url.
// Source: org.apache.kafka.common.Uuid.randomUuid.
#pragma once

#include <cstdint>
#include <string>

#include "model/base/process/out.h"
#include "model/base/protocol/directory_id.h"

namespace odradek::kafka {

inline DirectoryId draw_uuid_bits(Env const& env, sim::Site const& site)
{
    std::uint64_t half[4];
    for (std::uint64_t& one : half)
        one = env.below(site, std::uint64_t{1} << 32);
    // Version 4 and the variant of RFC 4122, and no text that begins with a dash.
    return {((half[0] << 32 | half[1]) & 0x7fffffffffff0fff) | 0x4000,
            ((half[2] << 32 | half[3]) & 0x3fffffffffffffff) | 0x8000000000000000};
}

inline std::string draw_uuid(Env const& env, sim::Site const& site)
{
    return to_string(draw_uuid_bits(env, site));
}

}  // namespace odradek::kafka
