// Trace events of the controller's decisions on topics and replica placement.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "model/base/words/partition.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

struct TopicDecided {
    std::string_view topic;
    std::size_t partitions{0};
    std::size_t replicas{0};  // Per partition.
};
sim::Note words_of(TopicDecided const& event, sim::Who const& node_names);

struct TopicGrows {
    std::string_view topic;
    std::int32_t before{0};
    std::int32_t after{0};
};
sim::Note words_of(TopicGrows const& event, sim::Who const& node_names);

struct TopicRemoved {
    std::string_view topic;
    std::int32_t partitions{0};
};
sim::Note words_of(TopicRemoved const& event, sim::Who const& node_names);

struct TopicRefused {
    enum class Wish : std::uint8_t { create, grow, remove };
    std::string_view topic;
    Wish operation;
    Error error;
    std::string_view message;
};
sim::Note words_of(TopicRefused const& event, sim::Who const& node_names);

// A broker that replica placement excludes or avoids.
struct NotPreferred {
    std::string_view topic;
    BrokerId broker;
    bool is_shutting_down{false};  // Fenced otherwise.
};
sim::Note words_of(NotPreferred const& event, sim::Who const& node_names);

struct PartitionPlaced {
    Partition partition;
    std::vector<BrokerId> const& replicas;
    std::vector<BrokerId> const& isr;
    BrokerId leader;
};
sim::Note words_of(PartitionPlaced const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
