#include "model/serving/restore/saved_state.h"

#include <algorithm>
#include <set>

#include "model/base/record_bytes/batch_reader.h"
#include "model/base/record_bytes/big_endian.h"
#include "model/serving/security/security_state.h"

namespace odradek::kafka::restore {

namespace {

enum class EntryKind : std::int8_t {
    metadata = 1,
    range = 2,
    removal = 3,
    batch = 4,
    security = 5
};

constexpr Offset max_saved_offset{INT64_MAX / 2};
constexpr TopicId max_saved_topic{1U << 24};

void put_count(std::string& bytes, std::size_t count)
{
    put_u32(bytes, static_cast<std::uint32_t>(count));
}

void put_counted(std::string& bytes, std::string_view text)
{
    put_count(bytes, text.size());
    bytes += text;
}

std::string read_counted(ByteReader& in) { return std::string(in.take(in.u32(), "a string")); }

template <class Read>
void read_repeated(ByteReader& in, Read const& read)
{
    for (std::uint32_t left = in.u32(); left != 0 && in.good(); --left)
        read();
}

std::string log_entry(EntryKind kind, TopicPartition partition, std::initializer_list<Offset> range)
{
    std::string entry(1, static_cast<char>(kind));
    put_u32(entry, partition.topic.value);
    put_i32(entry, partition.partition);
    for (Offset const offset : range)
        put_i64(entry, offset.value);
    return entry;
}

SavedTopic read_saved_topic(ByteReader& in)
{
    SavedTopic topic{read_counted(in), {}};
    read_repeated(in, [&] {
        SavedPartition partition{Epoch{in.i32()}, {}};
        read_repeated(in, [&] { partition.replicas.push_back(BrokerId{in.i32()}); });
        std::set const distinct(partition.replicas.begin(), partition.replicas.end());
        if (distinct.empty() || distinct.size() != partition.replicas.size())
            in.fail("invalid replicas");
        topic.partitions.push_back(std::move(partition));
    });
    // The name becomes part of a path.
    if (topic.partitions.empty() || topic.name.empty() ||
        topic.name.find_first_of(std::string{'/', '\0'}) != std::string::npos)
        in.fail("invalid topic");
    return topic;
}

// The first batch that ends after `offset`.
auto first_batch_after(SavedLog const& log, Offset offset)
{
    auto const next = log.batches.lower_bound(offset);
    bool const is_inside = next != log.batches.begin() && std::prev(next)->second.end > offset;
    return is_inside ? std::prev(next) : next;
}

}  // namespace

std::string metadata_entry(SavedMetadata const& metadata)
{
    std::string entry(1, static_cast<char>(EntryKind::metadata));
    put_counted(entry, metadata.cluster_id);
    put_counted(entry, to_string(metadata.version));
    put_u32(entry, metadata.next_topic.value);
    put_i64(entry, metadata.next_producer.value);
    put_count(entry, metadata.topics.size());
    for (auto const& [id, topic] : metadata.topics) {
        put_u32(entry, id.value);
        put_counted(entry, topic.name);
        put_count(entry, topic.partitions.size());
        for (SavedPartition const& partition : topic.partitions) {
            put_i32(entry, partition.leader_epoch.value);
            put_count(entry, partition.replicas.size());
            for (BrokerId const replica : partition.replicas)
                put_i32(entry, replica.value);
        }
    }
    put_count(entry, metadata.configs.size());
    for (auto const& [resource, config] : metadata.configs) {
        put_counted(entry, resource);
        put_count(entry, config.size());
        for (auto const& [key, value] : config) {
            put_counted(entry, key);
            put_counted(entry, value);
        }
    }
    return entry;
}

std::string security_entry(std::string_view encoded)
{
    return static_cast<char>(EntryKind::security) + std::string{encoded};
}

std::string range_entry(TopicPartition partition, Offset start, Offset end)
{
    return log_entry(EntryKind::range, partition, {start, end});
}

std::string removal_entry(TopicPartition partition, Offset from, Offset to)
{
    return log_entry(EntryKind::removal, partition, {from, to});
}

std::string batch_entry_prefix(TopicPartition partition, bool starts_segment)
{
    return log_entry(EntryKind::batch, partition, {}) + static_cast<char>(starts_segment);
}

SavedLog const& SavedState::log(TopicPartition partition) const
{
    static SavedLog const empty{};
    auto const known = logs_.find(partition);
    return known != logs_.end() ? known->second : empty;
}

bool SavedState::set_metadata(std::string_view fields)
{
    ByteReader in(fields);
    metadata_ = {read_counted(in), parse_kafka_version(read_counted(in)).value_or(KafkaVersion{}),
                 TopicId{in.u32()}, ProducerId{in.i64()}};
    std::set<std::string> names;
    read_repeated(in, [&] {
        TopicId const id{in.u32()};
        SavedTopic const& topic = metadata_.topics[id] = read_saved_topic(in);
        if (id == metadata_topic || id >= metadata_.next_topic || !names.insert(topic.name).second)
            in.fail("invalid topic");
    });
    read_repeated(in, [&] {
        ConfigMap& config = metadata_.configs[read_counted(in)];
        read_repeated(in, [&] {
            std::string const key = read_counted(in);
            config[key] = read_counted(in);
        });
    });
    for (auto log = logs_.begin(); log != logs_.end();) {
        bool const is_deleted = !metadata_.topics.contains(log->first.topic);
        if (is_deleted)
            remove_batches(log->second, Offset{0}, log->second.end);
        log = is_deleted ? logs_.erase(log) : std::next(log);
    }
    return in.good() && in.left() == 0 && metadata_.next_topic <= max_saved_topic;
}

bool SavedState::add_batch(SavedLog& log, std::string_view fields, std::uint64_t position)
{
    std::optional<BatchInFile> const batch = BatchReader(fields.substr(1)).next();
    if (!batch || batch->problem || batch->base_offset < 0 || batch->last_offset_delta < 0 ||
        batch->base_offset > max_saved_offset.value)
        return false;
    Offset const base{batch->base_offset};
    Offset const end{batch->last_offset() + 1};
    auto const next = first_batch_after(log, base);
    if (end <= log.start || (next != log.batches.end() && next->first < end))
        return false;
    log.batches.emplace_hint(next, base,
                             SavedBatch{end, Epoch{batch->leader_epoch},
                                        batch->control() ? 0 : batch->count, fields.front() != 0,
                                        static_cast<std::uint32_t>(batch->bytes.size()),
                                        position + 1});
    log.end = std::max(log.end, end);
    batch_bytes_ += batch->bytes.size();
    return true;
}

void SavedState::remove_batches(SavedLog& log, Offset from, Offset to)
{
    for (auto batch = first_batch_after(log, from);
         batch != log.batches.end() && batch->second.end <= to; batch = log.batches.erase(batch))
        batch_bytes_ -= batch->second.size_bytes;
}

bool SavedState::apply(std::string_view entry, std::uint64_t position)
{
    ByteReader in(entry);
    EntryKind const kind{in.i8()};
    if (kind == EntryKind::metadata)
        return set_metadata(entry.substr(1));
    if (kind == EntryKind::security) {
        security_ = entry.substr(1);
        return serving::decode_saved_security(security_).has_value();
    }
    SavedLog& log = logs_[{TopicId{in.u32()}, in.i32()}];
    if (kind == EntryKind::batch)
        return in.good() && in.left() != 0 &&
               add_batch(log, entry.substr(in.position()), position + in.position());
    Offset const from{in.i64()};
    Offset const to{in.i64()};
    if (!in.good() || from < Offset{0} || to < from || to > max_saved_offset)
        return false;
    if (kind == EntryKind::removal) {
        remove_batches(log, from, to);
        return true;
    }
    remove_batches(log, Offset{0}, from);
    remove_batches(log, to, log.end);
    log.start = from;
    log.end = to;
    return kind == EntryKind::range;
}

}  // namespace odradek::kafka::restore
