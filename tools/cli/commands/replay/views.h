// What is there at a moment of a run, in words: for whoever goes through it step by step.
#pragma once

#include <string>

#include "model/cluster/cluster.h"

namespace odradek::cli {

// Everybody at a glance: the moment, servers, partitions that are not as they should be, clients.
std::string view_of_cluster(kafka::Cluster& cluster);
// The rest answer nothing when there is no such thing.
std::string view_of_node(kafka::Cluster& cluster, std::string const& name);       // "broker-1"
std::string view_of_partition(kafka::Cluster& cluster, std::string const& name);  // "orders-0"
std::string view_of_partitions(kafka::Cluster& cluster);
// Of a partition, on each broker; and how many there are of every partition.
std::string view_of_segments(kafka::Cluster& cluster, std::string const& partition);
std::string view_of_segments(kafka::Cluster& cluster);
std::string view_of_group(kafka::Cluster& cluster, std::string const& name);
std::string view_of_groups(kafka::Cluster& cluster);
std::string view_of_quorum(kafka::Cluster& cluster);
// By transactional id; empty: all.
std::string view_of_transactions(kafka::Cluster& cluster, std::string const& id);
std::string view_of_clients(kafka::Cluster& cluster);
std::string view_of_disks(kafka::Cluster& cluster);
// `which` is a partition, optionally followed by a broker and a first offset.
std::string view_of_records(kafka::Cluster& cluster, std::string const& which);
// Those from or to a node; empty: all.
std::string view_of_messages(kafka::Cluster& cluster, std::string const& node);
std::string violation_text(kafka::check::Violation const& violation);
std::string view_of_violations(kafka::Cluster& cluster);

}  // namespace odradek::cli
