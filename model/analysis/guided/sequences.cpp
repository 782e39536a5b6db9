#include "model/analysis/guided/sequences.h"

#include <array>
#include <utility>

#include "model/analysis/guided/targets.h"
#include "model/cluster/faults/chaos_budget.h"

namespace odradek::kafka::guided {

using namespace sim::literals;

namespace {

class SequenceBuilder {
public:
    using enum MoveKind;

    SequenceBuilder(sim::Instant at, Focus const& focus, Situation const& cluster, Random& random)
        : at_(at),
          focus_(focus),
          roster_(cluster.roster),
          random_(random),
          targets_{cluster, focus_, random},
          session_(broker_session_timeout_of(cluster.scenario))
    {
        focus_.partition = targets_.partition();
        leader_ = targets_.leader_of(focus_.partition);
        followers_ = without(targets_.replicas_of(focus_.partition), leader_);
        follower_ = targets_.one_of(followers_);
    }

    std::vector<MoveRequest> take() { return std::move(requests_); }

    // A server is replaced, and its messages arrive after those of its successor.
    void zombie_server()
    {
        bool const is_focused = focus_.node && roster_.is_server(*focus_.node);
        Nodes const server =
            is_focused && random_.percent(60) ? Nodes{*focus_.node} : targets_.server();
        Nodes recipients = without(roster_.servers(), server);
        if (random_.percent(60))
            recipients = targets_.one_of(recipients);
        sim::Duration const absence = beyond_session();
        add({hold, late_messages}, absence + random_.between(1_s, 10_s), server, recipients);
        if (random_.percent(50))  // A change gives the server more to send.
            add({reassign, shutdown}, short_duration(), follower_);
        at_ = at_ + short_duration();
        add({cut, cut, pause}, absence, server, roster_.quorum());
    }

    // A client's request is delayed or unanswered, and the client retries or is replaced.
    void zombie_client()
    {
        Nodes const client = targets_.client();
        if (client.empty())
            return;
        if (random_.percent(50))
            add({late_requests}, short_duration(), client, roster_.brokers());
        else
            add({hold, cut, reset_connections}, any_length(), roster_.brokers(), client);
        at_ = at_ + short_duration();
        if (random_.percent(50))
            add({kill_client, pause}, any_length(), client);
    }

    // The leadership moves while followers lag, and may move again before they catch up.
    void failover_with_lag()
    {
        if (followers_.empty())
            return;
        Nodes const lagging = random_.percent(50) ? followers_ : follower_;
        add({cut, hold, slow_link}, random_.between(500_ms, 12_s), leader_, lagging);
        at_ = at_ + short_duration();
        add({crash, shutdown, shutdown, reassign}, beyond_session(), leader_);
        at_ = at_ + short_duration();
        Nodes const successor = targets_.one_of(followers_);
        if (random_.percent(60))
            add({crash, shutdown, pause, reassign}, any_length(), successor);
    }

    // The ISR shrinks, and then the leader fails or the assignment changes.
    void shrunken_isr()
    {
        if (followers_.empty())
            return;
        Nodes const absent = random_.percent(65) ? followers_ : follower_;
        sim::Duration const alone = beyond_session();
        add({crash, shutdown, isolate}, alone + random_.between(2_s, 24_s), absent);
        at_ = at_ + alone;
        if (random_.percent(30))
            stop_with_disk_fault(leader_);
        else
            add({crash, shutdown, power_loss, reassign}, any_length(), leader_);
    }

    // A follower returns and fails again, while its leader and the controller are out of step.
    void flapping_follower()
    {
        if (follower_.empty())
            return;
        sim::Duration const absence = any_length();
        add({cut, pause, shutdown}, absence, follower_, leader_);
        at_ = at_ + (absence - 50_ms);
        if (random_.percent(65))
            add({hold, slow_link}, any_length(), leader_, roster_.quorum());
        else
            add({hold, slow_link}, any_length(), roster_.quorum(), leader_);
        at_ = at_ + random_.between(100_ms, 3_s);
        add({crash, shutdown, power_loss, pause}, any_length(), follower_);
    }

    // A server fails again while it recovers, registers or catches up.
    void interrupted_recovery()
    {
        Nodes const server = random_.percent(50) ? leader_ : targets_.server();
        sim::Duration const absence = any_length();
        add({crash, power_loss, cut}, absence, server, roster_.quorum());
        at_ = at_ + absence;
        if (random_.percent(40))
            add({slow_link, hold}, any_length(), server, roster_.quorum());
        at_ = at_ + any_length();
        add({crash, shutdown, power_loss}, short_duration(), server);
    }

    void restart_on_faulty_disk() { stop_with_disk_fault(leader_); }

    // A new coordinator must load a recent change of its clients from the log.
    void coordinator_reload()
    {
        Nodes const clients = targets_.clients();
        Nodes const coordinator = targets_.coordinator();
        if (clients.empty() || coordinator.empty())
            return;
        add({kill_client, close_client}, random_.between(200_ms, 40_s), clients);
        at_ = at_ + random_.between(500_ms, 12_s);
        add({crash, shutdown, power_loss}, any_length(), coordinator);
    }

    // A coordinator cannot replicate its writes while its clients change.
    void stalled_coordinator()
    {
        Nodes const client = targets_.client();
        Nodes const coordinator = targets_.coordinator();
        if (client.empty() || coordinator.empty())
            return;
        add({hold, cut}, random_.between(3_s, 24_s), roster_.brokers(), coordinator);
        at_ = at_ + random_.between(50_ms, 6_s);
        add({kill_client, close_client}, random_.between(200_ms, 40_s), client);
    }

private:
    sim::Duration short_duration() { return random_.between(50_ms, 3_s); }
    sim::Duration beyond_session() { return session_ + random_.between(500_ms, 8_s); }
    sim::Duration any_length()
    {
        return random_.percent(50) ? random_.between(200_ms, 8_s) : beyond_session();
    }

    void stop_with_disk_fault(Nodes const& broker)
    {
        add({io_errors, fail_directory, fill_disk, slow_disk}, random_.between(3_s, 32_s), broker);
        at_ = at_ + short_duration();
        add({shutdown, shutdown, crash}, random_.between(1_s, 6_s), broker);
        at_ = at_ + short_duration();
        if (random_.percent(50))
            add({power_loss}, short_duration(), broker);
    }

    // Requests one of the kinds. A link fault affects the messages from `nodes` to `recipients`.
    void add(std::vector<MoveKind> const& kinds, sim::Duration length, Nodes const& nodes,
             Nodes const& recipients = {})
    {
        requests_.push_back(
            {index_of(random_.pick(kinds)), at_, length, focus_, nodes, recipients});
    }

    sim::Instant at_;
    Focus focus_;
    Roster const& roster_;
    Random& random_;
    Targets targets_;
    sim::Duration session_;
    Nodes leader_;
    Nodes followers_;
    Nodes follower_;
    std::vector<MoveRequest> requests_;
};

}  // namespace

std::vector<MoveRequest> draw_sequence(sim::Instant at, Focus const& focus,
                                       Situation const& cluster, Random& random)
{
    constexpr std::array sequences{
        &SequenceBuilder::zombie_server,          &SequenceBuilder::zombie_client,
        &SequenceBuilder::failover_with_lag,      &SequenceBuilder::shrunken_isr,
        &SequenceBuilder::flapping_follower,      &SequenceBuilder::interrupted_recovery,
        &SequenceBuilder::restart_on_faulty_disk, &SequenceBuilder::coordinator_reload,
        &SequenceBuilder::stalled_coordinator};
    std::vector<MoveRequest> requests;
    while (requests.empty()) {  // Terminates, because some sequences fit any cluster.
        SequenceBuilder builder(at, focus, cluster, random);
        (builder.*random.pick(sequences))();
        requests = builder.take();
    }
    return requests;
}

}  // namespace odradek::kafka::guided
