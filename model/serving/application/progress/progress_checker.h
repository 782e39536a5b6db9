// Checks the progress of the user's programs, using only their requests and responses. See
// tools/manual/reference/judging.md.
#pragma once

#include <any>
#include <string>
#include <vector>

#include "model/scenario/sections/application.h"
#include "model/serving/application/progress/drain_monitor.h"
#include "model/serving/application/progress/storm_checker.h"
#include "model/serving/application/progress/usage_notices.h"

namespace odradek::kafka::serving {

// The functions correspond to those of ClientObserver, and ignore clients that are not programs.
class ProgressChecker {
public:
    using Context = ObserverContext;

    ProgressChecker(Application const& application, std::vector<Topic> const& topics)
        : consumption_(topics), storms_(application.max_repeated_requests)
    {
    }

    void on_program_started(Context const& context) { consumption_.on_started(context); }
    void on_program_ended(Context const& context) { consumption_.on_ended(context); }
    void on_received(Context const& context, std::any const& body);
    void on_batch(Context const& context, std::string const& topic, ClientBatch const& parsed);
    void on_dispatched(Context const& context, Message const& request);
    void on_delivered(Context const& context, ResponsePayload const& response, Findings& findings);
    void on_closed(Context const& context) { drain_.on_closed(context); }
    void observe(Observation const& observation, sim::Instant now);
    void on_drain(Context const& context) { drain_start_ = context.now; }
    void on_recovery_inputs(sim::Instant now) { last_recovery_input_ = now; }
    void on_drain_end(Context const& context, FlowProgress flows, Findings& findings);

    bool has_caught_up(check::ClusterEnd const& cluster, ExpectedOutputs const& outputs,
                       sim::Instant now) const;
    std::int64_t records_handled(std::uint32_t client) const
    {
        return consumption_.records_handled(client);
    }
    bool has_lag() const;  // A program's group has not committed all records.
    // The empty partitions of the topics from which the programs' groups have had records.
    std::set<TopicPartition> empty_consumed_partitions() const;
    bool is_cluster_healthy() const
    {
        return consumption_.records().healthy_since() != sim::Instant::never();
    }
    void finish(Names const& names, Findings& findings) const;
    void add_notices(kafka::Findings& notices) const;
    std::string inconclusive_reason() const;

private:
    Consumption consumption_;
    StormChecker storms_;
    UsageNotices usage_;
    DrainMonitor drain_;
    sim::Instant drain_start_{};
    sim::Instant last_recovery_input_{};
    bool has_requests_{false};
    bool has_drained_{false};
    std::string unexplained_stall_;
};

}  // namespace odradek::kafka::serving
