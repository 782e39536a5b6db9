// Builds one metadata history for a real ZooKeeper-mode cluster: from its znodes before a
// migration, and from the metadata log afterwards (KIP-866).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "model/base/metadata/records.h"
#include "model/kafka/metadata/image.h"
#include "tools/cli/real/logs/metadata_in_file.h"
#include "tools/cli/real/logs/znode_log.h"

namespace odradek::cli {

class ZookeeperMetadata {
public:
    // `ids`: topics have the same ones on both sides.
    ZookeeperMetadata(std::vector<std::string> const& data_dirs, MetadataInFile& ids)
        : log_(data_dirs), ids_(ids)
    {
    }

    // Records that say of `image` what a step has changed.
    struct Step {
        std::int64_t time_ms{0};
        std::vector<kafka::MetadataRecord> records;
    };
    // Each is to be applied before the next one is asked for; nothing: that was all, or the
    // metadata log comes next.
    std::optional<Step> next(kafka::MetadataImage const& image);
    // What of a batch of the metadata log counts: before the migration nothing but who is
    // registered, and that with it.
    std::vector<kafka::MetadataRecord> decided(std::vector<kafka::MetadataRecord> records);

    // node.id of who decides; nothing: nobody.
    std::optional<std::int32_t> controller() const { return is_migrated_ ? leader_ : elected_; }

private:
    using Json = nlohmann::json;
    using Records = std::vector<kafka::MetadataRecord>;

    Records records_of(ZnodeTransaction const& transaction, kafka::MetadataImage const& image);
    void see_controller(ZnodeChange const& change, kafka::MetadataImage const& image,
                        Records& records);
    void see_broker(ZnodeChange const& change, std::int64_t zxid, Records& records);
    void see_topic(ZnodeChange const& change, kafka::MetadataImage const& image, Records& records);
    void see_state(ZnodeChange const& change, kafka::MetadataImage const& image, Records& records);
    static void see_config(ZnodeChange const& change, kafka::MetadataImage const& image,
                           Records& records);

    ZnodeLog log_;
    MetadataInFile& ids_;
    std::vector<ZnodeTransaction> read_;
    std::size_t told_{0};
    std::optional<std::int32_t> elected_;  // The broker that has /controller.
    bool is_taken_over_{false};            // A KRaft controller has it.
    std::map<kafka::BrokerId, kafka::RegisterBrokerRecord> registered_;  // Below /brokers/ids.
    // By the metadata log.
    std::optional<std::int32_t> leader_;
    std::map<kafka::BrokerId, kafka::RegisterBrokerRecord> in_log_;
    bool is_migrated_{false};
};

}  // namespace odradek::cli
