// The faults and other steps of a debugged run, and the scenarios that result from editing them.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster/cluster.h"
#include "tools/cli/commands/replay/run_change.h"
#include "tools/library/applied_steps.h"

namespace odradek::cli {

class AppliedFaults {
public:
    // `finished` has run to its end, with these added steps. Both must outlive this.
    AppliedFaults(kafka::Cluster const& finished, AppliedSteps const& steps);

    // One numbered row for each, with its state at that time.
    std::string text(sim::Instant now) const;
    // The whole run, with explicit steps instead of chaos.
    kafka::Scenario unchanged() const;
    // The same with the edit. Throws a UserError if there is no such fault.
    std::shared_ptr<kafka::Scenario const> edited(FaultEdit const& edit) const;

private:
    kafka::Scenario without(std::size_t number) const;
    kafka::Scenario moved(std::size_t number, sim::Instant time) const;
    std::size_t index_of(std::size_t number) const;
    kafka::Scenario written_out(std::optional<std::size_t> omitted) const;
    kafka::Scenario with_replacement(std::size_t number, kafka::Step replacement) const;

    kafka::Cluster const& finished_;
    kafka::Scenario const& scenario_;
    std::vector<kafka::Deed> applied_;
    std::vector<std::size_t> listed_;  // Indexes into applied_.
};

}  // namespace odradek::cli
