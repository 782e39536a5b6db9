#include "model/serving/observer/produce_observer.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/base/observations/clients.h"
#include "model/base/record_bytes/control_record.h"
#include "model/check/batch_words.h"

namespace odradek::kafka::serving {

// A broker recognizes retries of 5 batches, and a connection has up to 32 requests outstanding.
constexpr std::size_t remembered_batches = 40;

static bool has_producer_sequence(RecordBatch const& batch)
{
    return batch.producer_id.value >= 0 && batch.base_sequence >= 0;
}

static bool is_rejection_before_append(Error error, std::int16_t acks)
{
    switch (error) {
    case Error::message_too_large:
    case Error::record_list_too_large:
    case Error::corrupt_message:
    case Error::invalid_record:
    case Error::invalid_timestamp:
    case Error::invalid_topic_exception:
    case Error::invalid_required_acks:
    case Error::not_enough_replicas:
    case Error::out_of_order_sequence_number:
    case Error::unknown_producer_id:
    case Error::invalid_producer_epoch:
    case Error::invalid_producer_id_mapping:
    case Error::invalid_txn_state:
    case Error::concurrent_transactions:
    case Error::transaction_abortable:
        return true;
    // With acks=all, these two can also follow the append, during the wait for replication.
    case Error::not_leader_or_follower:
    case Error::unknown_topic_or_partition:
        return acks == 1;
    default:
        return false;
    }
}

static void notice_ambiguous_retry(ProduceObserver::Context const& context,
                                   RecordBatch const& batch, std::string const& partition,
                                   char const* earlier)
{
    std::string const client = context.names.client(batch.client);
    context.findings.notice("retry-not-checked", client,
                            fmt::format("{} sent a batch to {} with the sequence number ({}) of "
                                        "{}; unless it was a retry, its records are lost",
                                        client, partition, batch.base_sequence, earlier));
}

void ProduceObserver::identify(Context const& context, LogicalClient& sender,
                               std::string const& topic, std::int32_t partition, std::int16_t acks,
                               ClientBatch& parsed)
{
    RecordBatch& batch = sim::own(parsed.batch);
    ProducerAndEpoch const producer{batch.producer_id, batch.producer_epoch};
    batch.client = batch.transactional ? context.transactions.on_activity(context, sender, producer)
                                       : sender.index;
    std::uint64_t& next_record = next_records_[context.names.client(batch.client)];
    batch.first_number = next_record;
    TransactionSerial const transaction =
        batch.transactional ? context.transactions.current(producer) : 0;
    std::optional<TopicPartition> const target = context.partitions.find(topic, partition);
    if (has_producer_sequence(batch)) {
        auto& recent = recent_sends_[{batch.producer_id, partition, topic}];
        Fingerprint const fingerprint{transaction, batch.producer_epoch, batch.base_sequence,
                                      batch.record_count, parsed.contents_hash.value_or(0)};
        for (auto const& [earlier, identity] : recent)
            if (earlier == fingerprint) {
                batch.client = identity.client;
                batch.first_number = identity.first_number;
                Send& first = sends_.at(identity);
                ++first.in_flight;
                if (target && first.partition == target && first.acknowledged != no_offset &&
                    first.checksum != batch.external_checksum())
                    notice_ambiguous_retry(context, batch, context.names.partition(*target),
                                           "an acknowledged batch with the same keys and values");
                return;
            }
        if (recent.size() == remembered_batches) {
            sends_.at(recent.front().second).may_be_retried = false;
            erase_if_final(context, recent.front().second);
            recent.erase(recent.begin());
        }
        recent.emplace_back(fingerprint, Identity(batch));
    }
    next_record += check::records_of(batch);
    Send& send = sends_[Identity(batch)];
    send = {without_payload(BatchRef(&batch)), sender.index,         transaction,
            has_producer_sequence(batch),      parsed.contents_hash, batch.external_checksum()};
    send.acks = acks;
    send.in_flight = 1;
    if (target)
        report_sent(context, send, *target);
}

void ProduceObserver::on_dispatched(Context const& context, kafka::ProduceRequest const& request)
{
    for (ProducePartition const& part : request.partitions) {
        auto const known = sends_.find(Identity(*part.batch));
        if (known == sends_.end())
            continue;
        Send& send = known->second;
        send.acks = request.acks;
        // The topic was created or recreated after the first attempt, or the broker lags behind.
        if (send.partition != part.partition && context.partitions.contains(part.partition)) {
            send.batch = without_payload(part.batch);
            report_sent(context, send, part.partition);
        }
    }
}

void ProduceObserver::on_appended(Context const& context, RecordsAppended const& appended)
{
    RecordBatch const& batch = *appended.batch;
    if (!batch.from_producer())
        return on_marker(appended);
    Identity const identity(batch);
    auto const known = sends_.find(identity);
    auto const hash = known != sends_.end() ? known->second.contents_hash : std::nullopt;
    if (has_producer_sequence(batch)) {
        std::vector<Append>& recent = recent_appends_[{batch.producer_id, appended.partition}];
        if (recent.size() == remembered_batches)
            recent.erase(recent.begin());
        recent.push_back({identity, batch.base_offset, batch.producer_epoch, batch.base_sequence,
                          hash,
                          batch.transactional ? Append::State::undecided : Append::State::written});
    }
    // Like a simulated producer, a client with acks=0 considers its records written.
    if (known != sends_.end() && known->second.acks == 0)
        end_attempt(context, appended.batch,
                    {.partition = appended.partition, .current_leader = {}});
    else if (hash && !batch.transactional)
        resends_.on_appended({appended.partition, batch.client, *hash}, batch.base_offset);
}

void ProduceObserver::on_marker(RecordsAppended const& appended)
{
    auto const* const marker = end_marker_of(*appended.batch);
    auto const recent = recent_appends_.find({appended.batch->producer_id, appended.partition});
    if (marker == nullptr || recent == recent_appends_.end())
        return;
    for (Append& append : recent->second)
        if (append.state == Append::State::undecided)
            append.state = marker->committed() ? Append::State::written : Append::State::aborted;
}

void ProduceObserver::on_elected(BecameLeader const& leader)
{
    resends_.on_elected(leader.partition, leader.log_end);
}

void ProduceObserver::on_response(Context const& context, kafka::ProduceRequest const& request,
                                  kafka::ProduceResponse const& response, bool refused)
{
    std::multimap<TopicPartition, BatchRef> batches;
    for (ProducePartition const& part : request.partitions)
        batches.emplace(part.partition, part.batch);
    for (ProducePartitionResponse const& result : response.partitions) {
        auto const sent = batches.lower_bound(result.partition);
        if (sent == batches.end() || sent->first != result.partition)
            continue;
        if (result.error != Error::none && context.partitions.contains(result.partition))
            context.observations.emplace_back(
                ProduceError{sent->second->client, result.partition, result.error});
        if (refused)
            on_refused(context, *sent->second, result.error);
        else
            end_attempt(context, sent->second, result);
        batches.erase(sent);
    }
}

void ProduceObserver::on_abandoned(Context const& context, kafka::ProduceRequest const& request)
{
    if (request.acks != 0)
        for (ProducePartition const& part : request.partitions)
            end_attempt(context, part.batch,
                        {.partition = part.partition,
                         .error = Error::network_exception,
                         .current_leader = {}});
}

void ProduceObserver::on_refused(Context const& context, RecordBatch const& batch, Error error)
{
    auto const known = sends_.find(Identity(batch));
    if (known == sends_.end())
        return;
    --known->second.in_flight;
    known->second.last_attempt_end = context.now;
    known->second.error = error;
    erase_if_final(context, Identity(batch));
}

void ProduceObserver::end_attempt(Context const& context, BatchRef const& batch,
                                  ProducePartitionResponse const& result)
{
    Identity const identity(*batch);
    auto const known = sends_.find(identity);
    if (known == sends_.end())
        return;
    Send& send = known->second;
    --send.in_flight;
    send.last_attempt_end = context.now;
    send.may_be_written |= !is_rejection_before_append(result.error, send.acks);
    if (result.error != Error::none) {
        send.error = result.error;
    } else if (send.partition == result.partition) {
        if (send.contents_hash)
            resends_.on_acknowledged({result.partition, batch->client, *send.contents_hash},
                                     result.base_offset);
        // A second acknowledgement matters only if it has another offset.
        if (send.acknowledged != no_offset && result.base_offset != no_offset &&
            send.acknowledged != result.base_offset &&
            batch_with_same_sequence(*batch, result.partition, result.base_offset) == nullptr)
            send.batch = without_payload(batch);
        if (send.batch)
            on_success(context, send, result.base_offset);
    }
    erase_if_final(context, identity);
}

ProduceObserver::Append const* ProduceObserver::batch_with_same_sequence(RecordBatch const& batch,
                                                                         TopicPartition partition,
                                                                         Offset offset) const
{
    auto const recent = recent_appends_.find({batch.producer_id, partition});
    if (recent == recent_appends_.end())
        return nullptr;
    Append const* other = nullptr;
    for (Append const& append : recent->second) {
        if (append.offset != offset || append.producer_epoch != batch.producer_epoch ||
            append.sequence != batch.base_sequence)
            continue;
        if (append.identity == Identity(batch))
            return nullptr;
        other = &append;
    }
    return other;
}

// A broker compares only sequence numbers, so its response may confirm a different batch.
void ProduceObserver::on_success(Context const& context, Send& send, Offset offset)
{
    TopicPartition const partition = *send.partition;
    RecordBatch const& batch = *send.batch;
    Append const* const original = batch_with_same_sequence(batch, partition, offset);
    bool const is_from_earlier_run = has_producer_sequence(batch) && offset != no_offset &&
                                     offset < context.partitions.initial_end(partition);
    if (original == nullptr && !is_from_earlier_run)
        return report_acknowledged(context, send, offset);

    std::string const where = context.names.partition(partition);
    // The batch cannot be a retry if the original was aborted, came from a simulated producer, or
    // has other contents.
    if (original != nullptr &&
        (original->state == Append::State::aborted ||
         !context.names.is_external(original->identity.client) ||
         (original->contents_hash && original->contents_hash != send.contents_hash))) {
        std::string const client = context.names.client(send.sender);
        context.findings.notice(
            "sequence-reused", client,
            fmt::format("{} reused sequence number {} for new records, so the broker acknowledged "
                        "{} as a duplicate of {} offset {} without writing it",
                        client, batch.base_sequence, check::records_text(batch, context.names),
                        where, offset.value));
        return report_acknowledged(context, send, offset);  // The final read reports the loss.
    }
    notice_ambiguous_retry(context, batch, where,
                           original != nullptr ? "an earlier batch"
                                               : "a batch from before the restart");
    if (auto const first = original != nullptr ? sends_.find(original->identity) : sends_.end();
        first != sends_.end() && first->second.partition == partition) {
        first->second.acks = send.acks;
        report_acknowledged(context, first->second, offset);
    }
    send.error = Error::duplicate_sequence_number;
    report_failed(context, send);
}

void ProduceObserver::report_sent(Context const& context, Send& send, TopicPartition partition)
{
    send.partition = partition;
    context.observations.emplace_back(RecordsSent{send.batch->client, partition, send.batch});
}

void ProduceObserver::report_acknowledged(Context const& context, Send& send, Offset offset)
{
    BatchRef const batch = std::exchange(send.batch, {});
    if (!batch || !send.partition)
        return;
    send.acknowledged = offset;
    // An acknowledgement after the end of the transaction must not count for the next one.
    bool const is_current = send.transaction == context.transactions.current(
                                                    {batch->producer_id, batch->producer_epoch});
    context.observations.emplace_back(RecordsAcknowledged{
        is_current ? batch->client : send.sender, *send.partition, batch, offset, send.acks});
}

void ProduceObserver::report_failed(Context const& context, Send& send)
{
    BatchRef const batch = std::exchange(send.batch, {});
    if (batch && send.partition)
        context.observations.emplace_back(RecordsFailed{
            batch->client, *send.partition, batch, send.error,
            send.in_flight == 0 && !send.may_be_written,
            send.in_flight == 0 ? context.now - send.last_attempt_end : sim::Duration{}});
    else if (batch)
        context.findings.notice(
            "records-not-counted", context.names.client(send.sender),
            fmt::format(
                "{} was sent to an unknown partition ({}), and the counts of records omit it",
                check::records_text(*batch, context.names), to_string(send.error)));
}

void ProduceObserver::erase_if_final(Context const& context, Identity identity)
{
    Send& send = sends_.at(identity);
    if (send.may_be_retried || send.in_flight > 0)
        return;
    report_failed(context, send);
    sends_.erase(identity);
}

// A batch without any response stays pending.
void ProduceObserver::on_settle(Context const& context)
{
    for (auto& [identity, send] : sends_)
        if (send.in_flight == 0 || send.may_be_written)
            report_failed(context, send);
}

void ProduceObserver::finish(Names const& names, Findings& findings) const
{
    resends_.finish(names, findings);
    for (auto const& [identity, send] : sends_)
        if (send.batch && send.acks == 0)
            findings.notice("acks-0-dropped", names.client(send.sender),
                            fmt::format("{} was sent with acks=0 to {}, but no broker wrote it",
                                        check::records_text(*send.batch, names),
                                        send.partition ? names.partition(*send.partition)
                                                       : "an unknown partition"));
}

}  // namespace odradek::kafka::serving
