// What the active controller remembers of brokers beside the log: when each was last heard from,
// how far it has read, and how far its controlled shutdown is. A new leader starts afresh and gives
// everybody a full session.
//
// Since 4.0 each life of a broker that has sent a heartbeat has a session, fenced or not, and also
// after it has stopped in order: until that is over, no other life is registered. Before, fencing a
// broker ended its session. Source: BrokerHeartbeatManager, BrokerHeartbeatTracker; KIP-631.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/base/messages/broker_heartbeat.h"
#include "model/kafka/metadata/image.h"
#include "sim/time.h"

namespace odradek::kafka {

// A broker as the controller steers it.
enum class BrokerControlState : std::uint8_t {
    fenced,
    unfenced,
    controlled_shutdown,
    shutdown_now
};

class Sessions {
public:
    struct Session {
        Offset metadata_offset{no_offset};             // Of the last record the broker has applied.
        Offset controlled_shutdown_offset{no_offset};  // -1: not shutting down.
        bool fenced{true};
    };

    // A life of a broker, and when it was heard from last.
    struct Contact {
        BrokerId broker;
        BrokerEpoch epoch;
        sim::Instant at;
    };

    explicit Sessions(sim::Duration timeout, bool of_each_life = true)
        : timeout_(timeout), of_each_life_(of_each_life)
    {
    }

    void clear();
    // It has sent a heartbeat, whatever becomes of that.
    void heard_from(BrokerId broker, BrokerEpoch epoch, sim::Instant now);
    void touch(BrokerId broker, BrokerEpoch epoch, bool fenced, Offset metadata_offset,
               sim::Instant now);
    void remove(BrokerId broker);
    void fence(BrokerId broker);
    // What was stale has been seen to.
    void forget(Contact const& contact);
    // Only the first offset counts; a fenced broker has none.
    void begin_controlled_shutdown(BrokerId broker, Offset offset);

    Session const* find(BrokerId broker) const;
    // When that life was heard from last, if its session is not over.
    std::optional<sim::Instant> valid_since(BrokerId broker, BrokerEpoch epoch,
                                            sim::Instant now) const;
    // Who has been silent for the session timeout, the longest silent first.
    std::vector<Contact> all_stale(sim::Instant now) const;
    // When the next session is over if its broker stays silent; never() without any.
    sim::Instant next_expiry() const;
    // The least any active broker (not fenced, not shutting down) has applied; max without any.
    Offset lowest_active_offset() const;

    // Where a heartbeat moves its broker (server state table of KIP-631). A broker that has applied
    // the record at `caught_up` may be unfenced; `leads` says whether it leads any partition.
    BrokerControlState next_state(BrokerHeartbeatRequest const& request, Offset caught_up,
                                  bool leads) const;
    BrokerControlState state(BrokerId broker) const;

private:
    void end_sessions_of(BrokerId broker);

    sim::Duration timeout_;
    bool of_each_life_;
    std::map<BrokerId, Session> sessions_;
    std::vector<Contact> contacts_;  // By broker, then epoch.
};

}  // namespace odradek::kafka
