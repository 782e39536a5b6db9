// What groups have committed in the end, folded from __consumer_offsets as its leaders have it:
// offsets in a transaction count when that is committed.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "model/check/history.h"

namespace odradek::kafka::check {

class CommittedOffsets {
public:
    CommittedOffsets(ClusterEnd const& end, Names const& names);

    // Nothing: none is known. That may be because somebody has deleted it, or nobody leads.
    std::optional<Offset> of(std::string const& group, TopicPartition partition) const;
    // Whether there is nothing more to know of any group: each partition has a leader, and none has
    // forgotten an offset.
    bool complete() const { return complete_; }

private:
    struct Key {
        std::string group;
        TopicPartition partition;

        auto operator<=>(Key const&) const = default;
    };
    std::map<Key, Offset> offsets_;
    bool complete_{true};
};

}  // namespace odradek::kafka::check
