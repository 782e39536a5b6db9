#include "model/check/groups/seeks.h"

#include <algorithm>
#include <utility>

namespace odradek::kafka::check {

auto Seeks::on_move(PositionMoved const& moved, std::int64_t committed) -> std::optional<Move>
{
    if (moved.truncated)
        return std::nullopt;
    Seek seek{moved.client, Move{moved.from.value, moved.to.value}};
    if (auto const replaced = std::ranges::find(awaiting_reset_, moved.client, &Seek::client);
        replaced != awaiting_reset_.end()) {
        if (moved.from == no_offset)
            seek.move.from = replaced->move.from;
        awaiting_reset_.erase(replaced);
    }
    if (seek.move.from < 0)
        seek.move.from = std::max<std::int64_t>(committed, 0);
    seek.highest_commit = std::max(seek.move.from, committed);
    if (first_unused_ < seeks_.size())
        seek.highest_commit = std::max(seek.highest_commit, seeks_.back().highest_commit);
    if (seek.move.to >= 0)
        return seeks_.emplace_back(std::move(seek)).move;
    awaiting_reset_.push_back(std::move(seek));
    return std::nullopt;
}

auto Seeks::on_reset(OffsetReset const& reset) -> std::optional<Move>
{
    auto const seek = std::ranges::find(awaiting_reset_, reset.client, &Seek::client);
    if (reset.reason != words::ResetReason::seeks_there || seek == awaiting_reset_.end())
        return std::nullopt;
    seek->move.to = reset.to.value;
    seeks_.push_back(std::move(*seek));
    awaiting_reset_.erase(seek);
    return seeks_.back().move;
}

auto Seeks::take_overshoot(OffsetReset const& reset) -> std::optional<Move>
{
    if (reset.reason != words::ResetReason::out_of_range || seeks_.empty() ||
        seeks_.back().move.to <= std::max(reset.to.value, seeks_.back().move.from))
        return std::nullopt;
    Move const move = seeks_.back().move;
    overshoots_.add(move.to, move.to + 1);
    // The repeats after such a reset are those of auto.offset.reset, so it permits none.
    seeks_.push_back({reset.client, Move{reset.to.value, reset.to.value}, move.to});
    return move;
}

bool Seeks::take_rewind(Move commits, std::optional<std::uint32_t> client)
{
    for (std::size_t i = first_unused_; i < seeks_.size(); ++i) {
        Seek const& seek = seeks_[i];
        if (commits.to < seek.move.to || commits.from > seek.highest_commit ||
            client.value_or(seek.client) != seek.client)
            continue;
        first_unused_ = i + 1;
        rewound_from_ = std::max(rewound_from_, seek.highest_commit);
        return true;
    }
    return false;
}

bool Seeks::take_repeat(std::int64_t offset)
{
    return std::ranges::any_of(seeks_, [&](Seek& seek) {
        return seek.move.to <= offset && offset < seek.move.from &&
               seek.repeated.add(offset, offset + 1) == 0;
    });
}

}  // namespace odradek::kafka::check
