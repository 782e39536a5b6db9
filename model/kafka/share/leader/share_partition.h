// The state of one share group in one partition, on the partition's leader: delivery counts,
// acquisition locks and the start offset. Its owner reads the log, and executes the writes to the
// share coordinator and to the dead-letter topic.
// Source: kafka.server.share.SharePartition; KIP-932, KIP-1191, KIP-1206, KIP-1222.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/base/config/share_config.h"
#include "model/base/messages/fetch.h"
#include "model/base/messages/share_fetch.h"
#include "model/base/observations/share.h"
#include "model/base/process/out.h"
#include "model/base/switches/switches.h"
#include "model/kafka/share/leader/in_flight_range.h"

namespace odradek::kafka::share {

struct LeaderContext {
    Instant now;
    ProtocolSwitches const& switches;
    Out& out;
};

class SharePartition {
public:
    struct Identity {
        SharePartitionKey key;
        std::string name;  // "orders-0"
        BrokerId broker;
        std::uint32_t instance{0};
        Epoch leader_epoch;  // At creation. Kafka does not update it if the leader stays the same.
    };
    struct StateWrite {
        std::uint32_t number{0};
        ShareState state;
    };
    struct DeadLetter {
        ShareStateBatch records;
        bool rejected{false};  // Otherwise they reached the delivery limit.
    };
    // The work for the owner.
    struct Effects {
        std::vector<StateWrite> writes;
        std::vector<DeadLetter> dead_letters;
        bool wakes_fetches{false};
    };
    struct Outcome {
        Error error{Error::none};
        std::uint32_t write{0};  // If non-zero, the result of that write is the outcome.
    };
    struct Acquired {
        Error error{Error::none};
        std::vector<AcquiredRecords> records{};
    };

    SharePartition(Identity identity, ShareGroupConfig config)
        : identity_(std::move(identity)), config_(std::move(config))
    {
    }

    Identity const& identity() const { return identity_; }
    ShareGroupConfig const& config() const { return config_; }
    void configure(ShareGroupConfig config) { config_ = std::move(config); }
    Effects take_effects() { return std::exchange(effects_, {}); }

    // `start` differs from the stored start offset only if that is -1.
    Error load(LeaderContext const& at, ShareState const& stored, Offset start);
    void unload(LeaderContext const& at, Error reason);
    // No lock, state write or dead letter is pending.
    bool is_idle() const;
    Offset tracked_end() const;  // Exclusive.
    void on_log_start(LeaderContext const& at, Offset log_start);
    void report_read_error(LeaderContext const& at, Offset offset, Error error);

    // -- acquisition.cpp
    // The offset at which the next fetch reads the log. Empty if the window of in-flight records is
    // full (share.partition.max.record.locks) and no record awaits redelivery.
    std::optional<Offset> fetch_offset(LeaderContext const& at);
    Acquired acquire(LeaderContext const& at, ShareFetchRequest const& request,
                     std::int64_t max_records, Offset offset, FetchPartitionResponse const& read);

    // -- acknowledgement.cpp
    Outcome acknowledge(LeaderContext const& at, std::string const& member,
                        std::vector<AcknowledgementBatch> const& batches);
    Outcome release_session(LeaderContext const& at, std::string const& member);
    Instant next_lock_check() const { return next_lock_check_; }
    void expire_locks(LeaderContext const& at);
    void on_written(LeaderContext const& at, std::uint32_t number, Error error);
    void on_dead_letter_done(LeaderContext const& at, ShareStateBatch const& records, Error error);

private:
    using Ranges = std::map<Offset, InFlightRange>;
    using Batches = std::vector<ShareStateBatch>;
    class Acquisition;
    class Transition;

    // The loaded offsets that may contain gaps: records that had no stored state.
    struct GapWindow {
        Offset first;
        Offset last;
    };
    struct PendingWrite {
        ShareChange cause{};  // `writing` if the records wait for the result.
        std::string member;
        Batches batches;
    };

    Ranges::iterator floor(Offset offset);  // The last range that begins at or below it, or end().
    Ranges::iterator floor_or_first(Offset offset);
    Offset last_tracked() const { return ranges_.rbegin()->second.last(); }
    std::int64_t window_size() const { return ranges_.empty() ? 0 : end_ - start_ + 1; }
    bool has_gap_window() const { return gaps_ && gaps_->last == end_; }
    void move_gap_window(Offset first);
    bool has_dead_letter_topic() const;
    RecordState discarded_state() const;
    RecordState released_state(InFlightState const& records) const;
    void lock(LeaderContext const& at, InFlightState& records);
    // Archives the records that are in state `from`, only in memory, and returns them.
    Batches archive(Offset first, Offset last, RecordState from);
    void skip_compacted(LeaderContext const& at, Offset first, Offset last);
    Offset lowest_available(LeaderContext const& at) const;

    bool is_start_finished();
    Offset end_of_finished_prefix() const;
    bool advance_start(LeaderContext const& at);

    std::uint32_t write(PendingWrite pending);
    void finish_transition(LeaderContext const& at, std::uint32_t number,
                           PendingWrite const& pending, Error error);
    void roll_back(LeaderContext const& at, InFlightState& records) const;
    void send_dead_letters(Batches const& batches, ShareChange cause);

    SharePartitionChanged event(ShareChange change, Batches batches = {},
                                std::string member = {}) const;
    void report(LeaderContext const& at, SharePartitionChanged changed) const;

    // -- consistency.cpp
    void check_offsets(LeaderContext const& at) const;  // Constant time.
    void check_ranges(LeaderContext const& at) const;   // One pass over the window.
    void check_records(LeaderContext const& at, InFlightState const& records) const;

    Identity identity_;
    ShareGroupConfig config_;
    std::int32_t state_epoch_{0};
    Offset start_{no_offset};
    Offset end_{no_offset};  // The last tracked offset, or `start_` if that is higher.
    Ranges ranges_;
    std::optional<GapWindow> gaps_;
    Instant next_lock_check_{Instant::never()};  // No lock expires earlier.
    std::map<std::uint32_t, PendingWrite> writes_;
    std::uint32_t next_write_{1};
    std::uint32_t pending_dead_letters_{0};
    Effects effects_;
    // These three prevent repeated reports of the same condition.
    Offset reported_compacted_{no_offset};
    bool reported_full_{false};
    std::pair<Offset, Error> reported_error_{no_offset, Error::none};
};

}  // namespace odradek::kafka::share
