#include "tools/assess/explore/space/branches.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace odradek::cli::explore {

namespace {

struct FaultTarget {
    ServerSet servers;
    std::string rack;  // Empty: a single server.
    std::string role{};
};

std::vector<std::string> feature_roles(Server const& server, State const& state)
{
    std::vector<std::string> roles;
    for (auto const& [role, broker] : state.features.roles)
        if (broker == server.broker)
            roles.push_back(role);
    return roles;
}

std::vector<FaultTarget> fault_targets(State const& state, Faults const& earlier,
                                       FaultSpace const& space)
{
    std::vector<Server> const& servers = space.servers;
    // A standby voter matters once another voter has failed. ZooKeeper servers have no known role.
    bool const standbys = !space.prune || (state.controller && !servers[*state.controller].voter) ||
                          std::ranges::any_of(earlier, [&](Fault const& fault) {
                              return fault.targets.size() == 1 && servers[fault.targets[0]].voter;
                          });
    std::vector<FaultTarget> targets;
    for (std::int32_t const broker : state.replicas)
        targets.push_back({{space.index_of_broker(broker)}, {}});
    std::map<std::string, ServerSet> racks;
    for (std::size_t i = 0; i < servers.size(); ++i) {
        if (!std::ranges::contains(state.replicas, servers[i].broker) &&
            (state.controller == i || (standbys && servers[i].voter)))
            targets.push_back({{i}, {}});
        else if (auto const roles = feature_roles(servers[i], state);
                 !roles.empty() && !std::ranges::contains(state.replicas, servers[i].broker))
            targets.push_back({{i}, {}, roles.front()});
        racks[servers[i].rack].push_back(i);
    }
    for (auto const& [rack, members] : racks)
        if (!rack.empty() && members.size() > 1 && std::ranges::any_of(members, [&](std::size_t i) {
                return servers[i].voter ||
                       std::ranges::contains(state.replicas, servers[i].broker) ||
                       !feature_roles(servers[i], state).empty();
            }))
            targets.push_back({members, rack});
    return targets;
}

// A server that is down or paused gets no second fault, and no link is cut twice.
bool accepts_fault(std::size_t server, Fault const& fault, Faults const& earlier)
{
    return std::ranges::none_of(earlier, [&](Fault const& other) {
        return other.end() > fault.at && std::ranges::contains(other.targets, server) &&
               (!(is_cut(other.kind) || is_partial_cut(other.kind) ||
                  other.kind == FaultKind::failed_directory) ||
                other.kind == fault.kind ||
                (other.kind == FaultKind::network_cut && is_cut(fault.kind)));
    });
}

bool destroys_metadata(Faults const& faults, FaultSpace const& space)
{
    std::set<std::size_t> voters;
    for (Fault const& each : faults)
        for (std::size_t const server : each.targets)
            if (each.kind == FaultKind::lost_disk && space.servers[server].voter)
                voters.insert(server);
    return voters.size() >= space.quorum_majority();
}

// Narrows the fault to the servers that it applies to. False: there are none.
bool restrict_targets(Fault& fault, State const& state, Faults const& earlier,
                      FaultSpace const& space)
{
    if (fault.kind == FaultKind::store_outage || hits_consumer(fault.kind))
        return false;
    if (fault.kind == FaultKind::failed_directory &&
        (fault.targets.size() != 1 ||
         !state.features.directories.contains(space.servers[fault.targets[0]].broker)))
        return false;
    bool const replicas_only = fault.kind == FaultKind::replication_cut;
    auto const is_exempt = [&](std::size_t i) {
        if (fault.kind == FaultKind::response_cut)
            return state.leader < 0 || space.servers[i].broker != state.leader;
        return replicas_only && !std::ranges::contains(state.replicas, space.servers[i].broker);
    };
    std::erase_if(fault.targets, is_exempt);
    if (is_cut(fault.kind)) {
        for (std::size_t i = 0; i < space.servers.size(); ++i)
            if (!std::ranges::contains(fault.targets, i) && !is_exempt(i))
                fault.cut_from.push_back(i);
        if (fault.cut_from.empty())
            return false;
    }
    if (fault.kind == FaultKind::lost_disk) {
        Faults faults = earlier;
        faults.push_back(fault);
        // The quorum is spared, except for combined nodes with the partition's last copies.
        if (destroys_metadata(faults, space))
            std::erase_if(fault.targets, [&](std::size_t i) {
                return space.servers[i].voter &&
                       (!std::ranges::contains(state.replicas, space.servers[i].broker) ||
                        intact_copies(state, faults, space) != 0);
            });
    }
    return std::ranges::any_of(fault.targets,
                               [&](std::size_t i) { return accepts_fault(i, fault, earlier); });
}

std::string target_with_roles(FaultTarget const& target, State const& state,
                              FaultSpace const& space)
{
    std::vector<std::string> names;
    for (std::size_t const i : target.servers) {
        Server const& server = space.servers[i];
        char const* role = state.controller == i ? " (active controller)" : "";
        if (std::ranges::contains(state.replicas, server.broker))
            role = server.broker == state.leader ? " (leader)" : " (follower)";
        names.push_back(server.selector + role);
        if (!target.role.empty())
            names.back() += " (" + target.role + ")";
    }
    return target.rack.empty() ? names.front()
                               : fmt::format("rack {} [{}]", target.rack, fmt::join(names, ", "));
}

// A fault's part of canonical_form(): a letter for its kind and whether it is still active, the
// number of later faults, and a mark for an unusual duration.
std::string fault_form(Fault const& fault, State const& state, Faults const& faults)
{
    auto const later =
        std::ranges::count_if(faults, [&](Fault const& other) { return other.at > fault.at; });
    return static_cast<char>((fault.end() > state.at ? 'a' : 'p') + static_cast<int>(fault.kind)) +
           std::to_string(later) + (fault.duration == brief_fault ? "!" : "") +
           (fault.is_combined ? "" : to_string(fault.duration));
}

// Faults of the remote store and of share consumers.
void add_serverless_faults(Faults& faults, Fault const& pattern, State const& state,
                           Faults const& earlier, FaultSpace const& space)
{
    auto const add = [&](std::string const& selector, std::string const& text) {
        Fault fault = pattern;
        fault.selector = selector;
        fault.target_text = text;
        retarget(fault, state, space);
        if (std::ranges::none_of(earlier, [&](Fault const& other) {
                return other.end() > fault.at && other.targets.empty() &&
                       other.selector == fault.selector;
            }))
            faults.push_back(std::move(fault));
    };
    if (pattern.kind == FaultKind::store_outage && state.features.tiered)
        add("", "the remote store");
    if (hits_consumer(pattern.kind))
        for (std::string const& workload : state.features.share_workloads)
            add(fmt::format("client:{}[0]", workload),
                fmt::format("share consumer {}[0]", workload));
}

// A server's part of canonical_form(); empty if the server does not matter to the partition. The
// letters mean leader, in the ISR, in the ELR, other replica, and active controller.
std::string server_form(std::size_t index, State const& state, Faults const& faults,
                        Server const& server)
{
    bool const is_replica = std::ranges::contains(state.replicas, server.broker);
    std::string hosted = fmt::format("{}", fmt::join(feature_roles(server, state), ","));
    if (state.features.internal_replicas.contains(server.broker))
        hosted += state.features.internal_replicas.at(server.broker);
    bool const was_coordinator = std::ranges::any_of(faults, [&](Fault const& fault) {
        return !fault.role.empty() && std::ranges::contains(fault.targets, index);
    });
    if (!is_replica && !server.voter && state.controller != index && hosted.empty() &&
        !was_coordinator)
        return {};
    char role = '-';
    if (is_replica)
        role = server.broker == state.leader                     ? 'L'
               : std::ranges::contains(state.isr, server.broker) ? 'I'
               : std::ranges::contains(state.elr, server.broker) ? 'E'
                                                                 : 'R';
    std::string form = server.traits + hosted + '/' + role + (state.controller == index ? "A" : "");
    bool const has_recovered =
        state.isr.size() == state.replicas.size() && !state.features.has_history();
    for (Fault const& fault : faults) {
        bool const is_active = fault.end() > state.at;
        if (!std::ranges::contains(fault.targets, index) || (!is_active && has_recovered))
            continue;
        form += fault_form(fault, state, faults);
    }
    return form;
}

// A coordinator that restarts at once loads an old state, and its replacement is not yet elected.
Faults coordinator_restarts(State const& state, FaultSpace const& space)
{
    Faults faults;
    for (FaultKind const kind : {FaultKind::crash, FaultKind::power_loss})
        for (auto const& [role, broker] : state.features.roles)
            if (std::ranges::contains(space.kinds, kind)) {
                faults.push_back({kind,
                                  {0},
                                  {},
                                  {},
                                  state.moment,
                                  state.at,
                                  std::min(shortest_fault, space.duration),
                                  {},
                                  role,
                                  false});
                retarget(faults.back(), state, space);
            }
    return faults;
}

void add_other_durations(Faults& faults, State const& state, bool is_first, FaultSpace const& space)
{
    Faults const usual = faults;
    // A quick restart can hide the loss of data from the controller.
    if (space.duration > brief_fault && state.moment.kind != Moment::Kind::roll)
        for (Fault const& fault : usual)
            if (destroys_data(fault.kind) && std::ranges::any_of(fault.targets, [&](std::size_t i) {
                    return space.servers[i].broker >= 0;
                }))
                faults.emplace_back(fault).duration = brief_fault;
    if (!is_first || state.moment != Moment{Moment::Kind::acknowledgement})
        return;
    // Single faults also get a duration below every timeout, and one above every timeout.
    for (sim::Duration const duration :
         {std::min(shortest_fault, space.duration), space.longest_duration})
        for (Fault const& fault : usual)
            if (duration != fault.duration && !is_long(fault.kind)) {
                faults.emplace_back(fault).duration = duration;
                faults.back().is_combined = false;
            }
}

}  // namespace

Faults next_faults(State const& state, Faults const& earlier, FaultSpace const& space)
{
    if (state.moment.kind == Moment::Kind::writeback)
        return coordinator_restarts(state, space);
    Faults faults;
    std::vector<FaultTarget> const targets = fault_targets(state, earlier, space);
    for (FaultKind const kind : space.kinds) {
        if (state.moment.kind == Moment::Kind::roll && kind != FaultKind::power_loss)
            continue;
        Fault const pattern{kind,
                            {},
                            {},
                            {},
                            state.moment,
                            state.at,
                            is_long(kind) ? space.partial_cut_duration : space.duration};
        add_serverless_faults(faults, pattern, state, earlier, space);
        for (FaultTarget const& target : targets) {
            Fault fault = pattern;
            fault.targets = target.servers;
            fault.role = target.role;
            if (!restrict_targets(fault, state, earlier, space))
                continue;
            fault.target_text = target_with_roles({fault.targets, target.rack}, state, space);
            retarget(fault, state, space);
            faults.push_back(std::move(fault));
        }
    }
    add_other_durations(faults, state, earlier.empty(), space);
    return faults;
}

void retarget(Fault& fault, State const& state, FaultSpace const& space)
{
    FeatureState const& features = state.features;
    if (auto const host = features.roles.find(fault.role); host != features.roles.end()) {
        std::size_t const server = space.index_of_broker(host->second);
        std::ranges::replace(fault.cut_from, server, fault.targets[0]);
        fault.targets = {server};
        fault.target_text = target_with_roles({fault.targets, {}, fault.role}, state, space);
    } else if (fault.kind == FaultKind::failed_directory) {
        std::int32_t const broker = space.servers[fault.targets[0]].broker;
        if (features.directories.contains(broker))
            fault.selector =
                fmt::format("directory:{}/{}", broker, features.directories.at(broker));
    } else if (std::string const holder = "client:" + features.lock_holder;
               hits_consumer(fault.kind) &&
               holder.starts_with(fault.selector.substr(0, fault.selector.rfind('[') + 1))) {
        fault.selector = holder;
        fault.target_text = "share consumer " + features.lock_holder;
    }
}

std::string canonical_form(State const& state, Faults const& faults, FaultSpace const& space)
{
    std::map<std::string_view, std::multiset<std::string>> racks;
    for (std::size_t i = 0; i < space.servers.size(); ++i)
        if (std::string form = server_form(i, state, faults, space.servers[i]); !form.empty())
            racks[space.servers[i].rack].insert(std::move(form));
    std::multiset<std::string> forms;
    for (auto const& [rack, members] : racks)
        forms.insert(fmt::format("{}{}", rack.empty() ? "" : "rack ", fmt::join(members, " ")));
    for (Fault const& fault : faults)
        if (fault.targets.empty())
            forms.insert(fault.selector + fault_form(fault, state, faults));
    // The first of several simultaneous faults names the event that they follow.
    auto const first = std::ranges::find(faults, state.at, &Fault::at);
    Moment const moment = first == faults.end() ? Moment{} : first->moment;
    return fmt::format("{} {} {} {}", static_cast<int>(moment.kind), moment.startup, moment.sample,
                       fmt::join(forms, ";"));
}

std::size_t intact_copies(State const& state, Faults const& faults, FaultSpace const& space)
{
    Replicas copies = state.isr;
    copies.insert(copies.end(), state.elr.begin(), state.elr.end());
    for (Fault const& fault : faults)
        if (destroys_data(fault.kind) && fault.end() > state.at)
            for (std::size_t const server : fault.targets)
                std::erase(copies, space.servers[server].broker);
    return copies.size();
}

}  // namespace odradek::cli::explore
