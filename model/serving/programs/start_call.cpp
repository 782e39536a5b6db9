#include "model/serving/programs/start_call.h"

#include <algorithm>

namespace odradek::kafka::serving {

// A handler that has never responded may be running the consumer's loop, so its call is not
// repeated.
bool StartCall::has_reached(ProgramInstance const& instance) const
{
    return std::ranges::any_of(caller_.history().inputs, [&](InputResult const& call) {
        return call.begin >= instance.started() && call.route == instance.name() &&
               (call.has_succeeded() ||
                (call.outcome == check::InputOutcome::unknown && !caller_.has_succeeded()));
    });
}

void StartCall::advance(ProgramContext const& context, RecoveryRounds::Instances const& instances,
                        HttpCaller::Servers const& servers)
{
    constexpr sim::Duration backoff{5'000'000'000};
    caller_.advance(context, servers);
    auto const ready = servers.find(caller_.target());
    if (caller_.is_busy() || ready == servers.end())
        return;
    for (std::size_t i = 0; i < ready->second.size(); ++i)
        if (std::uint32_t const client = ready->second[i].client;
            context.now() >= next_attempts_[client] && !has_reached(instances.at(client))) {
            next_attempts_[client] = context.wake_after(backoff);
            // The call's number plus the rotation selects the server.
            return caller_.resume(context, 1, i - caller_.history().inputs.size(), {});
        }
}

void StartCall::add_notices(kafka::Findings& notices) const
{
    if (!caller_.has_succeeded())
        notices.push_back(kafka::Finding::note("http-calls-failed", caller_.history().name,
                                               caller_.failure_text()));
}

}  // namespace odradek::kafka::serving
