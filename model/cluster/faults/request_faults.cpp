#include "model/cluster/faults/request_faults.h"

#include <algorithm>
#include <utility>

#include "model/scenario/sections/services.h"

namespace odradek::kafka {

DisarmRequestFault RequestFaults::arm(std::uint32_t step, Action const& action,
                                      std::vector<sim::NodeId> targets)
{
    fired_.try_emplace(step, 0);
    ++revision_;
    armed_[next_number_] = {step, action.verb, std::get<DropDetails>(action.with),
                            !action.target.empty(), std::move(targets)};
    return {next_number_++};
}

bool RequestFaults::is_armed(std::uint32_t step) const
{
    return std::any_of(armed_.begin(), armed_.end(),
                       [&](auto const& entry) { return entry.second.step == step; });
}

bool RequestFaults::Armed::admits_client(Request const& request) const
{
    if (!rule.client_id.empty())
        return rule.client_id == request.client_id || rule.client_id == request.client_name;
    return !request.must_be_named || std::ranges::contains(targets, request.client);
}

bool RequestFaults::may_affect(Request const& request) const
{
    return std::ranges::any_of(armed_, [&](auto const& entry) {
        return !entry.second.rule.api.empty() && entry.second.admits_client(request);
    });
}

bool RequestFaults::Armed::matches(Request const& request) const
{
    using std::ranges::contains;
    return rule.api == request.api && request_contains(request.text, rule.contains) &&
           admits_client(request) && (rule.topic.empty() || contains(request.topics, rule.topic)) &&
           (!has_target || contains(targets, request.server) || contains(targets, request.client));
}

RequestFaults::Effect RequestFaults::fire(Verb verb, Request const& request)
{
    for (auto entry = armed_.begin(); entry != armed_.end(); ++entry) {
        Armed& fault = entry->second;
        if (fault.verb != verb || !fault.matches(request) || fault.rule.skip-- > 0)
            continue;
        ++fired_[fault.step];
        fired_numbers_.insert(entry->first);
        Effect const effect = fault.rule.disconnect ? Effect::disconnect : Effect::silence;
        if (--fault.rule.count == 0)
            disarm({entry->first});
        return effect;
    }
    return Effect::none;
}

}  // namespace odradek::kafka
