// What is wrong with a disk, or with one directory of it: faults, taken together with its quality.
#include <algorithm>
#include <limits>
#include <utility>

#include "sim/disk/disk.h"
#include "sim/ensure.h"

namespace odradek::sim {

namespace {

constexpr std::uint64_t unlimited = std::numeric_limits<std::uint64_t>::max();

}  // namespace

Disk::Errors Disk::errors_of(FileId id) const
{
    Device const& device = device_of(id);
    Errors errors{device.conditions.read_errors, device.conditions.write_errors,
                  device.conditions.flush_errors, device.conditions.flush_lies,
                  device.conditions.gone};
    if (!device.conditions.parts)
        return errors;
    std::string_view const path = files_.path(id);
    for (Fault const& fault : device.faults) {
        if (!fault.is.of_part() || !is_below(path, fault.is.under) ||
            !path.ends_with(fault.is.ending))
            continue;
        errors.read = either(errors.read, fault.is.read_errors);
        errors.write = either(errors.write, fault.is.write_errors);
        errors.flush = either(errors.flush, fault.is.flush_errors);
        errors.lies = either(errors.lies, fault.is.flush_lies);
        errors.gone = errors.gone || fault.is.gone;
    }
    return errors;
}

bool Disk::is_gone(FileId id) const
{
    Device const& device = device_of(id);
    return device.conditions.parts ? errors_of(id).gone : device.conditions.gone;
}

void Disk::Device::refresh_conditions()
{
    Conditions all;
    all.read = quality.read;
    all.write = quality.write;
    all.flush = quality.flush;
    all.bandwidth = quality.bandwidth;
    all.room = quality.capacity == 0 ? unlimited : quality.capacity;
    std::optional<Instant> flush_recovery;
    for (Fault const& fault : faults) {
        DiskFault const& is = fault.is;
        if (is.of_part()) {
            all.parts = true;
            continue;
        }
        all.read = is.read.value_or(all.read);
        all.write = is.write.value_or(all.write);
        all.flush = is.flush.value_or(all.flush);
        if (is.flush)
            flush_recovery = std::max(flush_recovery.value_or(Instant{}), is.planned_end);
        std::uint64_t const bandwidth = is.bandwidth.value_or(0);
        if (bandwidth != 0 && (all.bandwidth == 0 || bandwidth < all.bandwidth))
            all.bandwidth = bandwidth;
        all.room = std::min(all.room, fault.room);
        all.read_errors = either(all.read_errors, is.read_errors);
        all.write_errors = either(all.write_errors, is.write_errors);
        all.flush_errors = either(all.flush_errors, is.flush_errors);
        all.flush_lies = either(all.flush_lies, is.flush_lies);
        all.short_writes = all.short_writes || is.short_writes;
        all.loses_names = all.loses_names || is.loses_names;
        all.stalled = all.stalled || is.stalled;
        all.gone = all.gone || is.gone;
    }
    all.flush_recovery = flush_recovery.value_or(Instant::never());
    frozen = all.stalled || all.gone;
    conditions = std::move(all);
}

std::uint32_t Disk::add_fault(Instant now, DiskFault fault)
{
    settle(now);
    bool const everywhere = fault.under.empty();
    Device const& target = devices_[device_index(fault.under)];
    if (fault.under == target.directory)
        fault.under.clear();
    ENSURE(!fault.of_part() || !(fault.stalled || fault.full || fault.free_bytes || fault.read ||
                                 fault.write || fault.flush || fault.bandwidth),
           "speed and capacity faults must apply to a whole device");
    ++fault_last_;
    for (Device& device : devices_) {
        if (!everywhere && &device != &target)
            continue;
        std::uint64_t room = unlimited;
        if (fault.free_bytes && *fault.free_bytes < unlimited - device.used)
            room = device.used + *fault.free_bytes;
        device.faults.push_back({fault_last_, fault.full ? 0 : room, fault});
        device.refresh_conditions();
    }
    return fault_last_;
}

std::vector<Resumed> Disk::remove_fault(Instant now, std::uint32_t fault)
{
    settle(now);
    std::vector<Resumed> resumed;
    bool active = false;
    for (Device& device : devices_) {
        if (std::erase_if(device.faults, [&](Fault const& one) { return one.number == fault; }) ==
            0)
            continue;
        active = true;
        device.refresh_conditions();
        // What could not be written back is tried anew.
        for (Dirty const& dirty : std::exchange(device.parked, {})) {
            if (is_gone(dirty.file))
                device.parked.push_back(dirty);
            else
                device.dirty->push_back({now, dirty.file, dirty.changes});
        }
        if (!device.conditions.stalled)
            for (Operation const& operation : std::exchange(device.held, {}))
                resumed.push_back({operation.file, carry_out(now, operation)});
    }
    ENSURE(active, "a fault must be active to be removed");
    return resumed;
}

void Disk::set_power_loss(PowerLoss model) { devices_.front().quality.power_loss = model; }

}  // namespace odradek::sim
