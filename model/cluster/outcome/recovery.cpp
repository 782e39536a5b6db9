#include "model/cluster/outcome/recovery.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "model/base/config/server_config.h"
#include "model/cluster/findings/finding_list.h"
#include "model/cluster/outcome/file_doubts.h"

namespace odradek::kafka {

using namespace sim::literals;

// A new leader can expose damage that the faults have left on its replica.
static bool awaits_preferred_election(Situation const& cluster, sim::Instant end)
{
    if (cluster.image().imbalanced().empty())
        return false;
    ControllerConfig const config = resolve_controller_config(
        cluster.scenario.run.kafka, cluster.scenario.cluster.config_of_controller(0));
    return config.auto_leader_rebalance_enable &&
           config.leader_imbalance_check_interval < end - sim::Instant{};
}

bool RecoveryWatch::inspect(Situation const& cluster, bool is_idle, sim::Instant end)
{
    next_ += std::max(2_s, next_ / 3);
    std::optional<Offset> const previous = std::exchange(idle_at_, std::nullopt);
    if (!is_idle || awaits_preferred_election(cluster, end))
        return false;
    idle_at_ = cluster.image().end_offset();
    due_ = previous.value_or(Offset{0});
    return previous.has_value();
}

bool RecoveryWatch::has_metadata_arrived(check::ClusterEnd const& state) const
{
    return std::ranges::none_of(state.nodes, [&](check::NodeEnd const& node) {
        return node.running && node.reads_log && node.image.end_offset() < due_;
    });
}

bool passes_final_checks(RunResult const& trial, std::vector<check::Violation> const& before)
{
    // The metadata log never stops growing, so has_metadata_arrived() replaces its invariant.
    auto const cases = [](auto&& violations) {
        std::uint64_t count = 0;
        for (auto const& violation : violations)
            count += violation.name == "metadata-followed" ? 0 : 1 + violation.count;
        return count;
    };
    return cases(from_source(trial.findings, Finding::Source::violation)) == cases(before) &&
           std::ranges::none_of(trial.findings, [](Finding const& finding) {
               return finding.is_expect_entry()
                          ? !finding.is_met()
                          : is_inconclusive(finding) && !is_doubt_of_file(finding.name);
           });
}

}  // namespace odradek::kafka
