// What the metadata log says of one broker and of one partition, and how a change adds to it.
#include <algorithm>

#include "model/base/protocol/list_of_brokers.h"
#include "model/kafka/metadata/registration.h"

namespace odradek::kafka {

bool PartitionRegistration::has_replica(BrokerId broker) const
{
    return contains(replicas, broker);
}
bool PartitionRegistration::in_isr(BrokerId broker) const { return contains(isr, broker); }
bool PartitionRegistration::in_elr(BrokerId broker) const { return contains(elr, broker); }

DirectoryId PartitionRegistration::directory_of(BrokerId replica) const
{
    for (std::size_t i = 0; i < std::min(replicas.size(), directories.size()); ++i)
        if (replicas[i] == replica)
            return directories[i];
    return migrating_directory;
}

bool BrokerRegistration::has_online_directory(DirectoryId directory) const
{
    if (directory == lost_directory)
        return false;
    return directory == unassigned_directory || directory == migrating_directory ||
           directories.empty() ||
           std::binary_search(directories.begin(), directories.end(), directory);
}

DirectoryId BrokerRegistration::default_directory() const
{
    if (directories.empty())
        return migrating_directory;
    return directories.size() == 1 ? directories.front() : unassigned_directory;
}

PartitionRegistration merge(PartitionRegistration const& partition,
                            PartitionChangeRecord const& change)
{
    PartitionRegistration merged = partition;
    if (change.isr)
        merged.isr = *change.isr;
    if (change.replicas) {
        merged.replicas = *change.replicas;
        if (!change.directories && !merged.directories.empty())
            merged.directories.assign(merged.replicas.size(), migrating_directory);
    }
    if (change.directories)
        merged.directories = *change.directories;
    if (change.adding_replicas)
        merged.adding = *change.adding_replicas;
    if (change.removing_replicas)
        merged.removing = *change.removing_replicas;
    if (change.eligible_leader_replicas)
        merged.elr = *change.eligible_leader_replicas;
    if (change.last_known_elr)
        merged.last_known_elr = *change.last_known_elr;
    if (change.recovery)
        merged.recovery = *change.recovery;
    if (change.leader) {
        merged.leader = *change.leader;
        merged.leader_epoch = partition.leader_epoch.next();
    }
    merged.partition_epoch = partition.partition_epoch.next();
    return merged;
}

}  // namespace odradek::kafka
