// Trace events of the admin client.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "model/base/protocol/errors.h"
#include "model/base/protocol/types.h"
#include "model/base/words/topic_names.h"
#include "sim/time.h"
#include "sim/trace/note.h"

namespace odradek::kafka::words {

// The admin client retries an operation.
struct AdminAsksAgain {
    // `all_of_it` repeats the whole operation.
    enum class How : std::uint8_t { all_of_it, same_broker, look_up_broker, look_up_coordinator };
    std::string_view operation;  // "create topic orders"
    How retry{};
    Error error{Error::none};
    sim::Duration backoff;
};
sim::Note words_of(AdminAsksAgain const& event, sim::Who const& node_names);

// An operation has completed, with or without an error.
struct AdminAnswered {
    std::string_view operation;
    Error error{Error::none};
    std::string_view message;
};
sim::Note words_of(AdminAnswered const& event, sim::Who const& node_names);

struct ReassignmentListed {
    TopicPartition partition;
    std::vector<BrokerId> const& replicas;
    std::vector<BrokerId> const& adding;
    std::vector<BrokerId> const& removing;
};
sim::Note words_of(ReassignmentListed const& event, sim::Who const& node_names);

// The result of ListOffsets for one partition.
struct OffsetTold {
    Partition partition;
    Error error{Error::none};
    Offset offset;
};
sim::Note words_of(OffsetTold const& event, sim::Who const& node_names);

}  // namespace odradek::kafka::words
