#include "model/kafka/controller/sessions.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace odradek::kafka {

void Sessions::clear()
{
    sessions_.clear();
    contacts_.clear();
}

void Sessions::heard_from(BrokerId broker, BrokerEpoch epoch, sim::Instant now)
{
    auto const at = std::find_if(contacts_.begin(), contacts_.end(), [&](Contact const& known) {
        return std::pair(known.broker, known.epoch) >= std::pair(broker, epoch);
    });
    if (at != contacts_.end() && at->broker == broker && at->epoch == epoch)
        at->at = now;
    else
        contacts_.insert(at, {broker, epoch, now});
}

void Sessions::end_sessions_of(BrokerId broker)
{
    std::erase_if(contacts_, [broker](Contact const& known) { return known.broker == broker; });
}

void Sessions::forget(Contact const& contact)
{
    std::erase_if(contacts_, [&](Contact const& known) {
        return known.broker == contact.broker && known.epoch == contact.epoch;
    });
}

void Sessions::touch(BrokerId broker, BrokerEpoch epoch, bool fenced, Offset metadata_offset,
                     sim::Instant now)
{
    Session& session = sessions_[broker];
    session.metadata_offset = metadata_offset;
    session.fenced = fenced;
    if (fenced)
        session.controlled_shutdown_offset = no_offset;
    if (of_each_life_)
        return;
    end_sessions_of(broker);
    if (!fenced)
        heard_from(broker, epoch, now);
}

void Sessions::remove(BrokerId broker)
{
    sessions_.erase(broker);
    if (!of_each_life_)
        end_sessions_of(broker);
}

void Sessions::fence(BrokerId broker)
{
    auto const at = sessions_.find(broker);
    if (at == sessions_.end())
        return;
    at->second.fenced = true;
    at->second.controlled_shutdown_offset = no_offset;
    if (!of_each_life_)
        end_sessions_of(broker);
}

void Sessions::begin_controlled_shutdown(BrokerId broker, Offset offset)
{
    auto const at = sessions_.find(broker);
    if (at != sessions_.end() && !at->second.fenced &&
        at->second.controlled_shutdown_offset == no_offset)
        at->second.controlled_shutdown_offset = offset;
}

Sessions::Session const* Sessions::find(BrokerId broker) const
{
    auto const at = sessions_.find(broker);
    return at != sessions_.end() ? &at->second : nullptr;
}

std::optional<sim::Instant> Sessions::valid_since(BrokerId broker, BrokerEpoch epoch,
                                                  sim::Instant now) const
{
    for (Contact const& known : contacts_)
        if (known.broker == broker && known.epoch == epoch && now < known.at + timeout_)
            return known.at;
    return std::nullopt;
}

std::vector<Sessions::Contact> Sessions::all_stale(sim::Instant now) const
{
    std::vector<Contact> found;
    for (Contact const& known : contacts_)
        if (now >= known.at + timeout_)
            found.push_back(known);
    std::stable_sort(found.begin(), found.end(),
                     [](Contact const& a, Contact const& b) { return a.at < b.at; });
    return found;
}

sim::Instant Sessions::next_expiry() const
{
    sim::Instant next = sim::Instant::never();
    for (Contact const& known : contacts_)
        next = std::min(next, known.at + timeout_);
    return next;
}

Offset Sessions::lowest_active_offset() const
{
    Offset lowest{std::numeric_limits<std::int64_t>::max()};
    for (auto const& [broker, session] : sessions_)
        if (!session.fenced && session.controlled_shutdown_offset == no_offset)
            lowest = std::min(lowest, session.metadata_offset);
    return lowest;
}

BrokerControlState Sessions::state(BrokerId broker) const
{
    Session const* session = find(broker);
    if (session == nullptr || session->fenced)
        return BrokerControlState::fenced;
    return session->controlled_shutdown_offset != no_offset
               ? BrokerControlState::controlled_shutdown
               : BrokerControlState::unfenced;
}

BrokerControlState Sessions::next_state(BrokerHeartbeatRequest const& request, Offset caught_up,
                                        bool leads) const
{
    switch (state(request.broker)) {
    case BrokerControlState::fenced:
        if (request.want_shut_down)
            return BrokerControlState::shutdown_now;
        return !request.want_fence && request.current_metadata_offset >= caught_up
                   ? BrokerControlState::unfenced
                   : BrokerControlState::fenced;
    case BrokerControlState::unfenced:
        if (request.want_fence)
            return request.want_shut_down ? BrokerControlState::shutdown_now
                                          : BrokerControlState::fenced;
        if (request.want_shut_down)
            return leads ? BrokerControlState::controlled_shutdown
                         : BrokerControlState::shutdown_now;
        return BrokerControlState::unfenced;
    case BrokerControlState::controlled_shutdown:
        if (leads || find(request.broker)->controlled_shutdown_offset > lowest_active_offset())
            return BrokerControlState::controlled_shutdown;
        return BrokerControlState::shutdown_now;
    case BrokerControlState::shutdown_now:
        break;
    }
    return BrokerControlState::shutdown_now;
}

}  // namespace odradek::kafka
