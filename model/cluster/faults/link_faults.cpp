#include "model/cluster/faults/link_faults.h"

#include <algorithm>

#include "model/cluster/making/qualities.h"
#include "model/cluster/process.h"

namespace odradek::kafka {

LinkFaults::Fault LinkFaults::add(Engine& engine, Action const& action, std::uint32_t step,
                                  HostId from, HostId to)
{
    Fault fault{Fault::Kind::cut, step, from, to};
    if (action.verb == Verb::link) {
        fault.kind = Fault::Kind::bad;
        sim::LinkFault const change = link_fault(std::get<LinkDetails>(action.with).is);
        fault.number = engine.network().add_fault(from, to, change);
        fault.silent = change.is.loss.is_always() || change.is.reset.is_always();
    } else if (action.verb == Verb::hold) {
        fault.kind = Fault::Kind::hold;
        fault.silent = true;
        engine.network().hold(from, to);
    } else if (auto const* const address = std::get_if<AddressDetails>(&action.with)) {
        bool const fails_at_once = address->failure != AddressDetails::Failure::timeout;
        fault.kind = fails_at_once ? Fault::Kind::failing_address : Fault::Kind::silent_address;
        engine.network().add_address_fault({from, to, fails_at_once});
    } else {
        ENSURE(action.verb == Verb::partition || action.verb == Verb::isolate,
               "every link action has a case here");
        engine.network().block(from, to);
    }
    if (fault.silent)
        silent_.emplace(from, to);
    faults_.push_back(fault);
    return fault;
}

void LinkFaults::revert_link_fault(Engine& engine, Fault const& fault)
{
    if (fault.silent)
        silent_.erase(silent_.find({fault.from, fault.to}));
    switch (fault.kind) {
    case Fault::Kind::cut:
        engine.network().unblock(fault.from, fault.to);
        break;
    case Fault::Kind::hold:
        engine.network().release(engine.agenda(), fault.from, fault.to);
        break;
    case Fault::Kind::bad:
        engine.network().remove_fault(fault.number);
        break;
    case Fault::Kind::silent_address:
    case Fault::Kind::failing_address:
        engine.network().remove_address_fault(
            {fault.from, fault.to, fault.kind == Fault::Kind::failing_address});
        break;
    }
}

void LinkFaults::end(Engine& engine, Fault const& fault)
{
    auto const found = std::find(faults_.begin(), faults_.end(), fault);
    if (found == faults_.end())
        return;
    revert_link_fault(engine, fault);
    faults_.erase(found);
}

bool LinkFaults::connects(Engine const& engine, NodeId a, NodeId b) const
{
    auto const passes = [&](HostId from, HostId to) {
        return !engine.network().is_blocked(from, to) && !silent_.contains({from, to});
    };
    return passes(engine.host_of(a), engine.host_of(b)) &&
           passes(engine.host_of(b), engine.host_of(a)) &&
           !(any() && engine.network().lacks_address(a, b));
}

bool LinkFaults::degrades(HostId a, HostId b) const
{
    return std::ranges::any_of(faults_, [&](Fault const& fault) {
        return fault.kind == Fault::Kind::bad &&
               std::minmax(fault.from, fault.to) == std::minmax(a, b);
    });
}

bool LinkFaults::heal(Engine& engine, std::vector<HostId> const& hosts,
                      std::optional<std::uint32_t> step)
{
    auto const is_selected = [&](HostId host) {
        return std::find(hosts.begin(), hosts.end(), host) != hosts.end();
    };
    std::size_t const before = faults_.size();
    // Heal partitions first, so that released messages can be delivered.
    for (Fault::Kind const kind : {Fault::Kind::cut, Fault::Kind::hold, Fault::Kind::bad,
                                   Fault::Kind::silent_address, Fault::Kind::failing_address})
        std::erase_if(faults_, [&](Fault const& fault) {
            bool const matches =
                fault.kind == kind && (!step || *step == fault.step) &&
                (hosts.empty() || is_selected(fault.from) || is_selected(fault.to));
            if (matches)
                revert_link_fault(engine, fault);
            return matches;
        });
    return faults_.size() != before;
}

std::vector<std::pair<HostId, HostId>> links_of(Action const& action,
                                                std::vector<NodeId> const& targets,
                                                std::vector<std::vector<NodeId>> const& sides,
                                                Engine const& engine)
{
    std::vector<std::pair<HostId, HostId>> pairs;
    std::vector<NodeId> all;
    for (std::size_t i = 0; i < engine.node_count(); ++i)
        all.push_back(NodeId{static_cast<std::uint16_t>(i)});
    for_each_link(targets, sides, all, action.symmetric, [&](NodeId from, NodeId to) {
        std::pair const pair{engine.host_of(from), engine.host_of(to)};
        if (pair.first != pair.second && std::find(pairs.begin(), pairs.end(), pair) == pairs.end())
            pairs.push_back(pair);
    });
    return pairs;
}

}  // namespace odradek::kafka
