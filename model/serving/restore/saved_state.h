// The committed state of a cluster: its metadata, and an index of one log per partition. A sequence
// of entries builds it; README.md has their format.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/config/config_map.h"
#include "model/base/protocol/types.h"
#include "model/base/versions/version.h"

namespace odradek::kafka::restore {

struct SavedPartition {
    Epoch leader_epoch;
    std::vector<BrokerId> replicas;

    bool operator==(SavedPartition const&) const = default;
};

struct SavedTopic {
    std::string name;
    std::vector<SavedPartition> partitions;

    bool operator==(SavedTopic const&) const = default;
};

struct SavedMetadata {
    std::string cluster_id;
    KafkaVersion version;
    TopicId next_topic{1};
    ProducerId next_producer{0};
    std::map<TopicId, SavedTopic> topics{};
    std::map<std::string, ConfigMap> configs{};  // By ConfigRecord::resource.

    bool operator==(SavedMetadata const&) const = default;
};

struct SavedBatch {
    Offset end;
    Epoch leader_epoch;
    std::int32_t records{0};  // Zero for a marker.
    bool starts_segment{false};
    std::uint32_t size_bytes{0};
    std::uint64_t position{0};  // The position of its bytes in the file.
};

struct SavedLog {
    Offset start{0};
    Offset end{0};
    std::map<Offset, SavedBatch> batches;  // By base offset.
};

class SavedState {
public:
    // `position` is the entry's position in its file. Returns false if the entry is invalid.
    bool apply(std::string_view entry, std::uint64_t position);

    SavedMetadata const& metadata() const { return metadata_; }
    std::map<TopicPartition, SavedLog> const& logs() const { return logs_; }
    SavedLog const& log(TopicPartition partition) const;  // Empty if it has no entries.
    std::string const& security() const { return security_; }
    std::uint64_t batch_bytes() const { return batch_bytes_; }

private:
    bool set_metadata(std::string_view fields);
    bool add_batch(SavedLog& log, std::string_view fields, std::uint64_t position);
    void remove_batches(SavedLog& log, Offset from, Offset to);

    SavedMetadata metadata_;
    std::string security_;
    std::map<TopicPartition, SavedLog> logs_;
    std::uint64_t batch_bytes_{0};
};

// Replaces the metadata, and removes the logs of deleted topics.
std::string metadata_entry(SavedMetadata const& metadata);
// Replaces the users and ACLs with a result of serving::encode_saved_security().
std::string security_entry(std::string_view encoded);
// Sets the offset range of a log, and removes the batches outside of it.
std::string range_entry(TopicPartition partition, Offset start, Offset end);
// Removes the batches that end after `from` and not after `to`.
std::string removal_entry(TopicPartition partition, Offset from, Offset to);
// The caller appends the batch, in Kafka's format. It extends the log's range if necessary.
std::string batch_entry_prefix(TopicPartition partition, bool starts_segment);

}  // namespace odradek::kafka::restore
