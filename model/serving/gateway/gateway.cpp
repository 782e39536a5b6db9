#include "model/serving/gateway/gateway.h"

#include <algorithm>
#include <utility>

#include "model/cluster/faults/request_faults.h"
#include "model/cluster/process.h"
#include "model/cluster/situation.h"
#include "model/serving/gateway/gateway_state.h"
#include "model/serving/gateway/request_intake.h"
#include "model/serving/wire/broker/listener.h"

namespace odradek::kafka::serving {

namespace {

// Like a socket buffer, these bound the requests that wait for a slow or unreachable broker.
constexpr std::uint64_t max_outstanding_bytes = std::uint64_t{4} << 20;
constexpr std::int32_t max_outstanding_requests = 32;

}  // namespace

Gateway::Gateway(Situation const& cluster)
    : setup_(cluster.scenario.external),
      has_machines_(cluster.scenario.cluster.has_machines()),
      observer_(cluster.scenario),
      security_(cluster.scenario),
      reports_(cluster.scenario.cluster)
{
    if (cluster.scenario.has_program_workload())
        programs_.emplace(cluster);
    if (cluster.scenario.registry() != nullptr)
        registry_.emplace(cluster);
    for (std::uint32_t i = 0; i < cluster.roster.plans().size(); ++i) {
        Roster::Client const& client = cluster.roster.plans()[i];
        Workload const& workload = cluster.workload(client);
        if (auto const* const external = std::get_if<ExternalWorkload>(&workload.is))
            endpoints_[i] = {
                client.node, cluster.name(client.node), workload.user,
                sasl_listener_of(cluster.scenario.security, workload.name, external->listener)};
    }
}

ProgramContext Gateway::program_context(World const& world)
{
    auto const emit_order = [this](ExternalOutput::Kind kind, std::uint32_t client) {
        if (!setup_->recording)
            outputs_.push_back({kind, 0, {}, client});
    };
    auto const has_unsent = [this](std::uint32_t client) {
        Endpoint const& endpoint = endpoints_.at(client);
        return streams_.has_unsent_data(endpoint.node) ||
               std::ranges::any_of(endpoint.channels, [this](auto const& channel) {
                   return !connections_.at(channel.second).unsent.empty();
               });
    };
    auto const close_link = [this, &world](ProgramLink link) { disconnect(world, link); };
    return {world,         world.cluster, world.names, observer_, streams_,
            observations_, emit_order,    has_unsent,  close_link};
}

void Gateway::check_end(check::ClusterEnd const& end, Names const& names,
                        check::Verdicts& verdicts) const
{
    security_.check_end(verdicts);
    if (programs_)
        programs_->check_end(observer_, end, names, verdicts);
    else
        observer_.check_end(end, names, verdicts);
}

void Gateway::describe(ExternalResult& external, kafka::Findings& notices) const
{
    security_.describe(external, notices);
    observer_.describe(external, notices);
    if (registry_)
        registry_->add_notices(notices);
    if (programs_)
        programs_->describe(observer_, external, notices);
}

Gateway::Connection* Gateway::find(ConnectionId id)
{
    auto const found = connections_.find(id);
    return found != connections_.end() ? &found->second : nullptr;
}

SaslSession const* Gateway::sasl_session(ConnectionId id) const
{
    auto const found = connections_.find(id);
    return found != connections_.end() ? &found->second.security.sasl : nullptr;
}

void Gateway::log_security_warnings(ConnectionId id)
{
    for (std::string& warning : security_.take_warnings()) {
        emit(ExternalOutput::Kind::rejected, id, warning);
        notes_.emplace_back(std::move(warning));
    }
}

void Gateway::emit(ExternalOutput::Kind kind, ConnectionId id, std::string const& bytes)
{
    if (!setup_->recording)  // A replay has no transport.
        outputs_.push_back({kind, id, bytes});
}

bool Gateway::has_room(ConnectionId id) const
{
    auto const found = connections_.find(id);
    return found == connections_.end() ||
           (found->second.outstanding_bytes < max_outstanding_bytes &&
            found->second.outstanding_requests < max_outstanding_requests);
}

// A host without power refuses nothing: the client's requests time out.
bool Gateway::is_listening(Engine const& engine, NodeId broker) const
{
    return !engine.has_power(engine.host_of(broker)) ||
           (engine.running(broker) && engine.process(broker).as<Broker>()->accepts_clients());
}

// -- From the sockets

void Gateway::apply(World const& world, ExternalInput const& input)
{
    if (input.is_from_program()) {
        if (programs_)
            programs_->apply(program_context(world), input);
    } else if (input.is_of_stream()) {
        if (!intercepts_stream_input(world, input))
            streams_.apply(world, input);
    } else if (input.kind == ExternalInput::Kind::settle) {
        if (programs_)
            programs_->interrupt(program_context(world), input.bytes);
        for (auto& [id, connection] : connections_)
            disconnect(world, connection);
        observer_.on_settle(context(world, {}));
    } else if (input.kind == ExternalInput::Kind::open) {
        open(world, input);
    } else if (Connection* const known = find(input.connection); known && !known->closing) {
        if (input.kind == ExternalInput::Kind::close) {
            security_.on_client_close(context(world, known->origin), known->security);
            end_link({false, input.connection}, OperationFault::hangs);
            close(world, *known);
        } else if (input.kind != ExternalInput::Kind::frame) {
            security_.on_transport_input(context(world, known->origin), known->security, input);
        } else if (!known->drops_requests) {
            receive(world, *known, input.bytes);
        }
        log_security_warnings(input.connection);
        if (programs_ && security_.has_definite_failure())
            programs_->on_authentication_failure(program_context(world));
    }
}

void Gateway::open(World const& world, ExternalInput const& input)
{
    auto const found = endpoints_.find(input.client);
    auto const broker = world.roster.broker_node(input.broker);
    if (found == endpoints_.end() || !broker || !world.engine.running(found->second.node) ||
        found->second.channels.size() >= StreamNetwork::first_channel ||
        connections_.contains(input.connection))
        return emit(ExternalOutput::Kind::closed, input.connection);
    Endpoint& endpoint = found->second;
    while (
        !endpoint.channels
             .try_emplace(endpoint.next_channel %= StreamNetwork::first_channel, input.connection)
             .second)
        ++endpoint.next_channel;
    schedule(connections_[input.connection] = {
                 {input.connection, input.client, input.broker, endpoint.listener.protocol},
                 {*broker, endpoint.next_channel++},
                 {endpoint.name, endpoint.user, SaslSession{endpoint.listener}}});
}

void Gateway::receive(World const& world, Connection& connection, std::string_view bytes)
{
    ++requests_;
    sim::Ref<RequestPayload> payload;
    RequestPayload& request = sim::own(payload);
    request.origin = connection.origin;
    request.setup = setup_;
    KafkaVersion const release =
        world.engine.process(connection.peer.node).as<Broker>()->config().version;
    measure_frame(request, bytes);
    security_.admit(context(world, request.origin), connection.security, request, bytes, release);
    reports_.note_member(request.frame, connection.security.host);
    request.reports = reports_;
    if (request.frame.api != nullptr)
        request.name = request.frame.api->request_name;
    bool const is_served = request.admission.kind == Admission::Kind::serve;
    if (is_served && !request.admission.precedes_login)
        observe_request(request, observer_, context(world, request.origin));
    if (request.admission.closes || request.admission.kind == Admission::Kind::disconnect)
        connection.drops_requests = true;
    connection.origin.client_id = request.origin.client_id;
    if (has_machines_ && is_served)
        add_cost_equivalent(request, world.names);
    if (intercepts_request(world, connection, request) ||
        drops(world, Verb::drop_request, connection, request))
        return;
    ++connection.outstanding_requests;
    connection.outstanding_bytes += request.size_bytes;
    connection.unsent.push_back(std::move(payload));
    schedule(connection);
}

bool Gateway::drops(World const& world, Verb verb, Connection& connection,
                    RequestPayload const& request)
{
    if (!world.faults.any_armed() || !request.frame.body.has_value())
        return false;
    RequestFaults::Effect const effect = world.faults.fire(
        verb, {endpoints_.at(request.origin.client).node, connection.peer.node,
               request.frame.api->name, request.frame.client_id, topics_of(request, world.names)});
    if (effect == RequestFaults::Effect::none)
        return false;
    bool const is_request = verb == Verb::drop_request;
    notes_.emplace_back(fmt::format("a fault drops the {} {} {}", request.frame.api->name,
                                    is_request ? "request to" : "response from",
                                    world.engine.name_of_node(connection.peer.node)));
    (is_request ? connection.drops_requests : connection.drops_responses) = true;
    if (!is_request)
        end_link({false, connection.origin.connection}, OperationFault::response_lost);
    if (effect == RequestFaults::Effect::disconnect)
        disconnect(world, connection);
    else
        schedule(connection);  // So that the note appears now.
    return true;
}

// -- Opening and closing connections

void Gateway::schedule(Connection const& connection)
{
    endpoints_.at(connection.origin.client).pending.push_back(connection.origin.connection);
}

void Gateway::close(World const& world, Connection& connection)
{
    connection.closing = true;
    for (auto const& lost : std::exchange(connection.dispatched, {}))
        observer_.on_abandoned(context(world, lost->request->origin), lost->message);
    observer_.on_closed(context(world, connection.origin));
    schedule(connection);
}

void Gateway::disconnect(World const& world, Connection& connection)
{
    if (connection.closing)
        return;
    emit(ExternalOutput::Kind::closed, connection.origin.connection);
    end_link({false, connection.origin.connection},
             fault_behind_close(world, connection.origin.client));
    close(world, connection);
}

void Gateway::erase(Connection const& connection)
{
    ConnectionId const id = connection.origin.connection;
    endpoints_.at(connection.origin.client).channels.erase(connection.peer.channel);
    connections_.erase(id);
}

void Gateway::transmit(Connection& connection, Out& out)
{
    if (connection.state == Connection::State::created) {
        connection.state = Connection::State::connecting;
        out.connect(connection.peer);
    }
    if (connection.state == Connection::State::open)
        for (auto& request : std::exchange(connection.unsent, {}))
            out.send(connection.peer, static_cast<std::int32_t>(connection.sent++),
                     WireFrame{std::move(request)});
    if (connection.closing && connection.unsent.empty()) {
        out.close(connection.peer);
        erase(connection);
    }
}

bool Gateway::poll(World const& world)
{
    if (world.security_steps.has_pending())
        for (SecuritySteps::Change const& change : world.security_steps.take_pending())
            security_.apply(change);
    if (programs_)
        programs_->follow_processes(program_context(world));
    for (auto& [client, endpoint] : endpoints_) {
        std::uint32_t const incarnation = world.engine.incarnation(endpoint.node);
        if (std::exchange(endpoint.incarnation, incarnation) == incarnation &&
            world.engine.running(endpoint.node))
            continue;
        while (!endpoint.channels.empty()) {
            Connection& connection = connections_.at(endpoint.channels.begin()->second);
            disconnect(world, connection);
            erase(connection);
        }
    }
    if (programs_ || registry_)
        pass_on_stream_outputs(world);
    return next_to_flush(world).has_value();
}

void Gateway::pass_on_stream_outputs(World const& world)
{
    streams_.poll(world);
    for (ExternalOutput& output : streams_.take_outputs())
        if (registry_ && registry_->on_stream_output(world, streams_, output))
            continue;
        else if (output.connection >= first_simulated_stream && !is_server_end(output.connection))
            programs_->on_stream_output(program_context(world), output);
        else if (!intercepts_stream_output(world, output) && !setup_->recording)
            outputs_.push_back(std::move(output));
}

std::optional<NodeId> Gateway::next_to_flush(World const& world) const
{
    for (auto const& [client, endpoint] : endpoints_)
        if (!endpoint.pending.empty() &&
            world.engine.state(endpoint.node) == sim::ProcessState::running)
            return endpoint.node;
    return streams_.next_to_flush(world.engine);
}

bool Gateway::flush(World const& world)
{
    auto const node = next_to_flush(world);
    return node && world.engine.call(*node, "socket input", [&](Process&, Env const&, Out& out) {
        Endpoint& endpoint = endpoints_.at(*world.roster.client_number(*node));
        for (ConnectionId const id : std::exchange(endpoint.pending, {}))
            if (Connection* const connection = find(id))
                transmit(*connection, out);
        streams_.flush(*node, out);
    });
}

// -- From the simulated network

void Gateway::translate_observations(World const& world)
{
    Out& out = world.engine.output();
    for (Observation& observation : out.observations()) {
        auto const* const event = get_if<WireEvent>(&observation);
        if (event == nullptr)
            observer_.forward(context(world, {}), std::move(observation));
        else if ((programs_ || registry_) && streams_.on_event(world, *event, observations_))
            continue;
        else if (event->is_at_client())
            on_client_event(world, *event);
        else
            on_broker_event(world, *event);
    }
    out.observations().swap(observations_);
    observations_.clear();
    if (out.listening())
        out.notes().insert(out.notes().end(), notes_.begin(), notes_.end());
    notes_.clear();
}

void Gateway::on_client_event(World const& world, WireEvent const& event)
{
    Endpoint& endpoint = endpoints_.at(*world.roster.client_number(world.engine.last().node));
    auto const channel = endpoint.channels.find(event.channel);
    if (channel == endpoint.channels.end())
        return;
    Connection& connection = connections_.at(channel->second);
    if (event.kind == WireEvent::Kind::connected) {
        connection.state = Connection::State::open;
        schedule(connection);
    } else if (event.kind == WireEvent::Kind::disconnected) {
        disconnect(world, connection);
        erase(connection);
    } else {
        deliver(world, connection, static_cast<ResponsePayload const&>(*event.payload));
    }
}

void Gateway::deliver(World const& world, Connection& connection, ResponsePayload const& response)
{
    RequestPayload const& request = *response.request;
    --connection.outstanding_requests;
    connection.outstanding_bytes -= request.size_bytes;
    if (connection.closing || connection.drops_responses ||
        (programs_ && programs_->has_exited(request.origin.client)) ||
        drops(world, Verb::drop_response, connection, request) ||
        intercepts_response(world, connection, response))
        return;
    std::erase_if(connection.dispatched,
                  [&](auto const& pending) { return pending->request == response.request; });
    observer_.on_delivered(context(world, request.origin), response);
    emit(ExternalOutput::Kind::frame, request.origin.connection, response.bytes);
    if (request.admission.closes)
        disconnect(world, connection);
}

void Gateway::finish(RequestPayload const& request)
{
    Connection* const connection = find(request.origin.connection);
    if (connection == nullptr)
        return;
    --connection->outstanding_requests;
    connection->outstanding_bytes -= request.size_bytes;
    auto const belongs = [&](auto const& pending) { return pending->request.get() == &request; };
    std::erase_if(connection->dispatched, belongs);
}

void Gateway::on_broker_event(World const& world, WireEvent const& event)
{
    auto const announce = [&](RequestPayload const& request, bool responded) {
        observations_.emplace_back(ExternalRequest{request.origin.broker, request.origin.client,
                                                   std::string{request.frame.api->name},
                                                   request.frame.client_id, responded});
    };
    if (event.kind == WireEvent::Kind::received)
        return announce(static_cast<RequestPayload const&>(*event.payload), false);
    if (event.kind == WireEvent::Kind::dispatched) {
        auto const& dispatched = static_cast<DispatchPayload const&>(*event.payload);
        Origin const& origin = dispatched.request->origin;
        observer_.on_dispatched(context(world, origin), dispatched.message);
        if (Connection* const connection = find(origin.connection);
            connection != nullptr && !connection->closing)
            connection->dispatched.emplace_back(&dispatched);
        else
            observer_.on_abandoned(context(world, origin), dispatched.message);
        return;
    }
    auto const& response = static_cast<ResponsePayload const&>(*event.payload);
    Origin const& origin = response.request->origin;
    if (!response.access_checks.empty() || response.security_change) {
        security_.on_result(context(world, origin), endpoints_.at(origin.client).name, response);
        log_security_warnings(origin.connection);
    }
    if (!response.warning.empty())
        emit(ExternalOutput::Kind::rejected, origin.connection, response.warning);
    if (!response.notice.empty())
        observer_.notice(response.notice, response.warning);
    if (event.kind == WireEvent::Kind::responded) {
        announce(*response.request, true);
    } else if (event.kind == WireEvent::Kind::finished) {
        finish(*response.request);
    } else if (!response.bytes.empty()) {
        notes_.emplace_back("closes the connection of an external client: " + response.bytes);
        emit(ExternalOutput::Kind::rejected, origin.connection, response.bytes);
    }
}

GatewayActivity activity_of(ExternalGateway const& gateway)
{
    return static_cast<Gateway const&>(gateway).activity();
}

std::shared_ptr<SecurityState const> const& security_state_of(ExternalGateway const& gateway)
{
    return static_cast<Gateway const&>(gateway).security();
}

SaslSession const* sasl_session_of(ExternalGateway const& gateway, ConnectionId connection)
{
    return static_cast<Gateway const&>(gateway).sasl_session(connection);
}

void use_wire_protocol(ExternalSetup& setup)
{
    setup.make_gateway = [](Situation const& cluster) -> std::unique_ptr<ExternalGateway> {
        return std::make_unique<Gateway>(cluster);
    };
    setup.make_listener = make_listener;
}

}  // namespace odradek::kafka::serving
