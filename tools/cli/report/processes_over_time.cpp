#include "tools/cli/report/processes_over_time.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "model/analysis/explain/deed_words.h"
#include "model/cluster/situation.h"
#include "model/scenario/verbs.h"
#include "sim/engine/agenda.h"

namespace odradek::report {

namespace {

using kafka::Cluster;
using kafka::NodeId;
using kafka::Roster;

NodeId node_at(Place place) { return NodeId{static_cast<std::uint16_t>(place)}; }

std::string kind_of_client(kafka::Workload const& workload)
{
    if (auto const* const external = std::get_if<kafka::ExternalWorkload>(&workload.is))
        return external->service      ? "service"
               : external->http       ? "http"
               : external->is_program ? "program"
                                      : "external";
    return std::holds_alternative<kafka::ProducerWorkload>(workload.is) ? "producer"
           : std::holds_alternative<kafka::ReaderWorkload>(workload.is) ? "consumer"
                                                                        : "transformer";
}

RecordedProcess process_at(Cluster const& cluster, Place place)
{
    kafka::Situation const situation = cluster.situation();
    NodeId const node = node_at(place);
    RecordedProcess process;
    process.name = cluster.name(node);
    process.rack = cluster.rack(node);
    process.kind = node == situation.roster.remote_store() ? "remote-store" : "admin";
    if (auto const client = situation.roster.client_number(node))
        process.kind = kind_of_client(situation.workload(situation.roster.plans()[*client]));
    for (auto const& [role, name] : {std::pair{Roster::Role::zookeeper, "zookeeper"},
                                     std::pair{Roster::Role::controller, "controller"}})
        if (auto const number = situation.roster.number_of(role, node)) {
            process.kind = name;
            process.id = *number;
        }
    if (kafka::BrokerId const id = situation.roster.broker_id(node); id != kafka::no_broker) {
        process.kind = "broker";
        process.id = id.value;
    }
    process.down.push_back({sim::Instant{}, {}});
    return process;
}

}  // namespace

ProcessesOverTime::ProcessesOverTime(Cluster const& cluster)
{
    for (Place place = 0; place < cluster.node_count(); ++place) {
        processes_.push_back(process_at(cluster, place));
        places_.emplace(processes_.back().name, place);
    }
}

std::vector<Place> ProcessesOverTime::observe(Cluster const& cluster)
{
    std::vector<Place> stopped;
    sim::Happening const& last = cluster.last();
    auto const kind = static_cast<sim::EventKind>(last.event.kind);
    // A process that handles an input can stop only itself, but a fault can stop any process.
    if (last.to_process) {
        if (update_downtime(cluster, last.node.value))
            stopped.push_back(last.node.value);
    }
    if (kind == sim::EventKind::fault || kind == sim::EventKind::tick || !last.to_process)
        for (Place place = 0; place < processes_.size(); ++place)
            if (update_downtime(cluster, place))
                stopped.push_back(place);
    if (!cluster.observations().empty() || !last.to_process) {
        std::optional<NodeId> const node = cluster.active_controller();
        ControllerState state;
        if (node) {
            state.process = node->value;
            state.epoch = cluster.situation().controllers().epoch_of(*node).value;
        }
        controller_.set(cluster.now(), state);
    }
    return stopped;
}

// Updates the process's downtime. Returns true if it has just stopped.
bool ProcessesOverTime::update_downtime(Cluster const& cluster, Place place)
{
    std::vector<TimeSpan>& down = processes_[place].down;
    bool const was_down = !down.empty() && !down.back().to;
    bool const is_down = !cluster.running(node_at(place));
    if (was_down == is_down)
        return false;
    if (!is_down) {
        down.back().to = cluster.now();
        if (down.back().to == down.back().from)
            down.pop_back();
        return false;
    }
    down.push_back({cluster.now(), {}});
    return true;
}

std::optional<Place> ProcessesOverTime::place_of(std::string const& name) const
{
    auto const found = places_.find(name);
    return found == places_.end() ? std::nullopt : std::optional{found->second};
}

void ProcessesOverTime::finish(Cluster const& cluster, RecordedRun& run) &&
{
    run.faults = faults_of(cluster, *this);
    run.processes = std::move(processes_);
    run.controller = std::move(controller_);
}

std::vector<RecordedFault> faults_of(Cluster const& cluster, ProcessesOverTime const& processes)
{
    sim::Instant const healed = cluster.heal_time();
    std::vector<RecordedFault> faults;
    for (kafka::Deed const& applied : cluster.deeds()) {
        RecordedFault fault;
        fault.when.from = applied.at;
        kafka::VerbRow const& row = verb_row(applied.action.verb);
        bool const persists = row.has(kafka::VerbRow::fault) && row.has(kafka::VerbRow::persists);
        fault.when.to =
            applied.undone.value_or(persists ? std::max(healed, applied.at) : applied.at);
        fault.kind = row.category;
        fault.what = kafka::explain::words_of(applied, cluster);
        for (std::string const& name : kafka::explain::processes_of(applied, cluster))
            if (std::optional<Place> const place = processes.place_of(name))
                fault.on.push_back(*place);
        faults.push_back(std::move(fault));
    }
    return faults;
}

}  // namespace odradek::report
