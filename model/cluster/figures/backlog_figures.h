// Measures whether each client keeps up: whether its rate of work reaches the rate at which its
// records arrive. The difference of the two is the growth of its backlog, which is sampled.
//
// Each period of steady load is divided into quarters, whose lowest samples are their floors. A
// client falls behind if two of these hold:
// - Every sample of the last quarter exceeds every sample of the second.
// - The floor has grown by a second of arrivals since the first quarter.
// - The floor still rises after the second quarter.
//
// A changing load is also measured over its cycles, the intervals at which a set-workload step
// recurs. A longer run decides growth that may be chance; see continued_run.h.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/base/observations/any.h"
#include "model/check/partition_map.h"
#include "model/cluster/deed.h"
#include "model/cluster/situation.h"
#include "sim/time.h"

namespace odradek::kafka {

class Figures;

// A period of steady load, or a series of bursts, in which a producer workload, a group or a reader
// fell behind.
struct GrowingBacklog {
    std::string account;
    std::string workload;
    std::string group;
    bool is_producer{false};
    sim::Instant from{};
    sim::Instant to{};
    std::int64_t arrived{0};  // In that period.
    std::int64_t done{0};
    std::int64_t records{0};  // The backlog at its end.
    bool has_ended{false};    // The client caught up later, before the settle phase.
    std::string remedy{};     // Only for a consumer.
    sim::Duration cycle{};    // The interval at which the bursts recur; zero for a steady load.

    // Whether random arrivals or processing times can explain that much growth.
    bool may_be_chance() const;
};

class BacklogFigures {
public:
    void begin(Situation const& cluster);
    void observe(Observation const& observation);
    std::optional<sim::Instant> next_sample() const { return next_sample_; }
    void sample(Situation const& cluster, Figures const& figures);

    // The last such period of each client.
    std::vector<GrowingBacklog> results(Situation const& cluster,
                                        std::vector<Deed> const& steps) const;
    // For a run that continues the one that had `earlier`. True if that backlog has been at most
    // `records` since that time, although records kept arriving. False if records were dropped, or
    // it has grown beyond chance. Otherwise nothing.
    std::optional<bool> has_caught_up(GrowingBacklog const& earlier, sim::Instant since,
                                      std::int64_t records) const;

private:
    struct Sample {
        sim::Instant time;
        std::int64_t done{0};
        std::int64_t backlog{0};
        std::int64_t dropped{0};  // Left the backlog undone: failed or skipped.
        // Consumers only: the partition with the largest backlog, and that backlog.
        TopicPartition busiest{};
        std::int64_t largest{0};

        std::int64_t arrived() const { return done + backlog + dropped; }
    };
    struct Series {
        GrowingBacklog identity;
        bool is_share_group{false};
        bool reads_committed{false};
        std::vector<NodeId> clients{};
        check::PartitionMap<Offset> processed_to{};
        std::int64_t processed{0};
        std::int64_t skipped{0};
        std::vector<Sample> samples{};
    };

    void add_progress(std::uint32_t client, TopicPartition id, Offset from, Offset to);
    static std::optional<Sample> sample_producers(Series const& series, Situation const& cluster,
                                                  sim::Instant time);
    static std::optional<Sample> sample_consumers(Series const& series, Situation const& cluster);
    static std::optional<Sample> sample_share_group(Series const& series, Situation const& cluster,
                                                    Figures const& figures);
    static std::string remedy_for(Series const& series, Sample const& last,
                                  Situation const& cluster);
    static GrowingBacklog growth_between(Series const& series, Sample const& first,
                                         Sample const& last, std::int64_t caught_up,
                                         Situation const& cluster);
    static std::optional<GrowingBacklog>
    steady_growth(Series const& series, std::span<Sample const> period, Situation const& cluster);
    std::optional<GrowingBacklog> cyclic_growth(Series const& series, sim::Instant end,
                                                sim::Duration cycle,
                                                Situation const& cluster) const;

    std::vector<Series> series_;
    std::vector<std::size_t> series_of_client_;
    sim::Duration interval_{};
    std::int64_t samples_{0};
    std::optional<sim::Instant> next_sample_;
};

}  // namespace odradek::kafka
