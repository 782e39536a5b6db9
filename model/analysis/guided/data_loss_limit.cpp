#include "model/analysis/guided/data_loss_limit.h"

#include <algorithm>

#include "model/base/protocol/internal_topics.h"
#include "model/cluster/faults/chaos_budget.h"
#include "model/cluster/steps/selection.h"
#include "model/kafka/controller/decision.h"
#include "model/kafka/replica/partition.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka::guided {

namespace {

// The controller cannot tell an unclean stop from a power loss, and removes the broker from the
// ELR. A shutdown is unclean too if it is still waiting for the controller or the disk at the
// restart.
bool may_stop_uncleanly(Action const& action)
{
    if (auto const* const disk = std::get_if<DiskDetails>(&action.with))
        return disk->write_errors != Probability{} || disk->fsync_errors != Probability{};
    Verb const verb = action.verb;
    return discards_data(verb) || verb == Verb::crash || verb == Verb::restart ||
           verb == Verb::shutdown || verb == Verb::disk_fail || verb == Verb::disk_full;
}

bool has_full_isrs(Situation const& cluster)
{
    bool full = true;
    cluster.image().for_each_partition([&](TopicPartition, PartitionRegistration const& partition) {
        full = full && partition.has_leader() && partition.isr.size() == partition.replicas.size();
    });
    return full;
}

// Each lost ShareFetch response is a delivery attempt. Repeated resets exhaust the delivery limit
// within milliseconds, and Kafka then drops the records by design (KIP-932).
bool resets_share_consumer(Move const& move, Situation const& cluster)
{
    auto const* const link = std::get_if<LinkDetails>(&move.action.with);
    return link != nullptr && link->is.reset &&
           std::ranges::any_of(move.impact.touched, [&](NodeId node) {
               auto const client = cluster.roster.client_number(node);
               return client &&
                      share_spec_of(cluster.workload(cluster.roster.plans()[*client])) != nullptr;
           });
}

// Whether a data loss must be the only server fault at its time. It need not be if the ELR protects
// every partition, or if a user topic is unsafe anyway, with a minimum ISR of 1.
bool needs_exclusive_loss(Situation const& cluster, bool timeline_stops_brokers)
{
    MetadataImage const& image = cluster.image();
    std::int32_t const by_default =
        resolve_controller_config(cluster.scenario.run.kafka,
                                  cluster.scenario.cluster.config_of_controller(0))
            .min_insync_replicas;
    bool is_protected = image.feature(elr_feature) > 0 && !timeline_stops_brokers;
    bool has_unsafe_topic = false;
    image.for_each_partition([&](TopicPartition id, PartitionRegistration const& partition) {
        std::string const name = image.topic(id.topic)->name();
        // In ZooKeeper mode, only the brokers know a topic's configuration.
        Partition const* const leader = cluster.replica(partition.leader, id);
        std::int32_t const fallback = cluster.scenario.cluster.zookeeper && leader != nullptr
                                          ? leader->topic().min_insync_replicas
                                          : by_default;
        if (effective_min_isr(image, fallback, name, partition.replicas.size()) < 2) {
            is_protected = false;
            has_unsafe_topic = has_unsafe_topic || !is_system_topic(name);
        }
    });
    return !is_protected && !has_unsafe_topic;
}

}  // namespace

// One session to fence a broker, and one for a failover of the controller.
DataLossLimit::DataLossLimit(Cluster const& baseline)
    : recovery_time_(broker_session_timeout_of(baseline.scenario()) * 2)
{
    Situation const cluster = baseline.situation();
    sim::Chance unused(0);
    bool stops_brokers = false;
    for (Deed const& applied : baseline.deeds()) {
        Sides sides;
        for (Selector const& side : applied.action.between)
            sides.push_back(Selection().resolve(side, cluster, unused));
        auto const nodes = Selection().resolve(applied.action.target, cluster, unused);
        Verb const verb = applied.action.verb;
        Move step{applied.at, applied.action,
                  impact_of(applied.action, nodes, sides, cluster.roster)};
        stops_brokers = stops_brokers || may_stop_uncleanly(applied.action) ||
                        verb == Verb::clean_restart || verb == Verb::rolling_restart;
        // One stopped broker and one data loss leave a third replica intact.
        if (discards_data(verb) || !sides.empty() || step.impact.impaired.size() > 1)
            timeline_.push_back(std::move(step));
    }
    is_exclusive_ = needs_exclusive_loss(cluster, stops_brokers);
}

bool DataLossLimit::endangers(Move const& fault, Move const& loss, Roster const& roster) const
{
    std::vector<NodeId> const& victims = loss.impact.touched;
    if (!discards_data(loss.action.verb) || fault.action.verb == Verb::remote_store ||
        std::none_of(victims.begin(), victims.end(),
                     [&](NodeId node) { return roster.is_broker(node); }))
        return false;
    // A further stop of the same broker cannot make it the last in-sync replica.
    Verb const verb = fault.action.verb;
    if (victims.size() == 1 && fault.impact.touched == victims &&
        (verb == Verb::crash || verb == Verb::shutdown))
        return false;
    return std::any_of(fault.impact.touched.begin(), fault.impact.touched.end(), [&](NodeId node) {
        return is_exclusive_ ? roster.is_server(node)
                             : may_stop_uncleanly(fault.action) && roster.is_broker(node) &&
                                   std::count(victims.begin(), victims.end(), node) == 0;
    });
}

// DeleteRecords waits only for the replicas on live brokers (KIP-107). Later faults are allowed.
bool DataLossLimit::disturbs_deletion(Move const& fault, Move const& deletion,
                                      Roster const& roster) const
{
    constexpr sim::Duration propagation_time{2'000'000'000};
    return deletion.action.verb == Verb::delete_records &&
           fault.at < deletion.at + propagation_time &&
           deletion.at < fault.end() + recovery_time_ &&
           std::ranges::any_of(
               fault.impact.touched, [&](NodeId node) { return roster.is_server(node); });
}

bool DataLossLimit::allows(Move const& move, std::vector<Move> const& earlier,
                           Situation const& cluster) const
{
    if (resets_share_consumer(move, cluster) ||
        (move.action.verb == Verb::delete_records && !has_full_isrs(cluster)))
        return false;
    auto const conflicts = [&](Move const& other) {
        if (disturbs_deletion(move, other, cluster.roster) ||
            disturbs_deletion(other, move, cluster.roster))
            return true;
        if (!endangers(move, other, cluster.roster) && !endangers(other, move, cluster.roster))
            return false;
        if (other.at > move.at)
            return other.at < move.end() + recovery_time_;
        return move.at < other.end() + recovery_time_ || !has_full_isrs(cluster);
    };
    return std::none_of(earlier.begin(), earlier.end(), conflicts) &&
           std::none_of(timeline_.begin(), timeline_.end(), conflicts);
}

}  // namespace odradek::kafka::guided
