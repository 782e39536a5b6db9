#include "model/kafka/share/coordinator/state_records.h"

#include <utility>

#include "model/base/record_bytes/field_readers.h"
#include "model/base/record_bytes/flexible_fields.h"

namespace odradek::kafka::share {

namespace {

enum class StateKeyType : std::int16_t { snapshot, update };

class StateValue final : public CoordinatorValue {
public:
    explicit StateValue(StateRecord value) : record(std::move(value)) {}
    StateRecord record;

    std::string bytes() const override
    {
        std::string bytes;
        FieldWriter to(bytes);
        to.int16(0);
        to.int32(record.snapshot_epoch);
        if (record.is_snapshot)
            to.int32(record.state.state_epoch);
        to.int32(record.state.leader_epoch.value);
        to.int64(record.state.start.value);
        if (record.is_snapshot) {
            to.int64(record.created_ms);
            to.int64(record.written_ms);
        }
        to.array(record.state.batches, [&](ShareStateBatch const& batch) {
            to.int64(batch.first.value);
            to.int64(batch.last.value);
            to.int8(static_cast<std::int8_t>(batch.state));
            to.int16(batch.delivery_count);
            put_no_tagged_fields(bytes);
        });
        TaggedFields tagged;
        if (record.state.delivery_complete_count != -1)
            tagged.add(
                0, [&](FieldWriter& field) { field.int32(record.state.delivery_complete_count); });
        tagged.write_to(bytes);
        return bytes;
    }
};

std::string state_key_bytes(StateKeyType type, SharePartitionKey const& key)
{
    std::string bytes;
    put_i16(bytes, static_cast<std::int16_t>(type));
    put_string(bytes, key.group);
    FieldWriter(bytes).uuid(uuid_of(key.partition.topic));
    put_i32(bytes, key.partition.partition);
    return bytes;
}

}  // namespace

CoordinatorRecord state_record(SharePartitionKey const& key, StateRecord value)
{
    auto const type = value.is_snapshot ? StateKeyType::snapshot : StateKeyType::update;
    return {key.group, state_key_bytes(type, key), sim::share<StateValue>(std::move(value))};
}

CoordinatorRecord state_tombstone(SharePartitionKey const& key)
{
    return {key.group, state_key_bytes(StateKeyType::snapshot, key), {}};
}

sim::Ref<CoordinatorValue> decode_state_record(std::int16_t type, ByteReader& key,
                                               ByteReader* value)
{
    read_topic_id(key);
    key.i32();
    if (value == nullptr)
        return {};
    ByteReader& in = *value;
    StateRecord record;
    record.is_snapshot = StateKeyType{type} == StateKeyType::snapshot;
    in.i16();  // The version.
    record.snapshot_epoch = in.i32();
    record.state = {record.is_snapshot ? in.i32() : 0, Epoch{in.i32()}, Offset{in.i64()}};
    if (record.is_snapshot) {
        record.created_ms = in.i64();
        record.written_ms = in.i64();
    }
    read_compact_array(in, [&] {
        ShareStateBatch const batch{Offset{in.i64()}, Offset{in.i64()},
                                    static_cast<RecordState>(in.i8()), in.i16()};
        if (batch.state > RecordState::archived || batch.last < batch.first ||
            batch.last.value == INT64_MAX || in.unsigned_varint() != 0)
            in.fail("invalid state batch");
        record.state.batches.push_back(batch);
    });
    if (in.unsigned_varint() != 0) {
        in.take(2, "a tag and its size");
        record.state.delivery_complete_count = in.i32();
    }
    return sim::share<StateValue>(std::move(record));
}

SharePartitionKey state_key_of(CoordinatorRecord const& record)
{
    ByteReader key(record.key);
    key.take(4 + record.name.size(), "the type and the group");
    return {record.name, {read_topic_id(key), key.i32()}};
}

StateRecord const* state_value_of(CoordinatorRecord const& record)
{
    auto const* const value = dynamic_cast<StateValue const*>(record.value.get());
    return value == nullptr ? nullptr : &value->record;
}

}  // namespace odradek::kafka::share
