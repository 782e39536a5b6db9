#include "model/serving/programs/http_caller.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/cluster/situation.h"
#include "model/serving/formats/program_text.h"
#include "sim/random/words.h"

namespace odradek::kafka::serving {

namespace {

InputResult result_of_call(HttpCall const& call, std::string const& route, sim::Instant begin,
                           sim::Instant end)
{
    using check::InputOutcome;
    InputResult result{
        .outcome = InputOutcome::rejected, .begin = begin, .end = end, .route = route};
    if (call.has_succeeded())
        result.outcome = InputOutcome::done;
    else if (call.status != 0)
        result.error = fmt::format("HTTP {}", call.status);
    else if (call.server)
        result.outcome = InputOutcome::unknown;
    else
        result.error = "a refused connection";
    result.may_be_standby = call.status / 100 == 3 || call.status == 421 || call.status == 503;
    result.is_deliberate = call.status / 100 == 3 || call.status / 100 == 4;
    return result;
}

bool is_retriable_status(unsigned status)
{
    return status == 0 || status == 408 || status == 429 || status / 100 == 5;
}

std::string call_text(ProgramContext const& context, HttpCall const& call, std::string const& route)
{
    constexpr std::size_t shown_bytes = 200;
    std::string text = fmt::format("call {}, {}, {}", *call.request.key,
                                   printable_line(call.title, shown_bytes), call.outcome);
    if (!route.empty())
        text += fmt::format(" ({})", route);
    // The body of a successful response may contain a login's token, so it is shown only if a flow
    // reads its IDs from the responses.
    bool const has_id =
        call.is_complete &&
        std::ranges::any_of(context.cluster.scenario().application.flows, [&](Flow const& flow) {
            return flow.input.http == call.workload && flow.input.id.starts_with("response:");
        });
    if ((call.status / 100 != 2 || has_id) && !call.response.empty())
        text += ": " + printable_line(call.response, shown_bytes);
    return text;
}

}  // namespace

HttpCaller::HttpCaller(Situation const& cluster, std::uint32_t client,
                       std::int32_t index_in_workload)
    : client_(client),
      node_(cluster.roster.plans()[client].node),
      name_(cluster.name(node_)),
      workload_(&cluster.workload(cluster.roster.plans()[client])),
      spec_(workload_->http()),
      steps_(spec_->setup),
      call_id_sequence_(cluster.scenario.template_ids(*workload_, index_in_workload)),
      awaited_target_(target()),
      next_call_(sim::Instant{} + workload_->start),
      history_{check::Account::Kind::caller, workload_->name}
{
    for (HttpStep& step : spec_->call_steps())
        steps_.push_back(std::move(step));
    auto const server =
        std::ranges::find(cluster.scenario.workloads, target_of(steps_.back()), &Workload::name);
    history_.standbys = std::get<ExternalWorkload>(server->is).standbys;
}

void HttpCaller::resume(ProgramContext const& context, std::uint64_t calls, std::uint64_t rotation,
                        std::optional<Rate> rate)
{
    resumed_rate_ = rate;
    call_limit_ = history_.inputs.size() + calls;
    rotation_ = rotation;
    next_call_ = context.wake_after({});
}

std::string const& HttpCaller::target_of(HttpStep const& step) const
{
    return step.target.empty() ? target() : step.target;
}

void HttpCaller::advance(ProgramContext const& context, Servers const& servers)
{
    sim::Instant const now = context.now();
    for (auto next = calls_.begin(); next != calls_.end();)
        if (OpenCall& open = (next++)->second; open.deadline <= now && open.stream == 0)
            send(context, open, servers);
        else if (open.deadline <= now)
            end_request(context, open, {}, "got no response within " + to_string(spec_->timeout));
    if (call_limit_ ? history_.inputs.size() >= *call_limit_
                    : workload_->stop && now >= sim::Instant{} + *workload_->stop)
        stop();
    if (next_call_ == sim::Instant::never())
        return;
    for (HttpStep const& step : steps_)
        if (!has_called() && !servers.contains(target_of(step))) {
            awaited_target_ = target_of(step);
            return;
        }
    if (now < next_call_) {
        if (!std::exchange(is_next_call_scheduled_, true))
            context.wake_after(next_call_ - now);
        return;
    }
    is_next_call_scheduled_ = true;
    Rate const rate = resumed_rate_.value_or(*spec_->rate);
    next_call_ = context.wake_after({rate.per.ns / rate.events});
    if (context.cluster.engine().state(node_) == sim::ProcessState::running &&
        (calls_.empty() || !is_in_setup(calls_.rbegin()->second)))
        begin_call(context, servers);
}

void HttpCaller::begin_call(ProgramContext const& context, Servers const& servers)
{
    std::uint64_t const number = history_.inputs.size();
    history_.inputs.push_back(
        {.outcome = check::InputOutcome::unknown, .is_evidence = false, .begin = context.now()});
    HttpCall call{.workload = workload_->name,
                  .at = {context.now(), context.cluster.engine().last().event.seq},
                  .number = number,
                  .uuid =
                      uuid_of_id(call_id_sequence_.first_id + number * call_id_sequence_.id_step),
                  .captured = session_};
    calls_[number] = {std::move(call), has_session_ ? spec_->setup.size() : 0, number + rotation_};
    send(context, calls_[number], servers);
}

// The request depends only on the call, so a retry has the same bytes.
StepRequest HttpCaller::render(ProgramContext const& context, HttpCall const& call,
                               HttpStep const& step) const
{
    sim::Instant const begin = history_.inputs[call.number].begin;
    TextTemplate::Facts const facts{
        .number = call.number,
        .sender = name_,
        .time_ms = (context.cluster.scenario().start_date().ns + begin.ns) / 1'000'000,
        .seed = sim::Words::at(context.cluster.seed(), client_),
        .id = call_id_sequence_.first_id + call.number * call_id_sequence_.id_step};
    StepRequest request = render_step(step, facts, call.captured);
    if (context.rules() >= ProgramRules::with_failure_shares)
        request.encode_path();
    return request;
}

void HttpCaller::send(ProgramContext const& context, OpenCall& open, Servers const& servers)
{
    using Kind = ExternalInput::Kind;
    HttpStep const& step = steps_[open.step];
    StepRequest const request = render(context, open.call, step);
    open.call.title = request.method + " " + request.path;
    open.call.request = request.content;
    open.call.is_complete = open.step + 1 == steps_.size();
    open.received.clear();
    open.route.clear();
    auto const ready = servers.find(target_of(step));
    if (ready == servers.end())
        return end_request(context, open, {},
                           "was refused, because no instance of " + target_of(step) + " listens");
    Server const server = ready->second[open.turn % ready->second.size()];
    open.stream = context.streams.new_simulated_stream();
    context.streams.apply(context.world, {.kind = Kind::stream_open,
                                          .connection = open.stream,
                                          .client = client_,
                                          .server = server.client,
                                          .port = server.port});
    context.streams.apply(context.world, {.kind = Kind::stream_data,
                                          .connection = open.stream,
                                          .bytes = request.bytes(server.port, context.rules())});
    open.call.server = server.client;
    open.route = context.names.client(server.client);
    open.deadline = context.wake_after(spec_->timeout);
}

void HttpCaller::on_stream_output(ProgramContext const& context, ExternalOutput const& output)
{
    auto const found = std::ranges::find_if(
        calls_, [&](auto const& entry) { return entry.second.stream == output.connection; });
    if (found == calls_.end())
        return;
    OpenCall& open = found->second;
    bool const has_ended = output.kind != ExternalOutput::Kind::stream_data;
    HttpResponse const response =
        parse_http_response(open.received += output.bytes, steps_[open.step].method == "HEAD",
                            has_ended, context.rules());
    if (response.state == HttpResponse::State::incomplete && !has_ended)
        return;
    open.call.at = {context.now(), context.cluster.engine().last().event.seq};
    end_request(context, open, response,
                response.status != 0 ? fmt::format("got HTTP {}", response.status)
                : response.state == HttpResponse::State::malformed
                    ? "got a response that is not HTTP/1.1"
                    : "lost its connection before the response");
}

void HttpCaller::abandon_calls(ProgramContext const& context)
{
    stop();
    while (!calls_.empty()) {
        OpenCall& open = calls_.begin()->second;
        open.retries = spec_->retries;
        end_request(context, open, {}, "had no response when the run ended");
    }
}

bool HttpCaller::completes_step(OpenCall& open, HttpResponse const& response, ProgramRules rules)
{
    HttpStep const& step = steps_[open.step];
    bool const is_repeated = open.step < max_steps_sent_;
    if (!open.route.empty() && response.status / 100 != 4)
        max_steps_sent_ = std::max(max_steps_sent_, open.step + 1);
    // A login form responds with a redirect.
    bool const may_redirect =
        !step.captures.empty() || (is_in_setup(open) && rules >= ProgramRules::with_error_paths);
    if (response.status / 100 == 2 || (response.status / 100 == 3 && may_redirect)) {
        std::string const missing = capture_values(step, response, open.call.captured);
        if (!missing.empty())
            open.call.outcome +=
                fmt::format(" without a value at `{}`", printable_line(missing, SIZE_MAX));
        return missing.empty();
    }
    // A repeated setup step may get a 4xx because it has already taken effect, as when a user is
    // registered twice. That counts as success if the session has the values that the step
    // captures.
    return is_in_setup(open) && is_repeated && response.status / 100 == 4 &&
           response.status != 401 && !is_retriable_status(response.status) &&
           std::ranges::all_of(step.captures, [&](auto const& capture) {
               return session_.contains(capture.first);
           });
}

void HttpCaller::end_request(ProgramContext const& context, OpenCall& open,
                             HttpResponse const& response, std::string outcome)
{
    if (open.stream != 0)
        context.streams.apply(context.world, {.kind = ExternalInput::Kind::stream_close,
                                              .connection = std::exchange(open.stream, 0)});
    open.call.status = response.status;
    open.call.response = response.body;
    open.call.response_headers = response.headers;
    open.call.outcome = std::move(outcome);
    bool const continues =
        completes_step(open, response, context.rules()) && !open.call.is_complete;
    context.cluster.report({ProgramEvent::Kind::http_call, context.now(),
                            context.cluster.engine().last().event.seq, client_,
                            call_text(context, open.call, open.route)});
    if (continues) {
        if (is_in_setup(open))
            session_ = open.call.captured;
        has_session_ |= ++open.step == spec_->setup.size();
        open.retries = 0;
        open.deadline = context.wake_after({});
    } else if (is_retriable_status(response.status) && open.retries++ < spec_->retries) {
        // Only a lost request fails over to another instance. A recovery input never does, because
        // that would hide a broken instance.
        open.turn += response.status == 0 && !call_limit_ ? 1 : 0;
        open.deadline = context.wake_after(spec_->retry_backoff);
    } else {
        end_call(context, open);
    }
}

void HttpCaller::end_call(ProgramContext const& context, OpenCall& open)
{
    HttpCall& call = open.call;
    if (!call.is_complete)  // An earlier step may have caused the output.
        call.request = render(context, call, steps_.back()).content;
    if (call.server)
        context.observer.on_http_call(call);
    // A call succeeds only at the target of its last step, so no other target is a route.
    bool const has_route = target_of(steps_[open.step]) == target_of(steps_.back());
    InputResult& result = history_.inputs[call.number];
    result = result_of_call(call, has_route ? open.route : "", result.begin, context.now());
    has_session_ &= call.status != 401;
    has_client_error_ |= call.is_complete && call.status / 100 == 4;
    if (!call.has_succeeded() &&
        (first_failure_.empty() || (call.status != 0 && !first_failure_has_response_))) {
        first_failure_ = call_text(context, call, open.route);
        first_failure_has_response_ = call.status != 0;
    }
    calls_.erase(calls_.find(call.number));
}

void HttpCaller::add_notices(kafka::Findings& notices) const
{
    if (check::OutcomeCounts const counts = history_.counts();
        counts.failed() != 0 && (counts.succeeded() != 0 || has_client_error_))
        notices.push_back(kafka::Finding::note(
            "http-calls-failed", name_,
            fmt::format("{} of the {} calls of {} got no 2xx response; for example, {}",
                        counts.failed(), counts.total(), name_, first_failure_)));
}

std::string HttpCaller::failure_text() const
{
    if (!has_called())
        return fmt::format("{} made no call, because no instance of {} listened on its port "
                           "and was ready before the end of run.duration",
                           name_, awaited_target_);
    return fmt::format("{} {}: {}", name_,
                       steps_.size() == 1 ? "got no 2xx response" : "completed no call",
                       first_failure_);
}

bool HttpCaller::was_served_by(std::string const& instance, sim::Instant since) const
{
    return std::ranges::any_of(history_.inputs, [&](InputResult const& call) {
        return call.begin >= since && call.has_succeeded() && call.route == instance;
    });
}

std::vector<InputHistory> call_histories(std::vector<HttpCaller> const& callers)
{
    std::vector<InputHistory> histories;
    for (HttpCaller const& caller : callers) {
        InputHistory const& own = caller.history();
        if (histories.empty() || histories.back().name != own.name)
            histories.push_back({own.kind, own.name, {}, own.standbys});
        std::vector<InputResult>& calls = histories.back().inputs;
        calls.insert(calls.end(), own.inputs.begin(), own.inputs.end());
    }
    for (InputHistory& history : histories)
        std::ranges::stable_sort(history.inputs, {}, &InputResult::begin);
    return histories;
}

}  // namespace odradek::kafka::serving
