#include "model/cluster/steps/settings.h"

#include <algorithm>

namespace odradek::kafka {

std::uint32_t Settings::set(std::uint32_t workload, SetWorkloadDetails const& details)
{
    settings_.push_back({++last_, workload, &details});
    return last_;
}

std::uint32_t Settings::unset(std::uint32_t setting)
{
    auto const at = std::find_if(settings_.begin(), settings_.end(),
                                 [&](Setting const& entry) { return entry.number == setting; });
    std::uint32_t const workload = at->workload;
    settings_.erase(at);
    return workload;
}

std::optional<Rate> Settings::rate(std::uint32_t workload, ProducerWorkload const& declared) const
{
    std::optional<Rate> rate = declared.rate;
    for (Setting const& entry : settings_)
        if (entry.workload == workload)
            rate = entry.details->rate;
    return rate;
}

std::int32_t Settings::members(std::uint32_t workload, std::int32_t count) const
{
    for (Setting const& entry : settings_)
        if (entry.workload == workload)
            count = entry.details->members.value_or(count);
    return count;
}

ConsumerCommand Settings::work(std::uint32_t workload, std::int32_t member,
                               Workload const& declared) const
{
    ConsumerCommand order;
    std::visit(
        [&](auto const& kind) {
            if constexpr (requires { kind.per_record; }) {
                order.processing = kind.processing;
                order.per_record = kind.per_record;
            }
        },
        declared.is);
    for (Setting const& entry : settings_) {
        if (entry.workload != workload ||
            (entry.details->member && *entry.details->member != member))
            continue;
        if (entry.details->processing) {
            order.processing = entry.details->processing;
            order.per_record = entry.details->per_record;
        }
        order.paused = entry.details->paused.value_or(order.paused);
    }
    return order;
}

}  // namespace odradek::kafka
