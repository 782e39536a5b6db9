#include "model/analysis/explain/provenance.h"

namespace odradek::kafka::explain {

std::vector<Provenance::Step> const& Provenance::of(Matter const& matter) const
{
    static std::vector<Step> const nobody;
    auto const found = last_.find(matter);
    return found == last_.end() ? nobody : found->second;
}

void Provenance::notice(Matter const& matter, Step step)
{
    std::vector<Step>& steps = last_[matter];
    if (steps.size() > 1)
        steps.pop_back();
    if (steps.empty() || steps.back() != step)
        steps.push_back(step);
}

void Provenance::decide(std::string const& process, sim::Subject const& subject, Step step)
{
    std::deque<Step>& steps = decided_[{process, subject}];
    if (steps.empty() || steps.back() != step)
        steps.push_back(step);
}

std::optional<Provenance::Step> Provenance::settle(std::string const& process, Matter const& matter)
{
    auto const found = decided_.find({process, subject(matter.kind, matter.name)});
    if (found == decided_.end() || found->second.empty())
        return std::nullopt;
    Step const step = found->second.front();
    found->second.pop_front();
    return step;
}

void Provenance::forget_decisions(std::string const& process)
{
    std::erase_if(decided_, [&](auto const& entry) { return entry.first.first == process; });
}

}  // namespace odradek::kafka::explain
