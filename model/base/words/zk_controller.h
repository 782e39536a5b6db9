// What the controller of a cluster with ZooKeeper says of itself, of brokers that come and go, and
// of topics that are deleted. What it decides of partitions stands in partition.h.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "model/base/protocol/types.h"
#include "model/base/words/partition.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// -- Itself

struct ControllerElected {
    Epoch epoch;  // Of the controller.
};
sim::Note words_of(ControllerElected const& is, sim::Who const& who);

struct ControllerLoaded {
    std::size_t brokers{0};
    std::size_t topics{0};
    std::size_t partitions{0};
};
sim::Note words_of(ControllerLoaded const& is, sim::Who const& who);

struct ControllerReady {
    Epoch epoch;
};
sim::Note words_of(ControllerReady const& is, sim::Who const& who);

struct ControllerDeposed {
    Epoch epoch;
    enum class Because : std::uint8_t { moved, session_over, shutting_down };
    Because because{Because::moved};
    BrokerId successor{no_broker};  // -1: nobody yet.
};
sim::Note words_of(ControllerDeposed const& is, sim::Who const& who);

// Somebody else has /controller.
struct ControllerIs {
    BrokerId controller;
};
sim::Note words_of(ControllerIs const& is, sim::Who const& who);

// What it writes is refused: /controller_epoch has moved on.
struct ControllerFenced {
    Epoch epoch;
};
sim::Note words_of(ControllerFenced const& is, sim::Who const& who);

// -- Brokers

struct BrokerSeen {
    enum class As : std::uint8_t { came, went, bounced };
    BrokerId broker;
    BrokerEpoch epoch;
    As as;
    std::size_t partitions{0};  // That it has replicas of.
};
sim::Note words_of(BrokerSeen const& is, sim::Who const& who);

struct ShutdownAnswered {
    BrokerId broker;
    std::size_t led{0};        // Before.
    std::size_t remaining{0};  // That it leads still.
};
sim::Note words_of(ShutdownAnswered const& is, sim::Who const& who);

// -- Topics

struct TopicDeletion {
    enum class Step : std::uint8_t {
        begins,
        waits_for_replica,  // That is away, or could not be deleted.
        waits_for_reassignment,
        done,
    };
    std::string_view topic;
    Step step;
};
sim::Note words_of(TopicDeletion const& is, sim::Who const& who);

}  // namespace odradek::kafka::words
