#include "model/check/groups/group_coordinators.h"

#include <algorithm>
#include <limits>

#include "model/coordinator/internal_topic.h"
#include "model/group/consumer_group_records.h"
#include "model/protocol/transaction_state.h"

namespace odradek::kafka::check {

namespace {

constexpr std::int32_t any_epoch = std::numeric_limits<std::int32_t>::max();

}  // namespace

void GroupCoordinators::see(Observation const& fact)
{
    if (auto const* created = get_if<TopicCreated>(&fact)) {
        if (created->name == consumer_offsets_topic_name) {
            topic_ = created->topic;
            partitions_ = created->partitions;
        }
    } else if (auto const* leader = get_if<BecameLeader>(&fact)) {
        if (leader->partition.topic == topic_)
            on_leader(*leader);
    } else if (auto const* appended = get_if<RecordsAppended>(&fact)) {
        if (appended->as_leader && appended->partition.topic == topic_)
            read(appended->partition.partition, *appended->batch);
    }
}

// What it does not have was never decided.
void GroupCoordinators::on_leader(BecameLeader const& leader)
{
    Leader& known_leader = leaders_[leader.partition.partition];
    if (leader.leader_epoch < known_leader.epoch)
        return;  // It hears late of an epoch that is over.
    known_leader = {leader.leader_epoch, leader.broker};
    std::erase_if(forgotten_, [&](auto const& known) {
        return known.second.partition == leader.partition.partition &&
               known.second.at >= leader.log_end;
    });
}

void GroupCoordinators::read(std::int32_t partition, RecordBatch const& batch)
{
    auto const leader = leaders_.find(partition);
    CoordinatorRecords const* const written = coordinator_records_of(batch);
    if (written == nullptr ||
        (leader != leaders_.end() && batch.leader_epoch < leader->second.epoch))
        return;
    std::vector<CoordinatorRecord> const& records = written->records;
    for (auto record = records.begin(); record != records.end(); ++record) {
        if (std::optional<std::int32_t> const now = group_epoch_of(*record))
            epochs_[record->name] = *now;
        if (ends_consumer_group(*record))
            read_end_of(record->name, records);
        std::optional<std::string> const member = member_of(*record);
        if (!member)
            continue;
        if (record->value) {
            auto const known = forgotten_.find({record->name, *member});
            if (known != forgotten_.end() && known->second.epoch == any_epoch)
                forgotten_.erase(known);
            continue;
        }
        // With it the group is in a new epoch, unless somebody has taken its place, who may be
        // itself. A group that goes back to the classic protocol takes its members along.
        std::int32_t epoch = any_epoch;
        bool stays = false;
        for (auto next = record + 1; next != records.end() && !stays; ++next) {
            if (next->name != record->name)
                continue;
            stays = next->value && member_of(*next) == member;
            if (std::optional<std::int32_t> const now = group_epoch_of(*next)) {
                epoch = *now - 1;
                break;
            }
            if (GroupMetadataValue const* const classic = group_of(*next)) {
                epoch = classic->is.generation;
                stays |= std::any_of(classic->is.members.begin(), classic->is.members.end(),
                                     [&](ClassicMember const& one) { return one.id == *member; });
            }
        }
        if (!stays)
            forgotten_[{record->name, *member}] = {partition, batch.base_offset, epoch};
    }
}

// Epochs begin anew when it is a group of KIP-848 again, unless it goes on as a classic one.
// Whoever was forgotten in an epoch of before is so until it joins.
void GroupCoordinators::read_end_of(std::string const& group,
                                    std::vector<CoordinatorRecord> const& records)
{
    bool const goes_on =
        std::any_of(records.begin(), records.end(), [&group](CoordinatorRecord const& record) {
            GroupMetadataValue const* const classic =
                record.name == group ? group_of(record) : nullptr;
            return classic != nullptr && !classic->is.members.empty();
        });
    if (goes_on)
        return;
    for (auto& [who, known] : forgotten_)
        if (who.first == group)
            known.epoch = any_epoch;
}

std::optional<std::int32_t> GroupCoordinators::partition_of(std::string const& group) const
{
    return partitions_ == 0 ? std::nullopt
                            : std::optional(internal_partition_of(group, partitions_));
}

bool GroupCoordinators::is_deposed(BrokerId broker, std::string const& group) const
{
    std::optional<std::int32_t> const partition = partition_of(group);
    auto const leader = partition ? leaders_.find(*partition) : leaders_.end();
    return leader != leaders_.end() && leader->second.broker != broker;
}

bool GroupCoordinators::has_forgotten(std::string const& group, std::string const& member,
                                      std::int32_t epoch) const
{
    // It was in a group of that name before this one.
    if (auto const now = epochs_.find(group); now != epochs_.end() && epoch > now->second)
        return true;
    auto const known = forgotten_.find({group, member});
    return known != forgotten_.end() && epoch <= known->second.epoch;
}

}  // namespace odradek::kafka::check
