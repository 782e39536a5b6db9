// Trace events of the controller's own state and its decisions on brokers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "model/base/protocol/directory_id.h"
#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "model/base/words/partition.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// -- Controller state

struct ControllerActive {
    Epoch epoch;
    std::size_t brokers{0};
    sim::Duration session_timeout;
};
sim::Note words_of(ControllerActive const& event, sim::Who const& node_names);

struct ControllerResigned {
    Epoch epoch;
    // Metadata log offsets. The records between them are uncommitted, and are discarded.
    Offset committed;
    Offset written;
    std::size_t pending_requests{0};  // The requests that were waiting for those records.
};
sim::Note words_of(ControllerResigned const& event, sim::Who const& node_names);

// An election considered a broker that is not a replica of the partition.
struct ElectionThrows {
    Partition partition;
    BrokerId candidate;
    char const* request{nullptr};  // Null for a periodic election.
};
sim::Note words_of(ElectionThrows const& event, sim::Who const& node_names);

struct FeatureTooNew {
    std::string_view feature;
    int level{0};
    int min{0};
    int max{0};
};
sim::Note words_of(FeatureTooNew const& event, sim::Who const& node_names);

// A standby controller received a request.
struct NotActive {
    sim::NodeId client;
    char const* request;
};
sim::Note words_of(NotActive const& event, sim::Who const& node_names);

// -- Registration and sessions

// The controller registers a new incarnation of a broker.
struct BrokerAccepted {
    BrokerId broker;
    BrokerEpoch before;  // The previous incarnation's epoch, or -1.
    BrokerEpoch epoch;
    std::uint64_t incarnation{0};
    std::string_view rack;
    bool was_clean{false};  // The previous shutdown was clean.
};
sim::Note words_of(BrokerAccepted const& event, sim::Who const& node_names);

// The same incarnation repeats its registration.
struct BrokerAcceptedAgain {
    BrokerId broker;
    BrokerEpoch before;
    BrokerEpoch epoch;
};
sim::Note words_of(BrokerAcceptedAgain const& event, sim::Who const& node_names);

struct BrokerRefused {
    BrokerId broker;
    Error error;
    std::string_view message;
};
sim::Note words_of(BrokerRefused const& event, sim::Who const& node_names);

// A registration is rejected, because another incarnation still has a session.
struct OtherLifeInSession {
    BrokerId broker;
    BrokerEpoch epoch;      // The epoch of the incarnation that holds the session.
    sim::Duration silent;   // The time since its last heartbeat.
    sim::Duration session;  // The session timeout.
};
sim::Note words_of(OtherLifeInSession const& event, sim::Who const& node_names);

struct HeartbeatStale {
    BrokerId broker;
    BrokerEpoch epoch;
    BrokerEpoch registered_epoch;  // -1 if the broker is not registered.
};
sim::Note words_of(HeartbeatStale const& event, sim::Who const& node_names);

// A broker's session has expired.
struct SessionOver {
    BrokerId broker;
    bool was_fenced{false};
    sim::Duration silent;   // The time since its last heartbeat.
    sim::Duration session;  // The session timeout.
};
sim::Note words_of(SessionOver const& event, sim::Who const& node_names);

// A broker is fenced at its own request.
struct FencingGranted {
    BrokerId broker;
};
sim::Note words_of(FencingGranted const& event, sim::Who const& node_names);

// A broker is unfenced, because it has caught up with the metadata log.
struct CaughtUp {
    BrokerId broker;
    Offset metadata_offset;      // The broker's position in the metadata log.
    Offset registration_offset;  // The offset of its registration record.
};
sim::Note words_of(CaughtUp const& event, sim::Who const& node_names);

struct ShutdownBegins {
    BrokerId broker;
};
sim::Note words_of(ShutdownBegins const& event, sim::Who const& node_names);

// The controller approves a controlled shutdown. `replaced`: the partitions have new leaders.
struct ShutdownGranted {
    enum class Because : std::uint8_t { fenced, led_nothing, replaced };
    BrokerId broker;
    Because reason;
};
sim::Note words_of(ShutdownGranted const& event, sim::Who const& node_names);

// An admin request unregisters a broker.
struct BrokerForgotten {
    BrokerId broker;
    BrokerEpoch epoch;  // -1 if the broker is not registered.
};
sim::Note words_of(BrokerForgotten const& event, sim::Who const& node_names);

struct ProducerIdsGiven {
    BrokerId broker;
    ProducerId first;
    ProducerId last;
};
sim::Note words_of(ProducerIdsGiven const& event, sim::Who const& node_names);

// -- Log directories

struct DirectoriesLost {
    BrokerId broker;
    std::vector<DirectoryId> const& lost;
    std::vector<DirectoryId> const& remaining;
    std::size_t partitions{0};  // The broker's in-sync replicas in the lost directories.
};
sim::Note words_of(DirectoriesLost const& event, sim::Who const& node_names);

// A broker has reported the log directory of a replica.
struct ReplicaPlaced {
    Partition partition;
    BrokerId broker;
    DirectoryId directory;
    Error error;
};
sim::Note words_of(ReplicaPlaced const& event, sim::Who const& node_names);

struct ReplicasOffline {
    BrokerId broker;
    std::size_t partitions{0};
};
sim::Note words_of(ReplicasOffline const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
