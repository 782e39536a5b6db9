// The logs of all replicas over time: where each starts, is committed, ends, and is durable. Looked
// at when a broker states something about one. A screen shows a thousand moments, a run has
// millions: what lies closer together is thinned out, but what happened just before and behind a
// step that matters stays as it was.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/base/protocol/types.h"
#include "model/cluster/cluster.h"
#include "tools/cli/report/recorded_run.h"

namespace odradek::report {

// A moment that somebody will look at. Of several the more important ones count, where there is not
// room for all.
struct Milestone {
    sim::Instant at;
    std::uint8_t importance{1};  // 1 to 3.
};

class LogsOverTime {
public:
    // `apart`: how far samples lie apart at least when nothing happens.
    explicit LogsOverTime(sim::Duration apart) : apart_(apart) {}

    // Behind an event, of which the cluster still has the facts. 0: nothing that matters happened.
    void see(kafka::Cluster& cluster, std::uint8_t importance);
    // Of all together no more than so many samples stay, unless more of them matter most.
    std::map<kafka::TopicPartition, std::vector<RecordedLog>> finish(kafka::Cluster const& cluster,
                                                                     std::size_t most) &&;

private:
    using Replica = std::pair<kafka::TopicPartition, kafka::BrokerId>;
    struct Curve {
        RecordedLog log;
        RecordedLog::Sample held{};  // The last one, if it is too close to the one before.
        bool holds{false};
    };
    void keep_held(kafka::Cluster const& cluster, std::uint8_t importance);
    void look(kafka::Cluster const& cluster, Replica const& replica, std::uint8_t importance);

    sim::Duration apart_;
    std::map<Replica, Curve> curves_;
    std::vector<std::pair<Replica, Curve*>> holding_;
    std::vector<Replica> touched_;  // By this event.
    std::vector<Milestone> milestones_;
};

// Until there are at most so many samples of all logs together. How a log was at a milestone, and
// just before it, stays as long as the milestone counts; those of importance 3 always do.
void thin_out(std::vector<RecordedLog*> const& logs, std::vector<Milestone> const& milestones,
              std::size_t most);

}  // namespace odradek::report
