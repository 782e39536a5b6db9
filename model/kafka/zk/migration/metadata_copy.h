// Copies ZooKeeper's metadata into the metadata log in one transaction (KIP-868). Each batch is
// committed before the next one is released. Sources: KRaftMigrationDriver.MigrateMetadataEvent,
// BufferingBatchConsumer, QuorumController.MigrationRecordConsumer.
//
// Unlike Kafka, which alternates between reading configurations and writing batches, all data is
// read at the start of the transaction.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <utility>
#include <vector>

#include "model/base/metadata/records.h"

namespace odradek::kafka {

class MetadataCopy {
public:
    using Records = std::vector<MetadataRecord>;

    void begin();
    // Forms batches without splitting a group of `read`. `last` marks the cluster as migrated.
    void fill(std::vector<Records> const& read, ZkMigrationStateRecord last);
    void release_next_batch();

    // The next batch to append to the log, if one is ready.
    std::optional<Records> take() { return std::exchange(ready_batch_, {}); }
    void on_appended(Offset end) { appended_ = end; }
    // Returns true if `end` covers the appended batch, so that the copy can continue.
    bool on_committed(Offset end);

    bool has_begun() const { return phase_ != Phase::none; }
    bool is_read() const { return phase_ >= Phase::read; }
    bool is_open() const { return has_begun() && phase_ != Phase::ended; }
    bool has_pending_batch() const { return ready_batch_ || appended_; }

private:
    enum class Phase : std::uint8_t { none, begun, read, ended };

    Phase phase_{Phase::none};
    std::deque<Records> batches_;
    std::optional<Records> ready_batch_;
    std::optional<Offset> appended_;
};

}  // namespace odradek::kafka
