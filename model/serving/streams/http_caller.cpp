#include "model/serving/streams/http_caller.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "model/cluster/situation.h"
#include "model/serving/programs/program_text.h"
#include "model/serving/streams/http_response.h"
#include "sim/random/words.h"

namespace odradek::kafka::wire {

namespace {

std::string http_request_bytes(HttpSpec const& spec, HttpCall const& call, std::uint16_t port)
{
    std::vector<HeaderInFile> headers = call.request.headers;
    auto const add_default = [&](std::string const& name, std::string const& value) {
        if (std::ranges::none_of(headers, [&](HeaderInFile const& given) {
                return given.key.size() == name.size() && request_contains(given.key, name);
            }))
            headers.push_back({name, value});
    };
    std::string const body = call.request.value.value_or("");
    add_default("Host", fmt::format("localhost:{}", port));
    add_default("Connection", "close");
    if (spec.body || (spec.method != "GET" && spec.method != "HEAD"))
        add_default("Content-Length", std::to_string(body.size()));
    if (spec.body)
        add_default("Content-Type", body.starts_with('{') || body.starts_with('[')
                                        ? "application/json"
                                        : "text/plain; charset=utf-8");
    std::string bytes = call.title + " HTTP/1.1\r\n";
    for (auto const& [name, value] : headers)
        if (value)
            bytes += fmt::format("{}: {}\r\n", name, *value);
    return bytes + "\r\n" + body;
}

InputResult result_of_call(ProgramContext const& context, HttpCall const& call, sim::Instant begin)
{
    using check::InputOutcome;
    InputResult result{.outcome = InputOutcome::rejected,
                       .begin = begin,
                       .end = context.now(),
                       .route = call.server ? context.names.client(*call.server) : ""};
    if (call.has_succeeded())
        result.outcome = InputOutcome::done;
    else if (call.status != 0)
        result.error = fmt::format("HTTP {}", call.status);
    else if (call.server)
        result.outcome = InputOutcome::unknown;
    else
        result.error = "a refused connection";
    result.may_be_standby = call.status / 100 == 3 || call.status == 421 || call.status == 503;
    return result;
}

}  // namespace

HttpCaller::HttpCaller(Situation const& cluster, std::uint32_t client,
                       std::int32_t index_in_workload)
    : client_(client),
      node_(cluster.roster.plans()[client].node),
      name_(cluster.name(node_)),
      workload_(&cluster.workload(cluster.roster.plans()[client])),
      spec_(workload_->http()),
      ids_(cluster.scenario.template_ids(*workload_, index_in_workload)),
      next_call_(sim::Instant{} + workload_->start),
      history_{check::Account::Kind::caller, workload_->name}
{
}

void HttpCaller::resume(ProgramContext const& context, std::uint64_t calls, std::uint64_t rotation)
{
    call_limit_ = history_.inputs.size() + calls;
    rotation_ = rotation;
    next_call_ = context.wake_after({});
}

void HttpCaller::advance(ProgramContext const& context, std::vector<Server> const& servers)
{
    sim::Instant const now = context.now();
    while (!calls_.empty() && calls_.begin()->second.deadline <= now)
        end_call(context, calls_.begin()->first,
                 "got no response within " + to_string(spec_->timeout));
    if (call_limit_ ? history_.inputs.size() >= *call_limit_
                    : workload_->stop && now >= sim::Instant{} + *workload_->stop)
        stop();
    if (next_call_ == sim::Instant::never() || (!has_called() && servers.empty()))
        return;
    if (now < next_call_) {
        if (!std::exchange(has_wakeup_, true))
            context.wake_after(next_call_ - now);
        return;
    }
    has_wakeup_ = true;
    next_call_ = context.wake_after({spec_->rate->per.ns / spec_->rate->events});
    if (context.cluster.engine().state(node_) != sim::ProcessState::running)
        return;
    HttpCall call = next_call(context);
    std::uint64_t const turn = call.number + rotation_;
    if (!servers.empty())
        return send(context, std::move(call), servers[turn % servers.size()]);
    call.outcome = "was refused, because no instance of " + target() + " listens";
    report(context, call);
}

HttpCall HttpCaller::next_call(ProgramContext const& context)
{
    std::uint64_t const number = history_.inputs.size();
    history_.inputs.push_back(
        {.outcome = check::InputOutcome::unknown, .is_evidence = false, .begin = context.now()});
    std::uint64_t const id = ids_.first_id + number * ids_.id_step;
    TextTemplate::Facts const facts{
        .number = number,
        .sender = name_,
        .time_ms = (context.cluster.scenario().start_date().ns + context.now().ns) / 1'000'000,
        .seed = sim::Words::at(context.cluster.seed(), client_),
        .id = id};
    auto const filled = [&](std::optional<TextTemplate> const& text) {
        std::optional<std::string> result;
        if (text)
            text->write(facts, result.emplace());
        return result;
    };
    HttpCall call{.workload = workload_->name,
                  .title = spec_->method + " " + *filled(spec_->path),
                  .request = {.key = std::to_string(id), .value = filled(spec_->body)},
                  .at = {context.now(), context.cluster.engine().last().event.seq},
                  .number = number};
    for (auto const& [name, value] : spec_->headers)
        call.request.headers.push_back({name, filled(value)});
    return call;
}

void HttpCaller::send(ProgramContext const& context, HttpCall call, Server server)
{
    using Kind = ExternalInput::Kind;
    ConnectionId const stream = context.streams.new_simulated_stream();
    context.streams.apply(context.world, {.kind = Kind::stream_open,
                                          .connection = stream,
                                          .client = client_,
                                          .server = server.client,
                                          .port = server.port});
    context.streams.apply(context.world, {.kind = Kind::stream_data,
                                          .connection = stream,
                                          .bytes = http_request_bytes(*spec_, call, server.port)});
    call.server = server.client;
    calls_.emplace(stream, OpenCall{std::move(call), context.wake_after(spec_->timeout)});
}

void HttpCaller::on_stream_output(ProgramContext const& context, ExternalOutput const& output)
{
    auto const found = calls_.find(output.connection);
    if (found == calls_.end())
        return;
    auto& [call, deadline, received] = found->second;
    bool const has_ended = output.kind != ExternalOutput::Kind::stream_data;
    HttpResponse response =
        parse_http_response(received += output.bytes, spec_->method == "HEAD", has_ended);
    if (response.state == HttpResponse::State::incomplete && !has_ended)
        return;
    call.at = {context.now(), context.cluster.engine().last().event.seq};
    call.status = response.status;
    call.response = std::move(response.body);
    end_call(context, output.connection,
             call.status != 0 ? fmt::format("got HTTP {}", call.status)
             : response.state == HttpResponse::State::malformed
                 ? "got a response that is not HTTP/1.1"
                 : "lost its connection before the response");
}

void HttpCaller::abandon_calls(ProgramContext const& context)
{
    stop();
    while (!calls_.empty())
        end_call(context, calls_.begin()->first, "had no response when the run ended");
}

void HttpCaller::end_call(ProgramContext const& context, ConnectionId stream, std::string outcome)
{
    HttpCall call = std::move(calls_.extract(stream).mapped().call);
    call.outcome = std::move(outcome);
    context.streams.apply(context.world,
                          {.kind = ExternalInput::Kind::stream_close, .connection = stream});
    context.observer.on_http_call(call);
    report(context, call);
}

void HttpCaller::report(ProgramContext const& context, HttpCall const& call)
{
    constexpr std::size_t shown_bytes = 200;
    std::string text = fmt::format("call {}, {}, {}", *call.request.key,
                                   printable_line(call.title, shown_bytes), call.outcome);
    if (call.server)
        text += fmt::format(" ({})", context.names.client(*call.server));
    if (!call.has_succeeded() && !call.response.empty())
        text += ": " + printable_line(call.response, shown_bytes);
    InputResult& result = history_.inputs[call.number];
    result = result_of_call(context, call, result.begin);
    has_client_error_ |= call.status / 100 == 4;
    if (!call.has_succeeded() &&
        (first_failure_.empty() || (call.status != 0 && !first_failure_has_response_))) {
        first_failure_ = text;
        first_failure_has_response_ = call.status != 0;
    }
    context.cluster.report({ProgramEvent::Kind::http_call, context.now(),
                            context.cluster.engine().last().event.seq, client_, std::move(text)});
}

void HttpCaller::add_notices(std::vector<Notice>& notices) const
{
    if (check::OutcomeCounts const counts = history_.counts();
        counts.failed() != 0 && (counts.succeeded() != 0 || has_client_error_))
        notices.push_back(
            {"http-calls-failed", name_,
             fmt::format("{} of the {} calls of {} got no 2xx response; for example, {}",
                         counts.failed(), counts.total(), name_, first_failure_)});
}

std::string HttpCaller::failure_text() const
{
    if (!has_called())
        return fmt::format("{} made no call, because no instance of {} listened on its port "
                           "before the end of run.duration",
                           name_, target());
    return fmt::format("{} got no 2xx response: {}", name_, first_failure_);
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
            histories.push_back({own.kind, own.name});
        std::vector<InputResult>& calls = histories.back().inputs;
        calls.insert(calls.end(), own.inputs.begin(), own.inputs.end());
    }
    for (InputHistory& history : histories)
        std::ranges::stable_sort(history.inputs, {}, &InputResult::begin);
    return histories;
}

}  // namespace odradek::kafka::wire
