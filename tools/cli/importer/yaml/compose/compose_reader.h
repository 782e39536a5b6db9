// Reads the Kafka cluster of a Compose project: its servers, ZooKeeper ensemble and topics.
#pragma once

#include "tools/cli/importer/yaml/field_reader.h"

namespace odradek::importer {

bool is_compose_file(YamlNode const& document);

// Refuses a project that has no Kafka server, or servers of several clusters.
void read_compose(std::vector<YamlNode> documents, ReadOptions const& options, Facts& facts);

}  // namespace odradek::importer
