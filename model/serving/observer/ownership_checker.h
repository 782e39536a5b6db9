// Checks that a KIP-848 coordinator assigns a partition to one external member at a time.
//
// A member owns a partition from the response that assigns it until a heartbeat omits it, the
// member leaves or rejoins, or the coordinator removes the member.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "model/base/messages/groups/consumer_group_heartbeat.h"
#include "model/check/verdicts.h"
#include "model/serving/observer/observer_context.h"
#include "model/serving/observer/offsets_topic.h"

namespace odradek::kafka::serving {

class OwnershipChecker {
public:
    void on_dispatched(ConnectionId connection,
                       kafka::ConsumerGroupHeartbeatRequest const& request);
    void on_response(ObserverContext const& context,
                     kafka::ConsumerGroupHeartbeatRequest const& request,
                     kafka::ConsumerGroupHeartbeatResponse const& response, OffsetsTopic const& log,
                     check::Verdicts& verdicts);

private:
    struct Member {
        std::set<TopicPartition> owned;
        std::int32_t epoch{0};
        ConnectionId connection{0};  // The connection of the latest heartbeat.
        std::int64_t in_flight{0};   // Heartbeats on that connection.
    };

    std::map<std::string, std::map<std::string, Member>> groups_;
};

}  // namespace odradek::kafka::serving
