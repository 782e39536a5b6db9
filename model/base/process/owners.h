// Who of a process has which timer and which channel: what happens there is given to its owner,
// which need not look whether it is meant. And what timers are called in a story.
#pragma once

#include <cstdint>

#include "model/base/process/out.h"

namespace odradek::kafka {

enum class Owner : std::uint8_t {
    // Of a server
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
    // Of an application
    client,  // The producer, reader or admin that the process is, or its consumer.
    group_member,
    producer,  // Beside a consumer.
    application,
    // Of a cluster with ZooKeeper
    zookeeper_client,
    ensemble,
    admin_manager,
    migration,
    // Of optional broker services
    tiered,
    share,
    share_coordinator,
    moves,
};
Owner owner_of(Channel channel);
inline Owner owner_of(Peer peer) { return owner_of(static_cast<Channel>(peer.channel)); }
// Of a connection's timer: who has the channel.
Owner owner_of(Timer timer);
char const* name_of(Timer timer);

}  // namespace odradek::kafka
