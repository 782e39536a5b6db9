// The --story lines for the leader of a share partition.
#pragma once

#include <string>

#include "model/base/observations/share.h"
#include "sim/trace/note.h"

namespace odradek::kafka::share {

struct PartitionStory {
    std::string const& partition;
    SharePartitionChanged const& event;

    // Whether the line belongs to the normal flow of records.
    bool is_routine() const;
};
sim::Note words_of(PartitionStory const& story, sim::Who const& who);

struct ShareRequestRefused {
    std::string group;
    std::string member;
    std::string partition;  // Empty: the whole request; otherwise its acknowledgements there.
    Error error{Error::none};
};
sim::Note words_of(ShareRequestRefused const& refused, sim::Who const& who);

}  // namespace odradek::kafka::share
