#include "tools/programs/run/program_cluster.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/cluster/situation.h"
#include "model/scenario/input/passwords.h"
#include "model/serving/formats/program_text.h"
#include "tools/cli/output/terminal.h"
#include "tools/programs/run/start_monitor.h"
#include "tools/serve/transport/addresses.h"

namespace odradek::cli {

using kafka::ExternalInput;
using kafka::ExternalOutput;

constexpr std::size_t max_listed_addresses = 32;

static ProgramInstances list_program_instances(kafka::Cluster const& cluster)
{
    kafka::Situation const layout = cluster.situation();
    kafka::ExternalSetup const& setup = *cluster.scenario().external;
    ProgramInstances instances;
    std::map<std::string, int> counts;
    for (auto const& [client, ports] : setup.ports) {
        kafka::Workload const& workload = layout.workload(layout.roster.plans()[client]);
        if (!workload.is_program())
            continue;
        std::string servers;
        for (auto const& [broker, port] : ports)
            servers += (servers.empty() ? "" : ",") + host_and_port(setup.advertised_host, port);
        ProgramInstance& instance = instances[client] = {workload.name, counts[workload.name]++,
                                                         servers, std::nullopt, workload.service()};
        if (auto const port = std::get<kafka::ExternalWorkload>(workload.is).port)
            instance.port = static_cast<std::uint16_t>(*port + instance.number);
        if (setup.registry_ports.contains(client))
            instance.registry_url =
                "http://" + host_and_port(setup.advertised_host, setup.registry_ports.at(client));
    }
    return instances;
}

ProgramCluster::ProgramCluster(RunRequest const& request, InputRecorder& recorder,
                               std::string const& log_directory, ProgramSettings const& settings,
                               Watch& watch)
    : RecordedCluster(request.scenario, request.seed, request.storage, recorder,
                      settings.real_time ? Ports::real : Ports::simulated),
      request_(request),
      settings_(settings),
      watch_(watch),
      instances_(list_program_instances(cluster_)),
      budget_(request.scenario->expect),
      masks_(*request.scenario, settings.request_variables)
{
    for (auto const& [client, program] : instances_)
        logs_.emplace(client, log_directory + "/" + program.file_name() + ".log");
    attach_listeners(cluster_, request);
}

bool ProgramCluster::advance(sim::Instant time)
{
    sim::Instant const until = request_.until.value_or(sim::Instant::never());
    sim::Instant limit =
        is_running() && commands_.empty() ? std::max(std::min(time, until), now()) : now();
    while (!must_stop() && cluster_.next_event_time() <= limit) {
        cluster_.step();
        review_progress();
        if (collect_outputs() || !commands_.empty() || state_ != State::running)
            limit = now();
    }
    if (!must_stop() && now() < limit)
        cluster_.run_until(limit);
    report_virtual_time(now());
    if (now() >= until)
        state_ = State::stopped;
    return now() >= time;
}

bool ProgramCluster::collect_outputs()
{
    using Kind = ExternalOutput::Kind;
    std::vector<ExternalOutput> outputs = take_gateway_outputs();
    for (ExternalOutput& output : outputs) {
        if (output.kind == Kind::frame || output.kind == Kind::closed)
            outputs_.push_back(std::move(output));
        else if (output.is_of_stream())
            stream_outputs_.push_back(std::move(output));
        else if (output.kind == Kind::rejected)
            log_rejection(output.connection, output.bytes);
        else if (output.kind == Kind::run_queries)
            ++query_requests_;
        else if (output.kind != Kind::programs_finished)
            commands_.push_back(std::move(output));
        else if (state_ != State::stopped)
            state_ = State::finished;
    }
    return !outputs.empty();
}

// Periodically reports progress, and checks whether to end the run. The intervals depend only on
// the run, so an early end is still deterministic.
void ProgramCluster::review_progress()
{
    constexpr std::uint64_t event_interval = 1024;
    constexpr std::uint64_t byte_interval = 1 << 20;
    constexpr sim::Duration time_interval{500'000'000};
    std::uint64_t const events = cluster_.events_handled();
    if (state_ != State::running ||
        (events - reviewed_events_ < event_interval && now() - reviewed_time_ < time_interval &&
         recorder_.bytes() - reviewed_bytes_ < byte_interval))
        return;
    watch_.events += events - std::exchange(reviewed_events_, events);
    watch_.virtual_ns += (now() - std::exchange(reviewed_time_, now())).ns;
    reviewed_bytes_ = recorder_.bytes();
    if (settings_.start_monitor != nullptr)
        for (std::uint32_t const client : settings_.start_monitor->release(now()))
            commands_.push_back({.kind = ExternalOutput::Kind::resume_program, .client = client});
    for (kafka::check::Violation const& violation : cluster_.gateway().pending_violations())
        budget_.on_violation(violation.name);
    if (has_violated_any(cluster_, request_.enough))
        state_ = State::stopped;
    else if (std::string reason = budget_.exceeded(reviewed_bytes_); !reason.empty())
        cut_short(std::move(reason));
    report_cells();
    flush_files();
}

void ProgramCluster::report_cells()
{
    constexpr sim::Duration interval{2'000'000'000};
    if (!settings_.on_cells || now() - cells_reported_at_ < interval)
        return;
    cells_reported_at_ = now();
    kafka::ExternalResult result;
    kafka::Findings unused;
    cluster_.gateway().describe(result, unused);
    settings_.on_cells(result.error_paths->cells);
}

void ProgramCluster::cut_short(std::string reason)
{
    state_ = State::cut_short;
    cut_reason_ = std::move(reason);
}

std::optional<ExternalOutput> ProgramCluster::take_command()
{
    using Kind = ExternalOutput::Kind;
    static std::map<Kind, char const*> const notes{{Kind::start_program, "starting"},
                                                   {Kind::stop_program, "sending SIGTERM"},
                                                   {Kind::kill_program, "sending SIGKILL"},
                                                   {Kind::pause_program, "pausing"},
                                                   {Kind::resume_program, "resuming"}};
    if (commands_.empty())
        return std::nullopt;
    ExternalOutput command = std::move(commands_.front());
    commands_.pop_front();
    logs_.at(command.client).note(now(), notes.at(command.kind));
    if (StartMonitor* const monitor = settings_.start_monitor) {
        if (command.kind == Kind::start_program && monitor->holds_start(command.client, now()))
            commands_.push_front({.kind = Kind::pause_program, .client = command.client});
        else if (command.kind == Kind::stop_program && monitor->on_stop(command.client))
            commands_.push_front({.kind = Kind::resume_program, .client = command.client});
        else if (command.kind == Kind::kill_program)
            monitor->on_stop(command.client);
    }
    return command;
}

std::vector<ExternalOutput> ProgramCluster::take_outputs()
{
    if (!commands_.empty())
        return {};
    return std::exchange(outputs_, {});
}

std::optional<ExternalOutput> ProgramCluster::take_stream_output()
{
    if (!commands_.empty() || stream_outputs_.empty())
        return std::nullopt;
    ExternalOutput output = std::move(stream_outputs_.front());
    stream_outputs_.pop_front();
    if (constexpr std::size_t kept = 2000; output.kind == ExternalOutput::Kind::stream_data &&
                                           output.connection >= kafka::first_simulated_stream &&
                                           caller_requests_.size() < kept)
        caller_requests_[output.connection] += output.bytes;
    masks_.restore(output);
    return output;
}

void ProgramCluster::submit_input(ExternalInput input)
{
    budget_.count_request();
    for (InputMasks::Input& next : masks_.mask(std::move(input)))
        if (next.is_masked)
            submit_masked(std::move(next.input));
        else
            submit(std::move(next.input));
}

void ProgramCluster::on_listening(std::uint32_t client, std::uint16_t port)
{
    opened_ports_[instance(client).workload].insert(port);
    if (settings_.start_monitor != nullptr)
        settings_.start_monitor->on_listening(client, now());
    submit({.kind = ExternalInput::Kind::listening, .client = client, .port = port});
}

kafka::ConnectionId ProgramCluster::open(BrokerPort const& port)
{
    budget_.count_request();
    client_of_connection_.push_back(port.client);  // IDs count from 1.
    return RecordedCluster::open(port);
}

void ProgramCluster::send(kafka::ConnectionId connection, std::string frame)
{
    budget_.count_request();
    if (std::uint32_t const client = client_of_connection_.at(connection - 1);
        settings_.pauses_sender && instances_.contains(client) &&
        settings_.pauses_sender(instance(client).workload, frame))
        commands_.push_back({.kind = ExternalOutput::Kind::pause_program, .client = client});
    RecordedCluster::send(connection, std::move(frame));
}

void ProgramCluster::log_rejection(kafka::ConnectionId connection, std::string const& problem)
{
    std::uint32_t const client = client_of_connection_.at(connection - 1);
    if (!logs_.contains(client))
        return;
    logs_.at(client).note(now(), "a request was rejected: " + problem);
    first_rejections_.try_emplace(instance(client).workload, problem);
}

void ProgramCluster::submit_line(std::uint32_t client, OutputStream stream, std::string line)
{
    line = masks_.mask_line(std::move(line));
    budget_.count_line(line);
    if (settings_.start_monitor != nullptr)
        settings_.start_monitor->on_line(client, line);
    submit({.kind = stream == OutputStream::standard_output ? ExternalInput::Kind::stdout_line
                                                            : ExternalInput::Kind::stderr_line,
            .client = client,
            .bytes = std::move(line)});
}

void ProgramCluster::on_output(std::uint32_t client, OutputStream stream, std::string_view bytes)
{
    while (auto line = logs_.at(client).read_line(now(), stream, bytes))
        submit_line(client, stream, std::move(*line));
}

// A signal can cut "billed 412" to "billed 4", so an unfinished line is then logged but not
// checked.
void ProgramCluster::on_exit(std::uint32_t client, int status)
{
    ProgramLog& log = logs_.at(client);
    for (OutputStream const stream : output_streams)
        if (auto line = log.end_stream(now(), stream); line && status >= 0)
            submit_line(client, stream, std::move(*line));
    log.note(now(), status >= 0 ? fmt::format("exited with code {}", status)
                                : fmt::format("terminated by signal {}", -status));
    if (settings_.start_monitor != nullptr && is_running())
        settings_.start_monitor->on_exit(client, instance(client).workload, status, now());
    // After a kill, the cluster would attribute this exit to the next incarnation.
    if (std::none_of(commands_.begin(), commands_.end(), [&](ExternalOutput const& command) {
            return command.client == client && command.kind == ExternalOutput::Kind::kill_program;
        }))
        submit({.kind = ExternalInput::Kind::program_exit, .client = client, .status = status});
}

void ProgramCluster::on_killed(std::uint32_t client)
{
    for (OutputStream const stream : output_streams)
        logs_.at(client).end_stream(now(), stream);
}

void ProgramCluster::on_unknown_port(std::uint32_t client, std::uint16_t port)
{
    if (!was_port_opened(port) && refused_ports_.insert(port).second)
        logs_.at(client).note(now(), fmt::format("nothing listens on port {} in this run", port));
}

void ProgramCluster::on_failed_lookup(std::uint32_t client, std::string const& name)
{
    constexpr std::size_t max_name_bytes = 255;
    // Runtimes make reverse lookups by themselves, and expect them to fail.
    if (name.ends_with(".arpa") || unknown_hosts_.size() >= max_listed_addresses)
        return;
    std::string const shown =
        kafka::serving::printable_line(kafka::password_hooks().hide(name), max_name_bytes);
    if (unknown_hosts_.insert(shown).second && logs_.contains(client))
        logs_.at(client).note(now(), fmt::format("no host is named {} in this run", shown));
}

void ProgramCluster::on_unreachable_host(std::uint32_t client, std::string const& address)
{
    if (unreachable_addresses_.size() < max_listed_addresses &&
        unreachable_addresses_.insert(address).second)
        logs_.at(client).note(now(), fmt::format("{} is unreachable in this run", address));
}

void ProgramCluster::on_dropped_datagram(std::uint32_t client, std::string const& address)
{
    if (datagram_addresses_.size() < max_listed_addresses &&
        datagram_addresses_.insert(address).second && logs_.contains(client))
        logs_.at(client).note(now(), fmt::format("datagrams to {} are dropped", address));
}

bool ProgramCluster::was_port_opened(std::uint16_t port) const
{
    return std::ranges::any_of(opened_ports_,
                               [&](auto const& entry) { return entry.second.contains(port); });
}

void ProgramCluster::describe_network(ProgramRun& run) const
{
    run.listening_ports = opened_ports_;
    run.unknown_hosts = unknown_hosts_;
    run.unknown_ports = refused_ports_;
    std::erase_if(run.unknown_ports, [this](std::uint16_t port) { return was_port_opened(port); });
    auto const list = [](std::set<std::string> const& all) {
        return fmt::format("{}{}", fmt::join(all, ", "),
                           all.size() < max_listed_addresses ? "" : " and possibly others");
    };
    kafka::Findings& notices = run.record.result.findings;
    for (auto const& [workload, problem] : first_rejections_)
        notices.push_back(kafka::Finding::note(
            "request-rejected", workload,
            fmt::format(
                "a broker rejected a request of {}: {}", workload,
                kafka::serving::printable_line(kafka::password_hooks().hide(problem), SIZE_MAX))));
    if (!unknown_hosts_.empty())
        notices.push_back(kafka::Finding::note(
            "host-not-found", "",
            fmt::format("the lookup of {} failed, as it would offline. If a program "
                        "needs such a host, add it to the \"aliases\" of a service "
                        "or program, or to application.brokerAliases",
                        list(unknown_hosts_))));
    if (!unreachable_addresses_.empty())
        notices.push_back(kafka::Finding::note(
            "host-unreachable", "",
            fmt::format("connections to {} failed, as they would offline. If a "
                        "program needs such a server, declare it as a service, and "
                        "give the program its name",
                        list(unreachable_addresses_))));
    if (!datagram_addresses_.empty())
        notices.push_back(kafka::Finding::note(
            "datagrams-dropped", "",
            fmt::format("UDP datagrams to {} were dropped; virtual time carries only TCP",
                        list(datagram_addresses_))));
}

void ProgramCluster::flush_files()
{
    recorder_.flush();
    for (auto& [client, log] : logs_)
        log.flush();
}

void ProgramCluster::close_logs()
{
    for (auto& [client, log] : logs_) {
        on_killed(client);
        if (state_ == State::cut_short)
            log.note(now(), cut_reason_);
    }
    flush_files();
}

void ProgramCluster::finish(std::vector<ExternalInput> results, RunRecord& record)
{
    if (watch_.interrupted) {
        record.result = cluster_.stop("interrupted");
        record.outcome = Outcome::interrupted;
        return;
    }
    for (ExternalInput& result : results)
        submit_input(std::move(result));
    ExternalInput const settle{.kind = ExternalInput::Kind::settle,
                               .time = now(),
                               .bytes = state_ == State::cut_short ? cut_reason_ : ""};
    recorder_.append(settle);
    if (state_ == State::stopped)
        return conclude_run(cluster_, request_, record);
    cluster_.submit(settle);
    watch_.events -= reviewed_events_;  // finish_run() counts from the start of the run.
    watch_.virtual_ns -= reviewed_time_.ns;
    finish_run(cluster_, request_, watch_, record);
}

}  // namespace odradek::cli
