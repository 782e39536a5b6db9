// Consumer groups: who owns what, what is committed, and what became of the records. A law over
// what members and coordinators state; the patterns of applications decide which anomaly is one
// (Jepsen's tests of Kafka; KIP-848 and KIP-429 for ownership).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "model/base/observations/clients.h"
#include "model/base/observations/groups.h"
#include "model/check/groups/group_coordinators.h"
#include "model/check/groups/record_set.h"
#include "model/check/groups/seeks.h"
#include "model/check/offset_ranges.h"
#include "model/check/partition_map.h"
#include "model/check/verdicts.h"

namespace odradek::kafka::check {

class GroupLaws {
public:
    void see(Fact const& fact, Names const& names, Verdicts& verdicts);
    void see(RecordsConsumed const& poll);
    void finish(ClusterEnd const& end, Names const& names, Verdicts& verdicts);

private:
    struct Owner {
        std::int32_t generation{0};
        std::string member;
        Moment since;
    };
    struct Commit {
        std::string member;  // Empty: of a transaction, or of nobody in the group.
        bool transactional{false};
        std::int32_t generation{-1};
        std::int64_t offset{-1};
        Moment at;
    };
    struct Progress {
        std::map<std::uint32_t, Owner> owners;  // By client.
        std::int64_t start{-1};                 // Where the group began to read; -1: not yet.
        std::int64_t committed{-1};
        std::pair<Epoch, Offset> record{no_epoch, no_offset};  // Of the coordinator's log.
        Commit last_commit;
        std::int64_t acknowledged{-1};
        Moment acknowledged_at;
        // Who had it last, and until when.
        std::uint32_t former{0};
        Moment given_up;
        OffsetRanges processed;  // Includes the records that a reset or a seek has skipped.
        Seeks seeks;
        // Only for at-most-once groups, and without markers and aborted records.
        OffsetRanges polled_records;
        OffsetRanges processed_records;
        RecordSet polled_identities;
        // The patterns of its owners. Applications that share a group can have both.
        bool has_at_most_once{false};
        bool has_at_least_once{false};
        // Several consumers read it with assign(). Each has its own position, so they repeat each
        // other's records and overwrite each other's commits.
        bool is_shared{false};

        bool promises_at_most_once() const { return has_at_most_once && !has_at_least_once; }
        bool promises_at_least_once() const { return has_at_least_once && !has_at_most_once; }
    };
    struct State {
        GroupState is{GroupState::empty};
        std::int32_t generation{0};
        Moment since;
        std::uint64_t members{0};
        std::string reason;
    };

    // -- groups.cpp: who is in the group, and owns what ---------------------------------------
    void assigned(Fact const& fact, PartitionsAssigned const& now, Names const& names,
                  Verdicts& verdicts);
    void gave_back(Fact const& fact, PartitionsRevoked const& back, Names const& names,
                   Verdicts& verdicts);
    void changed(GroupStateChanged const& now, Moment at);
    // A member of KIP-848 that is none any more: it may have heard of it, or not yet.
    bool is_gone(std::string const& group, Owner const& owner) const;
    void moved(Fact const& fact, TargetAssigned const& now, Verdicts& verdicts);
    bool rebalances(ClusterEnd const& end, std::string const& group, GroupState said) const;
    // Of a group that has been stable for long.
    void is_read(ClusterEnd const& end, std::string const& group, TopicPartition partition,
                 Progress const& progress, Names const& names, Verdicts& verdicts) const;
    static void gives_up(Progress& progress, std::uint32_t client, Fact const& fact);
    // That a client has a partition, and since which assignment.
    Proof given(std::string const& group, TopicPartition partition, std::uint32_t client,
                Owner const& owner, Names const& names) const;
    // As the protocol of that group calls what begins with a rebalance: "generation 5".
    std::string generation_text(std::string const& group, std::int32_t generation) const;
    // Do both own it, by what the group's protocol promises?
    bool excludes(std::string const& group, std::int32_t one, std::int32_t other) const
    {
        return one == other || modern_.contains(group);
    }

    // -- group_offsets.cpp: what is committed, and what was processed -------------------------
    void committed(Fact const& fact, OffsetCommitted const& now, Names const& names,
                   Verdicts& verdicts);
    void on_leader(Fact const& fact, BecameLeader const& leader, Names const& names,
                   Verdicts& verdicts);
    void acknowledged(Fact const& fact, OffsetsAcknowledged const& now);
    bool is_former_owner(std::string const& group, Progress const& progress,
                         std::uint32_t client) const;
    void on_reset(Fact const& fact, OffsetReset const& reset, Names const& names,
                  Verdicts& verdicts);
    void on_move(PositionMoved const& moved);
    static void on_seek(Progress& progress, Seeks::Move seek);
    // Returns whether a seek requested that decrease, and then tracks commits from `commits.to`.
    static bool rewinds(Progress& progress, Seeks::Move commits,
                        std::optional<std::uint32_t> client);
    void went_on(Fact const& fact, PositionFromCommitted const& now, Names const& names,
                 Verdicts& verdicts);
    void begins_at(std::string const& group, TopicPartition partition, std::int64_t at, bool reset);
    void forgotten(Fact const& fact, OffsetReset const& reset, Names const& names,
                   Verdicts& verdicts);
    void expired(Fact const& fact, OffsetExpired const& now, Names const& names,
                 Verdicts& verdicts);
    void processed(Fact const& fact, RecordsProcessed const& done, Names const& names,
                   Verdicts& verdicts);
    static std::vector<Proof> against_what_it_knew(Fact const& fact, Progress const& progress,
                                                   std::string const& where, std::string told);
    // "billing[1] of generation 5", where its member id is known.
    std::string committer_text(std::string const& group, Commit const& commit,
                               Names const& names) const;

    std::map<std::uint32_t, std::string> groups_;  // By client.
    std::map<std::string, State> states_;
    std::map<std::string, std::uint32_t> members_;  // Clients, by member id.
    // Groups of KIP-848: their members are in epochs of their own, and a partition has one owner at
    // any time.
    std::set<std::string> modern_;
    std::set<std::string> assigning_;  // Groups whose consumers call assign() and never join.
    // External clients may commit any offset, and do not report the partitions that they own.
    std::set<std::string> external_;
    GroupCoordinators coordinators_;
    std::map<TopicPartition, Epoch> coordinator_epochs_;
    std::map<std::string, PartitionMap<Progress>> progress_;  // By group.
};

}  // namespace odradek::kafka::check
