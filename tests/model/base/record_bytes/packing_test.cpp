#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "sim/containers/packed_items.h"
#include "tests/model/base/record_bytes/made_batches.h"

namespace odradek::tests::packing_test {

using kafka::BatchRef;

std::string bytes_of(BatchRef const& batch)
{
    std::string bytes;
    batch->write_to(bytes);
    return bytes + sim::print(batch);
}

TEST_CASE("packing and unpacking preserves a batch's bytes, whichever batch precedes it")
{
    std::vector<BatchRef> kinds;
    for (kafka::test::MadeBatch const& made : kafka::test::batches_of_all_kinds())
        kinds.push_back(made.batch);
    BatchRef const plain = sim::share<kafka::RecordBatch>(kafka::test::made({}));
    kinds.push_back(plain->without({0, 2}, sim::Instant{1'800'000'000'000'000'000}));
    kinds.push_back(plain->stamped(kafka::Offset{7}, kafka::Epoch{9}, plain->max_timestamp));
    kinds.push_back(plain->rotten());
    std::vector<BatchRef> batches;
    for (BatchRef const& batch : kinds)
        batches.insert(batches.end(), {batch, plain});
    batches.insert(batches.end(), kinds.begin(), kinds.end());
    batches.push_back(sim::share<kafka::RecordBatch>(kafka::test::made({.cardinality = 0})));
    // Each batch continues the previous one, after a short or long gap in time.
    for (std::int64_t const later_ms : {0, 1, 5, 4294, 4295, 70'000, -1}) {
        kafka::RecordBatch next = *batches.back();
        kafka::RecordBatch const& last = *batches.back();
        next.base_offset = last.end_offset();
        next.base_sequence = last.base_sequence < 0 ? -1 : last.base_sequence + last.record_count;
        next.first_number = last.first_number + 30;
        next.base_timestamp = last.base_timestamp + sim::Duration{later_ms * 1'000'000};
        next.max_timestamp = next.base_timestamp + sim::Duration{3'000'000};
        next.times = sim::share<kafka::RecordTimes>(std::vector<kafka::TimeRun>{
            {0, next.base_timestamp.ms()}, {4, next.max_timestamp.ms()}});
        next.size_bytes = static_cast<std::uint32_t>(kafka::batch_header_bytes);
        for (std::int32_t place = 0; place < next.record_count; ++place)
            next.size_bytes += next.record_size(place);
        batches.push_back(sim::share<kafka::RecordBatch>(next));
    }

    sim::PackedItems const packed = sim::ItemPacker::pack<BatchRef>(batches);
    std::vector<BatchRef> back;
    sim::ItemUnpacker::unpack(packed, batches.size(), back);
    REQUIRE(back.size() == batches.size());
    for (std::size_t i = 0; i < batches.size(); ++i) {
        CAPTURE(i);
        CHECK(bytes_of(back[i]) == bytes_of(batches[i]));
        CHECK(back[i]->damaged == batches[i]->damaged);
    }
    CHECK(back[1] != plain);
}

}  // namespace odradek::tests::packing_test
