// What a broker knows of the groups of one partition of __consumer_offsets: the fold of its log,
// and of what is decided and about to be written there. Source:
// org.apache.kafka.coordinator.group.{GroupCoordinatorShard, GroupMetadataManager}.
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
    std::map<std::string, ConsumerGroup> consumer_groups;  // Of KIP-848.
    OffsetStore offsets;      // Of the log to its end, and what is about to be written.
    OffsetStore replicated;   // Of it as far as it is replicated.
    std::uint64_t loaded{0};  // How many batches this coordinator has found in the log.
    bool latest_wins{true};   // KAFKA-5247
    // Null without share groups. for_each() omits them, because they have no committed offsets.
    sim::Cloned<ShardExtension> share;

    // -- Of whatever kind. Null: there is no such group.
    Group* any(std::string const& group);
    template <class See>
    void for_each(See&& see) const
    {
        for (auto const& [id, group] : groups)
            see(group);
        for (auto const& [id, group] : consumer_groups)
            see(group);
    }
    std::size_t entries() const;  // Groups, and offsets that they have committed.

    // -- Of one kind
    ClassicGroup* find(std::string const& group);
    ConsumerGroup* find_consumer(std::string const& group);
    Group* find_share(std::string const& group) { return share ? share->find(group) : nullptr; }

    // What the log says at that position, in order.
    void replay(RecordBatch const& batch, std::uint64_t position);
    void replay_offsets(OffsetStore& to, RecordBatch const& batch, std::uint64_t position) const;
    // What is decided for that position.
    void apply(CoordinatorRecord const& record, std::uint64_t position, ProducerId transaction);
    // The log has all that was decided;
    void keep();
    // or it does not take what was since the last time, which never was then. Not of offsets. Which
    // groups are as they were before it.
    std::vector<std::string> undo();

    // That group of KIP-848 as it would be then. Null: as it is, or not there.
    ConsumerGroup* before(std::string const& group);

    // Whether a log says the same. What differs, in words; empty: nothing.
    std::string difference(std::vector<BatchRef> const& log) const;

private:
    // What comes back if the log does not take what was decided last: classic groups that it
    // removes, and groups of KIP-848 as they were before it; nothing: not there.
    std::vector<ClassicGroup> removed_;
    std::map<std::string, std::optional<ConsumerGroup>> before_;
};

}  // namespace odradek::kafka
