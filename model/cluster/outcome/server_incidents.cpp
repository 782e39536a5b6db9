#include "model/cluster/outcome/server_incidents.h"

#include <fmt/format.h>

#include "model/cluster/process.h"

namespace odradek::kafka {

namespace {

// Empty unless the current event is a disk error.
std::string current_disk_error(Engine const& engine)
{
    sim::Event const& event = engine.last().event;
    if (static_cast<sim::EventKind>(event.kind) != sim::EventKind::disk_error)
        return {};
    auto const error = static_cast<sim::DiskError>(event.aux);
    return fmt::format(" ({}: \"{}\")",
                       error == sim::DiskError::no_space ? "the disk is full" : "disk error",
                       to_string(error));
}

}  // namespace

void ServerIncidents::announce_exit(NodeId node, std::string reason)
{
    // A story line starts with the consequence, which the notice states itself.
    for (std::string_view const start : {"halts: ", "exits: ", "stops: ", "shuts down: "})
        if (reason.starts_with(start))
            reason.erase(0, start.size());
    exit_reasons_.try_emplace(node, std::move(reason));
}

void ServerIncidents::halted(NodeId node, Situation const& cluster)
{
    add("server-halted", node, "exited unexpectedly", exit_reasons_[node], cluster);
    forget_exit(node);
}

void ServerIncidents::stopped(NodeId node, Situation const& cluster)
{
    if (auto const reason = exit_reasons_.extract(node))
        add("server-shutdown-failed", node, "stopped", reason.mapped(), cluster);
}

void ServerIncidents::ran_out_of_memory(NodeId node, bool exits, Situation const& cluster)
{
    constexpr char const* error = "java.lang.OutOfMemoryError";
    out_of_memory_ = out_of_memory_.value_or(node);
    if (exits)
        announce_exit(node, error);
    else
        add("server-out-of-memory", node, "ran out of heap memory but kept running", error,
            cluster);
}

void ServerIncidents::lost_directory(NodeId node, std::string const& directory,
                                     Situation const& cluster)
{
    add("server-directory-failed", node, "lost access to log directory " + directory, "", cluster);
}

void ServerIncidents::retried_startup(NodeId node, std::string const& reason,
                                      Situation const& cluster)
{
    if (reported_.emplace(node, reason).second)
        retried_startups_.emplace_back(node, reason, cluster.now());
}

void ServerIncidents::add(char const* name, NodeId node, std::string const& event,
                          std::string const& reason, Situation const& cluster)
{
    sim::Event const& current = cluster.engine.last().event;
    if (static_cast<sim::EventKind>(current.kind) == sim::EventKind::disk_error &&
        static_cast<sim::DiskError>(current.aux) == sim::DiskError::no_space)
        full_disks_.insert(node);
    if (reported_.emplace(node, event + reason).second)
        notices_.push_back(Finding::note(
            name, cluster.name(node),
            fmt::format("{} {} at {}{}{}{}", cluster.name(node), event, to_string(cluster.now()),
                        reason.empty() ? "" : ": ", reason, current_disk_error(cluster.engine))));
}

}  // namespace odradek::kafka
