// What can be done to a cluster, to whom and when: the steps of a timeline, and what chaos draws
// from.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "model/base/versions/version.h"
#include "model/scenario/sections/calls.h"
#include "model/scenario/sections/security.h"
#include "model/scenario/terms.h"

namespace odradek::kafka {

// Each value has a row in verbs.cpp.
enum class Verb : std::uint8_t {
    crash,
    restart,
    clean_restart,
    rolling_restart,
    shutdown,
    pause,
    resume,
    power_loss,
    partition,
    isolate,
    hold,
    heal,
    link,
    disk,
    disk_full,
    disk_corrupt,
    disk_fail,
    disk_wipe,
    clock,
    kill_client,
    create_topic,
    elect_leaders,
    delete_topic,
    delete_records,
    add_partitions,
    config,
    reassign,
    update_features,
    unregister_broker,
    add_controller,
    remove_controller,
    set_workload,
    seek,
    bounce,
    reset_offsets,
    delete_offsets,
    delete_group,
    snapshot,
    note,
    migrate,
    drop_request,
    drop_response,
    remote_store,
    move_replica,
    change_password,
    grant_acl,
    revoke_acl,
    add_broker,
    decommission,
    unreachable_address,
    call,
};

std::string_view to_string(Verb verb);  // As in the file: "power-loss".

struct At {
    sim::Duration at;
    bool operator==(At const&) const = default;
};
struct Every {
    DurationSpec every;
    sim::Duration from{};                // First firing: `from`, then after each `every`.
    std::optional<sim::Duration> until;  // Nothing: the end of `duration`.
    std::optional<std::int64_t> count;

    bool operator==(Every const&) const = default;
};
struct When {
    Condition when;
    std::int64_t count{1};  // How often it may fire, each time the condition becomes true anew.

    bool operator==(When const&) const = default;
};
struct After {
    std::string step;  // Its id; counted from the end of its `for`.
    DurationSpec delay;

    bool operator==(After const&) const = default;
};
using Trigger = std::variant<At, Every, When, After>;

// `with`, one type per verb that has one.
struct NoDetails {
    bool operator==(NoDetails const&) const = default;
};
struct HealDetails {
    std::string step;  // Heal only what this step did; empty: every partition and link fault (of
                       // the target).

    bool operator==(HealDetails const&) const = default;
};
struct PowerLossDetails {
    std::optional<PowerLoss> model;  // Nothing: the disk's own.

    bool operator==(PowerLossDetails const&) const = default;
};
struct LinkDetails {
    LinkSettings is;
    bool operator==(LinkDetails const&) const = default;
};
struct AddressDetails {
    enum class From : std::uint8_t { clients, servers, all };
    enum class Failure : std::uint8_t { timeout, refused, unresolved };

    From from{From::clients};
    Failure failure{Failure::timeout};

    bool operator==(AddressDetails const&) const = default;
};
struct DiskDetails {
    DiskSettings is;
    bool stall{false};           // Nothing completes until the step ends.
    Probability fsync_errors;    // Of a flush: fails with EIO.
    Probability read_errors;     // Of a read: fails with EIO.
    Probability write_errors;    // Of a write: fails with EIO, and nothing is written.
    Probability fsync_lies;      // Of a flush: says that it is done, and nothing is durable.
    bool lose_new_files{false};  // A power loss takes new files whose directory nobody flushed.
    std::string files;           // Errors and lies are of those whose names end so; empty: of all.

    bool operator==(DiskDetails const&) const = default;
};
struct DiskCorruptDetails {
    std::int64_t bits{1};  // How many turn over, of all that is durable there.
    bool cached{false};    // The page cache hides them until power is lost.

    bool operator==(DiskCorruptDetails const&) const = default;
};
struct DiskFullDetails {
    std::int64_t free_bytes{0};  // What is left until ENOSPC.
    bool partial{false};         // The append that finds it writes what has room.

    bool operator==(DiskFullDetails const&) const = default;
};
struct ClockDetails {
    sim::Duration step{};  // Added to the clock at once ("skew"); may be negative.
    std::int64_t drift_ppm{0};
    bool freeze{false};

    bool operator==(ClockDetails const&) const = default;
};
struct CreateTopicDetails {
    Topic topic;
    bool operator==(CreateTopicDetails const&) const = default;
};
struct ElectLeadersDetails {
    bool unclean{false};                    // Else preferred.
    std::string topic;                      // Empty: every partition.
    std::optional<std::int32_t> partition;  // Nothing: every partition of the topic.

    bool operator==(ElectLeadersDetails const&) const = default;
};
struct DeleteTopicDetails {
    std::string topic;
    bool operator==(DeleteTopicDetails const&) const = default;
};
// Everything before an offset is deleted, of some partitions of a topic or of a list of them.
struct DeleteRecordsDetails {
    static constexpr std::int64_t to_high_watermark = -1;
    struct Partition {
        std::string topic;
        std::int32_t partition{0};
        std::int64_t before{to_high_watermark};

        bool operator==(Partition const&) const = default;
    };
    std::vector<Partition> list;           // As the file of kafka-delete-records has it.
    std::string topic;                     // Else this topic's,
    std::vector<std::int32_t> partitions;  // these; empty: all.
    std::int64_t before{to_high_watermark};

    bool operator==(DeleteRecordsDetails const&) const = default;
};
struct AddPartitionsDetails {
    std::string topic;
    std::int32_t partitions{0};                          // All together.
    std::vector<std::vector<std::int32_t>> assignments;  // Of the new ones; empty: placed.

    bool operator==(AddPartitionsDetails const&) const = default;
};
// Dynamic configuration of a topic, a group, a broker, or all brokers; or quotas.
struct ConfigDetails {
    std::string topic;
    std::string group;
    std::string user;                    // Of quotas; as in QuotaSpec.
    std::string client_id;               // All of these empty: of brokers.
    std::optional<std::int32_t> broker;  // Nothing: the default of every broker.
    ConfigMap set;
    ConfigMap append;  // To lists.
    ConfigMap subtract;
    std::vector<std::string> remove;

    bool operator==(ConfigDetails const&) const = default;
};
struct ReassignDetails {
    struct Partition {
        std::string topic;
        std::int32_t partition{0};
        std::vector<std::int32_t> replicas;
        // Empty, or for each replica "any" or an absolute path from its broker's log.dirs.
        std::vector<std::string> log_dirs{};

        bool operator==(Partition const&) const = default;
    };
    std::vector<Partition> partitions;      // As Kafka's reassignment file lists them.
    std::string topic;                      // Else all partitions of a topic, or all there are.
    std::optional<std::int32_t> partition;  // Or this one of the topic.
    bool cancel{false};                     // Else to brokers drawn when the step fires.

    bool operator==(ReassignDetails const&) const = default;
};
// Of add-broker and decommission.
struct ScalingDetails {
    std::vector<ReassignDetails::Partition> partitions;  // Empty: the plan is generated.
    std::optional<Bandwidth> throttle;
    bool reassign{true};
    bool force{false};

    bool operator==(ScalingDetails const&) const = default;
};
struct UpdateFeaturesDetails {
    std::map<std::string, std::int16_t> levels;
    std::string type{"upgrade"};  // Or safe-downgrade, unsafe-downgrade.

    bool operator==(UpdateFeaturesDetails const&) const = default;
};
struct UnregisterBrokerDetails {
    std::int32_t broker{0};
    bool operator==(UnregisterBrokerDetails const&) const = default;
};
struct SetWorkloadDetails {
    std::string workload;
    std::optional<Rate> rate;  // Of producers; nothing: unlimited.
    // -- Of consumers: what is said of it.
    std::optional<std::int32_t> members;  // So many from here on; the last ones come and go.
    std::optional<DurationSpec> processing;
    bool per_record{false};                // So long for each record, not for each poll.
    std::optional<bool> paused;            // pause() and resume() of all that it has.
    std::optional<std::int32_t> member{};  // Only this one works, or pauses, otherwise.

    bool operator==(SetWorkloadDetails const&) const = default;
};
struct SeekDetails {
    std::string topic;                      // Empty: every partition that it has.
    std::optional<std::int32_t> partition;  // Nothing: all of the topic.
    SeekTo to;

    bool operator==(SeekDetails const&) const = default;
};
// Clients are restarted one after the other.
struct BounceDetails {
    sim::Duration each{10'000'000'000};  // From one to the next.
    sim::Duration down{1'000'000'000};
    bool kill{false};  // Else each is closed in order.

    bool operator==(BounceDetails const&) const = default;
};
enum class RestartPolicy : std::uint8_t { in_sync, strimzi };
// Servers are shut down in order and started again: all at once, or each when the one before it is
// back in sync.
struct CleanRestartDetails {
    sim::Duration down{1'000'000'000};  // From the end of its process to the start of the next.
    std::optional<KafkaVersion> kafka;  // Which it has from then on; empty: as before.
    RestartPolicy policy{RestartPolicy::in_sync};
    sim::Duration readiness_delay{15'000'000'000};  // Only for RestartPolicy::strimzi.
    bool new_revision{true};  // The same. False: the roll does not change the pods.

    bool operator==(CleanRestartDetails const&) const = default;
};
struct ResetOffsetsDetails {
    std::string group;
    std::vector<PartitionsOfTopic> topics;  // Empty: all that it has committed.
    NewOffsets to;

    bool operator==(ResetOffsetsDetails const&) const = default;
};
struct DeleteOffsetsDetails {
    std::string group;
    std::vector<PartitionsOfTopic> topics;

    bool operator==(DeleteOffsetsDetails const&) const = default;
};
struct DeleteGroupDetails {
    std::string group;
    bool operator==(DeleteGroupDetails const&) const = default;
};
// An operator's steps from ZooKeeper to KRaft (KIP-866).
enum class MigrationStep : std::uint8_t {
    controllers,  // A quorum is started beside the cluster.
    brokers,      // One after the other is restarted, and knows of it.
    kraft,        // And once more: it reads its metadata from the log.
    finalize,     // The controllers forget ZooKeeper: there is no way back.
    back,         // Before that: the quorum is given up, and the brokers forget it.
    all,          // Each when the one before has come to its end.
};
struct MigrateDetails {
    MigrationStep step{MigrationStep::all};
    std::int32_t controllers{3};        // How many are started.
    sim::Duration down{1'000'000'000};  // From the end of a server's process to the next.
    bool leaves_migration{false};       // On the way back /migration is not deleted.

    bool operator==(MigrateDetails const&) const = default;
};
// Selects requests of clients.
struct DropDetails {
    std::string api;        // "EndTxn". Empty: the fault applies to connections between programs.
    std::string client_id;  // Empty: any.
    std::string topic;      // Produce only; empty: any.
    std::int64_t skip{0};
    std::int64_t count{1};
    bool disconnect{true};
    std::string contains{};  // Without `api`: a part of the request.

    std::string request_name() const { return api.empty() ? "service" : api; }
    bool operator==(DropDetails const&) const = default;
};
enum class RemoteOperation : std::uint8_t { copy, fetch, fetch_index, remove };
// Changes the remote store for the brokers in `target`, or for all brokers if it is empty.
struct RemoteStoreDetails {
    RemoteStoreSettings is;
    bool outage{false};                       // Every operation fails.
    bool stall{false};                        // No operation completes until the step ends.
    bool retriable{false};                    // Errors are RetriableRemoteStorageException.
    std::vector<RemoteOperation> operations;  // The affected ones; empty: all.

    bool operator==(RemoteStoreDetails const&) const = default;
};
// Moves one replica to another log directory of its broker. Unset fields are drawn when the step
// fires. A `target` restricts the brokers.
struct MoveReplicaDetails {
    std::string topic;
    std::optional<std::int32_t> partition;
    std::optional<std::int32_t> broker;
    std::optional<std::int32_t> directory;  // The index in log.dirs.
    std::optional<std::int32_t> from;       // If set, all matching replicas there are moved.

    bool operator==(MoveReplicaDetails const&) const = default;
};
struct NoteDetails {
    std::string text;
    bool operator==(NoteDetails const&) const = default;
};

using Details = std::variant<
    NoDetails, HealDetails, PowerLossDetails, LinkDetails, DiskDetails, DiskFullDetails,
    DiskCorruptDetails, ClockDetails, CreateTopicDetails, ElectLeadersDetails, DeleteTopicDetails,
    DeleteRecordsDetails, AddPartitionsDetails, ConfigDetails, ReassignDetails,
    UpdateFeaturesDetails, UnregisterBrokerDetails, SetWorkloadDetails, NoteDetails, SeekDetails,
    BounceDetails, ResetOffsetsDetails, DeleteOffsetsDetails, DeleteGroupDetails,
    CleanRestartDetails, MigrateDetails, DropDetails, RemoteStoreDetails, MoveReplicaDetails,
    ChangePasswordDetails, AclSpec, ScalingDetails, AddressDetails, CallDetails>;

// What is done to whom, for how long; shared by timeline steps and chaos faults.
struct Action {
    Verb verb{Verb::note};
    Selector target;
    std::vector<Selector>
        between;           // Of partition and link: sides cut from or changed between each other.
    bool symmetric{true};  // False: only from the first side to the others.
    std::optional<DurationSpec> lasts;  // `for`: the action is undone after it.
    Details with;

    bool operator==(Action const&) const = default;
};

struct Step {
    std::string id;  // Empty: unnamed.
    Trigger trigger;
    Action action;
    Source source;
    bool optional{false};  // It need not take effect in any run.

    bool operator==(Step const&) const = default;
};

}  // namespace odradek::kafka
