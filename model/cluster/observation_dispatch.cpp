// Dispatches the observations of processes to checkers, metrics, triggers and the trace. Only a
// triggered step changes the run.

#include <algorithm>
#include <type_traits>
#include <utility>

#include "model/base/observations/any.h"
#include "model/base/words/broker.h"
#include "model/base/words/connection.h"
#include "model/cluster/action_wiring.h"
#include "model/cluster/figures/metrics.h"
#include "model/cluster/making/stored_topics.h"
#include "model/cluster/making/workload_clients.h"
#include "model/cluster/outcome/deciding_settings.h"

namespace odradek::kafka {

template <class Type, class... Types>
static constexpr bool is_one_of_types = (std::is_same_v<Type, Types> || ...);

// Whether the observation describes a committed metadata record. A new quorum leader commits and
// reports its predecessor's last records again.
static bool describes_metadata_record(Observation const& observation)
{
    return visit(
        [](auto const& observed) {
            using Type = std::decay_t<decltype(observed)>;
            return is_one_of_types<Type, BrokerRegistered, BrokerFenced, BrokerUnfenced,
                                   BrokerUnregistered, TopicCreated, TopicDeleted, ConfigChanged,
                                   FeatureChanged, ReassignmentStarted, ReassignmentCompleted,
                                   PartitionChanged>;
        },
        observation);
}

// A scripted application can go on after a fatal error.
static bool has_stopped_consumer(ClientError const& error, Process const& client, sim::Instant now)
{
    Reader const* const reader = client.as<Reader>();
    return error.fatal && error.call == "poll" && reader != nullptr &&
           reader->activity(now) == ConsumerActivity::closing;
}

void Cluster::listen(Listener listener, sim::Telling telling)
{
    ear_.listener = std::move(listener);
    engine_->listen(ear_.listener ? telling : sim::Telling::nothing);
}

void Cluster::tell(std::string node, std::string what, std::vector<sim::Note> const& notes)
{
    if (!ear_.listener)
        return;
    std::vector<std::string> lines;
    for (sim::Note const& note : notes)
        lines.push_back(note.line);
    sim::Event const& event = engine_->last().event;
    ear_.listener({event.seq, sim::cause_of(event), now(), std::move(node), std::move(what),
                   std::move(lines)});
}

void Cluster::Parts::reevaluate_outages(Situation const& cluster)
{
    figures.outages().reevaluate(cluster, links, [this](TopicPartition id) {
        if (MetricChanges* const changes = metrics.changes())
            changes->add({MetricChanges::Kind::outage, id});
        if (delays)
            delays->on_outage(id);
    });
}

// Sampling is not an event. Each sample is taken before the first event that follows its time.
void Cluster::look_before_next_event(sim::Instant limit)
{
    auto const is_due = [&](std::optional<sim::Instant> at) {
        return at && *at <= limit && !engine_->has_event_until(*at);
    };
    OutageFigures& outages = parts_->figures.outages();
    if (outages.has_changes())
        parts_->reevaluate_outages(situation());
    while (is_due(outages.next_expiry())) {
        outages.expire();
        parts_->reevaluate_outages(situation());
    }
    while (is_due(parts_->measures.next_look()))
        parts_->measures.look(*parts_->measures.next_look(), [&](MetricBound const& bound) {
            return reading(bound, situation(), parts_->figures);
        });
    while (is_due(parts_->steps.watches.next_sample()))
        parts_->steps.watches.sample(*parts_->steps.watches.next_sample(), metrics());
    while (is_due(parts_->properties.next_sample()))
        parts_->properties.check(*this, parts_->current_metrics(situation()),
                                 *parts_->properties.next_sample());
    while (is_due(parts_->figures.next_sample())) {
        parts_->saturation.sample(*parts_->figures.next_sample(), situation());
        parts_->figures.sample(*parts_->figures.next_sample(), situation());
    }
    while (is_due(parts_->backlogs.next_sample()))
        parts_->backlogs.sample(situation(), parts_->figures);
}

// A live run advances the clock between events, and its replay does not. Both take each sample with
// the clock at the sample's time, so that they measure the same.
void Cluster::advance_through_samples(sim::Instant limit)
{
    for (sim::Instant next = now(); next <= limit;) {
        if (next > now())
            engine_->advance_to(next);
        look_before_next_event(next);
        next = sim::Instant::never();
        for (std::optional<sim::Instant> const at :
             {parts_->figures.outages().next_expiry(), parts_->measures.next_look(),
              parts_->steps.watches.next_sample(), parts_->figures.next_sample(),
              parts_->backlogs.next_sample(), parts_->properties.next_sample()})
            next = std::min(next, at.value_or(next));
        if (next >= engine_->next_time())
            return;
    }
}

// In KRaft mode, an event on any controller can change the committed metadata. In ZooKeeper mode,
// only an event on a broker that is, or just was, the active controller can.
bool Cluster::may_change_metadata(NodeId node)
{
    bool const in_quorum = roster_.is_in_quorum(node);
    if (!in_quorum && !scenario_->cluster.zookeeper)
        return false;
    bool const was_active = parts_->active_controller == node;
    bool const is_active =
        engine_->running(node) && situation().controllers().considers_itself_active(node);
    if (is_active != was_active)
        parts_->active_controller = situation().controllers().active();
    if (is_active != was_active || (is_active && scenario_->cluster.zookeeper))
        parts_->availability.has_controller(now(),
                                            situation().controllers().has_working_controller());
    return is_active || was_active || (in_quorum && !scenario_->cluster.zookeeper);
}

// Traces the connections that a server did not accept, because no process reports them.
void Cluster::tell_unheard()
{
    for (sim::Network::Unheard const& attempt : std::exchange(engine_->network().unheard(), {}))
        tell(engine_->name_of_node(attempt.server), "accept",
             {attempt.waits ? words_of(words::ConnectionNotAccepted{attempt.client, attempt.open},
                                       engine_->who())
                            : words_of(words::ConnectionRejected{attempt.client, attempt.open},
                                       engine_->who())});
}

// Applies configuration changes to the machine, and handles heap exhaustion. This can call or crash
// the process, so it must be the last step in handling an event.
void Cluster::keep_machine(NodeId node)
{
    std::vector<sim::RequestId> const closed =
        parts_->machine_updater.update(*engine_, node, *scenario_, roster_);
    if (!closed.empty())
        engine_->call(node, "closes connections", [&](Process&, Env const&, Out& out) {
            for (sim::RequestId const& connection : closed)
                out.hang_up(connection);
        });
    if (!parts_->machine_updater.ran_out_of_memory(*engine_, node))
        return;
    MachineSpec const* const spec =
        scenario_->cluster.machine_of_broker(roster_.broker_id(node).value);
    bool const exits = spec != nullptr && spec->exit_on_out_of_memory;
    tell(engine_->name_of_node(node), "heap",
         {words_of(words::OutOfMemory{exits}, engine_->who())});
    parts_->incidents.ran_out_of_memory(node, exits, situation());
    if (!exits)
        return;
    disturb();
    engine_->crash(node);
    keep_halt(node);
    parts_->figures.outages().disturbed(now());
    restart_after_exit(node);
}

void Cluster::restart_after_exit(NodeId node)
{
    // A server that exits after all faults are healed is restarted, as its host would do.
    if (healed_ && parts_->steps.restarts.is_taking_down(node))
        return;
    if (healed_ && !parts_->steps.processes[node].supervision.stops_for_probe)
        Actions(*this).lifecycle.start_later(node, sim::Duration{1'000'000'000});
    else if (auto const line = Actions(*this).processes.supervisor().exited(node))
        tell(engine_->name_of_node(node), "supervisor", {*line});
}

void Cluster::after_event()
{
    if (!engine_->network().unheard().empty())
        tell_unheard();
    sim::Happening const& last = engine_->last();
    if (!last.to_process)
        return;
    NodeId const node = last.node;
    if (MetricChanges* const changes = parts_->metrics.changes())
        changes->after_input(node, situation());
    bool has_new_metadata = false;
    if (may_change_metadata(node)) {
        ++parts_->metadata_turn;
        has_new_metadata = parts_->last_metadata.update(node, situation());
    }
    if (!engine_->exit_reason().empty())
        parts_->incidents.announce_exit(node, std::exchange(engine_->exit_reason(), {}));
    if (!engine_->running(node) && parts_->steps.processes[node].stopping)
        parts_->incidents.stopped(node, situation());
    if (!engine_->running(node) && !parts_->steps.processes[node].stopping &&
        roster_.is_server(node)) {
        keep_halt(node);
        // An operator would notice the failed metadata copy and restart the controller.
        auto const& supervisor = scenario_->cluster.supervisor;
        if (!healed_ && !(supervisor && supervisor->restart) &&
            engine_->process(node).as<KRaftMigrationDriver>() != nullptr)
            Actions(*this).lifecycle.start_later(node, sim::Duration{5'000'000'000});
    }
    if (!engine_->running(node) && roster_.is_broker(node))
        parts_->figures.outages().disturbed(now());
    if (gateway_)
        gateway_->translate_observations(gateway_world());
    // With ZooKeeper, a change can take effect in a later event than the one that reports it.
    if (!engine_->observations().empty() || has_new_metadata)
        give_observations(node);
    if (has_new_metadata)
        parts_->measures.follow_metadata(
            [&](MetricBound const& bound) { return reading(bound, situation(), parts_->figures); });
    if (!engine_->notes().empty())
        tell(engine_->name_of_node(node), last.what, engine_->notes());
    // In ZooKeeper mode, no observation signals that a broker has learned of the others.
    if (scenario_->cluster.zookeeper) {
        start_admin_when_ready();
        if (auto const* const server = engine_->process(node).as<KafkaServer>();
            server != nullptr && !server->startup_failure().empty())
            parts_->incidents.retried_startup(node, std::string{server->startup_failure()},
                                              situation());
    }
    if (parts_->waiting.any_for(node))
        Actions(*this).clients.send_queued(node);
    if (node == roster_.admin())
        parts_->operators.record_responses(admin(), parts_->steps.applied);
    if (node == roster_.admin() && parts_->operators.has_pending_resets())
        Actions(*this).clients.advance_offset_resets();
    if (!engine_->running(node) && roster_.is_server(node))
        restart_after_exit(node);
    if (engine_->machine(node) != nullptr && engine_->running(node))
        keep_machine(node);
}

// Records that a server halted itself.
void Cluster::keep_halt(NodeId node)
{
    ++result_.process_halts;
    parts_->metrics.invalidate();
    parts_->incidents.halted(node, situation());
    parts_->speaker = node;
    pass_event(WorldEvent{WorldEvent::Kind::process_crashed, name(node), broker_id(node)});
    check_conditions();
}

// Dispatches the observations that the node emitted in the last event.
void Cluster::give_observations(NodeId node)
{
    std::vector<Observation> const& observations = engine_->observations();
    Parts& parts = *parts_;
    sim::Instant const time = engine_->now();
    parts.speaker = node;
    bool is_repeated = false;
    Offset committed_to;
    bool changes_gauges = false;
    for (Observation const& observation : observations) {
        if (MetricChanges* const changes = parts.metrics.changes())
            changes->observe(observation);
        if (auto const* committed = get_if<MetadataCommitted>(&observation)) {
            is_repeated = committed->to <= parts.metadata_reported_until;
            parts.metadata_reported_until = std::max(parts.metadata_reported_until, committed->to);
            committed_to = committed->to;
        } else if (is_repeated && describes_metadata_record(observation)) {
            // A quorum that has lost its metadata uses the offsets again, for other topics.
            auto const* const topic = get_if<TopicCreated>(&observation);
            if (topic == nullptr ||
                std::ranges::count(names_.topic_ids(topic->name), topic->topic) != 0)
                continue;
            is_repeated = false;
            parts.metadata_reported_until = committed_to;
        }
        if (scenario_->cluster.zookeeper && parts.duplicates.is_duplicate(observation))
            continue;
        if (auto const* created = get_if<TopicCreated>(&observation)) {
            judges();  // Check the buffered observations with the old names.
            if (names_.topic_ids(created->name).empty() && result_.inconclusive_because.empty())
                result_.inconclusive_because =
                    announce_stored_topic(*created, situation(), judges());
            names_.add_topic(created->topic, created->name);
            if (names_.topic_ids(created->name).size() > 1)
                parts.figures.outages().disturbed(time);
        }
        if (auto const* deleted = get_if<TopicDeleted>(&observation))
            allow_recreation(*engine_, roster_, deleted->name);
        changes_gauges = changes_gauges || holds_alternative<PartitionChanged>(observation) ||
                         holds_alternative<BrokerFenced>(observation) ||
                         holds_alternative<BrokerUnfenced>(observation);
        if (holds_alternative<BrokerUnfenced>(observation))
            start_admin_when_ready();
        if (auto const* failed = get_if<LogDirectoryFailed>(&observation);
            failed != nullptr && engine_->running(node))
            parts.incidents.lost_directory(node, failed->directory, situation());
        if (auto const* share = get_if<ShareConsumerEvent>(&observation);
            share != nullptr && share->kind == ShareConsumerEvent::Kind::crashed &&
            !parts.steps.processes[node].stopping &&
            situation().workload(roster_.plans()[share->client]).on_crash == OnCrash::restart)
            Actions(*this).lifecycle.start_later(node, sim::Duration{1'000'000'000});
        if (holds_alternative<ClientFinished>(observation) && parts.links.any())
            parts.figures.outages().disturbed(time);
        // A consumer that a fatal error stops revokes no partitions, and can take 30 s to close.
        if (auto const* error = get_if<ClientError>(&observation);
            error != nullptr && has_stopped_consumer(*error, engine_->process(node), time))
            parts.figures.gone(time, error->client);
        if (auto const* rejection = get_if<ProduceError>(&observation))
            record_rejection(rejection->error, rejection->partition.topic, situation(),
                             parts.figures.limits());
        if (!gateway_ || !parts.figures.observe_external(time, observation, names_))
            parts.figures.see(time, observation);
        parts.backlogs.observe(observation);
        parts.availability.see(time, observation);
        if (parts.delays)
            parts.delays->observe(observation, situation());
        if (!parts.steps.scalings.all().empty())
            parts.steps.scalings.observe(time, observation);
        docket_.add(node, observation, *engine_, names_);
        for (auto& monitor : parts.figures.monitors())
            monitor->see(
                {time, engine_->last().event.seq, &engine_->name_of_node(node), observation}, node,
                situation(), judges());
        if (ear_.of_facts)
            ear_.of_facts(
                {time, engine_->last().event.seq, &engine_->name_of_node(node), observation});
        pass_event(observation);
        for (Observation const& event : parts.derived.derive(time, observation)) {
            if (parts.delays)
                parts.delays->observe_derived(event);
            pass_event(event);
        }
    }
    if (changes_gauges)
        parts.measures.follow_metadata(
            [&](MetricBound const& bound) { return reading(bound, situation(), parts.figures); });
    check_conditions();
}

void Cluster::happened(WorldEvent const& event)
{
    parts_->speaker = broker_node(event.broker);
    if (parts_->speaker)
        parts_->incidents.forget_exit(*parts_->speaker);
    ++parts_->metadata_turn;
    parts_->metrics.invalidate();
    parts_->figures.outages().disturbed(now());
    if (event.kind != WorldEvent::Kind::process_started) {
        parts_->active_controller = situation().controllers().active();
        parts_->availability.has_controller(now(),
                                            situation().controllers().has_working_controller());
    }
    pass_event(event);
    check_conditions();
}

void Cluster::pass_event(Observation const& event)
{
    count_event(event, result_);
    parts_->steps.watches.see(event, names_);
    if (!parts_->properties.empty())
        parts_->properties.see(event, *this);
    if (parts_->ambushes.any())
        parts_->ambushes.see(event, names_, now());
}

void Cluster::check_conditions()
{
    if (!parts_->properties.empty())
        parts_->properties.check(*this, parts_->current_metrics(situation()), now());
    if (parts_->ambushes.any())
        parts_->ambushes.spring(engine_->agenda(), engine_->chance(), parts_->steps.script,
                                {roster_, parts_->speaker}, metrics());
    if (!parts_->steps.watches.is_quiet())
        parts_->steps.watches.check(engine_->agenda(), parts_->steps.script,
                                    {roster_, parts_->speaker}, metrics());
}

void Cluster::start_admin_when_ready()
{
    if (engine_->incarnation(roster_.admin()) != 0)
        return;
    // In ZooKeeper mode, the controller's broker responds from its metadata cache.
    std::optional<NodeId> const controller = situation().controllers().active();
    if (scenario_->cluster.zookeeper && !controller)
        return;
    BrokerList const registered =
        scenario_->cluster.zookeeper ? engine_->process(*controller).as<Broker>()->image().brokers()
                                     : image().brokers();
    bool const ready = registered.size() == situation().present_brokers().size() &&
                       std::all_of(registered.begin(), registered.end(),
                                   [](BrokerRegistration const& broker) { return !broker.fenced; });
    if (ready)
        engine_->start(roster_.admin());
}

}  // namespace odradek::kafka
