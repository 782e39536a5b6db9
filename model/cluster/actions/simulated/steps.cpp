#include "model/cluster/actions/simulated/steps.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace odradek::kafka {

// Admin requests, workload changes and repairs are not faults.
static bool injects_fault(Verb verb)
{
    using enum Verb;
    constexpr std::array faults{crash,         restart,      clean_restart, rolling_restart,
                                shutdown,      pause,        power_loss,    partition,
                                isolate,       hold,         link,          disk,
                                disk_full,     disk_corrupt, disk_fail,     disk_wipe,
                                clock,         kill_client,  bounce,        drop_request,
                                drop_response, remote_store};
    return std::ranges::count(faults, verb) != 0;
}

static std::string step_heading(ResolvedStep const& step, Situation const& cluster)
{
    std::string text{to_string(step.action.verb)};
    if (step.action.target.empty())
        return text;
    text += fmt::format(" {} =", to_string(step.action.target));
    for (NodeId const node : step.targets)
        text += " " + cluster.name(node);
    return step.targets.empty() ? text + " (no match)" : text;
}

std::vector<NodeId> SimulatedSteps::resolve(Selector const& selector, Selection& selection,
                                            std::uint32_t step)
{
    std::vector<NodeId> nodes =
        selection.resolve(selector, context_.cluster, context_.engine.chance());
    // A program instance has no process before its first start and after its final exit.
    if (Verb const verb = admission_.timeline.script.action(step).verb;
        verb == Verb::crash || verb == Verb::kill_client || verb == Verb::shutdown ||
        verb == Verb::pause || verb == Verb::restart || verb == Verb::bounce)
        std::erase_if(nodes, [&](NodeId node) {
            return admission_.timeline.processes[node].excluded &&
                   !context_.cluster.roster.is_server(node);
        });
    // Strimzi rolls only servers that are deployed, even if the target is "all".
    if (auto const* const restart =
            std::get_if<CleanRestartDetails>(&admission_.timeline.script.action(step).with);
        restart != nullptr && restart->policy == RestartPolicy::strimzi)
        std::erase_if(nodes, [&](NodeId node) {
            return admission_.timeline.processes[node].excluded ||
                   !context_.cluster.roster.is_server(node);
        });
    return nodes;
}

bool SimulatedSteps::admits(ResolvedStep const& step)
{
    if (!admission_.swarm.has(step.number() - admission_.timeline.script.first_fault()))
        return false;
    if (!meets_timeline_data_loss(step.fault.impact, step.planned_end, context_.cluster) &&
        admission_.budget.allows(step.action.verb, step.fault.impact,
                                 admission_.timeline.active_faults, context_.cluster))
        return true;
    ++admission_.skipped;
    context_.trace(step_heading(step, context_.cluster), words::FaultLeftOut{});
    return false;
}

void SimulatedSteps::before_step(ResolvedStep const& step, Deed const& record)
{
    admission_.applied += injects_fault(step.action.verb) ? 1 : 0;
    context_.notes.clear();
    if (step.action.verb != Verb::note && step.action.verb != Verb::snapshot)
        context_.observer.before_change();
    if (!step.is_chaos)
        clients_.attribute_to(Asked{record.step, record.at});
    requests_before_ = clients_.request_count();
}

void SimulatedSteps::apply(ResolvedStep& step, Deed& record)
{
    Action const& action = step.action;
    Situation const& cluster = context_.cluster;
    switch (action.verb) {
    case Verb::partition:
    case Verb::isolate:
    case Verb::hold:
    case Verb::link:
        return faults_.inject_on_links(step);
    case Verb::remote_store:
        return faults_.inject_on_remote_store(step);
    case Verb::drop_request:
    case Verb::drop_response:
        step.fault.undo.emplace_back(faults_.requests.arm(step.number(), action, step.targets));
        return;
    case Verb::reset_offsets:
        return clients_.reset_offsets(std::get<ResetOffsetsDetails>(action.with));
    case Verb::note:
        context_.notes.emplace_back(std::get<NoteDetails>(action.with).text);
        return;
    case Verb::snapshot:
        cluster.image().for_each_partition([&](TopicPartition id, PartitionRegistration const& is) {
            context_.notes.emplace_back(fmt::format("{}: leader {} epoch {} isr {}",
                                                    cluster.names.partition(id), is.leader.value,
                                                    is.leader_epoch.value, sim::print(is.isr)));
        });
        return;
    default:
        break;
    }
    if (auto plan = admin_plan(action, step.targets, cluster, context_.engine.chance())) {
        if (plan->drawn)
            record.action.with = *plan->drawn;
        return clients_.submit(std::move(*plan));
    }
    for (NodeId const node : step.targets)
        faults_.inject_on_host(action, node, step.fault.undo);
}

void SimulatedSteps::after_step(ResolvedStep const& step)
{
    clients_.attribute_to(std::nullopt);
    if (context_.notes.empty())
        context_.note(words::StepDone{clients_.request_count() != requests_before_});
    context_.observer.trace("", step_heading(step, context_.cluster), context_.notes);
}

void SimulatedSteps::fault_expired(ActiveFault const& fault, Deed const& record)
{
    admission_.budget.ended(fault.impact, context_.engine.now(), context_.cluster.roster);
    context_.observer.before_change();
    context_.trace(fmt::format("{} ends", to_string(record.action.verb)),
                   words::DeedOver{record.action.verb, fault.impact.touched});
}

}  // namespace odradek::kafka
