// The groups and offsets of one partition of __consumer_offsets, including the effects of records
// that are not yet written. Source: org.apache.kafka.coordinator.group.{GroupCoordinatorShard,
// GroupMetadataManager}.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/base/record/record.h"
#include "model/kafka/group/classic_group.h"
#include "model/kafka/group/consumer_group.h"
#include "model/kafka/group/group_extension.h"
#include "model/kafka/group/offset_store.h"
#include "sim/containers/cloned.h"

namespace odradek::kafka {

class GroupShard {
public:
    std::map<std::string, ClassicGroup> groups;
    std::map<std::string, ConsumerGroup> consumer_groups;  // KIP-848
    OffsetStore offsets;      // Includes unreplicated and unwritten commits.
    OffsetStore replicated;   // Only replicated commits.
    std::uint64_t loaded{0};  // The number of batches that were loaded from the log.
    bool latest_wins{true};   // Of two commits, the later one in the log wins (KAFKA-5247).
    // Null without share groups. for_each() omits them, because they have no committed offsets.
    sim::Cloned<ShardExtension> share;

    // -- Groups of any type
    // Returns null for an unknown group.
    Group* any(std::string const& group);
    template <class Visit>
    void for_each(Visit&& visit) const
    {
        for (auto const& [id, group] : groups)
            visit(group);
        for (auto const& [id, group] : consumer_groups)
            visit(group);
    }
    std::size_t entries() const;  // The number of groups and committed offsets.

    // -- Groups of one type
    ClassicGroup* find(std::string const& group);
    ConsumerGroup* find_consumer(std::string const& group);
    Group* find_share(std::string const& group) { return share ? share->find(group) : nullptr; }

    // Applies a batch from the log. `position` is its ordinal number, and must increase.
    void replay(RecordBatch const& batch, std::uint64_t position);
    void replay_offsets(OffsetStore& to, RecordBatch const& batch, std::uint64_t position) const;
    // Applies a new record, which will be written in the batch at `position`.
    void apply(CoordinatorRecord const& record, std::uint64_t position, ProducerId transaction);
    // Discards the undo state after a successful append.
    void keep();
    // Rolls the groups, but not the offsets, back to the last keep(). Returns the IDs of the
    // restored KIP-848 groups.
    std::vector<std::string> undo();

    // The KIP-848 group that undo() would restore; null if the group is unchanged or new.
    ConsumerGroup* before(std::string const& group);

    // Describes how this state differs from a replay of `log`. Empty if they are equal.
    std::string difference(std::vector<BatchRef> const& log) const;

private:
    // The undo state: the classic groups that pending records remove, and the previous state of the
    // KIP-848 groups that they change (nullopt for a new group).
    std::vector<ClassicGroup> removed_;
    std::map<std::string, std::optional<ConsumerGroup>> before_;
};

}  // namespace odradek::kafka
