// Serves the further clusters of a Compose project, each in a child process. They have their own
// ports, control APIs, run folders and verdicts, and stop when this process does.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "tools/cli/commands/serve/served_scenario.h"
#include "tools/cli/host/child_process.h"
#include "tools/cli/host/exit_code.h"

namespace odradek::cli {

class OtherClusters {
public:
    // Runs in the child, until its stdin closes. It prints a line with its addresses, then a line
    // with the number of requests that it has served, and then its result.
    using Serve = std::function<ExitCode(ClusterLaunch const&)>;

    struct Child {
        std::string name;
        ChildProcess process{};
        sim::Descriptor input{};
        sim::Descriptor output{};
        std::string addresses{};  // As JSON.
        // finish() fills in the rest.
        ExitCode code{ExitCode::internal};
        bool has_served_requests{false};
        std::string result{};
    };

    // Returns when all are ready, or throws a UserError. The process must have no other thread yet.
    OtherClusters(std::span<ClusterLaunch const> launches, Serve const& serve);
    ~OtherClusters() { finish(); }
    OtherClusters(OtherClusters const&) = delete;
    OtherClusters& operator=(OtherClusters const&) = delete;

    std::vector<Child> const& children() const { return children_; }
    void request_stop();
    void finish();  // Stops them, and waits for their results.

private:
    void start(ClusterLaunch const& launch, Serve const& serve);

    std::vector<Child> children_;
};

}  // namespace odradek::cli
