// Acquired records that poll() has not returned yet. Source:
// org.apache.kafka.clients.consumer.internals.{ShareFetchCollector, ShareCompletedFetch}.
#pragma once

#include <deque>

#include "model/base/messages/share_fetch.h"
#include "model/client/share/context.h"

namespace odradek::kafka::share_client {

class FetchBuffer {
public:
    void add(NodeId node, ShareFetchPartitionResponse const& response);
    // Returns max.poll.records records, rounded up to the end of a batch. The consumer itself
    // acknowledges gaps and corrupt batches; they are added to `acknowledged`.
    RecordRanges collect(Context const& context, RecordRanges& acknowledged);

private:
    struct Entry {
        RecordRange range;
        Offset batch;  // The base offset; none for a gap.
    };

    std::deque<Entry> entries_;
};

}  // namespace odradek::kafka::share_client
