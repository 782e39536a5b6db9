// The types that all parts of a share consumer use, and their reports to checkers and the trace.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/observations/share_consumer.h"
#include "model/base/protocol/share.h"
#include "model/client/metadata.h"
#include "model/client/share_consumer.h"

namespace odradek::kafka::share_client {

// Consecutive offsets that one broker has locked for this member.
struct RecordRange {
    NodeId node;
    TopicPartition partition;
    Offset first;
    Offset last;
    std::int16_t delivery_count{0};
    Epoch batch_epoch{no_epoch};
    AcknowledgeType type{AcknowledgeType::accept};  // Once they are acknowledged.

    std::int64_t size() const { return last - first + 1; }
};
using RecordRanges = std::vector<RecordRange>;

// Extends the last range if `range` continues it.
void append_range(RecordRanges& ranges, RecordRange const& range);

// Valid while the consumer handles one input.
struct Context {
    Env const& env;
    Out& out;
    ShareConsumer::Setup const& setup;
    Metadata& metadata;

    ConsumerConfig const& config() const { return setup.config; }
    ShareSpec const& spec() const { return *setup.workload.share; }
    Instant retry_time(int earlier_failures) const;

    void report(ShareConsumerEvent::Kind kind, RecordRange const& range = {},
                Error error = Error::none) const;
    void trace(std::string_view text, Error error = Error::none) const;
};

}  // namespace odradek::kafka::share_client
