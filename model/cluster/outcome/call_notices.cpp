#include "model/cluster/outcome/call_notices.h"

#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "model/cluster/outcome/notices.h"
#include "model/cluster/process.h"

namespace odradek::kafka {

namespace {

// Completes "the call ..."; empty if it has ended as expected.
std::string unexpected_outcome(CallDetails const& call, CallOutcome const* outcome)
{
    if (outcome == nullptr)
        return "was never made, because the client was not running";
    if (!outcome->is_done)
        return "had not ended when the run did";
    if (!outcome->error)
        return call.error.empty() ? "" : "succeeded, but its step expects " + call.error;
    CallError const& error = *outcome->error;
    if (call.error.empty() ? !outcome->is_error_essential || error.name == client_killed_name
                           : call.error == error.name)
        return {};
    return fmt::format("failed with {} ({}), {}", error.name, error.message,
                       call.error.empty() ? "which nothing handles; read its result in the test, "
                                            R"(or state the step's "error")"
                                          : "but its step expects " + call.error);
}

}  // namespace

CallOutcome const* outcome_of_call(Situation const& cluster, NodeId client, CallId id)
{
    auto const killed = [](bool is_thrown) {
        return CallOutcome{.has_returned = true,
                           .is_done = true,
                           .error = client_killed(),
                           .is_thrown = is_thrown};
    };
    static CallOutcome const killed_in_call = killed(true);
    static CallOutcome const killed_after_call = killed(false);
    auto const& outcomes = cluster.engine.process(client).as<ScriptedClient>()->outcomes();
    auto const found = outcomes.find(id);
    if (found == outcomes.end())
        return nullptr;
    if (found->second.is_done || cluster.engine.running(client))
        return &found->second;
    return found->second.has_returned ? &killed_after_call : &killed_in_call;
}

void add_call_notices(TimelineState const& steps, Situation const& cluster, Findings& notices)
{
    std::set<std::uint32_t> reported;
    for (auto const& [client, id, time] : steps.calls) {
        std::uint32_t const number = step_of_call(id);
        auto const& call = std::get<CallDetails>(steps.script.action(number).with);
        std::string const problem = unexpected_outcome(call, outcome_of_call(cluster, client, id));
        if (problem.empty() || !reported.insert(number).second)
            continue;
        Step const* const step = steps.script.step(number);
        Finding& notice = notices.emplace_back(
            Finding::notice(call_failed_notice, "",
                            fmt::format("the call {} of {} at {} {}", call_text(call),
                                        cluster.name(client), to_string(time), problem),
                            step != nullptr && !step->optional));
        notice.step = number;
        if (step != nullptr)
            notice.place = place_text(step->source);
    }
}

}  // namespace odradek::kafka
