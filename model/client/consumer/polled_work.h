// Simulates the time that an application spends on polled records, in the polling thread or a
// worker thread, per poll or per record. Emits RecordsProcessed as they complete.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "model/base/process/out.h"
#include "model/client/consumer/fetch_request_manager.h"
#include "model/scenario/scenario.h"
#include "sim/random/distribution.h"

namespace odradek::kafka {

class PolledWork {
public:
    PolledWork(std::uint32_t client, ReaderWorkload const& workload);

    // Sets the processing time of future polls or records.
    void set_processing(std::optional<DurationSpec> const& processing, bool per_record);
    bool per_record() const { return per_record_; }
    // Draws the processing time of one poll or record.
    Duration takes(Env const& env) const;

    // -- Processing the last poll's records in the polling thread
    // The ranges that the last poll() returned.
    std::vector<GivenOut>& given() { return polled_; }
    std::vector<GivenOut> const& given() const { return polled_; }
    void begin() { progress_ = taken_ = {}; }
    // Completes the poll, or its next record. Returns false if records remain.
    bool step(Out& out);
    // The ranges that step() has completed since the last call.
    std::vector<GivenOut> take_processed();

    // -- Processing in a worker thread, in order
    // Queues the last poll's records for the worker. `takes` is a result of takes().
    void hand_over(Env const& env, Duration takes);
    bool handed_over() const { return !worker_queue_.empty(); }
    Instant next_done() const
    {
        return worker_queue_.empty() ? Instant::never() : worker_queue_.front().done;
    }
    // Removes and returns the oldest poll if the worker has completed it.
    std::optional<std::vector<GivenOut>> take_done(Env const& env, Out& out);
    // Drops the work for partitions that are no longer assigned.
    void keep_only(Positions const& positions);

    // Emits RecordsProcessed for each range.
    void tell_done(std::vector<GivenOut> const& ranges, Out& out) const;
    // Drops all unfinished work, for a restart of the consumer.
    void forget();

private:
    static constexpr sim::Site processing_site{"reader.processing"};
    // The progress of per-record processing.
    struct Progress {
        std::size_t range{0};  // Index of the first incomplete range.
        Offset next{no_offset};
    };
    struct WorkerPoll {
        std::vector<GivenOut> ranges;
        Instant done;  // When the poll, or its next record, completes; never() while queued.
        Progress progress{};
    };
    bool complete_record(std::vector<GivenOut> const& ranges, Progress& progress, Out& out) const;

    std::uint32_t client_;
    std::string group_;
    sim::Distribution processing_;
    bool per_record_{false};
    std::vector<GivenOut> polled_;
    Progress progress_;  // The progress in `polled_`.
    Progress taken_;     // The end of the ranges that take_processed() has returned.
    std::deque<WorkerPoll> worker_queue_;  // In processing order.
};

}  // namespace odradek::kafka
