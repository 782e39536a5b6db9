// Maps each timer and channel to the component of a process that owns it, so that a component
// receives only its own events. Also names the timers for the trace.
#pragma once

#include <cstdint>

#include "model/base/process/out.h"

namespace odradek::kafka {

enum class Owner : std::uint8_t {
    // In a server
    quorum,
    controller,
    lifecycle,
    broker,
    replicas,
    directories,
    producer_ids,
    auto_topics,
    add_partitions,
    transactions,
    groups,
    // In an application
    client,  // The process's producer, consumer or admin client.
    group_member,
    producer,  // In a process that also has a consumer.
    application,
    // In ZooKeeper mode
    zookeeper_client,
    ensemble,
    admin_manager,
    migration,
    // Optional broker services
    tiered,
    share,
    share_coordinator,
    moves,
};
Owner owner_of(Channel channel);
inline Owner owner_of(Peer peer) { return owner_of(static_cast<Channel>(peer.channel)); }
// A connection's timer belongs to the owner of its channel.
Owner owner_of(Timer timer);
char const* name_of(Timer timer);

}  // namespace odradek::kafka
