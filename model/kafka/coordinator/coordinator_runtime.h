// The base class of coordinators that apply records immediately, write them in batches, and respond
// after replication. It also multiplexes their deadlines onto one timer. A record is:
//
//   applied    | visible to later operations, and part of the pending batch
//   flushed    | in the log, or rolled back if the append fails
//   replicated | visible to clients; the deferred responses are sent
//
// If replication times out, the request fails, but its records may still take effect. Source:
// org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime (append, flushCurrentBatch,
// failCurrentBatch, EventBasedCoordinatorTimer, HighWatermarkListener), DeferredEventQueue.
#pragma once

#include <compare>
#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/base/process/message.h"
#include "model/kafka/coordinator/coordinator.h"

namespace odradek::kafka {

// A response that is deferred until all earlier records are replicated.
struct DeferredAnswer {
    std::string of;  // The ID of the group that it concerns.
    RequestId request;
    Message message;
    // Builds the error response if the write fails.
    Message (*refused)(Message const& message, Error error){nullptr};
};

class CoordinatorRuntime : public Coordinator {
public:
    void on_timer(CoordinatorContext const& at, Timer timer) override;

    // A batch that is in the log, but is not yet known to be replicated.
    struct Written {
        Epoch epoch;
        Offset end;
        std::uint64_t position{0};  // The batch's ordinal number in the log.
        BatchRef batch;
    };
    // The pending batch.
    struct PendingBatch {
        Instant since;
        std::vector<CoordinatorRecord> records;
        DeferredEvents then;
    };
    struct Partition : CoordinatedPartition {
        std::uint64_t position{0};  // The ordinal number of the last batch, written or pending.
        std::deque<Written> unreplicated;
        std::optional<PendingBatch> gathered;
    };

protected:
    // The linger time of a batch, and the timeout for its replication.
    struct Pace {
        Duration linger;
        Duration timeout;
    };
    // A scheduled deadline. Its handler must check whether it has been postponed. Subclasses number
    // their kinds from `first_kind`.
    struct Due {
        Instant at;
        std::int32_t partition{0};
        std::uint8_t kind{0};
        std::string of;  // The ID of the group that it concerns, if any.
        std::string member;

        auto operator<=>(Due const&) const = default;
    };
    static constexpr std::uint8_t first_kind = 2;

    CoordinatorRuntime(Kind kind, TimerKind due) : Coordinator(kind), due_(due) {}

    void append(CoordinatorContext const& at, Partition& to, std::vector<CoordinatorRecord> records,
                sim::Ref<DeferredEvent> then = {});
    void append(CoordinatorContext const& at, Partition& to, std::vector<CoordinatorRecord> records,
                DeferredAnswer answer);
    void append_in_transaction(CoordinatorContext const& at, Partition& to,
                               std::vector<CoordinatorRecord> records, DeferredAnswer answer,
                               ProducerId producer, std::int16_t producer_epoch);
    // Responds when all applied records are replicated, which is usually immediately.
    void answer(CoordinatorContext const& at, Partition& of, DeferredAnswer answer);
    // Like answer(), but completes the event with on_decided().
    void defer(CoordinatorContext const& at, Partition& of, sim::Ref<DeferredEvent> then);
    // Calls on_replicated() for the batches that the high watermark has passed.
    void look_at_log(CoordinatorContext const& at, Partition& of);
    // Schedules a deadline, which on_due() receives.
    void plan(CoordinatorContext const& at, Due due);

    void on_resigning(CoordinatorContext const& at, CoordinatedPartition& from) override;
    void replay(CoordinatorContext const& at, CoordinatedPartition& to,
                std::vector<BatchRef> log) override;

    // -- Subclass interface
    virtual Pace pace(BrokerConfig const& config) const = 0;
    // Applies a batch while the log is loaded.
    virtual void replay(Partition& to, RecordBatch const& batch) = 0;
    // Applies a new record. A transactional record takes effect when `transaction` commits.
    virtual void apply(Partition& to, CoordinatorRecord const& record, ProducerId transaction) = 0;
    // The records applied since the last flush are in the log, or must be undone if `refused`.
    virtual void on_flushed(CoordinatorContext const& at, Partition& of, bool refused) = 0;
    // A batch is replicated. During loading, this includes batches that were already reported.
    virtual void on_replicated(CoordinatorContext const& at, Partition& of,
                               Written const& written) = 0;
    // A deferred response is about to be sent without an error.
    virtual void on_answered(CoordinatorContext const& /*at*/, DeferredAnswer const& /*answer*/) {}
    // A write with this deferred event has succeeded or failed.
    // `in` is null if this broker has resigned or been re-elected since the append.
    virtual void on_decided(CoordinatorContext const& /*at*/, CoordinatedPartition* /*in*/,
                            DeferredEvent const& /*event*/, Error /*error*/)
    {
    }
    virtual void on_due(CoordinatorContext const& /*at*/, Partition& /*in*/, Due const& /*due*/) {}

private:
    // An event that waits for the replication of an append that has timed out.
    struct ReplicationWaiter {
        std::int32_t partition{0};
        Epoch epoch;
        Instant until;
        sim::Ref<DeferredEvent> then;
    };

    void flush(CoordinatorContext const& at, Partition& of);
    void write_pending(CoordinatorContext const& at, Partition& to, PendingBatch gathered,
                       ProducerId producer = no_producer, std::int16_t producer_epoch = -1);
    void on_written(CoordinatorContext const& at, Append const& append, CoordinatedPartition* in,
                    Error error) override;
    void complete(CoordinatorContext const& at, CoordinatedPartition* in,
                  DeferredEvents const& events, Error error);
    void reply(CoordinatorContext const& at, DeferredAnswer const& answer, Error error);
    void poll_waiters(CoordinatorContext const& at);

    TimerKind due_;
    std::set<Due> deadlines_;
    Instant armed_{Instant::never()};
    std::vector<ReplicationWaiter> waiters_;
};

}  // namespace odradek::kafka
