// The checkers, metrics and results of share groups. They need only observations and the final
// logs, so simulated and real runs both use them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "model/check/share/checker.h"
#include "model/cluster/result.h"

namespace odradek::kafka::share {

class GroupMonitor {
public:
    using View = share_check::Checker::View;

    explicit GroupMonitor(Scenario const& scenario, View view = View::from_outside)
        : checker_(scenario, view)
    {
    }

    void see(check::Fact const& fact, Names const& names, check::Verdicts& verdicts);
    // A killed process does not report its end.
    void stopped(std::uint32_t client) { checker_.on_client_stopped(client); }
    void stopped(BrokerId broker) { checker_.on_broker_stopped(broker); }
    void finish(check::ClusterEnd const& end, Names const& names, check::Verdicts& verdicts);
    auto const& partitions() const { return checker_.partitions(); }

    static bool has_metric(std::string_view name) { return name.starts_with("share."); }
    std::optional<std::int64_t> metric(std::string_view name, Labels const& labels,
                                       Names const& names) const;
    // Adds the result section, receipts and notices. Call it after the other notices are complete.
    void report(Names const& names, RunResult& result) const;

private:
    struct ClientStatistics {
        std::int64_t deliveries{0};
        std::int64_t highest_count{0};
        std::int64_t failed{0};  // Records whose acknowledgement failed.
        std::int64_t renewals{0};
        std::int64_t crashes{0};
        sim::Duration longest_commit;

        std::optional<std::int64_t> metric(std::string_view name) const;
    };
    struct PartitionStatistics {
        std::map<std::uint32_t, ClientStatistics> clients;
        std::optional<sim::Instant> last_delivery;
        std::optional<sim::Instant> full_since;
        sim::Duration longest_pause;
        sim::Duration window_full;
        std::int64_t highest_lag{0};
    };
    class Report;

    void count(ShareConsumerEvent const& event);
    void count(SharePartitionChanged const& event);
    PartitionStatistics const& statistics(SharePartitionKey const& key) const;
    std::optional<std::int64_t> lag(SharePartitionKey const& key) const;
    sim::Duration window_full_time(SharePartitionKey const& key) const;
    std::optional<std::int64_t> partition_metric(std::string_view name,
                                                 SharePartitionKey const& key) const;

    share_check::Checker checker_;
    std::map<SharePartitionKey, PartitionStatistics> statistics_;
    sim::Instant now_;
    bool finished_{false};
};

}  // namespace odradek::kafka::share
