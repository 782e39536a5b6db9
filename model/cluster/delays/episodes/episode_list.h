// Collects episodes, and the changing reasons for one that lasts.
//
// Kafka's own topics get a line only if the user's topics have none like it, or theirs is over
// twice as long. If the final healing has to end a fault, the episodes that begin after it are left
// out, except for truncations.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "model/cluster/delays/episodes/episode.h"
#include "model/cluster/delays/wait_log.h"

namespace odradek::kafka::delays {

class ReasonHistory {
public:
    // Calls `inspect` if an inspection is due. Its result holds until the next one.
    template <class Inspect>
    void update(Sample const& sample, sim::Instant start, Inspect const& inspect)
    {
        if (sample.to < next_inspection_ && start == start_)
            return;
        if (Obstacle found = inspect();
            changes_.empty() || start != start_ || changes_.back().second != found)
            changes_.emplace_back(sample.from, std::move(found));
        start_ = start;
        next_inspection_ = sample.next_inspection(start);
    }
    // The parts of the interval, beginning with the largest. They omit the time without a reason.
    std::vector<DelayPart> parts(sim::Instant from, sim::Instant to) const;

private:
    std::vector<std::pair<sim::Instant, Obstacle>> changes_;
    sim::Instant start_{-1};
    sim::Instant next_inspection_;
};

// An episode from `from` to `to`. `healing` is the time of the final healing, if it ended a fault.
Episode timed_episode(Episode episode, sim::Instant from, sim::Instant to,
                      std::optional<sim::Instant> healing);

// Keeps the largest episode of each sort, so that its size does not depend on the run's length.
class EpisodeList {
public:
    // Episodes have the same sort if they agree in their kind, in `cause`, and in whether their
    // subject is one of Kafka's own topics.
    void add(Episode episode, std::string cause);
    // Leaves out those of Kafka's own topics that only repeat an episode of the user's topics.
    std::vector<Episode> results() const;

private:
    struct Sort {
        Episode largest;
        std::uint64_t count{0};
        std::int64_t total_size{0};
        std::set<std::string> subjects{};
    };

    std::map<std::tuple<EpisodeKind, std::string, bool>, Sort> sorts_;
};

// Tells reasons apart without the names in their text.
std::string sort_of(Obstacle const& reason);

}  // namespace odradek::kafka::delays
