// Formats a server's log directories like `kafka-storage format`, which would cost a second of JVM
// startup per server. Source: org.apache.kafka.metadata.storage.Formatter, BootstrapMetadata,
// RecordsSnapshotWriter.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/base/protocol/directory_id.h"
#include "model/base/versions/metadata_version.h"
#include "model/base/versions/version.h"
#include "tools/cli/real/servers/server_files.h"

namespace odradek::cli {

// What all servers of a new cluster agree on.
struct NewCluster {
    // A voter of the metadata quorum, and the port at which the others find it.
    struct Voter {
        std::int32_t node_id{0};
        kafka::DirectoryId directory;
        std::uint16_t port{0};
    };

    std::string id;
    kafka::KafkaVersion version;
    kafka::FeatureLevels features;  // Without kraft.version.
    // With kraft.version 1 (KIP-853); else voters are what server.properties says.
    std::optional<std::vector<Voter>> voters;
};

// What a cluster of the scenario begins with, where it says nothing else.
kafka::FeatureLevels first_features(kafka::Scenario const& scenario);

// Of the metadata log: that of a voter stands in the log of all.
kafka::DirectoryId metadata_directory_id(NewCluster const& cluster, PlannedServer const& server);

// Makes the server's log directories. UserError (74) if they cannot be written.
void format_storage(NewCluster const& cluster, PlannedServer const& server);

}  // namespace odradek::cli
