// The devices of a disk: their mount points, queues and write-back.
#include <algorithm>
#include <utility>

#include "sim/disk/disk.h"
#include "sim/ensure.h"

namespace odradek::sim {

namespace {

// Rounded up to the next nanosecond.
Duration device_transfer_time(std::uint64_t bytes, std::uint64_t bandwidth)
{
    if (bandwidth == 0)
        return {};
    __extension__ using Wide = unsigned __int128;
    Wide const ns = (Wide{bytes} * 1'000'000'000 + bandwidth - 1) / bandwidth;
    Wide const limit = static_cast<Wide>(Duration::forever().ns);
    return {static_cast<std::int64_t>(std::min(ns, limit))};
}

}  // namespace

void Disk::mount(std::string directory, DiskQuality quality)
{
    ENSURE(files_.size() == 0 && fault_last_ == 0, "a device must be mounted before it is used");
    Device& device = devices_.emplace_back();
    device.directory = std::move(directory);
    device.quality = std::move(quality);
    device.refresh_conditions();
    if (devices_.size() > 1)
        device.cache = devices_.front().cache;
}

// The longest mount point wins.
std::size_t Disk::device_index(std::string_view path) const
{
    std::size_t found = 0;
    for (std::size_t i = 1; i < devices_.size(); ++i) {
        std::string const& directory = devices_[i].directory;
        if ((path == directory || is_below(path, directory)) &&
            directory.size() >= devices_[found].directory.size())
            found = i;
    }
    return found;
}

Disk::DeviceState Disk::device_state(std::string_view path) const
{
    std::size_t const index = device_index(path);
    Device const& device = devices_[index];
    return {.mounted = index != 0,
            .stalled = device.conditions.stalled,
            .used = device.used,
            .peak = std::max(device.peak, device.used),
            .capacity = device.conditions.room,
            .busy = device.busy()};
}

void Disk::set_page_cache(PageCacheRules const& rules)
{
    for (Device& device : devices_)
        device.cache.emplace(rules);
}

bool Disk::is_stalled() const
{
    return std::any_of(devices_.begin(), devices_.end(),
                       [](Device const& device) { return device.conditions.stalled; });
}

std::uint64_t Disk::used_bytes() const
{
    std::uint64_t bytes = 0;
    for (Device const& device : devices_)
        bytes += device.used;
    return bytes;
}

std::uint64_t Disk::dirty_bytes() const
{
    std::uint64_t bytes = 0;
    for (Device const& device : devices_)
        bytes += device.cache ? device.cache->dirty() : 0;
    return bytes;
}

Duration Disk::busy() const
{
    Duration longest;
    for (Device const& device : devices_)
        longest = std::max(longest, device.busy());
    return longest;
}

Duration Disk::Device::busy() const
{
    return std::max(moving + (cache ? cache->write_back_time() : Duration{}), committing);
}

// The completion time of a flush whose data is transferred by `ready`. Flushes that become ready
// during a journal commit wait for the next commit, and share it.
Instant Disk::Device::commit(Instant now, Instant ready, Duration latency)
{
    while (commits.size() > 1 && commits[1].begins <= now)
        commits.erase(commits.begin());
    auto const next = std::find_if(commits.begin(), commits.end(),
                                   [&](Commit const& pending) { return ready < pending.begins; });
    if (next != commits.end())
        return next->ends;
    Instant const begins = commits.empty() ? ready : std::max(ready, commits.back().ends);
    if (begins >= conditions.flush_recovery)
        latency = Duration{std::max<std::int64_t>(quality.flush.lowest(), 0)};
    commits.push_back({begins, begins + latency});
    committing += latency;
    return commits.back().ends;
}

// The completion time of a transfer that can begin at `start`. Transfers run in request order, and
// overlap with the journal commits of earlier flushes.
Instant Disk::Device::transfer(Instant start, std::uint64_t bytes)
{
    Duration const length = device_transfer_time(bytes, conditions.bandwidth);
    moving += length;
    moved = std::max(moved, start) + length;
    return moved;
}

// -- Time -----------------------------------------------------------------------------------------

// The time at which write-back makes a change durable; never() if that is not yet known.
Instant Disk::Device::due(Dirty const& change) const
{
    if (frozen)
        return Instant::never();
    if (cache)
        return change.written <= cache->written_back() ? change.written : Instant::never();
    return change.written + quality.write_back;
}

void Disk::settle(Instant now)
{
    put_off_.reset();
    for (Device& device : devices_) {
        if (device.cache)
            device.cache->write_back(now, device.frozen ? Instant::never() : device.moved,
                                     device.conditions.bandwidth);
        if ((!device.flushes.empty() && device.flushes.front().at <= now) ||
            (!device.dirty->empty() && device.due(device.dirty->front()) <= now))
            settle_due(device, now);
    }
}

// Applies the flushes and write-backs that have completed by `now`, in the order of their times.
void Disk::settle_due(Device& device, Instant now)
{
    Backend::Why reason = Backend::Why::written_back;
    for (;;) {
        Instant const flushed =
            device.flushes.empty() ? Instant::never() : device.flushes.front().at;
        Instant const aged =
            device.dirty->empty() ? Instant::never() : device.due(device.dirty->front());
        if (std::min(flushed, aged) > now || std::min(flushed, aged) == Instant::never()) {
            tell_settled(now, reason);
            return;
        }
        FileId id;
        if (flushed <= aged) {
            reason = Backend::Why::flushed;
            id = device.flushes.front().file;
            // Commit the journal first: this file may use a path that another file has freed.
            force_journal(device, device.flushes.front().journal);
            files_.change(id).make_durable(device.flushes.front().changes, backend_.get(),
                                           name_of(id));
            device.flushes.pop();
        } else {
            id = device.dirty->front().file;
            if (is_gone(id)) {
                device.parked.push_back(device.dirty->front());
                device.dirty->pop_front();
                continue;
            }
            CachedFile& old = files_.change(id);
            old.age(device.dirty->front().changes);
            if (backend_.get() == nullptr &&
                old.written_back() == device.dirty->front().after.changes)
                old.skip_durable_to(device.dirty->front().after);
            device.dirty->pop_front();
        }
        CachedFile& file = files_.change(id);
        file.make_durable(file.written_back(), backend_.get(), name_of(id));
    }
}

void Disk::process_died(Instant now) { settle(now); }

void Disk::unmount(Instant now)
{
    settle(now);
    for (Device& device : devices_)
        unmount(device, now);
}

void Disk::unmount(Device& device, Instant now)
{
    if (device.frozen)
        return;
    auto const write = [&](FileId id, std::uint64_t changes) {
        if (&device_of(id) == &device && !files_.is_untouched(id) && !is_gone(id))
            files_.change(id).make_durable(changes, backend_.get(), name_of(id));
    };
    // In the journal's order, in which a path is free before another file takes it.
    for (; !device.journal.empty(); ++device.journal_begin, device.journal.pop())
        if (!device.journal.front().names)
            write(device.journal.front().file, device.journal.front().change + 1);
    for (std::uint32_t i = 0; i < files_.size(); ++i)
        write(FileId{i}, files_[FileId{i}].changes());
    device.flushes.clear();
    device.dirty->clear();
    std::erase_if(new_names_,
                  [&](NewName const& name) { return &device_of(name.file) == &device; });
    tell_settled(now, Backend::Why::flushed);
}

}  // namespace odradek::sim
