#include "tools/real/timeline/real_lives.h"

#include <nlohmann/json.hpp>

#include "model/cluster/process.h"
#include "tools/real/workloads/client_orders.h"

namespace odradek::cli {

RealLives::RealLives(kafka::Scenario const& scenario, Cast const& cast, Actors& processes)
    : scenario_(scenario),
      cast_(cast),
      processes_(processes),
      of_(cast.situation().engine.node_count())
{
    for (std::uint32_t w = 0; w < scenario.workloads.size(); ++w)
        cast.roster().for_each_of(w, [&](kafka::Roster::Client const& client, std::int32_t number) {
            of_[client.node.value].workload = w;
            of_[client.node.value].number = number;
        });
    for (kafka::NodeId const node : cast.roster().controllers())
        of_[node.value].is_out = scenario.cluster.zookeeper.has_value();
}

void RealLives::begin()
{
    for (kafka::Roster::Client const& client : cast_.roster().plans())
        if (!client.later)
            start(client.node);
}

bool RealLives::is_running(kafka::NodeId node)
{
    Life const& life = of_[node.value];
    return life.number < 0 ? processes_.is_running(cast_.name(node)) : life.runs;
}

void RealLives::let_up(kafka::NodeId node)
{
    if (of_[node.value].held_down != 0)
        --of_[node.value].held_down;
}

bool RealLives::kill(kafka::NodeId node)
{
    if (!is_running(node))
        return false;
    Life& life = of_[node.value];
    life.stopping = true;
    if (life.number < 0)
        processes_.crash(cast_.name(node));
    else {
        processes_.kill_client(cast_.name(node), [&life](nlohmann::json const&) {
            life.runs = false;
            life.stopping = false;
        });
    }
    return true;
}

void RealLives::shut_down(kafka::NodeId node)
{
    Life& life = of_[node.value];
    if (!is_running(node) || life.stopping)
        return;
    life.stopping = true;
    if (life.number < 0)
        processes_.shut_down(cast_.name(node));
    else
        processes_.order(stop_order(cast_.name(node)), [&life](nlohmann::json const&) {
            life.runs = false;
            life.stopping = false;
        });
}

RealLives::Start RealLives::start(kafka::NodeId node, std::optional<kafka::KafkaVersion> version)
{
    Life& life = of_[node.value];
    if (life.held_down != 0 || life.is_out)
        return Start::no;
    if (is_running(node))
        return life.stopping ? Start::when_it_has_stopped : Start::no;
    life.stopping = false;
    if (life.number < 0)
        processes_.start(cast_.name(node), version);
    else {
        life.runs = true;
        processes_.order(start_order(scenario_, scenario_.workloads[life.workload], life.number),
                         {});
    }
    return Start::yes;
}

void RealLives::pause(kafka::NodeId node)
{
    if (++of_[node.value].held_still == 1)
        processes_.pause(cast_.name(node));
}

void RealLives::resume(kafka::NodeId node)
{
    Life& life = of_[node.value];
    if (life.held_still != 0 && --life.held_still == 0)
        go_on(node);
}

void RealLives::resume_for_good(kafka::NodeId node)
{
    if (of_[node.value].held_still != 0)
        go_on(node);
    of_[node.value].held_still = 0;
}

void RealLives::go_on(kafka::NodeId node) { processes_.resume(cast_.name(node)); }

}  // namespace odradek::cli
