// The invariants, metrics and results of log directories and replica moves.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "model/base/observations/replica_moves.h"
#include "model/cluster/extension_monitor.h"

namespace odradek::kafka::moves {

class DirectoryMonitor final : public ExtensionMonitor {
public:
    std::unique_ptr<ExtensionMonitor> clone() const override
    {
        return std::make_unique<DirectoryMonitor>(*this);
    }

    void see(check::Fact const& fact, NodeId node, Situation const& cluster,
             check::Judges& checkers) override;
    void add_pending_work(Situation const& cluster, LazyState const& state,
                          std::vector<PendingWork>& work) const override;
    void finish(check::ClusterEnd const& end, Situation const& cluster,
                check::Judges& checkers) override;

    // -- directory_results.cpp
    bool has_metric(std::string_view name) const override;
    std::optional<std::int64_t> metric(std::string_view name, Labels const& labels,
                                       Situation const& cluster) const override;
    void report(check::ClusterEnd const& end, Situation const& cluster,
                check::Judges const& checkers, RunResult& result) const override;

private:
    struct MoveRecord {
        BrokerId broker;
        TopicPartition partition;
        std::string from;
        std::string to;
        check::Moment started;
        MoveState state{MoveState::started};
        sim::Instant changed{};
        std::uint64_t bytes{0};

        bool is_over() const { return state >= MoveState::completed; }
        bool succeeded() const
        {
            return state == MoveState::completed || state == MoveState::recovered;
        }
        sim::Duration duration(sim::Instant now) const
        {
            return (is_over() ? changed : now) - started.time;
        }
    };

    ResultTable move_table(Situation const& cluster, RunResult& result) const;

    std::vector<MoveRecord> moves_;
    std::map<std::pair<BrokerId, TopicPartition>, std::size_t> latest_;  // Indexes into moves_.
};

}  // namespace odradek::kafka::moves
