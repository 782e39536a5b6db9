#include "model/cluster/actions/simulated/strimzi_roller.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/base/config/server_config.h"
#include "model/kafka/controller/decision.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka {

namespace {

constexpr int strimzi_attempts = 10;
constexpr sim::Duration strimzi_first_retry{250'000'000};
constexpr sim::Duration strimzi_operation_timeout{300'000'000'000};
constexpr sim::Duration strimzi_reconciliation_interval{120'000'000'000};

std::string min_isr_obstacle(BrokerId broker, Situation const& cluster)
{
    Scenario const& scenario = cluster.scenario;
    MetadataImage const& image = cluster.image();
    std::int32_t const by_default =
        resolve_controller_config(scenario.run.kafka,
                                  scenario.cluster.config_of_broker(broker.value))
            .min_insync_replicas;
    std::string found;
    image.for_each_partition([&](TopicPartition id, PartitionRegistration const& partition) {
        auto const topic = image.topic(id.topic);
        if (!found.empty() || !topic || !partition.has_replica(broker))
            return;
        // In ZooKeeper mode, only the brokers know a topic's configuration.
        Partition const* const leader =
            scenario.cluster.zookeeper ? cluster.replica(partition.leader, id) : nullptr;
        std::int32_t const min_isr =
            leader != nullptr
                ? leader->topic().min_insync_replicas
                : effective_min_isr(image, by_default, topic->name(), partition.replicas.size());
        auto const others = std::count_if(partition.isr.begin(), partition.isr.end(),
                                          [&](BrokerId other) { return other != broker; });
        // A partition without a spare replica would block the restart forever, so it is ignored.
        if (others < min_isr && std::ssize(partition.replicas) > min_isr)
            found = fmt::format("{} has ISR {} and min.insync.replicas={}",
                                cluster.names.partition(id), sim::print(partition.isr), min_isr);
    });
    return found;
}

std::string quorum_obstacle(NodeId node, std::int32_t index, Situation const& cluster)
{
    Controllers const controllers = cluster.controllers();
    std::optional<NodeId> const leader = controllers.active();
    if (!leader || !cluster.roster.number_of(Roster::Role::controller, *leader) ||
        !controllers.has_working_controller())
        return "the quorum has no leader";
    DescribeQuorumResponse const quorum = controllers.describe_quorum();
    sim::Duration const timeout =
        resolve_quorum_config(cluster.scenario.run.kafka,
                              cluster.scenario.cluster.config_of_controller(index))
            .controller_quorum_fetch_timeout;
    auto const caught_up =
        std::count_if(quorum.voters.begin(), quorum.voters.end(), [&](auto const& voter) {
            return voter.replica.id != controllers.key_of(node).id &&
                   voter.last_caught_up != sim::Instant{} &&
                   quorum.now - voter.last_caught_up < timeout;
        });
    // One or two voters cannot keep a majority, and are restarted all the same.
    auto const voters = std::ssize(quorum.voters);
    auto const needed = std::min(voters / 2 + 1, voters - 1);
    return caught_up >= needed
               ? ""
               : fmt::format("the quorum has only {} of the {} other caught-up voters it needs",
                             caught_up, needed);
}

}  // namespace

void StrimziRoller::trace(std::string line) const
{
    context.observer.trace("", "rolling-restart", {std::move(line)});
}

bool StrimziRoller::is_ready(NodeId node) const
{
    std::optional<sim::Instant> const started = states[node].supervision.started_at;
    if (context.engine.state(node) != sim::ProcessState::running || states[node].stopping ||
        (started && context.engine.now() - *started < round.details.readiness_delay))
        return false;
    Process const& process = context.engine.process(node);
    if (auto const* const lifecycle = process.as<BrokerLifecycle>();
        lifecycle != nullptr && process.as<KafkaServer>() == nullptr)
        return lifecycle->state() == BrokerLifecycle::State::running;
    Broker const* const broker = process.as<Broker>();
    return broker == nullptr || broker->serves();
}

// Its pod is in CrashLoopBackOff.
bool StrimziRoller::is_stuck(NodeId node) const
{
    Supervision const& pod = states[node].supervision;
    return pod.restart_at && pod.backoff;
}

// The operator gets the broker's state from an agent in its process.
bool StrimziRoller::recovers_logs(NodeId node) const
{
    if (context.engine.state(node) != sim::ProcessState::running)
        return false;
    Process const& process = context.engine.process(node);
    if (auto const* const server = process.as<KafkaServer>())
        return server->recovers_logs();
    auto const* const lifecycle = process.as<BrokerLifecycle>();
    return lifecycle != nullptr && lifecycle->state() == BrokerLifecycle::State::recovery;
}

// An identical pod would be stuck too, so the operator restarts neither it nor any other.
void StrimziRoller::abort_at_stuck_pod(NodeId node)
{
    round.reconciliation.obstacle =
        context.cluster.name(node) + " is in a crash loop, and its pod has the current revision";
    round.reconciliation.queue.clear();
    fail_reconciliation();
}

// Queues the remaining servers of the next role, unready ones first.
bool StrimziRoller::plan_attempts()
{
    Restarts::Reconciliation& state = round.reconciliation;
    sim::Instant const now = context.engine.now();
    if (std::exchange(state.has_failed, false)) {
        auto const elapsed = (now - round.by.at).ns / strimzi_reconciliation_interval.ns;
        state.resumes_at = round.by.at + strimzi_reconciliation_interval * (elapsed + 1);
    }
    // A new reconciliation gets no further than an unready server that needs no restart.
    if (state.resumes_at &&
        (now < *state.resumes_at || !std::all_of(
                                        state.restarted.begin(), state.restarted.end(),
                                        [this](NodeId node) { return is_ready(node); })))
        return false;
    state.resumes_at.reset();
    using Role = Roster::Role;
    for (Role const role : {Role::zookeeper, Role::controller, Role::broker}) {
        for (NodeId const node : context.cluster.roster.all(role))
            if (std::ranges::count(round.left, node) > 0) {
                state.queue.insert(is_ready(node) ? state.queue.end() : state.queue.begin(),
                                   {node, now});
            } else if (round.details.new_revision && role != Role::zookeeper && is_stuck(node) &&
                       std::ranges::count(state.restarted, node) == 0) {
                abort_at_stuck_pod(node);  // Only a manual roll skips the other servers.
                return false;
            }
        if (!state.queue.empty())
            return true;
    }
    return false;
}

std::string StrimziRoller::obstacle(Restarts::Attempt const& attempt) const
{
    context.observer.before_change();  // Parked fetches have not updated the voters' progress.
    Situation const& cluster = context.cluster;
    NodeId const node = attempt.node;
    if (recovers_logs(node))
        return "it is recovering its logs";  // Not even the last attempt forces this restart.
    if (attempt.number < strimzi_attempts) {
        if (!is_ready(node))
            return "it is not ready";
        auto const* const server = context.engine.process(node).as<zookeeper::Server>();
        bool const others_wait = !round.reconciliation.queue.empty();
        if (others_wait && server != nullptr && server->leads())
            return "the ZooKeeper leader is restarted last";
        if (others_wait && cluster.controllers().active() == node)
            return "the active controller is restarted last";
    }
    std::string reason;
    if (auto const index = cluster.roster.number_of(Roster::Role::controller, node))
        reason = quorum_obstacle(node, *index, cluster);
    if (reason.empty() && cluster.roster.is_broker(node))
        reason = min_isr_obstacle(cluster.roster.broker_id(node), cluster);
    return reason;
}

void StrimziRoller::fail_reconciliation()
{
    Restarts::Reconciliation& state = round.reconciliation;
    state.has_failed = true;
    if (state.first_failure.empty())
        state.first_failure = state.obstacle;
    trace("the reconciliation fails and will be repeated: " + state.obstacle);
}

void StrimziRoller::retry(Restarts::Attempt attempt, std::string const& reason)
{
    Restarts::Reconciliation& state = round.reconciliation;
    state.obstacle = fmt::format("{} cannot be restarted, because {}",
                                 context.cluster.name(attempt.node), reason);
    if (attempt.number == strimzi_attempts)
        return fail_reconciliation();
    trace(fmt::format("{} (attempt {} of {})", state.obstacle, attempt.number, strimzi_attempts));
    attempt.due =
        context.engine.now() + strimzi_first_retry * (std::int64_t{1} << (attempt.number - 1));
    ++attempt.number;
    state.queue.insert(std::find_if(state.queue.begin(), state.queue.end(),
                                    [&](auto const& other) { return other.due > attempt.due; }),
                       attempt);
}

bool StrimziRoller::select_next()
{
    Restarts::Reconciliation& state = round.reconciliation;
    sim::Instant const now = context.engine.now();
    if ((state.queue.empty() && !plan_attempts()) || now < state.queue.front().due)
        return false;
    Restarts::Attempt const attempt = state.queue.front();
    std::string const& name = context.cluster.name(attempt.node);
    // A stuck pod with an old revision is replaced without any check.
    bool const is_forced = !state.waiting_since && is_stuck(attempt.node);
    if (is_forced && !round.details.new_revision) {
        abort_at_stuck_pod(attempt.node);
        return false;
    }
    if (!is_forced && !is_ready(attempt.node)) {
        if (!state.waiting_since) {
            state.waiting_since = now;
            state.obstacle = name + " is not ready";
            trace("waits, because " + state.obstacle);
        }
        if (now - *state.waiting_since < strimzi_operation_timeout)
            return false;
    }
    state.waiting_since.reset();
    state.queue.erase(state.queue.begin());
    if (std::string const reason = is_forced ? "" : obstacle(attempt); !reason.empty()) {
        retry(attempt, reason);
        return false;
    }
    state.obstacle.clear();
    std::erase(round.left, attempt.node);
    round.left.insert(round.left.begin(), attempt.node);
    trace("restarts " + name);
    return true;
}

bool StrimziRoller::await_readiness()
{
    Restarts::Reconciliation& state = round.reconciliation;
    NodeId const node = round.left.front();
    sim::Instant const now = context.engine.now();
    if (is_ready(node)) {
        state.waiting_since.reset();
        state.obstacle.clear();
        state.restarted.push_back(node);
        trace(context.cluster.name(node) + " is ready");
        return true;
    }
    if (!state.waiting_since)
        state.waiting_since = now;
    if (now - *state.waiting_since >= strimzi_operation_timeout && state.obstacle.empty()) {
        state.obstacle = context.cluster.name(node) + " is not ready 5 minutes after its restart";
        state.queue.clear();
        fail_reconciliation();
    }
    return false;
}

}  // namespace odradek::kafka
