// Packs record batches for long lists (sim/containers/packed_blobs.h). Each batch is encoded as a
// delta from the previous one, which usually has the same producer and adjacent offsets.
#include <cstddef>
#include <cstdint>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "model/base/record/external_records.h"
#include "model/base/record/record.h"
#include "sim/containers/packing.h"

namespace odradek::kafka {

namespace {

// Flags for the optional parts of a packed batch.
enum PackedPart : std::uint8_t {
    packed_times = 1,
    packed_keys = 2,
    packed_numbers = 4,
    packed_header = 8,
    packed_kept = 16,
    packed_horizon = 32,
    packed_compact = 64,  // Excludes the other flags.
    packed_external = 128,
};

// The compact form of a batch that closely follows the previous one in offsets, sequences and time.
struct CompactBatch {
    std::uint32_t size_bytes;
    std::uint32_t time_delta_ns;  // Relative to the previous batch.
    std::uint32_t span_ns;
    std::uint16_t record_count;
    std::uint16_t first_number_delta;
};
struct CompactBatchTime {
    std::uint16_t offset_delta;
    std::uint16_t time_delta_ms;  // Relative to the first record.
};
constexpr std::size_t compact_times_max = 63;  // Counted in the bits below packed_compact.

// The fields that rarely change between batches.
template <class Batch>
auto stable_header_fields(Batch& batch)
{
    return std::tie(batch.leader_epoch.value, batch.producer_id.value, batch.producer_epoch,
                    batch.codec, batch.timestamp_type, batch.transactional, batch.control,
                    batch.damaged, batch.client);
}

template <class Number>
void pack_numbers(std::vector<Number> const& numbers, sim::Packer& packer)
{
    packer.number(static_cast<std::int64_t>(numbers.size()));
    Number before = 0;
    for (Number const number : numbers)
        packer.difference(number, std::exchange(before, number));
}

template <class Number>
std::vector<Number> unpack_numbers(sim::Unpacker& unpacker)
{
    std::vector<Number> numbers(static_cast<std::size_t>(unpacker.number()));
    Number before = 0;
    for (Number& number : numbers)
        before = number = static_cast<Number>(unpacker.sum(before));
    return numbers;
}

std::int32_t sequence_after_batch(RecordBatch const& batch)
{
    return batch.base_sequence < 0
               ? batch.base_sequence
               : static_cast<std::int32_t>(std::int64_t{batch.base_sequence} + batch.record_count);
}

bool has_rare_parts(RecordBatch const& batch)
{
    return batch.keys || batch.numbers || batch.kept || batch.delete_horizon || batch.external();
}

// Returns false, and packs nothing, if the batch does not fit the compact form.
bool pack_compact_batch(RecordBatch const& batch, RecordBatch const& last, sim::Packer& packer)
{
    auto const time_delta =
        static_cast<std::uint64_t>((batch.base_timestamp - last.base_timestamp).ns);
    auto const span = static_cast<std::uint64_t>((batch.max_timestamp - batch.base_timestamp).ns);
    auto const count = static_cast<std::uint64_t>(batch.record_count);
    std::uint64_t const numbers = batch.first_number - last.first_number;
    std::span<TimeRun const> const runs =
        batch.times ? batch.times->runs : std::span<TimeRun const>{};
    std::int64_t const base_ms = batch.base_timestamp.ms();
    if (has_rare_parts(batch) || has_rare_parts(last) || (time_delta | span) > UINT32_MAX ||
        (count | numbers) > UINT16_MAX || runs.size() > compact_times_max ||
        batch.base_offset != last.base_offset + last.record_count ||
        batch.base_sequence != sequence_after_batch(last))
        return false;
    for (TimeRun const& run : runs)
        if (static_cast<std::uint64_t>(run.offset_delta | (run.ms - base_ms)) > UINT16_MAX)
            return false;
    packer.plain(static_cast<std::uint8_t>(packed_compact | runs.size()));
    packer.plain(CompactBatch{batch.size_bytes, static_cast<std::uint32_t>(time_delta),
                              static_cast<std::uint32_t>(span), static_cast<std::uint16_t>(count),
                              static_cast<std::uint16_t>(numbers)});
    for (TimeRun const& run : runs)
        packer.plain(CompactBatchTime{static_cast<std::uint16_t>(run.offset_delta),
                                      static_cast<std::uint16_t>(run.ms - base_ms)});
    return true;
}

// Returns timestamps that are not shared with another batch, and so can be overwritten.
std::vector<TimeRun>& own_times(RecordBatch& batch)
{
    if (!batch.times.sole())
        batch.times = sim::share<RecordTimes>(std::vector<TimeRun>{});
    return const_cast<RecordTimes&>(*batch.times).runs;
}

void unpack_compact_batch(RecordBatch& batch, std::size_t times, sim::Unpacker& unpacker)
{
    auto const compact = unpacker.plain<CompactBatch>();
    batch.base_offset += batch.record_count;
    batch.base_sequence = sequence_after_batch(batch);
    batch.record_count = compact.record_count;
    batch.size_bytes = compact.size_bytes;
    batch.first_number += compact.first_number_delta;
    batch.base_timestamp.ns += compact.time_delta_ns;
    batch.max_timestamp.ns = batch.base_timestamp.ns + compact.span_ns;
    if (times == 0) {
        batch.times = {};
        return;
    }
    std::vector<TimeRun>& runs = own_times(batch);
    runs.resize(times);
    std::int64_t const base_ms = batch.base_timestamp.ms();
    for (TimeRun& run : runs) {
        auto const time = unpacker.plain<CompactBatchTime>();
        run = {time.offset_delta, base_ms + time.time_delta_ms};
    }
}

void pack_times(std::vector<TimeRun> const& runs, std::int64_t base_ms, sim::Packer& packer)
{
    packer.number(static_cast<std::int64_t>(runs.size()));
    TimeRun before{0, base_ms};
    for (TimeRun const& run : runs) {
        packer.difference(run.offset_delta, before.offset_delta);
        packer.difference(run.ms, before.ms);
        before = run;
    }
}

void unpack_times(std::int64_t base_ms, sim::Unpacker& unpacker, std::vector<TimeRun>& runs)
{
    runs.resize(static_cast<std::size_t>(unpacker.number()));
    TimeRun before{0, base_ms};
    for (TimeRun& run : runs) {
        run.offset_delta = static_cast<std::int32_t>(unpacker.sum(before.offset_delta));
        run.ms = unpacker.sum(before.ms);
        before = run;
    }
}

void pack_external(RecordBatch const& batch, sim::Packer& packer)
{
    ExternalRecords const& records = external_records_of(batch);
    packer.plain(records.checksum);
    packer.number(records.uncompressed_bytes);
    packer.difference(records.max_timestamp_ms, batch.max_timestamp.ms());
    packer.number(records.sent_with_append_time ? 1 : 0);
    KeyTable::pack(records.keys.get(), packer);
}

sim::Ref<ExternalRecords> unpack_external(RecordBatch const& batch, sim::Unpacker& unpacker)
{
    sim::Ref<ExternalRecords> contents;
    ExternalRecords& records = sim::own(contents);
    records.checksum = unpacker.plain<std::uint32_t>();
    records.uncompressed_bytes = static_cast<std::uint32_t>(unpacker.number());
    records.max_timestamp_ms = unpacker.sum(batch.max_timestamp.ms());
    records.sent_with_append_time = unpacker.number() != 0;
    records.keys = KeyTable::unpack(unpacker);
    return contents;
}

}  // namespace

// An external batch with its payload is not packed: it stays in memory, shared by all replicas.
bool RecordBatch::packs() const
{
    return !damaged && (synthetic() || (external() && !external_records_of(*this).payload));
}

void RecordBatch::prefetch_parts() const
{
    for (std::size_t at = 0; at < sizeof *this; at += 64)
        __builtin_prefetch(reinterpret_cast<char const*>(this) + at);
    if (times)
        __builtin_prefetch(times->runs.data());
    if (keys)
        __builtin_prefetch(keys->keys.data());
    if (numbers)
        __builtin_prefetch(numbers->deltas.data());
}

void RecordBatch::pack_after(sim::Blob const& before, sim::Packer& packer) const
{
    auto const& last = static_cast<RecordBatch const&>(before);
    bool const header_differs =
        stable_header_fields(*this) != stable_header_fields(last) || shape != last.shape;
    if (!header_differs && pack_compact_batch(*this, last, packer))
        return;
    packer.plain(static_cast<std::uint8_t>(
        (times ? packed_times : 0) | (keys ? packed_keys : 0) | (numbers ? packed_numbers : 0) |
        (header_differs ? packed_header : 0) | (kept ? packed_kept : 0) |
        (delete_horizon ? packed_horizon : 0) | (external() ? packed_external : 0)));
    packer.difference(base_offset.value, last.base_offset.value);
    packer.number(record_count);
    packer.difference(size_bytes, last.size_bytes);
    packer.difference(base_sequence, last.base_sequence);
    packer.number(static_cast<std::int64_t>(first_number - last.first_number));
    packer.difference(base_timestamp.ns, last.base_timestamp.ns);
    packer.difference(max_timestamp.ns, base_timestamp.ns);
    if (header_differs) {
        std::apply([&](auto... field) { (packer.number(static_cast<std::int64_t>(field)), ...); },
                   stable_header_fields(*this));
        packer.object_reference(shape.get());
    }
    if (times)
        pack_times(times->runs, base_timestamp.ms(), packer);
    if (keys)
        pack_numbers(keys->keys, packer);
    if (numbers)
        pack_numbers(numbers->deltas, packer);
    if (kept) {
        packer.number(kept->last_offset_delta);
        pack_numbers(kept->offset_deltas, packer);
    }
    if (delete_horizon)
        packer.difference(delete_horizon->ns, base_timestamp.ns);
    if (external())
        pack_external(*this, packer);
}

sim::Ref<sim::Blob> RecordBatch::copy() const
{
    return sim::Ref<sim::Blob>(new RecordBatch(*this));
}

// The inverse of pack_after(): overwrites this batch with the next packed one.
void RecordBatch::become_next(sim::Unpacker& unpacker)
{
    auto const parts = unpacker.plain<std::uint8_t>();
    if ((parts & packed_compact) != 0)
        return unpack_compact_batch(*this, parts & compact_times_max, unpacker);
    base_offset.value = unpacker.sum(base_offset.value);
    record_count = static_cast<std::int32_t>(unpacker.number());
    size_bytes = static_cast<std::uint32_t>(unpacker.sum(size_bytes));
    base_sequence = static_cast<std::int32_t>(unpacker.sum(base_sequence));
    first_number += static_cast<std::uint64_t>(unpacker.number());
    base_timestamp.ns = unpacker.sum(base_timestamp.ns);
    max_timestamp.ns = unpacker.sum(base_timestamp.ns);
    if ((parts & packed_header) != 0) {
        std::apply([&]<class... Field>(
                       Field&... field) { ((field = static_cast<Field>(unpacker.number())), ...); },
                   stable_header_fields(*this));
        shape = ShapeRef(static_cast<RecordShape const*>(unpacker.object_reference()));
    }
    if ((parts & packed_times) != 0)
        unpack_times(base_timestamp.ms(), unpacker, own_times(*this));
    else
        times = {};
    keys = {};
    numbers = {};
    kept = {};
    delete_horizon.reset();
    if ((parts & packed_keys) != 0)
        keys = sim::share<RecordKeys>(unpack_numbers<std::uint32_t>(unpacker));
    if ((parts & packed_numbers) != 0)
        numbers = sim::share<RecordNumbers>(unpack_numbers<std::uint32_t>(unpacker));
    if ((parts & packed_kept) != 0) {
        auto const last = static_cast<std::int32_t>(unpacker.number());
        kept = sim::share<KeptRecords>(last, unpack_numbers<std::int32_t>(unpacker));
    }
    if ((parts & packed_horizon) != 0)
        delete_horizon = sim::Instant{unpacker.sum(base_timestamp.ns)};
    has_external_records = (parts & packed_external) != 0;
    contents = {};
    if (has_external_records)
        contents = unpack_external(*this, unpacker);
}

}  // namespace odradek::kafka
