// The consumer that reads the assigned partitions of __remote_log_metadata. Source: ConsumerTask.
//
// Unlike Kafka: it uses no fetch session. It skips records of other producers and retries corrupt
// batches, where Kafka's consumer thread would end.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "model/base/messages/fetch.h"
#include "model/kafka/broker/tiered/call_client.h"
#include "model/kafka/broker/tiered/metadata_topic.h"

namespace odradek::kafka::tiered {

class MetadataConsumer {
public:
    // Reads the partition from its beginning, and looks up its end offset again.
    void rewind(std::int32_t partition);
    void unassign(std::int32_t partition);
    // The next offset to read, or -1.
    Offset position(std::int32_t partition) const;
    // Whether it has reached the end offset that was looked up after the last rewind.
    bool caught_up(std::int32_t partition) const;

    // Returns the batches that have arrived.
    std::vector<BatchRef> poll(PollContext const& at, MetadataTopic const& topic);
    void on_channel(ServiceContext const& at, ChannelEvent const& event)
    {
        calls_.on_channel(at, event);
    }

private:
    struct Cursor {
        Offset position{no_offset};
        Epoch epoch{no_epoch};  // The last batch's epoch, to detect truncation.
        Offset end{no_offset};
        CallId start_call{no_call};
        CallId end_call{no_call};
        Instant retry_at;
    };
    struct Fetch {
        CallId call{no_call};
        std::map<std::int32_t, Offset> offsets;
    };

    void list_offset(PollContext const& at, MetadataTopic const& topic, std::int32_t partition,
                     std::int64_t timestamp);
    // True while the lookup blocks the consumer's thread.
    bool look_up_ends(PollContext const& at, MetadataTopic const& topic);
    void receive(PollContext const& at, Fetch& fetch, std::vector<BatchRef>& batches);
    static bool advance(Cursor& cursor, FetchPartitionResponse const& part,
                        std::vector<BatchRef>& batches);
    void send_fetches(PollContext const& at, MetadataTopic const& topic);

    CallClient calls_{Channel::remote_metadata_consumer};
    std::map<std::int32_t, Cursor> cursors_;
    std::map<NodeId, Fetch> fetches_;
    // The partitions whose end offset is unknown. One lookup succeeds or fails for all of them.
    std::set<std::int32_t> unknown_ends_;
    Instant lookup_at_;
    std::optional<Instant> lookup_deadline_;
};

}  // namespace odradek::kafka::tiered
