#include "model/cluster/steps/occurrence.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>

#include "model/base/observations/any.h"
#include "model/scenario/sections/services.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

constexpr std::array<std::string_view, 21> field_names{
    "topic",        "partition", "broker",          "leader", "epoch",    "error",
    "client",       "reason",    "transactionalId", "result", "group",    "generation",
    "state",        "key",       "value",           "api",    "clientId", "offsets",
    "deliveryCount", "service",  "contains"};

constexpr std::array<std::string_view, 3> world_event_names{"ProcessCrashed", "ProcessStarted",
                                                            "PowerLost"};

// Events that are not simply all facts of a kind, named like it.
struct EventName {
    std::string_view event;
    std::uint32_t fact{0};
    bool (*only)(Observation const&){nullptr};
};

bool is_fenced(Observation const& fact)
{
    return get<TransactionEnded>(fact).error == Error::producer_fenced;
}

template <TransactionOutcome outcome>
bool ended_as(Observation const& fact)
{
    // Who was fenced is not told.
    return (is_fenced(fact) ? TransactionOutcome::unknown : get<TransactionEnded>(fact).outcome) ==
           outcome;
}

template <RemoteSegmentChanged::Step step>
bool is_remote_step(Observation const& fact)
{
    return get<RemoteSegmentChanged>(fact).step == step;
}

template <class Fact, typename Fact::Kind kind>
bool has_tiered_kind(Observation const& fact)
{
    return get<Fact>(fact).kind == kind;
}

template <ShareConsumerEvent::Kind kind>
bool is_share_event(Observation const& fact)
{
    return get<ShareConsumerEvent>(fact).kind == kind;
}

constexpr std::array<EventName, 34> event_names{{
    {"ShareRecordsDelivered", sim::kind_id<ShareConsumerEvent>,
     is_share_event<ShareConsumerEvent::Kind::delivered>},
    {"ShareAcknowledgementCompleted", sim::kind_id<ShareConsumerEvent>,
     is_share_event<ShareConsumerEvent::Kind::completed>},
    {"RemoteCopyStarted", sim::kind_id<RemoteSegmentChanged>,
     is_remote_step<RemoteSegmentChanged::Step::copy_started>},
    {"RemoteSegmentStored", sim::kind_id<RemoteSegmentChanged>,
     is_remote_step<RemoteSegmentChanged::Step::stored>},
    {"RemoteCopyFailed", sim::kind_id<RemoteSegmentChanged>,
     is_remote_step<RemoteSegmentChanged::Step::copy_failed>},
    {"RemoteSegmentExpired", sim::kind_id<RemoteSegmentChanged>,
     is_remote_step<RemoteSegmentChanged::Step::expired>},
    {"RemoteSegmentDeleted", sim::kind_id<RemoteSegmentChanged>,
     is_remote_step<RemoteSegmentChanged::Step::removed>},
    {"LocalSegmentDeleted", sim::kind_id<TieredLogChanged>,
     has_tiered_kind<TieredLogChanged, TieredLogChanged::Kind::local_segment_deleted>},
    {"ReplicaRebuildStarted", sim::kind_id<TieredLogChanged>,
     has_tiered_kind<TieredLogChanged, TieredLogChanged::Kind::rebuild_started>},
    {"ReplicaRebuildFailed", sim::kind_id<TieredLogChanged>,
     has_tiered_kind<TieredLogChanged, TieredLogChanged::Kind::rebuild_failed>},
    {"ReplicaRebuilt", sim::kind_id<TieredLogChanged>,
     has_tiered_kind<TieredLogChanged, TieredLogChanged::Kind::rebuild_finished>},
    {"RemoteReadServed", sim::kind_id<RemoteRead>,
     has_tiered_kind<RemoteRead, RemoteRead::Kind::served>},
    {"RemoteReadTimedOut", sim::kind_id<RemoteRead>,
     has_tiered_kind<RemoteRead, RemoteRead::Kind::timed_out>},
    {"LeaderElected", sim::kind_id<PartitionChanged>,
     [](Observation const& fact) {
         auto const& change = get<PartitionChanged>(fact);
         return change.leader_changed && change.leader != no_broker;
     }},
    {"UncleanLeaderElected", sim::kind_id<PartitionChanged>,
     [](Observation const& fact) {
         auto const& change = get<PartitionChanged>(fact);
         return change.leader_changed && change.leader != no_broker && change.unclean;
     }},
    {"LeaderResigned", sim::kind_id<PartitionChanged>,
     [](Observation const& fact) {
         auto const& change = get<PartitionChanged>(fact);
         return change.leader_changed && change.leader == no_broker;
     }},
    {"ReassignmentCompleted", sim::kind_id<ReassignmentCompleted>,
     [](Observation const& fact) { return !get<ReassignmentCompleted>(fact).cancelled; }},
    {"ReassignmentCancelled", sim::kind_id<ReassignmentCompleted>,
     [](Observation const& fact) { return get<ReassignmentCompleted>(fact).cancelled; }},
    {"ProducerIdAllocated", sim::kind_id<ProducerIdAllocated>},
    {"ProducerIdAllocated", sim::kind_id<TransactionalProducerReady>},
    {"TransactionBegin", sim::kind_id<TransactionBegan>},
    {"TransactionCommitted", sim::kind_id<TransactionEnded>,
     ended_as<TransactionOutcome::committed>},
    {"TransactionAborted", sim::kind_id<TransactionEnded>, ended_as<TransactionOutcome::aborted>},
    {"TransactionUnknown", sim::kind_id<TransactionEnded>, ended_as<TransactionOutcome::unknown>},
    {"ProducerFenced", sim::kind_id<TransactionEnded>, is_fenced},
    {"TransactionCompletedAfterFailover", sim::kind_id<TransactionStateChanged>,
     [](Observation const& fact) {
         auto const& change = get<TransactionStateChanged>(fact);
         return change.after_failover && (change.to == TransactionState::complete_commit ||
                                          change.to == TransactionState::complete_abort);
     }},
    {"RebalanceStarted", sim::kind_id<GroupStateChanged>,
     [](Observation const& fact) {
         GroupState const to = get<GroupStateChanged>(fact).to;
         return to == GroupState::preparing_rebalance || to == GroupState::assigning;
     }},
    {"GroupStable", sim::kind_id<GroupStateChanged>,
     [](Observation const& fact) { return get<GroupStateChanged>(fact).to == GroupState::stable; }},
    {"TruncationDetected", sim::kind_id<PositionMoved>,
     [](Observation const& fact) { return get<PositionMoved>(fact).truncated; }},
    {"PositionSought", sim::kind_id<PositionMoved>,
     [](Observation const& fact) { return !get<PositionMoved>(fact).truncated; }},
    {"RequestReceived", sim::kind_id<ExternalRequest>,
     [](Observation const& fact) { return !get<ExternalRequest>(fact).responded; }},
    {"ResponseSent", sim::kind_id<ExternalRequest>,
     [](Observation const& fact) { return get<ExternalRequest>(fact).responded; }},
    {"ServiceRequestReceived", sim::kind_id<ServiceRequest>,
     [](Observation const& fact) { return !get<ServiceRequest>(fact).responded; }},
    {"ServiceResponseSent", sim::kind_id<ServiceRequest>,
     [](Observation const& fact) { return get<ServiceRequest>(fact).responded; }},
}};

// By the number of its kind.
template <class... Facts>
std::vector<std::string_view> names_of_facts(sim::Kinds<Facts...> const*)
{
    return {describe_name(static_cast<Facts const*>(nullptr))...};
}

// As std::to_string() would write it; "007" is no number here.
std::optional<std::int64_t> number_in(std::string const& text)
{
    std::int64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return std::to_string(number) == text ? std::optional{number} : std::nullopt;
}

// "topic orders" is the topic orders.
bool is_resource(std::string_view resource, std::string_view kind, std::string_view name)
{
    return resource.starts_with(kind) && resource.substr(kind.size()) == name;
}

bool is_topic(Names const& names, TopicId id, std::string const& name)
{
    return id.value < names.topics().size() && names.topics()[id.value] == name;
}

template <class List>
std::optional<std::size_t> place_among(List const& names, std::string_view name)
{
    auto const found = std::find(names.begin(), names.end(), name);
    return found == names.end() ? std::nullopt
                                : std::optional(static_cast<std::size_t>(found - names.begin()));
}

}  // namespace

Occurrence::Occurrence(EventCondition const& condition)
{
    for (EventName const& known : event_names)
        if (known.event == condition.event)
            facts_.push_back({Observation::kind(known.fact).index, known.only});
    if (auto const event = place_among(world_event_names, condition.event))
        event_ = static_cast<WorldEvent::Kind>(*event);
    else if (facts_.empty()) {
        auto const kind =
            place_among(names_of_facts(static_cast<AllObservations*>(nullptr)), condition.event);
        ENSURE(kind.has_value(), "every event name maps to an observation type");
        facts_.push_back({static_cast<std::uint32_t>(*kind)});
    }
    for (auto const& [name, text] : condition.where) {
        auto const field = place_among(field_names, name);
        ENSURE(field.has_value(), "every condition field maps to an observation field");
        where_.push_back({static_cast<Field>(*field), text, number_in(text)});
    }
}

// Nothing if the fact has no such field.
template <class Fact>
std::optional<bool> Occurrence::agrees(Fact const& fact, Wanted const& wanted, Names const& names)
{
    auto const is_number = [&](std::int64_t number) { return wanted.number == number; };
    switch (wanted.field) {
    case Field::topic:
        if constexpr (requires { fact.partition.topic; })
            return is_topic(names, fact.partition.topic, wanted.text);
        else if constexpr (requires {
                               fact.topic;
                               fact.name;
                           })
            return fact.name == wanted.text;
        else if constexpr (requires { fact.resource; })
            return is_resource(fact.resource, "topic ", wanted.text);
        break;
    case Field::partition:
        if constexpr (requires { fact.partition.partition; })
            return is_number(fact.partition.partition);
        break;
    case Field::broker:
        if constexpr (requires { fact.broker; })
            return is_number(fact.broker.value);
        else if constexpr (requires { fact.node.directory; })
            return is_number(fact.node.id.value);
        break;
    case Field::leader:
        if constexpr (requires { fact.leader; })
            return is_number(fact.leader.value);
        break;
    case Field::epoch:
        if constexpr (requires { fact.leader_epoch; })
            return is_number(fact.leader_epoch.value);
        else if constexpr (requires {
                               fact.node.directory;
                               fact.epoch;
                           })
            return is_number(fact.epoch.value);
        break;
    case Field::error:
        if constexpr (requires { fact.error; })
            return to_string(fact.error) == wanted.text;
        break;
    case Field::client:
        if constexpr (requires { names.client(fact.client); })
            return names.client(fact.client) == wanted.text;
        break;
    case Field::reason:
        if constexpr (requires { to_string(fact.reason); })
            return to_string(fact.reason) == wanted.text;
        else if constexpr (requires { fact.reason; })
            return fact.reason == wanted.text;
        else if constexpr (std::is_same_v<Fact, SharePartitionChanged>)
            return to_string(fact.change) == wanted.text;
        break;
    case Field::transactional_id:
        if constexpr (requires { fact.transactional_id; })
            return fact.transactional_id == wanted.text;
        break;
    case Field::result:
        if constexpr (requires { fact.commit; })
            return wanted.text == (fact.commit ? "commit" : "abort");
        break;
    case Field::group:
        if constexpr (requires { fact.group; })
            return fact.group == wanted.text;
        else if constexpr (requires { fact.resource; })
            return is_resource(fact.resource, "group ", wanted.text);
        break;
    case Field::generation:
        if constexpr (requires { fact.generation; })
            return is_number(fact.generation);
        break;
    case Field::state:
        if constexpr (requires {
                          fact.from;
                          name_of(fact.to);
                      })
            return name_of(fact.to) == wanted.text;
        else if constexpr (requires { fact.logs; })
            return to_string(fact.state) == wanted.text;
        break;
    case Field::key:
        if constexpr (requires { fact.resource; })
            return fact.key == wanted.text;
        else if constexpr (requires { fact.feature; })
            return fact.feature == wanted.text;
        break;
    case Field::value:
        if constexpr (requires { fact.resource; })
            return fact.value == wanted.text;
        else if constexpr (requires { fact.feature; })
            return is_number(fact.level);
        break;
    case Field::offsets:
        if constexpr (std::is_same_v<Fact, ShareConsumerEvent>)
            return (fact.first == fact.last && is_number(fact.first.value)) ||
                   to_string(fact.first) + '-' + to_string(fact.last) == wanted.text;
        break;
    case Field::delivery_count:
        if constexpr (std::is_same_v<Fact, ShareConsumerEvent>)
            return is_number(fact.delivery_count);
        break;
    case Field::service:
    case Field::contains:
        if constexpr (std::is_same_v<Fact, ServiceRequest>)
            return wanted.field == Field::service ? fact.service == wanted.text
                                                  : request_contains(fact.text, wanted.text);
        break;
    case Field::api:
    case Field::client_id:
        if constexpr (requires { fact.api; })
            return (wanted.field == Field::api ? fact.api : fact.client_id) == wanted.text;
        break;
    }
    return std::nullopt;
}

template <class Agrees>
auto Occurrence::match_fields(Agrees const& field_agrees) const -> Match
{
    Match match{true};
    for (Wanted const& wanted : where_) {
        std::optional<bool> const agreement = field_agrees(wanted);
        if (!agreement)
            return {false, field_names.at(static_cast<std::size_t>(wanted.field))};
        match.is_match = match.is_match && *agreement;
    }
    return match;
}

auto Occurrence::match(Observation const& fact, Names const& names) const -> Match
{
    bool const is_meant = std::any_of(facts_.begin(), facts_.end(), [&](Meant const& meant) {
        return fact.index() == meant.kind && (meant.only == nullptr || meant.only(fact));
    });
    if (!is_meant)
        return {};
    return match_fields([&](Wanted const& wanted) {
        return visit([&](auto const& is) { return agrees(is, wanted, names); }, fact);
    });
}

auto Occurrence::match(WorldEvent const& event) const -> Match
{
    if (event_ != event.kind)
        return {};
    return match_fields([&](Wanted const& wanted) -> std::optional<bool> {
        if (wanted.field == Field::client)
            return wanted.text == event.process;
        if (wanted.field == Field::broker)
            return event.broker != no_broker && wanted.number == event.broker.value;
        return std::nullopt;
    });
}

}  // namespace odradek::kafka
