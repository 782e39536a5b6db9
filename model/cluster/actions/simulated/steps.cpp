#include "model/cluster/actions/simulated/steps.h"

#include <algorithm>

#include <fmt/format.h>

#include "model/scenario/verbs.h"

namespace odradek::kafka {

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
    if (verb_row(admission_.timeline.script.action(step).verb).has(VerbRow::needs_process))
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
    if (!overlaps_timeline_data_loss(step.fault.impact, step.planned_end, context_.cluster) &&
        admission_.budget.allows(step.action.verb, step.fault.impact,
                                 admission_.timeline.active_faults, context_.cluster))
        return true;
    ++admission_.skipped;
    context_.trace(step_heading(step, context_.cluster), words::FaultSkipped{});
    return false;
}

void SimulatedSteps::before_step(ResolvedStep const& step, Deed const& record)
{
    VerbRow const& row = verb_row(step.action.verb);
    admission_.applied += row.has(VerbRow::fault) ? 1 : 0;
    context_.notes.clear();
    if (row.mechanism == Mechanism::admin)
        context_.observer.before_request();
    // A client unparks its own fetches, as it does for its timers.
    else if (row.mechanism != Mechanism::annotation && step.action.verb != Verb::call)
        context_.observer.before_change();
    if (!step.is_chaos)
        clients_.attribute_to(Asked{record.step, record.at});
    requests_before_ = clients_.request_count();
}

void SimulatedSteps::apply(ResolvedStep& step, Deed& record)
{
    Action const& action = step.action;
    Situation const& cluster = context_.cluster;
    Mechanism const mechanism = verb_row(action.verb).mechanism;
    if (mechanism == Mechanism::links)
        return faults_.inject_on_links(step);
    if (mechanism == Mechanism::host) {
        for (NodeId const node : step.targets)
            faults_.inject_on_host(step, node);
        return;
    }
    if (mechanism == Mechanism::admin) {
        AdminPlan plan = admin_plan(action, step.targets, cluster, context_.engine.chance());
        if (plan.drawn)
            record.action.with = *plan.drawn;
        return clients_.submit(std::move(plan));
    }
    switch (action.verb) {
    case Verb::unreachable_address:
        return faults_.inject_on_addresses(step);
    case Verb::remote_store:
        return faults_.inject_on_remote_store(step);
    case Verb::drop_request:
    case Verb::drop_response:
        step.fault.undo.emplace_back(faults_.requests.arm(step.number(), action, step.targets));
        return;
    case Verb::change_password:
    case Verb::grant_acl:
    case Verb::revoke_acl:
        // Without `for`, the change is permanent, like that of a setting.
        if (UndoSecurityStep const undo = faults_.security.apply(action); action.lasts)
            step.fault.undo.emplace_back(undo);
        return;
    case Verb::reset_offsets:
        return clients_.reset_offsets(std::get<ResetOffsetsDetails>(action.with));
    case Verb::call:
        context_.notes.emplace_back(call_text(std::get<CallDetails>(action.with)));
        for (NodeId const node : step.targets)
            clients_.call(node, {call_id(step.number(), record.occurrence),
                                 std::get<CallDetails>(action.with)});
        return;
    case Verb::note:
        context_.notes.emplace_back(std::get<NoteDetails>(action.with).text);
        return;
    case Verb::snapshot:
        cluster.image().for_each_partition([&](TopicPartition id,
                                               PartitionRegistration const& partition) {
            context_.notes.emplace_back(fmt::format(
                "{}: leader {} epoch {} isr {}", cluster.names.partition(id),
                partition.leader.value, partition.leader_epoch.value, sim::print(partition.isr)));
        });
        return;
    default:
        ENSURE(false, "every special action has a case here or in Sequencer::apply()");
    }
}

void SimulatedSteps::rejected(Asked step, std::string const& reason)
{
    if (admission_.timeline.script.is_chaos(step.step))
        return;
    std::optional<Asked> const current = clients_.attribute_to(step);
    clients_.reject(reason);
    clients_.attribute_to(current);
    if (!current)
        announce(step, "is refused: " + reason);
}

// Kafka's tool changes the configs of many topics in one request.
static void add_merged_request(AdminRequest request, std::vector<AdminRequest>& requests)
{
    constexpr std::size_t max_resources = 1'000;
    auto const* const next = std::get_if<IncrementalAlterConfigsRequest>(&request);
    auto* const last =
        requests.empty() ? nullptr : std::get_if<IncrementalAlterConfigsRequest>(&requests.back());
    if (next != nullptr && last != nullptr && last->resources.size() < max_resources)
        last->resources.insert(last->resources.end(), next->resources.begin(),
                               next->resources.end());
    else
        requests.push_back(std::move(request));
}

void SimulatedSteps::submit(Asked step, std::vector<Action> const& actions)
{
    AdminPlan all;
    for (Action const& action : actions) {
        AdminPlan plan = admin_plan(action, {}, context_.cluster, context_.engine.chance());
        all.refusals.insert(all.refusals.end(), plan.refusals.begin(), plan.refusals.end());
        for (AdminRequest& request : plan.requests)
            add_merged_request(std::move(request), all.requests);
    }
    context_.observer.before_change();
    clients_.attribute_to(step);
    clients_.submit(std::move(all));
    clients_.attribute_to(std::nullopt);
}

void SimulatedSteps::announce(Asked step, std::string const& progress)
{
    context_.observer.trace(
        "", std::string{to_string(admission_.timeline.script.action(step.step).verb)}, {progress});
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
    words::StepEffectEnded ended{record.action.verb, fault.impact.touched};
    std::vector<sim::Note> notes;
    for (Undo const& change : fault.undo)
        if (auto const* const down = std::get_if<RestartStoppedProcess>(&change);
            down != nullptr && admission_.timeline.processes[down->node].down_faults > 1) {
            std::erase(ended.processes, down->node);
            notes.emplace_back(
                fmt::format("another fault keeps {} down", context_.cluster.name(down->node)));
        }
    if (notes.empty() || !ended.processes.empty())
        notes.push_back(words_of(ended, context_.engine.who()));
    context_.observer.trace("", fmt::format("{} ends", to_string(record.action.verb)), notes);
}

}  // namespace odradek::kafka
