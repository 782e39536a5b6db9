// A list that grows with what a run writes: batches of a log, extents of a file, what a judge knows
// of each. While it is short it is a std::vector. Of a long one all but the last items are packed
// and put away (shelf.h), so a run's memory hardly grows with its records. Nothing is lost or
// summed up: an older item is unpacked when somebody looks at it.
//
// As of a vector, a reference lasts until the list is changed; here also until let_go(). An item
// that comes back is equal to what was put away, but a blob in it is not the same object.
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
    // Of each item of another list the one blob that it has. What is packed of them stays so.
    template <class Item>
    static LongList blobs_of(LongList<Item> const& items, T Item::*blob)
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

    // -- Looking. What is unpacked for it stays so until let_go(), or until the list has grown.
    std::size_t size() const { return std::size_t{older_count_} + recent_count_; }
    bool empty() const { return recent_.empty(); }
    T const& operator[](std::size_t index) const
    {
        std::size_t const older = put_away();
        return index >= older ? recent(index - older) : look_back(index, false);
    }
    T const& front() const { return (*this)[0]; }
    T const& back() const { return recent_.back(); }
    const_iterator begin() const { return {this, 0}; }
    const_iterator end() const { return {this, size()}; }
    // For a walk over all, which leaves nothing unpacked: `for (T const& item : list.one_by_one())`
    Reader one_by_one() const { return Reader(*this); }
    // No reference to an item is in use: of what was unpacked so many packs stay, the last ones.
    void let_go(std::size_t packs) const
    {
        if (older_ && older_->open_packs() > packs)
            older_->close_all_but(packs);
    }
    // So many of the first items are packed.
    std::size_t put_away() const { return older_count_; }
    // So many of the first items of both are known to be equal without a look; more may be.
    std::size_t packed_alike(LongList const& other) const
    {
        return older_ && other.older_ ? older_->packed_alike(*other.older_) : 0;
    }
    // Both are seen to be equal with nothing unpacked; others may be equal, too.
    bool is_copy_of(LongList const& other) const
    {
        return older_count_ == other.older_count_ && recent_ == other.recent_ &&
               (older_count_ == 0 || older_->is_copy_of(*other.older_));
    }

    // -- Changing
    T& change(std::size_t index)
    {
        std::size_t const older = put_away();
        return index >= older ? const_cast<T&>(recent(index - older)) : look_back(index, true);
    }
    // `needed`: so many of the last items are looked at again soon, and better not put away.
    void push_back(T item, std::size_t needed = 0)
    {
        make_room(needed);
        append(std::move(item));
    }
    T& insert(std::size_t index, T item)
    {
        make_room(0);
        if (index == size())
            return append(std::move(item));
        T& inserted = *recent_.insert(reopen(index), std::move(item));
        ++recent_count_;
        return inserted;
    }
    void pop_back() { truncate(size() - 1); }
    // Only the first `count` stay.
    void truncate(std::size_t count) { replace(count, size(), {}); }
    void clear() { *this = {}; }
    // In place of those from `first` to before `last`.
    void replace(std::size_t first, std::size_t last, std::vector<T> const& items)
    {
        reopen(first == 0 ? 0 : first - 1);  // The last item is never put away.
        auto const from = reopen(first);
        auto const at = recent_.erase(from, from + static_cast<std::ptrdiff_t>(last - first));
        recent_.insert(at, items.begin(), items.end());
        count();
    }
    // Those from `first` on are taken out.
    LongList split(std::size_t first)
    {
        if (first == 0)
            return std::exchange(*this, {});
        auto const from = reopen(first);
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
    [[gnu::noinline]] T& look_back(std::size_t index, bool changes) const
    {
        return older_->at(index, changes);
    }
    [[gnu::always_inline]] T& append(T&& item)
    {
        T& appended = recent_.emplace_back(std::move(item));
        ++recent_count_;
        // Hundreds of lists grow in turn: more than a processor follows by itself.
        std::size_t const ahead = recent_count_ + 64 / sizeof(T);
        __builtin_prefetch(recent_.data() + std::min(ahead, recent_.capacity()), 1);
        return appended;
    }
    void make_room(std::size_t needed)
    {
        if (recent_count_ < (older_ ? shelving.pack_size() : shelving.long_list))
            return;
        std::size_t const pack = older_.get().pack_size();
        // Few stay: the younger the others are, the more of them is still in a cache.
        std::size_t const left = std::clamp(needed, pack / 8 + 1, 16 * pack);
        if (recent_.size() >= left + pack)
            put_older_away(left);
    }
    void put_older_away(std::size_t left)
    {
        older_->take_from(recent_, left);
        count();
        if (recent_.capacity() >= 3 * (left + older_->pack_size()))
            recent_.shrink_to_fit();
    }
    // That item and all behind it are at hand.
    typename std::vector<T>::iterator reopen(std::size_t index)
    {
        if (index < put_away()) {
            older_->give_back(index, recent_);
            count();
        }
        return recent_.begin() + static_cast<std::ptrdiff_t>(index - put_away());
    }

    // The sizes of the two below, which nearly every look needs and would have to work out.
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

// Unpacks for itself, each item over the one before: what it shows, and what that points at, lasts
// until it is asked for another. A copy of an item stays. The list is not changed meanwhile.
template <class T>
class LongList<T>::Reader {
public:
    struct Place {
        Reader* reader;
        std::size_t index;

        T const& operator*() const { return (*reader)[index]; }
        void operator++() { ++index; }
        bool operator==(Place const&) const = default;
    };

    explicit Reader(LongList const& list) : list_(list), older_(list.put_away()) {}

    std::size_t size() const { return list_.size(); }
    T const& operator[](std::size_t index)
    {
        if (index >= older_)
            return list_.recent(index - older_);
        if (index != shown_)
            read(index);
        return item_;
    }
    Place begin() { return {this, 0}; }
    Place end() { return {this, size()}; }

private:
    void read(std::size_t index)
    {
        OlderItems<T> const& older = *list_.older_;
        shown_ = index;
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
    std::size_t shown_{SIZE_MAX};
    std::optional<ItemUnpacker> unpacker_;
    std::size_t next_{0};  // That the unpacker tells.
};

}  // namespace odradek::sim
