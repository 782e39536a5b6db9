// `machine` of brokers, controllers and workloads in a scenario file.
#include <array>
#include <limits>

#include <fmt/format.h>

#include "model/scenario/decoder.h"
#include "model/scenario/sections/machine.h"
#include "model/scenario/shapes.h"
#include "model/scenario/write.h"

namespace odradek::kafka {

namespace {

constexpr std::int64_t largest_value = std::numeric_limits<std::int32_t>::max();

// Enough for the log cleaner's 128 MB buffer and a broker's baseline state.
constexpr std::int64_t smallest_heap = std::int64_t{256} << 20;

constexpr std::array pause_fields{
    field<&GcPauses::length>("length", "Duration of each garbage collection pause.")
        .needed("for example, \"200ms\""),
    field<&GcPauses::every>("every",
                            "Interval between the starts of consecutive garbage collection pauses.")
        .needed("for example, \"10s\""),
};

bool check_pauses(Decoder& decoder, Fields& fields, GcPauses& pauses)
{
    Node const* const length = fields.get("length");
    if (length == nullptr || !fields.is_sound() || pauses.length < pauses.every)
        return true;
    decoder.error(*length,
                  fmt::format("a pause of {} every {} never lets the process run",
                              duration_text(pauses.length), duration_text(pauses.every)),
                  "make \"length\" shorter than \"every\"");
    return false;
}

constexpr Shape pauses_shape = shape<GcPauses, check_pauses>("machine.pauses", pause_fields);

constexpr std::array sysctl_fields{
    field<&Sysctl::dirty_background_ratio>("vm.dirty_background_ratio",
                                           "Percentage of the page cache that can be dirty before "
                                           "the kernel starts background writeback.")
        .within(0, 100),
    field<&Sysctl::dirty_ratio>(
        "vm.dirty_ratio", "Percentage of the page cache that can be dirty before writes block.")
        .within(1, 100),
    field<&Sysctl::dirty_expire_centisecs>(
        "vm.dirty_expire_centisecs",
        "Age at which the kernel writes dirty data to disk, in hundredths of a second.")
        .within(1, largest_value),
    field<&Sysctl::max_map_count>("vm.max_map_count",
                                  "Maximum number of memory-mapped files per process.")
        .within(1, largest_value),
    field<&Sysctl::rmem_max>("net.core.rmem_max", "Maximum socket receive buffer size, in bytes.")
        .within(2'304, largest_value),
    field<&Sysctl::wmem_max>("net.core.wmem_max", "Maximum socket send buffer size, in bytes.")
        .within(4'608, largest_value),
};

bool check_sysctl(Decoder& decoder, Fields& fields, Sysctl& sysctl)
{
    Node const* const given = fields.get("vm.dirty_background_ratio");
    if (given == nullptr || !fields.is_sound() ||
        sysctl.dirty_background_ratio < sysctl.dirty_ratio)
        return true;
    decoder.error(
        *given,
        fmt::format("vm.dirty_background_ratio ({}) must be less than vm.dirty_ratio ({})",
                    sysctl.dirty_background_ratio, sysctl.dirty_ratio),
        "background writeback must start before writes block");
    return false;
}

constexpr Shape sysctl_shape = shape<Sysctl, check_sysctl>("machine.sysctl", sysctl_fields);

constexpr std::array machine_fields{
    field<&MachineSpec::host>("host",
                              "Host name, such as \"laptop\". Processes with the same host name "
                              "share its CPU cores. Default: each process has its own host."),
    field<&MachineSpec::cores>("cores", "Number of CPU cores.").within(1, 1'024),
    field<&MachineSpec::speed_thousandths>(
        "speed", "Relative speed of a core. A value of 1 corresponds to a virtual server from "
                 "2024; at 0.5, processing takes twice as long.")
        .as(types::thousandths)
        .within(10, 100'000),
    field<&MachineSpec::memory_bytes>(
        "memory", "Total memory of the machine. Memory outside the JVM heap is used as page cache.")
        .as(types::size),
    field<&MachineSpec::heap_bytes>("heap", "JVM heap size (-Xmx and -Xms).").as(types::size),
    field<&MachineSpec::collector>("gc", "Garbage collector: \"g1\" for G1, \"zgc\" for ZGC, or "
                                         "\"none\" to simulate no garbage collection.")
        .words("g1 zgc none"),
    field<&MachineSpec::max_pause>("maxGcPause",
                                   "Pause time goal of the G1 collector (-XX:MaxGCPauseMillis)."),
    field<&MachineSpec::pauses>("pauses", "Fixed schedule of garbage collection pauses. By "
                                          "default, pauses are derived from the traffic.")
        .as(pauses_shape),
    field<&MachineSpec::warm>("warm",
                              "Whether the JVM is already warmed up when the run starts. A cold "
                              "JVM is slower at first and uses one core for JIT compilation."),
    field<&MachineSpec::exit_on_out_of_memory>(
        "exitOnOutOfMemoryError",
        "Whether a server exits when it runs out of heap (-XX:+ExitOnOutOfMemoryError). If false, "
        "it keeps running but responds to only some requests."),
    field<&MachineSpec::network>("network",
                                 "Bandwidth of the network interface in each direction."),
    field<&MachineSpec::open_files>("nofile",
                                    "Maximum number of open files and connections per process.")
        .within(64, largest_value),
    field<&MachineSpec::sysctl>("sysctl", "Linux kernel parameters.").as(sysctl_shape),
};

bool check_machine(Decoder& decoder, Fields& fields, MachineSpec& machine)
{
    if (!fields.is_sound())
        return true;
    if (!machine.host.empty()) {
        std::int32_t const cores = decoder.cores_of_host(machine.host, machine.cores);
        if (Node const* const given = fields.get("cores");
            given != nullptr && cores != machine.cores)
            decoder.error(
                *given,
                fmt::format("host \"{}\" is already defined with {} cores", machine.host, cores),
                "set \"cores\" only once per host");
        machine.cores = cores;
    }
    Node const* const heap = fields.get("heap");
    Node const* const memory = fields.get("memory");
    if (machine.heap_bytes < smallest_heap && heap != nullptr) {
        decoder.error(
            *heap,
            fmt::format("a broker cannot start with a heap of {}: java.lang.OutOfMemoryError",
                        size_text(machine.heap_bytes)),
            fmt::format("use at least {} (6GiB is typical)", size_text(smallest_heap)));
        return false;
    }
    if (machine.heap_bytes >= machine.memory_bytes && (heap != nullptr || memory != nullptr)) {
        decoder.error(heap != nullptr ? *heap : *memory,
                      fmt::format("the heap ({}) must be smaller than the memory ({})",
                                  size_text(machine.heap_bytes), size_text(machine.memory_bytes)),
                      "leave most of the memory for the page cache");
        return false;
    }
    return true;
}

}  // namespace

Shape const machine_shape = shape<MachineSpec, check_machine>("a machine", machine_fields);

}  // namespace odradek::kafka
