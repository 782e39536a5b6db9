#include "model/cluster/broker_footprint.h"

#include "model/cluster/process.h"
#include "model/kafka/replica/partition.h"

namespace odradek::kafka {

BrokerFootprint estimate_footprint(Engine const& engine, NodeId broker_node)
{
    // Both are measured as the live heap of a Kafka 4.1 broker after a full GC. The first excludes
    // the log cleaner's buffer.
    constexpr std::int64_t idle_bytes = 17'000'000;
    constexpr std::int64_t bytes_per_partition = 15'000;
    Broker const& broker = *engine.process(broker_node).as<Broker>();
    BrokerConfig const& config = *broker.config().broker;
    BrokerFootprint footprint{idle_bytes};
    if (config.log_cleaner_enable)
        footprint.heap += config.log_cleaner_dedupe_buffer_size;
    PartitionTable const& partitions = broker.replicas().partitions();
    for (std::uint32_t slot = 0; slot < partitions.slots(); ++slot)
        if (Partition const* const replica = partitions.at(slot)) {
            auto const producers = replica->log().producers().producers().size();
            footprint.heap += bytes_per_partition + BrokerFootprint::bytes_per_producer *
                                                        static_cast<std::int64_t>(producers);
            footprint.segments += static_cast<std::int64_t>(replica->log().segments().size());
        }
    return footprint;
}

}  // namespace odradek::kafka
