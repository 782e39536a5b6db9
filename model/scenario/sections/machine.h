// The `machine` settings of brokers, controllers and workloads. A process without a machine
// computes in zero time.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/scenario/terms.h"
#include "sim/time.h"

namespace odradek::kafka {

enum class Collector : std::uint8_t { g1, zgc, none };

// Fixed pauses, which replace those derived from the traffic.
struct GcPauses {
    sim::Duration length{200'000'000};
    sim::Duration every{10'000'000'000};

    bool operator==(GcPauses const&) const = default;
};

// The kernel settings (/etc/sysctl.conf) that affect a broker.
struct Sysctl {
    std::int64_t dirty_background_ratio{10};  // In percent of the memory available for caching.
    std::int64_t dirty_ratio{20};
    std::int64_t dirty_expire_centisecs{3'000};
    std::int64_t max_map_count{65'530};
    std::int64_t rmem_max{212'992};  // The largest buffer that a socket may request, in bytes.
    std::int64_t wmem_max{212'992};

    bool operator==(Sysctl const&) const = default;
};

// The defaults describe a small server.
struct MachineSpec {
    std::string host;  // Machines with the same host share its cores. Empty: a dedicated host.
    std::int32_t cores{4};
    std::int64_t speed_thousandths{1'000};  // The relative speed of one thread.
    std::int64_t memory_bytes{std::int64_t{16} << 30};
    std::int64_t heap_bytes{std::int64_t{1} << 30};  // Both -Xms and -Xmx of KAFKA_HEAP_OPTS.
    Collector collector{Collector::g1};
    sim::Duration max_pause{20'000'000};  // MaxGCPauseMillis, as kafka-run-class.sh sets it.
    std::optional<GcPauses> pauses;
    bool exit_on_out_of_memory{
        false};       // -XX:+ExitOnOutOfMemoryError; Kafka's scripts leave it out.
    bool warm{true};  // The JVM's code is already JIT-compiled at the first start.
    Bandwidth network{10'000'000'000};  // The network card's speed in each direction.
    std::int64_t open_files{100'000};
    Sysctl sysctl;

    bool operator==(MachineSpec const&) const = default;
};

}  // namespace odradek::kafka
