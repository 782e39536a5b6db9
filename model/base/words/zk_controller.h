// Trace events of the controller in ZooKeeper mode: its election, broker changes and topic
// deletion. Partition events are in partition.h.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "model/base/protocol/types.h"
#include "model/base/words/partition.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// -- Controller state

struct ControllerElected {
    Epoch epoch;  // The controller epoch.
};
sim::Note words_of(ControllerElected const& event, sim::Who const& node_names);

struct ControllerLoaded {
    std::size_t brokers{0};
    std::size_t topics{0};
    std::size_t partitions{0};
};
sim::Note words_of(ControllerLoaded const& event, sim::Who const& node_names);

struct ControllerReady {
    Epoch epoch;
};
sim::Note words_of(ControllerReady const& event, sim::Who const& node_names);

// The controller resigns.
struct ControllerDeposed {
    Epoch epoch;
    enum class Because : std::uint8_t { moved, session_over, shutting_down };
    Because reason{Because::moved};
    BrokerId successor{no_broker};  // no_broker if none is elected yet.
};
sim::Note words_of(ControllerDeposed const& event, sim::Who const& node_names);

// Another node owns /controller.
struct ControllerIs {
    BrokerId controller;
};
sim::Note words_of(ControllerIs const& event, sim::Who const& node_names);

// ZooKeeper rejects the controller's write, because /controller_epoch has changed.
struct ControllerFenced {
    Epoch epoch;
};
sim::Note words_of(ControllerFenced const& event, sim::Who const& node_names);

// -- Brokers

// A broker has registered (`came`), lost its registration (`went`), or both (`bounced`).
struct BrokerSeen {
    enum class As : std::uint8_t { came, went, bounced };
    BrokerId broker;
    BrokerEpoch epoch;
    As change;
    std::size_t partitions{0};  // The partitions with a replica on this broker.
};
sim::Note words_of(BrokerSeen const& event, sim::Who const& node_names);

// The response to ControlledShutdown.
struct ShutdownAnswered {
    BrokerId broker;
    std::size_t led{0};        // The partitions that it led before the request.
    std::size_t remaining{0};  // The partitions that it still leads.
};
sim::Note words_of(ShutdownAnswered const& event, sim::Who const& node_names);

// -- Topics

struct TopicDeletion {
    enum class Step : std::uint8_t {
        begins,
        waits_for_replica,  // A replica is offline, or its deletion failed.
        waits_for_reassignment,
        done,
    };
    std::string_view topic;
    Step step;
};
sim::Note words_of(TopicDeletion const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
