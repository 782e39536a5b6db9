// A broker's share coordinator (KIP-932). It stores the state of the share-partitions whose keys
// hash to the partitions of __share_group_state that the broker leads. That topic is not compacted:
// the coordinator writes snapshots and deletes the records before them. Source:
// ShareCoordinatorService.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "model/base/messages/delete_records.h"
#include "model/base/messages/share_state.h"
#include "model/kafka/coordinator/coordinator_runtime.h"
#include "model/kafka/share/coordinator/state_store.h"

namespace odradek::kafka::share {

struct StateShard {
    StateStore latest;  // Includes uncommitted records. Its offsets are valid only after loading.
    StateStore committed;
    Offset pruned_before{0};
};

class ShareCoordinator final : public CoordinatorOf<CoordinatorRuntime, StateShard> {
public:
    ShareCoordinator();

    // The periodic jobs run at multiples of their intervals after this time.
    void start(Instant now) { started_ = now; }
    void on_request(CoordinatorContext const& at, RequestId request,
                    Message const& message) override;
    void on_topics_deleted(CoordinatorContext const& at, std::vector<TopicId> const& topics);
    // The log prefixes that the broker must delete.
    std::vector<DeleteRecordsPartition> take_prunings() { return std::exchange(prunings_, {}); }

private:
    enum DueKind : std::uint8_t { prune_due = first_kind, snapshot_due };
    // The entries of a request can belong to different shards, which commit independently.
    struct PendingResponse {
        RequestId request;
        ShareStateResponse response;
        std::size_t remaining{0};
    };
    struct Slot {
        std::uint64_t response{0};
        std::size_t index{0};
    };

    void handle(CoordinatorContext const& at, ShareStateRequest const& request, Slot slot);
    void finish(CoordinatorContext const& at, Slot slot, Error error);
    void schedule(CoordinatorContext const& at, std::int32_t partition, DueKind kind);
    void snapshot_cold_partitions(CoordinatorContext const& at, Partition& in);

    void on_elected(CoordinatorContext const& at, CoordinatedPartition& to) override;
    std::size_t entries(CoordinatedPartition const& of) const override;
    void on_loaded(CoordinatorContext const& at, CoordinatedPartition& loaded) override;
    Pace pace(BrokerConfig const& config) const override;
    using CoordinatorRuntime::replay;
    void replay(Partition& to, RecordBatch const& batch) override;
    void apply(Partition& to, CoordinatorRecord const& record, ProducerId transaction) override;
    void on_flushed(CoordinatorContext const& at, Partition& of, bool refused) override;
    void on_replicated(CoordinatorContext const& at, Partition& of,
                       Written const& written) override;
    void on_decided(CoordinatorContext const& at, CoordinatedPartition* in,
                    DeferredEvent const& event, Error error) override;
    void on_due(CoordinatorContext const& at, Partition& in, Due const& due) override;

    Instant started_;
    std::map<std::uint64_t, PendingResponse> responses_;
    std::uint64_t last_response_{0};
    std::vector<DeleteRecordsPartition> prunings_;
};

}  // namespace odradek::kafka::share
