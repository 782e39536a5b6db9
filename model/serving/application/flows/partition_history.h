// Follows the log of one partition across leaders, and keeps the state of its records
// (FlowItem::state) current.
//
// The batches form a tree, because replicas diverge. An election selects the new leader's branch,
// which after unclean elections can also bring back records that an earlier leader lacked.
#pragma once

#include <cstddef>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "model/base/observations/replicas.h"
#include "model/serving/application/flows/flow_item.h"

namespace odradek::kafka::serving {

class PartitionHistory {
public:
    struct Context {
        std::vector<FlowItem>& items;
        sim::Instant now;
    };

    // The items from `first_item` on are the records of this batch.
    void on_leader_append(Context context, RecordsAppended const& appended, std::size_t first_item);
    // The batch is now the last one in that broker's log.
    void on_replicated(BrokerId broker, RecordBatch const& batch);
    void on_elected(Context context, BecameLeader const& leader);
    void on_high_watermark(Context context, HighWatermarkAdvanced const& moved);
    void on_fetched(Context context, RecordBatch const& batch) const;
    void on_deleted(Context context, Offset end);
    void on_compacted(Context context, LogCompacted const& compacted) const;

private:
    struct Batch {
        enum class Kind : std::uint8_t { plain, transactional, commit, abort } kind{};
        std::size_t parent{0};
        Offset end{0};
        ProducerId producer{no_producer};
        std::size_t first_item{0};
        std::size_t item_count{0};
    };

    std::span<FlowItem> items_of(Context context, std::size_t batch) const;
    void set_state(Context context, std::size_t batch, FlowItem::State state) const;
    std::size_t last_batch(BrokerId broker, Offset log_end) const;
    void select_branch(Context context, std::size_t last);
    void advance(Context context);

    std::vector<Batch> batches_{Batch{}};  // The first is the root, and has no records.
    std::map<std::pair<Epoch, Offset>, std::size_t> by_position_;
    std::map<BrokerId, std::size_t> last_appended_;
    std::vector<std::size_t> log_{0};  // The leader's branch.
    Epoch leader_epoch_{no_epoch};
    Offset high_watermark_{0};
    // The remaining members contain indexes into log_.
    std::size_t replicated_{0};  // The first batch that ends above the high watermark.
    std::size_t stable_{0};      // The first batch at or above the last stable offset.
    std::size_t deleted_{0};     // The first batch that is not entirely deleted.
    std::map<ProducerId, std::vector<std::size_t>> open_transactions_;
};

}  // namespace odradek::kafka::serving
