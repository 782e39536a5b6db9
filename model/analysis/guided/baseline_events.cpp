#include "model/analysis/guided/baseline_events.h"

namespace odradek::kafka::guided {

void BaselineEvents::add_event(std::uint64_t key, BaselineEvent const& baseline_event,
                               Random& random)
{
    constexpr std::size_t sample_size = 16;
    auto const [entry, is_new] = indexes_.try_emplace(key, samples_.size());
    Sample& sample = is_new ? samples_.emplace_back() : samples_[entry->second];
    if (++sample.occurrences <= sample_size)
        sample.kept.push_back(baseline_event);
    else if (std::uint64_t const slot = random.below(sample.occurrences); slot < sample_size)
        sample.kept[slot] = baseline_event;
}

void BaselineEvents::restrict_to(sim::Instant from, sim::Instant until)
{
    auto const is_outside = [&](BaselineEvent const& event) {
        return event.at <= from || event.at >= until;
    };
    std::erase_if(steps_, is_outside);
    for (Sample& sample : samples_)
        std::erase_if(sample.kept, is_outside);
    std::erase_if(samples_, [](Sample const& sample) { return sample.kept.empty(); });
    indexes_.clear();
}

std::optional<BaselineEvent> BaselineEvents::draw(Random& random) const
{
    if (!steps_.empty() && random.percent(40))
        return random.pick(steps_);
    if (samples_.empty())
        return std::nullopt;
    return random.pick(samples_[random.below(samples_.size())].kept);
}

}  // namespace odradek::kafka::guided
