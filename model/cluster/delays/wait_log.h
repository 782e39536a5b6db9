// The reasons for which a queue stood still, and the records that are charged for that time.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <vector>

#include "model/base/record/record.h"
#include "model/cluster/delays/reasons/reason.h"
#include "sim/containers/fifo.h"
#include "sim/containers/ref.h"

namespace odradek::kafka::delays {

inline constexpr sim::Duration sample_interval{50'000'000};
// A stage of up to this length gets its usual reason, whatever the samples saw.
inline constexpr sim::Duration stage_resolution = sample_interval * 2;

// No event occurs in this time, so one inspection of the cluster covers it.
struct Sample {
    sim::Instant from;
    sim::Instant to;

    // Shorter waits keep the usual reason of their stage, so a healthy run inspects few queues.
    bool finds_stalled(sim::Instant entered) const { return entered + sample_interval <= to; }
    // The longer a queue has stood still, the less often it is inspected.
    sim::Instant next_inspection(sim::Instant entered) const
    {
        return from + std::min((from - entered) / 16, sample_interval * 10);
    }
};

struct CountedReason : sim::Shared, Reason {
    explicit CountedReason(Reason reason) : Reason(std::move(reason)) {}
    bool equals(Reason const& other) const { return static_cast<Reason const&>(*this) == other; }
};
using SharedReason = sim::Ref<CountedReason>;

inline SharedReason shared(Reason reason) { return sim::share<CountedReason>(std::move(reason)); }

// The lengths of a healthy record's stages. It needs no allocation, and no reference count: the
// trackers own the usual reasons.
struct ShortStages {
    static constexpr std::size_t capacity = 8;

    std::array<CountedReason const*, capacity> reasons{};
    std::array<std::int32_t, capacity> ns{};
    std::size_t count{0};
};

// The first or last record of a batch. It represents `weight` records.
struct FollowedRecord {
    struct Wait {
        SharedReason reason;
        sim::Duration time;
    };

    RecordId id;
    TopicPartition partition;
    std::uint64_t weight{1};
    sim::Instant start;
    sim::Instant charged_until;  // The waits add up to the time from `start` to here.
    Offset offset{no_offset};
    bool predates_consumer{false};
    ShortStages stages{};  // At most one of these two has entries.
    std::vector<Wait> waits{};

    void charge(SharedReason const& reason, sim::Instant until);
    // The stage must be no longer than stage_resolution.
    void charge_short(SharedReason const& usual, sim::Instant until)
    {
        if (until <= charged_until)
            return;
        if (!waits.empty() || stages.count == ShortStages::capacity)
            return charge(usual, until);
        stages.reasons[stages.count] = usual.get();
        stages.ns[stages.count++] = static_cast<std::int32_t>((until - charged_until).ns);
        charged_until = until;
    }
    void expand_stages();  // Into `waits`.
    sim::Duration total() const { return charged_until - start; }
};

class WaitLog {
public:
    // The sample may reach into the future. The next call then cuts it short.
    void add(Sample const& sample, Reason reason);
    // Assumes that the last reason still holds. False if the previous sample did not have it.
    bool extend(Sample const& sample);
    // If the queue is stalled, calls extend(), or add() when a new inspection is due. `entered` is
    // the time at which its first record entered the queue.
    template <class Inspect>
    void update(Sample const& sample, sim::Instant entered, Inspect const& inspect)
    {
        if (!sample.finds_stalled(entered) || (sample.to < next_inspection_ && extend(sample)))
            return;
        add(sample, inspect());
        next_inspection_ = sample.next_inspection(entered);
    }
    void forget_before(sim::Instant time);

    // Charges the record up to `until`. A stage that is too short for a sample gets `usual`, which
    // must outlive the record. Time that neither this log nor `fallback` covers is unknown.
    void charge(FollowedRecord& record, sim::Instant until, SharedReason const& usual,
                WaitLog const* fallback = nullptr) const
    {
        if (until - record.charged_until <= stage_resolution)
            record.charge_short(usual, until);
        else
            charge_long(record, until, usual, fallback);
    }

private:
    void charge_long(FollowedRecord& record, sim::Instant until, SharedReason const& usual,
                     WaitLog const* fallback) const;

    struct Interval {
        sim::Instant from;
        sim::Instant to;
        SharedReason reason;
    };

    sim::Fifo<Interval> intervals_;
    sim::Instant next_inspection_;
};

inline constexpr std::size_t max_followed = 512;  // In one queue.

// Halves a full queue. The remaining records are evenly spaced in time and in weight, and include
// the first and the last.
template <class Records>
void thin_out(Records& records)
{
    if (records.size() < max_followed)
        return;
    constexpr auto steps = static_cast<std::int64_t>(max_followed / 4);
    std::uint64_t weight = 0;
    sim::Instant latest;
    for (FollowedRecord const& record : records) {
        weight += record.weight;
        latest = std::max(latest, record.start);
    }
    sim::Duration const spacing = (latest - records.front().start) / steps;
    Records kept;
    for (auto& record : records)
        if (kept.empty() || &record == &records.back() || kept.back().weight * steps > weight ||
            record.start - kept.back().start > spacing)
            kept.push_back(std::move(record));
        else
            kept.back().weight += record.weight;
    records = std::move(kept);
}

}  // namespace odradek::kafka::delays
