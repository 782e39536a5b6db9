// Fuzzes the parsers that read the bytes of external clients. The first byte selects the parser.
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "model/base/record_bytes/batch_writer.h"
#include "model/base/record_bytes/big_endian.h"
#include "model/base/record_bytes/client_batch.h"
#include "model/base/record_bytes/crc32c.h"
#include "model/base/record_bytes/message_set.h"
#include "model/serving/wire/codec/frame.h"
#include "sim/ensure.h"

using namespace odradek::kafka;

namespace {

constexpr std::int16_t message_set_version = 2;  // Produce API versions.
constexpr std::int16_t record_batch_version = 9;

// Mutations rarely get a length and a checksum right, so these two functions add them.
std::string with_batch_prefix(std::string_view checked)
{
    std::string bytes;
    put_i64(bytes, 0);
    put_u32(bytes, static_cast<std::uint32_t>(checked.size() + 9));
    put_i32(bytes, -1);
    bytes += '\2';
    put_u32(bytes, crc32c(checked));
    return bytes += checked;
}

std::string with_message_prefix(std::string_view checked)
{
    std::string bytes;
    put_i64(bytes, 0);
    put_u32(bytes, static_cast<std::uint32_t>(checked.size() + 4));
    put_u32(bytes, crc32_ieee(checked));
    return bytes += checked;
}

void check_stored(RecordBatch const& batch)
{
    std::string bytes;
    batch.write_to(bytes);
    ENSURE(bytes.size() == batch.size_bytes, "a batch must know its size");
    ENSURE(std::ssize(decode_records(batch)) == batch.record_count, "all records must decode");
    BatchRef const restored = restore_client_batch(bytes);
    ENSURE(restored && restored->record_count == batch.record_count,
           "a stored batch must be readable");
    if (batch.codec != Codec::zstd)
        write_message_set(batch, 1, batch.base_offset, bytes);
}

// A broker may store, recompress, compact and convert any batch that it accepts.
void parse_and_store(std::string bytes, std::int16_t version)
{
    std::uint64_t budget = 1 << 16;
    ClientBatch const parsed = parse_client_batch(std::move(bytes), version, budget);
    ENSURE(!parsed.batch == (parsed.error != Error::none), "only a rejection has an error");
    if (!parsed.batch)
        return;
    BatchRef const stored = parsed.batch->stamped(Offset{7}, Epoch{1});
    check_stored(*stored);
    check_stored(*stored->recompressed(Codec::snappy));
    check_stored(*stored->without({0}, odradek::sim::Instant{1'000'000}));
}

void decode(std::string_view bytes, KafkaVersion release)
{
    serving::RequestFrame const frame = serving::decode_request(bytes, release);
    ENSURE(frame.problem.empty() ? frame.api != nullptr : !frame.body.has_value(),
           "a request must be either identified or rejected");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(std::uint8_t const* data, std::size_t size)
{
    if (size == 0)
        return 0;
    std::string_view const bytes(reinterpret_cast<char const*>(data) + 1, size - 1);
    switch (data[0] % 4) {
    case 0:
        decode(bytes, {3, 9});
        decode(bytes, {4, 4});
        break;
    case 1:
        parse_and_store(with_batch_prefix(bytes), record_batch_version);
        break;
    case 2:
        parse_and_store(with_message_prefix(bytes), message_set_version);
        break;
    default:
        parse_and_store(std::string{bytes}, record_batch_version);
        parse_and_store(std::string{bytes}, message_set_version);
    }
    return 0;
}
