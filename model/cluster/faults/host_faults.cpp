#include "model/cluster/faults/host_faults.h"

#include <utility>

#include "model/cluster/making/qualities.h"
#include "model/cluster/process.h"

namespace odradek::kafka {

bool is_directory_of(SelectorTerm const& term, BrokerId broker)
{
    return term.kind == SelectorKind::directory && broker != no_broker &&
           (!term.first ||
            (*term.first <= broker.value && broker.value <= term.last.value_or(*term.first)));
}

namespace {

// The broker's log directories that the action targets. {""} means the whole disk.
std::vector<std::string> paths_of(Action const& action, NodeId node, Situation const& cluster)
{
    std::vector<std::string> paths;
    for (SelectorTerm const& term : action.target.terms)
        if (is_directory_of(term, cluster.roster.broker_id(node))) {
            LogDirs const& dirs =
                cluster.engine.process(node).as<Broker>()->replicas().directories();
            paths.push_back(dirs[static_cast<std::uint32_t>(term.directory.value_or(0))].path);
        }
    if (paths.empty())
        paths.emplace_back();
    return paths;
}

}  // namespace

std::vector<DiskFault> add_disk_faults(Engine& engine, Action const& action, NodeId node,
                                       sim::Instant planned_end, Situation const& cluster)
{
    sim::DiskFault fault;
    if (auto const* details = std::get_if<DiskDetails>(&action.with))
        fault = disk_fault(*details);
    else if (auto const* full = std::get_if<DiskFullDetails>(&action.with)) {
        fault.free_bytes = static_cast<std::uint64_t>(full->free_bytes);
        fault.short_writes = full->partial;
    } else if (action.verb == Verb::disk_full)
        fault.full = true;
    else
        fault.gone = true;
    fault.planned_end = planned_end;
    std::vector<DiskFault> faults;
    for (std::string& path : paths_of(action, node, cluster)) {
        fault.under = std::move(path);
        faults.push_back({node, engine.disk(engine.host_of(node)).add_fault(engine.now(), fault)});
    }
    return faults;
}

std::vector<ClockFault> add_clock_faults(Engine& engine, ClockDetails const& details, NodeId node)
{
    using Kind = ClockFault::Kind;
    std::vector<ClockFault> faults;
    sim::HostId const host = engine.host_of(node);
    sim::Clock& clock = engine.clock(host);
    if (details.step != sim::Duration{}) {
        clock.step(details.step);
        faults.push_back({Kind::skew, node, details.step.ns});
    }
    if (details.drift_ppm != 0) {
        clock.add_drift(engine.now(), details.drift_ppm);
        faults.push_back({Kind::drift, node, details.drift_ppm});
    }
    if (details.freeze) {
        clock.freeze(engine.now());
        faults.push_back({Kind::frozen, node});
    }
    engine.clock_changed(host);
    return faults;
}

void end_fault(Engine& engine, ClockFault const& fault)
{
    sim::HostId const host = engine.host_of(fault.node);
    sim::Clock& clock = engine.clock(host);
    switch (fault.kind) {
    case ClockFault::Kind::skew:
        clock.step(sim::Duration{-fault.amount});
        return;  // Skew does not affect timers.
    case ClockFault::Kind::drift:
        clock.add_drift(engine.now(), -fault.amount);
        break;
    case ClockFault::Kind::frozen:
        clock.unfreeze(engine.now());
        break;
    }
    engine.clock_changed(host);
}

std::vector<words::DiskReplaced> wipe_disks(Engine& engine, Action const& action, NodeId node,
                                            Situation const& cluster)
{
    std::vector<words::DiskReplaced> replaced;
    for (std::string const& path : paths_of(action, node, cluster)) {
        engine.disk(engine.host_of(node)).wipe(path);
        replaced.push_back({node, path});
    }
    return replaced;
}

std::vector<words::BitFlipped> corrupt_disk(Engine& engine, Action const& action, NodeId node,
                                            Situation const& cluster)
{
    auto const* specified = std::get_if<DiskCorruptDetails>(&action.with);
    DiskCorruptDetails const details = specified != nullptr ? *specified : DiskCorruptDetails{};
    sim::Disk& disk = engine.disk(engine.host_of(node));
    std::vector<words::BitFlipped> flipped;
    for (std::string const& path : paths_of(action, node, cluster))
        for (std::int64_t bit = 0; bit < details.bits; ++bit) {
            auto const corrupted = disk.rot(engine.now(), engine.chance(), path, details.cached);
            flipped.push_back({node, corrupted ? disk.path(corrupted->file) : std::string{},
                               corrupted ? corrupted->byte : 0});
        }
    return flipped;
}

}  // namespace odradek::kafka
