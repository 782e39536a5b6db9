#include "model/cluster/outcome/outcome_notices.h"

#include <map>

#include <fmt/format.h>

#include "model/base/protocol/internal_topics.h"
#include "model/base/protocol/transaction_state.h"
#include "model/cluster/outcome/amount_text.h"

namespace odradek::kafka {

// With aborts, the account does not show which of the stored records were acknowledged.
static std::uint64_t unacknowledged_in_log(check::Account const& producer, RunResult const& result)
{
    using check::InputOutcome;
    std::uint64_t acknowledged = 0;
    for (ClientResult const& client : result.clients)
        acknowledged += client.workload == producer.name ? client.records_acknowledged : 0;
    std::uint64_t const stored = producer.inputs.succeeded() + producer.inputs[InputOutcome::lost];
    return producer.inputs[InputOutcome::aborted] == 0 && stored > acknowledged
               ? stored - acknowledged
               : 0;
}

void add_arrival_notices(RunResult& result)
{
    for (check::Account const& account : result.accounts)
        if (std::uint64_t const count = unacknowledged_in_log(account, result);
            account.kind == check::Account::Kind::producer && count != 0)
            result.findings.push_back(Finding::note(
                "failed-send-arrived", account.name,
                fmt::format("the log has {} that {} sent without success; sending them again "
                            "would duplicate them",
                            count_text(static_cast<std::int64_t>(count), "record"), account.name)));
}

void add_marker_notices(check::ClusterEnd const& end, Situation const& cluster, Findings& notices)
{
    if (!cluster.image().topic(transaction_state_topic_name))
        return;
    struct Offsets {
        std::int64_t markers{0};
        std::int64_t all{0};
    };
    std::map<std::string, Offsets> topics;
    for (check::PartitionEnd const& partition : end.partitions) {
        std::string const& topic = cluster.names.topic(partition.partition.topic);
        check::ReplicaEnd const* const leader = end.replica(partition.partition, partition.leader);
        if (leader == nullptr || is_internal_topic_name(topic))
            continue;
        Offsets& offsets = topics[topic];
        offsets.all += leader->log_end - leader->log_start;
        for (BatchRef const& batch : leader->batches.one_by_one())
            offsets.markers += batch->control && batch->base_offset >= leader->log_start ? 1 : 0;
    }
    for (auto const& [topic, offsets] : topics)
        if (offsets.markers != 0)
            notices.push_back(Finding::note(
                "transaction-markers", topic,
                fmt::format("{} of the {} offsets of {} are transaction markers, which consumers "
                            "never receive: each commit or abort takes one offset in each of its "
                            "partitions",
                            offsets.markers, offsets.all, topic)));
}

}  // namespace odradek::kafka
