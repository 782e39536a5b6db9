#include "model/serving/application/client_observer.h"

#include <fmt/format.h>

#include "model/base/messages/delete_records.h"
#include "model/base/messages/groups/consumer_group_heartbeat.h"
#include "model/base/messages/groups/join_group.h"
#include "model/base/messages/groups/share_group.h"
#include "model/base/messages/share_fetch.h"
#include "model/base/messages/transactions/init_producer_id.h"
#include "model/base/messages/transactions/write_txn_markers.h"
#include "model/serving/observer/coverage.h"
#include "model/serving/observer/fetched_records.h"
#include "model/serving/wire/messages.h"

namespace odradek::kafka::serving {

ClientObserver::ClientObserver(Scenario const& scenario)
{
    if (scenario.has_program_workload())
        programs_.emplace(ProgramCheckers{ProgressChecker(scenario.application, scenario.topics),
                                          FlowChecker(scenario)});
}

static void note_usage(ProgramUsage& usage, std::any const& body)
{
    constexpr std::size_t max_names = 1000;
    auto const add = [](std::set<std::string>& names, std::string const& name) {
        if (!name.empty() && names.size() < max_names)
            names.insert(name);
    };
    if (auto const* const metadata = std::any_cast<MetadataRequest>(&body)) {
        if (metadata->topics)
            for (auto const& topic : *metadata->topics)
                add(usage.named_topics, topic.name.value_or(""));
    } else if (auto const* const lookup = std::any_cast<FindCoordinatorRequest>(&body);
               lookup != nullptr && lookup->key_type == 0) {
        add(usage.groups, lookup->key);
        for (std::string const& group : lookup->coordinator_keys)
            add(usage.groups, group);
    }
}

void ClientObserver::on_received(Context const& context, std::any const& body)
{
    if (programs_) {
        programs_->progress.on_received(context, body);
        note_usage(programs_->usage, body);
    }
    auto const continues = [&](std::int64_t producer, std::int16_t epoch) {
        transactions_.on_activity(context, clients_.sender(context), {ProducerId{producer}, epoch});
    };
    if (auto const* const end = std::any_cast<EndTxnRequest>(&body))
        transactions_.on_end_sent(context, {ProducerId{end->producer_id}, end->producer_epoch},
                                  end->committed);
    else if (auto const* const offsets = std::any_cast<AddOffsetsToTxnRequest>(&body))
        continues(offsets->producer_id, offsets->producer_epoch);
    else if (auto const* const commit = std::any_cast<TxnOffsetCommitRequest>(&body))
        continues(commit->producer_id, commit->producer_epoch);
    else if (auto const* const add = std::any_cast<AddPartitionsToTxnRequest>(&body)) {
        if (!add->v3_and_below_transactional_id.empty())
            continues(add->v3_and_below_producer_id, add->v3_and_below_producer_epoch);
        for (auto const& transaction : add->transactions)
            if (!transaction.verify_only)
                continues(transaction.producer_id, transaction.producer_epoch);
    }
}

void ClientObserver::identify(Context const& context, std::string const& topic,
                              std::int32_t partition, std::int16_t acks, ClientBatch& parsed)
{
    if (!parsed.batch) {
        std::string const client = context.names.client(sender(context));
        return findings_.notice(
            "records-not-counted", client,
            fmt::format("{} sent an invalid batch ({}), which the counts of records omit", client,
                        to_string(parsed.error)));
    }
    produces_.identify(produce_context(context), clients_.sender(context), topic, partition, acks,
                       parsed);
    if (programs_) {
        programs_->progress.on_batch(context, topic, parsed);
        programs_->flows.on_batch(context, topic, parsed);
        if (!topic.empty())
            programs_->usage.written_topics.insert(topic);
    }
}

void ClientObserver::use_group(Context const& context, std::string const& group)
{
    if (groups_.insert(group).second)
        context.observations.emplace_back(ExternalGroupUse{group});
}

void ClientObserver::on_dispatched(Context const& context, Message const& request)
{
    if (programs_) {
        programs_->progress.on_dispatched(context, request);
        programs_->flows.on_dispatched(context, request);
    }
    if (auto const* const produce = get_if<kafka::ProduceRequest>(&request)) {
        produces_.on_dispatched(produce_context(context), *produce);
    } else if (auto const* const join = get_if<kafka::JoinGroupRequest>(&request)) {
        use_group(context, join->group);
    } else if (auto const* const heartbeat =
                   get_if<kafka::ConsumerGroupHeartbeatRequest>(&request)) {
        use_group(context, heartbeat->group);
        owners_.on_dispatched(context.origin.connection, *heartbeat);
    } else if (auto const* const member = get_if<kafka::ShareGroupHeartbeatRequest>(&request)) {
        use_group(context, member->group);
        has_share_consumers_ = true;
    } else if (auto const* const acquire = get_if<kafka::ShareFetchRequest>(&request)) {
        use_group(context, acquire->group);
        has_share_consumers_ = true;
    } else if (auto const* const fetch = get_if<kafka::OffsetFetchRequest>(&request)) {
        commits_.on_fetch_dispatched(context.origin, *fetch, offsets_topic_);
    } else if (auto const* const commit = get_if<kafka::OffsetCommitRequest>(&request)) {
        use_group(context, commit->group);
        commits_.on_dispatched(context, commit->group, commit->partitions, partitions_,
                               std::nullopt);
    } else if (auto const* const offsets = get_if<kafka::TxnOffsetCommitRequest>(&request)) {
        use_group(context, offsets->group);
        commits_.on_dispatched(
            context, offsets->group, offsets->partitions, partitions_,
            transactions_.current({offsets->producer_id, offsets->producer_epoch}));
    } else if (holds_alternative<kafka::WriteTxnMarkersRequest>(request)) {
        ++discards_;
    } else if (auto const* const deletion = get_if<kafka::DeleteRecordsRequest>(&request)) {
        for (auto const& part : deletion->partitions)
            if (partitions_.contains(part.partition) && part.offset >= delete_to_high_watermark)
                context.observations.emplace_back(
                    DeletionAsked{sender(context), part.partition, part.offset});
    }
}

void ClientObserver::on_delivered(Context const& context, ResponsePayload const& response)
{
    for (ResponsePayload::Exchange const& exchange : response.exchanges)
        on_response(context, *exchange.request, exchange.response);
    if (response.request->batches.size() > 1)
        report_replaced_batches(context, response);
    if (programs_)
        programs_->progress.on_delivered(context, response, findings_);
}

// If a request repeats a partition, the broker sees only the last batch.
void ClientObserver::report_replaced_batches(Context const& context,
                                             ResponsePayload const& response)
{
    std::multiset<check::BatchIdentity> handled;
    for (ResponsePayload::Exchange const& exchange : response.exchanges)
        if (auto const* const produce = get_if<kafka::ProduceRequest>(&exchange.request->message))
            for (ProducePartition const& part : produce->partitions)
                handled.emplace(*part.batch);
    for (ClientBatch const& parsed : response.request->batches) {
        if (!parsed.batch || handled.extract(check::BatchIdentity(*parsed.batch)))
            continue;
        findings_.notice("batch-replaced", context.names.client(parsed.batch->client),
                         fmt::format("{} was dropped without an error, because its Produce request "
                                     "had a second batch for the same partition",
                                     check::records_text(*parsed.batch, context.names)));
        produces_.on_refused(produce_context(context), *parsed.batch,
                             Error::operation_not_attempted);
    }
}

void ClientObserver::on_response(Context const& context, DispatchPayload const& sent,
                                 Message const& response)
{
    Message const& request = sent.message;
    if (programs_)
        programs_->flows.on_response(context, request, response);
    if (auto const* const produced = get_if<kafka::ProduceResponse>(&response)) {
        produces_.on_response(produce_context(context), get<kafka::ProduceRequest>(request),
                              *produced, sent.refused);
    } else if (auto const* const fetched = get_if<kafka::FetchResponse>(&response)) {
        report_fetched_records(context, sender(context), get<kafka::FetchRequest>(request),
                               *fetched);
    } else if (auto const* const assigned =
                   get_if<kafka::ConsumerGroupHeartbeatResponse>(&response)) {
        owners_.on_response(context, get<kafka::ConsumerGroupHeartbeatRequest>(request), *assigned,
                            offsets_topic_, findings_.verdicts);
    } else if (auto const* const positions = get_if<kafka::OffsetFetchResponse>(&response)) {
        commits_.on_fetch_response(
            {partitions_, offsets_topic_, context.names, findings_, context.now}, context.origin,
            get<kafka::OffsetFetchRequest>(request).group, *positions);
    } else if (auto const* const committed = get_if<kafka::OffsetCommitResponse>(&response)) {
        auto const& commit = get<kafka::OffsetCommitRequest>(request);
        auto offsets = commits_.on_response(context, sender(context), committed->partitions);
        if (!offsets.empty())
            context.observations.emplace_back(OffsetsAcknowledged{
                sender(context), commit.group, commit.generation, std::move(offsets)});
    } else if (auto const* const deleted = get_if<kafka::DeleteRecordsResponse>(&response)) {
        for (auto const& part : deleted->partitions)
            if (part.error == Error::none)
                context.observations.emplace_back(
                    RecordsDeleted{sender(context), part.partition, part.low_watermark});
    } else {
        on_transaction_response(context, request, response);
    }
}

void ClientObserver::on_transaction_response(Context const& context, Message const& request,
                                             Message const& response)
{
    if (auto const* const granted = get_if<kafka::InitProducerIdResponse>(&response)) {
        if (granted->error != Error::none)
            return;
        context.observations.emplace_back(
            ProducerIdAllocated{sender(context), granted->producer_id, granted->producer_epoch});
        auto const& init = get<kafka::InitProducerIdRequest>(request).transactional.value;
        if (!init.transactional_id.empty())
            transactions_.on_initialized(context, clients_.sender(context), init.transactional_id,
                                         {granted->producer_id, granted->producer_epoch});
    } else if (auto const* const offsets = get_if<kafka::TxnOffsetCommitResponse>(&response)) {
        commits_.on_response(context, sender(context), offsets->partitions);
    } else if (auto const* const ended = get_if<kafka::EndTxnResponse>(&response)) {
        auto const& end = get<kafka::EndTxnRequest>(request);
        commits_.on_transaction_end(transactions_.on_end_response(context, end, *ended),
                                    end.committed);
        if (Error const error = ended->error;
            error == Error::producer_fenced || error == Error::invalid_producer_epoch ||
            error == Error::invalid_txn_state || error == Error::invalid_producer_id_mapping)
            context.observations.emplace_back(
                ClientError{sender(context), "transaction", to_string(error)});
    }
}

void ClientObserver::on_abandoned(Context const& context, Message const& request)
{
    if (auto const* const produce = get_if<kafka::ProduceRequest>(&request))
        produces_.on_abandoned(produce_context(context), *produce);
    on_closed(context);
}

void ClientObserver::on_closed(Context const& context)
{
    transactions_.on_closed(context.origin.connection);
    commits_.on_closed(context.origin.connection);
    if (programs_)
        programs_->progress.on_closed(context);
}

// A simulated producer can write only numbered keys.
static void notice_dropped_keys(RecordsTransformed const& transformed, Names const& names,
                                Findings& findings)
{
    for (BatchRef const& batch : transformed.batches)
        if (batch->external() && external_records_of(*batch).keys)
            return findings.notice(
                "keys-not-copied", transformed.group,
                fmt::format("{} transformed external records from {} without copying their keys, "
                            "so the partitioning and compaction of its output are not realistic",
                            names.client(transformed.client),
                            names.partition(transformed.partition)));
}

void ClientObserver::forward(Context const& context, Observation observation)
{
    partitions_.observe(observation);
    commits_.observe(observation);
    offsets_topic_.observe(observation);
    if (programs_) {
        programs_->progress.observe(observation, context.now);
        programs_->flows.observe(context, observation);
    }
    if (auto const* const leader = get_if<BecameLeader>(&observation))
        produces_.on_elected(*leader);
    else if (auto const* const truncation = get_if<LogTruncated>(&observation))
        discards_ += truncation->to < truncation->from ? 1U : 0U;
    else if (auto const* const transformed = get_if<RecordsTransformed>(&observation))
        notice_dropped_keys(*transformed, context.names, findings_);
    auto const* const appended = get_if<RecordsAppended>(&observation);
    if (appended == nullptr || !appended->as_leader)
        return context.observations.push_back(std::move(observation));
    context.observations.push_back(observation);
    produces_.on_appended(produce_context(context), *appended);
}

void ClientObserver::on_settle(Context const& context)
{
    produces_.on_settle(produce_context(context));
}

void ClientObserver::check_end(check::ClusterEnd const& end, Names const& names,
                               check::Verdicts& verdicts) const
{
    commits_.finish({partitions_, offsets_topic_, names, findings_, end.time}, end);
    produces_.finish(names, findings_);
    if (programs_) {
        programs_->flows.finish(names, findings_);
        programs_->progress.finish(names, findings_);
    }
    findings_.add_to(verdicts);
}

void ClientObserver::describe(ExternalResult& external, kafka::Findings& notices) const
{
    findings_.add_to(notices);
    if (programs_) {
        external.usage = programs_->usage;
        programs_->flows.describe(external);
        programs_->progress.add_notices(notices);
    }
    if (std::uint64_t const count = transactions_.ambiguous_boundaries(); count != 0)
        notices.push_back(kafka::Finding::note(
            "transactions-not-checked", "",
            fmt::format("external producers continued in the same epoch before their EndTxn had "
                        "succeeded (occurrences: {}); the records of those transactions were not "
                        "checked for loss or isolation",
                        count)));
    add_coverage_limits(external, notices,
                        programs_ ? ExternalKind::programs : ExternalKind::served_clients);
    if (has_share_consumers_)
        add_share_coverage_limits(external, notices);
}

// -- Runs with programs

void ClientObserver::on_program_started(Context const& context)
{
    programs_->progress.on_program_started(context);
    programs_->flows.on_program_started(context);
}

void ClientObserver::on_program_line(Context const& context, std::string_view line)
{
    programs_->flows.on_program_line(context, line);
}

void ClientObserver::on_program_ended(Context const& context)
{
    programs_->progress.on_program_ended(context);
    programs_->flows.on_program_ended(context);
}

void ClientObserver::on_http_call(HttpCall const& call) { programs_->flows.on_http_call(call); }

void ClientObserver::on_query_result(Context const& context, ExternalInput const& input)
{
    programs_->flows.on_query_result(context, input.client, input.status, input.bytes);
}

void ClientObserver::on_drain(Context const& context)
{
    programs_->progress.on_drain(context);
    programs_->flows.on_drain(context);
}

void ClientObserver::on_recovery_inputs(sim::Instant now)
{
    programs_->progress.on_recovery_inputs(now);
    programs_->flows.on_recovery_inputs(now);
}

bool ClientObserver::has_caught_up(check::ClusterEnd const& cluster, ProgramRules rules,
                                   sim::Instant now) const
{
    using State = ExpectedOutputs::State;
    FlowChecker const& flows = programs_->flows;
    ExpectedOutputs outputs{State::undeclared, flows.last_output_line(), flows.input_topics(),
                            rules != ProgramRules::original || flows.has_stages()};
    if (flows.expects_outputs())
        outputs.state = flows.has_caught_up(now) ? State::complete : State::missing;
    return programs_->progress.has_caught_up(cluster, outputs, now);
}

void ClientObserver::on_drain_end(Context const& context)
{
    programs_->progress.on_drain_end(
        context, {flows().last_output_line(), flows().is_complete(context.now)}, findings_);
    programs_->flows.on_drain_end(context);
}

std::string ClientObserver::inconclusive_reason() const
{
    if (!programs_)
        return {};
    std::string const reason = programs_->progress.inconclusive_reason();
    return reason.empty() ? programs_->flows.inconclusive_reason() : reason;
}

}  // namespace odradek::kafka::serving
