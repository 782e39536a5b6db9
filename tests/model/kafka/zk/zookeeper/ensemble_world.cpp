#include "tests/model/kafka/zk/zookeeper/ensemble_world.h"

#include <algorithm>

#include <doctest/doctest.h>

#include "sim/engine/engine_impl.h"

template class odradek::sim::Engine<odradek::zookeeper::test::EnsembleModel>;

namespace odradek::zookeeper::test {

using namespace sim::literals;

// -- A client -------------------------------------------------------------------------------------

void ClientProcess::record_events()
{
    for (Client::Event& event : client.take_events()) {
        using Kind = Client::Event::Kind;
        if (event.kind != Kind::response) {
            story += story.empty() ? "" : ", ";
            story += event.kind == Kind::connected      ? "connected"
                     : event.kind == Kind::disconnected ? "disconnected"
                     : event.kind == Kind::expired
                         ? "expired"
                         : std::string(to_string(event.watch.change)) + " " + event.watch.path;
        }
        events.push_back(std::move(event));
    }
}

void ClientProcess::on_channel(Env const& env, ChannelEvent const& event, Out& out)
{
    client.on_channel(env, event, out);
    record_events();
}

void ClientProcess::on_timer(Env const& env, Timer timer, Out& out)
{
    client.on_timer(env, timer, out);
    record_events();
}

void ClientProcess::on_shutdown(Env const& env, Out& out)
{
    client.close(env, out);
    record_events();
}

// -- Any process ----------------------------------------------------------------------------------

using Process = EnsembleModel::Process;

void Process::on_start(Env const& env, Out& out)
{
    std::visit([&](auto& one) { one.on_start(env, out); }, is);
}
void Process::on_connected(Env const& env, Peer peer, Out& out)
{
    std::visit([&](auto& one) { one.on_channel(env, {ChannelEvent::Kind::connected, peer}, out); },
               is);
}
void Process::on_disconnected(Env const& env, Peer peer, sim::DisconnectReason reason, Out& out)
{
    ChannelEvent const event{ChannelEvent::Kind::disconnected, peer, 0, nullptr, reason};
    std::visit([&](auto& one) { one.on_channel(env, event, out); }, is);
}
void Process::on_request(Env const& env, RequestId request, Message message, Out& out)
{
    std::get<Server>(is).on_request(env, request, message, out);
}
void Process::on_response(Env const& env, Peer peer, std::int32_t correlation, Message message,
                          Out& out)
{
    ChannelEvent const event{ChannelEvent::Kind::response, peer, correlation, &message};
    std::visit([&](auto& one) { one.on_channel(env, event, out); }, is);
}
void Process::on_timer(Env const& env, Timer timer, Out& out)
{
    std::visit([&](auto& one) { one.on_timer(env, timer, out); }, is);
}
void Process::on_flushed(Env const& env, sim::FileId file, Out& out)
{
    std::get<Server>(is).on_flushed(env, file, out);
}
void Process::on_disk_error(Env const& env, sim::FileId file, sim::DiskError error, Out& out)
{
    std::get<Server>(is).on_disk_error(env, file, error, out);
}
void Process::on_shutdown(Env const& env, Out& out)
{
    std::visit([&](auto& one) { one.on_shutdown(env, out); }, is);
}

// -- The world ------------------------------------------------------------------------------------

EnsembleWorld::EnsembleWorld(Options options) : engine(options.seed), options_(std::move(options))
{
    sim::LinkQuality links;
    links.latency = sim::Distribution(sim::Uniform{500_us, 3_ms});
    engine.network().set_default_quality(links);
    sim::DiskQuality disk;
    disk.flush = sim::Distribution(sim::Uniform{options_.flush / 2, options_.flush * 2});
    disk.power_loss = sim::PowerLoss::lose_random_unsynced;
    ServerConfig config;
    for (int i = 0; i < options_.servers; ++i)
        config.ensemble.push_back(server_node(i));
    for (int i = 0; i < options_.servers; ++i) {
        config.id = i + 1;
        if (options_.change)
            options_.change(config);
        std::string const name = "zk-" + std::to_string(i + 1);
        engine.add_process(engine.add_host(name, "", disk), name, Server(config));
    }
    for (int i = 0; i < options_.clients; ++i) {
        std::string const name = "client-" + std::to_string(i);
        engine.add_process(engine.add_host(name, "", disk), name,
                           ClientProcess({config.ensemble, options_.session_timeout, 10}));
    }
    for (int i = 0; i < options_.servers + options_.clients; ++i)
        engine.start(server_node(i));
}

int EnsembleWorld::leader() const
{
    for (int i = 0; i < options_.servers; ++i)
        if (engine.running(server_node(i)) && server(i).leads() && server(i).serves())
            return i;
    return -1;
}

bool EnsembleWorld::within(Duration time, std::function<bool()> const& is_so)
{
    if (is_so())
        return true;
    bool so = false;
    engine.run({.until = engine.now() + time}, [&](sim::Engine<EnsembleModel>&) {
        check_last_event();
        so = is_so();
        return !so;
    });
    return so;
}

void EnsembleWorld::until(std::string_view what, std::function<bool()> const& is_so,
                          Duration at_most)
{
    if (!within(at_most, is_so))
        FAIL("not so: " << std::string(what) << "\nseed " << options_.seed << " at "
                        << sim::to_string(engine.now()));
}

void EnsembleWorld::check_last_event()
{
    for (sim::Note const& note : engine.notes())
        plainly +=
            engine.name_of_node(engine.last().node) + " " + note.plain.value_or(note.line) + "\n";
    for (kafka::Observation const& fact : engine.observations())
        laws_.see(
            {engine.now(), engine.events_handled(), &engine.name_of_node(engine.last().node), fact},
            verdicts);
}

std::string EnsembleWorld::broken() const
{
    std::string text;
    for (kafka::check::Violation const& violation : verdicts.violations())
        text += violation.name + ": " + violation.what + "\n";
    return text;
}

void EnsembleWorld::run_for(Duration time)
{
    within(time, [] { return false; });
}

void EnsembleWorld::lose_power(int server, std::optional<sim::PowerLoss> model)
{
    engine.lose_power(engine.host_of(server_node(server)), model);
    engine.power_on(engine.host_of(server_node(server)));
}

std::uint32_t EnsembleWorld::send(int client, std::vector<Operation> request)
{
    std::uint32_t ticket = 0;
    engine.call(client_node(client), "ask", [&](Process& process, Env const& env, Out& out) {
        ticket = std::get<ClientProcess>(process.is).client.submit(env, std::move(request), out);
    });
    return ticket;
}

ClientResponse EnsembleWorld::ask(int client, std::vector<Operation> request)
{
    ClientResponse response{0, 0, Code::connection_loss, {}};
    while (response.code == Code::connection_loss) {
        until("connected", [&] { return this->client(client).client.connected(); });
        std::uint32_t const ticket = send(client, request);
        Client::Event const* found = nullptr;
        until("answered", [&] {
            for (Client::Event const& event : this->client(client).events)
                if (event.ticket == ticket)
                    found = &event;
            return found != nullptr;
        });
        response = found->response;
    }
    return response;
}

std::string EnsembleWorld::code(int client, Operation operation)
{
    return to_string(ask(client, {std::move(operation)}).code);
}
std::string EnsembleWorld::create(int client, std::string path, std::string data, bool ephemeral,
                                  bool sequential)
{
    ClientResponse const response =
        ask(client, {create_op(std::move(path), std::move(data), ephemeral, sequential)});
    return response.code == Code::ok ? response.results.front().path : to_string(response.code);
}
std::string EnsembleWorld::set(int client, std::string path, std::string data, std::int32_t version)
{
    return code(client, set_op(std::move(path), std::move(data), version));
}
std::string EnsembleWorld::remove(int client, std::string path, std::int32_t version)
{
    Operation operation = read_op(OpCode::remove, std::move(path));
    operation.version = version;
    return code(client, operation);
}
std::string EnsembleWorld::get(int client, std::string path, bool watch)
{
    ClientResponse const response =
        ask(client, {read_op(OpCode::get_data, std::move(path), watch)});
    if (response.code != Code::ok)
        return to_string(response.code);
    ContentsRef const& data = response.results.front().data;
    return data ? data->text() : "-";
}
std::string EnsembleWorld::children(int client, std::string path, bool watch)
{
    ClientResponse const response =
        ask(client, {read_op(OpCode::get_children, std::move(path), watch)});
    std::string names;
    for (std::string const& name : response.results.front().children)
        names += (names.empty() ? "" : " ") + name;
    return response.code == Code::ok ? names : to_string(response.code);
}

std::string EnsembleWorld::told(int client)
{
    ClientProcess& its = std::get<ClientProcess>(engine.process(client_node(client)).is);
    return std::exchange(its.story, {});
}

Operation create_op(std::string path, std::string data, bool ephemeral, bool sequential)
{
    Operation operation{OpCode::create, std::move(path)};
    operation.data = sim::share<Contents>(std::move(data));
    operation.ephemeral = ephemeral;
    operation.sequential = sequential;
    return operation;
}
Operation set_op(std::string path, std::string data, std::int32_t version)
{
    return {OpCode::set_data, std::move(path), sim::share<Contents>(std::move(data)), version};
}
Operation read_op(OpCode verb, std::string path, bool watch)
{
    Operation operation{verb, std::move(path)};
    operation.watch = watch;
    return operation;
}

}  // namespace odradek::zookeeper::test
