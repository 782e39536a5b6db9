#include "model/base/record_bytes/client_batch.h"

#include <doctest/doctest.h>

#include "model/base/record_bytes/batch_layout.h"
#include "model/base/record_bytes/batch_writer.h"
#include "model/base/record_bytes/big_endian.h"
#include "model/base/record_bytes/compression.h"
#include "model/base/record_bytes/crc32c.h"
#include "model/base/record_bytes/message_set.h"
#include "model/base/record_bytes/record_writer.h"
#include "model/kafka/log/offset_map.h"
#include "sim/containers/long_list.h"
#include "sim/random/words.h"

namespace odradek::tests::client_batch_test {

using namespace odradek::kafka;
using namespace std::string_literals;

namespace {

constexpr Codec codecs[] = {Codec::none, Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd};
constexpr std::int64_t now = 1'800'000'000'000;
constexpr std::size_t last_delta_at = 23, sequence_at = 53, count_at = 57;

std::string patched(std::string bytes, std::size_t at, std::int64_t value, int size)
{
    std::string number;
    put_bytes(number, static_cast<std::uint64_t>(value), size);
    return bytes.replace(at, number.size(), number);
}

std::string with_valid_crc(std::string const& bytes)
{
    return patched(bytes, crc_at, crc32c(bytes.substr(attributes_at)), 4);
}

std::string framed(Codec codec, std::string const& body, int count, std::int64_t time = now)
{
    std::string bytes(8, '\0');
    put_i32(bytes, static_cast<std::int32_t>(49 + body.size()));
    put_i32(bytes, -1);
    bytes += "\2crc.";
    put_i16(bytes, static_cast<std::int16_t>(codec));
    put_i32(bytes, count - 1);
    put_i64(bytes, time);
    put_i64(bytes, time);
    put_i64(bytes, 7);  // Producer ID, epoch and sequence.
    put_i16(bytes, 1);
    put_i32(bytes, INT32_MAX - 1);
    put_i32(bytes, count);
    return with_valid_crc(bytes + body);
}

std::string four_records(int step = 1)
{
    std::string bytes;
    write_record(0, -5, "k\xff", "one", {}, bytes);
    write_record(step, 0, std::nullopt, "", {}, bytes);
    write_record(2 * step, -9, "", std::nullopt, {}, bytes);
    write_record(3 * step, -7, "last", "four", {{"h", "v"}, {"h", std::nullopt}}, bytes);
    return bytes;
}

std::string sample(Codec codec = Codec::none)
{
    return framed(codec, compress(codec, four_records()), 4);
}

std::string single(std::string const& key, std::int64_t time = now, Codec codec = Codec::none)
{
    std::string bytes;
    write_record(0, 0, key, "v", {}, bytes);
    return framed(codec, compress(codec, bytes), 1, time);
}

ClientBatch parse(std::string bytes, std::int16_t version = 13)
{
    std::uint64_t budget = 1 << 20;
    return parse_client_batch(std::move(bytes), version, budget);
}

BatchRef logged(std::string bytes, std::int16_t version = 13)
{
    ClientBatch const parsed = parse(std::move(bytes), version);
    REQUIRE(parsed.batch);
    return parsed.batch->stamped(Offset{100}, Epoch{3});
}

std::string bytes_of(BatchRef const& batch)
{
    std::string bytes = "prefix";
    batch->write_to(bytes);
    return bytes.substr(6);
}

// The independent reader of segment files must agree with the batch's accessors.
std::vector<RecordInFile> verified(BatchRef const& batch)
{
    std::string const bytes = bytes_of(batch);
    REQUIRE(bytes.size() == batch->size_bytes);
    BatchInFile const header = BatchReader(bytes).next().value();
    RecordsInFile const read = read_records(header);
    REQUIRE((!header.problem && !read.problem && header.count == batch->record_count));
    CHECK(header.max_timestamp == batch->max_timestamp_ms());
    CHECK(header.last_offset() == batch->last_offset().value);
    std::int32_t place = 0;
    for (RecordInFile const& record : read.records) {
        auto const key = compaction_key(*batch, place);
        CHECK((record.key == (key ? std::optional(key->bytes) : std::nullopt)));
        CHECK(record.offset == batch->offset(place).value);
        CHECK(record.timestamp == batch->timestamp_ms(place));
        CHECK(record.value.has_value() != batch->tombstone(place++));
    }
    return read.records;
}

}  // namespace

TEST_CASE("client batch: only the offset and the leader epoch change")
{
    CHECK(crc32c(std::string(32, '\xff')) == 0x62a8ab43);  // RFC 3720, B.4.
    CHECK(crc32c(std::string(62, 'a') + "123456789") == 0xf2c3e5ec);
    for (Codec const codec : codecs) {
        BatchRef const batch = logged(sample(codec));
        CHECK(bytes_of(batch) == patched(patched(sample(codec), 0, 100, 8), 12, 3, 4));
        CHECK(verified(batch)[2].sequence == 0);
        CHECK(batch->sequence(2) == 0);
        std::string const damaged = bytes_of(batch->rotten());
        CHECK(BatchReader(damaged).next().value().problem.has_value());
    }
}

TEST_CASE("client batch: invalid batches get Kafka's error codes")
{
    auto const with = [](std::size_t at, std::int64_t value, int size) {
        return parse(with_valid_crc(patched(sample(), at, value, size))).error;
    };
    CHECK(parse("").error == Error::invalid_record);
    CHECK(parse(sample().substr(0, 70)).error == Error::invalid_record);
    CHECK(parse(sample() + sample()).error == Error::invalid_record);
    CHECK(parse(patched(sample(), crc_at, 0, 4)).error == Error::corrupt_message);
    CHECK(parse(sample(Codec::zstd), 6).error == Error::unsupported_compression_type);
    CHECK(with(0, 1, 8) == Error::invalid_record);
    CHECK(with(8, 13, 4) == Error::corrupt_message);
    CHECK(with(magic_at, 1, 1) == Error::invalid_record);
    CHECK(with(magic_at, 3, 1) == Error::corrupt_message);
    CHECK(with(attributes_at, 0x20, 2) == Error::invalid_record);
    CHECK(with(attributes_at, 1, 2) == Error::unknown_server_error);
    CHECK(with(attributes_at, 5, 2) == Error::unknown_server_error);
    CHECK(with(last_delta_at, 4, 4) == Error::invalid_record);
    CHECK(with(sequence_at, -1, 4) == Error::invalid_record);
    CHECK(with(count_at, INT32_MIN, 4) == Error::invalid_record);
    for (int const count : {0, 3, 5, INT32_MAX})
        CHECK(parse(framed(Codec::none, four_records(), count)).error == Error::invalid_record);
}

TEST_CASE("client batch: the maximum timestamp, offset deltas and trailing bytes are corrected")
{
    for (std::string const& bytes : {with_valid_crc(patched(sample(), max_timestamp_at, -1, 8)),
                                     framed(Codec::none, four_records(0), 4), sample() + "rest"})
        CHECK(bytes_of(logged(bytes)) == bytes_of(logged(sample())));
}

TEST_CASE("client batch: accepts the compression framings of other clients")
{
    std::string const raw_snappy = compress(Codec::snappy, four_records()).substr(20);
    CHECK(verified(logged(framed(Codec::snappy, raw_snappy, 4))).size() == 4);
    // No content size, and one raw block.
    std::size_t const block = four_records().size() << 3 | 1;
    std::string const zstd = "\x28\xb5\x2f\xfd\0\x58"s + static_cast<char>(block) +
                             static_cast<char>(block >> 8) + '\0' + four_records();
    CHECK(verified(logged(framed(Codec::zstd, zstd, 4))).size() == 4);
    // The output ends exactly at the end of the decoder's buffer.
    for (Codec const codec : codecs)
        CHECK(!decompress(codec, compress(codec, std::string(16'384, 'x')), 16'384).wrong);
}

TEST_CASE("client batch: the batches of a request share the decompression budget")
{
    for (Codec const codec : {Codec::gzip, Codec::snappy, Codec::lz4, Codec::zstd}) {
        std::string const bytes = single(std::string(100'000, 'k'), now, codec);
        std::uint64_t budget = 150'000;
        CHECK(parse_client_batch(bytes, 13, budget).error == Error::none);
        CHECK(parse_client_batch(bytes, 13, budget).error == Error::message_too_large);
    }
}

TEST_CASE("client batch: any timestamp is kept exactly, unless the append time replaces it")
{
    for (std::int64_t const time : {INT64_MIN, std::int64_t{-1}, now * 140, INT64_MAX}) {
        BatchRef const batch = logged(single("k", time));
        CHECK(verified(batch)[0].timestamp == time);
        CHECK(verified(batch->without({}, clamped_timestamp(now)))[0].timestamp == time);
        CHECK(verified(batch->stamped(Offset{0}, Epoch{0}, clamped_timestamp(now)))[0].timestamp ==
              now);
        RecordRules const rules{.now_ms = now, .before_max_ms = 10, .after_max_ms = 10};
        CHECK(rules.check(*batch) == (time == -1 ? Error::none : Error::invalid_timestamp));
    }
}

TEST_CASE("client batch: record errors name each rejected record")
{
    RecordRules rules{.compacted = true, .now_ms = now};
    BatchRef const batch = logged(sample());
    CHECK(describe_rejected_records(*batch, rules, "t-0").error == Error::invalid_record);
    rules.before_max_ms = 7;
    ClientBatch const rejected = describe_rejected_records(*batch, rules, "t-0");
    CHECK(rejected.error == Error::invalid_timestamp);
    REQUIRE(rejected.record_errors.size() == 2);
    CHECK(rejected.record_errors[0].message.ends_with("without key in topic partition t-0"));
    CHECK(rejected.record_errors[1].index == 2);
}

TEST_CASE("client batch: compaction and recompression keep offsets and headers")
{
    for (Codec const codec : codecs) {
        BatchRef const batch = logged(sample(Codec::gzip))
                                   ->recompressed(codec)
                                   ->without({1}, clamped_timestamp(now + 50))
                                   ->without({0});
        auto const records = verified(batch);
        REQUIRE(records.size() == 2);
        CHECK(records[1].offset == 103);
        CHECK(records[1].headers.size() == 2);
        CHECK(batch->record(1).number == 3);
        CHECK(batch->codec == codec);
        CHECK(batch->max_timestamp_ms() == now - 7);
        CHECK((batch->delete_horizon == clamped_timestamp(now + 50)));
        BatchRef const empty = batch->without({0, 1});
        CHECK(empty->size_bytes == batch_header_bytes);
        for (BatchRef const& one : {batch, empty}) {
            BatchRef const restored = restore_client_batch(bytes_of(one));
            REQUIRE(restored);
            verified(restored);
            CHECK(bytes_of(restored) == bytes_of(one));
        }
    }
}

TEST_CASE("client batch: a long list keeps the keys but not the payloads")
{
    auto const key = [](int i) {
        return std::string(i % 100 == 0 ? 9000 : 0, 'k') + std::to_string(i);
    };
    sim::LongList<BatchRef> list;
    for (int i = 0; i < 3000; ++i) {
        if (i % 7 > 4) {
            list.push_back(sim::share<RecordBatch>());
            continue;
        }
        BatchRef batch = logged(single(key(i), INT64_MAX - i));
        sim::Ref<BatchPayload> const payload = external_records_of(*batch).payload;
        list.push_back(without_payload(batch));
        batch = {};
        REQUIRE(payload.sole());
    }
    CHECK(list.put_away() > 2000);
    int i = 0;
    for (BatchRef const& batch : list.one_by_one()) {
        REQUIRE(batch->synthetic() == (i % 7 > 4));
        if (!batch->synthetic()) {
            REQUIRE(batch->key_text(0) == key(i));
            REQUIRE(batch->timestamp_ms(0) == INT64_MAX - i);
            REQUIRE(batch->max_timestamp_ms() == INT64_MAX - i);
        }
        ++i;
    }
}

TEST_CASE("client batch: message sets convert in both directions")
{
    for (Codec const codec : {Codec::none, Codec::gzip, Codec::snappy, Codec::lz4})
        for (int const magic : {0, 1}) {
            std::string bytes;
            write_message_set(*logged(sample(codec)), magic, Offset{101}, bytes);
            CHECK(ByteReader(bytes).i64() == (codec == Codec::none ? 101 : 103));
            auto const records = verified(logged(bytes, 2));
            CHECK(records.size() == (codec == Codec::none ? 3 : 4));
            CHECK((records.back().value == "four"));
            CHECK(records.back().timestamp == (magic == 0 ? -1 : now - 7));
            CHECK(parse(bytes, 3).error == Error::invalid_record);
            bytes.back() ^= 1;
            CHECK(parse(bytes, 2).error == Error::corrupt_message);
        }
}

TEST_CASE("client batch: a mutated batch is either rejected or fully usable")
{
    std::vector<std::string> corpus;
    for (Codec const codec : codecs) {
        corpus.push_back(sample(codec));
        for (int const magic : {0, 1})
            write_message_set(*logged(single("k", now, codec)), magic, Offset{0},
                              corpus.emplace_back());
    }
    auto random = [counter = std::uint64_t{0}]() mutable { return sim::mix64(++counter); };
    int accepted = 0;
    for (int round = 0; round < 10'000; ++round) {
        std::string bytes = corpus[random() % corpus.size()];
        bool const legacy = bytes[magic_at] < 2;
        for (auto changes = 1 + random() % 3; changes != 0; --changes)
            bytes[random() % bytes.size()] = static_cast<char>(random());
        bytes = legacy ? patched(bytes, 12, crc32_ieee(bytes.substr(magic_at)), 4)
                       : with_valid_crc(bytes);
        if (round % 16 == 0)
            bytes.resize(random() % bytes.size());
        ClientBatch const parsed = parse(bytes, legacy ? 2 : 13);
        REQUIRE(!parsed.batch == (parsed.error != Error::none));
        if (!parsed.batch)
            continue;
        ++accepted;
        BatchRef const batch = parsed.batch->stamped(Offset{5}, Epoch{0});
        verified(batch);
        verified(batch->recompressed(Codec::snappy)->without({0}, clamped_timestamp(now)));
    }
    CHECK(accepted > 500);
}

}  // namespace odradek::tests::client_batch_test
