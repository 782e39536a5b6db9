// How librdkafka's producers and consumers follow changes among the brokers.
// Source: rd_kafka_topic_scan_all() in rdkafka_topic.c, rd_kafka_broker_decommission() in
// rdkafka_broker.c.
#pragma once

#include <algorithm>
#include <vector>

#include "model/base/network/network_client.h"
#include "model/client/metadata.h"

namespace odradek::kafka {

// While a leader that it needs is down, the client keeps refreshing its metadata, however long the
// reconnect backoff has become. A broker that has accepted the connection counts as up, even while
// it does not answer ApiVersions (rd_kafka_toppar_needs_query). So the client keeps a paused
// leader, which can acknowledge records with acks=1 when it resumes.
inline void refresh_if_down(Metadata& metadata, NetworkClient const& network, NodeId leader)
{
    if (!network.open(leader) && !network.checking(leader) &&
        network.last_attempt(leader) != Instant{})
        metadata.request_update();
}

// Applies a response, and returns the brokers that it no longer lists. The client closes its
// connections to them, without waiting for a timeout.
inline std::vector<NodeId> update_brokers(Metadata& metadata, Env const& env,
                                          MetadataResponse const& response, Out& out)
{
    std::vector<NodeId> removed = metadata.view().nodes();
    metadata.on_response(env, response, out);
    std::erase_if(removed, [&](NodeId node) {
        return std::ranges::count(metadata.view().nodes(), node) != 0;
    });
    return removed;
}

}  // namespace odradek::kafka
