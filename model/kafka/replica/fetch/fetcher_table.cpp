#include "model/kafka/replica/fetch/fetcher_table.h"

#include <algorithm>
#include <utility>

#include "model/kafka/replica/partition.h"

namespace odradek::kafka {

void Fetcher::has_news(std::uint32_t part)
{
    if (!std::exchange(parts[part].news, true))
        news.push_back(part);
}

void Fetcher::hold_back(std::uint32_t part)
{
    if (!std::exchange(parts[part].delayed, true))
        delayed.push_back(part);
    has_news(part);
}

Fetcher* FetcherTable::find(BrokerId leader)
{
    auto const at =
        std::lower_bound(by_leader_.begin(), by_leader_.end(), leader,
                         [&](std::uint32_t i, BrokerId id) { return fetchers_[i].leader < id; });
    return at != by_leader_.end() && fetchers_[*at].leader == leader ? &fetchers_[*at] : nullptr;
}

Fetcher* FetcherTable::find(NodeId node)
{
    std::uint32_t const at = node.value < by_node_.size() ? by_node_[node.value] : none;
    return at != none ? &fetchers_[at] : nullptr;
}

std::uint32_t FetcherTable::fetcher_for(BrokerId leader, NodeId node)
{
    if (Fetcher const* known = find(leader))
        return static_cast<std::uint32_t>(known - fetchers_.data());
    std::uint32_t index{};
    if (free_.empty()) {
        index = static_cast<std::uint32_t>(fetchers_.size());
        fetchers_.emplace_back();
    } else {
        index = free_.back();
        free_.pop_back();
    }
    fetchers_[index].leader = leader;
    fetchers_[index].node = node;
    by_leader_.insert(
        std::lower_bound(by_leader_.begin(), by_leader_.end(), leader,
                         [&](std::uint32_t i, BrokerId id) { return fetchers_[i].leader < id; }),
        index);
    if (by_node_.size() <= node.value)
        by_node_.resize(node.value + std::size_t{1}, none);
    by_node_[node.value] = index;
    return index;
}

void FetcherTable::add(std::uint32_t slot, TopicPartition id, std::uint32_t fetcher_index)
{
    Fetcher& fetcher = fetchers_[fetcher_index];
    std::uint32_t part{};
    if (fetcher.free.empty()) {
        part = static_cast<std::uint32_t>(fetcher.parts.size());
        fetcher.parts.emplace_back();
    } else {
        part = fetcher.free.back();
        fetcher.free.pop_back();
    }
    fetcher.parts[part].id = id;
    fetcher.parts[part].slot = slot;
    fetcher.parts[part].turn = ++fetcher.turns;
    ++fetcher.size;
    by_slot_[slot] = {fetcher_index, part};
    fetcher.has_news(part);
}

void FetcherTable::drop(std::uint32_t slot)
{
    Index const place = std::exchange(by_slot_[slot], Index{});
    Fetcher& fetcher = fetchers_[place.fetcher];
    fetcher.gone.push_back(fetcher.parts[place.part].id);
    fetcher.parts[place.part].slot = PartitionTable::none;
    fetcher.free.push_back(place.part);
    --fetcher.size;
    touched_.push_back(place.fetcher);
}

void FetcherTable::place(ReplicaContext const& at, PartitionTable& partitions, std::uint32_t slot)
{
    if (by_slot_.size() <= slot)
        by_slot_.resize(slot + std::size_t{1});
    Partition* const partition = partitions.at(slot);
    FollowerRole* const role = partition != nullptr ? partition->follower_role() : nullptr;
    Index const previous = by_slot_[slot];
    if (previous.fetcher != none) {
        Fetcher& fetcher = fetchers_[previous.fetcher];
        if (role != nullptr && partition->id() == fetcher.parts[previous.part].id &&
            partition->leader() == fetcher.leader) {
            role->in_fetcher = true;
            fetcher.has_news(previous.part);  // The leader epoch may have changed.
            touched_.push_back(previous.fetcher);
            return;
        }
        drop(slot);
    }
    if (role == nullptr || partition->leader() == no_broker)
        return;
    BrokerEntry const* const entry = at.brokers.find(partition->leader());
    if (entry == nullptr) {
        unplaced_.push_back(slot);
        return;
    }
    std::uint32_t const fetcher = fetcher_for(partition->leader(), entry->node);
    add(slot, partition->id(), fetcher);
    role->in_fetcher = true;
    touched_.push_back(fetcher);
}

void FetcherTable::place_unplaced(ReplicaContext const& at, PartitionTable& partitions)
{
    for (std::uint32_t const slot : std::exchange(unplaced_, {}))
        if (slot < partitions.slots())
            place(at, partitions, slot);
}

FetcherTable::Place FetcherTable::find_slot(std::uint32_t slot)
{
    if (slot >= by_slot_.size() || by_slot_[slot].fetcher == none)
        return {};
    return {&fetchers_[by_slot_[slot].fetcher], by_slot_[slot].part};
}

void FetcherTable::sort_touched()
{
    std::sort(touched_.begin(), touched_.end(), [&](std::uint32_t a, std::uint32_t b) {
        return fetchers_[a].leader < fetchers_[b].leader;
    });
    touched_.erase(std::unique(touched_.begin(), touched_.end()), touched_.end());
}

void FetcherTable::remove(Fetcher& fetcher)
{
    auto const i = static_cast<std::uint32_t>(&fetcher - fetchers_.data());
    by_node_[fetcher.node.value] = none;
    std::erase(by_leader_, i);
    fetcher = {};
    free_.push_back(i);
}

}  // namespace odradek::kafka
