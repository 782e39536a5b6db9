// For how long partitions had no leader, had fewer replicas in sync than min.insync.replicas, or
// would not have answered a write with acks=all. Each partition is looked at when something has
// changed that may matter to it; nothing here changes a run.
//
// A partition is led while the broker that the controllers name knows that it leads, and runs.
// It is unwritable while it has no leader or too few replicas in sync, while its write path is
// blocked (outages/write_path.h), and while writes to it are stalled (outages/write_stalls.h).
//
// A single-failure outage is one that no failover can end: the partition lacks at most one replica,
// and cannot take writes without it. It depends neither on timeouts nor on overlapping faults.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "model/base/observations/observation.h"
#include "model/base/protocol/types.h"
#include "model/check/by_partition.h"
#include "model/client/latency_histogram.h"
#include "model/cluster/deed.h"
#include "model/cluster/figures/outages/write_stalls.h"
#include "model/cluster/result.h"
#include "model/cluster/situation.h"
#include "sim/time.h"

namespace odradek::kafka {

class LinkFaults;
class Script;
class WritePath;

class OutageFigures {
public:
    enum class Kind : std::uint8_t { leaderless, under_min_isr, unwritable, single_failure };
    // Of "partition.leaderless.time" and the like; nothing: another metric.
    static std::optional<Kind> of_metric(std::string_view metric);

    // Something was said of a partition.
    void see(sim::Instant now, Observation const& fact);
    // Something was done to the cluster, or has ended a process.
    void disturbed(sim::Instant now)
    {
        changed_at_ = now;
        all_changed_ = true;
    }
    // Is somebody to look? Before the next event: until then nothing is another.
    bool has_news() const { return all_changed_ || !changed_.empty() || !changed_topics_.empty(); }
    void look(Situation const& cluster, LinkFaults const& links);
    // An outage may end then without any event; call expire() and look().
    std::optional<sim::Instant> next_expiry() const { return expiry_; }
    void expire()
    {
        disturbed(*expiry_);
        expiry_.reset();
    }
    // All is healed: from now on no outage begins.
    void heal(sim::Instant now) { healed_at_ = now; }

    // The lengths of the wanted partitions' outages that lasted beyond `since`, as of `now`.
    using Wanted = std::function<bool(TopicPartition)>;
    LatencyHistogram times(Kind kind, Wanted const& wanted, sim::Instant since,
                           sim::Instant now) const;
    // Each outage, and what is not over by `now`.
    using Visit = std::function<void(TopicPartition, Kind, sim::Instant from, sim::Instant to)>;
    void for_each(sim::Instant now, Visit const& visit) const;
    // The longest of each kind, the partitions that had any, and the steps that they came from.
    void sum_up(Situation const& cluster, Script const& script, std::vector<Deed> const& deeds,
                AvailabilityResult& result) const;

private:
    static constexpr std::size_t kinds = 4;
    static constexpr std::uint32_t no_deed = ~std::uint32_t{0};
    struct Line {              // Of one kind.
        bool was_well{false};  // Before that there is nothing to miss.
        std::optional<Outage> now;
        std::vector<Outage> ended;
    };
    struct OfPartition {
        BrokerId leader{no_broker};  // As the controllers have it.
        BrokerId led_by{no_broker};  // Who led last.
        std::vector<BrokerId> replicas;
        std::vector<BrokerId> isr;
        std::int32_t min_isr{0};  // As its last leader had it.
        std::array<Line, kinds> lines;
        WriteStalls stalls;
    };
    // What is wrong with a partition now, and who is missed for it.
    struct Found {
        std::array<bool, kinds> is{};  // By kind.
        Suspects suspects;
    };

    bool see_write(sim::Instant now, Observation const& fact);
    void changed(sim::Instant now, TopicPartition id);
    void look_at(TopicPartition id, OfPartition& of, WritePath& path);
    Found find(TopicPartition id, OfPartition& of, WritePath& path);
    std::vector<Outage> outages_of(OfPartition const& of, Kind kind, sim::Instant now) const;

    check::ByPartition<OfPartition> partitions_;
    std::vector<TopicPartition> changed_;
    std::set<std::string> changed_topics_;
    bool all_changed_{false};
    sim::Instant changed_at_;
    std::optional<sim::Instant> expiry_;
    std::map<std::uint32_t, sim::Instant> throttled_until_;  // By client.
    sim::Instant healed_at_{sim::Instant::never()};
};

}  // namespace odradek::kafka
