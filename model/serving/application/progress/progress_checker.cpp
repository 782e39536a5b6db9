#include "model/serving/application/progress/progress_checker.h"

#include <algorithm>

#include "model/serving/application/progress/skipped_records.h"
#include "model/serving/wire/messages.h"

namespace odradek::kafka::serving {

static bool has_failed_write(ResponsePayload const& response)
{
    std::size_t written = 0;
    for (ResponsePayload::Exchange const& exchange : response.exchanges)
        if (auto const* const produced = get_if<kafka::ProduceResponse>(&exchange.response))
            for (ProducePartitionResponse const& part : produced->partitions)
                written += part.error == Error::none ? 1 : 0;
    return written < response.request->batches.size();
}

void ProgressChecker::on_received(Context const& context, std::any const& body)
{
    if (consumption_.process_of(context.origin.client) == nullptr)
        return;
    has_requests_ |= body.has_value();
    consumption_.on_received(context, std::any_cast<OffsetCommitRequest>(&body) != nullptr ||
                                          std::any_cast<TxnOffsetCommitRequest>(&body) != nullptr ||
                                          std::any_cast<FindCoordinatorRequest>(&body) != nullptr);
    // A consumer of a misspelt topic finds its coordinator, but never joins or fetches.
    auto const* const lookup = std::any_cast<FindCoordinatorRequest>(&body);
    if ((lookup != nullptr && lookup->key_type == 0) ||
        std::any_cast<FetchRequest>(&body) != nullptr)
        usage_.on_consumer_request();
    if (auto const* const produce = std::any_cast<ProduceRequest>(&body))
        drain_.on_write(context, produce->acks != 0);
}

void ProgressChecker::on_batch(Context const& context, std::string const& topic,
                               ClientBatch const& parsed)
{
    if (ConsumingProcess const* const process = consumption_.process_of(context.origin.client))
        usage_.on_batch(process->workload, topic, parsed);
}

void ProgressChecker::on_dispatched(Context const& context, Message const& request)
{
    if (consumption_.process_of(context.origin.client) != nullptr)
        consumption_.on_dispatched(context, request);
}

void ProgressChecker::on_delivered(Context const& context, ResponsePayload const& response,
                                   Findings& findings)
{
    ConsumingProcess const* const process = consumption_.process_of(context.origin.client);
    if (process == nullptr)
        return;
    for (ResponsePayload::Exchange const& exchange : response.exchanges) {
        consumption_.on_response(context, exchange.request->message, exchange.response);
        usage_.on_response(process->workload, exchange.request->message, exchange.response);
    }
    if (std::any_cast<ProduceRequest>(&response.request->frame.body) != nullptr)
        drain_.on_write_response(context, has_failed_write(response));
    storms_.on_delivered(context, response, consumption_, findings);
}

void ProgressChecker::observe(Observation const& observation, sim::Instant now)
{
    consumption_.observe(observation, now);
    usage_.observe(observation);
}

void ProgressChecker::on_drain_end(Context const& context, FlowProgress flows, Findings& findings)
{
    unexplained_stall_ = check_stuck_groups(consumption_, drain_start_, flows, context, findings);
    has_drained_ = true;
}

bool ProgressChecker::has_caught_up(check::ClusterEnd const& cluster,
                                    ExpectedOutputs const& outputs, sim::Instant now) const
{
    // A burst of requests delays the end until it has stopped or become a violation.
    return drain_.has_caught_up(
        {consumption_, outputs, cluster,
         std::max({drain_start_, last_recovery_input_, storms_.last_excess()}), now});
}

bool ProgressChecker::has_lag() const
{
    return std::ranges::any_of(group_backlogs(consumption_),
                               [](GroupBacklog const& one) { return one.uncommitted.count != 0; });
}

std::set<TopicPartition> ProgressChecker::empty_consumed_partitions() const
{
    std::set<TopicPartition> empty;
    std::set<TopicId> used;
    for (GroupBacklog const& backlog : group_backlogs(consumption_))
        if (consumption_.records().stable_end(backlog.partition) > Offset{0})
            used.insert(backlog.partition.topic);
        else
            empty.insert(backlog.partition);
    std::erase_if(empty, [&](TopicPartition partition) { return !used.contains(partition.topic); });
    return empty;
}

void ProgressChecker::finish(Names const& names, Findings& findings) const
{
    check_skipped_records(consumption_, names, findings);
    usage_.finish(consumption_.records(), names, findings);
}

void ProgressChecker::add_notices(kafka::Findings& notices) const
{
    if (has_drained_ && has_requests_)
        usage_.add_idle_notice(notices);
}

std::string ProgressChecker::inconclusive_reason() const
{
    if (!has_requests_)
        return "no program sent a valid request to the cluster; take the address from "
               "KAFKA_BOOTSTRAP_SERVERS, or pass {bootstrap} as an argument";
    return unexplained_stall_;
}

}  // namespace odradek::kafka::serving
