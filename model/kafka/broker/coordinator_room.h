// Adapts a broker to the interface that a coordinator uses, and builds the coordinator's context.
// Valid for the duration of one handler call.
#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

#include "model/base/switches/hits.h"
#include "model/kafka/broker/broker.h"
#include "model/kafka/broker/image_leaders.h"
#include "model/kafka/coordinator/legacy_coordinator.h"

namespace odradek::kafka {

class Broker::CoordinatorRoom final : public CoordinatorBroker {
public:
    // `guard` belongs to the verified transaction for which the handler writes (KIP-890).
    CoordinatorRoom(Broker& broker, Coordinator const& coordinator, Env const& env, Out& out,
                    VerificationGuard guard = no_guard)
        : at{broker.config_.id,
             broker.config_.version,
             *broker.config_.broker,
             broker.config_.switches,
             broker.image_,
             *this,
             env,
             out},
          broker_(broker),
          kind_(coordinator.kind()),
          guard_(guard),
          // The transaction coordinator's appends wake delayed fetches through ReplicaManager's
          // action queue, which only request threads run. Other coordinators bypass that queue.
          defers_wake_(coordinator.kind().type == CoordinatorType::transaction &&
                       !broker.is_in_request_)
    {
    }
    CoordinatorContext const at;

    Error append(TopicPartition partition, BatchRef batch, Duration timeout,
                 std::uint64_t ticket) override
    {
        if (broker_.life_ == Life::unregistered)
            record_hit("leadership-awaits-registration", {partition});
        std::int16_t const acks = required_acks(kind_, at, *batch);
        return broker_.replicas_.append_internal(at.env, partition, std::move(batch), acks, timeout,
                                                 ticket, ImageLeaders(at.image), at.out, guard_,
                                                 defers_wake_);
    }
    std::vector<BatchRef> read(TopicPartition id) const override
    {
        std::vector<BatchRef> batches;
        if (Log const* const log = log_of(id))
            log->for_each_batch([&](BatchRef const& batch) {
                if (batch->end_offset() > log->start())
                    batches.push_back(batch);
            });
        return batches;
    }
    Offset end(TopicPartition id) const override
    {
        Log const* const log = log_of(id);
        return log == nullptr ? Offset{} : log->end();
    }
    Offset high_watermark(TopicPartition id) const override
    {
        Log const* const log = log_of(id);
        return log == nullptr ? Offset{} : log->high_watermark();
    }
    std::size_t in_first_segment(TopicPartition id) const override
    {
        Log const* const log = log_of(id);
        return log == nullptr ? 0 : log->segments().front().batches().size();
    }
    bool committed(TopicPartition id) const override
    {
        Log const* const log = log_of(id);
        if (log == nullptr)
            return false;
        auto const& epochs = log->epochs().entries();
        return epochs.empty() || log->high_watermark() >= epochs.back().start;
    }
    std::optional<ProducerId> next_producer_id() override
    {
        return broker_.producer_ids_.generate(at.env, broker_.epoch_, at.out);
    }
    Instant started_at() const override
    {
        return broker_.replicas_.loaded_at().value_or(at.env.now);
    }

private:
    Log const* log_of(TopicPartition id) const { return broker_.replicas_.partitions().log(id); }

    Broker& broker_;
    Coordinator::Kind const& kind_;
    VerificationGuard guard_;
    bool defers_wake_;
};

}  // namespace odradek::kafka
