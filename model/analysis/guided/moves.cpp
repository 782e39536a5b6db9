#include "model/analysis/guided/moves.h"

#include <algorithm>
#include <array>

#include "model/analysis/guided/targets.h"
#include "model/base/config/client_config.h"
#include "model/base/protocol/internal_topics.h"
#include "model/cluster/deed.h"
#include "model/cluster/process.h"
#include "model/cluster/steps/selection.h"
#include "model/kafka/replica/partition.h"
#include "model/scenario/extensions.h"

namespace odradek::kafka::guided {

using namespace sim::literals;

namespace {

sim::Duration request_timeout(Workload const& workload, KafkaVersion version)
{
    if (auto const* const reader = std::get_if<ReaderWorkload>(&workload.is))
        return resolve_consumer_config(version, reader->config).request_timeout;
    if (auto const* const transform = std::get_if<TransformWorkload>(&workload.is))
        return resolve_producer_config(version, transform->producer_config).request_timeout;
    return resolve_producer_config(version, std::get<ProducerWorkload>(workload.is).config)
        .request_timeout;
}

class MoveBuilder {
public:
    using Result = std::optional<Move>;

    MoveBuilder(MoveRequest const& request, Situation const& cluster, Random& random)
        : request_(request),
          at_(request.at),
          remaining_(sim::Instant{} + cluster.scenario.run.duration - at_),
          length_(std::min(request.length, remaining_)),
          cluster_(cluster),
          random_(random),
          targets_{cluster, request.focus, random}
    {
    }

    // -- Processes

    Result crash() { return on_nodes(Verb::crash, targets_.servers()); }
    Result shutdown() { return on_nodes(Verb::shutdown, targets_.servers()); }
    Result pause() { return on_nodes(Verb::pause, targets_.process()); }
    Result kill_client() { return on_nodes(Verb::kill_client, targets_.clients()); }
    Result close_client() { return on_nodes(Verb::shutdown, targets_.clients()); }

    // The wall clock jumps, and jumps back when the fault ends.
    Result step_clock()
    {
        sim::Duration const step = random_.between(500_ms, 8_s);
        action_.with = ClockDetails{.step = random_.percent(50) ? step : -step};
        return on_nodes(Verb::clock, targets_.server());
    }

    // -- Network

    Result isolate() { return on_nodes(Verb::isolate, targets_.process()); }
    Result cut() { return on_link(Verb::partition, random_.percent(65)); }
    Result hold() { return on_link(Verb::hold, false); }

    Result slow_link()
    {
        action_.with = LinkDetails{{.latency = delay(random_.between(100_ms, 3_s))}};
        return on_link(Verb::link, random_.percent(40));
    }

    // A few messages arrive after their sender has given up and used a new connection.
    Result late_messages()
    {
        sim::Duration const latency = std::exchange(length_, random_.between(30_ms, 500_ms));
        action_.with = LinkDetails{{.latency = delay(latency)}};
        return on_link(Verb::link, false);
    }

    // Delays a few of a client's requests, by a time that fits its timeout.
    Result late_requests()
    {
        Nodes const client = requested_or(targets_.client());
        if (client.empty())
            return std::nullopt;
        Roster const& roster = cluster_.roster;
        sim::Duration const timeout =
            request_timeout(cluster_.workload(roster.plans()[*roster.client_number(client[0])]),
                            cluster_.scenario.run.kafka);
        length_ = std::min(length_, random_.between(20_ms, 400_ms));
        action_.with = LinkDetails{{.latency = delay(timeout + random_.between(50_ms, 3_s))}};
        return between(Verb::link,
                       {client, random_.percent(50) ? roster.brokers() : targets_.broker()});
    }

    // A replica misses or delays some records, or some responses to its fetches.
    Result disturb_replication()
    {
        Verb const verb = random_.pick(std::array{Verb::partition, Verb::hold, Verb::link});
        if (verb == Verb::link)
            action_.with = LinkDetails{{.latency = delay(random_.between(200_ms, 2_s))}};
        return between(verb, targets_.replication_link());
    }

    // A broker learns of the next changes late, and all at once.
    Result stale_metadata()
    {
        Nodes const broker = targets_.broker();
        return between(Verb::hold, {without(cluster_.roster.quorum(), broker), broker});
    }

    Result reset_connections()
    {
        action_.with =
            LinkDetails{{.reset = Probability{random_.percent(65) ? 1'000'000'000 : 200'000'000}}};
        return on_link(Verb::link, random_.percent(50));
    }

    // -- Disks

    Result power_loss()
    {
        action_.with = PowerLossDetails{random_.pick(std::array{
            PowerLoss::lose_unsynced, PowerLoss::lose_random_unsynced, PowerLoss::torn_tail})};
        return on_nodes(Verb::power_loss, targets_.servers());
    }

    Result wipe_disk() { return on_nodes(Verb::disk_wipe, targets_.broker()); }

    Result slow_disk()
    {
        action_.with = random_.percent(60)
                           ? DiskDetails{.stall = true}
                           : DiskDetails{.is = {.fsync = delay(random_.between(50_ms, 2_s))}};
        return on_nodes(Verb::disk, targets_.server());
    }

    // A failure in the middle of an append, a flush or a shutdown leaves files that disagree.
    Result io_errors()
    {
        DiskDetails details;
        Probability const rate{random_.percent(50) ? 1'000'000'000 : 300'000'000};
        (random_.percent(50) ? details.write_errors : details.fsync_errors) = rate;
        details.files = random_.pick(
            std::array{"", "", ".log", "index", ".txnindex", ".snapshot", "checkpoint"});
        action_.with = details;
        return on_nodes(Verb::disk, targets_.broker());
    }

    // The append that fills the disk may be written in part.
    Result fill_disk()
    {
        auto const free_bytes = static_cast<std::int64_t>(random_.below(2000));
        action_.with = DiskFullDetails{free_bytes, random_.percent(70)};
        return on_nodes(Verb::disk_full, targets_.broker());
    }

    Result fail_directory()
    {
        NodeId const node = requested_or(targets_.broker()).front();
        std::size_t const count =
            cluster_.engine.process(node).as<Broker>()->replicas().directories().all().size();
        if (count > 1)
            action_.target.terms.push_back(
                {.kind = SelectorKind::directory,
                 .directory = static_cast<std::int32_t>(random_.below(count))});
        else if (random_.percent(70))
            return std::nullopt;  // The broker would just halt, much as in a crash.
        return on_nodes(Verb::disk_fail, {node});
    }

    // -- Operator actions

    Result elect_leaders()
    {
        return cluster_.image().imbalanced().empty()
                   ? std::nullopt
                   : operate(Verb::elect_leaders, ElectLeadersDetails{});
    }

    // Keeps the replication factor, and the number of replicas in each rack.
    Result reassign()
    {
        std::optional<TopicPartition> const id = targets_.partition();
        if (!id)
            return std::nullopt;
        PartitionRegistration const& partition = *cluster_.image().partition(*id);
        std::string const topic = cluster_.image().topic(id->topic)->name();
        if (!is_declared(topic))
            return std::nullopt;
        if (partition.reassigning() && random_.percent(50))
            return operate(Verb::reassign, ReassignDetails{{}, topic, id->partition, true});
        std::vector<std::int32_t> replicas;
        for (BrokerId const replica : partition.replicas)
            if (std::count(partition.adding.begin(), partition.adding.end(), replica) == 0)
                replicas.push_back(replica.value);
        if (replicas.empty())
            return std::nullopt;
        std::vector<std::int32_t> const before = replicas;
        ClusterSpec const& spec = cluster_.scenario.cluster;
        for (BrokerRegistration const& broker : cluster_.image().brokers()) {
            std::int32_t& replaced = replicas[random_.below(replicas.size())];
            if (!partition.has_replica(broker.id) && random_.percent(70) &&
                spec.rack_of_broker(replaced) == spec.rack_of_broker(broker.id.value))
                replaced = broker.id.value;
        }
        std::swap(replicas.front(), replicas[random_.below(replicas.size())]);
        if (replicas == before)
            return std::nullopt;
        return operate(Verb::reassign, ReassignDetails{{{topic, id->partition, replicas}}});
    }

    Result delete_records()
    {
        std::optional<TopicPartition> const id = targets_.partition();
        if (!id)
            return std::nullopt;
        std::string const topic = cluster_.image().topic(id->topic)->name();
        Partition const* const leader =
            cluster_.replica(cluster_.image().partition(*id)->leader, *id);
        if (!is_declared(topic) || is_system_topic(topic) || leader == nullptr ||
            !leader->topic().cleanup_policy.deletes ||
            leader->log().high_watermark() <= leader->log().start())
            return std::nullopt;
        DeleteRecordsDetails details{.topic = topic, .partitions = {id->partition}};
        std::int64_t const end = leader->log().high_watermark().value;
        if (random_.percent(50))
            details.before =
                end - static_cast<std::int64_t>(random_.below(end - leader->log().start().value));
        return operate(Verb::delete_records, details);
    }

    // -- Optional features

    Result store_fault()
    {
        RemoteStoreDetails details;
        details.stall = random_.percent(25);
        details.outage = !details.stall;
        if (random_.percent(30))
            details.operations = {
                random_.pick(std::array{RemoteOperation::copy, RemoteOperation::fetch,
                                        RemoteOperation::fetch_index, RemoteOperation::remove})};
        action_.with = details;
        return on_nodes(Verb::remote_store,
                        random_.percent(70) ? cluster_.roster.brokers() : targets_.broker());
    }

    Result move_replica()
    {
        std::optional<TopicPartition> const id = targets_.partition();
        NodeId const node = targets_.broker().front();
        Broker const& broker = *cluster_.engine.process(node).as<Broker>();
        LogDirs const& dirs = broker.replicas().directories();
        Partition const* const replica = id ? broker.replicas().partition(*id) : nullptr;
        if (replica == nullptr || !cluster_.engine.running(node) || dirs.any_offline())
            return std::nullopt;
        std::string const topic = cluster_.image().topic(id->topic)->name();
        auto const to = static_cast<std::uint32_t>(random_.below(dirs.all().size()));
        // A move to the current directory cancels the move in progress.
        if (!is_declared(topic) || dirs[to].is_cordoned(*broker.config().broker) ||
            (to == replica->log().files().directory && !replica->move().cleaning_paused))
            return std::nullopt;
        return operate(Verb::move_replica,
                       MoveReplicaDetails{topic, id->partition, broker.id().value,
                                          static_cast<std::int32_t>(to), std::nullopt});
    }

    Result stall_or_fill_directory()
    {
        NodeId const node = targets_.broker().front();
        Broker const& broker = *cluster_.engine.process(node).as<Broker>();
        auto const index =
            static_cast<std::int32_t>(random_.below(broker.replicas().directories().all().size()));
        if (cluster_.scenario.storage.of_directory(broker.id().value, index).empty())
            return std::nullopt;
        action_.target.terms.push_back({.kind = SelectorKind::directory, .directory = index});
        bool const stalls = random_.percent(60);
        action_.with = stalls ? Details{DiskDetails{.stall = true}} : Details{DiskFullDetails{}};
        return on_nodes(stalls ? Verb::disk : Verb::disk_full, {node});
    }

    // -- The scenario's own faults

    Result chaos_fault(std::size_t index)
    {
        static constexpr sim::Site duration_site("guided.duration");
        sim::Chance chance(random_.next());
        action_ = cluster_.scenario.chaos->faults[index].action;
        if (action_.lasts)
            action_.lasts = DurationSpec::constant(std::clamp(
                chance.sample(duration_site, 0, action_.lasts->distribution()), 1_ns, remaining_));
        bool const is_for_client = action_.verb == Verb::kill_client ||
                                   action_.verb == Verb::bounce || action_.verb == Verb::seek;
        Nodes const there = is_for_client ? targets_.client() : targets_.server();
        if (there.empty())
            return std::nullopt;
        Result move;
        // A random selector gets several chances to choose the preferred target.
        for (int attempt = 0; attempt < 4; ++attempt) {
            Selection selection(0, there.front());
            Nodes const nodes = selection.resolve(action_.target, cluster_, chance);
            Sides sides;
            for (Selector const& side : action_.between)
                sides.push_back(selection.resolve(side, cluster_, chance));
            move = resolved(nodes, sides);
            if (!move || (move->action.target.empty() && !action_.target.empty()))
                return std::nullopt;
            if (without(there, move->impact.touched).empty())
                break;
        }
        move->chaos_fault = index;
        return move;
    }

private:
    // A scenario file cannot name other topics in a step.
    bool is_declared(std::string const& name) const
    {
        std::vector<Topic> const& topics = cluster_.scenario.topics;
        return std::any_of(topics.begin(), topics.end(),
                           [&](Topic const& topic) { return topic.name == name; });
    }

    // Healing does not speed up a message or flush that is in flight, so the fault ends earlier.
    DurationSpec delay(sim::Duration wanted)
    {
        sim::Duration const drawn = std::min(wanted, remaining_ / 2);
        length_ = std::min(length_, remaining_ - drawn);
        return DurationSpec::constant(drawn);
    }

    Nodes requested_or(Nodes const& drawn) const
    {
        return request_.nodes.empty() ? drawn : cluster_.present(request_.nodes);
    }

    Result on_nodes(Verb verb, Nodes const& drawn)
    {
        Nodes nodes = requested_or(drawn);
        std::erase_if(nodes, [&](NodeId node) {
            return cluster_.roster.client_number(node) && !cluster_.engine.running(node);
        });
        action_.verb = verb;
        action_.lasts = DurationSpec::constant(length_);
        return nodes.empty() ? std::nullopt : resolved(nodes, {});
    }

    Result on_link(Verb verb, bool symmetric) { return between(verb, targets_.link(), symmetric); }

    Result between(Verb verb, Sides sides, bool symmetric = false)
    {
        if (!request_.recipients.empty()) {
            sides = {cluster_.present(request_.nodes), cluster_.present(request_.recipients)};
            std::size_t const larger = sides[0].size() > sides[1].size() ? 0 : 1;
            sides[larger] = without(sides[larger], sides[1 - larger]);
        }
        action_.verb = verb;
        action_.symmetric = symmetric;
        action_.lasts = DurationSpec::constant(length_);
        return resolved({}, sides);
    }

    Result operate(Verb verb, Details details) const
    {
        return Move{at_, {.verb = verb, .with = std::move(details)}, {}};
    }

    Result resolved(Nodes const& nodes, Sides const& sides) const
    {
        Move move{at_, as_done(action_, nodes, sides, cluster_),
                  impact_of(action_, nodes, sides, cluster_.roster)};
        for (Selector const& side : move.action.between)
            if (side.empty())
                return std::nullopt;
        return move;
    }

    MoveRequest const& request_;
    sim::Instant at_;
    sim::Duration remaining_;
    sim::Duration length_;
    Situation const& cluster_;
    Random& random_;
    Targets targets_;
    Action action_;
};

struct BuiltInMove {
    MoveKind kind;
    MoveBuilder::Result (MoveBuilder::*build)();
    std::uint64_t weight;
    std::uint64_t rapid_weight;
    bool joins_chaos{false};                    // It is also used beside the scenario's own faults.
    bool (*applies)(Scenario const&){nullptr};  // Null: to every scenario.
};

constexpr std::array<BuiltInMove, 27> built_in_moves{{
    {MoveKind::crash, &MoveBuilder::crash, 16, 10},
    {MoveKind::shutdown, &MoveBuilder::shutdown, 10, 10},
    {MoveKind::pause, &MoveBuilder::pause, 12, 4},
    {MoveKind::kill_client, &MoveBuilder::kill_client, 8, 5},
    {MoveKind::close_client, &MoveBuilder::close_client, 2, 1},
    {MoveKind::step_clock, &MoveBuilder::step_clock, 3, 0},
    {MoveKind::isolate, &MoveBuilder::isolate, 4, 1},
    {MoveKind::cut, &MoveBuilder::cut, 14, 3},
    {MoveKind::hold, &MoveBuilder::hold, 5, 2},
    {MoveKind::slow_link, &MoveBuilder::slow_link, 7, 2},
    {MoveKind::late_messages, &MoveBuilder::late_messages, 12, 3},
    {MoveKind::late_requests, &MoveBuilder::late_requests, 6, 5},
    {MoveKind::disturb_replication, &MoveBuilder::disturb_replication, 6, 36},
    {MoveKind::stale_metadata, &MoveBuilder::stale_metadata, 3, 10},
    {MoveKind::reset_connections, &MoveBuilder::reset_connections, 5, 1},
    {MoveKind::power_loss, &MoveBuilder::power_loss, 8, 3},
    {MoveKind::wipe_disk, &MoveBuilder::wipe_disk, 3, 0},
    {MoveKind::slow_disk, &MoveBuilder::slow_disk, 4, 2},
    {MoveKind::io_errors, &MoveBuilder::io_errors, 5, 1},
    {MoveKind::fill_disk, &MoveBuilder::fill_disk, 3, 0},
    {MoveKind::fail_directory, &MoveBuilder::fail_directory, 5, 1},
    {MoveKind::elect_leaders, &MoveBuilder::elect_leaders, 5, 10, true},
    {MoveKind::reassign, &MoveBuilder::reassign, 8, 36, true},
    {MoveKind::delete_records, &MoveBuilder::delete_records, 1, 0},
    {MoveKind::store_fault, &MoveBuilder::store_fault, 16, 6, false, uses_tiered_storage},
    {MoveKind::move_replica, &MoveBuilder::move_replica, 16, 16, false, tracks_log_directories},
    {MoveKind::stall_or_fill_directory, &MoveBuilder::stall_or_fill_directory, 5, 2, false,
     tracks_log_directories},
}};
static_assert(std::ranges::is_sorted(built_in_moves, {}, &BuiltInMove::kind) &&
              index_of(built_in_moves.back().kind) + 1 == built_in_moves.size());

}  // namespace

std::vector<std::uint64_t> move_weights(Scenario const& searched, Pace pace)
{
    constexpr std::uint64_t chaos_fault_weight = 10;
    std::size_t const faults = searched.chaos ? searched.chaos->faults.size() : 0;
    std::vector<std::uint64_t> weights;
    for (BuiltInMove const& move : built_in_moves) {
        bool const applies = move.applies == nullptr || move.applies(searched);
        std::uint64_t const weight = pace == Pace::rapid ? move.rapid_weight : move.weight;
        weights.push_back(applies && (faults == 0 || move.joins_chaos) ? weight : 0);
    }
    weights.resize(weights.size() + faults, chaos_fault_weight);
    return weights;
}

std::optional<Move> draw_move(MoveRequest const& request, Situation const& cluster, Random& random)
{
    if (!request.nodes.empty() && cluster.present(request.nodes).empty())
        return std::nullopt;
    MoveBuilder builder(request, cluster, random);
    return request.kind < built_in_moves.size()
               ? (builder.*built_in_moves[request.kind].build)()
               : builder.chaos_fault(request.kind - built_in_moves.size());
}

}  // namespace odradek::kafka::guided
