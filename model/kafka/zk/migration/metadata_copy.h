// The metadata that ZooKeeper has, on its way into the metadata log: one transaction (KIP-868), in
// batches of which each is committed before the next one is decided. Sources:
// KRaftMigrationDriver.MigrateMetadataEvent, BufferingBatchConsumer,
// QuorumController.MigrationRecordConsumer.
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
    // What was read, in groups that stay together; `last` says that the cluster is migrated.
    void fill(std::vector<Records> const& read, ZkMigrationStateRecord last);
    void decide_next();

    // To be appended to the log.
    std::optional<Records> take() { return std::exchange(decided_, {}); }
    void on_appended(Offset end) { appended_ = end; }
    // True: what was appended is committed up to there, and it goes on.
    bool on_committed(Offset end);

    bool has_begun() const { return phase_ != Phase::none; }
    bool is_read() const { return phase_ >= Phase::read; }
    bool is_open() const { return has_begun() && phase_ != Phase::ended; }
    bool waits() const { return decided_ || appended_; }

private:
    enum class Phase : std::uint8_t { none, begun, read, ended };

    Phase phase_{Phase::none};
    std::deque<Records> batches_;
    std::optional<Records> decided_;
    std::optional<Offset> appended_;
};

}  // namespace odradek::kafka
