// The rows of the events of controllers, brokers and processes.
#include <algorithm>
#include <iterator>

#include "model/scenario/conditions/event_notation.h"
#include "model/scenario/sections/services.h"

namespace odradek::kafka::event_notation {

namespace {

// The resource "topic orders" is the topic orders.
bool is_resource(ConfigChanged const& change, std::string_view kind, WantedValue const& wanted)
{
    return change.resource.starts_with(kind) && change.resource.substr(kind.size()) == wanted.text;
}
bool configures_topic(ConfigChanged const& change, WantedValue const& wanted,
                      Names const& /*names*/)
{
    return is_resource(change, "topic ", wanted);
}
bool configures_group(ConfigChanged const& change, WantedValue const& wanted,
                      Names const& /*names*/)
{
    return is_resource(change, "group ", wanted);
}

Rows controller_events()
{
    auto const election = [](std::string_view name, std::string_view doc) {
        return Event<LeaderElected>(name, doc, Need::nothing, real | leadership)
            .partition()
            .field<&LeaderElected::leader>("leader", "the new one", Domain::broker)
            .epoch();
    };
    auto const reassignment_end = [](std::string_view name, std::string_view doc) {
        return Event<ReassignmentCompleted>(name, doc, Need::nothing, real).partition();
    };
    return {
        Event<BrokerRegistered>("BrokerRegistered", "the controller has registered a broker",
                                Need::nothing, real)
            .broker(),
        Event<BrokerFenced>("BrokerFenced",
                            "the controller has fenced a broker or, in ZooKeeper mode, detected "
                            "its failure",
                            Need::nothing, real)
            .broker(),
        Event<BrokerUnfenced>("BrokerUnfenced",
                              "the controller has unfenced a broker or, in ZooKeeper mode, "
                              "detected its start",
                              Need::nothing, real)
            .broker(),
        Event<BrokerUnregistered>("BrokerUnregistered",
                                  "the controller has unregistered a broker or, in ZooKeeper "
                                  "mode, detected its failure",
                                  Need::nothing, real)
            .broker(),
        election("LeaderElected", "a partition has a new leader, other than its first one"),
        election("UncleanLeaderElected",
                 "a partition has a new leader from outside its ISR and its eligible replicas")
            .only<&LeaderElected::unclean>(),
        Event<LeaderResigned>("LeaderResigned",
                              "the controller has taken a partition's leadership from a broker",
                              Need::nothing, real | leadership | reaction)
            .partition()
            .broker("the former leader")
            .leader("the new one, or -1 if there is none")
            .epoch(),
        Event<IsrShrunk>("IsrShrunk", "a replica has left a partition's ISR", Need::nothing,
                         real | leadership | reaction)
            .partition()
            .broker("the replica that left")
            .leader(),
        Event<IsrExpanded>("IsrExpanded", "a replica has joined a partition's ISR", Need::nothing,
                           real)
            .partition()
            .broker("the replica that joined")
            .leader(),
        Event<TopicCreated>("TopicCreated", "the controller has created a topic", Need::nothing,
                            real)
            .field<&TopicCreated::name>("topic", "", Domain::topic),
        Event<TopicDeleted>("TopicDeleted", "the controller has deleted a topic", Need::nothing,
                            real)
            .field<&TopicDeleted::name>("topic", "", Domain::topic),
        Event<ConfigChanged>("ConfigChanged",
                             "a key of a dynamic configuration was set or removed, also for a new "
                             "topic",
                             Need::nothing, real)
            .tested<configures_topic>("topic", "", Domain::topic)
            .tested<configures_group>("group", "with KRaft", Domain::group)
            .only_with(Need::kraft)
            .field<&ConfigChanged::key>("key", "", Domain::config_key)
            .field<&ConfigChanged::value>("value", "empty if the key was removed", Domain::text),
        Event<FeatureChanged>("FeatureChanged", "the level of a feature was finalized", Need::kraft,
                              real)
            .field<&FeatureChanged::feature>("key", "the feature", Domain::feature)
            .field<&FeatureChanged::level>("value", "its level"),
        Event<ReassignmentStarted>("ReassignmentStarted", "a partition reassignment has started",
                                   Need::nothing, real)
            .partition(),
        reassignment_end("ReassignmentCompleted", "a partition reassignment has completed")
            .only<&ReassignmentCompleted::cancelled, false>(),
        reassignment_end("ReassignmentCancelled", "a partition reassignment has been cancelled")
            .only<&ReassignmentCompleted::cancelled>(),
    };
}

Rows quorum_events()
{
    return {
        Event<VoteGranted>("VoteGranted",
                           "a node of the metadata quorum has granted a vote or a pre-vote",
                           Need::kraft)
            .voter(),
        Event<QuorumCandidacy>("QuorumCandidacy",
                               "a voter of the metadata quorum has become a candidate", Need::kraft)
            .voter(),
        Event<QuorumLeaderElected>("QuorumLeaderElected", "the metadata quorum has a new leader",
                                   Need::kraft, real | reaction)
            .voter(),
        Event<QuorumLeaderResigned>("QuorumLeaderResigned",
                                    "the leader of the metadata quorum has stepped down",
                                    Need::kraft)
            .voter(),
        Event<QuorumLeaderDeposed>(
            "QuorumLeaderDeposed",
            "the leader of the metadata quorum has discovered a higher epoch", Need::kraft)
            .voter(),
        Event<MetadataTruncated>("MetadataTruncated", "a node has truncated its metadata log",
                                 Need::kraft)
            .node(Domain::server),
        Event<MetadataSnapshotWritten>("MetadataSnapshotWritten",
                                       "a node has written a metadata snapshot", Need::kraft)
            .node(Domain::server),
        Event<MetadataSnapshotLoaded>("MetadataSnapshotLoaded",
                                      "a node has loaded a metadata snapshot", Need::kraft)
            .node(Domain::server),
        EventRow{"StaleControllerEpoch", "a stale controller has been fenced", Need::unsupported},
    };
}

bool advances_on_leader(HighWatermarkAdvanced const& change)
{
    return change.as_leader && change.to > change.from;
}

Rows replica_events()
{
    Choices log_start_reasons = choices_up_to(LogStartReason::tiering_disabled);
    for (LogStartReason const reason :
         {LogStartReason::remote_retention, LogStartReason::first_remote_segment,
          LogStartReason::tiering_disabled})
        log_start_reasons[std::to_underlying(reason)].need = Need::tiered_storage;
    return {
        Event<BecameLeader>("BecameLeader", "a broker leads a partition in a new leader epoch")
            .replica()
            .epoch(),
        Event<BecameFollower>("BecameFollower",
                              "a broker follows a partition in a new leader epoch")
            .replica()
            .leader()
            .epoch(),
        Event<RecordsAppended>("RecordsAppended", "a replica has appended a batch", Need::nothing,
                               real)
            .replica(),
        Event<HighWatermarkAdvanced>("HighWatermarkAdvanced",
                                     "a leader's high watermark has advanced")
            .only<advances_on_leader>()
            .replica()
            .epoch(),
        Event<LogTruncated>("LogTruncated", "a replica has truncated or emptied its log",
                            Need::nothing, real)
            .replica(),
        Event<LogCompacted>("LogCompacted", "a replica has compacted a range of its log").replica(),
        Event<LogRecovered>("LogRecovered", "a broker has loaded a log at startup", Need::nothing,
                            reaction)
            .replica(),
        Event<AppendFailed>("AppendFailed",
                            "an append has failed, completely or partially, with a disk error")
            .replica(),
        Event<LogFlushed>("LogFlushed", "a flush has advanced a log's recovery point").replica(),
        Event<SegmentDeleted>("SegmentDeleted", "retention has deleted a segment")
            .replica()
            .choice<&SegmentDeleted::reason>("reason", "", choices_up_to(DeletionReason::time)),
        Event<LogStartRaised>("LogStartRaised",
                              "a log start offset has advanced, other than by local retention")
            .replica()
            .epoch()
            .choice<&LogStartRaised::reason>("reason", "", log_start_reasons),
        Event<ReplicaDeleted>(
            "ReplicaDeleted",
            "a broker has removed a replica after a topic deletion or reassignment", Need::nothing,
            real)
            .replica(),
        Event<LogDirectoryFailed>("LogDirectoryFailed",
                                  "one of a broker's log directories has failed", Need::nothing,
                                  reaction)
            .broker(),
        Event<ReplicaMoveChanged>("ReplicaMoveChanged",
                                  "a move between log directories has a new state",
                                  Need::log_directories)
            .replica()
            .choice<&ReplicaMoveChanged::state>("state", "", choices_up_to(MoveState::failed)),
        Event<CoordinatorLoaded>("CoordinatorLoaded",
                                 "a coordinator has loaded a partition of its internal topic")
            .partition(Domain::internal_topic)
            .broker(),
    };
}

template <RemoteSegmentChanged::Step step>
Event<RemoteSegmentChanged> remote_event(std::string_view name, std::string_view doc)
{
    return Event<RemoteSegmentChanged>(name, doc, Need::tiered_storage)
        .only<&RemoteSegmentChanged::step, step>()
        .replica();
}

template <class Observed, Observed::Kind kind>
Event<Observed> tier_event(std::string_view name, std::string_view doc)
{
    return Event<Observed>(name, doc, Need::tiered_storage)
        .template only<&Observed::kind, kind>()
        .replica();
}

Rows tiered_events()
{
    using enum RemoteSegmentChanged::Step;
    using enum TieredLogChanged::Kind;
    Choices expiry_reasons = choices_up_to(RemoteDeletionReason::topic_deleted);
    return {
        remote_event<copy_started>("RemoteCopyStarted", "a leader has started to upload a segment")
            .epoch(),
        remote_event<stored>("RemoteSegmentStored", "the remote store has received a segment"),
        remote_event<copy_failed>("RemoteCopyFailed", "an upload has failed or was interrupted"),
        remote_event<expired>("RemoteSegmentExpired",
                              "a broker has decided to delete a remote segment")
            .epoch()
            .choice<&RemoteSegmentChanged::reason>("reason", "", expiry_reasons),
        remote_event<removed>("RemoteSegmentDeleted", "the remote store has deleted a segment"),
        tier_event<TieredLogChanged, local_segment_deleted>(
            "LocalSegmentDeleted", "local retention has deleted a segment of a tiered replica"),
        tier_event<TieredLogChanged, rebuild_started>(
            "ReplicaRebuildStarted", "a follower has emptied its log to skip the remote records"),
        tier_event<TieredLogChanged, rebuild_failed>(
            "ReplicaRebuildFailed",
            "a follower has failed to rebuild its state from remote storage"),
        tier_event<TieredLogChanged, rebuild_finished>(
            "ReplicaRebuilt", "a follower has rebuilt its state from remote storage"),
        tier_event<RemoteRead, RemoteRead::Kind::served>(
            "RemoteReadServed", "a broker has served a fetch from remote storage"),
        tier_event<RemoteRead, RemoteRead::Kind::timed_out>(
            "RemoteReadTimedOut", "a remote read has exceeded remote.fetch.max.wait.ms"),
    };
}

bool contains_text(ServiceRequest const& request, WantedValue const& wanted, Names const& /*names*/)
{
    return request_contains(request.text, wanted.text);
}

Rows process_events()
{
    using enum WorldEvent::Kind;
    auto const process = [](std::string_view name, std::string_view doc, unsigned traits) {
        return Event<WorldEvent>(name, doc, Need::nothing, traits)
            .field<&WorldEvent::process>("client", "any process, such as controller-0 or shop[0]",
                                         Domain::process)
            .broker();
    };
    auto const request = [](std::string_view name, std::string_view doc) {
        return Event<ExternalRequest>(name, doc, Need::external_client, EventRow::of_request)
            .broker()
            .client()
            .field<&ExternalRequest::api>("api", "such as EndTxn", Domain::text)
            .field<&ExternalRequest::client_id>("clientId", "", Domain::text);
    };
    auto const call = [](std::string_view name, std::string_view doc) {
        return Event<ServiceRequest>(name, doc, Need::external_client, EventRow::of_request)
            .client()
            .field<&ServiceRequest::service>("service", "or the program", Domain::text)
            .tested<contains_text>("contains", "text in the request, in any case", Domain::text);
    };
    return {
        process("ProcessCrashed",
                "a step or a supervisor has killed a process, or a server has halted itself", real)
            .only<&WorldEvent::kind, process_crashed>(),
        process("ProcessStarted",
                "a process has restarted, or a step has started it for the first time", real)
            .only<&WorldEvent::kind, process_started>(),
        process("PowerLost", "a host has lost power", 0).only<&WorldEvent::kind, power_lost>(),
        request("RequestReceived", "a broker has started to process a request of a real client")
            .only<&ExternalRequest::responded, false>(),
        request("ResponseSent", "a broker has responded to a real client")
            .only<&ExternalRequest::responded>(),
        call("ServiceRequestReceived", "a service or program has received bytes from a client")
            .only<&ServiceRequest::responded, false>(),
        call("ServiceResponseSent", "a service or program has begun to respond to a client")
            .only<&ServiceRequest::responded>(),
    };
}

}  // namespace

Rows server_events()
{
    Rows rows;
    for (auto const part :
         {controller_events, quorum_events, replica_events, tiered_events, process_events})
        std::ranges::move(part(), std::back_inserter(rows));
    return rows;
}

}  // namespace odradek::kafka::event_notation
