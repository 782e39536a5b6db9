#include "model/serving/wire/payloads.h"

#include "model/base/record_bytes/crc32c.h"

namespace odradek::kafka::serving {

// Not CRC-32C: a record batch contains its own CRC-32C, which could cancel the batch's contents.
void measure_frame(WirePayload& payload, std::string_view bytes)
{
    payload.size_bytes = bytes.size();
    payload.hash = crc32_ieee(bytes);
}

}  // namespace odradek::kafka::serving
