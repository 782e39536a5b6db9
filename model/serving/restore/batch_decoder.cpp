#include "model/serving/restore/batch_decoder.h"

#include <algorithm>
#include <utility>

#include "model/base/protocol/internal_topics.h"
#include "model/base/record/external_records.h"
#include "model/base/record_bytes/client_batch.h"
#include "model/base/record_bytes/control_record.h"
#include "model/kafka/group/classic_group.h"
#include "model/kafka/group/consumer_group_records.h"
#include "model/kafka/group/group_records.h"
#include "model/kafka/group/share/share_group.h"
#include "model/kafka/share/coordinator/state_records.h"
#include "model/kafka/transaction/transaction_log.h"

namespace odradek::kafka::restore {

namespace {

// The key versions of __consumer_offsets that do not describe members.
enum class GroupKey : std::int16_t {
    offset = 1,
    classic = 2,
    epoch = 3,
    assignment_epoch = 6,
    share_epoch = 11,
    share_assignment_epoch = 12,
    share_partitions = 15,
};

bool is_share_key(GroupKey key)
{
    return key == GroupKey::share_epoch || key == GroupKey::share_assignment_epoch ||
           key == GroupKey::share_partitions;
}

bool is_restored(GroupKey key)
{
    return key == GroupKey::offset || key == GroupKey::classic || key == GroupKey::epoch ||
           key == GroupKey::assignment_epoch || is_share_key(key);
}

std::int64_t read_compact_length(ByteReader& in)
{
    return static_cast<std::int64_t>(in.unsigned_varint()) - 1;
}

std::string read_nullable_text(ByteReader& in, bool flexible = false)
{
    std::int64_t const length = flexible ? read_compact_length(in) : in.i16();
    return length < 0 ? "" : std::string(in.take(static_cast<std::uint64_t>(length), "a string"));
}

sim::Instant read_saved_time(ByteReader& in)
{
    return std::max(clamped_timestamp(in.i64()), sim::Instant{});
}

sim::Ref<CoordinatorValue> decode_committed_offset(ByteReader& in)
{
    std::int16_t const version = in.i16();
    OffsetAndMetadata value;
    value.offset = Offset{in.i64()};
    if (version >= 3)
        value.leader_epoch = Epoch{in.i32()};
    value.metadata = read_nullable_text(in, version >= 4);
    value.committed_at = read_saved_time(in);
    if (version == 1)
        value.expires_at = read_saved_time(in);
    return sim::share<OffsetCommitValue>(std::move(value), version >= 4);
}

sim::Ref<CoordinatorValue> decode_group_value(GroupKey key, ByteReader& in, sim::Instant now)
{
    if (key == GroupKey::offset)
        return decode_committed_offset(in);
    in.i16();  // The version.
    if (is_share_key(key))
        return share::decode_group_record(static_cast<std::int16_t>(key), in);
    if (key == GroupKey::epoch)
        return group_epoch_record({}, in.i32()).value;
    if (key == GroupKey::assignment_epoch)
        return assignment_epoch_record({}, in.i32(), {}).value;
    ClassicGroup::Loaded group;
    group.protocol_type = read_nullable_text(in);
    group.generation = in.i32();
    read_nullable_text(in);  // The protocol.
    read_nullable_text(in);  // The leader.
    group.state_since = read_saved_time(in);
    if (std::int32_t const members = in.i32(); members != 0)
        group.state_since = now;
    return sim::share<GroupMetadataValue>(std::move(group), TopicNames{});
}

void decode_transaction_tags(ByteReader& in, TransactionSnapshot& state)
{
    for (std::uint64_t left = in.unsigned_varint(); left != 0 && in.good(); --left) {
        std::uint64_t const tag = in.unsigned_varint();
        ByteReader field(in.take(in.unsigned_varint(), "a tagged field"));
        if (tag == 0)
            state.previous_producer_id = ProducerId{field.i64()};
        else if (tag == 1)
            state.next_producer_id = ProducerId{field.i64()};
        else if (tag == 2)
            state.client_version = TransactionVersion{field.i16()};
    }
}

// `absent` lists the offset deltas at which the batch has only placeholders.
BatchRef with_saved_header(BatchRef batch, BatchInFile const& header,
                           std::vector<std::int32_t> const& absent)
{
    RecordBatch& own = sim::own(batch);
    own.base_offset = Offset{header.base_offset};
    own.leader_epoch = Epoch{header.leader_epoch};
    own.producer_id = ProducerId{header.producer_id};
    own.producer_epoch = header.producer_epoch;
    own.transactional = header.transactional();
    own.timestamp_type = header.timestamp_type();
    own.base_timestamp = own.max_timestamp = clamped_timestamp(header.max_timestamp);
    return own.without(absent, header.has_delete_horizon()
                                   ? std::optional{clamped_timestamp(header.base_timestamp)}
                                   : std::nullopt);
}

BatchRef decode_marker_batch(BatchInFile const& header)
{
    RecordsInFile const found = read_records(header);
    if (found.problem || header.last_offset_delta != 0)
        return {};
    if (found.records.empty())  // Compaction has left only the header.
        return with_saved_header(make_end_transaction_batch({}, 0, false, 0, {}), header, {0});
    auto const type = control_type_of(found.records.front().key.value_or(""));
    std::string const value = found.records.front().value.value_or("");
    ByteReader in(value);
    in.i16();  // The version.
    std::int32_t const coordinator_epoch = in.i32();
    if (!in.good() || (type != ControlType::commit && type != ControlType::abort))
        return {};
    return with_saved_header(
        make_end_transaction_batch({}, 0, type == ControlType::commit, coordinator_epoch, {}),
        header, {});
}

}  // namespace

BatchDecoder::BatchDecoder(SavedMetadata const& metadata, sim::Instant now) : now_(now)
{
    for (auto const& [id, topic] : metadata.topics)
        topics_[topic.name] = id;
}

sim::Ref<CoordinatorValue> BatchDecoder::decode_transaction(ByteReader& in) const
{
    bool const flexible = in.i16() >= 1;
    auto const count = [&] { return flexible ? read_compact_length(in) : in.i32(); };
    TransactionSnapshot state;
    state.producer_id = ProducerId{in.i64()};
    state.producer_epoch = in.i16();
    state.timeout = sim::Duration{std::int64_t{in.i32()} * 1'000'000};
    state.state = static_cast<TransactionState>(in.i8());
    if (state.state > TransactionState::complete_abort)
        in.fail("invalid transaction state");
    TopicNames names;
    for (std::int64_t topics = count(); topics > 0 && in.good(); --topics) {
        auto const topic = topics_.find(read_nullable_text(in, flexible));
        if (topic != topics_.end())
            names.emplace_back(topic->second, topic->first);
        for (std::int64_t left = count(); left > 0 && in.good(); --left)
            if (std::int32_t const index = in.i32(); topic != topics_.end())
                state.partitions.push_back({topic->second, index});
        if (flexible)
            in.unsigned_varint();  // No tagged fields.
    }
    // A recreated topic has a higher ID.
    std::sort(state.partitions.begin(), state.partitions.end());
    state.last_update = read_saved_time(in);
    state.start = read_saved_time(in);
    if (flexible)
        decode_transaction_tags(in, state);
    return sim::share<TransactionLogValue>(std::move(state), std::move(names), flexible);
}

BatchRef BatchDecoder::decode_coordinator_batch(std::string const& topic,
                                                BatchInFile const& header) const
{
    constexpr std::int32_t max_records = 1 << 24;
    RecordsInFile const found = read_records(header);
    if (found.problem || header.last_offset_delta >= max_records)
        return {};
    bool const has_groups = topic == consumer_offsets_topic_name;
    std::vector<CoordinatorRecord> records(static_cast<std::size_t>(header.last_offset_delta) + 1);
    for (RecordInFile const& saved : found.records) {
        if (!saved.key || saved.offset < header.base_offset || saved.offset > header.last_offset())
            return {};
        ByteReader key(*saved.key);
        GroupKey const kind{key.i16()};
        if (has_groups && !is_restored(kind))
            continue;
        CoordinatorRecord record{read_nullable_text(key), *saved.key, {}};
        if (has_groups && kind == GroupKey::offset) {
            read_nullable_text(key);  // offset_key_of() does not check the lengths.
            key.i32();
        }
        ByteReader in(saved.value ? std::string_view{*saved.value} : std::string_view{});
        if (topic == share_state_topic_name)
            record.value = share::decode_state_record(static_cast<std::int16_t>(kind), key,
                                                      saved.value ? &in : nullptr);
        else if (saved.value)
            record.value = has_groups ? decode_group_value(kind, in, now_) : decode_transaction(in);
        if (!key.good() || !in.good())
            return {};
        records[static_cast<std::size_t>(saved.offset - header.base_offset)] = std::move(record);
    }
    std::vector<std::int32_t> absent;
    for (std::size_t i = 0; i < records.size(); ++i)
        if (records[i].key.empty())
            absent.push_back(static_cast<std::int32_t>(i));
    return with_saved_header(make_coordinator_batch(std::move(records), {}, header.base_sequence),
                             header, absent);
}

BatchRef BatchDecoder::decode(std::string const& topic, std::string bytes) const
{
    std::optional<BatchInFile> const header = BatchReader(bytes).next();
    if (!header || header->problem)
        return {};
    if (header->control())
        return decode_marker_batch(*header);
    if (is_internal_topic_name(topic))
        return decode_coordinator_batch(topic, *header);
    return restore_client_batch(std::move(bytes));
}

}  // namespace odradek::kafka::restore
