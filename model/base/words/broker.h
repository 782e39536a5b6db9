// Trace events of a broker: its registration, its log directories and its requests to other
// servers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// Events without parameters.
enum class BrokerStep : std::uint8_t {
    registers,
    caught_up,
    unfenced_first,
    fenced,
    unfenced,
    asks_to_stop,   // Requests a controlled shutdown.
    may_stop,       // The controller has approved the shutdown.
    stops_unasked,  // Stops without a controlled shutdown, because it is not RUNNING.
    shutdown_timed_out,
    registers_again,
    logs_closed,
    metadata_directory_unreadable,
    no_directory_readable,
    metadata_directory_failed,
    no_directory_left,
    error_while_loading,
    reconfigured,
    needs_producer_ids,
    recovers_unregistered,
};
sim::Note words_of(BrokerStep step, sim::Who const& node_names);

// At startup, the dynamic configuration is rejected and the broker uses only server.properties.
struct NotReconfigured {
    std::string_view reason;
};
sim::Note words_of(NotReconfigured const& event, sim::Who const& node_names);

// The broker has no heap space for a request or a fetch response.
struct OutOfMemory {
    bool exits{false};
};
sim::Note words_of(OutOfMemory const& event, sim::Who const& node_names);

struct RegistrationDone {
    BrokerEpoch epoch;
};
sim::Note words_of(RegistrationDone const& event, sim::Who const& node_names);

struct RegistrationRefused {
    Error error;
};
sim::Note words_of(RegistrationRefused const& event, sim::Who const& node_names);

// The broker exits, because it could not register in time.
struct NotRegistered {
    sim::Duration timeout;
};
sim::Note words_of(NotRegistered const& event, sim::Who const& node_names);

struct HeartbeatRefused {
    BrokerEpoch epoch;
    Error error;
};
sim::Note words_of(HeartbeatRefused const& event, sim::Who const& node_names);

// A request to the controller has timed out.
struct ControllerSilent {
    bool registered{false};  // The request was a heartbeat, not a registration.
    sim::Duration timeout;
};
sim::Note words_of(ControllerSilent const& event, sim::Who const& node_names);

struct DiskFailed {
    std::string_view path;
    char const* error;
};
sim::Note words_of(DiskFailed const& event, sim::Who const& node_names);

// The broker could not report a failed log directory to the controller in time.
struct DirectoryFailureUntold {
    sim::Duration timeout;
};
sim::Note words_of(DirectoryFailureUntold const& event, sim::Who const& node_names);

// The broker sends AssignReplicasToDirs.
struct DirectoriesTold {
    std::size_t replicas{0};
};
sim::Note words_of(DirectoriesTold const& event, sim::Who const& node_names);

// AssignReplicasToDirs has failed, and is retried.
struct DirectoriesNotTaken {
    std::optional<Error> error;  // Empty if there was no response.
    sim::Duration backoff;
};
sim::Note words_of(DirectoriesNotTaken const& event, sim::Who const& node_names);

// The broker asks the controller to auto-create a topic.
struct TopicMissing {
    std::string_view topic;
    std::int32_t partitions{-1};  // The requested count; -1 for the controller's default.
};
sim::Note words_of(TopicMissing const& event, sim::Who const& node_names);

struct TopicNotCreated {
    std::string_view topic;
    Error error;
};
sim::Note words_of(TopicNotCreated const& event, sim::Who const& node_names);

struct ProducerIdGiven {
    ProducerId id;
    sim::NodeId client;
};
sim::Note words_of(ProducerIdGiven const& event, sim::Who const& node_names);

struct ClientOverQuota {
    sim::NodeId client;
    std::string_view quota;  // "producer_byte_rate of client-id greedy"
    sim::Duration throttle;
};
sim::Note words_of(ClientOverQuota const& event, sim::Who const& node_names);

// AllocateProducerIds has failed.
struct NoProducerIds {
    Error error;
};
sim::Note words_of(NoProducerIds const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
