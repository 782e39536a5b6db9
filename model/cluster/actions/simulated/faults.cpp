#include "model/cluster/actions/simulated/faults.h"

#include "model/cluster/making/qualities.h"

#include "model/kafka/tiered/remote_store.h"

namespace odradek::kafka {

void SimulatedFaults::inject_on_links(ResolvedStep& step)
{
    Engine& engine = context.engine;
    for (auto const& [from, to] : links_of(step.action, step.targets, step.sides, engine))
        step.fault.undo.emplace_back(links.add(engine, step.action, step.number(), from, to));
}

void SimulatedFaults::inject_on_addresses(ResolvedStep& step)
{
    using From = AddressDetails::From;
    Engine& engine = context.engine;
    Roster const& roster = context.cluster.roster;
    From const from = std::get<AddressDetails>(step.action.with).from;
    std::vector<NodeId> callers = from != From::servers ? roster.clients() : std::vector<NodeId>{};
    if (from != From::clients)
        callers.insert(callers.end(), roster.servers().begin(), roster.servers().end());
    for (NodeId const server : step.targets)
        for (NodeId const caller : callers)
            if (caller != server && roster.is_server(server))
                step.fault.undo.emplace_back(links.add(engine, step.action, step.number(),
                                                       engine.host_of(caller),
                                                       engine.host_of(server)));
}

void SimulatedFaults::inject_on_host(ResolvedStep& step, NodeId node)
{
    Action const& action = step.action;
    std::vector<Undo>& undo = step.fault.undo;
    Engine& engine = context.engine;
    auto const add_undo = [&](auto const& changes) {
        undo.insert(undo.end(), changes.begin(), changes.end());
    };
    switch (action.verb) {
    case Verb::restart:
        return processes.restart(node);
    case Verb::power_loss:
        lose_power(node, std::get<PowerLossDetails>(action.with).model);
        undo.emplace_back(PowerOn{node});
        break;
    case Verb::disk_wipe:  // The server formats the empty disk when it starts.
        lose_power(node, std::nullopt);
        context.notes.clear();
        for (words::DiskReplaced const& disk : wipe_disks(engine, action, node, context.cluster))
            context.note(disk);
        undo.emplace_back(PowerOn{node});
        break;
    case Verb::disk_corrupt:
        for (words::BitFlipped const& bit : corrupt_disk(engine, action, node, context.cluster))
            context.note(bit);
        break;
    case Verb::disk:
    case Verb::disk_full:
    case Verb::disk_fail:
        return add_undo(add_disk_faults(engine, action, node, step.planned_end, context.cluster));
    case Verb::clock:
        processes.before_clock_change(node);
        return add_undo(add_clock_faults(engine, std::get<ClockDetails>(action.with), node));
    default:
        ENSURE(false, "every host action has a case here");
    }
}

static tiered::RemoteStore& remote_store_of(ActionContext const& context)
{
    NodeId const node = context.cluster.roster.remote_store().value();
    return *context.engine.process(node).as<tiered::RemoteStore>();
}

void SimulatedFaults::inject_on_remote_store(ResolvedStep& step)
{
    step.fault.undo.emplace_back(RemoteStoreFault{remote_store_of(context).add_fault(
        std::get<RemoteStoreDetails>(step.action.with),
        step.action.target.empty() ? context.cluster.roster.brokers() : step.targets,
        step.number())});
}

void SimulatedFaults::lose_power(NodeId node, std::optional<PowerLoss> model)
{
    processes.before_change();
    Engine& engine = context.engine;
    HostId const host = engine.host_of(node);
    bool const had_power = engine.has_power(host);
    std::vector<sim::LostBytes> const lost =
        engine.lose_power(host, model ? std::optional{power_loss(*model)} : std::nullopt);
    if (!had_power)
        return;
    for (sim::LostBytes const& file : lost)
        context.note(
            words::FileTorn{node, engine.disk(host).path(file.file), file.kept, file.lost});
    context.observer.process_changed(WorldEvent::Kind::power_lost, node);
}

void SimulatedFaults::revert(Undo const& change)
{
    Engine& engine = context.engine;
    if (auto const* power = std::get_if<PowerOn>(&change)) {
        processes.before_change();
        engine.power_on(engine.host_of(power->node));
        lifecycle.start(power->node);
    } else if (auto const* clock = std::get_if<ClockFault>(&change)) {
        processes.before_clock_change(clock->node);
        end_fault(engine, *clock);
    } else if (auto const* disk = std::get_if<DiskFault>(&change))
        engine.remove_disk_fault(engine.host_of(disk->node), disk->number);
    else if (auto const* armed = std::get_if<DisarmRequestFault>(&change))
        requests.disarm(*armed);
    else if (auto const* step = std::get_if<UndoSecurityStep>(&change))
        security.undo(*step);
    else if (auto const* store = std::get_if<RemoteStoreFault>(&change))
        remote_store_of(context).end_fault(store->number);
    else
        links.end(engine, std::get<LinkFaults::Fault>(change));
}

bool SimulatedFaults::heal_network(std::vector<NodeId> const& nodes,
                                   std::optional<std::uint32_t> step)
{
    std::vector<HostId> hosts;
    for (NodeId const node : nodes)
        hosts.push_back(context.engine.host_of(node));
    bool const had_links = links.heal(context.engine, hosts, step);
    bool const had_store =
        context.cluster.roster.remote_store() && remote_store_of(context).heal(nodes, step);
    return had_links || had_store;
}

}  // namespace odradek::kafka
