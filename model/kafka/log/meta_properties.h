// The meta.properties file of a log directory: its cluster ID, node ID and directory ID. Formatting
// writes it, and a server cannot start on a directory without it. Source: MetaProperties,
// Formatter; KIP-78, KIP-631, KIP-858.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "model/base/process/out.h"
#include "model/base/protocol/directory_id.h"
#include "model/base/protocol/types.h"
#include "model/kafka/log/checkpoint.h"

namespace odradek::kafka {

class MetaPropertiesFile final : public TextFile {
public:
    MetaPropertiesFile(std::string cluster_id, BrokerId broker, DirectoryId directory)
        : cluster(std::move(cluster_id)), node(broker), id(directory)
    {
    }
    std::string text() const override;

    std::string cluster;  // cluster.id
    BrokerId node;
    DirectoryId id;
};

// A UUID in the format of Uuid.randomUuid (version 4, no leading dash in its text), derived
// deterministically from the arguments.
DirectoryId derive_uuid(std::uint64_t seed, std::string_view label, std::uint64_t number);
// The run's cluster ID, as `kafka-storage random-uuid` would print it.
std::string cluster_id_text(std::uint64_t seed);
// The ID of a directory that is formatted when this incarnation of the node starts. `place` is the
// directory's index; 0 contains the metadata log.
DirectoryId new_directory_id(std::string_view cluster, sim::NodeId node, std::uint32_t incarnation,
                             std::uint32_t place = 0);

}  // namespace odradek::kafka
