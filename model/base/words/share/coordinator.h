// Trace events of share group membership and of the share coordinator.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/share_state.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

struct ShareMembershipChanges {
    std::string const& group;
    std::string const& client;
    std::string_view change;  // "joins"
    std::int32_t group_epoch{0};
};
sim::Note words_of(ShareMembershipChanges const& event, sim::Who const& node_names);

struct ShareMemberAssigned {
    std::string const& group;
    std::string const& client;
    std::int32_t member_epoch{0};
    std::vector<std::string> partitions;
};
sim::Note words_of(ShareMemberAssigned const& event, sim::Who const& node_names);

struct ShareGroupRequestFails {
    std::string const& group;
    std::string request;
    Error error;
};
sim::Note words_of(ShareGroupRequestFails const& event, sim::Who const& node_names);

// The group coordinator starts or completes a change of share state.
struct ShareStateManaged {
    std::string const& group;
    std::string_view action;  // "initializes"
    std::vector<std::string> partitions;
};
sim::Note words_of(ShareStateManaged const& event, sim::Who const& node_names);

struct ShareStateCommitted {
    std::string const& group;
    std::string partition;
    std::string_view action;  // "initialized"
    ShareState const* state;  // Null after a deletion.
};
sim::Note words_of(ShareStateCommitted const& event, sim::Who const& node_names);

struct ShareStateRejected {
    std::string const& group;
    std::string partition;
    std::string_view request;
    Error error;
};
sim::Note words_of(ShareStateRejected const& event, sim::Who const& node_names);

// "start offset 5, state epoch 2, leader epoch 0, 5-9 AVAILABLE (delivery count 1)"
std::string text_of(ShareState const& state);

}  // namespace odradek::kafka::words
