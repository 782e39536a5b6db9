// meta.properties: whose log directory it is, of which cluster, and its id. Whoever formats a
// directory writes it, and nobody starts on one that lacks it. Source: MetaProperties, Formatter;
// KIP-78, KIP-631, KIP-858.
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
    MetaPropertiesFile(std::string of, BrokerId broker, DirectoryId directory)
        : cluster(std::move(of)), node(broker), id(directory)
    {
    }
    std::string text() const override;

    std::string cluster;  // cluster.id
    BrokerId node;
    DirectoryId id;
};

// Random as Uuid.randomUuid makes them (version 4, no text that begins with a dash), but the same
// for the same words and numbers.
DirectoryId made_uuid(std::uint64_t seed, std::string_view what, std::uint64_t number);
// What `kafka-storage random-uuid` has said for the cluster of that run.
std::string cluster_id_text(std::uint64_t seed);
// Of a directory that is formatted when that life of the node begins. `place`: 0 is where the
// metadata log is.
DirectoryId new_directory_id(std::string_view cluster, sim::NodeId node, std::uint32_t incarnation,
                             std::uint32_t place = 0);

}  // namespace odradek::kafka
