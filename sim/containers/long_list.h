// A list for data that grows with a run, such as a log's batches, a file's extents or a checker's
// records of them. A short list is a vector. In a long list, all but the newest items are packed
// and moved to the spill store (shelf.h), so memory hardly grows with the number of records.
// Packing is lossless, and older items are unpacked on access.
//
// Any modification invalidates references, and so does let_go(). An unpacked item equals the
// original, but a blob in it is a different object.
#pragma once

#include <algorithm>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <iterator>
#include <optional>
#include <utility>
#include <vector>

#include "sim/containers/numbered.h"
#include "sim/containers/older_items.h"
#include "sim/containers/rare.h"
#include "sim/containers/shelf.h"
#include "sim/ensure.h"

namespace odradek::sim {

template <class T>
class LongList {
public:
    using value_type = T;
    class const_iterator;
    class Reader;

    LongList() = default;
    LongList(std::vector<T> items) : recent_(std::move(items)) { count(); }
    LongList(std::initializer_list<T> items) : recent_(items) { count(); }
    LongList(LongList const&) = default;
    LongList(LongList&& other) noexcept { swap(other); }
    LongList& operator=(LongList other) noexcept
    {
        swap(other);
        return *this;
    }
    ~LongList() = default;
    operator std::vector<T>() const { return {begin(), end()}; }
    // Builds a list of each item's single blob, sharing the existing packs without unpacking them.
    template <class Item>
    static LongList blobs_of(LongList<Item> const& items, T Item::* blob)
    {
        LongList list;
        if (items.older_)
            list.older_.get().share_blobs_of(*items.older_);
        list.count();
        auto reader = items.one_by_one();
        for (std::size_t index = list.put_away(); index < reader.size(); ++index)
            list.push_back(reader[index].*blob);
        return list;
    }

    // -- Access; unpacked items stay cached until let_go(), or until the list has grown
    std::size_t size() const { return std::size_t{older_count_} + recent_count_; }
    bool empty() const { return recent_.empty(); }
    T const& operator[](std::size_t index) const
    {
        std::size_t const older = put_away();
        return index >= older ? recent(index - older) : older_item(index, false);
    }
    T const& front() const { return (*this)[0]; }
    T const& back() const { return recent_.back(); }
    const_iterator begin() const { return {this, 0}; }
    const_iterator end() const { return {this, size()}; }
    // Iterates without caching unpacked items: `for (T const& item : list.one_by_one())`
    Reader one_by_one() const { return Reader(*this); }
    // Evicts all but the `packs` most recently used unpacked packs. Invalidates references.
    void let_go(std::size_t packs) const
    {
        if (older_ && older_->open_packs() > packs)
            older_->close_all_but(packs);
    }
    // The number of leading items that are packed.
    std::size_t put_away() const { return older_count_; }
    // A lower bound on the length of the common prefix, computed without unpacking.
    std::size_t packed_alike(LongList const& other) const
    {
        return older_ && other.older_ ? older_->packed_alike(*other.older_) : 0;
    }
    // Tests equality without unpacking. May return false for equal lists.
    bool is_copy_of(LongList const& other) const
    {
        return older_count_ == other.older_count_ && recent_ == other.recent_ &&
               (older_count_ == 0 || older_->is_copy_of(*other.older_));
    }

    // -- Modification
    T& change(std::size_t index)
    {
        std::size_t const older = put_away();
        return index >= older ? const_cast<T&>(recent(index - older)) : older_item(index, true);
    }
    // `needed` is the number of newest items that will be read soon and should stay unpacked.
    void push_back(T item, std::size_t needed = 0)
    {
        pack_if_needed(needed);
        append(std::move(item));
    }
    T& insert(std::size_t index, T item)
    {
        pack_if_needed(0);
        if (index == size())
            return append(std::move(item));
        T& inserted = *recent_.insert(unpack_from(index), std::move(item));
        ++recent_count_;
        return inserted;
    }
    void pop_back() { truncate(size() - 1); }
    // Keeps the first `count` items.
    void truncate(std::size_t count) { replace(count, size(), {}); }
    void clear() { *this = {}; }
    // Replaces the range [first, last).
    void replace(std::size_t first, std::size_t last, std::vector<T> const& items)
    {
        unpack_from(first == 0 ? 0 : first - 1);  // The last item is never packed.
        auto const from = unpack_from(first);
        auto const at = recent_.erase(from, from + static_cast<std::ptrdiff_t>(last - first));
        recent_.insert(at, items.begin(), items.end());
        count();
    }
    // Removes and returns the items from `first` on.
    LongList split(std::size_t first)
    {
        if (first == 0)
            return std::exchange(*this, {});
        auto const from = unpack_from(first);
        LongList rest(std::vector<T>(from, recent_.end()));
        truncate(first);
        return rest;
    }

    friend bool operator==(LongList const& a, LongList const& b)
    {
        return std::equal(a.begin(), a.end(), b.begin(), b.end());
    }

private:
    template <class Item>
    friend class LongList;

    void swap(LongList& other) noexcept
    {
        std::swap(older_count_, other.older_count_);
        std::swap(recent_count_, other.recent_count_);
        recent_.swap(other.recent_);
        std::swap(older_, other.older_);
    }
    void count()
    {
        std::size_t const older = older_ ? older_->size() : 0;
        ENSURE(older + recent_.size() <= INT32_MAX, "a list must have fewer than 2^31 items");
        older_count_ = static_cast<std::uint32_t>(older);
        recent_count_ = static_cast<std::uint32_t>(recent_.size());
    }
    [[gnu::always_inline]] T const& recent(std::size_t index) const
    {
        return *(recent_.data() + numbered(index, recent_count_));
    }
    [[gnu::noinline]] T& older_item(std::size_t index, bool changes) const
    {
        return older_->at(index, changes);
    }
    [[gnu::always_inline]] T& append(T&& item)
    {
        T& appended = recent_.emplace_back(std::move(item));
        ++recent_count_;
        // Hundreds of lists grow in turn, which is too many for the hardware prefetcher.
        std::size_t const ahead = recent_count_ + 64 / sizeof(T);
        __builtin_prefetch(recent_.data() + std::min(ahead, recent_.capacity()), 1);
        return appended;
    }
    void pack_if_needed(std::size_t needed)
    {
        if (recent_count_ < (older_ ? shelving.pack_size() : shelving.long_list))
            return;
        std::size_t const pack = older_.get().pack_size();
        // Pack early, while the items are likely to be in the CPU cache.
        std::size_t const keep = std::clamp(needed, pack / 8 + 1, 16 * pack);
        if (recent_.size() >= keep + pack)
            pack_older_items(keep);
    }
    void pack_older_items(std::size_t keep)
    {
        older_->take_from(recent_, keep);
        count();
        if (recent_.capacity() >= 3 * (keep + older_->pack_size()))
            recent_.shrink_to_fit();
    }
    // Moves the item at `index` and all later items into `recent_`.
    typename std::vector<T>::iterator unpack_from(std::size_t index)
    {
        if (index < put_away()) {
            older_->unpack_into(index, recent_);
            count();
        }
        return recent_.begin() + static_cast<std::ptrdiff_t>(index - put_away());
    }

    // The cached sizes of `older_` and `recent_`, which nearly every access needs.
    std::uint32_t older_count_{0};
    std::uint32_t recent_count_{0};
    std::vector<T> recent_;
    mutable Rare<OlderItems<T>> older_;
};

template <class T>
class LongList<T>::const_iterator {
public:
    using iterator_category = std::random_access_iterator_tag;
    using value_type = T;
    using difference_type = std::ptrdiff_t;
    using pointer = T const*;
    using reference = T const&;

    const_iterator() = default;
    const_iterator(LongList const* list, std::size_t index) : list_(list), index_(index) {}

    T const& operator*() const { return (*list_)[index_]; }
    T const* operator->() const { return &**this; }
    T const& operator[](difference_type steps) const { return *(*this + steps); }
    const_iterator& operator+=(difference_type steps)
    {
        index_ += static_cast<std::size_t>(steps);
        return *this;
    }
    const_iterator& operator-=(difference_type steps) { return *this += -steps; }
    const_iterator& operator++() { return *this += 1; }
    const_iterator& operator--() { return *this -= 1; }
    const_iterator operator++(int) { return std::exchange(*this, *this + 1); }
    const_iterator operator--(int) { return std::exchange(*this, *this - 1); }
    friend const_iterator operator+(const_iterator at, difference_type n) { return at += n; }
    friend const_iterator operator+(difference_type n, const_iterator at) { return at += n; }
    friend const_iterator operator-(const_iterator at, difference_type n) { return at -= n; }
    friend difference_type operator-(const_iterator a, const_iterator b)
    {
        return static_cast<difference_type>(a.index_ - b.index_);
    }
    friend bool operator==(const_iterator a, const_iterator b) { return a.index_ == b.index_; }
    friend auto operator<=>(const_iterator a, const_iterator b) { return a.index_ <=> b.index_; }

private:
    LongList const* list_{nullptr};
    std::size_t index_{0};
};

// Unpacks items into one private buffer. A returned reference, and any data that it points to, is
// valid until the next access; a copy of the item stays valid. The list must not change meanwhile.
template <class T>
class LongList<T>::Reader {
public:
    struct Iterator {
        Reader* reader;
        std::size_t index;

        T const& operator*() const { return (*reader)[index]; }
        void operator++() { ++index; }
        bool operator==(Iterator const&) const = default;
    };

    explicit Reader(LongList const& list) : list_(list), older_(list.put_away()) {}

    std::size_t size() const { return list_.size(); }
    T const& operator[](std::size_t index)
    {
        if (index >= older_)
            return list_.recent(index - older_);
        if (index != item_index_)
            read(index);
        return item_;
    }
    Iterator begin() { return {this, 0}; }
    Iterator end() { return {this, size()}; }

private:
    void read(std::size_t index)
    {
        OlderItems<T> const& older = *list_.older_;
        item_index_ = index;
        if (T const* const open = older.if_open(index)) {
            item_ = *open;
            return;
        }
        std::size_t const first = index & ~(older.pack_size() - 1);
        if (next_ <= first || next_ > index) {
            older.begin_pack(index, unpacker_);
            next_ = first;
        }
        for (; next_ <= index; ++next_)
            unpacker_->item(item_);
    }

    LongList const& list_;
    std::size_t older_;
    T item_{};
    std::size_t item_index_{SIZE_MAX};
    std::optional<ItemUnpacker> unpacker_;
    std::size_t next_{0};  // The index of the unpacker's next item.
};

}  // namespace odradek::sim
