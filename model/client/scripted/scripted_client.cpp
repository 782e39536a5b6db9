#include "model/client/scripted/scripted_client.h"

#include <utility>

#include "model/base/observations/clients.h"
#include "model/base/words/client.h"

namespace odradek::kafka {

// -- Inputs -------------------------------------------------------------------------------------
void ScriptedClient::on_start(Env const& env, Out& out)
{
    for (auto& [id, outcome] : outcomes_)
        if (!outcome.is_done) {
            outcome.is_thrown = !outcome.has_returned;
            complete(id, client_killed(), out);
        }
    program_ = listener_ = {};
    is_closed_ = is_used_ = is_exiting_ = false;
    armed_ = Instant::never();
    open(env, out);
}

void ScriptedClient::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    pass_channel(env, event, out);
    run(env, out);
}

void ScriptedClient::on_timer(Env const& env, Timer which, Out& out)
{
    if (static_cast<TimerKind>(which.kind) == TimerKind::application)
        armed_ = Instant::never();
    else
        pass_timer(env, which, out);
    run(env, out);
}

void ScriptedClient::on_shutdown(Env const& env, Out& out)
{
    if (!std::exchange(is_exiting_, true))
        call(env, {final_close, CallDetails{CallMethod::close}}, out);
}

void ScriptedClient::call(Env const& env, ClientCall call, Out& out)
{
    CallDetails const& details = call.details;
    outcomes_[call.id] = {details.method};
    bool const is_nested = details.is_in_listener || details.method == CallMethod::end_listener;
    (is_nested ? listener_ : program_).queue.push_back(std::move(call));
    run(env, out);
}

// -- The application thread ---------------------------------------------------------------------
void ScriptedClient::run(Env const& env, Out& out)
{
    for (;;) {
        if (is_exiting_ && !listener_.active && listener_.queue.empty())
            abandon_listener(env, out);
        collect(env, out);
        bool const is_nested = is_in_listener();
        Caller& caller = is_nested || listener_.active ? listener_ : program_;
        if (!caller.active) {
            if (caller.queue.empty())
                break;
            caller.active = Active{std::move(caller.queue.front()), env.now};
            caller.queue.pop_front();
        }
        CallId const id = caller.active->id;
        CallOutcome& outcome = outcomes_.at(id);
        if (dispatch({env, out, *caller.active, outcome}) == Progress::returned) {
            outcome.has_returned = true;
            caller.active.reset();
            if (id == final_close) {
                outcomes_.erase(id);
                for (ClientCall const& left : listener_.queue)
                    complete(left.id, illegal_state("no rebalance invoked the listener"), out);
                return out.exit();
            }
        } else if (is_nested == is_in_listener()) {
            collect(env, out);
            break;
        }
    }
    arm_deadline(env, out);
}

ScriptedClient::Progress ScriptedClient::dispatch(Turn const& turn)
{
    CallMethod const method = turn.call.details.method;
    if (method == CallMethod::open) {
        if (is_closed_)
            open(turn.env, turn.out);
        else if (is_used_)
            return refuse(turn, illegal_state("the previous instance is still open; close it, or "
                                              "give the new one another name"));
        is_closed_ = is_used_ = false;
        return succeed(turn);
    }
    if (is_closed_)
        return method == CallMethod::close || method == CallMethod::flush
                   ? succeed(turn)
                   : refuse(turn, illegal_state("the client has been closed"));
    is_used_ = true;
    Progress const progress = advance(turn);
    is_closed_ = method == CallMethod::close && progress == Progress::returned &&
                 !turn.call.details.is_in_listener;
    return progress;
}

void ScriptedClient::arm_deadline(Env const& env, Out& out)
{
    Caller const& caller = is_in_listener() || listener_.active ? listener_ : program_;
    Instant const deadline = caller.active && caller.active->deadline > env.now
                                 ? caller.active->deadline
                                 : Instant::never();
    if (std::exchange(armed_, deadline) == deadline)
        return;
    if (deadline == Instant::never())
        out.cancel(timer(TimerKind::application));
    else
        out.arm(timer(TimerKind::application), deadline - env.now);
}

// -- Outcomes -----------------------------------------------------------------------------------
CallOutcome& ScriptedClient::complete(CallId id, std::optional<CallError> error, Out& out)
{
    CallOutcome& outcome = outcomes_.at(id);
    out.note(words::CallEnded{to_string(outcome.method),
                              error ? std::string_view{error->name} : std::string_view{}});
    outcome.has_returned = outcome.is_done = true;
    outcome.error = std::move(error);
    return outcome;
}

ScriptedClient::Progress ScriptedClient::succeed(Turn const& turn)
{
    complete(turn.call.id, std::nullopt, turn.out);
    return Progress::returned;
}

ScriptedClient::Progress ScriptedClient::fail(Turn const& turn, CallError error)
{
    complete(turn.call.id, std::move(error), turn.out).is_thrown = true;
    return Progress::returned;
}

ScriptedClient::Progress ScriptedClient::refuse(Turn const& turn, CallError error)
{
    turn.out.observe(
        ClientError{client_, "call", error.name, error.kind == CallError::Kind::fatal});
    return fail(turn, std::move(error));
}

// -- Names of partitions ------------------------------------------------------------------------
std::optional<TopicPartition> ScriptedClient::resolve(NamedPartition const& named,
                                                      ClusterView const& view)
{
    ClusterView::Topic const* const topic = view.topic(named.topic);
    if (topic == nullptr || named.partition >= std::ssize(topic->partitions))
        return std::nullopt;
    return TopicPartition{topic->id, named.partition};
}

std::optional<std::vector<OffsetCommitPartition>>
ScriptedClient::resolve(std::vector<NamedOffset> const& offsets, ClusterView const& view)
{
    std::vector<OffsetCommitPartition> resolved;
    for (NamedOffset const& entry : offsets) {
        std::optional<TopicPartition> const id = resolve(entry.at, view);
        if (!id)
            return std::nullopt;
        resolved.push_back({*id, Offset{entry.offset}, no_epoch, {}});
    }
    return resolved;
}

}  // namespace odradek::kafka
