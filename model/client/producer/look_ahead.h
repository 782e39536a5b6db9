// Which of the records to come changes what a producer's Sender would do: the one that opens, fills
// or cannot open a batch that could be sent. Only for that one the producer has to wake up; all
// before it join others. Arrivals are looked at ahead of time, in the same order and with the same
// draws with which send() will be called for them; so a producer sends what it would with an event
// for every record, which is how `--check-reckoning` runs it (Producer::on_record). Who does
// something to its process has it take those that have come first (Producer::take_overdue).
//
// While nothing can be sent, because no leader is reached or there is no producer id yet, arrivals
// only fill batches. Then the next look goes on where the last one ended, and a producer that waits
// for long looks at each record once; or at none, where there is room for all of them anyway.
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
    // The producer as it is now.
    struct Now {
        Env const& env;
        ProducerConfig const& config;
        Arrivals& arrivals;
        Sender const& sender;
        std::vector<Instant> const& last_sent;  // By topic.
        Instant last_return;                    // Of send().
        Duration wall_offset;                   // From the clock to what records say.
        std::size_t plain{SIZE_MAX};  // So many to come neither begin nor end a transaction.
    };

    // When the first of them comes, if it comes before `horizon`; or when a batch that one of them
    // opens has lingered.
    Instant next_change(Now const& now, Instant horizon);
    // What was seen will not come so: the schedule is another one, or send() had to wait.
    void forget() { stands_ = false; }
    // How often it has looked from the next record on, instead of where it was.
    std::uint64_t begun() const { return look_; }

private:
    // The last batch of a queue as it will be.
    struct Tail {
        std::uint64_t look{0};  // Of which look the rest is.
        bool can_send{false};
        bool open{false};  // There is a batch and it has room.
        std::size_t batches{0};
        std::int32_t records{0};
        std::uint32_t size_bytes{0};
        std::uint64_t raw_bytes{0};
        CompressionRatio ratio;
        std::uint32_t limit_bytes{0};
        std::int64_t base_ms{0};
    };

    bool goes_on(Now const& now, bool asks_metadata) const;
    static bool all_find_room(Now const& now, bool asks_metadata);
    void begin(Now const& now);
    Tail& tail_of(Now const& now, std::uint32_t queue);
    void pass_joining(Now const& now, Instant horizon, Arrivals::Record record,
                      std::uint32_t queue);
    void pass_run(Now const& now, Instant horizon, Arrivals::Record const& like, Tail& tail);
    void pass_drawn(Now const& now, Instant horizon, Arrivals::Record const& like);

    std::uint64_t look_{0};
    std::vector<Tail> tails_;          // By queue.
    std::vector<std::int64_t> stuck_;  // By topic: bytes more at the sticky partition.
    std::int64_t memory_{0};           // Left when what was seen has come.
    std::uint64_t to_{0};              // The first record that was not taken into account.
    Instant due_;                      // Of the last one that was looked at.
    // The next look may go on there, as long as
    bool stands_{false};
    std::uint64_t rearranged_{0};  // queues only grow
    Duration wall_offset_;         // and timestamps are what they would have been.
};

}  // namespace odradek::kafka
