#include "sim/disk/page_cache.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "sim/network/link.h"
#include "sim/wide.h"

namespace odradek::sim {

namespace {

constexpr std::uint64_t piece = 131'072;  // Linux's read-ahead size in bytes.
constexpr Duration write_merge_window{10'000'000};

std::uint64_t bytes_transferred_in(Duration time, std::uint64_t bandwidth)
{
    if (bandwidth == 0)
        return std::numeric_limits<std::uint64_t>::max();
    return static_cast<std::uint64_t>(static_cast<UnsignedWide>(time.ns) * bandwidth /
                                      1'000'000'000);
}

}  // namespace

PageCache::PageCache(PageCacheRules const& rules)
    : rules_(rules),
      background_(rules.memory / 100 * rules.dirty_background_ratio),
      limit_(std::max(rules.memory / 100 * rules.dirty_ratio, background_)),
      inserted_bytes_(rules.memory + 1)
{
}

void PageCache::write_back(Instant now, Instant busy, std::uint64_t bandwidth)
{
    Instant const idle_since = std::max(std::exchange(updated_at_, now), busy);
    if (written_.empty() || idle_since >= now)
        return;
    std::uint64_t budget = bytes_transferred_in(now - idle_since, bandwidth);
    while (!written_.empty()) {
        Written& oldest = written_.front();
        bool const is_old = oldest.first + rules_.dirty_expire <= now;
        std::uint64_t const excess = dirty() > background_ ? dirty() - background_ : 0;
        if ((!is_old && excess == 0) || oldest.last >= now)
            return;
        // Bytes that an explicit flush covers are charged to that flush.
        std::uint64_t const flushed = std::min(flushed_, oldest.bytes);
        std::uint64_t const left = oldest.bytes - flushed;
        std::uint64_t const transferred = std::min(budget, is_old ? left : std::min(left, excess));
        budget -= transferred;
        if (bandwidth != 0)
            write_back_time_ += sending_time(transferred, bandwidth);
        flushed_ -= flushed;
        oldest.bytes -= flushed + transferred;
        dirty_ -= flushed + transferred;
        if (oldest.bytes != 0)
            return;
        written_back_ = oldest.last;
        written_.pop();
    }
}

void PageCache::insert(FileId file, std::uint64_t from, std::uint64_t bytes)
{
    inserted_bytes_ += bytes;
    for (std::uint64_t at = from; at < from + bytes; at = (at / piece + 1) * piece)
        last_use(file, at) = inserted_bytes_;
}

Duration PageCache::write(Instant now, FileId file, std::uint64_t from, std::uint64_t bytes,
                          std::uint64_t bandwidth)
{
    if (bytes == 0)
        return {};
    insert(file, from, bytes);
    dirty_ += bytes;
    if (!written_.empty() && written_.back().first + write_merge_window > now) {
        written_.back().last = now;
        written_.back().bytes += bytes;
    } else {
        written_.push({now, now, bytes});
    }
    // Linux throttles writers above the midpoint of the two thresholds.
    std::uint64_t const throttle_threshold = background_ + (limit_ - background_) / 2;
    if (bandwidth == 0 || dirty() <= throttle_threshold)
        return {};
    std::uint64_t const excess = dirty() > limit_ ? dirty() - limit_ : 0;
    blocked_until_ = std::max(std::max(blocked_until_, now) + sending_time(bytes, bandwidth),
                              now + sending_time(excess, bandwidth));
    return blocked_until_ - now;
}

void PageCache::flush(std::uint64_t bytes) { flushed_ = std::min(flushed_ + bytes, dirty_); }

std::uint64_t PageCache::read(FileId file, std::uint64_t from, std::uint64_t bytes)
{
    std::uint64_t missing = 0;
    for (std::uint64_t at = from; at < from + bytes; at = (at / piece + 1) * piece) {
        std::uint64_t& last_used = last_use(file, at);
        // Approximates LRU: a piece is evicted once `memory` bytes have entered since its last use.
        if (inserted_bytes_ - last_used > rules_.memory) {
            missing += piece;
            inserted_bytes_ += piece;
        }
        last_used = inserted_bytes_;
    }
    return missing;
}

std::uint64_t& PageCache::last_use(FileId file, std::uint64_t byte)
{
    if (file.value >= pieces_.size())
        pieces_.resize(file.value + std::size_t{1});
    std::vector<std::uint64_t>& pieces = pieces_[file.value];
    if (byte / piece >= pieces.size())
        pieces.resize(byte / piece + 1);
    return pieces[byte / piece];
}

void PageCache::lose_power()
{
    written_.clear();
    dirty_ = flushed_ = 0;
    pieces_.clear();
}

}  // namespace odradek::sim
