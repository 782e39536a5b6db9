#include "model/cluster/figures/availability.h"

#include <algorithm>

#include "model/base/observations/controller.h"

namespace odradek::kafka {

void Availability::see(sim::Instant now, Observation const& fact)
{
    if (auto const* const created = get_if<TopicCreated>(&fact))
        topics_[created->name].reset();
    else if (auto const* const deleted = get_if<TopicDeleted>(&fact))
        topics_[deleted->name] = deletions_.emplace_back(deleted->name, now).second;
}

void Availability::has_controller(sim::Instant now, bool there)
{
    has_begun_ = has_begun_ || there;
    if (there && without_controller_) {
        result_.without_controller += now - *without_controller_;
        without_controller_.reset();
    } else if (!there && has_begun_ && !without_controller_) {
        without_controller_ = now;
    }
}

sim::Instant Availability::done_at(sim::Instant now, sim::Instant asked,
                                   AdminResult const& answer) const
{
    auto const& operation = answer.topic_operation;
    if (answer.error != Error::none || !operation ||
        operation->kind != TopicOperation::Kind::deletion)
        return answer.at;
    for (auto const& [name, at] : deletions_)
        if (at >= asked && name == operation->topic)
            return std::max(answer.at, at);
    for (auto const& [name, gone] : topics_)
        if (name == operation->topic)
            return std::max(answer.at, gone.value_or(now));
    return answer.at;
}

AvailabilityResult Availability::result(sim::Instant now) const
{
    AvailabilityResult result = result_;
    if (without_controller_)
        result.without_controller += now - *without_controller_;
    return result;
}

}  // namespace odradek::kafka
