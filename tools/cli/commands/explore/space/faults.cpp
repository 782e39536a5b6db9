#include "tools/cli/commands/explore/space/faults.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/scenario/selector.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

kafka::Selector select_servers(ServerSet const& servers, FaultSpace const& space)
{
    kafka::Selector selector;
    for (std::size_t const server : servers)
        selector.terms.push_back(*kafka::parse_selector_term(space.servers[server].selector).value);
    return selector;
}

kafka::Step fault_step(Fault const& fault, FaultSpace const& space)
{
    using kafka::Verb;
    constexpr std::array verbs{Verb::crash,       Verb::partition, Verb::pause,
                               Verb::partition,   Verb::partition, Verb::power_loss,
                               Verb::disk_wipe,   Verb::disk_fail, Verb::remote_store,
                               Verb::kill_client, Verb::pause};
    static_assert(verbs.size() == fault_kind_names.size());
    kafka::Step step;
    step.trigger = kafka::At{fault.at - sim::Instant{}};
    step.action.verb = verbs[static_cast<std::size_t>(fault.kind)];
    step.action.lasts = kafka::DurationSpec::constant(fault.duration);
    if (is_cut(fault.kind))
        step.action.between = {select_servers(fault.targets, space),
                               select_servers(fault.cut_from, space)};
    else if (fault.kind == FaultKind::response_cut)
        step.action.between = {select_servers(fault.targets, space),
                               {{*kafka::parse_selector_term("clients").value}}};
    else if (!fault.selector.empty())
        step.action.target = {{*kafka::parse_selector_term(fault.selector).value}};
    else
        step.action.target = select_servers(fault.targets, space);
    step.action.symmetric = fault.kind != FaultKind::response_cut;
    if (fault.kind == FaultKind::power_loss)
        step.action.with = kafka::PowerLossDetails{};
    if (fault.kind == FaultKind::store_outage)
        step.action.with.emplace<kafka::RemoteStoreDetails>().outage = true;
    return step;
}

}  // namespace

std::string_view name_of(FaultKind kind)
{
    return fault_kind_names[static_cast<std::size_t>(kind)];
}

bool is_cut(FaultKind kind)
{
    return kind == FaultKind::network_cut || kind == FaultKind::replication_cut;
}

bool is_partial_cut(FaultKind kind)
{
    return kind == FaultKind::replication_cut || kind == FaultKind::response_cut;
}

bool destroys_data(FaultKind kind)
{
    return kind == FaultKind::power_loss || kind == FaultKind::lost_disk;
}

bool hits_consumer(FaultKind kind)
{
    return kind == FaultKind::consumer_crash || kind == FaultKind::consumer_pause;
}

bool is_long(FaultKind kind)
{
    return is_partial_cut(kind) || kind == FaultKind::store_outage ||
           kind == FaultKind::consumer_pause;
}

std::size_t FaultSpace::quorum_majority() const
{
    return static_cast<std::size_t>(std::ranges::count_if(servers, &Server::voter)) / 2 + 1;
}

std::string moment_text(Moment moment)
{
    constexpr std::array texts{"at the same time",
                               "just after an acknowledgement",
                               "just after a follower copies a batch",
                               "just after an ISR change",
                               "just after a leader change",
                               "just after a controller election",
                               "during a rebuild from the remote store",
                               "just after a delivery to a share consumer",
                               "before the first record",
                               "just after a segment rolls",
                               "a few seconds after an acknowledgement",
                               "as in the timeline"};
    return fmt::format("{}{}", moment.startup ? "at startup, " : "",
                       texts[static_cast<std::size_t>(moment.kind)]);
}

std::string fault_text(Fault const& fault)
{
    constexpr std::array effects{"crashes and is down",
                                 "is cut off from the other servers",
                                 "is paused",
                                 "is cut off from the other replicas",
                                 "cannot send responses to clients",
                                 "loses power",
                                 "loses its disks and is down",
                                 "cannot use the replica's log directory",
                                 "is unavailable",
                                 "crashes and is down",
                                 "is paused"};
    return fmt::format("{}, {} {} for {}", moment_text(fault.moment), fault.target_text,
                       effects[static_cast<std::size_t>(fault.kind)], to_string(fault.duration));
}

kafka::Scenario with_faults(kafka::Scenario scenario, Faults const& faults, FaultSpace const& space)
{
    sim::Instant end;
    scenario.timeline.clear();
    for (Fault const& fault : faults) {
        scenario.timeline.push_back(fault_step(fault, space));
        end = std::max({end, fault.end(), fault.at + space.duration});
    }
    for (kafka::Workload const& workload : scenario.workloads)
        end = std::max(end, sim::Instant{} + workload.start);
    if (!faults.empty())
        scenario.run.duration = 1_s * ((end - sim::Instant{}) / 1_s) + 6_s;
    return scenario;
}

}  // namespace odradek::cli::explore
