#include "model/analysis/history/evidence.h"

#include <algorithm>

namespace odradek::kafka::history {

Evidence::Evidence(History const& history)
    : known_(history.messages()), happened_(history.size()), logs_(history.keys() + 1)
{
    find_who(history);
    find_places(history);
    order_logs(history);
}

void Evidence::find_who(History const& history)
{
    for (OperationId id{0}; id.value < history.size(); id = id.next()) {
        Outcome const outcome = history[id].outcome;
        for (Touch const& send : history.sends(id)) {
            Known& known = known_[send.message.value];
            known.writer = id;
            known.acknowledged |= outcome == Outcome::ok;
            if (outcome == Outcome::fail)
                known.failed = id;
        }
        for (Touch const& poll : history.polls(id)) {
            Known& known = known_[poll.message.value];
            if (known.reader == no_operation)
                known.reader = id;
            known.read |= outcome == Outcome::ok;
        }
    }
    for (OperationId id{0}; id.value < history.size(); id = id.next()) {
        auto const sends = history.sends(id);
        happened_[id.value] = history[id].outcome == Outcome::ok ||
                              (history[id].outcome == Outcome::info &&
                               std::any_of(sends.begin(), sends.end(), [&](Touch const& send) {
                                   return is_read(send.message);
                               }));
    }
}

// Nearly every message is at one offset, however often it is mentioned: that one is kept by
// message, and only others are listed one by one.
void Evidence::find_places(History const& history)
{
    std::vector<Offset> first(history.messages(), no_offset);
    auto const know = [&](Touch const& touch) {
        Offset& known = first[touch.message.value];
        if (known == no_offset)
            known = touch.offset;
        else if (touch.offset != no_offset && touch.offset != known)
            places_.push_back({touch.offset, touch.message});
    };
    for (OperationId id{0}; id.value < history.size(); id = id.next()) {
        if (must_have_happened(id))
            for (Touch const& send : history.sends(id))
                know(send);
        for (Touch const& poll : history.polls(id))
            know(poll);
    }
    std::vector<Place> const others = std::move(places_);

    // Counted first, then put into the log of their key.
    auto const for_each = [&](auto&& visit) {
        for (MessageId id{0}; id.value < history.messages(); id = id.next())
            if (first[id.value] != no_offset)
                visit(Place{first[id.value], id});
        for (Place const& place : others)
            visit(place);
    };
    for_each([&](Place const& place) { ++logs_[history.key_of(place.message).value]; });
    std::uint32_t begin = 0;
    for (std::uint32_t& log : logs_)
        begin += std::exchange(log, begin);
    places_.assign(begin, {});
    std::vector<std::uint32_t> free = logs_;
    for_each(
        [&](Place const& place) { places_[free[history.key_of(place.message).value]++] = place; });
}

void Evidence::order_logs(History const& history)
{
    auto const is_before = [](Place const& a, Place const& b) {
        return a.offset != b.offset ? a.offset < b.offset : a.message < b.message;
    };
    auto const is_same = [](Place const& a, Place const& b) {
        return a.offset == b.offset && a.message == b.message;
    };
    std::vector<Place> kept;
    kept.reserve(places_.size());
    for (KeyId key{0}; key.value < history.keys(); key = key.next()) {
        auto const begin = places_.begin() + logs_[key.value];
        auto const end = places_.begin() + logs_[key.value + 1];
        if (!std::is_sorted(begin, end, is_before))
            std::sort(begin, end, is_before);
        logs_[key.value] = static_cast<std::uint32_t>(kept.size());
        orders_.push_back(static_cast<std::uint32_t>(order_.size()));
        std::unique_copy(begin, end, std::back_inserter(kept), is_same);

        std::int32_t index = 0;
        for (std::size_t at = logs_[key.value]; at < kept.size(); ++index) {
            MessageId chosen = kept[at].message;
            for (Offset const offset = kept[at].offset;
                 at < kept.size() && kept[at].offset == offset; ++at) {
                Known& known = known_[kept[at].message.value];
                kept[at].index = index;
                known.first = known.first < 0 ? index : known.first;
                known.last = index;
                if (known.read && !is_read(chosen))
                    chosen = kept[at].message;
            }
            order_.push_back(chosen);
            known_[chosen.value].index = index;
        }
    }
    logs_.back() = static_cast<std::uint32_t>(kept.size());
    orders_.push_back(static_cast<std::uint32_t>(order_.size()));
    places_ = std::move(kept);
    if (!history.drops_any())
        return;
    std::int32_t dropped = 0;
    for (MessageId const message : order_) {
        dropped_.push_back(dropped);
        dropped += history.is_dropped(message) ? 1 : 0;
    }
}

std::int32_t Evidence::distance(KeyId key, MessageId from, MessageId to) const
{
    std::int32_t const first = index(from);
    std::int32_t const second = index(to);
    if (first < 0 || second < 0)
        return 1;
    std::int32_t const distance = second - first;
    if (distance < 2 || dropped_.empty())
        return distance;
    std::size_t const begin = orders_[key.value];
    return distance - (dropped_[begin + static_cast<std::uint32_t>(second)] -
                       dropped_[begin + static_cast<std::uint32_t>(first) + 1]);
}

}  // namespace odradek::kafka::history
