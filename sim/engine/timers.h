// The timers of one process. Arming again only moves the deadline: the event already in the agenda
// is kept when it comes early enough and is put back when it comes, so a deadline that is pushed
// away again and again costs nothing.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/containers/numbered.h"
#include "sim/engine/node.h"
#include "sim/time.h"

namespace odradek::sim {

class Timers {
public:
    struct alignas(32) Slot {
        Timer timer;
        bool armed{false};
        bool pending{false};  // An event with this generation is in the agenda ...
        std::uint32_t generation{0};
        Instant scheduled;  // ... for this moment of world time.
        Instant deadline;   // On the process's own clock.
    };

    // The slot of a timer, made if it is new. Slots keep their number.
    std::uint32_t slot_of(Timer timer)
    {
        std::uint32_t const slot = find(timer);
        return slot != none ? slot : add(timer);
    }
    void cancel(Timer timer)
    {
        if (std::uint32_t const slot = find(timer); slot != none)
            slots_[slot].armed = false;
    }
    Slot& operator[](std::uint32_t slot) { return slots_[slot]; }
    Slot const& operator[](std::uint32_t slot) const { return slots_[slot]; }
    std::size_t size() const { return slots_.size(); }
    // The process is gone: no event of it counts any more.
    void forget_all()
    {
        for (Slot& slot : slots_) {
            slot.armed = false;
            slot.pending = false;
            ++slot.generation;
        }
    }

private:
    static constexpr std::uint32_t none = UINT32_MAX;
    static constexpr std::size_t hints = 32;

    static std::size_t hint_of(Timer timer) { return (timer.kind + 11 * timer.index) % hints; }

    // Where its slot is named, or the empty place where it would be.
    std::size_t place_of(Timer timer) const
    {
        std::uint32_t const* const index = index_.data();
        std::uint64_t const key = std::uint64_t{timer.kind} << 32 | timer.index;
        auto at = static_cast<std::size_t>(key * 0x9e3779b97f4a7c15 >> shift_);
        while (index[at] != none && slots_[index[at]].timer != timer)
            at = (at + 1) & (index_.size() - 1);
        return at;
    }
    std::uint32_t find(Timer timer)
    {
        std::uint8_t& hint = found_at_[hint_of(timer)];
        if (hint < slots_.size() && slots_[hint].timer == timer)
            return hint;
        std::uint32_t const slot = *(index_.data() + place_of(timer));
        hint = static_cast<std::uint8_t>(slot);
        return slot;
    }
    std::uint32_t add(Timer timer)
    {
        auto const added = static_cast<std::uint32_t>(slots_.size());
        if (added == index_.size() / 2) {
            index_.assign(index_.size() * 2, none);
            --shift_;
            for (std::uint32_t slot = 0; slot < added; ++slot)
                index_[place_of(slots_[slot].timer)] = slot;
        }
        index_[place_of(timer)] = added;
        slots_.add().timer = timer;
        return added;
    }

    Numbered<Slot> slots_;
    std::array<std::uint8_t, hints> found_at_{};  // Last time. It saves a look at other memory.
    // Open addressing, a power of two, at most half full; looked up in, never walked in order.
    std::vector<std::uint32_t> index_ = std::vector<std::uint32_t>(16, none);
    unsigned shift_{64 - 4};  // Leaves of a hash as many bits as a place has.
};

}  // namespace odradek::sim
