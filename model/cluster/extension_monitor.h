// The checkers, metrics and results of an optional feature. A monitor can only lengthen a run.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>

#include "model/check/history.h"
#include "model/cluster/outcome/pending_work.h"
#include "model/cluster/result.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

namespace check {
class Judges;
}

class ExtensionMonitor {
public:
    virtual ~ExtensionMonitor() = default;
    virtual std::unique_ptr<ExtensionMonitor> clone() const = 0;

    // Receives each observation of `node` after the core checkers. `cluster` is the state at the
    // end of the event.
    virtual void see(check::Fact const& fact, NodeId node, Situation const& cluster,
                     check::Judges& checkers) = 0;
    // A process has crashed or lost power. It does not report that itself.
    virtual void on_crash(NodeId /*node*/, Situation const& /*cluster*/) {}

    virtual bool has_metric(std::string_view name) const = 0;
    virtual std::optional<std::int64_t> metric(std::string_view name, Labels const& labels,
                                               Situation const& cluster) const = 0;
    // False if the labels select no partition that has the feature.
    virtual bool has_subject(Labels const& /*labels*/, Situation const& /*cluster*/) const
    {
        return true;
    }

    // Adds unfinished work, which can extend the settle phase: the fault-free end of a run. Called
    // whenever that phase would end. `state` reads every log, so it is costly.
    using LazyState = std::function<check::ClusterEnd const&()>;
    virtual void add_pending_work(Situation const& cluster, LazyState const& state,
                                  std::vector<PendingWork>& work) const = 0;
    // Adds to the final state that the core checkers see, such as records in the remote store.
    virtual void complete(check::ClusterEnd& /*end*/, Situation const& /*cluster*/) const {}
    // Runs after the core checkers' final checks, unless the run was cut short.
    virtual void finish(check::ClusterEnd const& end, Situation const& cluster,
                        check::Judges& checkers) = 0;
    // Adds result tables, notices and counts of received records, before the scenario's
    // expectations are evaluated.
    virtual void report(check::ClusterEnd const& end, Situation const& cluster,
                        check::Judges const& checkers, RunResult& result) const = 0;
};

std::unique_ptr<ExtensionMonitor> make_tiered_monitor(Situation const& cluster);
std::unique_ptr<ExtensionMonitor> make_share_monitor(Situation const& cluster);
std::unique_ptr<ExtensionMonitor> make_directory_monitor(Situation const& cluster);

}  // namespace odradek::kafka
