#include "model/analysis/guided/archive.h"

#include <utility>

namespace odradek::kafka::guided {

void Archive::Usage::count(std::uint64_t run)
{
    if (std::exchange(last_run, run) != run)
        ++runs;
}

std::uint64_t Archive::Usage::weight() const
{
    std::uint64_t const rank = std::bit_width(runs);
    return runs == 0 ? 0 : 1 + (std::uint64_t{1} << 32) / (rank * rank * (1 + branches));
}

std::size_t Archive::number_of(std::uint64_t signal_key)
{
    auto const [found, is_new] = numbers_.try_emplace(signal_key, groups_.size());
    if (is_new)
        groups_.emplace_back();
    return found->second;
}

void Archive::add_run(std::vector<Visit> const& visits, Random& random)
{
    ++runs_;
    for (Visit const& visit : visits) {
        Group& group = groups_[visit.signal];
        group.count(runs_);
        auto const [found, is_new] =
            group.by_context.try_emplace(visit.context, group.entries.size());
        if (is_new) {
            group.entries.push_back({{}, visit});
            ++state_count_;
        }
        Entry& entry = group.entries[found->second];
        entry.count(runs_);
        // Short paths give small findings. Among equals, variety matters more than age.
        if (visit.move_count < entry.visit.move_count ||
            (visit.move_count == entry.visit.move_count &&
             random.percent(visit.time < entry.visit.time ? 30 : 2)))
            entry.visit = visit;
    }
}

// Choosing the signal first keeps one with many contexts from dominating the search.
Visit Archive::choose(Random& random)
{
    auto const choose_from = [&](auto& items) -> auto&
    {
        std::vector<std::uint64_t> weights;
        for (Usage const& item : items)
            weights.push_back(item.weight());
        auto& chosen = items[random.weighted(weights)];
        ++chosen.branches;
        return chosen;
    };
    return choose_from(choose_from(groups_).entries).visit;
}

}  // namespace odradek::kafka::guided
