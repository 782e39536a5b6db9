#include "tools/library/client_calls.h"

#include <algorithm>
#include <exception>
#include <ranges>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "model/cluster/outcome/call_notices.h"
#include "model/cluster/process.h"
#include "tools/library/simulation_state.h"

namespace odradek {

namespace {

KafkaError public_error(kafka::CallError const& error, std::string_view method)
{
    using Kind = kafka::CallError::Kind;
    KafkaError result{fmt::format("{} in {}: {}", error.name, method, error.message)};
    result.name = error.name;
    result.cause = error.cause;
    result.retriable = error.kind == Kind::retriable;
    result.abortable = error.kind == Kind::abortable;
    result.fatal = error.kind == Kind::fatal;
    return result;
}

GroupMetadata public_metadata(kafka::ConsumerCoordinator const& member)
{
    kafka::GroupMetadata const metadata = member.group_metadata();
    return {member.group(), metadata.generation, metadata.member_id, metadata.instance_id};
}

kafka::Reader const& reader_at(kafka::Cluster const& cluster, sim::NodeId node)
{
    return *cluster.engine().process(node).as<kafka::Reader>();
}

void require_open_consumer(kafka::Reader const& reader, std::string_view method)
{
    if (reader.finished() && !reader.has_failed())
        throw public_error(kafka::illegal_state("the client has been closed"), method);
}

// Whether the scenario's own timeline has yet to make a call of this client.
bool has_later_call(kafka::Scenario const& scenario, std::string const& client, sim::Instant now)
{
    return std::ranges::any_of(scenario.timeline, [&](kafka::Step const& step) {
        auto const* const at = std::get_if<kafka::At>(&step.trigger);
        return step.action.verb == kafka::Verb::call && at != nullptr &&
               sim::Instant{} + at->at >= now &&
               std::ranges::contains(step.action.target.terms, client, &kafka::SelectorTerm::name);
    });
}

}  // namespace

ClientCalls::ClientCalls(ClientCalls const& other, LibraryAccess::State& simulation)
    : simulation_(&simulation), calls_(other.calls_), listeners_(other.listeners_)
{
}

// -- Clients ------------------------------------------------------------------------------------
ClientHandle ClientCalls::handle(std::string const& name)
{
    ClientHandle client;
    client.calls_ = weak_from_this();
    client.name_ = name;
    return client;
}

ClientHandle ClientCalls::client(Role role, std::string const& name,
                                 std::optional<ClientConfig> const& config, ClientLibrary library)
{
    std::string const call = role == Role::producer ? "producer" : "consumer";
    nlohmann::json const json{{"type", "scripted-" + call},
                              {library == ClientLibrary::java ? "config" : "librdkafkaConfig",
                               config.value_or(ClientConfig{})}};
    auto const& workloads = simulation_->cluster().scenario().workloads;
    auto const known = std::ranges::find(workloads, name, &kafka::Workload::name);
    if (known == workloads.end()) {
        simulation_->add_client(call, name, json.dump());
        return handle(name);
    }
    if (!known->is_scripted || known->count != 1 ||
        std::holds_alternative<kafka::ProducerWorkload>(known->is) != (role == Role::producer))
        throw SimulationError(fmt::format(
            "{}: the workload {} exists, and is not a single scripted {}; choose another name",
            call, name, call));
    if (!config)
        return handle(name);
    if (has_later_call(*simulation_->steps().original(), name, simulation_->cluster().now()))
        throw SimulationError(fmt::format(
            "{}: the scenario already has the scripted calls of {}, as a saved run does; call the "
            "test function on the original scenario with the original seed, or finish() this one "
            "without making the calls again",
            call, name));
    if (simulation_->steps().read_client(call, name, json.dump()).is != known->is)
        throw SimulationError(fmt::format("{}: {} exists with another configuration; choose "
                                          "another name, or omit the configuration",
                                          call, name));
    if (std::optional<KafkaError> error =
            wait(this->call(name, {kafka::CallMethod::open}), Until::done))
        throw std::move(*error);
    return handle(name);
}

sim::NodeId ClientCalls::node_of(std::string const& client) const
{
    kafka::Situation const layout = simulation_->cluster().situation();
    for (kafka::Roster::Client const& plan : layout.roster.plans() | std::views::reverse)
        if (plan.is_scripted && layout.workload(plan).name == client)
            return plan.node;
    throw SimulationError(fmt::format("there is no scripted client {}", client));
}

Partitions ClientCalls::assignment(std::string const& consumer, bool only_paused) const
{
    kafka::Cluster const& cluster = simulation_->cluster();
    sim::NodeId const node = node_of(consumer);
    require_open_consumer(reader_at(cluster, node), only_paused ? "paused" : "assignment");
    Partitions all;
    if (cluster.running(node))
        for (kafka::NamedPartition const& named :
             cluster.engine().process(node).as<kafka::ScriptedConsumer>()->assignment(only_paused))
            all.push_back({named.topic, named.partition});
    return all;
}

GroupMetadata ClientCalls::group_metadata(std::string const& consumer) const
{
    kafka::Reader const& reader = reader_at(simulation_->cluster(), node_of(consumer));
    require_open_consumer(reader, "group_metadata");
    if (reader.group() == nullptr)
        throw public_error({"InvalidGroupIdException", "the consumer has no group.id"},
                           "group_metadata");
    return public_metadata(*reader.group());
}

// -- Calls --------------------------------------------------------------------------------------
// Member IDs and generations change when a saved run is edited or shrunk, but a name does not.
void ClientCalls::name_consumer(kafka::CallDetails& details) const
{
    kafka::Cluster const& cluster = simulation_->cluster();
    kafka::Situation const layout = cluster.situation();
    GroupMetadata const given{details.group, details.generation, details.member_id,
                              details.instance_id};
    for (kafka::Roster::Client const& plan : layout.roster.plans()) {
        auto const* const reader = cluster.engine().process(plan.node).as<kafka::Reader>();
        if (plan.is_scripted && layout.workload(plan).count == 1 && reader != nullptr &&
            reader->group() != nullptr && public_metadata(*reader->group()) == given) {
            details.consumer = layout.workload(plan).name;
            details.group = details.member_id = details.instance_id = {};
            details.generation = -1;
            return;
        }
    }
}

std::size_t ClientCalls::call(std::string const& client, kafka::CallDetails details,
                              std::optional<RebalanceListener> listener)
{
    std::string_view const method = to_string(details.method);
    if (std::string const problem = call_problem(details); !problem.empty())
        throw SimulationError(fmt::format("{}: {}", method, problem));
    sim::NodeId const node = node_of(client);
    sim::Instant const time = simulation_->reach_free_time(method);
    if (simulation_->cluster().situation().is_absent(node))
        throw SimulationError(fmt::format("{}: {} has not started yet", method, client));
    auto const known = listeners_.find(client);
    details.is_in_listener = known != listeners_.end() && known->second.is_running &&
                             details.method != kafka::CallMethod::end_listener;
    if (details.is_in_listener && !has_its_process(known->second))
        throw public_error(kafka::client_killed(), method);
    details.has_listener = listener.has_value();
    if (listener && !details.is_in_listener)
        listeners_[client] = {node, std::move(*listener)};
    if (!details.member_id.empty())
        name_consumer(details);
    kafka::Step step;
    step.trigger = kafka::At{time - sim::Instant{}};
    step.action.verb = kafka::Verb::call;
    step.action.target.terms.push_back({.kind = kafka::SelectorKind::client, .name = client});
    step.action.with = std::move(details);
    std::size_t const number = calls_.size();
    std::size_t const addition = simulation_->steps().size();
    calls_.push_back({node, kafka::call_id(simulation_->add_step(std::move(step)), 1), addition});
    simulation_->pass_step_time(time);
    return number;
}

AnyFuture ClientCalls::future(std::size_t number)
{
    AnyFuture result;
    result.calls_ = weak_from_this();
    result.number_ = number;
    return result;
}

kafka::CallOutcome const* ClientCalls::outcome(std::size_t number) const
{
    Call const& call = calls_.at(number);
    return kafka::outcome_of_call(simulation_->cluster().situation(), call.node, call.id);
}

bool ClientCalls::is_done(std::size_t number) const
{
    kafka::CallOutcome const* const known = outcome(number);
    return known != nullptr && known->is_done;
}

std::optional<KafkaError> ClientCalls::wait(std::size_t number, Until until)
{
    auto const has_ended = [&] {
        kafka::CallOutcome const* const known = outcome(number);
        return known != nullptr && (until == Until::done ? known->is_done : known->has_returned);
    };
    auto const& details = std::get<kafka::CallDetails>(
        simulation_->steps().at(calls_.at(number).addition).action.with);
    kafka::CallMethod const method = details.method;
    if (!has_ended())
        simulation_->wait_for_call(to_string(method), has_ended);
    kafka::CallOutcome const& ended = *outcome(number);
    if (!ended.error || (until == Until::returned && !ended.is_thrown))
        return std::nullopt;
    simulation_->steps().expect_error(calls_[number].addition, ended.error->name);
    return public_error(*ended.error, to_string(method));
}

std::vector<ConsumerRecord> ClientCalls::records(std::size_t number) const
{
    kafka::Names const& names = simulation_->cluster().names();
    std::vector<ConsumerRecord> all;
    for (kafka::GivenOut const& range : outcome(number)->records)
        for (kafka::BatchRef const& batch : range.batches)
            for (std::int32_t place = 0; place < batch->record_count; ++place) {
                if (batch->offset(place) < range.from || batch->offset(place) >= range.to)
                    continue;
                View::Record record = record_value(*batch, place, names);
                ConsumerRecord& added =
                    all.emplace_back(ConsumerRecord{std::string(names.topic(range.partition.topic)),
                                                    range.partition.partition,
                                                    record.offset,
                                                    std::move(record.key),
                                                    std::move(record.value),
                                                    {},
                                                    record.timestamp_ms,
                                                    std::move(record.id)});
                for (auto& [key, value] : record.headers)
                    added.headers.push_back({std::move(key), std::move(value)});
            }
    return all;
}

Offsets ClientCalls::offsets(std::size_t number) const
{
    Offsets all;
    for (kafka::NamedOffset const& entry : outcome(number)->offsets)
        all[{entry.at.topic, entry.at.partition}] = entry.offset;
    return all;
}

// -- Rebalance listeners ------------------------------------------------------------------------
bool ClientCalls::is_in_listener() const
{
    return std::ranges::any_of(listeners_ | std::views::values, &Listener::is_running);
}

// Until its first event, a restarted process still has the state of the killed one.
void ClientCalls::after_event()
{
    kafka::Cluster const& cluster = simulation_->cluster();
    for (Listener& listener : listeners_ | std::views::values)
        if (!listener.is_running && !reader_at(cluster, listener.node).is_in_listener())
            listener.incarnation = cluster.incarnation(listener.node);
}

bool ClientCalls::has_its_process(Listener const& listener) const
{
    kafka::Cluster const& cluster = simulation_->cluster();
    return cluster.running(listener.node) &&
           cluster.incarnation(listener.node) == listener.incarnation;
}

std::string const* ClientCalls::due_listener() const
{
    kafka::Cluster const& cluster = simulation_->cluster();
    for (auto const& [name, listener] : listeners_)
        if (!listener.is_running && reader_at(cluster, listener.node).is_in_listener() &&
            has_its_process(listener) && !cluster.paused(listener.node) &&
            simulation_->accepts_steps())
            return &name;
    return nullptr;
}

void ClientCalls::run_listeners()
{
    while (std::string const* const name = due_listener())
        run_listener(*name);
}

void ClientCalls::run_listener(std::string const& name)
{
    kafka::Cluster const& cluster = simulation_->cluster();
    Listener& listener = listeners_.at(name);
    kafka::Reader::ListenerCall const& due = reader_at(cluster, listener.node).listener();
    Partitions partitions;
    for (kafka::TopicPartition const id : due.partitions)
        partitions.push_back({std::string(cluster.names().topic(id.topic)), id.partition});
    std::ranges::sort(partitions);
    RebalanceListener const& functions = listener.functions;
    RebalanceListener::Function const& function =
        due.callback == kafka::RebalanceCallback::assigned ? functions.on_partitions_assigned
        : due.callback == kafka::RebalanceCallback::lost && functions.on_partitions_lost
            ? functions.on_partitions_lost
            : functions.on_partitions_revoked;
    listener.is_running = true;
    std::exception_ptr thrown;
    try {
        if (function)
            function(Consumer(handle(name)), partitions);
    } catch (...) {
        thrown = std::current_exception();
    }
    try {
        // A listener ends with its process.
        if (has_its_process(listener) && simulation_->accepts_steps()) {
            kafka::CallDetails end{kafka::CallMethod::end_listener};
            end.throws = thrown != nullptr;
            wait(call(name, std::move(end)), Until::done);
        }
    } catch (...) {
        thrown = thrown ? thrown : std::current_exception();
    }
    listener.is_running = false;
    if (thrown)
        std::rethrow_exception(thrown);
}

}  // namespace odradek
