#include "model/kafka/share/coordinator/state_store.h"

#include <algorithm>
#include <cstddef>
#include <queue>
#include <tuple>
#include <utility>

namespace odradek::kafka::share {

std::vector<ShareStateBatch> combine_batches(std::vector<ShareStateBatch> stored,
                                             std::vector<ShareStateBatch> const& added,
                                             Offset start)
{
    stored.insert(stored.end(), added.begin(), added.end());
    std::stable_sort(stored.begin(), stored.end(),
                     [](auto const& a, auto const& b) { return a.first < b.first; });
    // Sweeps the offsets with a heap of the ranges that have begun, the winner on top.
    std::priority_queue<std::tuple<std::int16_t, RecordState, Offset>> open;
    std::vector<ShareStateBatch> result;
    Offset from = start;
    for (std::size_t next = 0; next < stored.size() || !open.empty();) {
        if (open.empty())
            from = std::max(from, stored[next].first);
        for (; next < stored.size() && stored[next].first <= from; ++next)
            open.emplace(stored[next].delivery_count, stored[next].state, stored[next].last);
        auto [count, state, last] = open.top();
        if (last < from) {
            open.pop();
            continue;
        }
        if (next < stored.size())
            last = std::min(last, stored[next].first - 1);
        if (!result.empty() && result.back().last + 1 == from && result.back().state == state &&
            result.back().delivery_count == count)
            result.back().last = last;
        else
            result.push_back({from, last, state, count});
        from = last + 1;
    }
    return result;
}

void StateStore::apply(CoordinatorRecord const& record, Offset offset)
{
    StateRecord const* const value = state_value_of(record);
    if (value == nullptr) {
        states_.erase(state_key_of(record));
        last_tombstone_ = offset;
        return;
    }
    // In a pruned log, a key can begin with updates. A snapshot or a tombstone then follows.
    StoredState& stored = states_[state_key_of(record)];
    stored.last_offset = offset;
    stored.leader_fence = std::max(stored.leader_fence, value->state.leader_epoch);
    if (value->is_snapshot) {
        stored.merged = *value;
        stored.snapshot_offset = offset;
        if (stored.updates >= updates_per_snapshot_)
            stored.updates = 0;
        return;
    }
    ++stored.updates;
    ShareState& state = stored.merged.state;
    state.leader_epoch = value->state.leader_epoch;
    state.start = value->state.start;
    state.delivery_complete_count = value->state.delivery_complete_count;
    state.batches = combine_batches(std::move(state.batches), value->state.batches, state.start);
}

void StateStore::apply(RecordBatch const& batch, Offset end)
{
    Offset offset = end - batch.record_count;
    for_each_coordinator_record(batch, [&](CoordinatorRecord const& record) {
        apply(record, offset);
        offset += 1;
    });
}

StoredState const* StateStore::find(SharePartitionKey const& key) const
{
    auto const found = states_.find(key);
    return found == states_.end() ? nullptr : &found->second;
}

Offset StateStore::redundant_before() const
{
    Offset oldest = states_.empty() ? last_tombstone_ : Offset{INT64_MAX};
    for (auto const& [key, stored] : states_)
        oldest = std::min(oldest, stored.snapshot_offset);
    return oldest;
}

}  // namespace odradek::kafka::share
