// Follows each group and reader through its partitions, and records why it moved past offsets that
// it had not processed. The checker and the cause detector both use it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/base/observations/clients.h"
#include "model/check/clients/readers.h"
#include "model/check/groups/processed_records.h"
#include "model/check/history.h"
#include "model/check/partition_map.h"
#include "model/check/records/consumption.h"

namespace odradek::kafka::check {

class GroupProgress {
public:
    // A member may still process these offsets later, or they may have no records.
    struct Skip {
        std::int64_t from{0};
        std::int64_t to{0};
        SkipReason reason{};
        Moment at;
        // It excuses only records that were sent by then. Later ones have reused the offsets.
        sim::Instant excuses_until;
        bool unintended{false};  // The group had started, and the move was not requested.
        bool requested{false};   // By a seek or a committed offset, not by auto.offset.reset.
        bool is_restart{false};  // Of a reader outside a group, by auto.offset.reset.
        bool commit_expired{false};
        std::int64_t deletion_requested_to{0};
        std::optional<Moment> last_commit;
        Moment removed_at{};  // See LogStart.
    };
    struct Partition {
        std::vector<Skip> skips;  // Ascending and disjoint.
        std::int64_t received_to{0};
        std::int64_t truncated_end{0};  // The highest offset reached in an earlier log.
        std::int64_t passed_to{0};      // Every lower offset is processed or in a skip.
        std::int64_t position{0};       // The latest position that a member reported.
        std::int64_t committed{0};
        std::optional<Moment> last_commit;
        bool has_position{false};
        // It has a position, or the partition is newer than the first position in its topic.
        bool started{false};
        bool commit_deleted{false};
        bool commit_expired{false};
        bool read_uncommitted{false};  // Received transactional records with read_uncommitted.
    };
    struct Group {
        PartitionMap<Partition> partitions;
        std::map<TopicId, sim::Instant> first_positions;  // By the first ID of the topic's name.
        RecordSet received;
        ProcessedRecords work;
        bool at_most_once{false};
        bool assigns{false};  // Its consumers are no members, so their commits have no member ID.
        bool exactly_once{false};
        bool external{false};  // External members do not report their processing.
    };
    struct LogStart {
        std::int64_t removed_to{0};    // On any replica.
        Moment removed_at;             // When it last rose.
        std::int64_t deleted_to{0};    // By an operator.
        std::int64_t requested_to{0};  // Like `deleted_to`, but includes unconfirmed requests.
        Epoch leader_epoch{no_epoch};
        std::optional<sim::Instant> created;
    };

    void see(Fact const& fact);
    Readers<Group> const& groups() const { return groups_; }
    LogStart log_start(TopicPartition partition) const;
    bool is_exactly_once(std::uint32_t client) const { return exactly_once_.contains(client); }
    // Whether an earlier topic had the same name.
    bool is_recreated(TopicId topic) const { return predecessors_.contains(topic); }

private:
    Partition& partition_of(Group& group, TopicPartition id);
    TopicId first_id_of(TopicId topic) const;
    void on_processed(RecordsProcessed const& work);
    void on_move(PositionMoved const& moved);
    void on_poll(RecordsConsumed const& poll);
    void on_reset(OffsetReset const& reset);
    void observe_commits(Observation const& observation);
    void observe_log(Observation const& observation);
    void resume(Group& group, TopicPartition id, std::int64_t offset);
    void move(Group& group, TopicPartition id, std::int64_t offset, SkipReason reason);
    void skip(TopicPartition id, Partition& partition, std::int64_t offset, SkipReason reason);

    Readers<Group> groups_;
    std::map<TopicPartition, LogStart> logs_;
    std::map<std::string, TopicId> topic_ids_;  // The latest one of each name.
    std::map<TopicId, TopicId> predecessors_;
    std::set<std::uint32_t> exactly_once_;
    Moment now_;
};

}  // namespace odradek::kafka::check
