#include "tools/cli/real/timeline/real_processes.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/scenario/extensions.h"
#include "tools/cli/real/measurement/migration_log.h"
#include "tools/cli/real/servers/kafka_locator.h"
#include "tools/cli/real/workloads/client_commands.h"

namespace odradek::cli {

// Called before any server starts.
RealProcesses::Releases RealProcesses::find_others(kafka::Scenario const& scenario)
{
    Releases others;
    for (kafka::Step const& step : scenario.timeline) {
        auto const* restart = std::get_if<kafka::CleanRestartDetails>(&step.action.with);
        if (restart == nullptr || !restart->kafka || *restart->kafka == scenario.run.kafka ||
            others.contains(*restart->kafka))
            continue;
        KafkaHome const& other =
            others.emplace(*restart->kafka, find_kafka_of(*restart->kafka)).first->second;
        fmt::print(stderr, "odradek: the upgrade to {} uses Kafka release {}\n",
                   to_string(other.version), other.release);
        if (kafka::uses_tiered_storage(scenario))
            store_class_path(other);
    }
    return others;
}

RealProcesses::RealProcesses(Servers& servers, Releases const& others, Clients& clients,
                             RelayNetwork& relays, Journal& journal, RealClock const& clock)
    : servers_(servers),
      others_(others),
      clients_(clients),
      relays_(relays),
      journal_(journal),
      clock_(clock)
{
}

bool RealProcesses::is_running(std::string const& server) { return servers_.is_running(server); }
bool RealProcesses::is_ready(std::string const& server) { return servers_.is_ready(server); }

void RealProcesses::crash(std::string const& server)
{
    journal_.crashed(clock_.now(), server);
    servers_.crash(server);
    starting_.erase(server);
}

void RealProcesses::shut_down(std::string const& server) { servers_.shut_down(server); }

void RealProcesses::start(std::string const& server, std::optional<kafka::KafkaVersion> version)
{
    starting_[server] = clock_.now();
    if (auto const changed = to_start_with_.extract(server))
        migrated_.push_back({clock_.now(), server, changed.mapped()});
    auto const other = version ? others_.find(*version) : others_.end();
    servers_.start(server, other == others_.end() ? nullptr : &other->second);
}

Voter RealProcesses::voter(std::string const& controller)
{
    return {servers_.node_id(controller), servers_.metadata_directory(controller),
            servers_.controller_port(controller)};
}

void RealProcesses::migrate(std::string const& server, MetadataFrom from)
{
    servers_.migrate(server, from);
    to_start_with_.insert_or_assign(server, from);
}

void RealProcesses::is_back(std::string const& server)
{
    migrated_.push_back({clock_.now(), server, std::nullopt});
}

bool RealProcesses::is_in_dual_write()
{
    std::vector<std::string> const& names = servers_.names();
    return std::any_of(names.begin(), names.end(), [this](std::string const& name) {
        std::vector<DriverEntry> const entries =
            servers_.is_broker(name) || !servers_.is_running(name)
                ? std::vector<DriverEntry>{}
                : driver_entries(servers_.log_file(name), 0);
        return !entries.empty() &&
               entries.back().states.now == kafka::MigrationDriverState::dual_write;
    });
}

void RealProcesses::delete_znodes(std::vector<std::string> const& paths)
{
    servers_.delete_znodes(paths);
}

MigrationHistory RealProcesses::migration(std::int64_t zero_ms) const
{
    struct Entered {
        std::string controller;
        DriverEntry entry;
    };
    std::vector<Entered> entered;
    for (std::string const& name : servers_.names())
        if (!servers_.is_broker(name))
            for (DriverEntry const& entry : driver_entries(servers_.log_file(name), zero_ms))
                entered.push_back({name, entry});
    std::stable_sort(entered.begin(), entered.end(),
                     [](Entered const& a, Entered const& b) { return a.entry.at < b.entry.at; });
    MigrationHistory course;
    auto next = entered.begin();
    auto const enter_until = [&](sim::Instant at) {
        for (; next != entered.end() && next->entry.at <= at; ++next)
            course.enters(next->entry.at, next->controller, next->entry.states);
    };
    for (Migrated const& one : migrated_) {
        enter_until(one.at);
        if (one.starts_with)
            course.starts(one.at, one.server, *one.starts_with);
        else
            course.is_back(one.at, one.server);
    }
    enter_until(sim::Instant::never());
    return course;
}

void RealProcesses::stop_flushing(std::string const& server)
{
    unflushed_.begin(server, servers_.log_dirs(server));
}

void RealProcesses::flush_again(std::string const& server) { unflushed_.end(server); }

std::vector<std::string> RealProcesses::lose_unflushed(std::string const& server,
                                                       kafka::PowerLoss model, std::uint64_t seed)
{
    return unflushed_.lose_power(server, model, seed);
}

bool RealProcesses::is_server(std::string const& process) const
{
    std::vector<std::string> const& names = servers_.names();
    return std::find(names.begin(), names.end(), process) != names.end();
}

void RealProcesses::pause(std::string const& process)
{
    is_server(process) ? servers_.pause(process) : clients_.pause(process);
}

void RealProcesses::resume(std::string const& process)
{
    is_server(process) ? servers_.resume(process) : clients_.resume(process);
}

void RealProcesses::kill_client(std::string const& client, Answer then)
{
    journal_.crashed(clock_.now(), client);
    relays_.disconnect(client);
    order(kill_command(client), [this, client, then](nlohmann::json const& answer) {
        relays_.allow_reconnect(client);
        if (then)
            then(answer);
    });
}

void RealProcesses::order(nlohmann::json order, Answer then)
{
    std::int64_t const number = clients_.send(std::move(order));
    if (then)
        awaited_.emplace(number, std::move(then));
}

std::vector<nlohmann::json> RealProcesses::heard()
{
    std::vector<nlohmann::json> facts;
    for (nlohmann::json& said : clients_.take_output()) {
        auto const answer = said.find("answer");
        if (answer == said.end()) {
            facts.push_back(std::move(said));
            continue;
        }
        if (auto awaited = awaited_.extract(answer->get<std::int64_t>()))
            awaited.mapped()(said);
    }
    return facts;
}

bool RealProcesses::all_serve(std::vector<std::string> const& removed)
{
    std::vector<std::string> const& names = servers_.names();
    return std::all_of(names.begin(), names.end(), [&](std::string const& name) {
        return !servers_.was_started(name) || servers_.is_ready(name) ||
               std::ranges::count(removed, name) != 0;
    });
}

void RealProcesses::look()
{
    for (auto at = starting_.begin(); at != starting_.end();) {
        if (!servers_.is_ready(at->first)) {
            ++at;
            continue;
        }
        starts_.push_back({at->first, at->second, clock_.now() - at->second});
        at = starting_.erase(at);
    }
}

}  // namespace odradek::cli
