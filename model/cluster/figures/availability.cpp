#include "model/cluster/figures/availability.h"

#include <algorithm>

#include "model/base/observations/controller.h"

namespace odradek::kafka {

void Availability::see(sim::Instant now, Observation const& observation)
{
    if (auto const* const created = get_if<TopicCreated>(&observation))
        topics_[created->name].reset();
    else if (auto const* const deleted = get_if<TopicDeleted>(&observation))
        topics_[deleted->name] = deletions_.emplace_back(deleted->name, now).second;
}

void Availability::has_controller(sim::Instant now, bool is_present)
{
    has_begun_ = has_begun_ || is_present;
    if (is_present && without_controller_) {
        result_.without_controller += now - *without_controller_;
        without_controller_.reset();
    } else if (!is_present && has_begun_ && !without_controller_) {
        without_controller_ = now;
    }
}

sim::Instant Availability::done_at(sim::Instant now, sim::Instant requested_at,
                                   AdminResult const& response) const
{
    auto const& operation = response.topic_operation;
    if (response.error != Error::none || !operation ||
        operation->kind != TopicOperation::Kind::deletion)
        return response.at;
    for (auto const& [name, at] : deletions_)
        if (at >= requested_at && name == operation->topic)
            return std::max(response.at, at);
    for (auto const& [name, deleted_at] : topics_)
        if (name == operation->topic)
            return std::max(response.at, deleted_at.value_or(now));
    return response.at;
}

AvailabilityResult Availability::result(sim::Instant now) const
{
    AvailabilityResult result = result_;
    if (without_controller_)
        result.without_controller += now - *without_controller_;
    return result;
}

}  // namespace odradek::kafka
