// The rows of the events of clients, transactions and groups.
#include <algorithm>
#include <iterator>

#include "model/scenario/conditions/event_notation.h"

namespace odradek::kafka::event_notation {

namespace {

bool fails_in_topic(ProduceError const& failure, WantedValue const& wanted, Names const& names)
{
    return failure.unknown_topic.empty()
               ? is_topic_named(failure.partition.topic, wanted.text, names)
               : failure.unknown_topic == wanted.text;
}
Texts failed_topic(ProduceError const& failure, Names const& names)
{
    return {failure.unknown_topic.empty() ? names.topic(failure.partition.topic)
                                          : failure.unknown_topic};
}
std::int32_t failed_partition(ProduceError const& failure) { return failure.partition.partition; }

Rows record_events()
{
    auto const position_event = [](std::string_view name, std::string_view doc, unsigned traits) {
        return Event<PositionMoved>(name, doc, Need::simulated_consumer, reads | traits)
            .partition()
            .client();
    };
    return {
        Event<RecordsSent>("RecordsSent", "a producer has sent a batch for the first time",
                           Need::producer, real | writes)
            .partition()
            .client(),
        Event<RecordsAcknowledged>("RecordsAcknowledged",
                                   "a producer has received the acknowledgement of a batch",
                                   Need::producer, real | writes)
            .partition()
            .client(),
        Event<ProduceError>("ProduceError",
                            "an attempt to write a batch has failed, which the producer may "
                            "retry, or a send has failed inside the producer",
                            Need::producer, real | writes | reaction)
            .tested<fails_in_topic>("topic", "", Domain::topic)
            .with_values<failed_topic>()
            .field<failed_partition>("partition", "", Domain::partition)
            .client()
            .error("REQUEST_TIMED_OUT for any timeout"),
        Event<ProducerIdAllocated>("ProducerIdAllocated", "a producer has received a producer id",
                                   Need::producer, real | reaction)
            .client()
            .transactional_id(),
        Event<RecordsConsumed>("RecordsConsumed", "a consumer has received records", Need::consumer,
                               real | reads)
            .partition()
            .client()
            .broker("the replica that served them"),
        Event<RecordsProcessed>("RecordsProcessed", "a member of a group has processed records",
                                Need::simulated_group, real | reads)
            .partition()
            .client()
            .group(),
        Event<RecordsTransformed>(
            "RecordsTransformed",
            "an application has transformed input records and sent the output", Need::transform,
            real | reads)
            .partition()
            .client()
            .group(),
        Event<OffsetReset>("OffsetReset", "a consumer has reset its position",
                           Need::simulated_consumer, real | reads)
            .partition()
            .client()
            .choice<&OffsetReset::reason>("reason", "",
                                          choices_up_to(words::ResetReason::log_truncated)),
        position_event("PositionSought", "an application has called seek()", real)
            .only<&PositionMoved::truncated, false>(),
        position_event("TruncationDetected", "a consumer has detected log truncation", 0)
            .only<&PositionMoved::truncated>(),
        Event<MetadataRefreshed>("MetadataRefreshed", "a client has refreshed its metadata",
                                 Need::simulated_client)
            .client(),
        Event<ClientThrottled>("ClientThrottled",
                               "a broker has throttled a client that exceeded its quota",
                               Need::client)
            .broker()
            .client(),
        Event<DeletionAsked>("DeletionAsked", "an operator has sent a DeleteRecords request",
                             Need::nothing, real)
            .partition()
            .client(Domain::admin_client),
        Event<RecordsDeleted>("RecordsDeleted", "a DeleteRecords request has succeeded",
                              Need::nothing, real)
            .partition()
            .client(Domain::admin_client),
    };
}

// A fenced producer does not learn the outcome.
template <TransactionOutcome outcome>
bool ends_as(TransactionEnded const& end)
{
    return (end.error == Error::producer_fenced ? TransactionOutcome::unknown : end.outcome) ==
           outcome;
}
std::string_view requested_result(TransactionEnding const& end)
{
    return end.commit ? "commit" : "abort";
}
bool completes_after_failover(TransactionStateChanged const& change)
{
    return change.after_failover && (change.to == TransactionState::complete_commit ||
                                     change.to == TransactionState::complete_abort);
}

Rows transaction_events()
{
    using enum TransactionOutcome;
    auto const end = [](std::string_view name, std::string_view doc) {
        return Event<TransactionEnded>(name, doc, Need::transactions, real).client().transaction();
    };
    auto const state_change = [](std::string_view name, std::string_view doc, Choices states) {
        return Event<TransactionStateChanged>(name, doc, Need::transactions)
            .broker("the coordinator")
            .transactional_id()
            .choice<&TransactionStateChanged::to>("state", "", std::move(states));
    };
    return {
        Event<TransactionBegan>("TransactionBegin", "a transaction has begun", Need::transactions,
                                real)
            .client()
            .transaction()
            .transactional_id(),
        Event<OffsetsInTransaction>("OffsetsInTransaction",
                                    "a producer has added consumer offsets to a transaction",
                                    Need::exactly_once_transform, real | reads)
            .partitions<&OffsetsInTransaction::offsets>()
            .client()
            .transaction()
            .group()
            .generation(),
        Event<TransactionEnding>("TransactionEnding",
                                 "an application has started to commit or abort a transaction",
                                 Need::transactions, real)
            .client()
            .transaction()
            .choice<requested_result>("result", "", {{"commit"}, {"abort"}}),
        end("TransactionCommitted",
            "an application has received confirmation that its transaction committed")
            .only<ends_as<committed>>(),
        end("TransactionAborted",
            "an application has received confirmation that its transaction aborted")
            .only<ends_as<aborted>>(),
        end("TransactionUnknown",
            "a transaction has ended with an outcome that is unknown to the application")
            .only<ends_as<unknown>>()
            .error(),
        Event<ProducerFenced>("ProducerFenced", "a producer has learned that it is fenced",
                              Need::transactions, real)
            .client(),
        state_change("TransactionStateChanged",
                     "a coordinator has written a transaction's new state",
                     choices_up_to(TransactionState::prepare_epoch_fence)),
        state_change("TransactionCompletedAfterFailover",
                     "a new coordinator has completed a transaction",
                     {{std::string{name_of(TransactionState::complete_commit)}},
                      {std::string{name_of(TransactionState::complete_abort)}}})
            .only<completes_after_failover>(),
    };
}

// A new coordinator reports the state that it has loaded, which is no change.
bool changes_state(GroupStateChanged const& change) { return change.from != change.to; }
bool starts_rebalance(GroupStateChanged const& change)
{
    return change.to == GroupState::preparing_rebalance || change.to == GroupState::assigning;
}
bool ends_rebalance(GroupStateChanged const& change)
{
    return changes_state(change) && change.to == GroupState::stable;
}

Choices group_states(std::initializer_list<GroupState> states)
{
    Choices choices;
    for (GroupState const state : states) {
        Need need = Need::nothing;
        if (state == GroupState::preparing_rebalance || state == GroupState::completing_rebalance)
            need = Need::classic_protocol;
        else if (state == GroupState::assigning || state == GroupState::reconciling)
            need = Need::consumer_protocol;
        else if (state == GroupState::dead)
            need = Need::unsupported;
        choices.push_back({std::string{name_of(state)}, need});
    }
    return choices;
}

Rows group_events()
{
    using enum GroupState;
    auto const state_change = [](std::string_view name, std::string_view doc, Choices states) {
        return Event<GroupStateChanged>(name, doc, Need::group_membership)
            .group()
            .broker("the coordinator")
            .generation()
            .choice<&GroupStateChanged::to>("state", "", std::move(states));
    };
    return {
        state_change("GroupStateChanged", "a consumer group's state has changed",
                     group_states({empty, preparing_rebalance, completing_rebalance, stable,
                                   assigning, reconciling, dead}))
            .only<changes_state>(),
        state_change("RebalanceStarted", "a consumer group has started a rebalance",
                     group_states({preparing_rebalance, assigning}))
            .only<starts_rebalance>(),
        state_change("GroupStable", "a consumer group has completed a rebalance",
                     group_states({stable}))
            .only<ends_rebalance>(),
        Event<TargetAssigned>("TargetAssigned",
                              "a coordinator has computed a new target assignment",
                              Need::consumer_protocol)
            .group()
            .broker("the coordinator"),
        Event<GroupMemberRemoved>("GroupMemberRemoved",
                                  "a coordinator has removed a member from a group",
                                  Need::membership)
            .group()
            .broker("the coordinator")
            .choice<&GroupMemberRemoved::reason>("reason", "",
                                                 choices_up_to(RemovalReason::group_full)),
        Event<MembershipChanged>("MembershipChanged", "a consumer's membership state has changed",
                                 Need::simulated_consumer_protocol)
            .client()
            .group()
            .generation()
            .choice<&MembershipChanged::to>("state", "", choices_up_to(MembershipState::stale)),
        Event<PartitionsAssigned>("PartitionsAssigned",
                                  "a consumer has received an assignment; the partitions are "
                                  "those that it adds",
                                  Need::simulated_group, real | reads | reaction)
            .partitions<&PartitionsAssigned::added>()
            .client()
            .group()
            .generation(),
        Event<PartitionsRevoked>("PartitionsRevoked", "a consumer has revoked partitions",
                                 Need::simulated_membership, real | reads)
            .partitions<&PartitionsRevoked::partitions>()
            .client()
            .group()
            .generation(),
        Event<PartitionsLost>("PartitionsLost", "a consumer has lost its partitions",
                              Need::simulated_membership, real | reads)
            .partitions<&PartitionsLost::partitions>()
            .client()
            .group(),
        Event<PositionFromCommitted>("PositionFromCommitted",
                                     "a consumer has resumed from its group's committed offset",
                                     Need::simulated_group, real | reads)
            .partition()
            .client()
            .group(),
        Event<OffsetCommitted>("OffsetCommitted",
                               "a coordinator has applied a commit, other than by loading its log",
                               Need::group)
            .partition()
            .group()
            .broker("the coordinator")
            .generation(),
        Event<OffsetsAcknowledged>(
            "OffsetsAcknowledged",
            "a consumer has received the acknowledgement of a commit outside a transaction",
            Need::group, real | reads)
            .partitions<&OffsetsAcknowledged::offsets>()
            .client()
            .group()
            .generation(),
        Event<OffsetDeleted>("OffsetDeleted", "an operator has deleted a group's committed offset",
                             Need::group)
            .partition()
            .group()
            .broker("the coordinator"),
        Event<OffsetExpired>("OffsetExpired", "a group's committed offset has expired", Need::group)
            .partition()
            .group()
            .broker("the coordinator"),
    };
}

bool has_offsets(ShareConsumerEvent const& event, WantedValue const& wanted, Names const& /*names*/)
{
    return (event.first == event.last && wanted.number == event.first.value) ||
           to_string(event.first) + '-' + to_string(event.last) == wanted.text;
}

Rows share_events()
{
    using Kind = ShareConsumerEvent::Kind;
    auto const consumer_event = [](std::string_view name, std::string_view doc) {
        return Event<ShareConsumerEvent>(name, doc, Need::simulated_share_group, real | reads)
            .partition()
            .client()
            .group()
            .tested<has_offsets>("offsets", "such as 7 or \"5-9\"", Domain::offsets);
    };
    return {
        consumer_event("ShareRecordsDelivered",
                       "a share consumer's poll() has returned a range of records")
            .only<&ShareConsumerEvent::kind, Kind::delivered>()
            .field<&ShareConsumerEvent::delivery_count>("deliveryCount", ""),
        consumer_event("ShareAcknowledgementCompleted", "a share consumer's acknowledgement of a "
                                                        "range of records has succeeded or failed")
            .only<&ShareConsumerEvent::kind, Kind::completed>()
            .error("NONE after a success"),
        Event<SharePartitionChanged>("SharePartitionChanged",
                                     "a leader has changed a share partition", Need::share_group,
                                     reads)
            .replica()
            .group()
            .epoch()
            .error()
            .choice<&SharePartitionChanged::change>("reason", "",
                                                    choices_up_to(ShareChange::unloaded)),
        Event<ShareStateStored>(
            "ShareStateStored",
            "a share coordinator has stored or loaded a share partition's state", Need::share_group,
            reads)
            .partition()
            .group()
            .broker("the coordinator"),
    };
}

}  // namespace

Rows client_events()
{
    Rows rows;
    for (auto const part : {record_events, transaction_events, group_events, share_events})
        std::ranges::move(part(), std::back_inserter(rows));
    return rows;
}

}  // namespace odradek::kafka::event_notation
