// The packed part of a LongList (long_list.h). All packs have the same number of items. A pack is
// "open" while its unpacked items are cached.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <span>
#include <vector>

#include "sim/containers/packed_items.h"
#include "sim/containers/rare.h"
#include "sim/containers/shelf.h"

namespace odradek::sim {

template <class T>
class OlderItems {
public:
    std::size_t size() const { return size_; }
    std::size_t pack_size() const { return std::size_t{1} << bits_; }
    std::size_t open_packs() const { return open_.size(); }

    // Opens the item's pack. With `changes`, the pack is encoded again when it is closed.
    T& at(std::size_t index, bool changes)
    {
        Pack& pack = packs_[index >> bits_];
        if (!pack.open) {
            std::vector<T> items;
            items.reserve(pack_size());
            ItemUnpacker::unpack(pack.packed, pack_size(), items);
            pack.open.get().items = std::move(items);
            open_.push_back(index >> bits_);
        }
        pack.open->last_access = ++access_count_;
        pack.open->changed = pack.open->changed || changes;
        return pack.open->items[index & (pack_size() - 1)];
    }
    // Returns null if the item's pack is closed, and does not open it.
    T const* if_open(std::size_t index) const
    {
        Pack const& pack = packs_[index >> bits_];
        return pack.open ? &pack.open->items[index & (pack_size() - 1)] : nullptr;
    }
    // Positions `unpacker` at the start of the pack that contains `index`.
    void begin_pack(std::size_t index, std::optional<ItemUnpacker>& unpacker) const
    {
        unpacker.emplace(packs_[index >> bits_].packed);
    }
    // The number of leading items in closed packs that both lists share.
    std::size_t packed_alike(OlderItems const& other) const
    {
        auto const is_same = [](Pack const& a, Pack const& b) {
            return a.packed == b.packed && !a.open && !b.open;
        };
        auto const difference = std::mismatch(packs_.begin(), packs_.end(), other.packs_.begin(),
                                              other.packs_.end(), is_same);
        return static_cast<std::size_t>(difference.first - packs_.begin()) << bits_;
    }
    // May return false for equal contents.
    bool is_copy_of(OlderItems const& other) const
    {
        auto const is_same = [](Pack const& a, Pack const& b) {
            return !a.is_changed() && !b.is_changed() && a.packed.is_copy_of(b.packed);
        };
        return bits_ == other.bits_ && std::ranges::equal(packs_, other.packs_, is_same);
    }

    // Initializes an empty list of blobs with the packs of a list that has one blob per item, up to
    // the first modified pack.
    template <class Item>
    void share_blobs_of(OlderItems<Item> const& other)
    {
        bits_ = other.bits_;
        for (auto const& pack : other.packs_) {
            if (pack.is_changed())
                break;
            ENSURE(pack.packed.blobs && pack.packed.blobs->size() == pack_size(),
                   "a list that shares blobs must have one blob per item");
            packs_.push_back({{{}, pack.packed.blobs}, {}});
        }
        size_ = packs_.size() << bits_;
    }

    // Moves whole packs from the front of `items`, leaving at least `keep` items. Closes the packs
    // that have not been accessed since the previous call.
    void take_from(std::vector<T>& items, std::size_t keep)
    {
        close_before(access_count_at_take_ + 1);
        access_count_at_take_ = access_count_;
        std::size_t taken = 0;
        for (; items.size() - taken >= keep + pack_size(); taken += pack_size())
            packs_.push_back({packed({&items[taken], pack_size()}), {}});
        items.erase(items.begin(), items.begin() + static_cast<std::ptrdiff_t>(taken));
        size_ += taken;
    }
    // Moves the pack that contains `index`, and all later packs, to the front of `items`.
    void unpack_into(std::size_t index, std::vector<T>& items)
    {
        std::size_t const still_packed = index >> bits_ << bits_;
        std::vector<T> all;
        for (Pack const& stored : std::span(packs_).subspan(still_packed >> bits_))
            if (stored.open)
                all.insert(all.end(), stored.open->items.begin(), stored.open->items.end());
            else
                ItemUnpacker::unpack(stored.packed, pack_size(), all);
        all.insert(all.end(), std::make_move_iterator(items.begin()),
                   std::make_move_iterator(items.end()));
        items = std::move(all);
        packs_.resize(still_packed >> bits_);
        std::erase_if(open_, [this](std::size_t number) { return number >= packs_.size(); });
        size_ = still_packed;
    }
    // Keeps the `count` most recently used packs open.
    void close_all_but(std::size_t count)
    {
        std::sort(open_.begin(), open_.end(), [this](std::size_t a, std::size_t b) {
            return packs_[a].open->last_access > packs_[b].open->last_access;
        });
        close_before(packs_[open_[count]].open->last_access + 1);
    }

private:
    template <class Item>
    friend class OlderItems;

    struct Open {
        std::vector<T> items;
        std::uint64_t last_access{0};
        bool changed{false};
    };
    struct Pack {
        PackedItems packed;
        Rare<Open> open;

        bool is_changed() const { return open && open->changed; }
    };

    PackedItems packed(std::span<T const> items) const
    {
        return ItemPacker::pack(items, packs_.empty() ? PackedItems{} : packs_.back().packed);
    }
    void close_before(std::uint64_t access)
    {
        std::erase_if(open_, [&](std::size_t number) {
            Pack& stored = packs_[number];
            if (stored.open->last_access >= access)
                return false;
            if (stored.open->changed)
                stored.packed = packed(stored.open->items);
            stored.open = {};
            return true;
        });
    }

    std::size_t size_{0};
    unsigned bits_{shelving.pack_bits};
    std::vector<Pack> packs_;
    std::vector<std::size_t> open_;  // Indexes into `packs_`.
    std::uint64_t access_count_{0};
    std::uint64_t access_count_at_take_{0};  // The access count at the last take_from().
};

}  // namespace odradek::sim
