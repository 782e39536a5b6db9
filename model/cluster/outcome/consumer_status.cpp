#include "model/cluster/outcome/consumer_status.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "model/client/share_consumer.h"
#include "model/cluster/outcome/results.h"
#include "model/cluster/process.h"
#include "model/scenario/conditions/needs.h"
#include "model/scenario/extensions.h"
#include "model/scenario/named_subject.h"

namespace odradek::kafka {

namespace {

using namespace sim::literals;

// The coordinator's view of a group.
struct CoordinatedGroup {
    bool is_settled{true};
    std::set<std::string> members;
    sim::Duration session_timeout;  // With KIP-848, the broker sets it.
};

std::map<std::string, CoordinatedGroup> coordinated_groups(Situation const& cluster)
{
    std::map<std::string, CoordinatedGroup> groups;
    auto const add = [&](std::string const& id, auto const& group) {
        groups[id].is_settled = is_settled(group.state());
        for (auto const& [name, member] : group.members())
            groups[id].members.insert(name);
    };
    auto const topic = cluster.image().topic(consumer_offsets_topic_name);
    for (NodeId const node : cluster.roster.brokers()) {
        Broker const& broker = *cluster.engine.process(node).as<Broker>();
        if (!topic || !cluster.engine.running(node))
            continue;
        for (auto const& entry : broker.groups().shards().entries()) {
            auto const* const state = cluster.image().partition({topic->id(), entry.partition});
            if (state == nullptr || state->leader != broker.id())
                continue;
            for (auto const& [id, group] : entry.shard.groups)
                add(id, group);
            for (auto const& [id, group] : entry.shard.consumer_groups) {
                add(id, group);
                groups[id].session_timeout =
                    resolve_group_config(broker.image().configs("group " + id),
                                         *broker.config().broker)
                        .consumer_session_timeout;
            }
        }
    }
    return groups;
}

// A recovery can take three timeouts in a row: a request times out, a JoinGroup request or its
// metadata expires, and so does the session of a dead member.
sim::Duration consumer_recovery_timeout(ConsumerConfig const& config, sim::Duration session)
{
    // AbstractCoordinator.JOIN_GROUP_TIMEOUT_LAPSE extends the timeout of a JoinGroup request.
    constexpr sim::Duration join_timeout_lapse = 5_s;
    return config.request_timeout +
           std::max(config.max_poll_interval + join_timeout_lapse,
                    std::min(config.metadata_max_age, open_ended_duration)) +
           std::max(config.session_timeout, session);
}

// A member that was too slow rejoins, and can get the same records again for ever. It is stable
// only for the start of each attempt, so it has not recovered until it finishes a poll in time.
bool repeats_slow_poll(Reader const& reader)
{
    return reader.group()->is_busy_after(reader.config().max_poll_interval);
}

FinalState::UnmetState unstable_member(Reader const& reader, bool has_died)
{
    ConsumerCoordinator const& member = *reader.group();
    std::string message =
        fmt::format("{} is not a stable member of group {}", reader.name(), member.group());
    if (has_died)
        message +=
            fmt::format(": it failed with {}, and no other member is running",
                        member.failed() ? to_string(*member.failed()) : "an exception in poll()");
    else if (std::optional<Duration> const timeout = member.pending_join_timeout())
        message += fmt::format(": it is waiting for a JoinGroup response, for up to {} (see "
                               "max.poll.interval.ms)",
                               to_string(*timeout));
    else if (repeats_slow_poll(reader))
        message += ": its previous poll exceeded max.poll.interval.ms";
    return {message};
}

// Inspects the clients of one group, or one reader.
class ConsumerInspection {
public:
    ConsumerInspection(Situation const& cluster, CoordinatedGroup coordinated)
        : cluster_(cluster), coordinated_(std::move(coordinated))
    {
    }

    void add(Roster::Client const& client);
    ConsumerStatus finish(std::string const& name);

private:
    void add_running(Reader const& reader, Workload const& workload);
    void add_position(Reader const& reader, TopicPartition id);

    Situation const& cluster_;
    CoordinatedGroup coordinated_;
    ConsumerStatus status_;
    struct Ownership {
        std::set<TopicPartition> wanted;
        std::map<TopicPartition, int> owners;
    };
    // A workload that calls assign() has its own entry. The members share the one without a name.
    std::map<std::string, Ownership> ownerships_;
    std::optional<FinalState::UnmetState> death_;
};

void ConsumerInspection::add(Roster::Client const& client)
{
    Process const& process = cluster_.engine.process(client.node);
    Workload const& workload = cluster_.workload(client);
    Reader const* const reader = process.as<Reader>();
    status_.is_group = reader == nullptr || reader->group() != nullptr;
    ConsumerConfig const config =
        reader != nullptr ? reader->config()
                          : resolve_consumer_config(cluster_.scenario.run.kafka,
                                                    std::get<ReaderWorkload>(workload.is).config);
    status_.timeout =
        std::max(status_.timeout, consumer_recovery_timeout(config, coordinated_.session_timeout));
    if (client.stop && *client.stop <= cluster_.now())
        return;
    status_.stopped_as_planned = false;
    if (!cluster_.engine.running(client.node))
        return;
    if (reader == nullptr) {
        status_.is_running = true;
        if (process.as<ShareConsumer>()->is_unstable())
            status_.instability = {fmt::format("{} is not a member of share group {}",
                                               cluster_.name(client.node),
                                               share_spec_of(workload)->group)};
        return;
    }
    // A transform workload replaces both of its clients after its producer has failed.
    Producer const* const producer = process.as<Producer>();
    bool const restarts = producer != nullptr && (producer->failed() || !producer->finished());
    if (restarts || !(reader->finished() || (status_.is_group && reader->group()->failed())))
        return add_running(*reader, workload);
    status_.has_died = true;
    if (status_.is_group)
        death_ = unstable_member(*reader, true);
}

void ConsumerInspection::add_running(Reader const& reader, Workload const& workload)
{
    status_.is_running = true;
    status_.is_processing |= reader.activity(cluster_.now()) == ConsumerActivity::processing ||
                             reader.work().handed_over();
    std::set<TopicPartition> wanted;
    for (std::string const& name : topics_read(workload, cluster_.image()))
        if (auto const topic = cluster_.image().topic(std::string_view(name)))
            for (std::int32_t i = 0; i < topic->partition_count(); ++i)
                wanted.insert({topic->id(), i});
    ConsumerCoordinator const* const member = reader.group();
    if (member == nullptr) {
        auto const& only = std::get<ReaderWorkload>(workload.is).partitions;
        for (TopicPartition const id : wanted)
            if (only.empty() || std::ranges::count(only, id.partition) != 0)
                add_position(reader, id);
        return;
    }
    bool const assigns = assigns_partitions(workload);
    bool const is_member = assigns || (coordinated_.members.contains(member->member_id()) &&
                                       !repeats_slow_poll(reader));
    if (!status_.instability && (reader.finished() || !member->stable() || !is_member))
        status_.instability = unstable_member(reader, false);
    Ownership& ownership = ownerships_[assigns ? workload.name : ""];
    ownership.wanted.merge(wanted);
    for (TopicPartition const id : member->assigned()) {
        ++ownership.owners[id];
        add_position(reader, id);
    }
}

void ConsumerInspection::add_position(Reader const& reader, TopicPartition id)
{
    PartitionRegistration const* const state = cluster_.image().partition(id);
    if (state == nullptr)
        return;
    std::optional<Offset> const position = reader.position(id);
    Log const* const leader = cluster_.log(state->leader, id);
    status_.lacks_position = status_.lacks_position || !position || leader == nullptr;
    status_.positions += position.value_or(Offset{0}).value;
    if (leader == nullptr || position.value_or(leader->start()) < leader->high_watermark())
        status_.lagging.push_back(id);
    if (leader == nullptr || reader.paused() || status_.backlog)
        return;
    Offset const end = reader.config().isolation_level == IsolationLevel::read_committed
                           ? leader->last_stable_offset()
                           : leader->high_watermark();
    if (std::int64_t const lag = end - position.value_or(leader->start()); lag > 0) {
        std::string const name = cluster_.names.partition(id);
        status_.backlog = {fmt::format("{} has a lag of {} on {}", reader.name(), lag, name), name};
    }
}

ConsumerStatus ConsumerInspection::finish(std::string const& name)
{
    status_.is_rebalancing = !coordinated_.is_settled;
    status_.has_died = status_.has_died && !status_.is_running;
    if (status_.has_died)
        status_.instability = death_;
    for (auto& [workload, ownership] : ownerships_)
        for (TopicPartition const id : ownership.wanted)
            if (!status_.instability && ownership.owners[id] != 1) {
                std::string const partition = cluster_.names.partition(id);
                status_.instability = {fmt::format("{} is assigned to {} members of group {}",
                                                   partition, ownership.owners[id], name),
                                       partition};
            }
    if (!status_.instability && status_.is_running && status_.is_rebalancing)
        status_.instability = {fmt::format("group {} is rebalancing", name)};
    return status_;
}

}  // namespace

std::map<std::string, ConsumerStatus> consumer_statuses(Situation const& cluster)
{
    std::map<std::string, CoordinatedGroup> groups = coordinated_groups(cluster);
    std::map<std::string, ConsumerInspection> inspections;
    for (Roster::Client const& client : cluster.roster.plans()) {
        ShareSpec const* const share = share_spec_of(cluster.workload(client));
        if (cluster.engine.incarnation(client.node) == 0 ||
            (share == nullptr && cluster.engine.process(client.node).as<Reader>() == nullptr))
            continue;
        std::string name = group_id_of(cluster.workload(client));
        if (name.empty())
            name = cluster.name(client.node);
        inspections.try_emplace(name, cluster, groups[name]).first->second.add(client);
    }
    std::map<std::string, ConsumerStatus> statuses;
    for (auto& [name, inspection] : inspections)
        statuses[name] = inspection.finish(name);
    return statuses;
}

}  // namespace odradek::kafka
