#include "model/wire/payloads.h"

#include <zlib.h>

namespace odradek::kafka::wire {

// Not CRC-32C: a record batch contains its own CRC-32C, which could cancel the batch's contents.
void measure_frame(WirePayload& payload, std::string_view bytes)
{
    payload.size_bytes = bytes.size();
    payload.hash =
        crc32_z(0, static_cast<Bytef const*>(static_cast<void const*>(bytes.data())), bytes.size());
}

}  // namespace odradek::kafka::wire
