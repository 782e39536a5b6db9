#include "model/cluster/actions/simulated/clients.h"

namespace odradek::kafka {

void SimulatedClients::send(NodeId client, Order command)
{
    std::optional<std::uint32_t> request;
    if (queued_.any_for(client) || !deliver_command(context_.engine, client, command, request))
        return queued_.add({client, std::move(command), admin_.step()});
    if (request)
        admin_.record_request(*request);
    context_.observer.process_called();
}

// The step can name a consumer, whose membership at this moment then goes with the offsets.
void SimulatedClients::call(NodeId client, CallCommand command)
{
    CallDetails& details = command.details;
    Situation const& cluster = context_.cluster;
    for (Roster::Client const& other : cluster.roster.plans())
        if (other.is_scripted && details.group.empty() &&
            cluster.workload(other).name == details.consumer) {
            ConsumerCoordinator const& member =
                *cluster.engine.process(other.node).as<Reader>()->group();
            GroupMetadata metadata = member.group_metadata();
            details.group = member.group();
            details.generation = metadata.generation;
            details.member_id = std::move(metadata.member_id);
            details.instance_id = std::move(metadata.instance_id);
        }
    send(client, std::move(command));
}

void SimulatedClients::trace_client_start_or_stop(NodeId client, bool starts)
{
    context_.note(words::MemberChanged{client, starts});
}

void SimulatedClients::send_queued(NodeId client)
{
    std::optional<Asked> const step = admin_.step();
    for (QueuedCommands::Entry& entry : queued_.take(client)) {
        attribute_to(entry.origin);
        send(client, std::move(entry.order));
    }
    attribute_to(step);
}

void SimulatedClients::submit(AdminPlan plan)
{
    for (std::string& reason : plan.refusals) {
        reject(reason);
        context_.notes.emplace_back(std::move(reason));
    }
    if (plan.requests.empty() && context_.notes.empty())
        context_.note(words::NoRequestNeeded{});
    for (AdminRequest& request : plan.requests)
        send(context_.cluster.roster.admin(), std::move(request));
}

bool SimulatedClients::has_admin_work() const
{
    NodeId const node = context_.cluster.roster.admin();
    return queued_.any_for(node) || !context_.engine.process(node).as<Admin>()->done();
}

void SimulatedClients::reset_offsets(ResetOffsetsDetails const& details)
{
    HostId const host = context_.engine.host_of(context_.cluster.roster.admin());
    GroupReset reset(details.group, details.to,
                     listed_partitions(details.topics, context_.cluster.image()), true,
                     context_.engine.wall(host).ms());
    if (names_share_group(context_.cluster, details.group))
        reset.for_share_group();
    admin_.begin(std::move(reset));
    advance_offset_resets();
}

void SimulatedClients::advance_offset_resets()
{
    // An intermediate request may fail without failing the step: the reset reports the outcome.
    std::optional<Asked> const step = admin_.attribute_to(std::nullopt);
    Situation const& cluster = context_.cluster;
    NodeId const node = cluster.roster.admin();
    std::vector<GroupReset> finished;
    std::optional<AdminRequest> request =
        admin_.next_request(*cluster.engine.process(node).as<Admin>(), cluster.names, finished);
    for (GroupReset const& reset : finished)
        context_.observer.trace("admin", "offset reset for group " + reset.group(),
                                words::notes_of(reset, context_.engine.who()));
    if (request)
        send(node, std::move(*request));
    attribute_to(step);
}

}  // namespace odradek::kafka
