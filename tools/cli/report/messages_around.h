// Records all messages in a short window before and after each important step.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "model/cluster/cluster.h"
#include "tools/cli/report/recorded_run.h"

namespace odradek::report {

class MessagesAround {
public:
    // Call after each event. `sent` is the send time of the message that the event delivered.
    // `importance` ranges from 0 (routine) to 3.
    void observe(kafka::Cluster const& cluster, sim::Instant sent, std::uint8_t importance);
    // Keeps the most important windows, up to the number of messages that a page can show.
    void finish(RecordedRun& run) &&;

private:
    struct Window {
        sim::Instant from;
        sim::Instant to;
        std::uint8_t importance{0};
        std::vector<RecordedMessage> messages;
    };

    std::deque<RecordedMessage> recent_;  // The candidates for the start of the next window.
    std::vector<Window> windows_;
};

}  // namespace odradek::report
