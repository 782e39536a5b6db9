// The deliveries and the final state of every record of one share partition, across all of its
// leaders. It checks that no record is skipped, that acknowledgements are final, and that
// transactions are isolated.
//
// A real run has no observations from inside the leader. The account then relies on the consumers,
// the stored state and the log, and reports only the violations that those can prove.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/config/share_config.h"
#include "model/base/observations/share.h"
#include "model/base/observations/share_consumer.h"
#include "model/check/offset_ranges.h"
#include "model/check/share/log_history.h"

namespace odradek::kafka::share_check {

enum class Fate : std::uint8_t {
    unfinished,
    accepted,
    rejected,
    exhausted,     // Archived at the delivery limit.
    before_start,  // Excluded by share.auto.offset.reset, or by an operator.
    deleted,       // By retention, DeleteRecords or compaction.
    skipped,
};
inline constexpr std::array<std::string_view, 7> fate_names{
    "unfinished", "accepted", "rejected", "exhausted", "before-start", "deleted", "skipped"};

enum class Redelivery : std::uint8_t {
    unknown,
    released,
    lock_expired,
    session_ended,
    leader_changed,
    reloaded,
    reset,
};
inline constexpr std::array<std::string_view, 7> redelivery_names{
    "unknown",        "released",       "lock-expired", "session-ended",
    "leader-changed", "state-reloaded", "offsets-reset"};

struct FinalRange {
    Offset begin;
    Offset end;
    std::int64_t records{0};  // Excludes markers, and aborted records under read_committed.
    Fate fate{Fate::unfinished};
    std::int32_t deliveries{0};
    bool is_lost{false};  // It violates `share-record-skipped`.
};

// The inputs for checking one observation.
struct Scope : Reporter {
    LogHistory const& log;
    check::OffsetRanges const& removed;
    ShareGroupConfig const& config;
    std::pair<Offset, Offset> expired{};  // The part of `removed` that retention deleted.
};

class Account {
public:
    // `started`: when the client's current consumer instance subscribed.
    void on_client(Scope const& scope, ShareConsumerEvent const& event, sim::Instant started);
    // `external`: the holder may be a client whose polls are not observed.
    void on_leader(Scope const& scope, SharePartitionChanged const& event, bool external);
    void on_stored(Scope const& scope, ShareState const& state);
    // An operator has moved the start offset, or has deleted the state (-1).
    void on_reset(Offset start);
    void on_first_fetch(sim::Instant time) { fetched_at_ = std::min(fetched_at_, time); }
    void on_append(Offset offset, Stamp now);
    void on_truncation(Offset log_end);
    // The group must receive all records from `offset` on, unless it already has a start.
    void expect_from(Offset offset, check::Proof reason);
    // Assigns each record its Fate at the end of the run. `leader` is null if the partition is
    // offline or deleted. `members_are_idle`: members are running, but have no records to work on.
    void finish(Scope const& scope, check::ReplicaEnd const* leader, bool members_are_idle,
                check::ClusterEnd const& cluster);

    bool has_start() const { return first_offset_.has_value(); }
    bool observes_leader() const { return leader_epoch_ != no_epoch; }
    // Until finish(), only the outcomes of acknowledgements and of the delivery limit are counted.
    std::int64_t count(Fate fate) const { return fates_[static_cast<std::size_t>(fate)]; }
    auto const& redeliveries() const { return redeliveries_; }
    // After finish().
    std::vector<FinalRange> const& final_ranges() const { return final_ranges_; }
    // Records that reached the delivery limit, though no application released them or crashed on
    // them.
    std::int64_t exhausted_without_fault() const { return exhausted_without_fault_; }
    // The attempts that count for `work-mostly-fails`, and `aborted_processed`.
    check::Account const& totals() const { return totals_; }

private:
    struct Record {
        Stamp delivered;  // The last time.
        Stamp finalized;  // An ACCEPT or REJECT succeeded.
        Stamp passed;     // The leader gave up on it while it was unfinished and readable.
        Stamp expired;    // The group moved past it, because retention had deleted it.
        // The first, second and last time that it was offered to a member, and when it got its
        // outcome.
        sim::Instant first_offer{sim::Instant::never()};
        sim::Instant second_offer{sim::Instant::never()};
        sim::Instant last_offer;
        sim::Instant ended{sim::Instant::never()};
        std::uint32_t client{0};
        std::int32_t deliveries{0};
        std::int32_t uncounted{0};  // Deliveries that the leader took back from the count.
        std::int16_t count{0};      // The leader's delivery count at the last acquisition.
        Epoch batch_epoch{no_epoch};
        Epoch leader_epoch{no_epoch};  // At the last acquisition.
        Fate outcome{Fate::unfinished};
        Fate requested{Fate::unfinished};  // A write of this outcome may have been applied.
        // Why it became available since the last acquisition.
        Redelivery freed{Redelivery::unknown};
        Redelivery reason{Redelivery::unknown};  // For the last acquisition.
        bool failed{false};                      // The application released it, or crashed on it.
        bool rejected{false};                    // By the application.
        bool external{false};  // It may be acquired by a client whose polls are not observed.
        bool read_committed{false};

        void offer(sim::Instant now);
        bool operator==(Record const&) const = default;
    };

    template <class Change>
    void update(Offset from, Offset to, Change const& change);
    void deliver(Scope const& scope, ShareConsumerEvent const& event, sim::Instant started);
    void acquire(Scope const& scope, SharePartitionChanged const& event,
                 ShareStateBatch const& range, bool external);
    void transition(Scope const& scope, SharePartitionChanged const& event,
                    ShareStateBatch const& range);
    void count_delivery(Record& record, std::int64_t size, Stamp now);
    void move_start(Scope const& scope, Offset start);
    // Records that the leader has moved the group past these offsets.
    void pass(Scope const& scope, Offset from, Offset to);
    static Fate outcome_of(Record const& record, ShareStateBatch const& range, std::int32_t limit);
    static void check_isolation(Scope const& scope, Offset from, Offset to, Record const& record);
    // account_end.cpp
    Fate fate_of(Record const& record, Offset offset, bool in_log) const;
    void add_attempts(Scope const& scope, Fate fate, std::int64_t records, Record const& record,
                      check::ClusterEnd const& cluster);
    void add_final(Scope const& scope, Offset begin, Offset end, Record const& record, bool in_log);
    void report_missed(Scope const& scope, FinalRange const& range, Record const& record) const;

    RangeMap<Record> records_;
    std::optional<Offset> first_offset_;
    check::Proof first_offset_reason_;
    Offset start_{no_offset};  // According to the newest leader.
    Offset delivered_end_{no_offset};
    Epoch leader_epoch_{no_epoch};
    sim::Instant fetched_at_{sim::Instant::never()};
    std::array<std::int64_t, fate_names.size()> fates_{};
    std::array<std::int64_t, redelivery_names.size()> redeliveries_{};
    std::vector<FinalRange> final_ranges_;
    std::int64_t exhausted_without_fault_{0};
    check::Account totals_;
    std::vector<std::pair<std::size_t, Record>> losses_;  // With their index in `final_ranges_`.
};

}  // namespace odradek::kafka::share_check
