#include "sim/disk/disk.h"

#include <algorithm>
#include <type_traits>
#include <utility>

#include "sim/disk/damage.h"
#include "sim/ensure.h"
#include "sim/storage/backend.h"
#include "sim/storage/memory_backend.h"

namespace odradek::sim {

// Otherwise a growing vector copies its disks, and external backends cannot be copied.
static_assert(std::is_nothrow_move_constructible_v<Disk>);

namespace {

// Asked per file: the actor is the host's number and the file's (Disk::actor).
constexpr Site read_latency("disk.read");
constexpr Site write_latency("disk.write");
constexpr Site flush_latency("disk.flush");
constexpr Site read_error("disk.read-error");
constexpr Site write_error("disk.write-error");
constexpr Site flush_error("disk.flush-error");
constexpr Site flush_lie("disk.flush-lie");

Duration draw(Chance& chance, Site site, Actor actor, Distribution const& distribution)
{
    std::int64_t const latency = distribution.is_constant()
                                     ? distribution.lowest()
                                     : chance.sample_int(site, actor, distribution);
    return {std::max<std::int64_t>(latency, 0)};
}

// Rounded up to the next nanosecond.
Duration time_to_move(std::uint64_t bytes, std::uint64_t bandwidth)
{
    if (bandwidth == 0)
        return {};
    __extension__ using Wide = unsigned __int128;
    Wide const ns = (Wide{bytes} * 1'000'000'000 + bandwidth - 1) / bandwidth;
    Wide const most = static_cast<Wide>(Duration::forever().ns);
    return {static_cast<std::int64_t>(std::min(ns, most))};
}

}  // namespace

char const* to_string(DiskError error)
{
    switch (error) {
    case DiskError::none:
        return "none";
    case DiskError::no_space:
        return "no space left";
    case DiskError::io_error:
        return "I/O error";
    case DiskError::flush_failed:
        return "flush failed";
    case DiskError::gone:
        return "device gone";
    }
    return "?";
}

char const* to_string(PowerLoss model)
{
    switch (model) {
    case PowerLoss::keep_all:
        return "keep-all";
    case PowerLoss::lose_unsynced:
        return "lose-unsynced";
    case PowerLoss::lose_random_unsynced:
        return "lose-random-unsynced";
    case PowerLoss::torn_tail:
        return "torn-tail";
    }
    return "?";
}

// -- The backend ----------------------------------------------------------------------------------

BackendOwner::BackendOwner(std::unique_ptr<Backend> backend) : backend_(std::move(backend)) {}

BackendOwner::BackendOwner(BackendOwner const& other)
{
    if (other.backend_ == nullptr)
        return;
    ENSURE(other.backend_->can_clone(), "copying a disk requires a backend that supports cloning");
    backend_ = other.backend_->clone();
    ENSURE(backend_ != nullptr, "a backend that supports cloning must return a clone");
}

BackendOwner::BackendOwner(BackendOwner&&) noexcept = default;

BackendOwner& BackendOwner::operator=(BackendOwner other) noexcept
{
    std::swap(backend_, other.backend_);
    return *this;
}

BackendOwner::~BackendOwner() = default;

// -- Files ----------------------------------------------------------------------------------------

Disk::Disk(HostId host, DiskQuality quality)
    : Disk(host, std::move(quality), std::make_unique<MemoryBackend>())
{
}

Disk::Disk(HostId host, DiskQuality quality, std::unique_ptr<Backend> backend)
    : host_(host), quality_(std::move(quality)), backend_(std::move(backend))
{
    refresh_conditions();
}

CachedFile const& Disk::file(FileId id) const
{
    ENSURE(id.value < files_.size(), "the file id must refer to an opened file");
    return files_[id];
}

CachedFile& Disk::existing(FileId id)
{
    ENSURE(file(id).exists(), "a file must exist to be modified");
    return files_.change(id);
}

// As a backend knows it.
FileName Disk::name_of(FileId id) const
{
    return {host_, id, backend_.get() != nullptr ? files_.durable_path(id) : std::string_view{}};
}

Backend const& Disk::backend() const
{
    if (backend_.get() != nullptr)
        return *backend_.get();
    backend_ = BackendOwner(std::make_unique<MemoryBackend>());
    for (FileId id; id.value < files_.size(); id = id.next()) {
        if (!files_[id].exists_durably())
            continue;
        backend_.get()->create(name_of(id));
        for (Extent const& extent : files_[id].durable_extents())
            backend_.get()->append(name_of(id), extent);
    }
    return *backend_.get();
}

void Disk::tell_settled(Instant now, Backend::Why why)
{
    if (backend_.get() != nullptr)
        backend_.get()->settled(now, why);
}

std::string const& Disk::path(FileId id) const
{
    ENSURE(id.value < files_.size(), "the file id must refer to an opened file");
    return files_.path(id);
}

bool Disk::exists(FileId id) const { return file(id).exists(); }

bool Disk::answers(FileId id) const { return !is_gone(id); }

std::size_t Disk::file_count() const { return files_.size(); }

std::uint64_t Disk::size(FileId id) const { return file(id).size(); }

LongList<Extent> const& Disk::extents(FileId id) const { return file(id).extents(); }

std::uint64_t Disk::used_bytes() const { return used_; }

std::uint64_t Disk::durable_size(Instant now, FileId id) const
{
    CachedFile const& asked = file(id);
    if ((flushes_.empty() || flushes_.front().at > now) &&
        (dirty_->empty() || due(dirty_->front()) > now))
        return asked.durable_valid();
    // As settle_due() will do it, in the order in which it becomes due.
    CachedFile then = asked;
    std::size_t flush = 0;
    std::size_t dirty = 0;
    std::uint64_t journal = journal_begin_;
    for (;;) {
        Instant const flushed = flush < flushes_.size() ? flushes_[flush].at : Instant::never();
        Instant const aged = dirty < dirty_->size() ? due((*dirty_)[dirty]) : Instant::never();
        if (std::min(flushed, aged) > now || std::min(flushed, aged) == Instant::never())
            return then.durable_valid();
        if (flushed <= aged) {
            Flush const& done = flushes_[flush++];
            if (done.file == id)
                then.make_durable(done.changes, nullptr, name_of(id));
            for (; journal < done.journal; ++journal) {
                JournalEntry const& entry = journal_[journal - journal_begin_];
                if (entry.file == id && !entry.renames)
                    then.commit(entry.change, nullptr, name_of(id));
            }
        } else {
            Dirty const& old = (*dirty_)[dirty++];
            if (old.file == id && !is_gone(id))
                then.age(old.changes);
        }
        then.make_durable(then.written_back(), nullptr, name_of(id));
    }
}

std::vector<Extent> Disk::durable_extents(FileId id) const { return file(id).durable_extents(); }

std::optional<FileId> Disk::first_difference() const
{
    Backend const& kept = backend();
    for (std::uint32_t i = 0; i < files_.size(); ++i) {
        FileName const name = name_of(FileId{i});
        std::string ours;
        for (Extent const& extent : files_[FileId{i}].durable_extents())
            extent.write_to(ours);
        std::string theirs;
        kept.read(name, theirs);
        if (ours != theirs || kept.size(name) != theirs.size())
            return FileId{i};
    }
    return std::nullopt;
}

// -- Operations -----------------------------------------------------------------------------------

Actor Disk::actor(FileId id) const { return Actor{host_.value} << 32 | id.value; }

// After a change of the file: it ages from now on.
void Disk::changed(Instant now, FileId id)
{
    if (!dirty_->empty() && dirty_->back().file == id && dirty_->back().written == now) {
        ++dirty_->back().changes;
        dirty_->back().after = files_[id].mark();
    } else {
        dirty_->push_back({now, id, 1, files_[id].mark()});
    }
}

// The last change of the file goes to the journal.
void Disk::enter(FileId id, bool renames)
{
    journal_.push({id, files_[id].changes() - 1, renames});
}

void Disk::force_journal(std::uint64_t end)
{
    for (; journal_begin_ < end; ++journal_begin_) {
        JournalEntry const& entry = journal_.front();
        if (!entry.renames)
            files_.change(entry.file).commit(entry.change, backend_.get(), name_of(entry.file));
        journal_.pop();
    }
}

DiskError Disk::error_of_write(Chance& chance, FileId id, std::uint64_t bytes)
{
    Errors const errors = errors_of(id);
    if (errors.gone)
        return DiskError::gone;
    if (!errors.write.is_never() && chance.happens(write_error, actor(id), errors.write))
        return DiskError::io_error;
    if (bytes > 0 && (used_ > conditions_.room || bytes > conditions_.room - used_))
        return DiskError::no_space;
    return DiskError::none;
}

// Mostly nothing is wrong, there is room, and nobody is told what becomes durable meanwhile.
Completion Disk::append(Instant now, Chance& chance, FileId id, Ref<Blob> blob)
{
    constexpr std::uint32_t appends_at_once = 64;
    if (!faults_.empty() || cache_ || quality_.capacity != 0 || backend_.get() != nullptr ||
        ++appends_ % appends_at_once == 0)
        return append_with_care(now, chance, id, std::move(blob));
    put_off_ = now;
    CachedFile& file = existing(id);
    std::uint64_t const before = file.size();
    file.append(std::move(blob), CachedFile::ReadBack::perhaps);
    used_ += file.size() - before;
    changed(now, id);
    return {now + draw(chance, write_latency, actor(id), conditions_.write)};
}

Completion Disk::append_with_care(Instant now, Chance& chance, FileId id, Ref<Blob> blob)
{
    settle(now);
    CachedFile& file = existing(id);
    std::uint64_t const bytes = blob->size();
    Duration const latency = draw(chance, write_latency, actor(id), conditions_.write);
    DiskError const error = error_of_write(chance, id, bytes);
    Duration stands;
    if (error == DiskError::none) {
        if (cache_)
            stands = cache_->write(now, id, file.size(), bytes, conditions_.bandwidth);
        file.append(std::move(blob), backend_.get() != nullptr ? CachedFile::ReadBack::soon
                                                               : CachedFile::ReadBack::perhaps);
        used_ += bytes;
        changed(now, id);
    } else if (error == DiskError::no_space && conditions_.short_writes &&
               used_ < conditions_.room) {
        file.append(front_of(blob, conditions_.room - used_));
        used_ = conditions_.room;
        changed(now, id);
    }
    return begin(
        now,
        {.kind = Operation::Kind::cached, .file = id, .error = error, .before = latency + stands});
}

Completion Disk::truncate(Instant now, Chance& chance, FileId id, std::size_t extents)
{
    settle(now);
    ENSURE(file(id).exists(), "a file must exist to be modified");
    std::size_t const had = file(id).extents().size();
    ENSURE(extents <= had, "a file must not be truncated beyond its last extent");
    Duration const latency = draw(chance, write_latency, actor(id), conditions_.write);
    DiskError const error = error_of_write(chance, id, 0);
    if (error == DiskError::none && extents < had) {
        CachedFile& file = files_.change(id);
        used_ -= file.size();
        file.cut(extents);
        used_ += file.size();
        changed(now, id);
        enter(id, false);
    }
    return begin(now,
                 {.kind = Operation::Kind::cached, .file = id, .error = error, .before = latency});
}

Completion Disk::remove(Instant now, Chance& chance, FileId id)
{
    settle(now);
    CachedFile& file = existing(id);
    Duration const latency = draw(chance, write_latency, actor(id), conditions_.write);
    DiskError const error = error_of_write(chance, id, 0);
    if (error == DiskError::none) {
        used_ -= file.size();
        file.remove();
        changed(now, id);
        enter(id, false);
    }
    return begin(now,
                 {.kind = Operation::Kind::cached, .file = id, .error = error, .before = latency});
}

Completion Disk::rename(Instant now, Chance& chance, FileId id, std::string_view path)
{
    settle(now);
    CachedFile& file = existing(id);
    ENSURE(!path.empty(), "a file path must not be empty");
    Duration const latency = draw(chance, write_latency, actor(id), conditions_.write);
    DiskError error = error_of_write(chance, id, 0);
    if (std::optional<FileId> const occupant = find(path)) {
        // The caller may not know yet that its attempt to free the path has failed.
        Errors const errors = errors_of(*occupant);
        ENSURE(errors.gone || !errors.write.is_never(), "a file must be renamed to an unused path");
        error = errors.gone ? DiskError::gone : DiskError::io_error;
    }
    if (error == DiskError::none) {
        by_path_.erase(files_.path(id), files_);
        file.rename(std::string(path));
        by_path_.put(id, files_);  // Perhaps instead of one that was removed.
        renamed_ = true;
        changed(now, id);
        enter(id, false);
    }
    return begin(now,
                 {.kind = Operation::Kind::cached, .file = id, .error = error, .before = latency});
}

Completion Disk::flush(Instant now, Chance& chance, FileId id)
{
    settle(now);
    ENSURE(id.value < files_.size(), "the file id must refer to an opened file");
    Operation flush{.kind = Operation::Kind::flush, .file = id};
    flush.latency = draw(chance, flush_latency, actor(id), conditions_.flush);
    Errors const errors = errors_of(id);
    if (errors.gone) {
        flush.error = DiskError::gone;
        return begin(now, flush);
    }
    if (chance.happens(flush_error, actor(id), errors.flush))
        flush.error = DiskError::flush_failed;
    else
        flush.lies = !errors.lies.is_never() && chance.happens(flush_lie, actor(id), errors.lies);
    CachedFile::Taken const taken = files_.change(id).take();
    flush.from = taken.from;
    flush.to = taken.to;
    flush.bytes = taken.bytes;
    if (cache_) {
        flush.bytes = std::min(taken.bytes, cache_->dirty());  // Some of it may be half written.
        cache_->flush(taken.bytes);
    }
    flush.journal = journal_end();
    return begin(now, flush);
}

Completion Disk::replace(Instant now, Chance& chance, FileId id, Ref<Blob> blob)
{
    settle(now);
    CachedFile& file = existing(id);
    std::uint64_t const bytes = blob->size();
    Operation replace{.kind = Operation::Kind::replacement, .file = id};
    replace.before = draw(chance, write_latency, actor(id), conditions_.write);
    // One flush for the temporary file, one for the directory.
    replace.latency = draw(chance, flush_latency, actor(id), conditions_.flush);
    replace.second_latency = draw(chance, flush_latency, actor(id), conditions_.flush);
    replace.error = error_of_write(chance, id, bytes);
    if (replace.error == DiskError::none &&
        chance.happens(flush_error, actor(id), errors_of(id).flush))
        replace.error = DiskError::flush_failed;
    if (replace.error == DiskError::none) {
        Ratio const lies = errors_of(id).lies;
        replace.lies = !lies.is_never() && chance.happens(flush_lie, actor(id), lies);
        used_ -= file.size();
        file.replace(std::move(blob));
        used_ += file.size();
        changed(now, id);
        enter(id, true);
        CachedFile::Taken const taken = file.take();
        replace.from = taken.from;
        replace.to = taken.to;
        replace.journal = journal_end();
    }
    if (replace.error == DiskError::none || replace.error == DiskError::flush_failed)
        replace.bytes = bytes;
    else
        replace.kind = Operation::Kind::cached;
    return begin(now, replace);
}

Completion Disk::read(Instant now, Chance& chance, FileId id, std::uint64_t bytes)
{
    settle(now);
    ENSURE(bytes <= file(id).size(), "a read must not extend past the end of the file");
    return read_device(now, chance, id, bytes);
}

Completion Disk::read_device(Instant now, Chance& chance, FileId id, std::uint64_t bytes)
{
    Operation read{.kind = Operation::Kind::read, .file = id};
    read.latency = draw(chance, read_latency, actor(id), conditions_.read);
    read.bytes = bytes;
    Errors const errors = errors_of(id);
    if (errors.gone)
        read.error = DiskError::gone;
    else if (chance.happens(read_error, actor(id), errors.read))
        read.error = DiskError::io_error;
    return begin(now, read);
}

Completion Disk::load(Instant now, Chance& chance, FileId id, std::uint64_t from,
                      std::uint64_t bytes)
{
    if (!cache_)
        return {now};
    settle(now);
    std::uint64_t const missing = cache_->read(id, from, bytes);
    return missing == 0 ? Completion{now} : read_device(now, chance, id, missing);
}

Completion Disk::begin(Instant now, Operation operation)
{
    if (!conditions_.stalled || operation.error == DiskError::gone)
        return carry_out(now, operation);
    operation.number = ++held_last_;
    held_.push_back(operation);
    return {Instant::never(), operation.error, operation.number};
}

Completion Disk::carry_out(Instant now, Operation const& operation)
{
    Completion done{now + operation.before, operation.error, operation.number};
    if (is_gone(operation.file))
        return {now, DiskError::gone, operation.number};
    switch (operation.kind) {
    case Operation::Kind::cached:
        break;
    case Operation::Kind::read:
        done.at = transfer(done.at, operation.bytes) + operation.latency;
        break;
    case Operation::Kind::flush:
    case Operation::Kind::replacement:
        done.at = commit(now, transfer(done.at, operation.bytes), operation.latency);
        // The directory's own flush follows that of the temporary file.
        if (operation.kind == Operation::Kind::replacement)
            done.at = commit(now, done.at, operation.second_latency);
        if (!flushes_.empty())
            done.at = std::max(done.at, flushes_.back().at);  // The journal is in order.
        if (operation.lies)
            files_.change(operation.file).believe(operation.from, operation.to);
        else if (done.error == DiskError::none)
            flushes_.push({done.at, operation.file, operation.to, operation.journal});
        else
            files_.change(operation.file).lose(operation.from, operation.to);
        break;
    }
    return done;
}

// When a flush is done whose bytes have been moved at `ready`. What is asked for while the journal
// is committed waits for the next commit, and all that wait are served by that one together.
Instant Disk::commit(Instant now, Instant ready, Duration latency)
{
    while (commits_.size() > 1 && commits_[1].begins <= now)
        commits_.erase(commits_.begin());
    auto const next = std::find_if(commits_.begin(), commits_.end(),
                                   [&](Commit const& one) { return ready < one.begins; });
    if (next != commits_.end())
        return next->ends;
    Instant const begins = commits_.empty() ? ready : std::max(ready, commits_.back().ends);
    commits_.push_back({begins, begins + latency});
    committing_ += latency;
    return commits_.back().ends;
}

// When the device has moved so many more bytes, from `start` on: it moves them in the order of
// asking, while the flushes before are still waiting for each other.
Instant Disk::transfer(Instant start, std::uint64_t bytes)
{
    Duration const length = time_to_move(bytes, conditions_.bandwidth);
    moving_ += length;
    moved_ = std::max(moved_, start) + length;
    return moved_;
}

// -- Time -----------------------------------------------------------------------------------------

Instant Disk::due(Dirty const& dirty) const
{
    if (frozen_)
        return Instant::never();
    if (cache_)
        return dirty.written <= cache_->written_back() ? dirty.written : Instant::never();
    return dirty.written + quality_.write_back;
}

void Disk::settle(Instant now)
{
    put_off_.reset();
    if (cache_)
        cache_->write_back(now, frozen_ ? Instant::never() : moved_, conditions_.bandwidth);
    if ((!flushes_.empty() && flushes_.front().at <= now) ||
        (!dirty_->empty() && due(dirty_->front()) <= now))
        settle_due(now);
}

void Disk::settle_due(Instant now)
{
    Backend::Why why = Backend::Why::written_back;
    for (;;) {
        Instant const flushed = flushes_.empty() ? Instant::never() : flushes_.front().at;
        Instant const aged = dirty_->empty() ? Instant::never() : due(dirty_->front());
        if (std::min(flushed, aged) > now || std::min(flushed, aged) == Instant::never()) {
            tell_settled(now, why);
            return;
        }
        FileId id;
        if (flushed <= aged) {
            why = Backend::Why::flushed;
            id = flushes_.front().file;
            // The journal first: this file may have taken a path that another had to leave.
            force_journal(flushes_.front().journal);
            files_.change(id).make_durable(flushes_.front().changes, backend_.get(), name_of(id));
            flushes_.pop();
        } else {
            id = dirty_->front().file;
            if (is_gone(id)) {
                parked_.push_back(dirty_->front());
                dirty_->pop_front();
                continue;
            }
            CachedFile& old = files_.change(id);
            old.age(dirty_->front().changes);
            if (backend_.get() == nullptr && old.written_back() == dirty_->front().after.changes)
                old.skip_durable_to(dirty_->front().after);
            dirty_->pop_front();
        }
        CachedFile& file = files_.change(id);
        file.make_durable(file.written_back(), backend_.get(), name_of(id));
    }
}

void Disk::process_died(Instant now) { settle(now); }

void Disk::unmount(Instant now)
{
    settle(now);
    if (frozen_)
        return;
    auto const write = [this](FileId id, std::uint64_t changes) {
        if (!files_.is_untouched(id) && !is_gone(id))
            files_.change(id).make_durable(changes, backend_.get(), name_of(id));
    };
    // In the journal's order, in which a path is free before another file takes it.
    for (; !journal_.empty(); ++journal_begin_, journal_.pop())
        if (!journal_.front().names)
            write(journal_.front().file, journal_.front().change + 1);
    for (std::uint32_t i = 0; i < files_.size(); ++i)
        write(FileId{i}, files_[FileId{i}].changes());
    flushes_.clear();
    dirty_->clear();
    new_names_.clear();
    tell_settled(now, Backend::Why::flushed);
}

}  // namespace odradek::sim
