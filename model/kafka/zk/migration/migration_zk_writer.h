// Keeps in ZooKeeper what the metadata log says, so that the cluster could go back: each change as
// it is committed, or everything that is found to be otherwise. Sources: KRaftMigrationZkWriter,
// ZkTopicMigrationClient, ZkConfigMigrationClient; KIP-866.
#pragma once

#include <string>
#include <vector>

#include "model/kafka/metadata/delta.h"
#include "model/kafka/metadata/image.h"
#include "model/kafka/zk/migration/migration_zk_client.h"

namespace odradek::kafka {

// For the length of a run of a task's work.
class MigrationZkWriter {
public:
    explicit MigrationZkWriter(MigrationZkClient& zk, MigrationLeadership const& leadership)
        : zk_(zk), leadership_(leadership)
    {
    }

    // Whatever ZooKeeper has: afterwards it is this.
    void reconcile(MetadataImage const& image);
    // What lies between two images, of which the first is there.
    void write(MetadataImage const& before, MetadataImage const& after, MetadataDelta const& delta);

private:
    using Operation = MigrationZkClient::Operation;

    void create_topic(TopicView const& topic);
    void delete_topic(std::string const& name, std::int32_t partitions);
    void reconcile_topic(TopicView const& topic);
    void write_configs(std::string const& resource, ConfigMap const& configs);
    void write_producer_ids(ProducerId next);
    // Makes a partition's znodes, or only writes its state.
    void add_partition(TopicView const& topic, std::int32_t partition, bool is_new,
                       std::vector<Operation>& into) const;

    MigrationZkClient& zk_;
    MigrationLeadership const& leadership_;
};

}  // namespace odradek::kafka
