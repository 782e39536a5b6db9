#include "model/cluster/making/workload_clients.h"

#include <algorithm>
#include <limits>
#include <map>
#include <ranges>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include <fmt/format.h>

#include "model/base/config/librdkafka.h"
#include "model/client/share_consumer.h"
#include "model/cluster/making/machines.h"
#include "model/cluster/making/stored_topics.h"
#include "model/cluster/making/zookeeper_servers.h"
#include "model/cluster/steps/admin_steps.h"
#include "model/scenario/conditions/needs.h"
#include "model/scenario/extensions.h"
#include "sim/ensure.h"

namespace odradek::kafka {

namespace {

constexpr sim::Instant begin_of_run;

// Every host needs a disk, but clients do not use theirs.
sim::DiskQuality const any_disk;

// "{member}" in a configuration is the client's number in its workload.
std::string substitute_member(std::string text, std::string const& client)
{
    auto const bracket = client.rfind('[');
    return bracket == std::string::npos
               ? text
               : with_member_number(std::move(text), std::stoi(client.substr(bracket + 1)));
}

// An exclusive upper bound on the topic's key numbers; 0 if some records have no key.
std::int64_t key_cardinality(Scenario const& scenario, std::string const& topic, int depth = 0)
{
    std::int64_t largest = 0;
    for (Workload const& workload : scenario.workloads) {
        std::int64_t cardinality = 0;
        if (auto const* producer = std::get_if<ProducerWorkload>(&workload.is)) {
            if (std::count(producer->topics.begin(), producer->topics.end(), topic) == 0)
                continue;
            cardinality = producer->key.gen == KeySpec::Gen::none ? 0 : producer->key.cardinality;
        } else if (auto const* transform = std::get_if<TransformWorkload>(&workload.is)) {
            // A cycle of transforms adds no keys of its own.
            if (std::count(transform->to.begin(), transform->to.end(), topic) == 0 || depth > 8)
                continue;
            cardinality = key_cardinality(scenario, transform->topics.front(), depth + 1);
        } else {
            continue;
        }
        if (cardinality == 0)
            return 0;
        largest = std::max(largest, cardinality);
    }
    return largest;
}

// A client asks for the creation of deleted topics, and of undefined ones if the scenario sets
// auto.create.topics.enable. It waits for the first creation of every other topic.
TopicsByAsking auto_creation_rules(Scenario const& scenario, Workload const& workload,
                                   std::vector<std::string> const& topics)
{
    TopicsByAsking creates;
    bool const creates_undefined = scenario.cluster.config.contains("auto.create.topics.enable");
    auto const is_defined = [&](std::string const& name) {
        return std::any_of(scenario.topics.begin(), scenario.topics.end(),
                           [&](Topic const& topic) { return topic.name == name; }) ||
               std::any_of(
                   scenario.timeline.begin(), scenario.timeline.end(), [&](Step const& step) {
                       auto const* creation = std::get_if<CreateTopicDetails>(&step.action.with);
                       return creation != nullptr && creation->topic.name == name;
                   });
    };
    for (std::string const& name : topics)
        creates.unseen.push_back({name, creates_undefined && !is_defined(name)});
    // A script can use any topic. It ignores the timeline, which a simulation extends as it runs.
    if (workload.is_scripted)
        for (Topic const& topic : scenario.topics)
            creates.unseen.push_back({topic.name, false});
    creates.once_seen = true;
    creates.others = creates_undefined;
    return creates;
}

// Whether two producers of one topic write the same key number in different ways.
bool has_mixed_key_formats(Scenario const& scenario)
{
    std::map<std::string, std::tuple<std::string, bool, std::size_t>> formats;  // By topic.
    for (Workload const& workload : scenario.workloads) {
        auto const* const producer = std::get_if<ProducerWorkload>(&workload.is);
        if (producer == nullptr || producer->key.gen == KeySpec::Gen::none)
            continue;
        KeySpec const& key = producer->key;
        std::tuple const format{key.prefix, key.int32,
                                key.int32 ? 0 : std::to_string(key.cardinality - 1).size()};
        for (std::string const& topic : producer->topics)
            if (formats.try_emplace(topic, format).first->second != format)
                return true;
    }
    return false;
}

// A scenario, and what all of its clients need to know about the others.
struct ClientSetup {
    explicit ClientSetup(Scenario const& of)
        : scenario(of),
          compacts_by_bytes(
              (!of.workloads.empty() && of.template_ids(of.workloads.front(), 0).has_template()) ||
              of.has_program_workload() || has_mixed_key_formats(of) ||
              std::ranges::any_of(of.workloads, &Workload::is_scripted))
    {
    }

    Scenario const& scenario;
    bool compacts_by_bytes;
};

// Returns `producer` as the client `index` of `workload` uses it.
ProducerWorkload bind_template(ProducerWorkload producer, ClientSetup const& setup,
                               Workload const& workload, std::int32_t index)
{
    Scenario const& scenario = setup.scenario;
    producer.binding.compacts_by_bytes = setup.compacts_by_bytes;
    if (auto const& record = producer.record_template) {
        TemplateBinding const ids = scenario.template_ids(workload, index);
        producer.binding.first_id = ids.first_id;
        producer.binding.id_step = ids.id_step;
        producer.binding.key = record->key;
        producer.value.headers = record->headers;
        if (record->has_values()) {
            producer.value.gen = ValueSpec::Gen::text;
            producer.value.text = record->value.value_or(TextTemplate{});
        }
        if (scenario.compiled_schemas)
            producer.binding.source = scenario.compiled_schemas->record_source(scenario, workload);
        if (record->samples.has_keys)
            producer.binding.key.emplace();
        producer.binding.start_date_ms = scenario.start_date().ns / 1'000'000;
    }
    return producer;
}

Transformer make_transformer(ClientSetup const& setup, Workload const& workload,
                             std::uint32_t client, std::string const& name,
                             std::vector<NodeId> const& bootstrap)
{
    Scenario const& scenario = setup.scenario;
    using Pattern = TransformWorkload::Pattern;
    auto const& spec = std::get<TransformWorkload>(workload.is);
    sim::Instant const start = begin_of_run + workload.start;
    sim::Instant const stop = workload.stop ? begin_of_run + *workload.stop : sim::Instant::never();
    ConsumerConfig consumer = resolve_consumer_config(scenario.run.kafka, spec.consumer_config);
    if (!spec.consumer_config.contains("client.rack"))
        consumer.client_rack = workload.rack;
    consumer.group_instance_id = substitute_member(consumer.group_instance_id, name);
    ProducerConfig producer = resolve_producer_config(scenario.run.kafka, spec.producer_config);
    producer.transactional_id = substitute_member(producer.transactional_id, name);
    producer.send_call = time_of_send(scenario, workload, producer, spec.value);
    consumer.creates = auto_creation_rules(scenario, workload, spec.topics);
    producer.creates = auto_creation_rules(scenario, workload, spec.to);
    ReaderWorkload reads;
    reads.topics = spec.topics;
    reads.processing = spec.processing;
    reads.per_record = spec.per_record;
    reads.poll_timeout = spec.poll_timeout;
    reads.group =
        GroupSpec{spec.group,
                  spec.pattern == Pattern::exactly_once ? GroupSpec::Commit::none
                                                        : GroupSpec::Commit::synchronous,
                  spec.pattern == Pattern::at_most_once ? GroupSpec::Pattern::at_most_once
                                                        : GroupSpec::Pattern::at_least_once};
    ProducerWorkload writes;
    writes.rate = std::nullopt;  // Output is sent as soon as input arrives.
    writes.topics = spec.to;
    writes.value = spec.value;
    std::int64_t keys = std::numeric_limits<std::int64_t>::max();
    for (std::string const& topic : spec.topics)
        keys = std::min(keys, key_cardinality(scenario, topic));
    if (keys > 0)
        for (std::string const& topic : spec.topics) {
            writes.key.gen = KeySpec::Gen::uniform;
            writes.key.cardinality =
                std::max(writes.key.cardinality, key_cardinality(scenario, topic));
        }
    return Transformer(
        {client, spec.pattern, spec.abort, spec.rewinds, spec.keeps_size},
        Reader(client, name, consumer, reads, start, stop, bootstrap, scenario.protocol),
        Producer(client, name, producer, bind_template(writes, setup, workload, 0), start,
                 sim::Instant::never(), bootstrap, scenario.protocol));
}

Process make_client(ClientSetup const& setup, Workload const& workload, std::uint32_t client,
                    std::string const& name, std::vector<NodeId> const& bootstrap,
                    std::int32_t index_in_workload)
{
    Scenario const& scenario = setup.scenario;
    sim::Instant const start = begin_of_run + workload.start;
    if (auto const* producer = std::get_if<ProducerWorkload>(&workload.is)) {
        sim::Instant const stop = begin_of_run + workload.stop.value_or(scenario.run.duration);
        ProducerConfig config = resolve_producer_config(scenario.run.kafka, producer->config);
        // Each client of a workload has a transactional.id of its own, unless they share one.
        if (!config.transactional_id.empty() && index_in_workload > 0 &&
            !producer->transactions.shared_id)
            config.transactional_id += "-" + std::to_string(index_in_workload);
        if (!workload.is_scripted)
            config.send_call = time_of_send(scenario, workload, config, producer->value);
        if (config.is_librdkafka)
            config.librdkafka.socket_capacity = socket_capacity_of(scenario.run.kafka, workload);
        if (!config.is_librdkafka || librdkafka_value(producer->config, Scope::producer,
                                                      "allow.auto.create.topics") == "true")
            config.creates = auto_creation_rules(scenario, workload, producer->topics);
        if (workload.is_scripted)
            return Process(ScriptedProducer(
                client,
                Producer(client, name, config, bind_template(*producer, setup, workload, 0), {},
                         sim::Instant::never(), bootstrap, scenario.protocol),
                scenario.run.kafka));
        return Process(Producer(client, name, config,
                                bind_template(*producer, setup, workload, index_in_workload), start,
                                stop, bootstrap, scenario.protocol));
    }
    if (std::holds_alternative<ExternalWorkload>(workload.is))
        return Process(ExternalClient{});
    if (std::holds_alternative<TransformWorkload>(workload.is))
        return Process(make_transformer(setup, workload, client, name, bootstrap));
    auto const& reader = std::get<ReaderWorkload>(workload.is);
    sim::Instant const stop = workload.stop ? begin_of_run + *workload.stop : sim::Instant::never();
    ConsumerConfig config = resolve_consumer_config(scenario.run.kafka, reader.config);
    if (!reader.config.contains("client.rack"))
        config.client_rack = workload.rack;
    config.group_instance_id = substitute_member(config.group_instance_id, name);
    config.creates = auto_creation_rules(scenario, workload, reader.topics);
    if (workload.is_scripted) {
        ReaderWorkload unsubscribed = reader;
        if (unsubscribed.group)
            unsubscribed.group->assigns = true;
        return Process(ScriptedConsumer(client,
                                        Reader(client, name, config, unsubscribed, {},
                                               sim::Instant::never(), bootstrap, scenario.protocol),
                                        scenario.run.kafka));
    }
    if (reader.share)
        return Process(make_share_consumer({client, index_in_workload, name, config, reader, stop,
                                            begin_of_run + scenario.run.duration, bootstrap,
                                            scenario.run.kafka, scenario.protocol}));
    return Process(Reader(client, name, config, reader, start, stop, bootstrap, scenario.protocol,
                          {index_in_workload, workload.count + workload.later}));
}

// Creates the topics, configures the groups, and sets the quotas.
Process make_admin(Scenario const& scenario, std::uint32_t client,
                   std::vector<NodeId> const& controllers, std::vector<NodeId> const& brokers)
{
    Admin admin(client, "admin", {.batches_creations = !scenario.cluster.zookeeper}, controllers,
                brokers);
    for (Topic const& topic : scenario.topics)
        admin.create_topic(create_request(with_stored_placement(topic, scenario)));
    for (auto const& [name, config] : scenario.groups) {
        ConfigDetails details;
        details.group = name;
        details.set = config;
        if (!config.empty())
            admin.ask(alter_request(details));
    }
    for (QuotaSpec const& quota : scenario.quotas) {
        ConfigDetails details;
        details.user = quota.user;
        details.client_id = quota.client_id;
        details.set = quota.config;
        admin.ask(alter_request(details));
    }
    return Process(std::move(admin));
}

bool has_quotas(Scenario const& scenario)
{
    // External clients can set quotas, except in a migration, which does not simulate them.
    if (scenario.has_external_workload())
        return !scenario.cluster.zookeeper || kraft_controller_count(scenario) == 0;
    return !scenario.quotas.empty() ||
           std::any_of(scenario.timeline.begin(), scenario.timeline.end(), [](Step const& step) {
               auto const* const config = std::get_if<ConfigDetails>(&step.action.with);
               return config != nullptr && !(config->user.empty() && config->client_id.empty());
           });
}

// The indexes of the workloads. The scripted ones come last, in the order of their starts, so that
// adding one changes no other client's number.
std::vector<std::uint32_t> client_order(Scenario const& scenario)
{
    auto order = std::views::iota(0U, static_cast<std::uint32_t>(scenario.workloads.size())) |
                 std::ranges::to<std::vector>();
    std::ranges::stable_sort(order, {}, [&](std::uint32_t index) {
        Workload const& workload = scenario.workloads[index];
        return workload.is_scripted ? std::optional{workload.start} : std::nullopt;
    });
    return order;
}

void add_workload(Engine& engine, Names& names, ClientSetup const& setup, sim::Storage* storage,
                  Roster& roster, std::uint32_t number)
{
    Scenario const& scenario = setup.scenario;
    Workload const& workload = scenario.workloads[number];
    std::vector<NodeId> bootstrap = roster.brokers();
    std::erase_if(bootstrap, [&](NodeId node) {
        std::int32_t const id = roster.broker_id(node).value;
        return workload.bootstrap.empty() ? scenario.cluster.brokers.is_spare(id)
                                          : std::ranges::count(workload.bootstrap, id) == 0;
    });
    for (std::int32_t i = 0; i < workload.count + workload.later; ++i) {
        auto const index = static_cast<std::uint32_t>(roster.clients().size());
        std::string const name = fmt::format("{}[{}]", workload.name, i);
        HostId const host = engine.add_host(name, workload.rack, any_disk, storage);
        Roster::Client client;
        client.node =
            engine.add_process(host, name, make_client(setup, workload, index, name, bootstrap, i));
        client.workload = number;
        client.start = begin_of_run + workload.start;
        client.later = i >= workload.count;
        client.is_scripted = workload.is_scripted;
        if (workload.is_scripted)
            client.stop = begin_of_run + workload.stop.value_or(scenario.run.duration);
        else if (workload.stop && !std::holds_alternative<ProducerWorkload>(workload.is))
            client.stop = begin_of_run + *workload.stop;
        roster.add_client(client);
        names.add_client(name);
    }
}

}  // namespace

void allow_recreation(Engine& engine, Roster const& roster, std::string const& topic)
{
    for (Roster::Client const& client : roster.plans()) {
        Process& process = engine.process(client.node);
        if (auto* const producer = process.as<Producer>())
            producer->allow_creation(topic);
        if (auto* const reader = process.as<Reader>())
            reader->allow_creation(topic);
        if (auto* const consumer = process.as<ShareConsumer>())
            consumer->allow_creation(topic);
        // A restart keeps a client's state, but its first start uses the installed copy.
        if (engine.incarnation(client.node) == 0)
            engine.install(client.node, process);
    }
}

sim::Ref<ClientDirectory> client_directory(Scenario const& scenario)
{
    if (!has_quotas(scenario))
        return {};
    ClusterSpec const& cluster = scenario.cluster;
    std::int32_t const others = cluster.zookeeper              ? cluster.zookeeper->count
                                : cluster.controllers.combined ? 0
                                                               : cluster.controllers.count;
    sim::Ref<ClientDirectory> directory;
    ClientDirectory& contents = sim::own(directory);
    contents.first = NodeId{static_cast<std::uint16_t>(others + cluster.brokers.count)};
    for (std::uint32_t const index : client_order(scenario)) {
        Workload const& workload = scenario.workloads[index];
        for (std::int32_t i = 0; i < workload.count + workload.later; ++i)
            contents.clients.push_back(
                {workload.user, workload.producer_id(), workload.consumer_id()});
        if (!workload.is_scripted)
            contents.unscripted = contents.clients.size();
    }
    contents.gap = uses_tiered_storage(scenario) ? 2 : 1;
    return directory;
}

void add_clients(Engine& engine, Names& names, Scenario const& scenario, sim::Storage* storage,
                 Roster& roster)
{
    if (auto const directory = client_directory(scenario))
        ENSURE(directory->first.value == engine.node_count(),
               "clients are numbered after the servers");
    ClientSetup const setup(scenario);
    for (std::uint32_t const workload : client_order(scenario))
        if (!scenario.workloads[workload].is_scripted)
            add_workload(engine, names, setup, storage, roster, workload);
    std::uint32_t index = 0;
    for (Workload const& workload : scenario.workloads)
        index += static_cast<std::uint32_t>(workload.count + workload.later);
    HostId const host = engine.add_host("admin", "", any_disk, storage);
    // In ZooKeeper mode, the admin client looks for the controller among the brokers.
    std::vector<NodeId> controllers = roster.controllers();
    if (scenario.cluster.zookeeper)
        controllers.insert(controllers.begin(), roster.brokers().begin(), roster.brokers().end());
    roster.set_admin(engine.add_process(
        host, "admin", make_admin(scenario, index, controllers, roster.brokers())));
}

void add_scripted_clients(Engine& engine, Names& names, Scenario const& scenario,
                          sim::Storage* storage, Roster& roster)
{
    ClientSetup const setup(scenario);
    for (std::uint32_t const workload : client_order(scenario))
        if (scenario.workloads[workload].is_scripted)
            add_workload(engine, names, setup, storage, roster, workload);
    names.add_client("admin");
}

}  // namespace odradek::kafka
