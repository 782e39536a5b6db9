#include "sim/disk/cached_file.h"

#include <algorithm>
#include <utility>

#include "sim/disk/damage.h"
#include "sim/ensure.h"
#include "sim/storage/backend.h"

namespace odradek::sim {

namespace {

std::uint64_t bytes_of(LongList<Extent> const& extents)
{
    std::uint64_t bytes = 0;
    for (Extent const& extent : extents.one_by_one())
        bytes += extent.blob->size();
    return bytes;
}

// What a long list has put away comes back as another object.
bool same_content(Blob const& a, Blob const& b)
{
    if (&a == &b || !a.packs() || !b.packs() || a.size() != b.size())
        return &a == &b;
    std::string ours;
    std::string theirs;
    a.write_to(ours);
    b.write_to(theirs);
    return ours == theirs;
}

}  // namespace

// -- Changes --------------------------------------------------------------------------------------

void CachedFile::append(Ref<Blob> blob, ReadBack read_back)
{
    std::uint64_t const bytes = blob->size();
    may_be_torn_ = may_be_torn_ || blob->damage() != Damage::none;
    extents_.push_back({std::move(blob), bytes},
                       read_back == ReadBack::soon ? changes_ - durable_ : 0);
    size_ += bytes;
    ++changes_;
}

void CachedFile::turn(Turn::Kind kind, std::size_t kept)
{
    LongList<Extent> removed = extents_.split(kept);
    size_ -= bytes_of(removed);
    turns_.push_back({kind, changes_, kept, std::move(removed), {}, false});
    appends_from_ = ++changes_;
}

void CachedFile::cut(std::size_t extents)
{
    ENSURE(extents <= extents_.size(), "a file must not be truncated beyond its last extent");
    turn(Turn::Kind::cut, extents);
}

void CachedFile::replace(Ref<Blob> blob)
{
    turn(Turn::Kind::replacement, 0);
    std::uint64_t const bytes = blob->size();
    may_be_torn_ = may_be_torn_ || blob->damage() != Damage::none;
    extents_.push_back({std::move(blob), bytes});
    size_ += bytes;
}

void CachedFile::remove()
{
    turn(Turn::Kind::removal, 0);
    exists_ = false;
}

void CachedFile::rename(std::string path)
{
    turn(Turn::Kind::renaming, extents_.size());
    turns_.back().was = std::exchange(path_, std::move(path));
}

std::string const& CachedFile::durable_path() const
{
    for (Turn const& turn : turns_)
        if (turn.kind == Turn::Kind::renaming)
            return turn.was;
    return path_;
}

void CachedFile::forget()
{
    ENSURE(extents_.empty() && changes_ == 0, "a file entry must be empty before it is discarded");
    exists_ = false;
}

void CachedFile::make_again()
{
    ENSURE(!exists_, "a file must not exist before it is created");
    ENSURE(durable_ == changes_, "a file's removal must be durable before the file is recreated");
    exists_ = true;
}

// -- Which extent a change appended ---------------------------------------------------------------

bool CachedFile::is_lost(std::uint64_t change) const
{
    for (Range const& range : lost())
        if (range.from <= change && change < range.to)
            return true;
    return false;
}

// The extent that `change`, an append or a replacement, put at `position`: in the page cache, or
// with the first later change that took it away.
Extent const& CachedFile::extent_of(std::uint64_t change, std::size_t position) const
{
    for (Turn const& turn : turns_)
        if (turn.change > change && turn.kept <= position)
            return turn.removed[position - turn.kept];
    return extents_[position];
}

// How many extents the file had before `change`, which is not durable (or has yet to come).
std::size_t CachedFile::extents_before(std::uint64_t change) const
{
    std::uint64_t since = durable_;
    std::size_t extents = durable_extents_;
    for (Turn const& turn : turns_) {
        if (turn.change >= change)
            break;
        since = turn.change + 1;
        extents = turn.kept + (turn.kind == Turn::Kind::replacement ? 1 : 0);
    }
    return extents + static_cast<std::size_t>(change - since);
}

// -- Becoming durable -----------------------------------------------------------------------------

CachedFile::Taken CachedFile::take()
{
    Taken taken{std::max(taken_, durable_), changes_, 0};
    taken_ = changes_;
    // What was appended and taken away again needs no writing.
    std::size_t first = extents_before(taken.from);
    for (Turn const& turn : turns_)
        if (turn.change >= taken.from)
            first = std::min(first, turn.kept);
    LongList<Extent>::Reader extents(extents_);
    for (std::size_t i = first; i < extents.size(); ++i)
        taken.bytes += extents[i].blob->size();
    return taken;
}

void CachedFile::lose(std::uint64_t from, std::uint64_t to)
{
    from = std::max(from, durable_);
    if (from < to)
        trouble_.get().lost.push_back({from, to});
}

void CachedFile::believe(std::uint64_t from, std::uint64_t to)
{
    for (Turn& turn : turns_)
        turn.believed = turn.believed || (from <= turn.change && turn.change < to);
}

std::uint64_t CachedFile::written_back(std::uint64_t more) const
{
    std::uint64_t changes = aged_ + more;
    for (Turn const& turn : turns_)
        if (turn.kind == Turn::Kind::replacement && !turn.believed)
            return std::min(changes, turn.change);
    return changes;
}

void CachedFile::append_durable(Extent const& extent, Backend* backend, FileName const& name)
{
    // Its blob is old by now, and in no cache.
    durable_bytes_ += may_be_torn_ || trouble_ ? extent.blob->size() : extent.valid;
    durable_valid_ += extent.valid;
    ++durable_extents_;
    if (backend != nullptr)
        backend->append(name, extent);
}

// Where the file is called what it is after the `index`-th of the turns.
std::string_view CachedFile::path_after(std::size_t index) const
{
    for (std::size_t i = index + 1; i < turns_.size(); ++i)
        if (turns_[i].kind == Turn::Kind::renaming)
            return turns_[i].was;
    return path_;
}

void CachedFile::turn_durable(std::size_t index, Backend* backend, FileName& name)
{
    Turn const& turn = turns_[index];
    if (turn.kind == Turn::Kind::renaming) {
        std::string_view const path = path_after(index);
        if (backend != nullptr)
            backend->rename(name, path);
        name.path = path;
        return;
    }
    if (turn.kind == Turn::Kind::cut) {
        for (Extent const& extent : turn.removed.one_by_one()) {
            durable_bytes_ -= extent.blob->size();
            durable_valid_ -= extent.valid;
        }
        while (!flaws().empty() && flaws().back().extent >= turn.kept) {
            durable_valid_ += turn.removed[flaws().back().extent - turn.kept].valid;
            durable_valid_ -= flaws().back().is.valid;
            trouble_->flaws.pop_back();
        }
        durable_extents_ = turn.kept;
        if (backend != nullptr)
            backend->truncate(name, turn.kept, durable_bytes_);
        return;
    }
    if (trouble_)
        trouble_->flaws.clear();
    durable_extents_ = 0;
    durable_bytes_ = 0;
    durable_valid_ = 0;
    if (turn.kind == Turn::Kind::removal) {
        if (backend != nullptr)
            backend->remove(name);
        return;
    }
    Extent const& content = extent_of(turn.change, 0);
    durable_extents_ = 1;
    durable_bytes_ = content.blob->size();
    durable_valid_ = content.valid;
    if (backend != nullptr)
        backend->replace(name, content);
}

// The journal numbers anew what was before a turn (commit), so marks from then tell nothing.
void CachedFile::skip_durable_to(Mark mark)
{
    if (mark.changes <= durable_ || mark.changes < appends_from_ || !turns_.empty() || trouble_ ||
        may_be_torn_)
        return;
    durable_extents_ += static_cast<std::size_t>(mark.changes - durable_);
    durable_ = mark.changes;
    durable_bytes_ = durable_valid_ = mark.size;
}

void CachedFile::make_durable(std::uint64_t changes, Backend* backend, FileName name)
{
    if (changes <= durable_)
        return;
    std::uint64_t change = durable_;
    durable_ = changes;
    if (turns_.empty() && lost().empty()) {
        for (; change < changes; ++change) {
            append_durable(extents_[durable_extents_], backend, name);
            extents_.let_go(durable_extents_ < extents_.put_away() ? 1 : 0);
        }
        return;
    }
    // What comes before a replacement or a removal never needs to reach the disk.
    std::size_t next = 0;
    for (std::size_t i = 0; i < turns_.size() && turns_[i].change < changes; ++i) {
        if (turns_[i].kind == Turn::Kind::removal || turns_[i].kind == Turn::Kind::replacement) {
            next = i;
            change = turns_[i].change;
        }
    }
    for (std::size_t i = 0; i < next; ++i)
        if (turns_[i].kind == Turn::Kind::renaming)
            turn_durable(i, backend, name);
    for (; change < changes; ++change) {
        if (next < turns_.size() && turns_[next].change == change) {
            turn_durable(next, backend, name);
            ++next;
            continue;
        }
        Extent extent = extent_of(change, durable_extents_);
        if (is_lost(change)) {
            extent.valid = 0;
            trouble_->flaws.push_back({durable_extents_, extent});
        }
        append_durable(extent, backend, name);
    }
    turns_.erase(turns_.begin(), turns_.begin() + static_cast<std::ptrdiff_t>(next));
    if (turns_.empty())
        turns_ = std::vector<Turn>();  // Most files have one turn in their life.
    while (!lost().empty() && lost().front().to <= durable_)
        trouble_->lost.erase(trouble_->lost.begin());
}

void CachedFile::commit(std::uint64_t change, Backend* backend, FileName name)
{
    if (change < durable_ || !lost().empty())
        return;
    std::size_t least = durable_extents_;
    std::size_t turn = 0;
    for (; turn < turns_.size() && turns_[turn].change != change; ++turn) {
        if (turns_[turn].kind == Turn::Kind::removal ||
            turns_[turn].kind == Turn::Kind::replacement)
            return;  // A replacement before it has yet to be renamed.
        least = std::min(least, turns_[turn].kept);
    }
    ENSURE(turn < turns_.size(), "every file operation that is not yet durable must be tracked");
    if (turns_[turn].kind == Turn::Kind::removal || turns_[turn].kind == Turn::Kind::replacement) {
        make_durable(change + 1, backend, name);
        return;
    }
    std::size_t const kept = turns_[turn].kept;
    least = std::min(least, kept);
    // What was durable and is no more, with the first cut that took it away.
    for (std::size_t at = least; at < durable_extents_; ++at) {
        auto const cut = std::find_if(turns_.begin(), turns_.end(),
                                      [at](Turn const& one) { return one.kept <= at; });
        Extent const& extent = cut->removed[at - cut->kept];
        Flaw const* const flaw = flaw_at(at);
        durable_bytes_ -= extent.blob->size();
        durable_valid_ -= flaw != nullptr ? flaw->is.valid : extent.valid;
    }
    while (!flaws().empty() && flaws().back().extent >= least)
        trouble_->flaws.pop_back();
    if (least < durable_extents_ && backend != nullptr)
        backend->truncate(name, least, durable_bytes_);
    durable_extents_ = least;
    durable_ = change + 1 - (kept - least);
    for (std::size_t i = 0; i <= turn; ++i)
        if (turns_[i].kind == Turn::Kind::renaming)
            turn_durable(i, backend, name);
    turns_.erase(turns_.begin(), turns_.begin() + static_cast<std::ptrdiff_t>(turn) + 1);
}

// What the page cache shows of a durable extent, or showed before it was taken away.
Extent& CachedFile::shown_durable(std::size_t position)
{
    for (Turn& turn : turns_)
        if (turn.kept <= position)
            return turn.removed.change(position - turn.kept);
    return extents_.change(position);
}

CachedFile::Flaw const* CachedFile::flaw_at(std::size_t position) const
{
    for (Flaw const& flaw : flaws())
        if (flaw.extent == position)
            return &flaw;
    return nullptr;
}

void CachedFile::rot(std::size_t position, std::uint64_t bit, bool hidden, Backend* backend,
                     FileName const& name)
{
    ENSURE(position < durable_extents_, "only durable data may be corrupted");
    Extent& shown = shown_durable(position);
    Flaw const* const flaw = flaw_at(position);
    Extent const before = flaw != nullptr ? flaw->is : shown;
    Extent const after = with_rotten_bit(before, bit);
    durable_valid_ -= before.valid - after.valid;
    // A flaw is there because the page cache has something better: it stays that way.
    may_be_torn_ = true;
    std::vector<Flaw>& all = trouble_.get().flaws;
    if (flaw != nullptr) {
        all[static_cast<std::size_t>(flaw - all.data())].is = after;
    } else if (hidden) {
        auto const at = std::find_if(all.begin(), all.end(),
                                     [position](Flaw const& one) { return one.extent > position; });
        all.insert(at, {position, after});
    } else {
        shown = after;
    }
    if (backend == nullptr)
        return;
    // The backend knows appends and cuts.
    std::vector<Extent> const now = durable_extents();
    std::uint64_t bytes = 0;
    for (std::size_t i = 0; i < position; ++i)
        bytes += now[i].blob->size();
    backend->truncate(name, position, bytes);
    for (std::size_t i = position; i < now.size(); ++i)
        backend->append(name, now[i]);
}

// -- Power loss -----------------------------------------------------------------------------------

// Takes back every change that is not durable.
void CachedFile::undo_to_durable(LongList<Extent>& extents) const
{
    for (auto turn = turns_.rbegin(); turn != turns_.rend(); ++turn) {
        extents.truncate(turn->kept);
        for (Extent const& extent : turn->removed.one_by_one())
            extents.push_back(extent);
    }
    extents.truncate(durable_extents_);
    for (Flaw const& flaw : flaws())
        extents.change(flaw.extent) = flaw.is;
}

std::vector<Extent> CachedFile::durable_extents() const
{
    LongList<Extent> extents = extents_;
    undo_to_durable(extents);
    return extents;
}

std::uint64_t CachedFile::tearable(std::uint64_t changes) const
{
    if (changes <= durable_)
        return 0;
    std::uint64_t const last = changes - 1;
    for (Turn const& turn : turns_)
        if (turn.change == last)
            return 0;
    return is_lost(last) ? 0 : extent_of(last, extents_before(last)).blob->size();
}

CachedFile::Loss CachedFile::lose_power(std::uint64_t changes, std::uint64_t torn, Backend* backend,
                                        FileName const& name)
{
    if (durable_ == changes_ && flaws().empty()) {
        changes_ = taken_ = aged_ = durable_ = appends_from_ = 0;
        return {durable_valid_, 0, 0};
    }
    LongList<Extent> const shown = extents_;
    std::size_t untouched = shown.size();  // So many are what they were, if they are still there.
    for (Turn const& turn : turns_)
        untouched = std::min(untouched, turn.kept);
    if (torn == 0) {
        make_durable(changes, backend, name);
    } else {
        ENSURE(torn <= tearable(changes), "only the last unflushed append may be torn");
        make_durable(changes - 1, backend, name);
        Extent last = extent_of(changes - 1, durable_extents_);
        last.valid -= torn;
        may_be_torn_ = true;
        append_durable(last, backend, {name.host, name.file, durable_path()});
        durable_ = changes;
    }
    path_ = std::string(durable_path());
    for (Turn const& turn : turns_)
        exists_ = exists_ || turn.kind == Turn::Kind::removal;
    undo_to_durable(extents_);
    if (torn != 0)
        extents_.change(extents_.size() - 1).valid -= torn;
    may_be_torn_ = may_be_torn_ || !flaws().empty();
    turns_.clear();
    trouble_ = {};
    size_ = durable_bytes_;
    changes_ = taken_ = aged_ = durable_ = appends_from_ = 0;
    ENSURE(bytes_of(extents_) == size_, "all data that remains after a power loss must be durable");

    Loss loss{durable_valid_, 0, 0};
    LongList<Extent>::Reader before(shown);
    LongList<Extent>::Reader after(extents_);
    for (std::size_t i = 0; i < std::max(before.size(), after.size()); ++i) {
        std::uint64_t const had = i < before.size() ? before[i].valid : 0;
        std::uint64_t const has = i < after.size() ? after[i].valid : 0;
        bool const same = i < before.size() && i < after.size() &&
                          (i < untouched ||
                           same_content(*as_written(before[i].blob), *as_written(after[i].blob)));
        loss.lost += same ? had - std::min(had, has) : had;
        loss.restored += same ? has - std::min(had, has) : has;
    }
    return loss;
}

}  // namespace odradek::sim
