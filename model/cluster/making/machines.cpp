#include "model/cluster/making/machines.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "model/base/config/machine_config.h"
#include "model/base/config/socket_capacity.h"
#include "model/cluster/process.h"
#include "model/kafka/machine/client_machine.h"
#include "model/kafka/machine/machine.h"
#include "model/scenario/sections/stored_data.h"

namespace odradek::kafka {

namespace {

std::uint64_t seed_of(std::uint64_t seed, NodeId node) { return seed << 16 ^ node.value; }

// The median size.
std::int64_t median_value_size(SizeSpec const& size)
{
    switch (size.kind) {
    case SizeSpec::Kind::constant:
        return size.value;
    case SizeSpec::Kind::uniform:
        return (size.min.value_or(0) + size.max.value_or(0)) / 2;
    case SizeSpec::Kind::lognormal:
        return size.median;
    }
    return 0;
}

// The kernel caps the requested buffer size; -1 selects its autotuning.
std::uint64_t socket_buffer(std::int32_t requested, std::int64_t maximum, std::uint64_t autotuned)
{
    return requested < 0 ? autotuned
                         : static_cast<std::uint64_t>(std::min<std::int64_t>(requested, maximum));
}

sim::SocketBuffers socket_buffers(Sysctl const& sysctl, std::int32_t send, std::int32_t receive)
{
    // Linux's autotuning limits (tcp_wmem, tcp_rmem).
    constexpr std::uint64_t max_send_buffer = 4 << 20;
    constexpr std::uint64_t max_receive_buffer = 6 << 20;
    return {socket_buffer(send, sysctl.wmem_max, max_send_buffer),
            socket_buffer(receive, sysctl.rmem_max, max_receive_buffer)};
}

// The page cache has the memory outside the heap.
void configure_page_cache(Engine& engine, HostId host, MachineSpec const& spec)
{
    engine.disk(host).set_page_cache(
        {.memory = static_cast<std::uint64_t>(spec.memory_bytes - spec.heap_bytes),
         .dirty_background_ratio = static_cast<std::uint32_t>(spec.sysctl.dirty_background_ratio),
         .dirty_ratio = static_cast<std::uint32_t>(spec.sysctl.dirty_ratio),
         .dirty_expire = sim::Duration{10'000'000} * spec.sysctl.dirty_expire_centisecs});
}

void configure_host_resources(Engine& engine, HostId host, MachineSpec const& spec)
{
    auto const speed = static_cast<std::uint64_t>(spec.network.bits_per_second / 8);
    engine.network().set_card(host, {speed, speed});
    configure_page_cache(engine, host, spec);
}

void configure_server_machine(Engine& engine, Scenario const& scenario, NodeId node,
                              MachineSpec const& spec, ConfigMap const& config, std::uint64_t seed)
{
    ThreadConfig const keys = resolve_thread_config(scenario.run.kafka, config);
    configure_host_resources(engine, engine.host_of(node), spec);
    sim::Network& network = engine.network();
    network.set_buffers(node, sim::End::server,
                        socket_buffers(spec.sysctl, keys.socket_send_buffer_bytes,
                                       keys.socket_receive_buffer_bytes));
    network.set_buffers(node, sim::End::client,
                        socket_buffers(spec.sysctl, -1, keys.replica_socket_receive_buffer_bytes),
                        static_cast<std::uint8_t>(Channel::replica_fetcher));
    engine.set_machine(node, Machine(spec, keys, seed_of(seed, node)));
}

// The CPU time of one send() on a core of speed 1, including the application's processing.
sim::Duration work_of_send(ProducerConfig const& config, ValueSpec const& value,
                           sim::Duration processing)
{
    constexpr std::int64_t record_overhead = 10;  // Lengths, deltas, no key.
    return processing + time_of_send(config.compression,
                                     median_value_size(value.size) + record_overhead,
                                     config.batch_size);
}

sim::Duration work_of_send(KafkaVersion version, Workload const& workload)
{
    auto const* const producer = std::get_if<ProducerWorkload>(&workload.is);
    return producer == nullptr ? sim::Duration{}
                               : work_of_send(resolve_producer_config(version, producer->config),
                                              producer->value, producer->processing);
}

// Processes whose machines name the same host share its cores.
void share_hosts(Engine& engine, Scenario const& scenario, Roster const& roster)
{
    std::map<std::string_view, std::vector<NodeId>> hosts;
    auto const add = [&](NodeId node, MachineSpec const* machine) {
        if (machine != nullptr && !machine->host.empty())
            hosts[machine->host].push_back(node);
    };
    ClusterSpec const& cluster = scenario.cluster;
    for (NodeId const node : roster.brokers())
        add(node, cluster.machine_of_broker(roster.broker_id(node).value));
    for (std::size_t i = 0; i < roster.controllers().size(); ++i)
        if (NodeId const node = roster.controllers()[i]; !roster.is_broker(node))
            add(node, cluster.machine_of_controller(static_cast<std::int32_t>(i)));
    if (cluster.zookeeper && cluster.zookeeper->machine)
        for (NodeId const node : roster.zookeepers())
            add(node, &*cluster.zookeeper->machine);
    for (Roster::Client const& client : roster.plans())
        if (auto const& machine = scenario.workloads[client.workload].machine)
            add(client.node, &*machine);
    for (auto const& [name, nodes] : hosts)
        engine.share_cores(nodes);
}

// One network thread and one FIFO worker thread model ZooKeeper's request processor chain.
void configure_zookeeper_machine(Engine& engine, NodeId node, MachineSpec const& spec,
                                 std::uint64_t seed)
{
    configure_host_resources(engine, engine.host_of(node), spec);
    engine.set_machine(node, Machine(spec,
                                     ThreadConfig{.num_network_threads = 1,
                                                  .num_io_threads = 1,
                                                  .queued_max_requests = 1'000,
                                                  .queued_max_request_bytes = -1,
                                                  .num_replica_fetchers = 1,
                                                  .socket_send_buffer_bytes = -1,
                                                  .socket_receive_buffer_bytes = -1,
                                                  .replica_socket_receive_buffer_bytes = -1},
                                     seed_of(seed, node)));
}

SocketConfig sockets_of(KafkaVersion version, Workload const& workload)
{
    if (auto const* const producer = std::get_if<ProducerWorkload>(&workload.is))
        return resolve_producer_sockets(version, producer->config);
    if (auto const* const reader = std::get_if<ReaderWorkload>(&workload.is))
        return resolve_consumer_sockets(version, reader->config);
    return resolve_consumer_sockets(version,
                                    std::get<TransformWorkload>(workload.is).consumer_config);
}

void configure_client_machine(Engine& engine, Scenario const& scenario, NodeId node,
                              Workload const& workload, std::uint64_t seed)
{
    MachineSpec const& spec = *workload.machine;
    SocketConfig const keys = sockets_of(scenario.run.kafka, workload);
    configure_host_resources(engine, engine.host_of(node), spec);
    engine.network().set_buffers(
        node, sim::End::client,
        socket_buffers(spec.sysctl, keys.send_buffer_bytes, keys.receive_buffer_bytes));
    engine.set_machine(
        node, Machine(spec, keys, seed_of(seed, node), work_of_send(scenario.run.kafka, workload)));
}

}  // namespace

void assign_machines(Engine& engine, Scenario const& scenario, std::uint64_t seed,
                     Roster const& roster)
{
    ClusterSpec const& cluster = scenario.cluster;
    for (NodeId const node : roster.brokers()) {
        std::int32_t const id = roster.broker_id(node).value;
        if (MachineSpec const* const spec = cluster.machine_of_broker(id))
            configure_server_machine(engine, scenario, node, *spec, cluster.config_of_broker(id),
                                     seed);
        else if (has_stored_data(scenario))  // An unlimited cache would make its copies free.
            configure_page_cache(engine, engine.host_of(node), MachineSpec{});
    }
    for (std::size_t i = 0; i < roster.controllers().size(); ++i) {
        NodeId const node = roster.controllers()[i];
        auto const index = static_cast<std::int32_t>(i);
        MachineSpec const* const spec = cluster.machine_of_controller(index);
        if (spec != nullptr && !roster.is_broker(node))
            configure_server_machine(engine, scenario, node, *spec,
                                     cluster.config_of_controller(index), seed);
    }
    if (cluster.zookeeper && cluster.zookeeper->machine)
        for (NodeId const node : roster.zookeepers())
            configure_zookeeper_machine(engine, node, *cluster.zookeeper->machine, seed);
    for (Roster::Client const& client : roster.plans())
        if (Workload const& workload = scenario.workloads[client.workload]; workload.machine)
            configure_client_machine(engine, scenario, client.node, workload, seed);
    share_hosts(engine, scenario, roster);
}

// An idle broker has 400 memory maps (measured). Connections count as open files.
sim::Ref<BrokerConfig> with_limits(sim::Ref<BrokerConfig> const& config, Scenario const& scenario,
                                   MachineSpec const* machine)
{
    constexpr std::int64_t idle_maps = 400;
    constexpr std::int64_t maps_of_segment = 2;
    if (machine == nullptr)
        return config;
    std::int64_t connections = 2 * (scenario.cluster.brokers.count - 1);
    for (Workload const& workload : scenario.workloads)
        connections += workload.count;
    sim::Ref<BrokerConfig> limited = config;
    auto const at_least_one = [](std::int64_t count) { return std::max<std::int64_t>(count, 1); };
    sim::own(limited).segment_limits = {
        at_least_one(machine->open_files - idle_files - connections),
        at_least_one((machine->sysctl.max_map_count - idle_maps) / maps_of_segment)};
    return limited;
}

std::uint64_t socket_capacity_of(KafkaVersion version, Workload const& workload)
{
    SocketConfig const sockets =
        resolve_producer_sockets(version, std::get<ProducerWorkload>(workload.is).config);
    Sysctl const sysctl = workload.machine ? workload.machine->sysctl : Sysctl{};
    return socket_capacity(socket_buffer(sockets.send_buffer_bytes, sysctl.wmem_max, 0));
}

// A producer at full speed competes for cores with its sender thread, one thread of each server on
// the same host, and, unless its JVM is warm, the JIT compiler.
std::optional<sim::Duration> time_of_send(Scenario const& scenario, Workload const& workload,
                                          ProducerConfig const& config, ValueSpec const& value)
{
    auto const* const producer = std::get_if<ProducerWorkload>(&workload.is);
    sim::Duration const processing = producer == nullptr ? sim::Duration{} : producer->processing;
    if (!workload.machine)
        return processing.ns > 0 ? std::optional(processing) : std::nullopt;
    MachineSpec const& machine = *workload.machine;
    sim::Duration const work = work_of_send(config, value, processing);
    std::int64_t busy = machine.warm ? 2 : 3;
    ClusterSpec::Brokers const& brokers = scenario.cluster.brokers;
    for (std::int32_t id = brokers.first_id; id < brokers.first_id + brokers.count; ++id) {
        MachineSpec const* const broker_machine = scenario.cluster.machine_of_broker(id);
        busy += !machine.host.empty() && broker_machine != nullptr &&
                broker_machine->host == machine.host;
    }
    std::int64_t const duration_ns = work.ns * 1'000 / machine.speed_thousandths *
                                     std::max<std::int64_t>(busy, machine.cores) / machine.cores;
    return sim::Duration{std::max<std::int64_t>(duration_ns, 1)};
}

}  // namespace odradek::kafka
