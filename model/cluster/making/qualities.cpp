#include "model/cluster/making/qualities.h"

#include "model/base/config/server_config.h"

namespace odradek::kafka {

namespace {

std::uint64_t bytes_per_second(std::optional<Bandwidth> const& bandwidth, std::uint64_t otherwise)
{
    return bandwidth ? static_cast<std::uint64_t>(bandwidth->bits_per_second / 8) : otherwise;
}

sim::Ratio ratio(Probability probability)
{
    return {static_cast<std::uint64_t>(probability.ppb), 1'000'000'000};
}

void apply_disk_settings(DiskSettings const& settings, sim::DiskQuality& quality)
{
    if (settings.read)
        quality.read = settings.read->distribution();
    if (settings.write)
        quality.write = settings.write->distribution();
    if (settings.fsync)
        quality.flush = settings.fsync->distribution();
    quality.bandwidth = bytes_per_second(settings.bandwidth, quality.bandwidth);
    if (settings.capacity_bytes)
        quality.capacity = static_cast<std::uint64_t>(*settings.capacity_bytes);
    if (settings.power_loss)
        quality.power_loss = power_loss(*settings.power_loss);
    if (settings.bit_rot)
        quality.bit_rot = ratio(*settings.bit_rot);
}

}  // namespace

sim::PowerLoss power_loss(PowerLoss model)
{
    switch (model) {
    case PowerLoss::keep_all:
        return sim::PowerLoss::keep_all;
    case PowerLoss::lose_unsynced:
        return sim::PowerLoss::lose_unsynced;
    case PowerLoss::lose_random_unsynced:
        return sim::PowerLoss::lose_random_unsynced;
    case PowerLoss::torn_tail:
        return sim::PowerLoss::torn_tail;
    }
    return sim::PowerLoss::lose_unsynced;
}

sim::DiskQuality disk_quality(Scenario const& scenario,
                              std::map<std::int32_t, DiskSettings> const& overrides,
                              std::int32_t id, MachineSpec const* machine)
{
    sim::DiskQuality quality;
    apply_disk_settings(scenario.storage.by_default, quality);
    if (machine != nullptr && scenario.storage.by_default.write == usual_disk().write)
        quality.write = sim::Constant{0};
    if (auto const found = overrides.find(id); found != overrides.end())
        apply_disk_settings(found->second, quality);
    return quality;
}

void mount_directories(sim::Disk& disk, Scenario const& scenario, std::int32_t broker)
{
    if (scenario.storage.directories.empty())
        return;
    BrokerConfig const config =
        resolve_broker_config(scenario.run.kafka, scenario.cluster.config_of_broker(broker));
    std::int32_t index = 0;
    for (std::string const& path : config.log_dirs) {
        std::vector<DiskSettings> const overrides = scenario.storage.of_directory(broker, index++);
        if (overrides.empty())
            continue;
        sim::DiskQuality quality = disk_quality(scenario, scenario.storage.brokers, broker,
                                                scenario.cluster.machine_of_broker(broker));
        for (DiskSettings const& settings : overrides)
            apply_disk_settings(settings, quality);
        disk.mount(path, quality);
    }
}

sim::LinkQuality link_quality(LinkSettings const& settings, sim::LinkQuality const& base)
{
    sim::LinkQuality quality = base;
    if (settings.latency)
        quality.latency = settings.latency->distribution();
    quality.bandwidth = bytes_per_second(settings.bandwidth, quality.bandwidth);
    if (settings.loss)
        quality.loss = ratio(*settings.loss);
    if (settings.reset)
        quality.reset = ratio(*settings.reset);
    return quality;
}

sim::LinkFault link_fault(LinkSettings const& settings)
{
    sim::LinkFault fault;
    fault.is = link_quality(settings);
    fault.has_latency = settings.latency.has_value();
    return fault;
}

sim::DiskFault disk_fault(DiskDetails const& details)
{
    sim::DiskFault fault;
    if (details.is.read)
        fault.read = details.is.read->distribution();
    if (details.is.write)
        fault.write = details.is.write->distribution();
    if (details.is.fsync)
        fault.flush = details.is.fsync->distribution();
    if (details.is.bandwidth)
        fault.bandwidth = bytes_per_second(details.is.bandwidth, 0);
    fault.stalled = details.stall;
    fault.flush_errors = ratio(details.fsync_errors);
    fault.read_errors = ratio(details.read_errors);
    fault.write_errors = ratio(details.write_errors);
    fault.flush_lies = ratio(details.fsync_lies);
    fault.loses_names = details.lose_new_files;
    fault.ending = details.files;
    return fault;
}

}  // namespace odradek::kafka
