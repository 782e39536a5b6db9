// The application in front of a producer: which records it sends, when, with which keys. A record
// is its number; everything else follows from the number, the schedule and the draws.
//
// The schedule is laid anew at the start of each life and by each change of rate:
//   steady    record k of it is due at start + k * per / events, exactly
//   poisson   each gap is drawn
//   bursty    each gap is drawn, and each burst behind it
//   no rate   a closed loop: the next call of send() follows when the last has returned. It takes
//             1 us, or what it takes on the application's machine; then no rate can be faster
//   on offer  a closed loop of what an application elsewhere hands in
// Draws are made per record and in the order of records, so that looking ahead changes nothing.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/base/process/out.h"
#include "model/base/record/record_shape.h"
#include "model/base/record/record_size.h"
#include "model/scenario/scenario.h"
#include "sim/containers/fifo.h"
#include "sim/random/distribution.h"

namespace odradek::kafka {

// From record `number` on, records were due at `at` and then as the schedule's kind says; kept by a
// batch where the number alone does not say it.
struct ArrivalRun {
    std::uint64_t number{0};
    Instant at;

    bool operator==(ArrivalRun const&) const = default;
};

class Arrivals {
public:
    struct Record {
        std::uint64_t number{0};
        Instant due;
        std::uint32_t topic{0};       // Index in the workload's topics.
        std::int32_t key_hash{-1};    // murmur2 of the key, made positive; -1: no key.
        std::uint64_t key{0};         // Its number, when it was drawn.
        std::int32_t value_bytes{0};  // null_bytes: a tombstone.
        // What it takes wherever it stands in a batch: all but its length and its two deltas.
        std::uint32_t own_bytes{0};
        std::uint32_t batch_bound{0};  // The most that a batch of this one record can take.
        // Only of a scripted producer. -1: the partitioner chooses.
        std::int32_t partition{-1};
        GivenRecord const* given{nullptr};
    };
    // What was drawn for a record not yet taken.
    struct Drawn {
        std::uint64_t gap{0};  // In 2^-32 of the mean.
        Instant due;           // By it.
        std::int32_t key_hash{-1};
        std::uint64_t key{0};
    };

    // Records like each other that come equally far apart: they are taken as one.
    struct Run {
        std::uint64_t count{0};
        Instant first;  // It is due.
        Duration step;

        Instant last() const { return first + step * static_cast<std::int64_t>(count - 1); }
        // To no more than that; to those that have room, at so many bytes each; to those that are
        // due before then.
        void cut(std::uint64_t most) { count = std::min(count, most); }
        void cut_to_room(std::uint32_t each, std::int64_t room)
        {
            cut(static_cast<std::uint32_t>(std::max<std::int64_t>(room, 0)) / each);
        }
        void cut(Instant before)
        {
            if (count != 0 && last() >= before)
                count = before <= first
                            ? 0
                            : static_cast<std::uint64_t>(((before - first).ns - 1) / step.ns) + 1;
        }
    };

    // `sender` is what values name, `send_call` what one send() takes on its machine.
    Arrivals(ProducerWorkload const& workload, Instant stop, std::string sender = {},
             std::optional<Duration> send_call = {});

    // From now on there are only records that are offered.
    void only_offers();
    // The application sends a record for each of these keys now; where records have none, what they
    // say does not count. `sizes` is empty, or has the size of each value instead of the
    // workload's.
    void offer(Env const& env, std::vector<std::uint64_t> const& keys,
               std::vector<std::int32_t> const& sizes);
    // From now on the application gives each record's bytes, and send() takes no time.
    void only_given_records();
    // The previous one must have been taken.
    void offer(Env const& env, std::uint32_t topic, std::int32_t partition, GivenRecord record);
    // Whether a record's size can differ from the one that shape() gives it.
    bool has_own_sizes() const { return has_own_sizes_; }
    // Offered and not taken.
    std::uint64_t offered() const { return on_offer_ ? *limit_ - next_ : 0; }
    // What was offered and not taken will never be sent: its numbers are left out.
    void withdraw();

    // A life begins: the first record it sends is due at `at`. Numbers go on.
    void begin(Instant at);
    void set_rate(Instant now, std::optional<Rate> rate);
    // The record `ahead` places after the next one; false when there will be none (its number is
    // past the limit, or it would be due at `stop` or later). It is written where the caller has
    // it, and not copied there: a copy would read at once, and wait for, what was written in parts.
    bool peek(Env const& env, std::size_t ahead, Record& record);
    // The same where `record` has been another one of them, which is as large and of the same
    // topic. False: peek() has to tell.
    bool peek_alike(std::size_t ahead, Record& record) const
    {
        std::uint64_t const number = next_ + ahead;
        if (!alike_ || stopped_ || (limit_ && number + 1 >= *limit_) ||
            (draws_ && ahead >= drawn_.size()))
            return false;
        Instant const at = due(ahead);
        if (at >= stop_)
            return false;
        record.number = number;
        record.due = at;
        if (draws_) {
            record.key_hash = drawn_[ahead].key_hash;
            record.key = drawn_[ahead].key;
        }
        return true;
    }
    // The same for many, where their gaps are drawn: what is known from that place on. They may be
    // due when there are no records any more: from stop() on.
    std::span<Drawn const> drawn_alike(std::size_t ahead) const
    {
        if (!alike_ || stopped_ || ahead >= drawn_.size() || schedule_.back().kind != Kind::drawn ||
            (limit_ && next_ + ahead + 1 >= *limit_))
            return {};
        std::uint64_t const most = limit_ ? *limit_ - 1 - next_ - ahead : UINT64_MAX;
        return {&drawn_[ahead], std::min<std::size_t>(drawn_.size() - ahead, most)};
    }
    // The same where nothing is drawn: at most so many from that place on. May be none.
    Run run_alike(std::size_t ahead, std::uint64_t most) const;
    // No record is due by then. False: peek() has to tell.
    bool next_is_after(Instant time) const
    {
        return shape_ && (!drawn_.empty() || (!draws_ && !draws_gaps())) && due(0) > time;
    }
    // The record at that place has no draws yet, or is not due before then.
    bool is_out_of_sight(std::size_t ahead, Instant horizon) const
    {
        return draws_ && (ahead >= drawn_.size() || due(ahead) >= horizon);
    }
    // Nothing if no record is left, or if its time has not been drawn.
    std::optional<ArrivalRun> next_arrival() const
    {
        if (limit_reached() || schedule_.empty() || (draws_gaps() && drawn_.empty()) ||
            due(0) >= stop_)
            return std::nullopt;
        return ArrivalRun{next_, due(0)};
    }
    // The records that are due by then and not taken. Gaps that are not drawn yet count with their
    // mean.
    struct Overdue {
        std::uint64_t records{0};
        Duration wait{};  // Of the oldest.
    };
    Overdue overdue(Instant now) const;
    bool has_rate() const { return rate_ && !on_offer_ && !limit_reached(); }
    bool has_limit() const { return limit_.has_value(); }
    // So many from the next one on have their draws.
    std::size_t drawn() const { return drawn_.size(); }
    // All records are of one topic and one size; known once a record was looked at.
    bool all_alike() const { return alike_; }
    Instant stop() const { return stop_; }
    // send() is called for the next record.
    void take();
    // ... and for all of a run that begins with the next; each call returns when it is due.
    void take(Run const& run);
    // That call returned at `at`; a closed loop goes on from there.
    void returned(Instant at) { loop_at_ = std::max(loop_at_, at + send_call_); }
    // All records there will ever be are taken.
    bool limit_reached() const { return stopped_ || (!on_offer_ && limit_ && next_ >= *limit_); }
    // Is that record the last by the workload's limit?
    bool is_last(std::uint64_t number) const { return limit_ && number + 1 == *limit_; }
    // No more records after those taken.
    void stop_now() { stopped_ = true; }
    // After the next begin(), this many records follow, whatever the stop time was.
    void resume(std::uint64_t records, Rate rate)
    {
        limit_ = next_ + records;
        stop_ = Instant::never();
        rate_ = rate;
    }

    // When record `number`, taken before, was due; `runs` is what remember() was given.
    Instant due_of(std::uint64_t number, std::vector<ArrivalRun> const& runs) const;
    // The same for so many whose numbers follow each other; none where they are not a run.
    Run run_of(std::uint64_t number, std::uint64_t count,
               std::vector<ArrivalRun> const& runs) const;
    void remember(Record const& record, std::vector<ArrivalRun>& runs) const;

    std::uint64_t next_number() const { return next_; }
    // What the records look like; known once a record was looked at.
    ShapeRef const& shape() const { return shape_; }
    bool keyed() const { return key_.gen != KeySpec::Gen::none; }
    bool has_only_keyed_records() const;
    // Keys are kept by batches, because only the draw says what they are.
    bool draws_keys() const { return shape_ && shape_->keys() == RecordShape::Keys::drawn; }
    // Fills in the sizes of a record that did not come from peek().
    void measure(Record& record) const;
    // Bytes of a record at that place of a batch.
    static std::uint32_t record_size(Record const& record, std::int32_t offset_delta,
                                     std::int64_t timestamp_delta_ms)
    {
        std::uint32_t const body =
            record.own_bytes + delta_bytes(timestamp_delta_ms) + delta_bytes(offset_delta);
        return delta_bytes(body) + body;
    }
    // The run is cut to those that take as many bytes as its first, which is at that place of a
    // batch that began at `base_ms`. `to_wall`: from when a record is due to its timestamp.
    static void cut_to_one_size(Run& run, std::int32_t offset_delta, std::int64_t base_ms,
                                Duration to_wall);

private:
    enum class Kind : std::uint8_t { steady, drawn, closed_loop };
    // From record `first` on.
    struct Schedule {
        std::uint64_t first{0};
        Instant base;
        Kind kind{};
        std::optional<Rate> rate;
        Duration step;  // Steady: from one record to the next, where that is whole; else 0.
    };

    // varint_bytes, which need not count for what is nearly always small.
    static std::uint32_t delta_bytes(std::int64_t value)
    {
        if (value >= -64 && value < 64)
            return 1;
        return value >= -8192 && value < 8192 ? 2 : varint_bytes(value);
    }

    void make_shape(Env const& env);
    void offer_sizes(std::vector<std::int32_t> const& sizes);
    void lay(Instant base, std::optional<Rate> rate);
    void draw(Env const& env);
    std::int32_t hash_of_key(std::uint64_t key);
    std::uint64_t draw_gap(Env const& env);
    bool draws_gaps() const { return arrival_ != Arrival::steady; }
    Instant uneven_due(Schedule const& schedule, std::uint64_t number) const;
    Instant steady_due(Schedule const& schedule, std::uint64_t number) const
    {
        return schedule.step != Duration{}
                   ? schedule.base +
                         schedule.step * static_cast<std::int64_t>(number - schedule.first)
                   : uneven_due(schedule, number);
    }
    Duration scaled_gap(std::uint64_t gap) const;
    Instant due(std::size_t ahead) const
    {
        Schedule const& schedule = schedule_.back();
        if (schedule.kind == Kind::steady)
            return steady_due(schedule, next_ + ahead);
        return schedule.kind == Kind::drawn
                   ? drawn_[ahead].due
                   : loop_at_ + send_call_ * static_cast<std::int64_t>(ahead);
    }
    Schedule const& schedule_of(std::uint64_t number) const;
    bool keeps_up_with(Rate const& rate) const
    {
        return !computes_ || rate.per.ns / rate.events >= send_call_.ns;
    }

    bool computes_;       // It has a machine.
    Duration send_call_;  // What one send() of a closed loop takes.
    Arrival arrival_;
    KeySpec key_;
    std::optional<std::uint64_t> limit_;
    Instant stop_;
    std::uint32_t topics_{1};
    ValueSpec value_;
    TemplateBinding binding_;
    std::string sender_;
    ShapeRef shape_;
    // The sizes of the last record that was looked at: most are as large as the one before.
    struct Measured {
        std::int32_t value_bytes{-2};
        std::uint32_t header_bytes{0};
        std::uint32_t own_bytes{0};
        std::uint32_t batch_bound{0};
    };
    mutable Measured measured_;
    sim::Distribution zipf_;
    std::optional<Rate> rate_;

    std::vector<Schedule> schedule_;  // Oldest first; the last one counts now.
    std::uint64_t next_{0};
    Instant before_;                        // Drawn gaps: when the record before the next was due.
    Instant loop_at_;                       // Closed loop: when the next record is due.
    sim::Fifo<Drawn> drawn_;                // From the next record on; empty when nothing is drawn.
    std::vector<std::int32_t> key_hashes_;  // Of the first keys; -1: not needed yet.
    std::uint64_t burst_{0};                // Records that come with the last one that was drawn.
    std::vector<std::int32_t> offered_sizes_;  // Of the last records that were offered.
    Record given_place_;                       // The topic and partition of `given_`.
    sim::Ref<GivenRecord> given_;              // The last record that was given.
    std::map<std::string, std::uint64_t> key_numbers_;
    bool has_own_sizes_{false};
    bool draws_{false};
    bool on_offer_{false};
    bool stopped_{false};
    bool alike_{false};  // All records are of one topic and one size.
};

}  // namespace odradek::kafka
