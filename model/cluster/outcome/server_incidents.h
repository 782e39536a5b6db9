// Servers that stopped by themselves, lost a part of their service, or did not stop when asked.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/cluster/result.h"
#include "model/cluster/situation.h"
#include "sim/disk/disk.h"

namespace odradek::kafka {

class ServerIncidents {
public:
    // A server may give its reason long before it exits.
    void announce_exit(NodeId node, std::string reason);
    void forget_exit(NodeId node) { exit_reasons_.erase(node); }
    void halted(NodeId node, Situation const& cluster);
    // The server exited after a timeline step had asked it to. That is reported only if the server
    // gave a reason.
    void stopped(NodeId node, Situation const& cluster);
    void ran_out_of_memory(NodeId node, bool exits, Situation const& cluster);
    void lost_directory(NodeId node, std::string const& directory, Situation const& cluster);
    void failed_probe(NodeId node, std::string const& probe, std::string const& reason,
                      Situation const& cluster)
    {
        add("probe-failed", node, "was stopped by its " + probe, reason, cluster);
    }
    // Kafka's broker would have exited for this reason. Reported by difference_notices().
    struct RetriedStartup {
        NodeId node;
        std::string reason;
        sim::Instant at;
    };
    void retried_startup(NodeId node, std::string const& reason, Situation const& cluster);
    std::vector<RetriedStartup> const& retried_startups() const { return retried_startups_; }

    std::set<NodeId> const& full_disks() const { return full_disks_; }
    std::optional<NodeId> first_out_of_memory() const { return out_of_memory_; }
    // The first incident of each server and reason, in order.
    Findings const& notices() const { return notices_; }

private:
    void add(char const* name, NodeId node, std::string const& event, std::string const& reason,
             Situation const& cluster);

    std::map<NodeId, std::string> exit_reasons_;
    std::set<std::pair<NodeId, std::string>> reported_;
    std::set<NodeId> full_disks_;
    std::optional<NodeId> out_of_memory_;
    std::vector<RetriedStartup> retried_startups_;
    Findings notices_;
};

}  // namespace odradek::kafka
