// The replicas a broker hosts: dense, found by topic and partition number without a search; and
// those that it cannot serve, because their log directory is offline. Source:
// kafka.server.HostedPartition.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "model/base/messages/produce.h"
#include "model/kafka/log/log.h"
#include "model/kafka/replica/replica_context.h"
#include "model/kafka/replica/slot_index.h"
#include "sim/containers/numbered.h"
#include "sim/containers/rare.h"

namespace odradek::kafka {

class PartitionTable {
public:
    static constexpr std::uint32_t none = SlotIndex::none;

    PartitionTable();
    PartitionTable(PartitionTable const& other);
    PartitionTable(PartitionTable&& other) noexcept;
    PartitionTable& operator=(PartitionTable const& other);
    PartitionTable& operator=(PartitionTable&& other) noexcept;
    ~PartitionTable();

    // `none` when it is not hosted.
    std::uint32_t slot_of(TopicPartition partition) const { return index_.find(partition); }
    Partition* find(TopicPartition partition)
    {
        return const_cast<Partition*>(std::as_const(*this).find(partition));
    }
    Partition const* find(TopicPartition partition) const
    {
        std::uint32_t const slot = slot_of(partition);
        return slot == none ? nullptr : at(slot);
    }
    Log const* log(TopicPartition partition) const;  // Null when it is not hosted.
    std::size_t size() const { return slots_.size() - free_.size(); }
    // Slots are numbered from 0; one may be free.
    std::uint32_t slots() const { return static_cast<std::uint32_t>(slots_.size()); }
    Partition* at(std::uint32_t slot)
    {
        return const_cast<Partition*>(std::as_const(*this).at(slot));
    }
    Partition const* at(std::uint32_t slot) const
    {
        sim::Rare<Partition> const& hosted = slots_[slot];
        return hosted ? &*hosted : nullptr;
    }
    // Calls visit(TopicPartition) for each, by slot, and looks at none of them.
    template <class Visit>
    void for_each_id(Visit&& visit) const
    {
        for (TopicPartition const id : ids_)
            if (id.partition >= 0)
                visit(id);
    }
    std::vector<TopicPartition> ids_of(TopicId topic) const;  // Ascending.
    // The one whose log has that segment file, if any.
    std::uint32_t slot_of_file(sim::FileId file) const;

    std::uint32_t add(Partition partition);
    void remove(TopicPartition partition);

    // Copies in other log directories (model/kafka/replica/moves/).
    std::map<TopicPartition, Log> const& future_logs() const { return future_logs_; }
    std::map<TopicPartition, Log>& future_logs() { return future_logs_; }

    // -- Those whose directory is offline, or may be
    void set_offline(TopicPartition partition) { offline_.insert(partition); }
    bool is_offline(TopicPartition partition) const { return offline_.contains(partition); }
    void forget_offline(TopicPartition partition) { offline_.erase(partition); }
    void forget_offline(TopicId topic);
    // What is told of one that is not hosted, or not any more; `unknown`: if nobody leads it.
    Error why_missing(TopicPartition partition, std::optional<LeaderHint> const& leader,
                      Error unknown) const;

private:
    sim::Numbered<sim::Rare<Partition>> slots_;
    std::vector<TopicPartition> ids_;  // By slot; of a free one partition -1.
    std::vector<std::uint32_t> free_;
    SlotIndex index_;
    std::int32_t highest_partition_{0};  // Of any topic that was ever hosted.
    std::set<TopicPartition> offline_;
    std::map<TopicPartition, Log> future_logs_;
    // By file: where it was found last. Only a hint.
    mutable std::vector<std::uint32_t> slots_by_file_;
};

}  // namespace odradek::kafka
