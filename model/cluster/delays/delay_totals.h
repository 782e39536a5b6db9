// Aggregates the delays of each workload's sampled records (FollowedRecord), in bounded memory.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "model/client/latency_histogram.h"
#include "model/cluster/delays/delay_account.h"
#include "model/cluster/delays/wait_log.h"
#include "model/cluster/situation.h"

namespace odradek::kafka::delays {

using Ending = RecordDelay::Ending;
using ClientRole = WorkloadDelays::Role;

class DelayTotals {
public:
    void add(ClientRole role, std::uint32_t client, FollowedRecord const& record, Ending ending,
             Situation const& cluster);
    std::vector<WorkloadDelays> results(Names const& names) const;

private:
    struct Example {
        FollowedRecord record;
        Ending ending{};
        std::uint64_t event{0};
    };
    // Delays of about the same length.
    struct Magnitude {
        std::uint64_t records{0};
        std::vector<DelayPart> parts;
    };
    struct Totals {
        WorkloadDelays identity;
        std::optional<Example> longest{};
        std::optional<Example> after_start{};
        std::optional<Example> unfinished{};
        LatencyHistogram histogram{};
        std::map<int, Magnitude> magnitudes{};
        std::vector<DelayPart> notable{};
        sim::Duration interval{250'000'000};
        std::vector<std::optional<Example>> timeline{};
        std::map<TopicId, std::optional<Example>> topics{};
    };

    Totals& totals_of(ClientRole role, std::uint32_t client, Situation const& cluster);
    static std::optional<Example>& timeline_slot(Totals& totals, sim::Instant time);
    static std::vector<DelayPart> usual_parts(Totals const& totals);

    std::vector<Totals> workloads_;
    std::map<std::pair<ClientRole, std::uint32_t>, std::size_t> indexes_;
};

}  // namespace odradek::kafka::delays
