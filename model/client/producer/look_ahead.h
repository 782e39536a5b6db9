// Finds the next record that affects the Sender: one that opens, fills or cannot open a sendable
// batch. The producer need not wake up for earlier records, which only join existing batches.
// Future arrivals are scanned in the order, and with the random draws, of the later send() calls.
// The producer therefore behaves as if each record had its own event, which is how
// `--check-reckoning` runs it (Producer::on_record). Any action on the process must first apply the
// overdue records (Producer::take_overdue).
//
// While nothing can be sent, for lack of a reachable leader or a producer ID, arrivals only fill
// batches. Each scan then resumes where the last one ended, so a long wait examines each record
// once. The scan is skipped if the buffer has room for all of its records.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "model/base/config/client_config.h"
#include "model/base/process/out.h"
#include "model/client/producer/arrivals.h"
#include "model/client/producer/sender.h"

namespace odradek::kafka {

class LookAhead {
public:
    // The producer's current state.
    struct Now {
        Env const& env;
        ProducerConfig const& config;
        Arrivals& arrivals;
        Sender const& sender;
        std::vector<Instant> const& last_sent;  // By topic.
        Instant last_return;                    // When send() last returned.
        Duration wall_offset;                   // Converts clock time to record timestamps.
        std::size_t plain{SIZE_MAX};  // Records ahead that neither begin nor end a transaction.
    };

    // The arrival of the next record that affects the Sender, or the end of linger.ms for a batch
    // that is opened before it. At most `horizon`.
    Instant next_change(Now const& now, Instant horizon);
    // Invalidates the scan, because the schedule changed or send() blocked.
    void forget() { is_resumable_ = false; }
    // The number of scans that restarted at the next record instead of resuming.
    std::uint64_t begun() const { return scan_; }

private:
    // The predicted state of a queue's last batch.
    struct Tail {
        std::uint64_t scan{0};  // The scan for which the other fields are valid.
        bool can_send{false};
        bool open{false};  // The batch exists and has room.
        std::size_t batches{0};
        std::int32_t records{0};
        std::uint32_t size_bytes{0};
        std::uint64_t raw_bytes{0};
        CompressionRatio ratio;
        std::uint32_t limit_bytes{0};
        std::int64_t base_ms{0};
    };

    // `asks_metadata`: a record for a partition without a leader would trigger a metadata request.
    bool can_resume(Now const& now, bool asks_metadata) const;
    static bool all_find_room(Now const& now, bool asks_metadata);
    void begin(Now const& now);
    Tail& tail_of(Now const& now, std::uint32_t queue);
    // These advance the scan over records that only join an open batch.
    void skip_appends(Now const& now, Instant horizon, Arrivals::Record record,
                      std::uint32_t queue);
    void skip_unkeyed_appends(Now const& now, Instant horizon, Arrivals::Record const& like,
                              Tail& tail);
    void skip_keyed_appends(Now const& now, Instant horizon, Arrivals::Record const& like);

    std::uint64_t scan_{0};
    std::vector<Tail> tails_;                 // By queue.
    std::vector<std::int64_t> sticky_bytes_;  // By topic: bytes added to the sticky partition.
    std::int64_t memory_{0};                  // Free buffer memory after the scanned records.
    std::uint64_t scan_end_{0};               // The first record not yet scanned.
    Instant due_;                             // The arrival time of the last examined record.
    // The next scan may resume at `scan_end_`, provided that the two values below are unchanged.
    bool is_resumable_{false};
    std::uint64_t rearranged_{0};  // Unchanged while the queues only grow.
    Duration wall_offset_;         // Unchanged while the predicted timestamps are valid.
};

}  // namespace odradek::kafka
