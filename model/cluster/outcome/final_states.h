// Checks the entries of `expect.final`, for simulated and real clusters. Each names a final state:
// a condition that must hold when the run ends, such as `isr-full` or `lag-zero`.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "model/check/judges.h"
#include "model/cluster/result.h"
#include "model/cluster/situation.h"

namespace odradek::kafka {

class GroupFigures;

// The state of a cluster that its logs do not show.
class FinalState {
public:
    // The reason that a final state is not reached.
    struct UnmetState {
        std::string what;
        std::string partition{};
    };

    virtual ~FinalState() = default;
    virtual MetadataImage const& image() const = 0;
    // Also true if a step has deleted it.
    virtual bool has_topic(std::string const& name) const = 0;
    virtual bool has_controller() const = 0;
    // In records; nullopt if no consumer has a position.
    virtual std::optional<std::int64_t> lag() const = 0;
    virtual UnmetState describe_largest_lag() const = 0;
    // The first member that is not stable, or partition without exactly one owner.
    virtual std::optional<UnmetState> unstable_group() const = 0;
    virtual std::vector<std::string> unstable_group_names() const { return {}; }
    // Empty if the group or reader lags as a whole, or not at all.
    virtual std::vector<TopicPartition> lagging_partitions(std::string const& /*consumer*/) const
    {
        return {};
    }
    virtual bool has_group_members() const { return true; }
};

// Both arguments must outlive it. The result must have its receipts and client errors.
std::unique_ptr<FinalState> simulated_final_state(Situation const& cluster,
                                                  GroupFigures const& groups,
                                                  RunResult const& result);

struct FinishedRun {
    Scenario const& scenario;
    Names const& names;
    check::ClusterEnd const& end;
    FinalState const& cluster;
    check::Judges& checkers;
    RunResult const& result;
};
Finding check_final_state(std::string const& state, FinishedRun const& run);

}  // namespace odradek::kafka
