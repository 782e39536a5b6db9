#include "tools/assess/explore/space/faults.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "model/scenario/selector.h"
#include "model/scenario/verbs.h"
#include "sim/ensure.h"

namespace odradek::cli::explore {

using namespace sim::literals;

namespace {

struct FaultRow {
    FaultKind kind;
    std::string_view name;
    kafka::Verb verb;
    std::string_view effect;
};

constexpr std::array fault_rows{
    FaultRow{FaultKind::crash, "crash", kafka::Verb::crash, "crashes and is down"},
    FaultRow{FaultKind::network_cut, "network-cut", kafka::Verb::partition,
             "is cut off from the other servers"},
    FaultRow{FaultKind::pause, "pause", kafka::Verb::pause, "is paused"},
    FaultRow{FaultKind::replication_cut, "replication-cut", kafka::Verb::partition,
             "is cut off from the other replicas"},
    FaultRow{FaultKind::response_cut, "response-cut", kafka::Verb::partition,
             "cannot send responses to clients"},
    FaultRow{FaultKind::power_loss, "power-loss", kafka::Verb::power_loss, "loses power"},
    FaultRow{FaultKind::lost_disk, "lost-disk", kafka::Verb::disk_wipe,
             "loses its disks and is down"},
    FaultRow{FaultKind::failed_directory, "failed-directory", kafka::Verb::disk_fail,
             "cannot use the replica's log directory"},
    FaultRow{FaultKind::store_outage, "store-outage", kafka::Verb::remote_store, "is unavailable"},
    FaultRow{FaultKind::consumer_crash, "consumer-crash", kafka::Verb::kill_client,
             "crashes and is down"},
    FaultRow{FaultKind::consumer_pause, "consumer-pause", kafka::Verb::pause, "is paused"},
};

FaultRow const& fault_row(FaultKind kind)
{
    auto const row = std::ranges::find(fault_rows, kind, &FaultRow::kind);
    ENSURE(row != fault_rows.end(), "every FaultKind has a row");
    return *row;
}

kafka::Selector select_servers(ServerSet const& servers, FaultSpace const& space)
{
    kafka::Selector selector;
    for (std::size_t const server : servers)
        selector.terms.push_back(*kafka::parse_selector_term(space.servers[server].selector).value);
    return selector;
}

kafka::Step fault_step(Fault const& fault, FaultSpace const& space)
{
    kafka::Step step;
    step.trigger = kafka::At{fault.at - sim::Instant{}};
    step.action.verb = fault_row(fault.kind).verb;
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

std::vector<FaultKind> all_fault_kinds()
{
    std::vector<FaultKind> kinds;
    for (FaultRow const& row : fault_rows)
        kinds.push_back(row.kind);
    return kinds;
}

std::string_view name_of(FaultKind kind) { return fault_row(kind).name; }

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
    return verb_row(fault_row(kind).verb).has(kafka::VerbRow::loses_data);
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

std::size_t FaultSpace::index_of_broker(std::int32_t broker) const
{
    return static_cast<std::size_t>(std::ranges::find(servers, broker, &Server::broker) -
                                    servers.begin());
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
                               "as in the timeline",
                               "after the first writeback of the page cache",
                               "during normal operation",
                               "timed to end just when it is detected",
                               "during the previous fault",
                               "just after the previous fault has ended"};
    return fmt::format("{}{}", moment.startup ? "at startup, " : "",
                       texts[static_cast<std::size_t>(moment.kind)]);
}

std::string fault_text(Fault const& fault)
{
    return fmt::format("{}, {} {} for {}", moment_text(fault.moment), fault.target_text,
                       fault_row(fault.kind).effect, to_string(fault.duration));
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
    // Our choice: the clients work for at least 5 s after the last fault, despite the rounding.
    constexpr sim::Duration traffic_after_faults = 6_s;
    if (!faults.empty())
        scenario.run.duration = 1_s * ((end - sim::Instant{}) / 1_s) + traffic_after_faults;
    return scenario;
}

}  // namespace odradek::cli::explore
