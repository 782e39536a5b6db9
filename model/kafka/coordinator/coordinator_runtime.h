// Coordinators that decide at once and tell later: what is decided counts at once for whatever is
// decided next, is gathered with it for a while, written in one batch, and told to others when that
// is replicated. Time is theirs, too: one timer for all that is due.
//
// decided    | counts for what is decided next, and is gathered
// flushed    | in the log; if the log refuses it, it never was
// replicated | is told to others, and answered
//
// What is not replicated in its time is answered with an error, and may count all the same. Source:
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

// An answer that waits until all that was decided before it is replicated.
struct DeferredAnswer {
    std::string of;  // Who it is about: a group.
    RequestId request;
    Message message;
    // What is answered instead when that comes to nothing.
    Message (*refused)(Message const& message, Error error){nullptr};
};

class CoordinatorRuntime : public Coordinator {
public:
    void on_timer(CoordinatorContext const& at, Timer timer) override;

    // In the log, and not known to be replicated yet.
    struct Written {
        Epoch epoch;
        Offset end;
        std::uint64_t position{0};  // Which batch of the log it is.
        BatchRef batch;
    };
    // The next batch.
    struct Gathered {
        Instant since;
        std::vector<CoordinatorRecord> records;
        DeferredEvents then;
    };
    struct Partition : CoordinatedPartition {
        std::uint64_t position{0};  // Of the last batch, written or gathered, from the log's start.
        std::deque<Written> unreplicated;
        std::optional<Gathered> gathered;
    };

protected:
    // How long decisions are gathered, and how long they may take to be replicated.
    struct Pace {
        Duration linger;
        Duration timeout;
    };
    // What is due, and of whom; looked at when the time comes, as it may have been put off. Kinds
    // of its own begin with `first_kind`.
    struct Due {
        Instant at;
        std::int32_t partition{0};
        std::uint8_t kind{0};
        std::string of;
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
    // When all that was decided is replicated: mostly at once.
    void answer(CoordinatorContext const& at, Partition& of, DeferredAnswer answer);
    // Like answer(), but completes the event with on_decided().
    void defer(CoordinatorContext const& at, Partition& of, sim::Ref<DeferredEvent> then);
    // How far is it replicated?
    void look_at_log(CoordinatorContext const& at, Partition& of);
    void plan(CoordinatorContext const& at, Due due);

    void on_resigning(CoordinatorContext const& at, CoordinatedPartition& from) override;
    void replay(CoordinatorContext const& at, CoordinatedPartition& to,
                std::vector<BatchRef> log) override;

    // -- What each kind adds
    virtual Pace pace(BrokerConfig const& config) const = 0;
    // What the log says.
    virtual void replay(Partition& to, RecordBatch const& batch) = 0;
    // It counts from here on, as the last of the log. `transaction`: when that is committed.
    virtual void apply(Partition& to, CoordinatorRecord const& record, ProducerId transaction) = 0;
    // The log has what was applied since the last time, or refuses it: then it never was.
    virtual void on_flushed(CoordinatorContext const& at, Partition& of, bool refused) = 0;
    // It is replicated; while it is read, others have been told.
    virtual void on_replicated(CoordinatorContext const& at, Partition& of,
                               Written const& written) = 0;
    virtual void on_answered(CoordinatorContext const& /*at*/, DeferredAnswer const& /*answer*/) {}
    // `in`: null if this broker coordinates it no more, or anew.
    virtual void on_decided(CoordinatorContext const& /*at*/, CoordinatedPartition* /*in*/,
                            DeferredEvent const& /*what*/, Error /*error*/)
    {
    }
    virtual void on_due(CoordinatorContext const& /*at*/, Partition& /*in*/, Due const& /*due*/) {}

private:
    // Waits for what was written, and was not replicated in its time.
    struct Patient {
        std::int32_t partition{0};
        Epoch epoch;
        Instant until;
        sim::Ref<DeferredEvent> then;
    };

    void flush(CoordinatorContext const& at, Partition& of);
    void write_gathered(CoordinatorContext const& at, Partition& to, Gathered gathered,
                        ProducerId producer = no_producer, std::int16_t producer_epoch = -1);
    void on_written(CoordinatorContext const& at, Append const& append, CoordinatedPartition* in,
                    Error error) override;
    void complete(CoordinatorContext const& at, CoordinatedPartition* in,
                  DeferredEvents const& events, Error error);
    void reply(CoordinatorContext const& at, DeferredAnswer const& answer, Error error);
    void look_at_patient(CoordinatorContext const& at);

    TimerKind due_;
    std::set<Due> dues_;
    Instant armed_{Instant::never()};
    std::vector<Patient> patient_;
};

}  // namespace odradek::kafka
