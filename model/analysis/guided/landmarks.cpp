#include "model/analysis/guided/landmarks.h"

namespace odradek::kafka::guided {

void Landmarks::add_signal(std::uint64_t key, Landmark const& landmark, Random& random)
{
    constexpr std::size_t sample_size = 16;
    auto const [entry, is_new] = indexes_.try_emplace(key, signals_.size());
    Sample& sample = is_new ? signals_.emplace_back() : signals_[entry->second];
    if (++sample.occurrences <= sample_size)
        sample.kept.push_back(landmark);
    else if (std::uint64_t const slot = random.below(sample.occurrences); slot < sample_size)
        sample.kept[slot] = landmark;
}

void Landmarks::restrict_to(sim::Instant from, sim::Instant until)
{
    auto const is_outside = [&](Landmark const& one) { return one.at <= from || one.at >= until; };
    std::erase_if(steps_, is_outside);
    for (Sample& sample : signals_)
        std::erase_if(sample.kept, is_outside);
    std::erase_if(signals_, [](Sample const& sample) { return sample.kept.empty(); });
    indexes_.clear();
}

std::optional<Landmark> Landmarks::draw(Random& random) const
{
    if (!steps_.empty() && random.percent(40))
        return random.pick(steps_);
    if (signals_.empty())
        return std::nullopt;
    return random.pick(signals_[random.below(signals_.size())].kept);
}

}  // namespace odradek::kafka::guided
